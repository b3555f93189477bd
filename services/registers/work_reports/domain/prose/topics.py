"""The paragraphs on the registers: rights and welfare, organisations, other work and honours.

``themes.py`` decides which topics share a paragraph, and ``statements.py`` has their words.

Each statement words some of a topic's figures as one sentence. A link, such as 同时, joins it to
the sentence before, and a short Chinese lead heads the paragraph. A suppressed figure has the value
None.
"""

from collections import Counter
from collections.abc import Collection, Iterator, Sequence
from itertools import groupby

from services.registers.figures.domain.indicators import INDICATORS
from services.registers.work_reports.domain.material import Citation
from services.registers.work_reports.domain.pieces import Text
from services.registers.work_reports.domain.prose.honours import awards_made, honours_received
from services.registers.work_reports.domain.prose.statements import Item, Statement, statements
from services.registers.work_reports.domain.prose.writer import DraftParagraph, Writer, prefix
from services.registers.work_reports.domain.sentences import Clause
from services.registers.work_reports.domain.themes import THEME_OF, group_topics, section_of
from shared.parsing.numbers import PERCENT


def topic_paragraphs(
    writer: Writer, changed: Collection[str], kept_sections: Collection[str] = ()
) -> Iterator[DraftParagraph]:
    """Write the paragraphs. A section's only paragraph needs no lead after its heading.

    The ``changed`` paragraphs and ``kept_sections`` are not regrouped, so the author's edits apply.
    """
    reportable = {topic: _reportable_clauses(writer, topic) for topic in THEME_OF}
    figures = {topic: len(clauses) for topic, clauses in reportable.items()}
    groups = group_topics(figures, changed, kept_sections)
    sections = {name: section_of(name) for name in groups}
    begun = set()
    sizes = Counter(sections.values())
    for name, topics in groups.items():
        clauses = {key: clause for topic in topics for key, clause in reportable[topic].items()}
        # English has no leads, so each paragraph of a section would open with the same date.
        text = _state(writer, clauses, is_dated=not (writer.is_english and sections[name] in begun))
        begun.add(sections[name])
        if text and sections[name] == "honours":
            # Awards are made by the organisations, and honours are received by them.
            awards = [key for key in clauses if not key.startswith("honours.")]
            text += awards_made(writer, topics, sum(map(writer.value, awards)))
        records: list[Citation] = []
        if "honours" in topics:
            received, records = honours_received(writer, is_first=not text)
            text += received
        if sizes[sections[name]] > 1:
            text = prefix(writer.t(_lead(topics), ""), text)
        yield DraftParagraph(name, sections[name], text, records)


def _reportable_clauses(writer: Writer, topic: str) -> dict[str, Clause]:
    """Return the clauses by figure name, without suppressed rates and what a plan item stated."""
    return {
        name: clause
        for name, clause in writer.sentences[topic].by_figure_name.items()
        if name not in writer.stated
        and clause.is_reportable(writer.numbers[name])
        and writer.numbers[name] != (None, PERCENT)
    }


def _lead(topics: Sequence[str]) -> str:
    leads = "，".join(dict.fromkeys(filter(None, (THEME_OF[topic].lead for topic in topics))))
    return leads and f"{leads}。"


def _state(writer: Writer, clauses: dict[str, Clause], *, is_dated: bool) -> Text:
    """Write a sentence for each statement that has one of these figures. Date the first."""
    text: Text = []
    for statement in statements(writer.sentences):
        if items := [item for item in statement.items if item.figure in clauses]:
            if text or statement.is_always_linked:
                opening = _link(writer, statement, is_first=not text)
            elif _is_stock(clauses[items[0].figure]):
                opening = writer.at_period_end + writer.t("", "the federation ")
            elif is_dated:
                opening = writer.during_period + writer.t("", "the federation ")
            else:
                # Only English gets here, because Chinese paragraphs are always dated.
                opening = "The federation "
            runs = [_predicate(writer, run) for run in _runs(writer, items, clauses, statement)]
            text += writer.sentence([opening, *writer.series(runs, statement.joint)])
    return text


def _link(writer: Writer, statement: Statement, *, is_first: bool) -> str:
    """Return a statement's link, with the English subject."""
    words = writer.t(*statement.link)
    if statement.has_subject:
        return words
    return words + writer.t("", "the federation " if is_first else "it ")


def _is_stock(clause: Clause) -> bool:
    """Check whether a figure counts what exists on the last day, rather than what was done."""
    preset = INDICATORS.get(clause.figure.filters.get("kind", ""))
    is_reported_stock = preset is not None and preset.kind == "stock"
    return clause.figure.timing == "standing" or is_reported_stock


def _runs(
    writer: Writer, items: Sequence[Item], clauses: dict[str, Clause], statement: Statement
) -> Iterator[Sequence[Item]]:
    """Group the related items. Those of one register name their subject once.

    巾帼共富工坊共有3处，带动就业共计73人 is one run, and 美丽庭院共计65户 another.
    """
    # A statement joins related items with a comma, and unrelated ones with a semicolon.
    if writer.is_english or statement.joint == "，":
        yield items
        return
    for _, group in groupby(items, lambda item: clauses[item.figure].register or item.figure):
        first, *others = group
        subject = clauses[first.figure].subject
        yield [first, *(item._replace(zh=item.zh.removeprefix(subject)) for item in others)]


def _predicate(writer: Writer, items: Sequence[Item]) -> Text:
    """Join a sentence's items, with each verb once before the list of its objects."""
    if opening := items[0].opening:
        items = [items[0]._replace(zh=opening[0], en=opening[1]), *items[1:]]
    phrases: list[Text] = []
    for verb, group in groupby(items, lambda item: item.verb):
        parts = [writer.figure(item.figure, item.zh, item.en) for item in group]
        # ``verb`` is a (Chinese, English) pair, which is blank if the wording has its own verb.
        if any(verb):
            phrases.append([writer.t(*verb), *writer.series(parts)])
        else:
            phrases += parts
    return writer.series(phrases, "，")
