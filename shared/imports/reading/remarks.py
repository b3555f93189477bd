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
from shared.imports.surveys import QUESTION_NUMBER

_OTHER = "其[他它](?:情况|信息|事项)?"
# A heading that only means "remarks", and is left out of the note: 备注, 其他说明, notes.
_PLAIN = re.compile(
    r"(?:其[他它]|情况|补充|特殊)?(?:备注|说明|附注|注)(?:说明|信息|栏|事项)?[\d一二三]?"
    f"|{_OTHER}|补充|特殊情况"
    r"|(?:remarks?|notes?|comments?)\d?"
)
# A word for free text within any heading: 留言 (message), 建议 (suggestions), 爱好 (hobbies).
_QUALIFIED = re.compile("备注|[需要]说明|[需要]补充|想说|留言|建议|特长|专长|擅长|技能|爱好")
# A heading about free time: 空闲时间, 可服务时间, 周几方便.
_AVAILABILITY = re.compile(
    "[有没]空|空[闲余]|[闲业]余时|有时间|availab|freetime"
    "|(?:方便|[可能]以?(?:提供)?(?:志愿)?(?:服务|值班|参[加与]|到|来)|意向|希望|期望).*(?:时[间段]|班次)"
    "|(?:时候|时[间段]|哪.?天|[周期]几).*(?:方便|可以|能)|(?:服务|值班)时[间段](?:意向|偏好)"
)
# Headings that start with, or contain, a word for remarks. [^不没无] rules out a negation.
_LEADING = re.compile("(?:备注|说明)[^不没无]*")
_GENERAL = re.compile("[^不没无]*(?:备注|说明|补充|想说|留言)[^不没无]*")
_AMOUNT = re.compile(r"[\d.]+(?:小时|分钟)?")
_ASKS_WHEN_FREE = re.compile("[^不没无]*(?:什么|哪|何时|[周期]几)[^不没无]*")


def find_remarks(layout: Layout, columns: Sequence[Column]) -> dict[str, str]:
    """Return the field for each unused column of remarks, by heading name."""
    field = next((column.name for column in columns if column.is_remark), None)
    if not field or layout.is_mapped:
        return {}
    unused = (heading for heading in layout.headings_of("") if not layout.is_chosen(heading))
    return {heading.name: field for heading in unused if _holds_remarks(layout, heading)}


def heads_remarks(heading: Heading) -> bool:
    """Check for a heading that only means "remarks", unlike 特长 (skills) or 项目说明."""
    title = normalise_heading("".join(heading.parts[-1:]))
    return bool(_PLAIN.fullmatch(title)) or title.startswith("备注")


def join_remarks(parts: Sequence[Part], field: str) -> str:
    """Return a row's remarks, one to a line, after any informative heading: 空闲时间：周末."""
    lines = []
    remarks = [part for part in parts if part.field == field]
    for part in remarks:
        label = _word_heading(part.heading, is_sole=len(remarks) == 1)
        lines.append(f"{label}：{part.value}" if label else part.value)
    return "\n".join(lines)


def _word_heading(heading: Heading, *, is_sole: bool) -> str:
    """Return a remark's label: "" for 备注, and 空闲时间 (free time) for 4、什么时候有空."""
    title = normalise_heading(heading.label)
    if _PLAIN.fullmatch(title) or not heading.parts:
        return ""
    if len(heading.parts) == 1 and _AVAILABILITY.search(title) and _ASKS_WHEN_FREE.fullmatch(title):
        return "空闲时间"
    number = QUESTION_NUMBER.match(heading.label)
    label = heading.label[number.end() if number else 0 :].strip(" *：:？?")
    # 备注（没空的时间） stays, since 周三 alone would say the opposite.
    # A row's only remark drops any general label, such as 您想说的话. Of several, only a label that
    # starts with 备注 or 说明 is dropped, so that they can be told apart.
    return "" if (_GENERAL if is_sole else _LEADING).fullmatch(label) else label


def _holds_remarks(layout: Layout, heading: Heading) -> bool:
    title = normalise_heading("".join(heading.parts[-1:]))
    if re.fullmatch(_OTHER, title):  # with numbers, it is one kind of hours among others
        return not any(map(_AMOUNT.fullmatch, layout.texts(heading)))
    whole = normalise_heading("".join(heading.parts))
    return bool(_PLAIN.fullmatch(title) or _QUALIFIED.search(title) or _AVAILABILITY.search(whole))
