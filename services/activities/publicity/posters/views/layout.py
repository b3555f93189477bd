"""Draw a poster in the proportions of A4: picture, title, facts and QR code.

A *fact* is a labelled row, such as "When". Positions and sizes are in canvas units, ``WIDTH`` by
``_HEIGHT``, which are scaled to the pixels for a phone or for print.
"""

from io import BytesIO

from services.activities.core.news.views import read_drawing
from services.activities.publicity.posters.views.content import Poster
from shared.pictures.canvas import GREY, INK, THEMES, WHITE, WIDTH, Canvas, Theme
from shared.pictures.render_cache import PICTURES

_PHONE_PIXELS = 1080
_PRINT_PIXELS = 2480  # 300 dpi on A4
_HEIGHT = 1414
_MARGIN = 64
_FOOTER_TOP = 1054
_TEXT_LEFT = 204
_TITLE_SIZES = ((92, 1), (76, 1), (72, 2), (60, 2), (52, 3), (42, 3))  # size and lines
_FACT_SIZES = ((40, 1), (34, 1), (32, 2))
_LEADING = 1.3
_NOTE_HEIGHT = 42
_FACT_GAP = 24


def render_image(poster: Poster) -> bytes:
    """Return the poster as a JPEG for phones. Raises DrawingBusy."""
    return PICTURES.render(_draw_jpeg, poster, _PHONE_PIXELS)


def render_pdf(poster: Poster) -> bytes:
    """Return the poster as an A4 page. Raises DrawingBusy."""
    return PICTURES.render(_draw_pdf, poster)


def _draw_pdf(poster: Poster) -> bytes:
    from shared.pdf.document import MARGIN, PdfDocument  # imported lazily: it takes 45 MB

    pdf = PdfDocument()
    pdf.set_title(poster.title)
    pdf.set_lang("zh-CN" if poster.language == "zh" else "en")
    pdf.add_page()
    # The text lies under the picture, for searching and screen readers.
    facts = (f"{fact.label} {fact.text} {fact.note}" for fact in poster.facts)
    for number, line in enumerate((poster.head.name, poster.title, *facts, poster.url)):
        pdf.write_at(MARGIN, MARGIN + 5 * number, pdf.clean(line), 4)
    pdf.image(BytesIO(_draw_jpeg(poster, _PRINT_PIXELS)), 0, 0, pdf.w, pdf.h)
    return pdf.bytes()


def _draw_jpeg(poster: Poster, pixels: int) -> bytes:
    """Lay the text out from the bottom, and give the picture the remaining height."""
    canvas = Canvas(pixels, _HEIGHT)
    theme = THEMES[poster.colour]
    size, title = canvas.fit(poster.title, _TITLE_SIZES, WIDTH - 2 * _MARGIN)
    width = WIDTH - _MARGIN - _TEXT_LEFT
    facts = [(fact, *canvas.fit(fact.text, _FACT_SIZES, width)) for fact in poster.facts]
    facts_height = sum(
        len(lines) * fact_size * _LEADING + _NOTE_HEIGHT * bool(fact.note) + _FACT_GAP
        for fact, fact_size, lines in facts
    )
    y = _FOOTER_TOP - 12 - facts_height - 28 - len(title) * size * _LEADING

    picture = (0, 0, WIDTH, y - 6)
    if poster.photo:
        canvas.picture(poster.photo, picture)
    else:
        canvas.drawing(read_drawing(poster.drawing, theme), picture)
    canvas.box((0, y - 36, WIDTH, y + 100), WHITE, 44)
    canvas.letterhead(poster.head, _MARGIN - 16, 44, theme)

    for line in title:
        canvas.text(_MARGIN, y + size * _LEADING / 2, line, size, theme.dark, bold=True)
        y += size * _LEADING
    y += 28
    for fact, fact_size, lines in facts:
        middle = y + fact_size * _LEADING / 2
        if fact.label:
            canvas.box((_MARGIN, middle - 25, _MARGIN + 116, middle + 25), theme.soft, 25)
            canvas.text(_MARGIN + 58, middle, fact.label, 28, theme.main, bold=True, centred=True)
        for line in lines:
            canvas.text(_TEXT_LEFT, y + fact_size * _LEADING / 2, line, fact_size, INK)
            y += fact_size * _LEADING
        if fact.note:
            note = canvas.wrap(fact.note, 30, width, 1)[0]
            canvas.text(_TEXT_LEFT, y + _NOTE_HEIGHT / 2, note, 30, GREY)
            y += _NOTE_HEIGHT
        y += _FACT_GAP
    _draw_footer(canvas, poster, theme)
    return canvas.jpeg()


def _draw_footer(canvas: Canvas, poster: Poster, theme: Theme) -> None:
    """Draw the QR code clear of the edge, which a printer may cut off."""
    canvas.box((40, _FOOTER_TOP, WIDTH - 40, _HEIGHT - 36), theme.main, 36)
    canvas.qr(poster.url, 654, _FOOTER_TOP + 18, 288)
    size, lines = canvas.fit(poster.prompt, ((84, 1), (68, 1), (56, 1)), 530)
    canvas.text(88, _FOOTER_TOP + 118, lines[0], size, WHITE, bold=True)
    size, lines = canvas.fit(poster.hint, ((32, 2),), 530)
    for number, line in enumerate(lines):
        canvas.text(88, _FOOTER_TOP + 208 + 44 * number, line, size, WHITE)
