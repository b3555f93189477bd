"""Keep the remarks of a table, such as 备注 周末有空, for a field that ``is_remark``.

Such a column counts as unused until everything else is read. So it never decides what a line is or
refuses a row, and it can still say 已退出 or be offered for another field.
"""

import re
from collections.abc import Sequence

from shared.imports.columns import Column
from shared.imports.headings import normalise_heading
from shared.imports.importer import Part
from shared.imports.layout import Heading, Layout

_PLAIN = re.compile(
    r"(?:其他|情况|补充|特殊)?(?:备注|说明|附注|注)(?:说明|信息|栏|事项)?[\d一二三]?"
    r"|(?:remarks?|notes?|comments?)\d?"
)
_QUALIFIED = re.compile(r"备注.+|.+备注|(?:空[闲余]|有空|方便|可(?:服务|值班|参加))的?时[间段]")


def find_remarks(layout: Layout, columns: Sequence[Column]) -> dict[str, str]:
    """Return the field for each unused column of remarks, by heading name."""
    field = next((column.name for column in columns if column.is_remark), None)
    if not field or layout.is_mapped:
        return {}
    unused = (heading for heading in layout.headings_of("") if not layout.is_chosen(heading))
    return {heading.name: field for heading in unused if _holds_remarks(heading)}


def join_remarks(parts: Sequence[Part], field: str) -> str:
    """Return a row's remarks, one to a line. A heading that says more stays: 空闲时间：周末."""
    lines = []
    for part in (part for part in parts if part.field == field):
        is_plain = _PLAIN.fullmatch(normalise_heading(part.heading.label)) or not part.heading.parts
        lines.append(part.value if is_plain else f"{part.heading.label}：{part.value}")
    return "\n".join(lines)


def _holds_remarks(heading: Heading) -> bool:
    title = normalise_heading("".join(heading.parts[-1:]))
    return bool(_PLAIN.fullmatch(title) or _QUALIFIED.fullmatch(title))
