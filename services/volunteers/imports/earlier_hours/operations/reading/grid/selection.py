"""Decide which candidate columns hold hours, rather than counts, scores or money."""

from collections.abc import Sequence

from services.volunteers.imports.earlier_hours.operations.reading.grid.evidence import (
    APPROVED,
    HOUR_KINDS,
    MONEY,
    SCORE,
    SELF_REPORTED,
    GridEvidence,
    is_time_of_day,
    names_money_or_score,
)
from services.volunteers.imports.earlier_hours.operations.reading.grid.ticks import TickColumns
from services.volunteers.imports.earlier_hours.operations.reading.table import (
    DURATION_FIELDS,
    add_up,
    choose,
    filled,
    holds,
    label,
    tick_column,
)
from services.volunteers.imports.earlier_hours.operations.time_cells import is_time_range
from shared.imports.layout import Heading
from shared.imports.questions import Option, Question
from shared.imports.reading.defaults import is_twin
from shared.parsing.partial_dates import When


class HoursSelector:
    """Selects the columns that a total or their wording proves, and asks about the others."""

    def __init__(self, evidence: GridEvidence) -> None:
        self._evidence = evidence
        self._layout = evidence.layout
        self._meanings = evidence.meanings

    def select(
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
        if ticked := TickColumns(self._evidence).select_ticks(columns, known):
            return ticked
        if not known and set(columns) <= set(self._evidence.marked):
            return columns

        totals = [item for item in (*known, *subtotals) if not self._meanings[item].is_dated]
        for parts in (columns, periods):
            if (len(parts) > 1 or periods) and add_up(layout, parts, balances, totals):
                return self._select_summed(parts, totals, is_likely=bool(known or periods))

        if known and not periods:
            return self._select_beside_cumulative(activities, known)
        if known and not self._are_hours(periods, known):
            self._ask_if_hours(periods, ())
            return []
        if self._ask_about_measures([item for item in columns if self._meanings[item].is_time]):
            return []
        return self._select_unproven(columns, periods)

    def _select_summed(
        self, parts: list[Heading], totals: Sequence[Heading], *, is_likely: bool
    ) -> list[Heading]:
        """Accept columns that add up to a total, but ask if they may be counts or money."""
        if any(self._meanings[item].is_time for item in (*parts, *totals)):
            return parts
        says_only_other = self._evidence.says_other and not self._evidence.says_hours
        is_doubtful = says_only_other or any(MONEY.search(item.name) for item in parts)
        if not is_doubtful and (is_likely or self._evidence.says_hours):
            return parts
        self._ask_if_hours(parts, totals)
        return []

    def _select_beside_cumulative(
        self, activities: Sequence[Heading], known: Sequence[Heading]
    ) -> list[Heading]:
        """Accept several activities' hours if the table's only other hours are cumulative."""
        are_cumulative = all(self._meanings[item].is_cumulative for item in known)
        timed = [item for item in activities if self._meanings[item].is_time]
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
            are_unlikely = all(map(names_money_or_score, doubtful))
        else:
            # Two columns of clock times may be the start and end that give the hours.
            clocks = sum(holds(layout, item, is_time_of_day) for item in layout.headings)
            are_unlikely = clocks > 1
        if are_unlikely:
            for heading in doubtful:
                layout.offers.append(tick_column(layout, heading, "amounts", is_on=False))
        elif doubtful:
            self._ask_if_hours(doubtful, (), is_likely=self._evidence.says_hours and not has_source)
        return sure

    def _list_called_hours(
        self, columns: Sequence[Heading], periods: Sequence[Heading], *, has_clock_ranges: bool
    ) -> list[Heading]:
        """List the columns whose heading says hours, or for which the captions imply it."""
        has_money = any(MONEY.search(item.name) for item in columns)
        if self._evidence.says_hours and not (
            self._evidence.says_other or periods or has_money or has_clock_ranges
        ):
            implied = columns
        elif self._evidence.says_hours or not self._evidence.says_other:
            implied = periods
        else:
            implied = []
        return [
            item
            for item in columns
            if self._meanings[item].is_time or (item in implied and not SCORE.search(item.name))
        ]

    def _are_separate_services(self, headings: Sequence[Heading]) -> bool:
        """Check that no heading qualifies its hours, as 申报时长 (self-reported hours) does."""
        return not any(self._meanings[item].measure for item in headings)

    def _are_hours(self, periods: Sequence[Heading], known: Sequence[Heading]) -> bool:
        """Decide whether periods that do not add up to the total are hours all the same."""
        meanings = [self._meanings[item] for item in periods]
        if all(item.is_time or item.when == When(item.when.year) for item in meanings):
            return True
        return (
            all(self._evidence.field_of(item) == "total" for item in known)
            and not self._evidence.says_other
        )

    def _has_clock_ranges(self) -> bool:
        """Check for end times, or for ranges such as 9:00-11:30."""
        layout = self._layout
        has_range = any(holds(layout, item, is_time_range) for item in layout.headings)
        return has_range or any(map(layout.sample, layout.headings_of("end", "times")))

    def _may_be_hours(self, heading: Heading) -> bool:
        """Check that a column is neither money, nor a score, nor the same number in every row."""
        is_varied = len(set(self._layout.texts(heading))) > 1 or len(self._layout.data) == 1
        return is_varied and not names_money_or_score(heading)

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
            if not (totals or (len(columns) > 1 and all(map(self._evidence.is_period, columns))))
        ]
        self._layout.ask(Question(f"hours in {names}", zh, en, options, ticks=ticks))

    def _ask_about_measures(self, columns: Sequence[Heading]) -> bool:
        """Ask about 申报时长 beside 审核时长, which may be two accounts of the same service.

        Return whether a question was asked. Credit and honorary hours add up, so they are no
        rivals.
        """
        by_measure: dict[str, list[Heading]] = {}
        for heading in columns:
            measure = self._meanings[heading].measure
            by_measure.setdefault("" if measure in HOUR_KINDS else measure, []).append(heading)
        if len(columns) == 2 and not any(self._meanings[item].is_dated for item in columns):
            layout = self._layout
            first, second = sorted(columns, key=lambda item: not APPROVED.search(item.label))
            is_checked = APPROVED.search(first.label) and SELF_REPORTED.search(second.label)
            if is_checked or is_twin(layout, first, second):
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
