"""Sort out the columns that give one row's duration: hours, minutes and running totals.

For example, if one person's rows have 2, 3, 4 in one column and 2, 5, 9 in another, the first gets
the field "hours" and is imported. The second gets "running" and is only checked. Assigning the
field "" leaves a column out. The package's docstring defines the other terms.
"""

import re
from collections.abc import Sequence
from itertools import product

from services.volunteers.imports.earlier_hours.operations import cells
from services.volunteers.imports.earlier_hours.operations.headings import CUMULATIVE, THIS_YEAR
from services.volunteers.imports.earlier_hours.operations.reading.findings import (
    Slot,
    TableInterpretation,
)
from services.volunteers.imports.earlier_hours.operations.reading.stated_hours import (
    ROUNDING_MINUTES,
)
from services.volunteers.imports.earlier_hours.operations.reading.table import (
    DURATION_FIELDS,
    SPAN_FIELDS,
    Meanings,
    choose,
    column_minutes,
    filled,
    holds,
    holds_amounts,
    is_in_minutes,
    label,
    people_in_rows,
    unchosen,
)
from shared.imports.layout import Heading, Layout
from shared.imports.questions import Option, Question, answer
from shared.imports.units import is_unit, size_of, with_unit
from shared.parsing.durations import read_minutes
from shared.parsing.numbers import HOURS

_ADD = "add"
_SAME = "same"
_ADDED_WORDS = ("新增", "存入", "增加")  # beside 上月累计, these name the period's own hours
_OWN_DURATION_FIELDS = ("recognised", "hours", "minutes")  # a row's own hours, unlike a total
# Matches "本年累计" (total of this year); not "累计时长" (total so far).
_THIS_PERIOD = re.compile("[本今当][年月]|年度|全年")


def settle_durations(layout: Layout, findings: TableInterpretation, meanings: Meanings) -> None:
    """Correct the fields of the duration columns, and note the result in ``findings``."""
    _apply_unit_column(layout)
    _drop_restated_times(layout, meanings)
    pair_times(layout, findings, meanings)
    _drop_length_of_each(layout, meanings)
    hours = layout.headings_of("hours")
    if not (layout.headings_of("minutes") or all(map(is_in_minutes, hours))):
        for heading in filter(is_in_minutes, hours):
            layout.assign(heading, "minutes")
    _find_running_total(layout, meanings)
    # ``is_undated`` marks hours brought forward or of several years, and not a mere lack of a date.
    has_amounts = any(not slot.when.is_undated for slot in findings.slots.values())
    # The user has chosen to compute the hours from times or from the length of one service.
    is_built = any(map(layout.is_chosen, layout.headings_of(*SPAN_FIELDS, "service_length")))
    if not (has_amounts or is_built or layout.headings_of(*_OWN_DURATION_FIELDS)):
        _find_own_amount(layout, meanings)
    if layout.headings_of(*_OWN_DURATION_FIELDS):  # beside these, a total is only checked
        for heading in layout.headings_of("total"):
            layout.assign(heading, "running")
    for heading in layout.headings_of("running")[:-1]:
        layout.assign(heading, "")
    if layout.headings_of("hours") and layout.headings_of("minutes"):
        _relate_minutes(layout, findings)
    own = next((item for name in DURATION_FIELDS for item in layout.headings_of(name)), None)
    if own and not (has_amounts or layout.headings_of("running")):
        text = " ".join([*own.parts, *layout.titles])
        # This flag makes balances.py look for running totals among a person's rows.
        findings.is_cumulative = bool(CUMULATIVE.search(text)) and not _THIS_PERIOD.search(own.name)


def _drop_restated_times(layout: Layout, meanings: Meanings) -> None:
    """Prefer 开始时间 to its synonyms, and leave out later columns that add nothing."""
    for headings in map(layout.headings_of, SPAN_FIELDS):
        own = [item for item in headings if item.label in ("开始时间", "结束时间", "Start", "End")]
        texts = {tuple(layout.texts(item)) for item in headings if layout.sample(item)}
        is_same = len(texts) < 2 and not any(meanings[item].is_dated for item in headings)
        kept = [*filter(layout.sample, headings)][:1] if is_same else own
        for heading in (item for item in headings if kept and item not in kept):
            layout.assign(heading, "")


def pair_times(layout: Layout, findings: TableInterpretation, meanings: Meanings) -> None:
    """Pair the starts and ends from left to right. The headings of several may date them."""
    starts, ends, ranges = map(layout.headings_of, SPAN_FIELDS)
    findings.pairs = [(start.name, end.name) for start, end in zip(starts, ends, strict=False)]
    # A start and end beside a range restate it, unless the user chose all of these columns.
    findings.adds_pair = bool(ends) and all(map(layout.is_chosen, (*starts, *ends, *ranges)))
    several = (item for group in (starts, ranges) if len(group) > 1 for item in group)
    findings.slots |= {h.name: Slot(meanings[h].when) for h in several if meanings[h].is_dated}


def _apply_unit_column(layout: Layout) -> None:
    """Append the unit that a column gives for each row to the row's plain numbers."""
    for heading in layout.headings_of("unit"):
        is_organisation = heading.name.casefold() == "unit" and not layout.is_chosen(heading)
        if is_organisation and not any(map(is_unit, filled(layout, heading))):
            layout.assign(heading, "")
    if not layout.headings_of("unit"):
        for heading in layout.headings_of(""):
            texts = set(filled(layout, heading))
            if texts and all(map(is_unit, texts)) and any(size_of(text, HOURS) for text in texts):
                layout.assign(heading, "unit")
    amounts = [item for name in (*DURATION_FIELDS, "amounts") for item in layout.headings_of(name)]
    for units in layout.headings_of("unit")[:1]:
        for line, heading in product(layout.data, amounts):
            if text := heading.text_in(line):
                line.cells[heading.position] = with_unit(text, units.text_in(line))


def _drop_length_of_each(layout: Layout, meanings: Meanings) -> None:
    """Use the total where it is the hours of one service times their number."""
    counts = [
        item for item in layout.headings_of("") if meanings[item].is_other and "次" in item.name
    ]
    for columns in product(layout.headings_of("hours"), counts, layout.headings_of("total")):
        values = zip(*(column_minutes(layout, item) for item in columns), strict=True)
        # ``column_minutes`` read the count as hours, so dividing by 60 restores it.
        rows = [(each, count // 60, total) for each, count, total in values if each and count]
        if any(n > 1 for _, n, _ in rows) and all(each * n == total for each, n, total in rows):
            layout.assign(columns[0], "")


def _find_running_total(layout: Layout, meanings: Meanings) -> None:
    """Recognise a running total by its numbers, whatever it is called."""
    known = [item for name in ("hours", "minutes", "total") for item in layout.headings_of(name)]
    unused = [item for item in unchosen(layout) if not meanings[item].is_other]
    if not known or len(known) + len(unused) < 2 or layout.headings_of("amounts"):
        return
    columns = [*known, *(item for item in unused if holds_amounts(layout, item))][:8]
    values = {item: column_minutes(layout, item) for item in columns}
    people = people_in_rows(layout)
    for running in columns:
        for own in (item for item in columns if item != running and {item, running} & {*known}):
            if _is_running(people, values[own], values[running]):
                layout.assign(running, "running")
                if layout.fields.get(own.name) in (None, "total"):
                    layout.assign(own, "hours")
                return


def _is_running(
    people: Sequence[str], amounts: Sequence[int | None], totals: Sequence[int | None]
) -> bool:
    """Check that a person's total mostly grows by each row's minutes.

    >>> _is_running(["王兰", "王兰"], amounts=[60, 120], totals=[60, 180])
    True
    >>> _is_running(["王兰", "王兰"], amounts=[60, 120], totals=[60, 120])
    False
    """
    # Each person's previous (amount, total).
    last: dict[str, tuple[int, int]] = {}
    steps = []
    for person, amount, total in zip(people, amounts, totals, strict=True):
        if amount and total is not None:
            if total < amount:
                return False
            if before := last.get(person):  # the newest row may be the first
                steps.append(abs(total - before[1] - amount) <= 1 or before[1] - before[0] == total)
            last[person] = amount, total
    return 2 * sum(steps) > len(steps)


def _find_own_amount(layout: Layout, meanings: Meanings) -> None:
    """Prefer the hours of the period, such as 本年累计 (this year), to 累计时长 (total so far)."""
    totals = layout.headings_of("total")
    cumulative = [item for item in totals if meanings[item].is_cumulative]
    all_time = [item for item in cumulative if not _THIS_PERIOD.search(item.name)]
    candidates = [
        item
        for item in (*totals, *_list_unused_hours(layout, meanings))
        if _names_only_hours(layout, item, meanings) and item not in all_time
    ]
    if len(candidates) == 1 and (cumulative or not totals):
        has_other_hours = cumulative or layout.headings_of("amounts")
        layout.assign(candidates[0], "hours" if has_other_hours else "total")
    elif len(candidates) == 2 and not totals:
        first, second = candidates
        if meanings[first].is_cumulative != meanings[second].is_cumulative:
            for heading in candidates:
                layout.assign(heading, "running" if meanings[heading].is_cumulative else "hours")


def _list_unused_hours(layout: Layout, meanings: Meanings) -> list[Heading]:
    """List the unused columns whose heading and cells may be hours, except balances."""
    return [
        item
        for item in unchosen(layout)
        if meanings[item].may_be_hours and not meanings[item].is_balance
        # Under 时长 (duration), any cell that can be read as minutes will do.
        if holds(layout, item, read_minutes if "长" in item.name else cells.is_amount)
    ]


def _names_only_hours(layout: Layout, heading: Heading, meanings: Meanings) -> bool:
    """Check that a heading names no activity and no special kind of hours."""
    other_words = meanings[heading].title
    if not other_words:
        return True
    if other_words in _ADDED_WORDS and layout.headings_of("amounts"):
        return True
    return bool(THIS_YEAR.fullmatch(heading.name))


def _relate_minutes(layout: Layout, findings: TableInterpretation) -> None:
    """Decide whether minutes add to the hours or restate them, or ask."""
    hours, minutes = (layout.headings_of(name)[0] for name in ("hours", "minutes"))
    # The substitute heading makes bare numbers read as minutes.
    rests = column_minutes(layout, minutes._replace(parts=("分钟",)))
    texts = zip(column_minutes(layout, hours), rests, strict=True)
    pairs = [(whole, rest) for whole, rest in texts if whole is not None and rest is not None]
    key = f"{minutes.name} beside {hours.name}"
    is_same = all(abs(whole - rest) <= ROUNDING_MINUTES for whole, rest in pairs)
    is_part = all(whole % 60 == 0 and rest < 60 for whole, rest in pairs)
    rule = layout.answers.get(key)
    if not rule:
        if is_part:  # 2 hours beside 30 minutes
            rule = _ADD
        elif is_same:  # 2.5 hours beside 150 minutes
            rule = _SAME
    findings.adds_minutes = rule == _ADD
    findings.compares_minutes = rule == _SAME
    if rule not in (_ADD, _SAME):
        first = label([hours])
        second = label([minutes])
        options = [
            answer(key, _ADD, "两列相加", "Add the two"),
            answer(
                key, _SAME, "是同一时长，标出不一致的行", "The same amount: show rows that differ"
            ),
            Option(f"只用“{first}”", f"Only “{first}”", choose([minutes], "")),
            Option(f"只用“{second}”", f"Only “{second}”", choose([hours], "")),
        ]
        zh = f"“{first}”和“{second}”是什么关系？"
        en = f"How do “{first}” and “{second}” relate?"
        layout.ask(Question(key, zh, en, options))
