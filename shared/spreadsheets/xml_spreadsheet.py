"""Read XML Spreadsheet 2003, which some platforms export under the name .xls."""

from shared.parsing.cells import UNCALCULATED, clean_cell
from shared.spreadsheets.grid import Grid, Usage
from shared.spreadsheets.number_formats import NumberFormats
from shared.spreadsheets.sheets import Merge, Sheet
from shared.spreadsheets.visible_text import STRUCK, Run, VisibleText, read_runs
from shared.spreadsheets.xml_reader import Attributes, XmlReader, is_true, local_name

_NAMED_FORMATS = {"Percent": "0%", "Fixed": "0.00", "Standard": "0.00"}
_NAMED_FORMATS |= {f"{size} Date": "yyyy-m-d" for size in ("General", "Long", "Medium", "Short")}
_NAMED_FORMATS |= {f"{size} Time": "h:mm" for size in ("Long", "Medium", "Short")}
_NAMED_FORMATS |= dict.fromkeys(("General Number", "Currency", "Euro Currency", "Scientific"), "")
_NAMED_FORMATS |= dict.fromkeys(("Yes/No", "True/False", "On/Off"), "")


def read_xml_spreadsheet(text: str, max_rows: int) -> list[Sheet]:
    """Read all sheets. Raises TableTooLarge, and other errors if the file is damaged."""
    reader = _Reader(Usage(max_rows))
    reader.read(text.lstrip().encode(), "utf-8")
    return reader.sheets


class _Reader(XmlReader):
    def __init__(self, usage: Usage) -> None:
        super().__init__()
        self.sheets: list[Sheet] = []
        self._usage = usage
        self._formats = NumberFormats()
        self._codes: dict[str, str] = {}
        self._style = self._kind = self._value = ""
        self._struck_styles: set[str] = set()
        self._is_comment = False
        self._runs: list[Run] = []

    def start(self, tag: str, attributes: Attributes) -> None:
        self.depth += 1
        values = {local_name(key): text for key, text in attributes.items()}
        match local_name(tag):
            case "Cell":
                self._cell = values
                self._kind = ""
                self._value = ""
                self._comment = ""
                self._runs = []
            case "S" if not self._is_comment:  # a run of text that is struck through
                self._end_run("")
            case "Font" if is_true(values.get("StrikeThrough")):
                self._struck_styles.add(self._style)
            case "Data" if not self._is_comment:
                self._kind = values.get("Type", "String")
                self.texts.clear()
            case "Comment":
                self._is_comment = True
                self.texts.clear()
            case "Visible":
                self.texts.clear()
            case "Style":
                self._style = values["ID"]
                self._codes[self._style] = self._codes.get(values.get("Parent", ""), "")
            case "NumberFormat":
                code = values.get("Format", "")
                self._codes[self._style] = _NAMED_FORMATS.get(code, code)
            case name:
                self._read_structure(name, values)

    def end(self, tag: str) -> None:
        self.depth -= 1
        match local_name(tag):
            case "Data" if not self._is_comment:
                self._value = clean_cell("".join(self.texts))
                if self._runs:
                    self._end_run("")
                self.texts.clear()
            case "S" if not self._is_comment:
                self._end_run(STRUCK)
            case "Comment":
                self._is_comment = False
                self._comment = "".join(self.texts)
            case "Cell":
                self._end_cell()
            case "Visible":
                self._is_hidden = "Hidden" in "".join(self.texts)
                self.texts.clear()
            case "Worksheet":
                sheet = self._grid.to_sheet(self._name)
                self.sheets.append(Sheet(self._name, [], hidden=True) if self._is_hidden else sheet)

    def _end_run(self, label: str) -> None:
        self._runs.append(Run("".join(self.texts), label))
        self.texts.clear()

    def _read_structure(self, name: str, values: Attributes) -> None:
        span = _count(values, "Span")
        if name == "Worksheet":
            self._grid = Grid(self._usage)
            self._name = values.get("Name", "")
            self._number = 0
            self._column = 0
            self._is_hidden = False
        elif name == "Column":
            first = _count(values, "Index") or self._column + 1
            self._column = first + span
            if is_true(values.get("Hidden")):
                self._grid.hide_columns(first - 1, self._column - 1)
        elif name == "Row":
            self._number = (_count(values, "Index") or self._number + 1) + span
            self._column = 0
            if is_true(values.get("Hidden")):
                self._grid.hidden_rows.add(self._number)

    def _end_cell(self) -> None:
        cell = self._cell
        number = self._number
        left = (_count(cell, "Index") or self._column + 1) - 1
        across = _count(cell, "MergeAcross")
        down = _count(cell, "MergeDown")
        self._column = left + across + 1
        if self._runs:  # these outrank the style, which may be that of the first run
            visible = read_runs(self._runs)
            self._value = clean_cell(visible.text)
            self._grid.annotate(number, left, visible)
        elif cell.get("StyleID") in self._struck_styles:
            self._grid.annotate(number, left, VisibleText(self._value, is_struck=True))
        self._grid.put(number, left, self._to_text(self._codes.get(cell.get("StyleID", ""), "")))
        if self._comment:
            self._grid.add_comment(number, left, self._comment)
        if across or down:
            self._grid.merge(Merge(number, left, number + down, left + across))

    def _to_text(self, code: str) -> str:
        if not self._value:
            return UNCALCULATED if "Formula" in self._cell and self._kind != "String" else ""
        if self._kind == "Number":
            return self._formats.number_text(float(self._value), code)
        if self._kind == "Boolean":
            return "true" if is_true(self._value) else "false"
        return (
            self._formats.moment_text(self._value, code)
            if self._kind == "DateTime"
            else self._value
        )


def _count(values: Attributes, name: str) -> int:
    return max(int(values[name]), 0) if name in values else 0
