"""The stored form of an import, the errors of its approval, and the hours in a spreadsheet row."""

import re
from collections.abc import Iterable, Sequence
from datetime import date, datetime
from functools import lru_cache
from sys import intern
from typing import Literal, NamedTuple, NotRequired, TypedDict

from shared.refusal import Conflict, Forbidden, Invalid

Status = Literal["pending", "approving", "approved", "rejected", "reversing", "reversed"]

YEARS = range(1990, 2060)
# A period is a text, and its length tells how precise it is.
UNDATED = 0  # ""
YEAR = 4  # "2019"
MONTH = 7  # "2019-03"
DAY = 10  # "2019-03-05"
# Bit flags in ``Periods``: the period was added itself, or contains one that was.
_OWN = 1
_ENCLOSING = 2
# By the period's precision: more than is possible is refused, more than is plausible warned of.
_POSSIBLE_HOURS = {DAY: 24, MONTH: 31 * 24, YEAR: 366 * 24, UNDATED: 100_000}
PLAUSIBLE_HOURS = {DAY: 12, MONTH: 250, YEAR: 1_500, UNDATED: 5_000}
PART_OF_TOTAL = re.compile(r"(?:累计|补足)至([\d.]+)小时")
"""The title of the hours that a summary adds to earlier ones. Group 1 is its total in hours."""
Spans = tuple[tuple[int, int], ...]
"""A row's starts and ends, in order and in minutes from its day's midnight."""


class EarlierRow(TypedDict):
    """One amount from the spreadsheet."""

    key: str  # a hash of the content and of its position among the volunteer's identical rows
    date: str | None  # "2019-03-05", "2019-03" or "2019"
    title: str | None
    source: str
    minutes: int
    honorary: bool
    spans: NotRequired[Sequence[Sequence[int]]]  # see ``Spans``
    is_other_service: NotRequired[bool]  # False if the user said it is that day's recorded service
    attendance_ids: NotRequired[Sequence[str]]  # the recorded service that she was asked about


class Repeat(TypedDict):
    """The rows of a group that another import also has, and therefore left out."""

    import_id: str
    volunteer_id: str  # the profile that the other import names
    keys: list[str]


class BankLine(TypedDict):
    date: str  # a day, month or year, or ""
    minutes: int  # negative if they were spent


class BankAccount(TypedDict):
    """The figures that a file of a time bank gives for one person."""

    key: str  # a hash of the figures
    served_minutes: int
    spent_minutes: int
    balance_minutes: int
    until: str  # the last day, month or year that it covers, or ""
    is_complete: (
        bool  # False if the balance is only the sum of the lines, which may continue others
    )
    is_cumulative: bool  # the spending is that of all time
    lines: list[BankLine]
    frozen_for: NotRequired[str]  # the reason, if the wallet was frozen at Move out
    months: NotRequired[dict[str, int]]  # the balance at Move out, by the month of its receipt


class CarriedAccount(TypedDict):
    """An account with its change to the wallet, which is less if it continues earlier ones."""

    key: str
    book: str  # the key of the first account that it continues, or its own
    is_separate: bool  # the user said that it continues none
    deposited_minutes: int
    spent_minutes: int
    account: BankAccount


class BankTotals(TypedDict):
    """The sums of the accounts whose balances are carried over."""

    people: int
    served_minutes: int
    spent_minutes: int
    balance_minutes: int
    wallet_minutes: int  # less than the balances if some were carried over before


class VolunteerRows(TypedDict):
    """One volunteer's rows in one import. They are approved, published and reversed together."""

    _id: str  # "<import id>:<volunteer id>"
    import_id: str
    volunteer_id: str
    status: Literal["pending", "approved", "reversed"]
    approved_by: str | None
    decided_alone: NotRequired[bool]
    rows: list[EarlierRow]
    captions: NotRequired[list[str]]  # hashes of the titles of the tables that list the volunteer
    written_as: NotRequired[list[str]]  # the spellings for which the user chose her
    bank: NotRequired[CarriedAccount]
    uncarried: NotRequired[CarriedAccount]  # in place of ``bank``, if the wallet was not changed
    total: NotRequired[
        EarlierRow
    ]  # a summary's hours as stated, of which ``rows`` are the new part
    is_banked: NotRequired[bool]  # the rows are a time bank's, and so earn no time credits
    # The volunteer's other groups at the upload, by id: True if approved, and False if pending.
    compared_with: NotRequired[dict[str, bool]]
    repeated_by: NotRequired[list[Repeat]]  # see repeated_rows.py


class Dependency(TypedDict):
    """Another import, because of which the upload left out some hours or a balance."""

    import_id: str
    was_pending: bool
    merged_ids: list[str]  # two profiles, if only their merge made the hours one person's
    keeps_rows: NotRequired[bool]  # only equal rows were left out, which its reversal passes on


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
    bank: NotRequired[BankTotals]
    banked_people: NotRequired[int]  # those whose rows are a time bank's
    depends_on: NotRequired[list[Dependency]]  # only in the job, from which the import takes it


class Decision(TypedDict):
    action: Literal["approve", "reject", "reverse"]
    by: str
    at: datetime
    reason: str | None
    time_credits: NotRequired[bool]  # the approved hours also earn time credits
    without_balances: NotRequired[bool]  # a time bank's balances open no wallets
    decided_alone: NotRequired[bool]  # approved without a second person, own rows included
    leaves_own_rows: NotRequired[bool]  # it was decided alone, but only for other people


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
    impossible_minutes: NotRequired[int]  # left out, as dated after a death or before a birth
    impossible_by_volunteer: NotRequired[dict[str, int]]  # those minutes by volunteer id
    carried_minutes: NotRequired[int]  # added to wallets as a time bank's balances
    depends_on: NotRequired[list[Dependency]]  # absent if the upload noted none


def can_reverse(record: HoursImport) -> bool:
    """Return whether hours are credited or being credited, also if some are still pending."""
    status = record["status"]
    return status == "approving" or (status != "reversing" and record["credited_people"] > 0)


class OwnImport(Forbidden):
    zh = "不能审核自己提交的导入，请另一位妇联干部审核。"
    en = "You cannot approve an import that you submitted. Ask another coordinator."


class OwnImportedHours(Forbidden):
    zh = "待审核的只有您本人的时长，请另一位妇联干部审核。"
    en = "Only your own hours are awaiting approval. Ask another coordinator."


class ImportNotSubmitted(Conflict):
    zh = "这份表格还不能审核：它仍在处理中、只做了检查，或因有错误没有导入。请到导入页面查看。"
    en = (
        "This file has not been submitted for approval. It is still being processed, was only "
        "checked, or has errors."
    )


class NothingToApprove(Conflict):
    zh = "这份表格没有新的时长，无需审核。"
    en = "This file has no new hours, so there is nothing to approve."


class ImportDecided(Conflict):
    zh = "这次导入已处理，请刷新查看。"
    en = "This import has already been decided. Refresh the page."


class ImportNotCredited(Conflict):
    zh = "这次导入没有计入任何时长，无需撤销。"
    en = "This import credited no hours, so there is nothing to undo."


class ComparedImportWaits(Conflict):
    zh = "本表接在另一次尚未审核完的导入（{other}）之后，重复的部分已略去。请先审核那次导入。"
    en = (
        "This file leaves out what another import ({other}) has, and that one is still waiting. "
        "Decide that import first."
    )


class ComparedImportGone(Conflict):
    zh = (
        "本表上传时与另一次导入（{other}）核对并略去了重复的部分，而那次导入已被驳回或撤销。"
        "请驳回本次导入，再重新上传本表。"
    )
    en = (
        "The upload left out what another import ({other}) had, which has since been rejected or "
        "reversed. Reject this import, and upload its file again."
    )


class LaterImportDepends(Conflict):
    zh = (
        "后来的一次导入（{other}）因本次导入已有而略去了部分时长，撤销本次导入会使这些时长丢失。"
        "请先撤销那次导入，再撤销本次导入，然后重新上传那份表格。"
    )
    en = (
        "A later import ({other}) left out hours because this one has them, and they would be "
        "lost. Undo that import first, then this one, and then upload its file again."
    )


class ComparedProfilesSeparated(Conflict):
    zh = (
        "本表上传时略去了已合并档案中已有的时长，而该合并已被撤销。请驳回本次导入，再重新上传本表。"
    )
    en = (
        "The upload left out hours that a merged profile had, and that merge has been undone. "
        "Reject this import, and upload its file again."
    )


class RowsMayCountTwice(Conflict):
    zh = (
        "本表上传后，以下志愿者因其他导入或档案合并有了新的时长，可能与本表重复：{numbers}。"
        "请驳回本次导入，再重新上传本表核对。"
    )
    en = (
        "Since the upload, another import or a merge has given these volunteers hours that this "
        "file may repeat: {numbers}. Reject this import, and upload its file again."
    )


class TotalsChanged(Conflict):
    zh = (
        "时间银行的累计时长只补记差额。"
        "现在通过，差额为 {now:g} 小时，而非上传时的 {before:g} 小时。"
    )
    en = (
        "A time bank's totals add only what is not credited yet. If you approve now, that is "
        "{now:g} h, and not {before:g} h as at the upload."
    )


class HoursMissing(Invalid):
    zh = "请填写时长；没有时长的填 0。"
    en = "Enter the hours, or 0 if there are none."


class TotalDiffers(Invalid):
    zh = "合计与本行各项时长之和（{hours:g} 小时）不一致。请改正数字，或不导入其中一列。"
    en = (
        "This total is not the sum of the row's other hours ({hours:g} h). Correct it or leave "
        "a column out."
    )


class YearDiffers(Invalid):
    zh = "“年份”与“服务日期”不是同一年，请改正其中一项。"
    en = "The year does not match the service date. Correct one of them."


class DateImpossible(Invalid):
    zh = "服务日期不能晚于今天，也不能早于 {year} 年或本人出生日期。"
    en = "The date cannot be in the future, before {year} or before the volunteer was born."


class RowsOutsideLifetime(Conflict):
    zh = "以下志愿者有日期在去世之后或出生之前的行，这些行不会计入：{numbers}。"
    en = "Rows dated after a death or before a birth will be left out. Volunteers: {numbers}."


class RowsOfSuspended(Conflict):
    zh = "以下志愿者已被停用：{numbers}。"
    en = "These volunteers are suspended: {numbers}."


class RowsOfDeceased(Conflict):
    zh = "以下志愿者已登记去世，请核对时长是否为生前服务：{numbers}。"
    en = "These volunteers have died. Check that the hours are from before then: {numbers}."


class RowsOfErased(Conflict):
    zh = "以下志愿者的账号已注销，其时长不会计入：{numbers}。"
    en = "These accounts were deleted, so their rows will be left out: {numbers}."


class TooManyHours(Invalid):
    zh = "超过 {hours} 小时，不可能在所填日期内完成。如为多日合计，日期请只填年份或月份。"
    en = (
        "More than {hours:,} hours is impossible for this date. If it is a total, enter only the "
        "year or month."
    )


class Amount(NamedTuple):
    """Minutes in a ``period``: "2019-03-05", "2019-03", "2019", or "" if it is not known.

    ``column`` is the import field that it was read from, which errors name. ``title`` is the
    activity, and ``is_honorary`` marks honorary hours (荣誉时长).
    """

    column: str
    period: str
    minutes: int
    title: str = ""
    is_honorary: bool = False
    is_balance: bool = False
    """True for hours brought forward from before the file's periods."""

    @property
    def date_column(self) -> str:
        """The field to name in a date error. An "amounts" column is dated by its own heading."""
        return self.column if self.column == "amounts" else "date"


def spans_of(row: EarlierRow) -> Spans:
    return tuple((start, end) for start, end in row.get("spans", ()))


def is_empty(group: VolunteerRows) -> bool:
    return not group["rows"] and "bank" not in group


def wallet_change(carried: CarriedAccount | None) -> int:
    return carried["deposited_minutes"] - carried["spent_minutes"] if carried else 0


def changes_wallet(carried: CarriedAccount | None) -> bool:
    return bool(carried and (carried["deposited_minutes"] or carried["spent_minutes"]))


def check_possible(amount: Amount, birth_date: str, today: date) -> None:
    """Check that the hours fit their date. Raises DateImpossible, TooManyHours."""
    period = amount.period
    # Compare at the period's precision, so that the year of birth passes. So does an unknown
    # period.
    earliest = max(birth_date, str(YEARS[0]))[: len(period)]
    if not earliest <= period <= today.isoformat():
        raise DateImpossible(field=amount.date_column, year=YEARS[0])
    if amount.minutes > (hours := _POSSIBLE_HOURS[len(period)]) * 60:
        raise TooManyHours(field=amount.column, hours=hours)


@lru_cache(maxsize=4_096)
def enclosing_periods(period: str) -> tuple[str, ...]:
    """List a period and those that contain it. The unknown one, "", contains all."""
    lengths = (length for length in (UNDATED, YEAR, MONTH, DAY) if length <= len(period))
    return tuple(intern(period[:length]) for length in lengths)


class Periods:
    """A set of periods that is searched for overlaps in constant time."""

    def __init__(self, periods: Iterable[str] = ()) -> None:
        self._flags: dict[str, int] = {}
        for period in periods:
            self.add(period)

    def add(self, period: str) -> None:
        for key in enclosing_periods(period):
            self._flags[key] = self._flags.get(key, 0) | (_OWN if key == period else _ENCLOSING)

    def overlaps(self, period: str, *, counts_equal: bool = True) -> bool:
        """Return whether a period contains one of the set, lies within one, or equals one."""
        if not self._flags:
            return False
        around = enclosing_periods(period)[: None if counts_equal else -1]
        is_within = any(self._flags.get(key, 0) & _OWN for key in around)
        return is_within or bool(self._flags.get(period, 0) & _ENCLOSING)


def count_minutes(group: VolunteerRows) -> int:
    return sum(row["minutes"] for row in group["rows"])
