"""Default errors for cases (records in an approval workflow). A case type may override them."""

from shared.refusal import Conflict, Forbidden, Invalid, NotFound


class NoSuchCase(NotFound):
    """Raised when no case has the given id."""

    zh = "没有这条记录。"
    en = "Record not found."


class StepTaken(Conflict):
    """Raised when a case's state no longer allows the action, usually because it is decided."""

    zh = "该事项已有处理结果，请刷新后查看。"
    en = "This has already been decided. Refresh the page to see the result."


class OwnCase(Forbidden):
    """Raised when the caller tries to decide a case that is about them or that they handled."""

    zh = "不能处理本人的或本人经办的事项，请由另一位管理员处理。"
    en = (
        "You cannot decide on a record that is about you or that you handled. Ask another "
        "coordinator."
    )


class UnknownPerson(Invalid):
    """Raised when a field names a person who is unknown or outside the caller's organisations."""

    zh = "您管理的组织中未找到该人员。"
    en = "This person was not found in the organisations you manage."


class FieldMissing(Invalid):
    """Raised when a required field is empty."""

    zh = "请填写。"
    en = "Fill in this field."
