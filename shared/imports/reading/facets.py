"""Ask which rows to import, where an unused column suggests that some should be left out.

A list of volunteers may have a column 状态 (status) that no field uses, with the values 在册
(enrolled) and 已退出 (has left). ``void_values`` gives each value a ``Verdict``, ``list_facets``
asks the uploader about it, and ``keep_counted`` applies the answers.

Verdicts rise from HARMLESS, which is 0 and so false. UNCLEAR and DOUBTFUL values get a checkbox
(``Tick``) with no preselected answer (``is_open``). UNLIKELY and VOID ones are proposed to be left
out, and VOID rows are also refused until that is answered. The answers are in ``choices.counted``,
as {heading: {value: KEEP or SKIP}}, which all tables of a file share.
"""

import re
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from shared.imports.choices import KEEP, SKIP, Choices, digest
from shared.imports.columns import Column, has_text
from shared.imports.headings import is_serial_heading
from shared.imports.layout import FilteredRow, Heading, Layout
from shared.imports.masking import mask_ids, mask_numbers
from shared.imports.questions import Option, Question, Tick, Words, ask_with_ticks
from shared.imports.reading.naming import name_row, name_some
from shared.imports.reading.stakes import states_quantity
from shared.imports.reading.void_values import ColumnJudge, Subject, Verdict, find_subject
from shared.imports.rows import Row
from shared.people.names import is_full_name
from shared.refusal import Invalid

_MAX_STATUSES = 12
_MAX_LISTED = 100
_MAX_QUOTED = 200
_NUMBER = "(number)"
# An amount, a date or a time: ¥200, 2026年3月1日, 上午8:30, but not a single digit.
_NUMERIC = re.compile(r"(?:[¥￥]|[上中下]午|[早晚]上)?\d[\d\s.,:：/*xX~年月日元岁分%-]+")
_MAX_QUANTITIES = 5
_LABELS = {"": ("未填写", "(blank)"), _NUMBER: ("填有数字或日期", "(a number or date)")}

Tables = Sequence[tuple[Layout, Sequence[Row]]]


class RowContradicted(Invalid):
    zh = "从“{name}”一列看，此行可能不应导入。请确认是否导入。"
    en = "Column “{name}” suggests that this row should be left out. Confirm whether to import it."


class _Facet(NamedTuple):
    """A value of an unused column, with the rows that have it."""

    heading: str
    value: str
    verdict: Verdict
    rows: Sequence[Row]


def keep_counted(rows: Iterable[Row], layout: Layout) -> Iterator[Row]:
    """Leave out the rows with a value that does not count, and record why."""
    filters = {name: part for name, part in layout.choices.counted.items() if SKIP in part.values()}
    if not filters:
        yield from rows
        return
    for row in rows:
        values = ((name, value_of(row.cells[name])) for name in filters if name in row.cells)
        if name := next((n for n, value in values if choice_for(filters[n], value) == SKIP), ""):
            label = mask_ids(name)
            layout.skipped[row.number] = f"按“{label}”列不导入", f"left out by column “{label}”"
            layout.filtered_rows.append(FilteredRow(name, value_of(row.cells[name]), row.cells))
        else:
            yield row


def list_facets(tables: Tables, columns: Sequence[Column]) -> Iterator[Question]:
    """Ask about the values of all such columns in one question, and hold back the void rows."""
    subject = find_subject(columns)
    facets: list[_Facet] = []
    ticks: list[Tick] = []
    for name, rows in _unused_columns(tables, columns).items():
        own = _find_facets(name, rows, subject, tables)
        facets += own
        ticks += (_tick(facet, columns) for facet in own[:_MAX_LISTED])
        if rest := own[_MAX_LISTED:]:
            ticks.append(_tick_rest(name, [facet.value for facet in rest]))
        if _may_restate_hours(name, subject, columns, tables):
            remarks = _find_quantities(name, rows, own, tables)
            facets += remarks
            ticks += (_tick(facet, columns) for facet in remarks[:_MAX_QUANTITIES])
            if rest := remarks[_MAX_QUANTITIES:]:
                ticks.append(_tick_rest(name, [facet.value for facet in rest]))
    if not facets:
        return
    question = _ask(facets, ticks, columns)
    for facet in (facet for facet in facets if facet.verdict is Verdict.VOID):
        error = RowContradicted(name=facet.heading).asking(question)
        for row in facet.rows:
            row.doubt(error, (facet.heading,))
    yield question


def is_settled_name(layout: Layout, heading: Heading) -> bool:
    """Check for a column of names that has a proposal of its own, such as substitutes."""
    texts = filter(has_text, map(heading.text_in, layout.data))
    return heading.name in layout.needs_no_proposal and all(map(is_full_name, texts))


def label_value(value: str) -> tuple[str, str]:
    quoted = mask_numbers(value)[:_MAX_QUOTED]
    return _LABELS.get(value, (quoted, quoted))


def _unused_columns(tables: Tables, columns: Sequence[Column]) -> dict[str, list[Row]]:
    """Return the rows of each unused column. Remarks that are kept as a note count as unused."""
    remarks = [column.name for column in columns if column.is_remark]
    unused: dict[str, list[Row]] = defaultdict(list)
    for layout, rows in tables:
        offered = {name for tick in layout.offers if tick.is_on for name in tick.on.headings}
        offered |= layout.headings_in_question
        for heading in (
            item for item in layout.headings_of("", *remarks) if item.name not in offered
        ):
            if mask_ids(heading.name) == heading.name and not is_serial_heading(heading.name):
                unused[heading.name] += rows
    return unused


def _find_facets(name: str, rows: Sequence[Row], subject: Subject, tables: Tables) -> list[_Facet]:
    """List a column's undecided values that are worth a question, the gravest first."""
    texts = Counter(row.cells[name] for row in rows)
    values = {text: value_of(text) for text in texts}
    counts = Counter[str]()
    for text, count in texts.items():
        counts[values[text]] += count
    first_layout, _ = tables[0]
    chosen = first_layout.choices.counted.get(name, {})
    judge = ColumnJudge.for_heading(name, subject, list(counts))
    verdicts = _judge_values(counts, judge, chosen, tables)
    if all(verdict is Verdict.HARMLESS for verdict in verdicts.values()):
        return []
    # A status column with few values is shown whole, with its harmless values too.
    shows_all = judge.is_status and len(counts) <= _MAX_STATUSES
    listed: dict[str, list[Row]] = {
        value: [] for value in verdicts if shows_all or verdicts[value] is not Verdict.HARMLESS
    }
    for row in rows:
        if (value := values[row.cells[name]]) in listed:
            listed[value].append(row)
    facets = (_Facet(name, value, verdicts[value], own) for value, own in listed.items())
    return sorted(facets, key=lambda facet: -facet.verdict)


def _may_restate_hours(
    name: str, subject: Subject, columns: Sequence[Column], tables: Tables
) -> bool:
    """Check for remarks beside people's hours, whose quantities are asked about."""
    has_own_hours = subject is Subject.SERVICE and any(column.identifies for column in columns)
    judge = ColumnJudge.for_heading(name, subject, ())
    return has_own_hours and judge.is_prose and not judge.is_status


def _find_quantities(
    name: str, rows: Sequence[Row], found: Sequence[_Facet], tables: Tables
) -> list[_Facet]:
    """List the further remarks that may change a row's hours, as 每天 (daily) does beside 4."""
    first_layout, _ = tables[0]
    chosen = first_layout.choices.counted.get(name, {})
    by_value: dict[str, list[Row]] = defaultdict(list)
    for row in rows:
        if row.cells[name] and states_quantity(row.cells[name]):
            by_value[value_of(row.cells[name])].append(row)
    asked = {facet.value for facet in found}
    return [
        _Facet(name, value, Verdict.UNCLEAR, own)
        for value, own in by_value.items()
        if value not in asked and not choice_for(chosen, value)
    ]


def _judge_values(
    counts: Counter[str], judge: ColumnJudge, chosen: Mapping[str, str], tables: Tables
) -> dict[str, Verdict]:
    """Judge the values of a column about which the uploader has not decided yet."""
    if judge.records_leaving and counts.keys() == {_NUMBER}:
        return {}  # a leaving date in every row is rather the end of a term
    verdicts = {value: judge.judge(value) for value in counts if not choice_for(chosen, value)}
    if _has_amounts_side_by_side(tables) and not judge.is_status:
        # In a row with several amounts, 请假 (on leave) is about only some of them.
        for value in verdicts:
            if "假" in value:
                verdicts[value] = min(verdicts[value], Verdict.UNCLEAR)
    was_filtered = _was_filtered(chosen)
    serves_as_status = judge.is_status or (was_filtered and not judge.is_prose)
    if serves_as_status and len(counts) <= _MAX_STATUSES:
        for value in _list_unknown(counts, judge, is_filtered=was_filtered):
            if verdicts.get(value) is Verdict.HARMLESS:
                verdicts[value] = Verdict.UNCLEAR
    return verdicts


def _has_amounts_side_by_side(tables: Tables) -> bool:
    return any(layout.headings_of("amounts")[1:] for layout, _ in tables)


def _was_filtered(chosen: Mapping[str, str]) -> bool:
    """Check whether an earlier file of this layout had rows left out. It leaves only digests."""
    return any(value.startswith("#") and choice == SKIP for value, choice in chosen.items())


def _list_unknown(counts: Counter[str], judge: ColumnJudge, *, is_filtered: bool) -> list[str]:
    """List the statuses that only a person can understand, such as 乙 among 甲.

    If no value is recognised, one that fills more than half of the rows is taken to be the normal
    status. If earlier files were filtered by this column, every unrecognised value is listed.
    """
    unknown = [value for value in counts if not (value in _LABELS or judge.is_fine(value))]
    if is_filtered:
        return unknown
    harmless = [value for value in counts if not judge.judge(value)]
    if len(harmless) < 2:
        return []
    if len(unknown) == len(counts):  # the usual one must be the one that counts
        usual = max(harmless, key=counts.__getitem__)
        unknown = [v for v in unknown if v != usual or 2 * counts[usual] <= counts.total()]
    if "" in counts and judge.needs_entry:
        unknown.append("")
    return unknown


def value_of(text: str) -> str:
    """Treat all numbers and dates as one value, except single digits, which may be codes."""
    if _NUMERIC.fullmatch(text):
        return _NUMBER
    return mask_ids(text) if has_text(text) else ""


def choice_for(chosen: Mapping[str, str], value: str) -> str | None:
    """Return KEEP, SKIP or None. A choice from an earlier file is under the value's digest."""
    if not chosen:
        return None
    return chosen.get(value) or chosen.get(digest(value))


def _word(facet: _Facet, columns: Sequence[Column]) -> Words:
    """Word a value with its people, as in 杨丽的备注是“已退出”."""
    who_zh, who_en = name_some(facet.rows, lambda row: name_row(row, columns))
    zh, en = label_value(facet.value)
    if facet.value not in _LABELS:
        zh = f"是“{zh}”"
        en = f"“{en}”"
    return f"{who_zh}的{facet.heading}{zh}", f"{who_en}: {en} under {facet.heading}"


def _tick(facet: _Facet, columns: Sequence[Column]) -> Tick:
    on, off = (Choices(counted={facet.heading: {facet.value: use}}) for use in (KEEP, SKIP))
    is_open = facet.verdict in (Verdict.UNCLEAR, Verdict.DOUBTFUL)
    return Tick(*_word(facet, columns), on, off, facet.verdict <= Verdict.UNCLEAR, is_open)


def _tick_rest(name: str, values: Sequence[str]) -> Tick:
    zh = f"{name}的另外 {len(values)} 种内容，请在表格中查看"
    en = f"{len(values)} more under {name}: read them in the sheet"
    on, off = (Choices(counted={name: dict.fromkeys(values, use)}) for use in (KEEP, SKIP))
    return Tick(zh, en, on, off, is_open=True)


def _ask(facets: Sequence[_Facet], ticks: Sequence[Tick], columns: Sequence[Column]) -> Question:
    key = "counted in " + " / ".join(dict.fromkeys(facet.heading for facet in facets))
    first, *others = (facet for facet in facets if facet.verdict)
    if others:
        rows = [row for facet in (first, *others) for row in facet.rows]
        who_zh, who_en = name_some(rows, lambda row: name_row(row, columns))
        wording = f"{who_zh}是否导入？", f"Import {who_en}?"
    else:
        zh, en = _word(first, columns)
        wording = f"{zh}，是否导入？", f"{en}. Import all the same?"
    question = ask_with_ticks(key, *wording, ticks)
    # The first option accepts all guesses. Each further one flips one of the first few ticks.
    proposed, *changed = question.options
    left_out = [tick for tick in ticks if not tick.is_on]
    zh = "不导入：" + "；".join(tick.zh for tick in left_out) if left_out else "都导入"
    en = "Leave out " + "; ".join(tick.en for tick in left_out) if left_out else "Import them all"
    options = [Option(zh, en, proposed.choices)]
    for tick, option in zip(ticks, changed, strict=False):
        start = ("不导入：", "Leave out ") if tick.is_on else ("仍然导入：", "Import ")
        options.append(Option(start[0] + tick.zh, start[1] + tick.en, option.choices))
    return question._replace(options=options)
