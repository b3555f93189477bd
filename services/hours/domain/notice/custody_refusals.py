"""Domain errors for record transfers and organisation mergers."""

from shared.refusal import Conflict, Forbidden, Invalid, NotFound


class ToItself(Invalid):
    """Raised when the source and the receiving organisation are the same."""

    zh = "记录已在该组织，请选择另一个组织。"
    en = "That organisation already holds these records. Choose another organisation."


class ReceiverClosed(Conflict):
    """Raised when the receiving organisation has closed."""

    zh = "接收的组织已注销。"
    en = "The receiving organisation has closed."


class TransferAsked(Conflict):
    """Raised when a transfer of the same record is already pending."""

    zh = "这个组织的记录已有一个转移申请在处理中。"
    en = "A transfer of this organisation's records is already pending."


class NoSuchTransfer(NotFound):
    """Raised when there is no transfer of that id."""

    zh = "未找到该转移申请。"
    en = "Transfer not found."


class TransferDecided(Conflict):
    """Raised when the transfer has already been decided or withdrawn."""

    zh = "这个转移申请已有结果。"
    en = "This transfer has already been decided."


class OwnTransfer(Forbidden):
    """Raised when the caller decides their own transfer."""

    zh = "不能处理自己的转移申请，请由另一位管理员处理。"
    en = "You cannot review your own transfer. Ask another coordinator."


class HasSuccessor(Conflict):
    """Raised when the organisation already has a successor."""

    zh = "该组织的记录已由其他组织承接。"
    en = "Another organisation has already taken over these records."


class InACircle(Invalid):
    """Raised when a merger would create a cycle of successors."""

    zh = "组织之间不能循环承接。"
    en = "Organisations cannot take over each other's records."
