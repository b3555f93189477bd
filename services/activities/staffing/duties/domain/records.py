"""Types of a duty and its entries. Days are ISO dates and times are HH:MM, in local time.

An entry says one of these things about a volunteer:

member             she is one of the duty's people
leave              she is away for some days
standing           she takes the same shift every week or every other week
addition, removal  the draft puts her into a cell, or takes her out
listed             a rota says whether she attended a past shift
imported           a rota's addition or removal of her was confirmed
"""

from datetime import datetime
from typing import Literal, TypedDict

from services.activities.core.sign_ups.domain.records import Covering, EndingCause
from shared.refusal import Invalid, NotFound

Repeat = Literal["once", "weekly", "fortnightly"]
EntryKind = Literal["member", "leave", "standing", "addition", "removal", "listed", "imported"]
Listing = Literal["listed", "unlisted", "excused"]
"""Whether a rota names a volunteer for a past shift, names only others, or records her leave."""


class NoSuchDuty(NotFound):
    """Raised when an id is neither a duty's nor a published series'."""

    zh = "未找到该值班。"
    en = "Duty not found."


class DutyAddressMissing(Invalid):
    zh = "请填写地点。"
    en = "Enter a location."


class DutyTime(TypedDict):
    """One shift of each day. An end before the start lies on the next day."""

    time_id: str  # stays when the time is changed
    start: str
    end: str


class Period(TypedDict):
    """Settings that a later edit replaced; see periods.py."""

    last_day: str
    settings: "Duty"


class Closure(TypedDict):
    """Days on which the duty is not held."""

    closure_id: str
    first_day: str
    last_day: str
    reason: str  # shown to the volunteers; may be empty


class Duty(TypedDict, total=False):
    """A document of the ``duties`` collection. A weekly series has only the first group of keys."""

    _id: str  # also the id of its series
    title: str
    address: str
    organisation_id: str
    organisation_path: str
    person_in_charge_id: str  # of the days that are created from now on

    place_id: str | None  # the venue
    kind: str
    description: str
    risks: str
    qualifications: list[str]
    weekdays: list[str]  # keys of WEEKDAYS
    times: list[DutyTime]
    places: int  # per shift
    on_holidays: bool
    starts_on: str
    ends_on: str | None
    monthly_limit: int | None  # shifts per person
    months: list[str]  # YYYY-MM of the months whose days exist
    created_by: str
    created_at: datetime
    revision: int
    commands: list[str]

    # Optional: absent until first set.
    earlier: list[Period]  # oldest first
    former_times: list[DutyTime]  # see shift_times.py
    closures: list[Closure]
    plan_item_id: str | None  # see operations/plan_item.py
    outside_plan_in: int | None  # the year in which staff said that it belongs to no plan item
    calendar: str  # the fingerprint of the calendar that its days follow


class Entry(TypedDict, total=False):
    """A document of the ``duty_entries`` collection: one fact about one person in one duty."""

    _id: str
    duty_id: str
    volunteer_id: str
    kind: EntryKind
    at: datetime
    merged_from: str

    # A member.
    weekdays: list[str]  # when she is available; empty: as in her profile
    monthly_limit: int | None  # None: the duty's
    replaces: list[str]  # after a merge: her other entries, whose settings an edit has replaced

    # Leave, and a standing assignment.
    first_day: str
    last_day: str | None

    # A standing assignment.
    slot: str  # see Cell.slot
    weeks: int  # 1 or 2
    stops: dict[str, str]  # the last day that a month's draft would give it, by that month

    # An addition and a removal; a standing assignment or a member while it is only a draft.
    month: str | None

    # An addition and a removal.
    cell_id: str
    basis: str  # the state of her sign-up when it was drafted; see month.basis_of
    exchange_id: str  # see operations/exchanges.py

    # A removal.
    drafted_in: str | None  # an earlier month, whose draft takes her off all later weeks
    is_settled: bool  # confirmed, and kept so that nothing drafts her into the cell again
    cause: EndingCause  # in an exchange; "cover" if absent

    # An addition.
    is_proposed: bool  # by automatic filling, which proposes afresh the next time
    covering: Covering | None  # is passed on to her sign-up

    # What an imported rota added. A "listed" entry is attendance to confirm, and an "imported" one
    # is a change that was confirmed. Both have ``month`` and ``cell_id``, and are settled.
    rota_id: str
    listing: Listing
    times: list[datetime]  # her arrival and departure, if the rota's are shorter than the shift
    change: EntryKind  # the kind that an "imported" entry had


def is_series(duty: Duty) -> bool:
    """Return whether this describes a weekly series, which has no duty record."""
    return "times" not in duty
