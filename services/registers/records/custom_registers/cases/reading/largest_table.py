"""Find the table from which a register is defined, while no column has a meaning yet."""

import re

from services.registers.records.custom_registers.cases.reading import vocabulary as words
from services.registers.records.custom_registers.cases.reading.lines import skip_form_lines
from shared.imports.choices import Choices
from shared.imports.layout import Layout
from shared.imports.masking import mask_numbers
from shared.imports.reading.cells import remove_merged_copies
from shared.imports.reading.lines import LineSorter
from shared.imports.reading.tables import find_tables
from shared.spreadsheets import NotATable, Sheet, iter_sheets
from shared.spreadsheets.sheets import MAX_ROWS, too_long

# A common heading, which shows where a table's header is: 序号 or 贷款金额, but not 王芳.
_USUAL_HEADING = re.compile(
    r"[^\d:，。]{0,10}(?:序号|姓名|名称|日期|时间|金额|[人户]数|数量|备注|电话|类[别型]|地[点址]|负责人"
    r"|所在村|面积|内容|主题|name|date|amount)"
)


def find_largest_tables(file: tuple[str, bytes]) -> list[Layout]:
    """Return the largest table, and then the others that have its headings."""
    layouts: list[Layout] = []
    for sheet in iter_sheets(*file):
        layouts += _list_tables(sheet)
        if sum(len(item.data) for item in layouts) > MAX_ROWS:
            raise too_long(MAX_ROWS)
    layout = max(layouts, key=lambda item: len(item.data) * len(item.headings), default=None)
    if layout is None or not _has_header(layout):
        raise NotATable(name=file[0], zh="没有找到表头", en="it has no header", field="file")
    parts = [heading.parts for heading in layout.headings]
    alike = (item for item in layouts if [heading.parts for heading in item.headings] == parts)
    return [layout, *(item for item in alike if item is not layout)]


def _list_tables(sheet: Sheet) -> list[Layout]:
    if not sheet.lines:
        return []
    remove_merged_copies(sheet)
    layouts = [*find_tables(sheet, "", Choices(), _as_usual_heading, set())]
    for layout in layouts:
        # No fields exist yet. Mark every column as used while records are told from totals.
        layout.fields = {heading.name: heading.name for heading in layout.headings}
        LineSorter(layout, ()).run()
        layout.fields = {}
        skip_form_lines(layout)
    return layouts


def _as_usual_heading(text: str) -> str | None:
    subject = "" if re.match(r"[^(（]*[:：]", text) else words.subject_of(text)
    return subject if _USUAL_HEADING.fullmatch(subject) else None


def _has_header(layout: Layout) -> bool:
    """Check that the first line is no record, which would put people's data into column names."""
    texts = [part for heading in layout.headings for part in heading.parts[-1:]]
    is_value = [bool(re.fullmatch(r"[\d\s./年月日xX-]+", t)) and len(t) > 3 for t in texts]
    has_secrets = any(mask_numbers(text) != text for text in texts)
    is_known = any(map(_as_usual_heading, texts))
    return bool(texts) and not has_secrets and (is_known or not any(is_value))
