"""Place the registers' sentences: under a plan item, or else under a fixed heading.

``statements.py`` has their words, and ``themes.py`` decides which of the remaining topics share a
paragraph. A suppressed figure has the value None.
"""

from collections import Counter, defaultdict
from collections.abc import Collection, Iterator, Sequence
from itertools import groupby

from services.registers.reporting.work_reports.domain.material import Citation, measured_by
from services.registers.reporting.work_reports.domain.pieces import Text
from services.registers.reporting.work_reports.domain.prose.honours import (
    award_statements,
    honours_received,
)
from services.registers.reporting.work_reports.domain.prose.statements import (
    Item,
    Statement,
    statements,
)
from services.registers.reporting.work_reports.domain.prose.writer import (
    DraftParagraph,
    Writer,
    prefix,
)
from services.registers.reporting.work_reports.domain.themes import (
    THEME_OF,
    group_topics,
    section_of,
)
from shared.parsing.numbers import PERCENT

HONOURS = "honours.honours"


def all_statements(writer: Writer) -> list[Statement]:
    return [*statements(writer), *award_statements(writer)]


def by_owner(writer: Writer) -> defaultdict[str, list[Statement]]:
    """Group the statements by the id of the plan item that tells them."""
    owned = defaultdict(list)
    for statement in all_statements(writer):
        parts = defaultdict(list)
        for item in statement.items:
            deciding = statement._replace(items=[item]) if statement.is_divisible else statement
            parts[_owner_of(writer, deciding)].append(item)
        for owner, items in parts.items():
            owned[owner].append(statement._replace(items=items))
    return owned


def _owner_of(writer: Writer, statement: Statement) -> str:
    """Return the id of the first item with a target in these figures, or else with a keyword."""
    plan = writer.material.plan
    measured = {measured_by(writer.clauses[item.figure].figure) for item in statement.items}
    owners = [item.id for item in plan if measured.intersection(item.measured)]
    for word in statement.keywords:
        owners += [item.id for item in plan if word in item.title or f"“{word}”" in item.text]
    return next(iter(owners), "")


def state(writer: Writer, statement: Statement, topics: Collection[str]) -> Text:
    """Word those of a statement's figures that belong to ``topics`` and are still to be told."""
    items = [item for item in _untold(writer, statement) if _topic(item) in topics]
    phrases: list[tuple[str, Text]] = []
    for verb, (first, *others) in groupby(items, lambda item: item.verb):
        if any(verb):
            objects = (writer.figure(item.figure, item.zh, item.en) for item in (first, *others))
            phrases.append((first.joint, [writer.t(*verb), *writer.series(objects)]))
        else:
            phrases += [
                (item.joint, writer.figure(item.figure, item.zh, item.en))
                for item in (first, *others)
            ]
    text = [piece for joint, phrase in phrases for piece in (joint, *phrase)][1:]
    if writer.is_english:
        text = writer.series(phrase for _, phrase in phrases)
    return writer.sentence(prefix(writer.t(*statement.lead), text))


def topic_paragraphs(
    writer: Writer, changed: Collection[str], kept_sections: Collection[str] = ()
) -> Iterator[DraftParagraph]:
    """Write what no plan item has told. A section's only paragraph needs no lead after its heading.

    The ``changed`` paragraphs and ``kept_sections`` are not regrouped, so the author's edits apply.
    """
    worded = all_statements(writer)
    figures = Counter(_topic(item) for row in worded for item in _untold(writer, row))
    figures["honours"] = int(bool(writer.material.honours) and HONOURS not in writer.stated)
    # Beside a plan's headings, 现有妇女之家1个 is too little for a heading of its own.
    section = section_of("homes")
    is_kept = section in kept_sections or any("homes" in name for name in changed)
    in_section = sum(count for topic, count in figures.items() if section_of(topic) == section)
    is_single = in_section == 1 and writer.value("homes.women") <= 1
    if writer.material.plan and is_single and not is_kept:
        del figures["homes"]
    groups = group_topics(figures, changed, kept_sections)
    sizes = Counter(map(section_of, groups))
    for name, topics in groups.items():
        text = [piece for statement in worded for piece in state(writer, statement, topics)]
        records: list[Citation] = []
        if "honours" in topics:
            received, records = honours_received(writer)
            period = "一年来" if writer.period == "全年" else writer.period
            text += writer.sentence(prefix(writer.t(f"{period}，", ""), received))
        if sizes[section_of(name)] > 1:
            text = prefix(writer.t(_lead(topics), ""), text)
        yield DraftParagraph(name, section_of(name), text, records)


def _untold(writer: Writer, statement: Statement) -> Iterator[Item]:
    """Yield the items with a value, without suppressed rates and what has been stated."""
    for item in statement.items:
        clause = writer.clauses[item.figure]
        number = writer.numbers[item.figure]
        # Some figures are hidden only from the short sentences. A hidden indicator is retired.
        if _topic(item) != "indicators" and clause.is_shown is False:
            is_reportable = number.value != 0
        else:
            is_reportable = clause.is_reportable(number) and number != (None, PERCENT)
        if is_reportable and item.figure not in writer.stated:
            yield item


def _topic(item: Item) -> str:
    return item.figure.partition(".")[0]


def _lead(topics: Sequence[str]) -> str:
    leads = "，".join(dict.fromkeys(filter(None, (THEME_OF[topic].lead for topic in topics))))
    return leads and f"{leads}。"
