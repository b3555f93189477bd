"""Refuse one person's form, whose labels would otherwise be read as a list of names.

A form has each value beside its label::

    姓名 | 王兰 | 性别     | 女
    民族 | 汉   | 联系电话 | 13800138000
"""

from shared.imports.headings import HeadingIndex
from shared.imports.layout import Layout
from shared.people.names import is_full_name
from shared.refusal import Invalid

_MAX_FORM_LINES = 40


class FormIsNoList(Invalid):
    zh = "这是一个人的登记表，不是名单。请改用每人一行的表格，或在网页上单独登记此人。"
    en = (
        "This is one person's form, not a list. Use a table with a row for each person, such as "
        "the template, or add this person on the website."
    )


def refuse_form(layout: Layout, index: HeadingIndex) -> None:
    """Set the table's ``problem`` if a name stands beside 姓名 and labels stand under it."""
    names = layout.headings_of("name")
    if len(names) != 1 or len(layout.header) != 1 or len(layout.data) > _MAX_FORM_LINES:
        return
    [name] = names
    beside = "".join(layout.header[0].cells[name.position + 1 :][:1])
    if layout.is_chosen(name) or index.find(beside) or (beside and not is_full_name(beside)):
        return
    labels = [text for text in layout.texts(name) if index.find(text)]
    if labels and (beside or len(labels) > 1) and not _lists_people(layout.texts(name)):
        layout.problem = FormIsNoList(field="file")


def _lists_people(texts: list[str]) -> bool:
    """Check that nearly all texts look like names, as a few labels do too: 单位, 年龄."""
    return 3 * sum(map(is_full_name, texts)) >= 2 * len(texts)
