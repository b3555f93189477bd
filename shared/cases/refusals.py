"""What every kind of case says no to; a kind may name refusals of its own instead."""

from shared.refusal import Conflict, Forbidden, Invalid, NotFound


class NoSuchCase(NotFound):
    """Raised when there is no case of that id."""

    zh = "没有这条记录。"
    en = "There is no such record."


class StepTaken(Conflict):
    """Raised when the state of a case does not allow the step: somebody was quicker."""

    zh = "这件事已有处理结果，请刷新后查看。"
    en = "This was settled already. Load it again to see how."


class OwnCase(Forbidden):
    """Raised when somebody would decide about herself, or about what she did herself."""

    zh = "不能处理自己的或自己经手的事，请由另一位管理人员处理。"
    en = "You cannot decide about yourself or your own work. Please let somebody else do it."


class UnknownPerson(Invalid):
    """Raised when a field names nobody, or somebody outside the caller's organisations."""

    zh = "您管理的组织中没有这个人。"
    en = "There is no such person in the organisations you manage."


class FieldMissing(Invalid):
    """Raised when a step asks for something that was not said."""

    zh = "请填写。"
    en = "Please fill this in."
