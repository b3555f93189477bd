"""Read an attendance sheet that has marks instead of hours under its days.

A mark has one or two characters without a digit, such as √ or 假 (leave). The ``Key`` is the legend
in the sheet's titles or notes, which is read as in the import of a duty's rota. Each mark becomes a
duration, "0" or a tick, whose length is settled in grid/ticks.py. For example, a mark that the key
explains as a shift from 8:00 to 12:00 becomes 240 minutes.

"amounts" is the field of the columns under days. ``layout.choices.values["amounts"]`` maps a cell's
text to the text that is read in its place. ``served`` are the columns imported as hours, and
``marked`` the result of ``find_marked_days``. ``Legend.read`` gives a mark's ``kind`` ("on" duty,
"off", "blank" or "unknown"), its ``words`` in the legend, and its ``shifts``.
"""

import re
from collections.abc import Sequence

from services.volunteers.imports.earlier_hours.operations import cells
from services.volunteers.imports.earlier_hours.operations.reading.table import Meanings, filled
from shared.imports.choices import Choices
from shared.imports.layout import Heading, Layout
from shared.imports.questions import Option, Question
from shared.parsing.clock_times import DAY_MINUTES
from shared.parsing.durations import DURATION_IN_TEXT, read_minutes
from shared.parsing.marks import CIRCLES, unify_mark
from shared.parsing.weekdays import WEEKDAY
from shared.rotas.marks import Legend
from shared.rotas.records import list_minutes

_FIELD = "amounts"
_TICK = "√"
_MARK = re.compile(r"\D{1,2}")
_MAX_MARKS = 12


def _read_key(layout: Layout) -> Legend:
    return Legend([*layout.titles, *layout.notes])


def find_marked_days(layout: Layout, meanings: Meanings) -> list[Heading]:
    """List the columns of days in a sheet of marks, however odd the marks of one day are."""
    days = [
        heading
        for heading, meaning in meanings.items()
        if meaning.when.day or 0 < meaning.number <= 31 or re.search(WEEKDAY, heading.label)
        if not layout.fields.get(heading.name) or layout.fields[heading.name] == _FIELD
    ]
    texts = {text for heading in days for text in filled(layout, heading)}
    key = _read_key(layout)
    marks = {text for text in texts if _MARK.fullmatch(text)}
    if not any(cells.is_tick(mark) or key.read(mark).kind == "on" for mark in marks):
        return []
    return [
        heading
        for heading in days
        if any(text in marks or cells.is_amount(text) for text in filled(layout, heading))
    ]


def has_ticks(layout: Layout, heading: Heading, marked: Sequence[Heading]) -> bool:
    """Check for a tick, or for a mark that the key or an answer makes one."""
    texts = set(filled(layout, heading))
    if any(map(cells.is_tick, texts)) or heading not in marked:
        return any(map(cells.is_tick, texts))
    key = _read_key(layout)
    chosen = layout.choices.values.get(_FIELD, {})
    return any((chosen.get(text) or _translate(text, key)) == _TICK for text in texts)


def settle_marks(layout: Layout, served: Sequence[Heading], marked: Sequence[Heading]) -> None:
    """Apply the key, and ask once about each mark under a day that it leaves open."""
    key = _read_key(layout)
    texts = {text for heading in served for text in filled(layout, heading)}
    under_days = {text for item in served if item in marked for text in filled(layout, item)}
    marks = sorted(filter(_MARK.fullmatch, texts - set(layout.choices.values.get(_FIELD, ()))))
    values = {}
    for mark in marks[:_MAX_MARKS]:
        is_explained = key.explain(mark) is not None
        is_readable = cells.can_read(cells.parse_grid_cell, mark)
        # A circle beside ticks may mean something else.
        is_doubtful = mark in CIRCLES and _TICK in map(unify_mark, texts)
        if (is_explained or mark in under_days) and (value := _translate(mark, key)):
            values[mark] = value
        elif is_explained or is_doubtful or (mark in under_days and not is_readable):
            layout.ask(_ask_about(mark, key.read(mark).words))
        elif mark == "〇" and _TICK in map(unify_mark, texts):  # the numeral zero, not a circle
            values[mark] = "0"
    if values:
        # The right side wins, so the user's own replacements override the key.
        layout.choices = Choices(values={_FIELD: values}) | layout.choices


def _translate(mark: str, key: Legend) -> str:
    """Return the hours or the tick that a mark stands for, or "" if that is not certain."""
    meaning = key.read(mark)
    if meaning.kind in ("off", "blank"):
        return "0"
    if meaning.kind == "unknown":
        return ""
    if stated := re.search(DURATION_IN_TEXT, meaning.words):
        return stated[0] if read_minutes(stated[0]) else ""
    # Each shift gives [start, end] in minutes, or fewer times if it is only named or has no end.
    # The modulo below handles a shift past midnight.
    spans = [list_minutes(shift) for shift in meaning.shifts]
    if not spans:
        return _TICK
    if any(len(span) != 2 for span in spans):
        return ""
    return f"{sum((end - start) % DAY_MINUTES for start, end in spans)}分钟"


def _ask_about(mark: str, words: str) -> Question:
    def option(value: str, zh: str, en: str) -> Option:
        return Option(zh, en, Choices(values={_FIELD: {mark: value}}))

    shown = f"“{mark}”" + f" ({words})" * bool(words)
    return Question(
        f"value of {_FIELD}: {mark}",
        f"表中的{shown}算多少时长？也可填写小时数。",
        f"How does {shown} count? You can also enter its hours.",
        [option("0", "不计时长", "No hours"), option(_TICK, "和打勾一样", "The same as a tick")],
        ("values", _FIELD, mark),
    )
