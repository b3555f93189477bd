"""The sign-in sheet as an A4 PDF.

Each process renders one PDF at a time, so that it can still serve other requests.

Positions and lengths are in millimetres, with y measured from the top. Font sizes are in points:
``wrap(text, size, width)``, ``write_at(x, y, text, size)`` and ``TextLine(text, size)``, whose
``drop`` moves it down within its cell.

A person is {at: row number, name, number_ending: of her volunteer number, tail: of her phone}, or
{} for a blank row. ``name`` is None for a possible minor, or if it is left off shared lists.
"""

from collections.abc import Mapping
from datetime import tzinfo
from threading import Lock
from typing import Any

from shared.precedence import giving_way

BLANK_LINES = 8
"""Number of blank rows for people who are not on the list."""

_RENDER_LOCK = Lock()
_TOP = 16.0
_BOTTOM = 275.0
_LINE = 9.5
_WIDTHS = (10.0, 42.0, 20.0, 25.0, 25.0, 56.0)  # millimetres
_HEADINGS = {
    "zh": ("序号", "姓名", "电话尾号", "签到时间", "签退时间", "签名"),
    "en": ("No.", "Name", "Phone ending", "In", "Out", "Signature"),
}


@giving_way()  # lets other threads run more often during this long computation
def sheet_pdf(sheet: Mapping[str, Any], language: str, zone: tzinfo) -> bytes:
    """Render the sign-in sheet from ``operations.print_sheet``, with one table per role."""
    from shared.pdf.document import PdfDocument  # imported lazily: the PDF library takes 45 MB

    with _RENDER_LOCK:
        pdf = PdfDocument()
        pdf.set_title(f"{sheet['title']} · {format_shift_times(sheet, zone)}")
        pdf.set_lang("zh-CN" if language == "zh" else "en")
        y = _draw_header(pdf, sheet, language, zone)
        for role in sheet["roles"]:
            y = _draw_role_table(pdf, role["name"], role["people"], y, language)
        walk_in_heading = (
            "名单以外（请写姓名、性别、年龄）",
            "Not on the list (write your name, gender and age)",
        )
        _draw_role_table(pdf, walk_in_heading[language != "zh"], [{}] * BLANK_LINES, y, language)
        _number_pages(pdf)
        return pdf.bytes()


def _draw_header(pdf: Any, sheet: Mapping[str, Any], language: str, zone: tzinfo) -> float:
    from shared.pdf.document import GREY, MARGIN, WIDTH

    pdf.add_page()
    title = "签到表", "Sign-in sheet"
    y = _TOP
    for line in pdf.wrap(f"{sheet['title']} · {title[language != 'zh']}", 17, WIDTH):
        pdf.write_at(MARGIN, y, line, 17)
        y += 9
    details = " · ".join(
        part for part in (format_shift_times(sheet, zone), sheet["address"]) if part
    )
    for line in [*pdf.wrap(details, 11, WIDTH), *pdf.wrap(sheet["organisation"], 11, WIDTH)]:
        pdf.write_at(MARGIN, y, line, 11, colour=GREY)
        y += 6
    return y + 2


def _draw_role_table(
    pdf: Any, name: str, people: list[Mapping[str, Any]], y: float, language: str
) -> float:
    """Draw one role's table across as many pages as needed, and return the next y position."""
    from shared.pdf.document import GREY, MARGIN, WIDTH
    from shared.pdf.table import Column, PdfTable, Row, RowStyle, TextLine

    def new_page() -> float:
        pdf.add_page()
        return _TOP

    def cells(person: Mapping[str, Any]) -> list[list[TextLine]]:
        if not person:
            return [[] for _ in _WIDTHS]
        lines, size = _fit_name(pdf, printed_name(person, language))
        return [
            [TextLine(str(person["at"]), 10, GREY, drop=2.5)],
            [TextLine(line, size, drop=1 if lines[1:] else 2) for line in lines],
            [TextLine(person["tail"], 10, GREY, drop=2.5)],
            [],  # arrival
            [],  # departure
            [TextLine(signature_note(person, language), 10, GREY, drop=2.5)],
        ]

    # Start a table only where its title, headings and about two rows fit.
    if y + 4 * _LINE > _BOTTOM:
        y = new_page()
    pdf.write_at(MARGIN, y + 2, pdf.wrap(name, 12, WIDTH)[0], 12)
    headings = [[TextLine(heading, 8, GREY)] for heading in _HEADINGS[language]]
    header = Row(headings, RowStyle(line_height=5, rule_below="dark"))
    style = RowStyle(line_height=4, min_height=_LINE, rule_below="light")
    table = PdfTable(pdf, [*map(Column, _WIDTHS)], header, _BOTTOM, new_page)
    return table.draw([Row(cells(person), style) for person in people], y + 9) + 3


def printed_name(person: Mapping[str, Any], language: str) -> str:
    """Return a row's name, or "Volunteer …123" for someone who may not be named."""
    anonymous = "志愿者" if language == "zh" else "Volunteer"
    return str(person["name"] or f"{anonymous} …{person['number_ending']}")


def signature_note(person: Mapping[str, Any], language: str) -> str:
    """Return what a row's signature cell says. A signature would give her name away."""
    if person["name"]:
        return ""
    return "打勾即可，不必签名" if language == "zh" else "Tick; do not sign"


def _fit_name(pdf: Any, name: str) -> tuple[list[str], int]:
    """Return a name's lines and font size: smaller and on up to two lines if it is long."""
    width = _WIDTHS[1] - 1
    size = next((points for points in (12, 10) if len(pdf.wrap(name, points, width)) == 1), 8)
    return pdf.wrap(name, size, width)[:2], size


def _number_pages(pdf: Any) -> None:
    from shared.pdf.document import GREY, MARGIN, WIDTH

    last = pdf.page
    for page in range(1, last + 1):
        pdf.page = page
        pdf.write_at(MARGIN, 283, f"{page} / {last}", 9, colour=GREY, width=WIDTH, align="C")


def format_shift_times(shift: Mapping[str, Any], zone: tzinfo) -> str:
    start, end = (shift[name].astimezone(zone) for name in ("start", "end"))
    last = f"{end:%H:%M}" if start.date() == end.date() else f"{end:%Y-%m-%d %H:%M}"
    return f"{start:%Y-%m-%d %H:%M}–{last}"
