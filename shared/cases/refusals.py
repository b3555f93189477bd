"""What every kind of case says no to; a kind may name refusals of its own instead."""

from shared.refusal import Conflict, Forbidden, Invalid, NotFound


class NoSuchCase(NotFound):
    """Raised when there is no case of that id."""

    zh = "没有这条记录。"
    en = "Record not found."


class StepTaken(Conflict):
    """Raised when the state of a case does not allow the step: somebody was quicker."""

    zh = "该事项已有处理结果，请刷新后查看。"
    en = "This has already been decided. Refresh the page to see the result."


class OwnCase(Forbidden):
    """Raised when somebody would decide about herself, or about what she did herself."""

    zh = "不能处理本人的或本人经办的事项，请由另一位管理员处理。"
    en = (
        "You cannot decide on a record that is about you or that you handled. Ask another "
        "coordinator."
    )


class UnknownPerson(Invalid):
    """Raised when a field names nobody, or somebody outside the caller's organisations."""

    zh = "您管理的组织中未找到该人员。"
    en = "This person was not found in the organisations you manage."


class FieldMissing(Invalid):
    """Raised when a step asks for something that was not said."""

    zh = "请填写。"
    en = "Fill in this field."
