"""Draw a duty sheet as one tall picture that can be read on a phone without zooming.

Positions and sizes are in canvas units: the picture is ``WIDTH`` units wide, and is scaled to
``_PIXELS``. Its height depends on the text, which is first measured on a tiny canvas.
"""

from typing import NamedTuple

from services.activities.staffing.duties.views.sheet import Sheet, SheetDay
from shared.pictures.canvas import GREY, INK, THEMES, WHITE, WIDTH, Canvas, printable
from shared.pictures.render_cache import PICTURES
from shared.refusal import Conflict

MAX_LINES = 160
_PIXELS = 900
_MARGIN = 48
_NAMES_LEFT = 300
_RIGHT = WIDTH - _MARGIN
_SIZE = 38
_SMALL = 28
_LINE = 54
_PADDING = 12
_GAP = 32
_TITLE_SIZES = ((68, 1), (52, 1), (48, 2), (36, 3))  # size and lines
_FOOTER = 110
_RULE = "#e6e1df"
_WEEK_RULE = "#a39a97"


class SheetTooLongToDraw(Conflict):
    zh = "这个月的名单超过{limit}行，一张图片放不下，请改用打印。"
    en = "This month takes more than {limit} lines, too many for a picture. Print it instead."


class _Word(NamedTuple):
    x: float
    text: str
    size: int
    colour: str


_Lines = list[list[_Word]]


def render_sheet(sheet: Sheet) -> bytes:
    """Return the sheet as a PNG. Raises SheetTooLongToDraw, DrawingBusy."""
    return PICTURES.render(_draw, sheet)


def check_length(sheet: Sheet) -> None:
    """Lay the sheet out on trial, and raise SheetTooLongToDraw if it does not fit."""
    _arrange(sheet, Canvas(_PIXELS, 1))


def _arrange(sheet: Sheet, ruler: Canvas) -> list[_Lines]:
    days = []
    left = MAX_LINES
    for day in sheet.days:
        days.append(_arrange_day(day, ruler, THEMES[sheet.colour].main))
        if (left := left - len(days[-1])) < 0:
            raise SheetTooLongToDraw(limit=MAX_LINES)
    return days


def _arrange_day(day: SheetDay, ruler: Canvas, accent: str) -> _Lines:
    """Start each shift on a new line, and keep each name whole."""
    lines: _Lines = []
    for line in day.lines:
        lines.append([])
        x: float = _NAMES_LEFT
        words = [
            (line.label, _SMALL, GREY),
            *((name, _SIZE, INK) for name in line.names),
            (line.note, _SMALL, accent),
        ]
        for text, size, colour in (word for word in words if word[0]):
            width = ruler.measure(printable(text), size)
            if x + width > _RIGHT and lines[-1]:
                lines.append([])
                x = _NAMES_LEFT
            shown = ruler.wrap(text, size, _RIGHT - x, 1)[0] if x + width > _RIGHT else text
            lines[-1].append(_Word(x, shown, size, colour))
            x += max(width, 3 * size) + _GAP  # names of two and three characters line up
    return lines


def _draw(sheet: Sheet) -> bytes:
    ruler = Canvas(_PIXELS, 1)
    theme = THEMES[sheet.colour]
    days = _arrange(sheet, ruler)
    width = _RIGHT - _MARGIN
    size, title = ruler.fit(sheet.title, _TITLE_SIZES, width)
    header = 190 + len(title) * size * 1.3
    body = sum(len(lines) * _LINE + 2 * _PADDING for lines in days)
    canvas = Canvas(_PIXELS, header + body + _FOOTER)

    canvas.box((0, 0, WIDTH, header), theme.main)
    for host in canvas.wrap(sheet.host, 30, width, 1):
        canvas.text(_MARGIN, 62, host, 30, WHITE)
    for number, text in enumerate(title):
        canvas.text(_MARGIN, 92 + (number + 0.5) * size * 1.3, text, size, WHITE, bold=True)
    subtitle_size, [subtitle] = canvas.fit(sheet.subtitle, ((36, 1), (28, 1)), width)
    canvas.text(_MARGIN, header - 62, subtitle, subtitle_size, WHITE)

    y = header
    for day, lines in zip(sheet.days, days, strict=True):
        if y > header:
            rule = (3, _WEEK_RULE) if day.starts_week else (2, _RULE)
            canvas.box((_MARGIN, y, _RIGHT, y + rule[0]), rule[1])
        middle = y + _PADDING + _LINE / 2
        canvas.text(_MARGIN, middle, day.date, _SIZE, theme.dark, bold=True)
        canvas.text(_MARGIN + 142, middle, day.weekday, _SMALL + 2, GREY)
        for number, words in enumerate(lines):
            for word in words:
                canvas.text(word.x, middle + number * _LINE, word.text, word.size, word.colour)
        y += len(lines) * _LINE + 2 * _PADDING
    canvas.box((0, y, WIDTH, y + _FOOTER), theme.soft)
    canvas.text(WIDTH / 2, y + _FOOTER / 2, sheet.footer, 26, GREY, centred=True)
    return canvas.png()
