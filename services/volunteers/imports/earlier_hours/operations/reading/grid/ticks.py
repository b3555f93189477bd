"""Find a grid's columns of ticks, such as √, and ask how many hours one tick stands for."""

from collections.abc import Sequence

from services.volunteers.imports.earlier_hours.operations import cells
from services.volunteers.imports.earlier_hours.operations.reading.grid.evidence import (
    GridEvidence,
)
from services.volunteers.imports.earlier_hours.operations.reading.marks import (
    has_ticks,
)
from services.volunteers.imports.earlier_hours.operations.reading.table import (
    choose,
    filled,
    label,
    noted_lengths,
)
from shared.imports.choices import EACH, Choices
from shared.imports.layout import Heading, Layout
from shared.imports.questions import Option, Question, answer
from shared.parsing.durations import read_minutes


class TickColumns:
    """The ticked columns of one table."""

    def __init__(self, evidence: GridEvidence) -> None:
        self._evidence = evidence
        self._layout = evidence.layout
        self._meanings = evidence.meanings
        self._tick_key = f"length of ticks in {evidence.layout.key}"

    def select_ticks(self, columns: Sequence[Heading], known: Sequence[Heading]) -> list[Heading]:
        """Return the columns of a table of ticks, or [] if it has no ticks or states its hours."""
        layout = self._layout
        ticked = [item for item in columns if has_ticks(layout, item, self._evidence.marked)]
        ticked += [item for item in columns if item not in ticked and self.uses_one_as_tick(item)]
        if not ticked or any(self._meanings[item].is_time for item in known):
            return []
        if known and not self._is_tick_count(ticked, known[0]):
            return []
        for heading in known:
            layout.assign(heading, "")  # the total counts ticks, and not hours
        self._ask_for_tick_lengths(ticked)
        kept = (*ticked, *self._evidence.marked)
        return [item for item in columns if item in kept or self._meanings[item].tick_minutes]

    def tick_minutes(self, heading: Heading) -> int:
        """Return a tick's length, or 0 if it is unknown.

        The user's answer for the column wins, then its heading, then the answer for the whole
        table.
        """
        typed = self._layout.answers.get(f"length of {heading.name}", "")
        common = read_minutes(self._layout.answers.get(self._tick_key, "")) or 0
        return read_minutes(typed) or self._meanings[heading].tick_minutes or common

    def uses_one_as_tick(self, heading: Heading) -> bool:
        """Check for 1 as a tick under a heading that gives the activity's length."""
        texts = set(filled(self._layout, heading)) - {"0"}
        return bool(self._meanings[heading].tick_minutes) and texts == {"1"}

    def _ask_for_tick_lengths(self, ticked: Sequence[Heading]) -> None:
        """Ask how long a tick is where that is unknown: once for the table, or for each column."""
        layout = self._layout
        lacking = [item for item in ticked if not self.tick_minutes(item)]
        if len(lacking) > 1 and layout.answers.get(self._tick_key) != EACH:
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
