"""Read the paragraphs and tables of a .docx file, and name whatever else it holds.

In Word's XML, ``p`` is a paragraph, ``t`` its text, and ``tbl``, ``tr`` and ``tc`` a table, row and
cell. Tags that end in ``Pr`` hold properties. ``ins``, ``del`` and ``moveFrom`` are tracked
changes.
"""

import re
from collections.abc import Iterator
from xml.etree.ElementTree import Element, TreeBuilder

from services.registers.planning.plans.domain.outline import Cell, Paragraph, Rows, too_long
from services.registers.planning.plans.domain.outline_numbering import Numbering, Styles, value_of
from shared.parsing.text import clean_text
from shared.spreadsheets.package import Package
from shared.spreadsheets.visible_text import PHONETIC, PROMPT, Run, read_runs
from shared.spreadsheets.word_styles import WordStyles, is_on
from shared.spreadsheets.xml_reader import Attributes, XmlReader, local_name

_MAX_ELEMENTS = 400_000
_MAX_CELLS = 30_000
_CHARACTERS = {"tab": "\t", "ptab": "\t", "br": "\n", "cr": "\n", "noBreakHyphen": "-"}
_SKIPPED = ("pPr", "rPr", "sdtPr", "del", "moveFrom")
_MAX_QUOTED = 500
_PAGE_NUMBER = re.compile(r"[\s\d第共页/—–-]|[Pp]age|of")
_PICTURES = (
    "图片未读入，其中如有文字请手工补录。",
    "Pictures were not read. Type in any text that they hold.",
)
_OBJECTS = (
    "图表、SmartArt 或嵌入的文件未读入，其中的文字请手工补录。",
    "Charts, SmartArt and embedded files were not read. Type in their text.",
)
_CHANGES = (
    "文档含有修订，已按接受全部修订后的文字读入。",
    "Tracked changes were read as if all were accepted.",
)
_STRUCK_PARAGRAPHS = (
    "整段或整格划掉的文字已一并读入，请核对。",
    "Paragraphs that are wholly struck through were read with the rest. Check them.",
)
# The (Chinese, English) note for the user, by the tag whose presence in the body causes it.
_NOTES = {
    **dict.fromkeys(("blip", "imagedata"), _PICTURES),
    **dict.fromkeys(("chart", "relIds", "OLEObject", "altChunk", "subDoc"), _OBJECTS),
    **dict.fromkeys(("ins", "del", "moveFrom"), _CHANGES),
    "commentReference": ("批注未读入。", "Comments were not read."),
    "sym": (
        "用符号字体插入的符号未读入。",
        "Characters inserted from a symbol font were not read.",
    ),
}


class _Tree(XmlReader):
    """A builder of element trees without namespaces, with one size limit for all parts.

    ``XmlReader.read`` calls ``start`` and ``end`` for each tag, and collects the characters between
    them in ``texts``. ``field`` is the form field that an error names.
    """

    def __init__(self, field: str) -> None:
        super().__init__()
        self._field = field
        self._count = 0
        self._builder = TreeBuilder()

    def parse(self, data: bytes) -> Element:
        """Return the root of a part, or an empty element for a missing part."""
        if not data:
            return Element("missing")
        # Estimate the elements from the opening tags, to refuse a huge part before parsing it.
        if self._count + data.count(b"<") - data.count(b"</") > _MAX_ELEMENTS:
            raise too_long(self._field)
        self._builder = TreeBuilder()
        self.read(data)
        return self._builder.close()

    def start(self, tag: str, attributes: Attributes) -> None:
        self.depth += 1
        self._count += 1
        self.texts.clear()
        self._builder.start(local_name(tag), {local_name(k): v for k, v in attributes.items()})

    def end(self, tag: str) -> None:
        self.depth -= 1
        self._builder.end(local_name(tag)).text = "".join(self.texts)
        self.texts.clear()


class WordDocument:
    """A Word file. Raises PlanUnreadable, TableTooLarge, and other errors if it is damaged."""

    def __init__(self, package: Package, field: str) -> None:
        self._package = package
        self._field = field
        self._tree = _Tree(field)
        main = next(path for path in package.paths if re.fullmatch(r"word/document\d?\.xml", path))
        self._body = self._part(main)
        styles = package.read("styles.xml", required=False)
        self._styles = Styles(self._tree.parse(styles))
        self._numbering = Numbering(self._part("numbering.xml"), self._styles)
        # Each note's printed number, by ("footnote" or "endnote", id), in order of first mention.
        self._references: dict[tuple[str, str | None], int] = {}
        self._cells = 0
        self._labels = _label_texts(self._body, WordStyles(styles))
        self._left_out: list[str] = []
        self._has_struck_paragraph = False
        self.tags = {element.tag for element in self._body.iter()}

    def read_paragraphs(self) -> list[Paragraph]:
        """Return the body in order, with text boxes after their paragraph and footnotes last."""
        paragraphs = list(self._read_content(self._body))
        texts = {
            (kind, note.get("id")): note
            for kind in ("footnote", "endnote")
            for note in self._part(f"{kind}s.xml")
        }
        # Iterate over a copy, because reading a note may add references.
        for key, number in list(self._references.items()):
            if key in texts:
                paragraphs.append(Paragraph(f"[{number}] {self._read_plain(texts[key])}"))
        return paragraphs

    def list_notes(self) -> tuple[tuple[str, str], ...]:
        """Return what the coordinator should know about the parts that are not in the outline."""
        notes = [note for tag, note in _NOTES.items() if tag in self.tags]
        if quoted := "; ".join(dict.fromkeys(self._left_out))[:_MAX_QUOTED]:
            notes.append((f"以下文字未读入：{quoted}", f"This text was not read: {quoted}"))
        if self._has_struck_paragraph:
            notes.append(_STRUCK_PARAGRAPHS)
        for path in self._package.paths:
            if re.fullmatch(r"word/(?:header|footer)\d*\.xml", path):
                text = " ".join(self._read_plain(self._part(path)).split())[:200]
                if _PAGE_NUMBER.sub("", text):
                    notes.append(
                        (f"页眉页脚未读入：{text}", f"A header or footer was not read: {text}")
                    )
        return tuple(dict.fromkeys(notes))

    def _part(self, name: str) -> Element:
        return self._tree.parse(self._package.read(name, required=False))

    def _read_content(self, parent: Element) -> Iterator[Paragraph]:
        for element in _descendants(parent, ("p", "tbl")):
            if element.tag == "p":
                yield from self._read_paragraph(element)
                continue
            rows = [row for row in _descendants(element, ("tr",)) if row.find("trPr/del") is None]
            if all(len(list(_descendants(row, ("tc",)))) <= 1 for row in rows):
                for row in rows:  # a frame around text, as in a saved web page
                    yield from self._read_content(row)
            else:
                yield Paragraph("", rows=self._read_rows(rows))

    def _read_paragraph(self, paragraph: Element) -> Iterator[Paragraph]:
        wanted = ("t", "txbxContent", "footnoteReference", "endnoteReference", "textpath")
        parts = list(_descendants(paragraph, (*wanted, *_CHARACTERS)))
        runs = [Run(self._read_characters(part), self._labels.get(part, "")) for part in parts]
        visible = read_runs(runs)
        self._left_out += map(clean_text, visible.left_out)
        self._has_struck_paragraph |= visible.is_struck
        text = clean_text(visible.text)
        # A paragraph that a tracked change deleted must not use up a list number.
        if text.strip() or paragraph.find("pPr/rPr/del") is None:
            marker = clean_text(self._numbering.next_marker(paragraph))
            yield Paragraph(
                f"{marker} {text.lstrip()}" if marker else text,
                self._styles.heading_level(paragraph),
                self._styles.is_title(paragraph),
            )
        for box in parts:
            if box.tag == "txbxContent":
                yield from self._read_content(box)

    def _read_characters(self, element: Element) -> str:
        if element.tag.endswith("Reference"):
            key = (element.tag.removesuffix("Reference"), element.get("id"))
            return f"[{self._references.setdefault(key, len(self._references) + 1)}]"
        if element.tag == "t":
            return element.text or ""
        return _CHARACTERS.get(element.tag, element.get("string", ""))  # WordArt has a string

    def _read_plain(self, parent: Element) -> str:
        """Return the text of a cell or note. A table inside it becomes lines."""
        lines = []
        for paragraph in self._read_content(parent):
            lines.append(paragraph.text.strip())
            lines += [" ".join(cell.text for cell in row).strip() for row in paragraph.rows]
        return "\n".join(filter(None, lines))

    def _read_rows(self, rows: list[Element]) -> Rows:
        """Return a full grid, in which a merged cell has its text and size at its top left.

        The places that it covers hold empty cells. ``gridBefore`` counts a row's skipped columns,
        ``gridSpan`` is a cell's width, and ``vMerge`` continues the cell above unless it says
        "restart". A continuation that has text stays a cell of its own, so that no text is lost.
        """
        grid: list[list[Cell]] = []
        tops: dict[int, int] = {}  # the row in which each column's vertical merge began
        for at, row in enumerate(rows):
            cells = self._blanks(int(value_of(row, "trPr/gridBefore") or 0))
            grid.append(cells)
            for cell in _descendants(row, ("tc",)):
                column = len(cells)
                text = self._read_plain(cell)
                span = max(int(value_of(cell, "tcPr/gridSpan") or 1), 1)
                merge = cell.find("tcPr/vMerge")
                cells += self._blanks(span)
                continues = merge is not None and merge.get("val") != "restart" and not text
                top = grid[tops[column]][column] if column in tops else None
                if continues and top and tops[column] + top.rows == at and top.columns == span:
                    grid[tops[column]][column] = top._replace(rows=top.rows + 1)
                else:
                    cells[column] = Cell(text, span)
                    tops[column] = at
        width = max(map(len, grid))
        return tuple((*cells, *self._blanks(width - len(cells))) for cells in grid)

    def _blanks(self, count: int) -> list[Cell]:
        """Return empty cells, counting them towards the document's limit. Raises PlanUnreadable."""
        self._cells += max(count, 0)
        if self._cells > _MAX_CELLS:
            raise too_long(self._field)
        return [Cell("")] * count


def _label_texts(body: Element, styles: WordStyles) -> dict[Element, str]:
    """Return the texts (``t``) that are struck, hidden, phonetic or a prompt, with their labels."""
    labels = {text: PHONETIC for guide in body.iter("rt") for text in guide.iter("t")}
    for paragraph in body.iter("p"):
        style = paragraph.find("pPr/pStyle")
        style_id = "" if style is None else style.get("val", "")
        for run in _descendants(paragraph, ("r",)):
            properties = {setting.tag: setting.get("val") for setting in run.iterfind("rPr/*")}
            if label := styles.find_label(properties, style_id):
                labels |= dict.fromkeys(run.iter("t"), label)
    for control in body.iter("sdt"):
        if any(is_on(setting.get("val")) for setting in control.iterfind("sdtPr/showingPlcHdr")):
            labels |= dict.fromkeys(control.iter("t"), PROMPT)
    return labels


def _descendants(parent: Element, tags: tuple[str, ...]) -> Iterator[Element]:
    """Yield the outermost elements with these tags, through links, controls and insertions."""
    # Word stores a text box twice: as a drawing, and in an older form.
    children = parent[:1] if parent.tag == "AlternateContent" else list(parent)
    for child in children:
        if child.tag in tags:
            yield child
        elif child.tag not in _SKIPPED:
            yield from _descendants(child, tags)
