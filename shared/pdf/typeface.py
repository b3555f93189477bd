"""The Chinese fonts of PDFs: each is loaded once per process and subset for each document.

A *subset* holds only the glyphs that a document uses. HarfBuzz builds it here, in place of fpdf2's
slower fontTools. A *CID* is a glyph's number in the font, as in the glyph name "cid01234". With the
PDF encoding "Identity-H", text is written directly as CIDs.

A one-page PDF takes 8 ms of CPU this way, and 310 ms with fpdf2's own ``add_font``.
"""

from collections.abc import Container
from copy import copy
from functools import cache
from io import BytesIO
from pathlib import Path
from typing import Any

import pylopdf_fonts_zh_cn
import uharfbuzz
from fontTools.ttLib import TTFont
from fontTools.ttLib.tables.DefaultTable import DefaultTable
from fpdf import FPDF
from fpdf.fonts import SubsetMap, TTFFont
from fpdf.output import OutputProducer, PDFFont
from fpdf.syntax import Name

FONT = "sc"
_UNUSED_TABLES = (b"BASE", b"GDEF", b"GPOS", b"GSUB", b"VORG", b"vhea", b"vmtx")
"""The tables for shaping and vertical text, which fpdf2 would parse although it embeds none."""


class CidSubsetMap(SubsetMap):
    """A subset map that keeps each glyph's original CID, as "Identity-H" requires.

    By default fpdf2 renumbers glyphs through a custom table, which many text extractors ignore.
    """

    def __init__(self, font: TTFFont) -> None:
        super().__init__(font)
        for glyph in list(self._char_id_per_glyph):
            del self._char_id_per_glyph[glyph]
            self.pick_glyph(glyph)

    def pick_glyph(self, glyph: Any) -> int | None:
        """Return the glyph's CID, taken from the end of its name."""
        if glyph is None:
            return None
        digits = glyph.glyph_name.removeprefix("cid")
        code = int(digits) if digits.isdigit() else glyph.glyph_id
        return self._char_id_per_glyph.setdefault(glyph, code)


def _font_path(is_serif: bool) -> Path:
    return pylopdf_fonts_zh_cn.serif_path() if is_serif else pylopdf_fonts_zh_cn.sans_path()


@cache
def _load_metrics(is_serif: bool) -> TTFFont:
    """Load the metrics of the 30,000 glyphs. Cached, as this is slower than drawing a PDF."""
    pdf = FPDF()
    pdf.add_font(FONT, "", _font_path(is_serif))
    face = pdf.fonts[FONT]
    if not isinstance(face, TTFFont):
        raise TypeError("expected an embeddable font")
    face.ttfont.close()
    return face


def typeface(*, serif: bool = False) -> TTFFont:
    """Return a per-document copy of the font that tracks the glyphs used."""
    face = copy(_load_metrics(serif))
    face.desc = copy(face.desc)
    face.missing_glyphs = []
    face.subset = CidSubsetMap(face)
    return face


@cache
def list_code_points(*, serif: bool = False) -> Container[int]:
    """Return the characters that the font has, without loading its metrics."""
    face = uharfbuzz.Face(uharfbuzz.Blob.from_file_path(str(_font_path(serif))))
    return frozenset(face.unicodes)


class _Outlines(DefaultTable):  # type: ignore[misc]
    """An already subset CFF table that skips the slow second subsetting by fontTools."""

    def closure_glyphs(self, *_: Any) -> None:
        """Add no glyphs."""

    def prune_pre_subset(self, *_: Any) -> bool:
        """Leave the table unchanged."""
        return True

    subset_glyphs = prune_post_subset = prune_pre_subset


def _subset_font(face: TTFFont) -> TTFont:
    """Subset the font to the glyphs used in the document."""
    options = uharfbuzz.SubsetInput()
    options.flags = uharfbuzz.SubsetFlags.NO_LAYOUT_CLOSURE | uharfbuzz.SubsetFlags.NO_HINTING
    options.drop_table_tag_set.update(int.from_bytes(tag) for tag in _UNUSED_TABLES)
    options.unicode_set.update(
        code for glyph, _ in face.subset.items() if glyph for code in _codes(glyph.unicode)
    )
    full_font = uharfbuzz.Face(uharfbuzz.Blob.from_file_path(str(face.ttffile)))
    font = TTFont(BytesIO(uharfbuzz.subset(full_font, options).blob.data), recalcBBoxes=False)
    outlines = _Outlines("CFF ")
    # Listing the glyphs parses the table, after which fontTools would compile it again.
    outlines.data = font.getTableData("CFF ")
    font.setGlyphOrder(font.getGlyphOrder())
    font["CFF "] = outlines
    return font


def _codes(code_points: int | tuple[int, ...]) -> tuple[int, ...]:
    return code_points if isinstance(code_points, tuple) else (code_points,)


class Output(OutputProducer):
    """A PDF writer that embeds the subset font with Identity-H encoding."""

    def _add_fonts(self, *args: Any) -> Any:
        for face in self.fpdf.fonts.values():
            if isinstance(face, TTFFont):
                face.ttfont = _subset_font(face)
        fonts = super()._add_fonts(*args)
        for font in fonts.values():
            if isinstance(font, PDFFont):
                font.encoding = Name("Identity-H")
        return fonts


def clear_font_caches() -> None:
    """Clear fpdf2's caches, which would otherwise keep every document in memory."""
    for cached in (SubsetMap.pick, SubsetMap.get_glyph):
        cached.cache_clear()
