"""The stored form of an import of earlier hours, and the errors of its approval."""

from datetime import datetime
from typing import Literal, NotRequired, TypedDict

from shared.refusal import Conflict, Forbidden

Status = Literal["pending", "approving", "approved", "rejected", "reversing", "reversed"]


class EarlierRow(TypedDict):
    """One amount from the spreadsheet."""

    key: str  # a hash of the content and of its position among the volunteer's identical rows
    date: str | None  # "2019-03-05", "2019-03" or "2019"
    title: str | None
    source: str
    minutes: int
    honorary: bool


class VolunteerRows(TypedDict):
    """One volunteer's rows in one import. They are approved, published and reversed together."""

    _id: str  # "<import id>:<volunteer id>"
    import_id: str
    volunteer_id: str
    status: Literal["pending", "approved", "reversed"]
    approved_by: str | None
    rows: list[EarlierRow]


class YearTotal(TypedDict):
    year: str | None
    minutes: int


class RowWarning(TypedDict):
    """Rows that are imported, but should be checked first."""

    kind: str
    count: int
    rows: str
    zh: str
    en: str


class Summary(TypedDict):
    """The totals of a file's new, valid rows."""

    people: int
    minutes: int
    honorary_minutes: int
    years: list[YearTotal]
    warnings: list[RowWarning]


class Decision(TypedDict):
    action: Literal["approve", "reject", "reverse"]
    by: str
    at: datetime
    reason: str | None
    time_credits: NotRequired[bool]  # the approved hours also earn time credits


class HoursImport(TypedDict):
    """A submitted file. It has the id of its import job, and outlives that job."""

    _id: str
    organisation_id: str
    organisation_path: str
    source: str
    file_name: str
    submitters: list[str]  # the uploader, and whoever else confirmed the preview
    submitted_at: datetime
    summary: Summary
    status: Status  # "pending" again after an approval that left out the approver's own rows
    decisions: list[Decision]
    credited_people: int
    credited_minutes: int
    repeated_minutes: int  # left out on approval, because another import had brought them


class OwnImport(Forbidden):
    zh = "不能审核自己提交的导入，请另一位管理员审核。"
    en = "You cannot approve an import that you submitted. Ask another coordinator."


class OwnImportedHours(Forbidden):
    zh = "待审核的只有您本人的时长，请另一位管理员审核。"
    en = "Only your own hours are awaiting approval. Ask another coordinator."


class ImportNotSubmitted(Conflict):
    zh = "这份表格尚未提交审核：仍在处理、仅作了检查，或有错误未导入。"
    en = (
        "This file has not been submitted for approval. It is still being processed, was only "
        "checked, or has errors."
    )


class NothingToApprove(Conflict):
    zh = "这份表格没有新的时长，无需审核。"
    en = "This file has no new hours, so there is nothing to approve."


class ImportDecided(Conflict):
    zh, en = (
        "这次导入已处理，请刷新查看。",
        "This import has already been decided. Refresh the page.",
    )


class ImportNotCredited(Conflict):
    zh, en = "这次导入没有可冲销的时长。", "This import has no credited hours to reverse."
