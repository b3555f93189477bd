"""Domain errors for public notice objections, wallet freezes, transfers and mergers.

A purse is a time-credit wallet. Public notice is the period in which members can object to credited
hours before they become final.
"""

from shared.refusal import Conflict, Forbidden, Invalid, NotFound


class NotInNotice(Conflict):
    """Raised when the entry is not currently on public notice."""

    zh = "这条时长不在公示期内，不能提出异议；如有疑问，请向组织反映。"
    en = "This entry is not on public notice. Contact the organisation if you have a concern."


class NotOfTheOrganisation(Forbidden):
    """Raised when the objector belongs to an unrelated organisation."""

    zh = "只有该组织及其上级、下级组织的成员可以提出异议。"
    en = "Only members of this organisation or its parent and sub-organisations can object."


class OwnLine(Forbidden):
    """Raised when volunteers object to their own entry instead of requesting a correction."""

    zh = "对自己的时长请使用“申请更正”。"
    en = "To change your own hours, request a correction."


class NoSuchObjection(NotFound):
    """Raised when there is no objection of that id."""

    zh = "未找到该异议。"
    en = "Objection not found."


class ObjectionDecided(Conflict):
    """Raised when the objection has already been decided."""

    zh = "这条异议已有处理结果。"
    en = "This objection has already been decided."


class NeedsAnotherPerson(Forbidden):
    """Raised when the reviewer raised the objection, or recorded or received the hours."""

    zh = "提出异议、登记或获得该时长的人不能处理这条异议，请由另一位管理员处理。"
    en = (
        "You cannot review an objection if you raised it, or recorded or received the "
        "hours. Ask another coordinator."
    )


class OwnWallet(Forbidden):
    """Raised when the caller freezes or unfreezes their own wallet."""

    problem_type = "own-purse"
    zh = "不能冻结或解冻自己的时间币账户。"
    en = "You cannot freeze or unfreeze your own wallet."


class AlreadyFrozen(Conflict):
    """Raised when the wallet is already frozen."""

    zh = "该时间币账户已冻结：{reason}"
    en = "This wallet is already frozen: {reason}"


class NotFrozen(Conflict):
    """Raised when the wallet is not frozen."""

    zh = "该时间币账户没有被冻结。"
    en = "This wallet is not frozen."


class UnfreezeNeedsSecondPerson(Forbidden):
    """Raised when the coordinator who froze a wallet tries to unfreeze it."""

    problem_type = "froze-it-herself"
    zh = "解冻须由冻结人以外的另一位管理员操作。"
    en = "You froze this wallet, so another coordinator must unfreeze it."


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


class CannotHandOver(Conflict):
    """Raised when a successor cannot take its predecessor's place in the tree."""

    zh = "承接组织层级较低或是原组织的下级，只能承接出具证明，不能移交。"
    en = (
        "A successor of a lower level, or under the old organisation, can only certify its records."
    )


class HasSuccessor(Conflict):
    """Raised when the organisation already has a successor."""

    zh = "该组织的记录已由其他组织承接。"
    en = "Another organisation has already taken over these records."


class InACircle(Invalid):
    """Raised when a merger would create a cycle of successors."""

    zh = "组织之间不能循环承接。"
    en = "Organisations cannot take over each other's records."
