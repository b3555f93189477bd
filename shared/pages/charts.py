"""The geometry of the charts in templates/components/figures.html, in percent of their area."""

import math
from collections.abc import Sequence
from typing import NamedTuple

_ROUND_STEPS = (1, 2, 3, 4, 5, 6, 8, 10)
_GROUP_SHARE = 0.7  # of a label's width; the rest is the gap between groups
_NARROW_LABEL = 4  # characters
_WHOLE_FROM = 100  # a column this high is labelled without its fraction


class Series(NamedTuple):
    """One value for each of a chart's labels. None means that there is no figure.

    ``texts`` are the values as people read them, such as "78%"; by default plain numbers.
    """

    name: str
    values: Sequence[float | None]
    texts: Sequence[str] = ()

    def text(self, index: int) -> str:
        value = self.values[index]
        if value is None:
            return "–"
        return self.texts[index] if self.texts else _number(value)


class Bar(NamedTuple):
    x: float
    width: float
    height: float
    series: int
    position: int
    label: str
    """The value as it is written above the column."""


class ColumnChart(NamedTuple):
    axis: tuple[str, str, str]
    """The labels of the top, middle and bottom grid lines."""
    bars: list[Bar]

    @property
    def has_long_labels(self) -> bool:
        """Check whether the values above twelve columns would touch on a phone."""
        return any(len(bar.label) > _NARROW_LABEL for bar in self.bars)


def column_chart(series: Sequence[Series]) -> ColumnChart:
    """Lay out grouped columns on an axis from zero to a round number."""
    largest = max((value or 0 for row in series for value in row.values), default=0)
    # Half the axis is rounded, so that the middle grid line is round too: 73 gives 40 and 80.
    top = 2 * _round_up(max(largest, 2) / 2)
    bars = []
    for number, row in enumerate(series):
        for position, value in enumerate(row.values):
            if value and value > 0:
                group = 100 / len(row.values)
                width = group * _GROUP_SHARE / len(series)
                x = group * (position + (1 - _GROUP_SHARE) / 2) + width * number
                size = (round(x, 2), round(width * 0.9, 2), round(100 * value / top, 2))
                scale = 1 if value >= _WHOLE_FROM else 10
                label = _number(math.floor(value * scale + 0.5) / scale)  # half up: 310.5 is 311
                bars.append(Bar(*size, number, position, label))
    return ColumnChart((_number(top), _number(top / 2), "0"), bars)


def trend_points(values: Sequence[float | None]) -> str:
    """Return the points of a trend line from zero, or nothing if there is no line to draw."""
    known = [(index, max(value, 0)) for index, value in enumerate(values) if value is not None]
    top = max((value for _, value in known), default=0)
    if len(known) < 2 or not top:
        return ""
    step = 100 / (len(values) - 1)
    return " ".join(f"{index * step:.0f},{100 - 100 * value / top:.0f}" for index, value in known)


def _round_up(value: float) -> float:
    power: float = 10 ** math.floor(math.log10(value))
    return next(step * power for step in _ROUND_STEPS if step * power >= value)


def _number(value: float) -> str:
    return f"{value:,.1f}".removesuffix(".0")
