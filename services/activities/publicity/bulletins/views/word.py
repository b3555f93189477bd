"""A bulletin as a Word file: a red masthead, the text, photos in pairs and a foot."""

import io
from collections.abc import Mapping, Sequence
from typing import Any

from services.activities.publicity.bulletins.domain.records import Paper, Photo
from services.activities.publicity.bulletins.domain.titles import break_headline
from services.activities.store import Store
from shared.documents.tables import display_width
from shared.documents.word import OfficialDocument
from shared.parsing.text import clean_text

_RED = "C00000"
_MASTHEAD_POINTS = 48
_LINE_POINTS = 14
_PHOTO_HEIGHT_MM = 56
_SINGLE_PHOTO_HEIGHT_MM = 70
_PHOTO_GAP_MM = 4
_PHOTO_PIXELS = 1200  # 250 dots to an inch at the widest, and small enough to send in a chat
_AFTER_BORDER = ("w:shd", "w:tabs", "w:spacing", "w:ind", "w:jc", "w:rPr")
"""The elements that Word's schema puts after a paragraph's borders."""


class BulletinDocument(OfficialDocument):
    """An official document with the head, photos and foot of a bulletin."""

    def masthead(self, paper: Paper) -> None:
        """Put the name, the number and the issuer's line above the headline."""
        from docx.shared import Pt, RGBColor

        # The font size at which the name fills 80% of a line. A Chinese character has a display
        # width of 2, and is as wide as the font size.
        fitting = self._width / Pt(1) / (display_width(paper.masthead) / 2 * 1.25)
        size = int(min(_MASTHEAD_POINTS, fitting))
        name = self._add(paper.masthead, "Title")
        name.paragraph_format.line_spacing = Pt(size * 1.4)
        name.paragraph_format.space_after = Pt(4)
        for run in name.runs:
            run.font.size = Pt(size)
            run.font.color.rgb = RGBColor.from_string(_RED)
            run.bold = True
        number = self._add(paper.number_line, "Caption")
        number.runs[0].font.size = Pt(_LINE_POINTS)
        line = self._add_line(paper.issuer, paper.date_line)
        _add_borders(line, ["bottom"], _RED, eighths=18)
        self.move_title_down()
        headline = self._document.paragraphs[-1].paragraph_format
        headline.space_before = Pt(20)
        headline.space_after = Pt(12)

    def photos(self, photos: Sequence[Photo], images: Mapping[str, bytes]) -> None:
        """Add the photos two to a row, uncropped, each above its caption."""
        from docx.enum.table import WD_CELL_VERTICAL_ALIGNMENT
        from docx.enum.text import WD_ALIGN_PARAGRAPH
        from docx.oxml import OxmlElement
        from docx.shared import Mm, Pt

        height = Mm(_SINGLE_PHOTO_HEIGHT_MM if len(photos) == 1 else _PHOTO_HEIGHT_MM)
        grid = self._document.add_table(0, 2)
        grid.autofit = False
        for start in range(0, len(photos), 2):
            pair = photos[start : start + 2]
            rows = [grid.add_row(), grid.add_row()]
            for row in rows:
                row._tr.get_or_add_trPr().append(OxmlElement("w:cantSplit"))
                if len(pair) == 1:
                    row.cells[0].merge(row.cells[1])
            width = self._width // len(pair) - Mm(_PHOTO_GAP_MM)
            for photo, above, below in zip(pair, rows[0].cells, rows[1].cells, strict=False):
                above.vertical_alignment = WD_CELL_VERTICAL_ALIGNMENT.BOTTOM
                frame = above.paragraphs[0]
                frame.alignment = WD_ALIGN_PARAGRAPH.CENTER
                frame.paragraph_format.keep_with_next = True
                frame.paragraph_format.space_before = Pt(6)
                scale = min(width / photo.width, height / photo.height)
                size = (int(photo.width * scale), int(photo.height * scale))
                shape = frame.add_run().add_picture(io.BytesIO(images[photo.photo_id]), *size)
                shape._inline.attrib.update({"distL": "0", "distR": "0"})  # for LibreOffice
                shape._inline.docPr.set("descr", clean_text(photo.caption))
                caption = below.paragraphs[0]
                caption._p.style = "Caption"
                caption.add_run(clean_text(photo.caption))
                caption.paragraph_format.space_after = Pt(0)
                caption.paragraph_format.line_spacing = Pt(18 if photo.caption else 4)

    def foot(self, recipients: str, contributor: str) -> None:
        """Put the recipients and the contributor between two rules at the end of the last page."""
        from docx.oxml import OxmlElement
        from docx.oxml.ns import qn
        from docx.shared import Pt

        if recipients or contributor:
            self._document.paragraphs[-1].paragraph_format.keep_with_next = True  # never alone
            line = self._add_line(recipients, contributor)
            _add_borders(line, ["top", "bottom"], "000000", eighths=6)
            position = {
                "w": str(self._width // Pt(0.05)),  # in twentieths of a point
                "wrap": "notBeside",
                "hAnchor": "margin",
                "vAnchor": "margin",
                "xAlign": "center",
                "yAlign": "bottom",
            }
            frame = OxmlElement("w:framePr", {qn(f"w:{key}"): at for key, at in position.items()})
            line._p.pPr.insert_element_before(frame, "w:widowControl", "w:pBdr")
        # A frame is anchored to the next paragraph, and a table must not end the document.
        self._add("", "Normal").paragraph_format.line_spacing = Pt(1)

    def _add_line(self, left: str, right: str) -> Any:
        """Add a paragraph with a text at each margin, on two lines if one is too short."""
        from docx.enum.text import WD_TAB_ALIGNMENT
        from docx.shared import Pt

        is_crowded = Pt((display_width(left + right) / 2 + 2) * _LINE_POINTS) > self._width
        line = self._add(f"{left}\n\t{right}" if is_crowded else f"{left}\t{right}", "Normal")
        line.paragraph_format.tab_stops.add_tab_stop(self._width, WD_TAB_ALIGNMENT.RIGHT)
        line.runs[0].font.size = Pt(_LINE_POINTS)
        return line


def _add_borders(paragraph: Any, sides: Sequence[str], colour: str, *, eighths: int) -> None:
    from docx.oxml import OxmlElement
    from docx.oxml.ns import qn

    style = {"val": "single", "sz": str(eighths), "space": "4", "color": colour}
    borders = OxmlElement("w:pBdr")
    for side in sides:
        borders.append(OxmlElement(f"w:{side}", {qn(f"w:{key}"): at for key, at in style.items()}))
    paragraph._p.get_or_add_pPr().insert_element_before(borders, *_AFTER_BORDER)


def _reduce(jpeg: bytes) -> bytes:
    """Scale down a stored photo, which the upload has already decoded safely."""
    from PIL import Image  # imported lazily, as most processes never need it

    out = io.BytesIO()
    with Image.open(io.BytesIO(jpeg), formats=["JPEG"]) as image:
        image.thumbnail((_PHOTO_PIXELS, _PHOTO_PIXELS))
        image.save(out, "JPEG", quality=82)
    return out.getvalue()


def load_images(paper: Paper, store: Store) -> dict[str, bytes]:
    """Return the images by photo id, without any that was deleted meanwhile."""
    rows = (store.photos.get(photo.activity_id, photo.photo_id) for photo in paper.photos)
    return {row["_id"]: _reduce(row["data"]) for row in rows if row}


def render_docx(paper: Paper, images: Mapping[str, bytes]) -> bytes:
    document = BulletinDocument(break_headline(paper.headline))
    document.masthead(paper)
    document.paragraph(paper.introduction)
    for section in paper.sections:
        if section.heading:
            document.heading(section.heading)
        for paragraph in section.paragraphs:
            document.paragraph(paragraph)
        if photos := [photo for photo in section.photos if photo.photo_id in images]:
            document.photos(photos, images)
    document.foot(paper.recipients_line, paper.contributor_line)
    return document.to_bytes()
