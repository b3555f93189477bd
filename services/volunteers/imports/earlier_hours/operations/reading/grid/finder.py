"""Give a grid's columns their fields, and record the period or activity of each."""

import re
from collections.abc import Sequence

from services.volunteers.imports.earlier_hours.operations import cells
from services.volunteers.imports.earlier_hours.operations.date_cells import BALANCE
from services.volunteers.imports.earlier_hours.operations.headings import (
    TIME_WORD,
)
from services.volunteers.imports.earlier_hours.operations.reading.calendar import (
    continue_years,
    date_numbers,
    repeat_weekly_ticks,
)
from services.volunteers.imports.earlier_hours.operations.reading.findings import (
    Slot,
    TableInterpretation,
)
from services.volunteers.imports.earlier_hours.operations.reading.grid.candidates import (
    CandidateTest,
)
from services.volunteers.imports.earlier_hours.operations.reading.grid.evidence import (
    APPROVED,
    HOUR_KINDS,
    SELF_REPORTED,
    GridEvidence,
)
from services.volunteers.imports.earlier_hours.operations.reading.grid.selection import (
    HoursSelector,
)
from services.volunteers.imports.earlier_hours.operations.reading.grid.ticks import TickColumns
from services.volunteers.imports.earlier_hours.operations.reading.marks import (
    find_marked_days,
    settle_marks,
)
from services.volunteers.imports.earlier_hours.operations.reading.subtotals import assign_subtotals
from services.volunteers.imports.earlier_hours.operations.reading.table import (
    DURATION_FIELDS,
    column_minutes,
    holds,
    is_in_minutes,
    label,
    lies_in,
)
from shared.imports.choices import Choices
from shared.imports.layout import Heading, Layout
from shared.imports.questions import Tick, ask_to_choose
from shared.imports.units import split_unit
from shared.parsing.partial_dates import When

# Matches "妇联认定" (approved by the federation); not "待认定" (awaiting approval).
_APPROVED_BY = re.compile(r"[^未待不没无否拟]{0,4}[认核审]定(?:时[长数])?(?:[(（].+)?")
# A cell that excuses an absence. Matches "病假" (sick leave); not "半天假" (half a day off).
_LEAVE = re.compile(r"[^\d半]{0,2}[假休病缺旷停未没]\D?")
# The rest of a heading that names no activity. Matches "实际用时" (time taken) and the "量" of
# "服务量" (amount of service); not "探访" (visit).
_NO_ACTIVITY = re.compile(
    r"信用|荣誉|(?:实际)?(?:[用耗]时|(?:工作|完成)?[量数额值]{1,2})?(?:\(?[时分]\)?)?"
)


class GridFinder:
    """Assigns the fields ``amounts`` and ``subtotals``, and fills in the findings for them."""

    def __init__(self, layout: Layout, findings: TableInterpretation) -> None:
        self._layout = layout
        self._findings = findings
        self._evidence = GridEvidence(layout)
        self._candidates = CandidateTest(self._evidence)
        self._ticks = TickColumns(self._evidence)
        self.meanings = self._evidence.meanings

    def run(self) -> None:
        layout = self._layout
        for heading, meaning in self.meanings.items():
            if meaning.is_other and self._evidence.field_of(heading) in DURATION_FIELDS:
                layout.assign(heading, "")  # the whole heading speaks of counts or points
        if not layout.headings_of(*DURATION_FIELDS, "amounts"):
            self._prefer_approved()

        self._evidence.marked = find_marked_days(layout, self.meanings)
        candidates = [item for item in self.meanings if self._candidates.is_candidate(item)]
        # Complete the headings' dates first, because subtotals are recognised by their periods.
        date_numbers(layout, self.meanings, candidates)
        continue_years(layout, self.meanings, candidates)
        served = self._assign_amounts(candidates)

        # The columns are known. The remaining steps are about their cells.
        self._record_merged_cells(served)
        settle_marks(layout, served, self._evidence.marked)
        repeat_weekly_ticks(layout, self._findings, served)
        self._offer_absences()
        layout.needs_no_proposal |= {
            item.name for item in served if self._needs_no_confirmation(item)
        }

    def _assign_amounts(self, candidates: Sequence[Heading]) -> list[Heading]:
        """Assign the columns of hours and their subtotals. Return the former, in order."""
        layout = self._layout
        pairs = self._find_repeated_services()
        certain = [*layout.headings_of("amounts", "service_counts"), *pairs]
        balances = [item for item in candidates if self.meanings[item].is_balance]
        undecided = [item for item in candidates if item not in (*balances, *certain)]
        periods, activities, subtotals = self._classify(undecided, certain)
        served = certain + HoursSelector(self._evidence).select(
            periods, activities, subtotals, balances
        )
        if served or subtotals or layout.headings_of(*DURATION_FIELDS):
            served += filter(self._is_separate_balance, balances)
        served.sort(key=lambda heading: heading.position)
        for heading in served:
            # A column that the user chose as "service_counts" keeps that field, and only gets a
            # slot.
            layout.assign(heading, "amounts")
            self._findings.slots[heading.name] = pairs.get(heading) or self._build_slot(heading)
        if parts := [item for item in served if item not in balances]:
            assign_subtotals(layout, self._findings, self.meanings, subtotals)
            self._drop_restated(parts)
        return served

    def _prefer_approved(self) -> None:
        """Propose the approved hours where the only others are the self-reported ones."""
        timed = [
            h for h, m in self.meanings.items() if TIME_WORD.search(h.label) and not m.is_dated
        ]
        if len(timed) == 1 and not is_in_minutes(timed[0]):
            bare = (h for h in self.meanings if h not in timed and _APPROVED_BY.fullmatch(h.label))
            timed += [
                h
                for h in bare
                if self._candidates.is_candidate(h) and holds(self._layout, h, cells.is_amount)
            ]
        if len(timed) != 2:
            return
        for approved, self_reported in (timed, timed[::-1]):  # either column may come first
            is_approved = APPROVED.match(approved.label) or _APPROVED_BY.fullmatch(approved.label)
            if is_approved and SELF_REPORTED.search(self_reported.label):
                self._layout.assign(approved, "recognised")
                if not self._layout.is_chosen(approved):
                    self._layout.needs_no_proposal.add(self_reported.name)

    def _offer_absences(self) -> None:
        """Offer to read a word such as 假 as no hours. Otherwise its row is refused."""
        layout = self._layout
        texts = {text for item in layout.headings_of("amounts") for text in layout.texts(item)}
        for text in sorted(texts.difference(layout.choices.values.get("amounts", ()))):
            if _LEAVE.fullmatch(text) and not cells.is_absence(text):
                on, off = (Choices(values={"amounts": {text: new}}) for new in ("0", text))
                layout.offers.append(Tick(f"“{text}” → 0 小时", f"“{text}” → 0 h", on, off))

    def _needs_no_confirmation(self, heading: Heading) -> bool:
        """Check for a heading that is wholly a period, under no title about something else."""
        meaning = self.meanings[heading]
        layout = self._layout
        is_hours = meaning.is_time or (self._evidence.says_hours and not self._evidence.says_other)
        is_period = self._evidence.is_period(heading) and not meaning.number
        is_usual = holds(layout, heading, cells.is_amount)
        return is_period and is_usual and (is_hours or not (layout.titles or layout.sheet))

    def _is_separate_balance(self, balance: Heading) -> bool:
        """Ask about 历年累计, which may or may not include the table's own hours.

        Return whether a balance is imported besides them. Only 历年 and 历史 leave a doubt.
        """
        layout = self._layout
        name = label([balance])
        if layout.is_chosen(balance) or not re.search("历[年史]", name):
            return True
        labels = {"amounts": ("不含，另外导入", "No: import them as well")}
        labels["running"] = "已含，只用于核对", "Yes: only check against it"
        zh = f"“{name}”是否已含本表其他列的时长？"
        en = f"Does “{name}” include the table's other hours?"
        layout.ask(ask_to_choose(f"hours in {name}", zh, en, labels, ("headings", balance.name)))
        return False

    def _find_repeated_services(self) -> dict[Heading, Slot]:
        """Pair the columns of a table that repeats 日期, 活动, 时长 for each service."""
        layout = self._layout
        hours = layout.headings_of("hours")
        dates, titles = (
            [*layout.headings_of(name), *layout.headings_of(f"amount_{name}s")]
            for name in ("date", "title")
        )
        if len(hours) < 2 or len(hours) not in (len(dates), len(titles)):
            return {}
        slots = {heading: Slot(self.meanings[heading].when) for heading in hours}
        for name, headings in (("date", dates), ("title", titles)):
            for heading, own in zip(hours, headings, strict=False):
                if len(headings) == len(hours):
                    layout.assign(own, f"amount_{name}s")
                    slots[heading] = slots[heading]._replace(**{f"{name}_heading": own.name})  # type: ignore[arg-type]
        return slots

    def _classify(
        self, candidates: Sequence[Heading], certain: Sequence[Heading]
    ) -> tuple[list[Heading], list[Heading], list[Heading]]:
        """Divide columns into periods, activities and subtotals."""
        periods = list[Heading]()
        activities = list[Heading]()
        subtotals = list[Heading]()
        parts = [
            item for item in (*candidates, *certain) if self._evidence.field_of(item) != "subtotals"
        ]
        for heading in candidates:
            meaning = self.meanings[heading]
            inner = [item for item in parts if lies_in(self.meanings, item, heading)]
            is_plain = meaning.is_dated and meaning.title in ("", *HOUR_KINDS)
            if self._evidence.field_of(heading) == "subtotals" or (inner and not meaning.title):
                subtotals.append(heading)
            elif is_plain or (meaning.is_dated and meaning.title == meaning.measure):
                periods.append(heading)
            else:
                (subtotals if meaning.is_total else activities).append(heading)
        return periods, activities, subtotals

    def _build_slot(self, heading: Heading) -> Slot:
        meaning = self.meanings[heading]
        if meaning.is_balance:
            part = next(filter(BALANCE.search, heading.parts), heading.name)
            # ``is_undated`` keeps the year of the row or title from dating hours brought forward.
            return Slot(When(label=split_unit(part)[0] or part, is_undated=True))
        return Slot(
            meaning.when,
            "" if _NO_ACTIVITY.fullmatch(meaning.title) else meaning.title,
            self._ticks.tick_minutes(heading),
            self._ticks.uses_one_as_tick(heading),
            is_honorary=meaning.measure == "荣誉",
        )

    def _drop_restated(self, parts: Sequence[Heading]) -> None:
        """Leave out a period's minutes where they only restate its hours."""
        layout = self._layout
        by_slot = dict[Slot, list[Heading]]()
        for heading in sorted(parts, key=is_in_minutes):
            by_slot.setdefault(self._findings.slots[heading.name], []).append(heading)
        for twin, heading in (h for h in by_slot.values() if len(h) == 2 and is_in_minutes(h[1])):
            pairs = zip(column_minutes(layout, heading), column_minutes(layout, twin), strict=True)
            if all(abs((own or 0) - (other or 0)) <= 3 for own, other in pairs):
                layout.assign(heading, "")

    def _record_merged_cells(self, served: Sequence[Heading]) -> None:
        """Record the cells of hours that are merged across several columns."""
        by_position = {heading.position: heading.name for heading in served}
        for top, left, _, right in self._layout.merges:
            if left in by_position and right > left:
                names = [by_position[at] for at in range(left + 1, right + 1) if at in by_position]
                self._findings.spans[top, by_position[left]] = names
