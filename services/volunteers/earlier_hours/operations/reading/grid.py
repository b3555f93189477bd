"""Find the columns of hours per period or activity (a *grid*), and the subtotals among them.

For example::

    姓名 | 上年结转 | 1月 | 2月 | 3月 | 一季度 | 年龄
    王兰 | 10       | 2   | 3   | 1   | 6      | 52

The three months are *periods*, and 上年结转 (brought forward) is a *balance*. They get the field
"amounts" and are imported. 一季度 (first quarter) gets "subtotals" and is checked against its
months. 年龄 (age) stays unused. A grid may also have a column per *activity*, and ticks for hours.
"""

import re
from collections.abc import Sequence

from services.volunteers.earlier_hours.operations import cells
from services.volunteers.earlier_hours.operations.columns import CONSENT_HEADINGS
from services.volunteers.earlier_hours.operations.date_cells import BALANCE
from services.volunteers.earlier_hours.operations.headings import (
    DEDUCTED,
    NOT_SERVED,
    OTHER_MEASURE,
    TIME_WORD,
    Meaning,
    read_heading,
)
from services.volunteers.earlier_hours.operations.reading.calendar import (
    continue_years,
    date_numbers,
    repeat_weekly_ticks,
)
from services.volunteers.earlier_hours.operations.reading.marks import (
    find_marked_days,
    has_ticks,
    settle_marks,
)
from services.volunteers.earlier_hours.operations.reading.plan import Slot, TableInterpretation
from services.volunteers.earlier_hours.operations.reading.records_export import restates_minutes
from services.volunteers.earlier_hours.operations.reading.subtotals import assign_subtotals
from services.volunteers.earlier_hours.operations.reading.table import (
    DURATION_FIELDS,
    add_up,
    choose,
    column_minutes,
    filled,
    holds,
    holds_amounts,
    is_in_minutes,
    label,
    lies_in,
    noted_lengths,
    tick_column,
)
from services.volunteers.earlier_hours.operations.time_cells import is_clock_time, is_time_range
from shared.imports.choices import EACH, Choices
from shared.imports.headings import is_serial_heading
from shared.imports.layout import Heading, Layout
from shared.imports.questions import Option, Question, Tick, answer, ask_to_choose
from shared.imports.reading.defaults import is_twin
from shared.imports.units import split_unit
from shared.parsing.durations import read_minutes
from shared.parsing.partial_dates import When

_HOUR_KINDS = ("信用", "荣誉")  # credit hours and honorary hours
# Money and scores. This never decides: it turns a proposal into a question, or unticks it.
# Matches "交通费" (fares), "满意度" (satisfaction); not "消费维权" (consumer rights, an activity).
MONEY = re.compile(
    r"(?:[金费款补贴奖价]|满意度?|考[核评]|成绩|标准|[实应]发|报酬|奖励|误餐)(?:[(（]\w[)）])?$"
)
# Matches "总分" (total score), "系数" (factor); not "垃圾分类" (waste sorting, an activity).
_SCORE = re.compile(
    r"(?:折[算合]|绩效|系数|权重|量化|评[级定比]|[总均加扣减打折计核评效]分|[算合]值)(?:[(（]\w{1,2}[)）])?$"
)
_ORDINAL = re.compile("[一二三四五六七八九十]")  # a weekday, a grade or a group
# Matches "申报时长" (claimed hours); not "审核时长" (approved hours).
_CLAIMED = re.compile("[申自上填]报|申请")
# Matches "审核时长" (approved hours); not "申报时长" (claimed hours).
_APPROVED = re.compile("[认核审]定|[审复]核|核[准实]|确认|批准")
# Matches "妇联认定" (approved by the federation); not "待认定" (awaiting approval).
_APPROVED_BY = re.compile(r"[^未待不没无否拟]{0,4}[认核审]定(?:时[长数])?(?:[(（].+)?")
# A cell that excuses an absence. Matches "病假" (sick leave); not "半天假" (half a day off).
_LEAVE = re.compile(r"[^\d半]{0,2}[假休病缺旷停未没]\D?")
# The rest of a heading that names no activity. Matches "实际用时" (time taken); not "探访" (visit).
_NO_ACTIVITY = re.compile(r"信用|荣誉|(?:实际)?(?:[用耗]时)?(?:\(?[时分]\)?)?")


class GridFinder:
    """Assigns the fields ``amounts`` and ``subtotals``, and fills in the plan for them."""

    def __init__(self, layout: Layout, plan: TableInterpretation) -> None:
        self._layout = layout
        self._plan = plan
        self._tick_key = f"length of ticks in {layout.key}"
        self.meanings = {item: self._read(item) for item in layout.headings}
        captions = " ".join([layout.sheet_name, *layout.titles, *layout.notes])
        # The columns of days in an attendance sheet, whose cells are marks such as √ or 假.
        self._marked: list[Heading] = []
        # Whether the captions speak of hours, and whether they speak of counts, points or money.
        self._says_hours = bool(TIME_WORD.search(captions) or "服务时间" in captions)
        self._says_other = bool(re.search("次数|积分|人次|补[贴助]|金额|天数|分数", captions))

    def run(self) -> None:
        layout = self._layout
        for heading, meaning in self.meanings.items():
            if meaning.is_other and self._field_of(heading) in DURATION_FIELDS:
                layout.assign(heading, "")  # the whole heading speaks of counts or points
        if layout.is_on_page and not layout.headings_of(*DURATION_FIELDS, "amounts"):
            self._prefer_approved()

        self._marked = find_marked_days(layout, self.meanings)
        candidates = [item for item in self.meanings if self._is_candidate(item)]
        # Complete the headings' dates first, because subtotals are recognised by their periods.
        date_numbers(layout, self.meanings, candidates)
        continue_years(layout, self.meanings, candidates)
        served = self._assign_amounts(candidates)

        # The columns are known. The remaining steps are about their cells.
        self._record_merged_cells(served)
        settle_marks(layout, served, self._marked)
        repeat_weekly_ticks(layout, self._plan, served)
        self._offer_absences()
        layout.covered |= {item.name for item in served if self._needs_no_confirmation(item)}

    def _assign_amounts(self, candidates: Sequence[Heading]) -> list[Heading]:
        """Assign the columns of hours and their subtotals. Return the former, in order."""
        layout = self._layout
        pairs = self._find_repeated_services()
        certain = [*layout.headings_of("amounts", "service_counts"), *pairs]
        balances = [item for item in candidates if self.meanings[item].is_balance]
        undecided = [item for item in candidates if item not in (*balances, *certain)]
        periods, activities, subtotals = self._classify(undecided, certain)
        served = certain + self._select(periods, activities, subtotals, balances)
        if served or subtotals or layout.headings_of(*DURATION_FIELDS):
            served += filter(self._is_separate_balance, balances)
        served.sort(key=lambda heading: heading.position)
        for heading in served:
            # A column that the user chose as "service_counts" keeps that field, and only gets a
            # slot.
            layout.assign(heading, "amounts")
            self._plan.slots[heading.name] = pairs.get(heading) or self._build_slot(heading)
        if parts := [item for item in served if item not in balances]:
            assign_subtotals(layout, self._plan, self.meanings, subtotals)
            self._drop_restated(parts)
        return served

    def _prefer_approved(self) -> None:
        """Propose the approved hours where the only others are the claimed ones."""
        timed = [
            h for h, m in self.meanings.items() if TIME_WORD.search(h.label) and not m.is_dated
        ]
        if len(timed) == 1 and not is_in_minutes(timed[0]):
            bare = (h for h in self.meanings if h not in timed and _APPROVED_BY.fullmatch(h.label))
            timed += [
                h for h in bare if self._is_candidate(h) and holds(self._layout, h, cells.is_amount)
            ]
        if len(timed) != 2:
            return
        for approved, claimed in (timed, timed[::-1]):  # either column may come first
            is_approved = _APPROVED.match(approved.label) or _APPROVED_BY.fullmatch(approved.label)
            if is_approved and _CLAIMED.search(claimed.label):
                self._layout.assign(approved, "recognised")
                if not self._layout.is_chosen(approved):
                    self._layout.covered.add(claimed.name)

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
        is_hours = meaning.is_time or (self._says_hours and not self._says_other)
        is_period = self._is_period(heading) and not meaning.number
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

    def _read(self, heading: Heading) -> Meaning:
        """Read a heading, unless a mapping gives its column a year, as in ``in_2019``."""
        year = self._layout.answers.get(f"amounts of {heading.name}")
        return read_heading((year,) if year else heading.parts)

    def _field_of(self, heading: Heading) -> str:
        return self._layout.fields.get(heading.name, "")

    def _is_candidate(self, heading: Heading) -> bool:
        """Check whether a column may belong to the grid, as hours or as a subtotal."""
        layout = self._layout
        meaning = self.meanings[heading]
        field = self._field_of(heading)
        if layout.is_chosen(heading):
            return field in ("amounts", "service_counts", "subtotals")
        if restates_minutes(layout):
            return False
        if field:
            return field in DURATION_FIELDS and self._is_under_group(heading, field)
        if self._names_something_else(heading) or self._holds_identifiers(heading):
            return False
        other_sources = layout.headings_of("end", "times", "service_counts", "service_length")
        if any(map(layout.is_chosen, other_sources)) and not meaning.is_balance:
            return False  # the user has chosen to compute the hours from times or counts
        return self._has_grid_cells(heading)

    def _is_under_group(self, heading: Heading, field: str) -> bool:
        """Check for a heading such as 时长 (hours) under a month, a balance or an activity."""
        if len(heading.parts) < 2:
            return False
        meaning = self.meanings[heading]
        if meaning.is_dated or meaning.is_balance:
            return True
        is_repeated = len(self._layout.headings_of(field)) > 1
        return is_repeated and bool(meaning.title or meaning.number)

    def _names_something_else(self, heading: Heading) -> bool:
        """Check for a heading that is empty, or that rules out hours served."""
        return bool(
            not heading.parts
            or DEDUCTED.search(heading.name)
            or heading.name in CONSENT_HEADINGS
            or self.meanings[heading].is_other
            or is_serial_heading(heading.name)
            or NOT_SERVED.search(heading.name)
            or OTHER_MEASURE.search(heading.parts[-1])
        )

    def _holds_identifiers(self, heading: Heading) -> bool:
        """Check for distinct whole numbers under a heading that ends in 号 (No.). 5号 is a day."""
        if not heading.name.endswith("号") or self.meanings[heading].is_dated:
            return False
        texts = filled(self._layout, heading)
        numbers = {text for text in texts if text.isdecimal()}
        return len(texts) > 1 and len(numbers) == len(texts)

    def _has_grid_cells(self, heading: Heading) -> bool:
        """Check that a column's cells can be hours or ticks, and are not times of day or grades."""
        layout = self._layout
        meaning = self.meanings[heading]
        says_hours = TIME_WORD.search(heading.label) or (meaning.is_dated and not meaning.when.day)
        if not says_hours and holds(layout, heading, _is_time_of_day):
            return False
        if not (says_hours or meaning.is_dated) and holds(layout, heading, _ORDINAL.fullmatch):
            return False
        is_year = meaning.when.year and meaning.when == When(meaning.when.year)
        is_day_with_hours = meaning.when.day and any(map(cells.is_amount, filled(layout, heading)))
        if (is_year or is_day_with_hours) and not meaning.title:
            return True  # even if most of its cells are unreadable
        return heading in self._marked or holds_amounts(layout, heading)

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
        parts = [item for item in (*candidates, *certain) if self._field_of(item) != "subtotals"]
        for heading in candidates:
            meaning = self.meanings[heading]
            inner = [item for item in parts if lies_in(self.meanings, item, heading)]
            is_plain = meaning.is_dated and meaning.title in ("", *_HOUR_KINDS)
            if self._field_of(heading) == "subtotals" or (inner and not meaning.title):
                subtotals.append(heading)
            elif is_plain or (meaning.is_dated and meaning.title == meaning.measure):
                periods.append(heading)
            else:
                (subtotals if meaning.is_total else activities).append(heading)
        return periods, activities, subtotals

    def _select(
        self,
        periods: list[Heading],
        activities: list[Heading],
        subtotals: Sequence[Heading],
        balances: Sequence[Heading],
    ) -> list[Heading]:
        """Return the columns that are hours. A total proves it, and otherwise the user is asked.

        The first rule that applies decides: empty columns, ticks, a total that adds up, ordinary
        hours beside the grid, rival measures, and finally the words of headings and captions.
        """
        layout = self._layout
        columns = [*periods, *activities]
        in_grid = (*columns, *subtotals, *balances)
        # The ordinary columns of hours beside the grid, such as 服务时长 (hours) or 合计 (total).
        known = [item for item in layout.headings_of(*DURATION_FIELDS) if item not in in_grid]
        if not any(filled(layout, item) for item in columns):
            return [] if known else periods
        if ticked := self._select_ticks(columns, known):
            return ticked
        if not known and set(columns) <= set(self._marked):
            return columns

        totals = [item for item in (*known, *subtotals) if not self.meanings[item].is_dated]
        for parts in (columns, periods):
            if (len(parts) > 1 or periods) and add_up(layout, parts, balances, totals):
                return self._select_summed(parts, totals, is_likely=bool(known or periods))

        if known and not periods:
            return self._select_beside_cumulative(activities, known)
        if known and not self._are_hours(periods, known):
            self._ask_if_hours(periods, ())
            return []
        if self._ask_about_measures([item for item in columns if self.meanings[item].is_time]):
            return []
        return self._select_unproven(columns, periods)

    def _select_summed(
        self, parts: list[Heading], totals: Sequence[Heading], *, is_likely: bool
    ) -> list[Heading]:
        """Accept columns that add up to a total, but ask if they may be counts or money."""
        if any(self.meanings[item].is_time for item in (*parts, *totals)):
            return parts
        says_only_other = self._says_other and not self._says_hours
        is_doubtful = says_only_other or any(MONEY.search(item.name) for item in parts)
        if not is_doubtful and (is_likely or self._says_hours):
            return parts
        self._ask_if_hours(parts, totals)
        return []

    def _select_beside_cumulative(
        self, activities: Sequence[Heading], known: Sequence[Heading]
    ) -> list[Heading]:
        """Accept several activities' hours if the table's only other hours are cumulative."""
        are_cumulative = all(self.meanings[item].is_cumulative for item in known)
        timed = [item for item in activities if self.meanings[item].is_time]
        if are_cumulative and len(timed) > 1 and self._are_separate_services(timed):
            return timed
        return []

    def _select_unproven(
        self, columns: Sequence[Heading], periods: Sequence[Heading]
    ) -> list[Heading]:
        """Return the columns that headings or titles call hours, and ask about the others."""
        layout = self._layout
        has_clock_ranges = self._has_clock_ranges()
        sure = self._list_called_hours(columns, periods, has_clock_ranges=has_clock_ranges)
        doubtful = [item for item in columns if item not in sure and filled(layout, item)]
        has_source = bool(sure) or has_clock_ranges
        if has_source:
            are_unlikely = all(map(_names_money_or_score, doubtful))
        else:
            # Two columns of clock times may be the start and end that give the hours.
            clocks = sum(holds(layout, item, _is_time_of_day) for item in layout.headings)
            are_unlikely = layout.is_on_page and clocks > 1
        if are_unlikely:
            for heading in doubtful:
                layout.offers.append(tick_column(layout, heading, "amounts", is_on=False))
        elif doubtful:
            self._ask_if_hours(doubtful, (), is_likely=self._says_hours and not has_source)
        return sure

    def _list_called_hours(
        self, columns: Sequence[Heading], periods: Sequence[Heading], *, has_clock_ranges: bool
    ) -> list[Heading]:
        """List the columns whose heading says hours, or for which the captions imply it."""
        has_money = any(MONEY.search(item.name) for item in columns)
        if self._says_hours and not (self._says_other or periods or has_money or has_clock_ranges):
            implied = columns
        elif self._says_hours or not self._says_other:
            implied = periods
        else:
            implied = []
        return [
            item
            for item in columns
            if self.meanings[item].is_time or (item in implied and not _SCORE.search(item.name))
        ]

    def _are_separate_services(self, headings: Sequence[Heading]) -> bool:
        """Check that no heading qualifies its hours, as 申报时长 (claimed hours) does."""
        return not any(self.meanings[item].measure for item in headings)

    def _are_hours(self, periods: Sequence[Heading], known: Sequence[Heading]) -> bool:
        """Decide whether periods that do not add up to the total are hours all the same."""
        meanings = [self.meanings[item] for item in periods]
        if all(item.is_time or item.when == When(item.when.year) for item in meanings):
            return True
        return all(self._field_of(item) == "total" for item in known) and not self._says_other

    def _select_ticks(self, columns: Sequence[Heading], known: Sequence[Heading]) -> list[Heading]:
        """Return the columns of a table of ticks, or [] if it has no ticks or states its hours."""
        layout = self._layout
        ticked = [item for item in columns if has_ticks(layout, item, self._marked)]
        ticked += [item for item in columns if item not in ticked and self._uses_one_as_tick(item)]
        if not ticked or any(self.meanings[item].is_time for item in known):
            return []
        if known and not self._is_tick_count(ticked, known[0]):
            return []
        for heading in known:
            layout.assign(heading, "")  # the total counts ticks, and not hours
        self._ask_for_tick_lengths(ticked)
        kept = (*ticked, *self._marked)
        return [item for item in columns if item in kept or self.meanings[item].tick_minutes]

    def _ask_for_tick_lengths(self, ticked: Sequence[Heading]) -> None:
        """Ask how long a tick is where that is unknown: once for the table, or for each column."""
        layout = self._layout
        lacking = [item for item in ticked if not self._tick_minutes(item)]
        if layout.is_on_page and len(lacking) > 1 and layout.answers.get(self._tick_key) != EACH:
            differs = answer(self._tick_key, EACH, "各列不同，逐列填写", "It differs by column")
            layout.ask(_ask_for_length(layout, self._tick_key, lacking, lacking, differs))
            return
        for item in lacking:
            skip = Option("不导入此列", "Leave this column out", choose([item], ""))
            layout.ask(_ask_for_length(layout, f"length of {item.name}", [item], ticked, skip))

    def _is_tick_count(self, ticked: Sequence[Heading], total: Heading) -> bool:
        """Check that each row's total is blank or the number of its ticks."""
        rows = zip(*map(self._layout.texts, (total, *ticked)), strict=True)
        return all(
            text in ("", str(sum(cells.is_tick(item) or item == "1" for item in marks)))
            for text, *marks in rows
        )

    def _uses_one_as_tick(self, heading: Heading) -> bool:
        """Check for 1 as a tick under a heading that gives the activity's length."""
        texts = set(filled(self._layout, heading)) - {"0"}
        return bool(self.meanings[heading].tick_minutes) and texts == {"1"}

    def _tick_minutes(self, heading: Heading) -> int:
        """Return a tick's length, or 0 if it is unknown.

        The user's answer for the column wins, then its heading, then the answer for the whole
        table.
        """
        typed = self._layout.answers.get(f"length of {heading.name}", "")
        common = read_minutes(self._layout.answers.get(self._tick_key, "")) or 0
        return read_minutes(typed) or self.meanings[heading].tick_minutes or common

    def _is_period(self, heading: Heading) -> bool:
        return self.meanings[heading].is_dated and not self.meanings[heading].title

    def _has_clock_ranges(self) -> bool:
        """Check for end times, or for ranges such as 9:00-11:30."""
        layout = self._layout
        has_range = any(holds(layout, item, is_time_range) for item in layout.headings)
        return has_range or any(map(layout.sample, layout.headings_of("end", "times")))

    def _may_be_hours(self, heading: Heading) -> bool:
        """Check that a column is neither money, nor a score, nor the same number in every row."""
        is_varied = len(set(self._layout.texts(heading))) > 1 or len(self._layout.data) == 1
        return is_varied and not _names_money_or_score(heading)

    def _ask_if_hours(
        self, columns: Sequence[Heading], totals: Sequence[Heading], *, is_likely: bool = False
    ) -> None:
        names = label(columns)
        counts = choose(totals, "") | choose(columns, "service_counts")
        options = [
            Option("是服务时长", "Yes, they are hours", choose(columns, "amounts")),
            Option("不是，不导入", "No, leave them out", choose([*columns, *totals], "")),
            Option("是次数，要乘以每次时长", "They count services", counts),
        ]
        zh = f"“{names}”各列的数字是服务时长吗？"
        en = f"Are the numbers under “{names}” hours served?"
        ticks = [
            tick_column(self._layout, item, "amounts", is_on=is_likely and self._may_be_hours(item))
            for item in columns
            if not (totals or (len(columns) > 1 and all(map(self._is_period, columns))))
        ]
        self._layout.ask(Question(f"hours in {names}", zh, en, options, ticks=ticks))

    def _ask_about_measures(self, columns: Sequence[Heading]) -> bool:
        """Ask about 申报时长 beside 审核时长, which may be two accounts of the same service.

        Return whether a question was asked. Credit and honorary hours add up, so they are no
        rivals.
        """
        by_measure: dict[str, list[Heading]] = {}
        for heading in columns:
            measure = self.meanings[heading].measure
            by_measure.setdefault("" if measure in _HOUR_KINDS else measure, []).append(heading)
        if len(columns) == 2 and not any(self.meanings[item].is_dated for item in columns):
            layout = self._layout
            first, second = sorted(columns, key=lambda item: not _APPROVED.search(item.label))
            is_checked = _APPROVED.search(first.label) and _CLAIMED.search(second.label)
            may_restate = layout.is_on_page or _APPROVED.search(first.label)
            if is_checked or (may_restate and is_twin(layout, first, second)):
                by_measure = {item.name: [item] for item in (first, second)}
        if len(by_measure) < 2:
            return False
        names = label([group[0] for group in by_measure.values()])
        options = [Option("各不相同，相加", "Separate hours: add them", choose(columns, "amounts"))]
        for group in by_measure.values():
            only = choose(columns, "") | choose(group, "amounts")
            options.append(Option(f"只用“{label(group)}”", f"Only “{label(group)}”", only))
        zh = f"“{names}”都是时长。应如何计算？"
        en = f"“{names}” all hold hours. Which of them count?"
        self._layout.ask(Question(f"hours in {names}", zh, en, options))
        return True

    def _build_slot(self, heading: Heading) -> Slot:
        meaning = self.meanings[heading]
        if meaning.is_balance:
            part = next(filter(BALANCE.search, heading.parts), heading.name)
            # ``is_undated`` keeps the year of the row or title from dating hours brought forward.
            return Slot(When(label=split_unit(part)[0] or part, is_undated=True))
        return Slot(
            meaning.when,
            "" if _NO_ACTIVITY.fullmatch(meaning.title) else meaning.title,
            self._tick_minutes(heading),
            self._uses_one_as_tick(heading),
            is_honorary=meaning.measure == "荣誉",
        )

    def _drop_restated(self, parts: Sequence[Heading]) -> None:
        """Leave out a period's minutes where they only restate its hours."""
        layout = self._layout
        by_slot = dict[Slot, list[Heading]]()
        for heading in sorted(parts, key=is_in_minutes):
            by_slot.setdefault(self._plan.slots[heading.name], []).append(heading)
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
                self._plan.spans[top, by_position[left]] = names


def _names_money_or_score(heading: Heading) -> bool:
    return bool(MONEY.search(heading.name) or _SCORE.search(heading.name))


def _is_time_of_day(text: str) -> bool:
    return is_clock_time(text) and not cells.is_amount(text)


def _ask_for_length(
    layout: Layout, key: str, asked: Sequence[Heading], ticked: Sequence[Heading], last: Option
) -> Question:
    name = label(asked)
    # Only a multiple of three minutes is an exact decimal number of hours.
    noted = [f"{n / 60:g}" for n in map(read_minutes, noted_lengths(layout)) if n and not n % 3]
    options = [
        Option(
            f"所有打勾的都是 {hours} 小时",
            f"{hours} h for every tick in the table",
            Choices(answers={f"length of {item.name}": hours for item in ticked}),
        )
        for hours in dict.fromkeys([*noted, *"1234"])
    ]
    return Question(
        key,
        f"“{name}”列只打了勾，没有时长。每个勾是几小时？",
        f"“{name}” has ticks and no hours. How many hours is one tick?",
        [*options, last],
        ("answers", key),
    )
