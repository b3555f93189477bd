"""Types, limits and validation of the custom fields that an office adds to a form."""

from collections.abc import Collection, Sequence

from shared.fields import Words
from shared.refusal import Invalid

TYPES: dict[str, Words] = {
    "prose": ("文字", "text"),
    "measure": ("数字", "number"),
    "date": ("日期", "date"),
    "yes": ("是或否", "yes or no"),
    "choice": ("单选", "single choice"),
}
"""Labels by field type (shared/fields.py)."""
MAX_CUSTOM_FIELDS = 30
"""The maximum number of custom fields per form, including inherited ones."""


class FieldThere(Invalid):
    zh = "“{name}”已存在，请换一个名称。"
    en = "A field called “{name}” already exists. Choose another name."


class TooManyFields(Invalid):
    zh = "自定义字段最多{most}项，请先移除不用的字段。"
    en = "A form can have up to {most} custom fields. Remove one first."


class NotHideable(Invalid):
    """Raised when a field to hide is required or unknown."""

    zh = "这个字段不能隐藏。可以隐藏的有：{names}。"
    en = "This field cannot be hidden. You can hide: {names}."


class NothingToChoose(Invalid):
    zh = "请至少填写两个选项，每行一个。"
    en = "Enter at least two options, one per line."


def validate_new_field(
    name: str, kind: str, choices: Sequence[str], existing_labels: Collection[str]
) -> None:
    """Validate a new field against the existing labels. Raises FieldThere, NothingToChoose."""
    if name.casefold() in {label.casefold() for label in existing_labels}:
        raise FieldThere(field="name", name=name)
    if kind == "choice" and len(set(choices)) < 2:
        raise NothingToChoose(field="choices")
