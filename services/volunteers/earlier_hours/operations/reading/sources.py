"""Ask which columns give a table's hours, if it has no source for them or more than one.

A *way* is one possible answer: a column of hours, a start and an end, or a count times a length.
Each is shown with a real row, as in 服务次数 12 × 每次时长 2 → 24 h. A *rival* is an unused column
that may hold hours too.
"""

import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from itertools import combinations, islice, pairwise, product

from services.volunteers.earlier_hours.operations import cells
from services.volunteers.earlier_hours.operations.columns import COLUMNS
from services.volunteers.earlier_hours.operations.headings import (
    DEDUCTED,
    NOT_SERVED,
    OTHER_MEASURE,
    TIME_WORD,
    is_plain_duration,
)
from services.volunteers.earlier_hours.operations.reading.amounts import read_own_amounts
from services.volunteers.earlier_hours.operations.reading.durations import pair_times
from services.volunteers.earlier_hours.operations.reading.findings import Note, TableInterpretation
from services.volunteers.earlier_hours.operations.reading.side_by_side import list_others_hours
from services.volunteers.earlier_hours.operations.reading.table import (
    DURATION_FIELDS,
    SAMPLE_SIZE,
    SPAN_FIELDS,
    Meanings,
    choose,
    filled,
    holds,
    holds_weekdays,
    label,
    noted_lengths,
    unchosen,
)
from services.volunteers.earlier_hours.operations.time_cells import is_clock_time, is_time_range
from shared.imports.choices import SKIP, Choices
from shared.imports.headings import is_serial_heading, normalise_heading
from shared.imports.layout import Heading, Layout, Statement
from shared.imports.masking import mask_ids
from shared.imports.questions import Option, Question
from shared.imports.reading.meanings import ColumnsMissing
from shared.imports.table_reader import read_on_trial
from shared.parsing.durations import read_minutes
from shared.refusal import Invalid

Way = dict[Heading, str]
"""The columns that give the hours, with their fields."""
_FIELDS = (*DURATION_FIELDS, *SPAN_FIELDS, "amounts", "service_counts", "service_length")
_LENGTH = "length of one service"
# Matches "每次时长" (length of each), "Hours per visit"; not "服务时长" (hours).
_PER_SERVICE = re.compile(r"[每单/／][次场班天]|[次场]均|\b(?:per|each)\b", re.I)
# Matches "服务次数" (number of services), "Sessions"; not "人数" (number of people).
_COUNT = re.compile(r"[次场班天]数|[场班]次|[(（][次场天]|\b(?:count|times|sessions)\b", re.I)
# Two headings, joined by a bar. Matches "到场|离场" (arrived, left); not "离场|到场".
_IN_AND_OUT = re.compile(r".*[到入进来始起上].*\|.*[离退出走束止下回].*")
# Ends in another measure. Matches "联系电话" (phone); not "电话回访" (phoning people).
_MEASURE = re.compile(f"(?:{OTHER_MEASURE.pattern})$", re.I)
# Matches "服务人数" (people served), "年龄" (age); not "服务次数" (number of services).
_HEAD_COUNT = re.compile("[人户]数$|年龄")
_SIGNS = {"end": "–", "service_length": "×", "total": "="}
_MAX_WAYS = 12
_MAX_QUOTED = 6


class SourceFinder:
    """Asks where a table's hours come from, if it has no source for them or more than one."""

    def __init__(self, layout: Layout, findings: TableInterpretation, meanings: Meanings) -> None:
        self._layout = layout
        self._findings = findings
        self._meanings = meanings
        self._used = {item: layout.fields[item.name] for item in layout.headings_of(*_FIELDS)}
        self._starts = layout.headings_of("start")
        if {*self._used.values()} == {"start", "amounts"} and len(self._starts) == 1:
            del self._used[self._starts[0]]  # it only dates the row

        # Sort the columns by their cells. A column of whole numbers may be hours and counts alike.
        others = list_others_hours(layout)
        columns = [
            item
            for item in layout.headings_of("", *_FIELDS)
            if not (is_serial_heading(item.name) or item in others)
        ]
        self._ranges = [item for item in columns if holds(layout, item, is_time_range)]
        self._clocks = [item for item in columns if _holds_clock_times(layout, item)]
        quantities = [item for item in columns if _may_measure_service(layout, item)]
        self._numbers = [item for item in quantities if holds(layout, item, cells.is_amount)]
        self._counts = [item for item in quantities if _holds_counts(layout, item)]
        self._counts.sort(key=lambda item: not _COUNT.search(item.label))  # named counts first
        self._length_key = f"{_LENGTH} in {layout.key}" if layout.label else _LENGTH

    def run(self) -> None:
        """Complete, question or propose the source of hours.

        It is *counted* if it has numbers of services but no length, and *missing* if there is
        nothing or only half a span. It is *blank* if its columns are empty while times of day could
        replace them.
        """
        layout = self._layout
        fields = set(self._used.values())
        fields |= {*layout.choices.constants, *layout.stated}.intersection(_FIELDS)
        is_counted = "service_counts" in fields and "service_length" not in fields
        is_missing = fields <= {"start"} or fields == {"end"}
        are_used_empty = bool(self._used) and not any(map(layout.sample, self._used))
        is_blank = are_used_empty and any(self._span_ways())
        length = layout.answers.get(self._length_key, "")
        if (is_missing or is_counted) and read_minutes(length):
            layout.stated["service_length"] = [Statement("", length)]
        elif is_counted:
            self._ask_for_length()
        elif is_missing:
            if layout.label or not self._apply_likely():
                self._report_missing()
        elif is_blank or self._is_contradicted():
            ways = list(self._built_ways())
            if not is_blank and fields.isdisjoint(SPAN_FIELDS):
                ways.append(self._used)
            layout.ask(self._ask(ways))
            layout.covered.update(item.name for item in self._used)
        else:
            self._propose_over_rivals()

    def _apply_likely(self) -> bool:
        """Use the only span, or the only count with the length in a note, as a proposal."""
        layout = self._layout
        clocks = self._clocks
        lengths = noted_lengths(self._layout)
        ways: list[Way] = [{item: "times"} for item in self._ranges]
        if len(clocks) == 2 and _is_in_and_out(clocks):
            ways.append({clocks[0]: "start", clocks[1]: "end"})
        elif clocks:
            return False
        ways += ({item: "service_counts"} for item in self._counts if _COUNT.search(item.label))
        has_hours = any(self._meanings[item].may_be_hours for item in self._numbers)
        if len(ways) != 1 or has_hours or any(map(layout.is_chosen, ways[0])):
            return False
        for heading, field in ways[0].items():
            if field == "service_counts":
                if len(lengths) != 1:
                    return False
                layout.stated["service_length"] = [Statement("", each := lengths[0])]
                layout.readings[heading.name] = f"次数，每次{each}", f"services of {each} each"
            layout.assign(heading, field)
        pair_times(layout, self._findings, self._meanings)
        return True

    def _report_missing(self) -> None:
        """Leave the table out, which stops a file that has no other."""
        layout = self._layout
        plain = ({item: "hours"} for item in self._numbers[:_MAX_WAYS])
        question = self._ask([*self._built_ways(), *plain])
        question = question._replace(
            key="missing hours" + self._length_key.removeprefix(_LENGTH),
            zh=f"没有找到“服务时长”。{question.zh}每行时长都相同的，请直接填写小时数。",
            en=f"“Hours” was not found. {question.en} If every row has the same hours, type them.",
            typed=("answers", self._length_key),
        )
        # Once the user has typed a length for one table, ask about this one too before leaving it
        # out.
        if layout.label and any(key.startswith(_LENGTH) for key in layout.answers):
            skip = Option("不导入此表", "Leave this table out", Choices(sheets={layout.key: SKIP}))
            layout.ask(question._replace(options=[*question.options, skip]))
        layout.problem = ColumnsMissing(field="file", zh="服务时长", en="Hours").asking(question)

    def _ask_for_length(self) -> None:
        key = self._length_key
        names = label(self._layout.headings_of("service_counts"))
        zh = f"“{names}”是次数。每次几小时？"
        en = f"“{names}” counts services. How long is each?"
        options = [Option(f"{n} 小时", f"{n} h", Choices(answers={key: n})) for n in "1234"]
        options[:0] = (Option(n, n, Choices(answers={key: n})) for n in noted_lengths(self._layout))
        self._layout.ask(Question(key, zh, en, options, ("answers", key)))

    def _is_contradicted(self) -> bool:
        """Check for the length of one service beside their number, or for several spans."""
        layout = self._layout
        open_ = [item for item in self._used if not layout.is_chosen(item)]
        starts, ends, ranges = (len(layout.headings_of(name)) for name in SPAN_FIELDS)
        if max(starts, ends, ranges) > 1:
            return bool(open_) or starts != ends
        counts = (item for item in self._counts if _COUNT.search(item.label))
        return any(
            _PER_SERVICE.search(item.label) and not self._meanings[item].tick_minutes
            for item in open_
        ) and any(set(layout.texts(item)) - {"", "1"} for item in counts)

    def _propose_over_rivals(self) -> None:
        """Have the present source confirmed if unused columns could give other hours."""
        layout = self._layout
        meanings = self._meanings
        used = self._used
        unused = [item for item in unchosen(layout) if item.name not in layout.covered]
        rivals = [item for item in unused if item in self._numbers and meanings[item].may_be_hours]
        if rivals:
            self._findings.notes.append(
                Note("unused_hours", layout.header[-1].number, label(rivals))
            )
        unused = [item for item in unused if not self._is_settled(item)]
        rivals = [item for item in rivals if item in unused]
        ways = self._list_other_ways(rivals, unused)
        if not ways or all(map(layout.is_chosen, used)):
            return
        is_running = all(used[item] == "total" and meanings[item].is_cumulative for item in used)
        if is_running and any(re.search("次|实际|服务", item.name) for item in rivals):
            # A rival such as 实际时长 (actual hours) is listed before a cumulative total.
            layout.ask(self._ask([*ways, used]))
        else:
            self._propose_present_way(ways, unused)

    def _list_other_ways(self, rivals: Sequence[Heading], unused: Sequence[Heading]) -> list[Way]:
        """List the ways in which unused columns could replace the present source or add to it."""
        used = self._used
        used_fields = set(used.values())
        ways = [{item: "hours"} for item in rivals[:_MAX_WAYS]]
        if rivals and used_fields <= {"hours", "amounts"}:
            ways.append(dict.fromkeys([*used, *rivals], "amounts"))  # the sum of them all

        has_activities = any(slot.title for slot in self._findings.slots.values())
        if has_activities and "total" not in used_fields:
            # The grid skips 电话回访 (phoning people) for the word 电话, but it is an activity.
            passed_over = [item for item in unused if item in self._numbers]
            ways += (
                used | {item: "amounts"}
                for item in passed_over[:_MAX_WAYS]
                if not _MEASURE.search(normalise_heading(item.name))
            )

        says_hours = any(TIME_WORD.search(item.label) and is_plain_duration(item) for item in used)
        if not says_hours:
            is_total = used_fields == {"total"}  # a bare 合计 may be the total of anything
            computed = self._built_ways() if is_total else islice(self._span_ways(), _MAX_WAYS)
            ways += (way for way in computed if not way.keys().isdisjoint(unused))
        # A column that is known as a start cannot be an end.
        return [way for way in ways if "end" not in map(way.get, self._starts)]

    def _propose_present_way(self, others: Sequence[Way], unused: Sequence[Heading]) -> None:
        """Propose the present source. Confirming it leaves out the columns of the other ways."""
        question = self._ask([self._used, *others])
        declined = [item for item in unused if any(item in way for way in others)]
        present = question.options[0]._replace(choices=choose(declined, ""))
        self._layout.propose(question._replace(options=[present, *question.options[1:]]))

    def _is_settled(self, rival: Heading) -> bool:
        """Check for hours that were not served, only reported, or those of a whole group."""
        is_self_reported = "recognised" in self._used.values() and "报" in rival.name
        is_groups = self._findings.is_per_person and self._meanings[rival].is_total
        is_unserved = NOT_SERVED.search(rival.name) or DEDUCTED.search(rival.name)
        return is_self_reported or is_groups or bool(is_unserved)

    def _span_ways(self) -> Iterator[Way]:
        """Yield the ways to read times of day: all spans added up, and then each span alone."""
        clocks = self._clocks
        ranges = dict.fromkeys(self._ranges, "times")
        named = {item: field for item, field in self._used.items() if field in SPAN_FIELDS}
        if [*named.values()].count("start") == [*named.values()].count("end") > 1:
            yield named
        even = combinations(clocks, len(clocks) // 2 * 2)  # an odd one is something else
        for paired in sorted(even, key=_is_in_and_out, reverse=True):
            if way := {item: SPAN_FIELDS[at % 2] for at, item in enumerate(paired)} | ranges:
                yield way
        yield from ({item: "times"} for item in ranges)
        # An even number of columns pairs up as 1-2 and 3-4. Of an odd number, any neighbours may.
        pairs = [*pairwise(clocks)][:: 1 if len(clocks) % 2 else 2]
        yield from ({start: "start", end: "end"} for start, end in pairs)

    def _built_ways(self) -> Iterator[Way]:
        """Yield the ways to compute hours: from spans, and then from a count times a length."""
        yield from islice(self._span_ways(), _MAX_WAYS)
        dated = [item for item in self._counts if self._meanings[item].is_dated]
        lengths = [item for item in self._numbers if not self._meanings[item].is_other]
        # The list is read backwards below, so headings that say hours are offered first.
        lengths.sort(key=lambda item: self._meanings[item].is_time)
        single = [[item] for item in self._counts if item not in dated]
        counts = [
            dict.fromkeys(group, "service_counts")
            for group in (dated, *single[:2])
            if group and not self._meanings[group[0]].is_time
        ]
        for way, length in islice(product(counts, reversed(lengths)), _MAX_WAYS):
            if length not in (*way, *dated):
                yield way | {length: "service_length"}
        yield from counts

    def _ask(self, ways: Sequence[Way]) -> Question:
        """Build the question with one option for each distinct way."""
        layout = self._layout
        cleared = choose([*self._used, *layout.headings_of("subtotals")], "")
        options = [
            Option(
                *_describe(layout, way, self._meanings),
                cleared | Choices({h.name: way[h] for h in way}),
            )
            for index, way in enumerate(ways)
            if way not in ways[:index]
        ]
        name = f"“{layout.label}”" * bool(layout.label)
        zh = f"{name}时长怎样计算？"
        en = f"What gives the hours{f' in {name}' * bool(name)}?"
        if names := label([*self._used]):
            zh = f"单看“{names}”不能确定。{zh}"
            en = f"“{names}” leaves a doubt. {en}"
        return Question(f"hours in {names}", zh, en, options)


def _holds_clock_times(layout: Layout, heading: Heading) -> bool:
    """Check for times of day. Under 时长 (hours), 2:30 is a duration instead."""
    return not TIME_WORD.search(heading.label) and holds(layout, heading, is_clock_time)


def _may_measure_service(layout: Layout, heading: Heading) -> bool:
    return not (_HEAD_COUNT.search(heading.name) or holds_weekdays(layout, heading))


def _holds_counts(layout: Layout, heading: Heading) -> bool:
    if not holds(layout, heading, cells.is_count):
        return False
    return not all(map(cells.is_absence, filled(layout, heading)))


def _is_in_and_out(clocks: Sequence[Heading]) -> bool:
    return bool(_IN_AND_OUT.match("|".join(item.label for item in clocks[:2])))


def _describe(layout: Layout, way: Way, meanings: Meanings) -> tuple[str, str]:
    """Word a way with its fullest row, as in 服务次数 12 × 每次时长 2 → 24 小时."""
    line = max(layout.data[:SAMPLE_SIZE], key=lambda row: sum(bool(h.text_in(row)) for h in way))
    terms = [
        f"{_SIGNS.get(field, '+')} {heading.label} {mask_ids(text)[:40]}"
        for heading, field in way.items()
        if (text := heading.text_in(line))
    ]
    # [2:] drops the sign before the first term.
    formula = " ".join(terms[:_MAX_QUOTED])[2:] + " …" * (len(terms) > _MAX_QUOTED)
    if set(way.values()) == {"service_counts"}:
        return f"{formula} × 每次时长（下一步填写）", f"{formula} × a length that you type next"
    zh, en = (f"相加：{formula}", f"Add: {formula}") if " + " in formula else (formula, formula)
    # Compute the example's result by reading a copy of the table that has only this row.
    fields = {item.name: "name" for item in layout.headings_of("name")[:1]}
    fields |= {heading.name: field for heading, field in way.items()}
    below = [row for row in layout.below if row is line or row.number in layout.skipped]
    trial = replace(
        layout, fields=fields, data=[line], below=below, merges=(), findings=TableInterpretation()
    )
    trial.choices |= Choices(fields)
    pair_times(trial, trial.findings, meanings)
    with suppress(Invalid):
        for row in read_on_trial(trial, COLUMNS):
            hours = round(sum(amount.minutes for amount in read_own_amounts(row)) / 60, 2)
            return f"{zh} → {hours:g} 小时", f"{en} → {hours:g} h"
    return zh, en
