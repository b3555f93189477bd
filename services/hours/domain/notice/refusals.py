"""Domain errors for public notice objections and wallet freezes."""

from shared.refusal import Conflict, Forbidden, NotFound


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


class OwnPurse(Forbidden):
    """Raised when the caller freezes or unfreezes their own wallet."""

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


class FrozeItHerself(Forbidden):
    """Raised when the coordinator who froze a wallet tries to unfreeze it."""

    zh = "解冻须由冻结人以外的另一位管理员操作。"
    en = "You froze this wallet, so another coordinator must unfreeze it."
