"""A print's request, record, limits and errors.

A coordinator can download a print again for ``RETENTION_DAYS``.
"""

from collections.abc import Sequence
from datetime import date, datetime
from typing import NamedTuple, NotRequired, TypedDict

from services.hours.benefits.certificates.domain.certificate import Certificate
from services.hours.benefits.certificates.domain.refusals import (
    IssuerUnprepared,
    NothingToCertify,
    SignatoryDeparted,
    TooManyServices,
)
from services.hours.core.replicas.domain import NotActive
from shared.refusal import Invalid, NotFound, Refusal

# A print is limited because its PDF is made during the request.
MAX_PRINTED_CERTIFICATES = 250
MAX_PRINTED_ENTRIES = 5_000
RETENTION_DAYS = 30

SKIP_REASONS: dict[type[Refusal], str] = {
    IssuerUnprepared: "no_signatories",
    SignatoryDeparted: "no_signatories",
    TooManyServices: "too_many_entries",
    NotActive: "not_active",
    NothingToCertify: "no_hours",
}
"""The errors that leave one person out of a print, with the most actionable first."""


class PrintRequest(NamedTuple):
    """A coordinator's request. Without ``first`` and ``last`` it covers all hours up to today."""

    volunteer_ids: Sequence[str]
    first: date | None = None
    last: date | None = None
    language: str = "zh"
    show_sex: bool = True
    fingerprint: str | None = None  # of the preview that the coordinator has seen


class Skipped(TypedDict):
    volunteer_id: str
    reason: str  # a value of SKIP_REASONS


class PrintDrafts(NamedTuple):
    """A print before it is issued."""

    drafts: list[Certificate]
    skipped: list[Skipped]


class Print(TypedDict):
    _id: str  # the command's id
    by: str
    at: datetime
    numbers: list[str]  # of its certificates, in the order of printing
    skipped: list[Skipped]
    fingerprints: NotRequired[list[str]]  # of each one's draft, which includes the day of issue


class NoSuchPrint(NotFound):
    """Raised when a print does not exist, has expired or is another coordinator's."""

    zh = "未找到这批证明，请重新开具。"
    en = "These certificates were not found. Issue them again."


class TooManyPeople(Invalid):
    zh = "一次最多为 {most} 人打印证明，请分批选择。"
    en = "You can print certificates for up to {most} people at a time. Select fewer."


class PrintTooLong(Invalid):
    zh = "一次最多打印 {certificates} 份证明、{entries} 条服务记录。请减少人数或缩短期间。"
    en = (
        "One print can hold up to {certificates} certificates and {entries} entries. Select fewer "
        "people or a shorter period."
    )
