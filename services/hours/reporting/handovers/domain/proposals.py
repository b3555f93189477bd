"""Propose each column's content and format from its heading and hints, or from earlier choices."""

import re
from collections.abc import Sequence

from services.hours.reporting.handovers.domain.contents import (
    EMPTY,
    VILLAGE,
    ColumnChoice,
    recognise,
)
from services.hours.reporting.handovers.domain.formats import is_format_of
from services.hours.reporting.handovers.domain.hints import Demands, read_demands
from shared.spreadsheets.templates.guidance import Guidance
from shared.spreadsheets.templates.layout import Layout

_HOURS_PART = re.compile(r"(?:.* / )?(?:小?时|hours?|h)", re.I)
_MINUTES_PART = re.compile(r"(?:.* / )?(?:分钟?|minutes?|min)", re.I)


def propose_columns(layout: Layout, guidance: Guidance) -> list[ColumnChoice]:
    """Propose each content once, in the unit and format that the template states."""
    held = _recognise_headings([column["heading"] for column in layout["columns"]])
    demands = read_demands(layout, guidance, held).columns
    has_date_column = "date" in held
    columns: list[ColumnChoice] = []
    for holds, demanded, own in zip(held, demands, guidance.columns, strict=True):
        proposed = holds
        if holds in ("hours", "minutes") and demanded.unit:
            proposed = demanded.unit.value
        elif holds in ("start", "end"):
            pattern = demanded.format.value if demanded.format else own.cell_format
            # If nothing is stated, a column of dates leaves only the time to show.
            is_stated = re.search("[yhH]", pattern)
            is_time_only = "y" not in pattern if is_stated else has_date_column
            proposed = f"{holds}_time" if is_time_only else holds
        if any(column["holds"] == proposed for column in columns):
            proposed = EMPTY
        columns.append(
            {"holds": proposed, "text": "", "format": propose_format(proposed, demanded)}
        )
    return columns


def propose_format(holds: str, demands: Demands) -> str:
    stated = demands.format.value if demands.format else ""
    return stated if is_format_of(holds, stated) else ""


def _recognise_headings(headings: Sequence[str]) -> list[str]:
    """Name each heading's content. 小时 followed by 分钟 are the two parts of one duration."""
    held = [recognise(heading) or EMPTY for heading in headings]
    for index in range(1, len(headings)):
        first, second = headings[index - 1 : index + 1]
        group = first.rpartition(" / ")[0]
        is_duration = held[index - 1] == "hours" or recognise(group) == "hours"
        if is_duration and _HOURS_PART.fullmatch(first) and _MINUTES_PART.fullmatch(second):
            held[index - 1 : index + 1] = ["whole_hours", "extra_minutes"]
    for index in _list_unclear_times(headings, held):
        held[index] = EMPTY
    return held


def _list_unclear_times(headings: Sequence[str], held: Sequence[str]) -> list[int]:
    """Return the columns such as 服务次数, which in a village's row may also count activities.

    They count attendances only if another column has the activities, and none says 人次.
    """
    if VILLAGE not in held or "name" in held:
        return []
    times = [index for index, holds in enumerate(held) if holds == "times"]
    unclear = [
        index for index in times if "次数" in headings[index] and "人次" not in headings[index]
    ]
    return [] if "activities" in held and unclear == times else unclear


def carry_over(
    proposed: ColumnChoice, earlier: ColumnChoice | None, all_earlier: Sequence[ColumnChoice]
) -> ColumnChoice:
    """Return the choice for a column of a replaced file. ``earlier`` had the same heading.

    A column whose heading has changed keeps the list values of the column with its content.
    """
    if earlier and earlier["holds"] == proposed["holds"] and not earlier.get("format"):
        return {**earlier, "format": proposed["format"]}
    if earlier:
        return earlier
    for column in all_earlier:
        if column["holds"] == proposed["holds"]:
            pattern = proposed["format"] or column.get("format", "")
            return {**proposed, "format": pattern, "values": column.get("values", [])}
    return proposed
