"""Errors raised for cases. The class names are published as problem types."""

from shared.refusal import Conflict, Forbidden, Invalid, NotFound


class NoSuchCase(NotFound):
    zh = "没有这条记录。"
    en = "Record not found."


class StepTaken(Conflict):
    """Raised when a case's state no longer allows the action, usually because it is decided."""

    zh = "该事项已有处理结果，请刷新后查看。"
    en = "This has already been decided. Refresh the page to see the result."


class StepNotReached(StepTaken):
    """Raised when an earlier step must come first. It keeps the published problem type."""

    problem_type = StepTaken.problem_type
    zh = "还不能办理这一步。该事项现在的状态是“{zh_state}”。"
    en = "This step is not possible yet. The record's status is “{en_state}”."


class OwnCase(Forbidden):
    zh = "不能处理本人的或本人经办的事项，请由另一位妇联干部处理。"
    en = (
        "You cannot decide on a record that is about you or that you handled. Ask another "
        "coordinator."
    )


class UnknownPerson(Invalid):
    zh = "您管理的组织中未找到该人员，请核对姓名或志愿者编号。"
    en = (
        "This person was not found in the organisations you manage. "
        "Check the name or volunteer number."
    )


class FieldMissing(Invalid):
    zh = "请填写。"
    en = "Fill in this field."


class ActionNotAllowed(Forbidden):
    """Raised when the policy denies an action, without revealing any case the caller cannot see."""

    zh = "您无权执行此操作。"
    en = "You do not have permission to do this."


class CaseLocked(Conflict):
    zh = "该记录已封存或销毁，内容不能查看或修改。"
    en = "This record has been locked or destroyed. Its content cannot be viewed or changed."


class EncryptionNotConfigured(Conflict):
    zh = "尚未配置加密密钥（CASE_KEYS），无法保存或查看保密记录。请联系系统管理员。"
    en = (
        "Confidential records cannot be saved or opened because the encryption key (CASE_KEYS) "
        "is not set. Contact your administrator."
    )


class UnknownLinkedCase(Invalid):
    zh = "所选的记录不存在，或您无权查看。请重新选择。"
    en = "The record that you chose was not found, or you may not see it. Choose another."


class DeadlineNotRunning(Conflict):
    zh = "这项办理期限尚未开始计算，或事项已经办结，不能调整。"
    en = "This deadline cannot be moved, because it has not started or has already been met."


class ExtensionTooLong(Invalid):
    """Raised when a deadline's extensions would add up to more than its limit."""

    zh = "办理期限最多还可延长{days}天，请减少天数。"
    en = "This extension is too long. Days still available: {days}."


class FileNotAccepted(Invalid):
    zh = "请选择不超过{megabytes} MB的非空文件，支持的格式：{types}。"
    en = "Choose a file of up to {megabytes} MB that is not empty. Supported types: {types}."


class TooManyAttachments(Conflict):
    zh = "每条记录最多可添加{limit}个附件。"
    en = "A record can have at most {limit} attachments."
