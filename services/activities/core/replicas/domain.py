"""Types of the replicated volunteers and cases, and the year of a plan item."""

from collections.abc import Mapping
from datetime import datetime
from typing import Any, NotRequired, TypedDict

from shared.contracts.activity_fields import is_withheld
from shared.contracts.volunteer_fields import ERASED_NAME
from shared.time.births import StatedAge

TASK = "task"
"""The kind of a replicated case that is a plan item."""

# A shorter nickname, such as 平安 (safety) or 阳光 (sunshine), is often an ordinary word.
_MIN_DISTINCTIVE_LENGTH = 3


class CaseReplica(TypedDict):
    """A plan item, project or venue that activities link to, in the ``cases`` collection."""

    _id: str
    kind: str  # task | project | place
    title: str
    organisation_id: str
    organisation_path: str
    status: str  # open | done | void
    revision: int
    year: NotRequired[int | None]  # of a plan item
    imported_text: NotRequired[str | None]  # of a plan item
    address: NotRequired[str | None]  # of a venue
    place: NotRequired[dict[str, Any] | None]  # a venue's coordinates; see ``PlaceOnEarth``


class BusyTime(TypedDict):
    """A shift that a volunteer has been accepted for."""

    sign_up_id: str
    shift_id: str
    start: datetime
    end: datetime
    title: str


class CalendarFetch(TypedDict):
    """The latest use of a calendar link since its owner last reset it."""

    at: datetime
    generation: int


class CalendarTexts(TypedDict):
    """A digest of the texts that a calendar feed last served, and since when it has served them."""

    digest: str
    since: datetime


class VolunteerReplica(TypedDict, total=False):
    """A document of the ``people`` collection."""

    # Replicated from the volunteers service; see VolunteerState in shared/contracts/volunteers.py.
    _id: str
    number: str
    name: str
    pinyin: list[str]
    sex: str
    birth_date: str
    phone: str | None
    status: str
    organisation_id: str
    organisation_path: str
    team_ids: list[str]
    qualifications: list[str]
    revision: int

    # Replicated, but absent until an event carries them.
    identified: bool  # False while only the name is known
    listed: bool  # has no ID, but a coordinator put her on the office's list
    unclaimed: bool  # staff imported or entered her, and she has no account yet
    adult: bool  # a coordinator's statement; read it with ``age_of``
    stated_age: StatedAge  # of a child whom a guardian brought; also read with ``age_of``
    qualification_expiry: list[dict[str, str]]
    availability: list[str]
    accepts_invitations: bool
    guardian_ids: list[str]  # absent if no guardian's account was ever linked
    claimant_ids: list[str]  # accounts that may be this listed person's
    roles: list[dict[str, str]]  # {role, organisation_id}; only the access token grants anything
    role_losses: list[dict[str, str]]  # with ``deactivated_at``, see shared/sole_decisions
    deactivated_at: str | None
    ended_roles: list[dict[str, str]]  # {id: the organisation's, until}
    closed: str | None  # "erased" or "deceased"
    died_on: str | None
    merged_into: str | None  # on a duplicate: the profile that is kept
    merge_chain: list[str]  # the profiles that it is merged into, nearest first
    merge_targets: list[str]  # the other profiles that may hold its data, also after an undo
    merged_ids: list[str]  # on a kept profile: its duplicates

    # Owned by this service. All but the first two are optional.
    busy: list[BusyTime]
    turn: int  # incremented by every write of ``busy``
    shown: list[str]  # ids of the shifts whose check-in code they recently displayed
    invited_at: list[datetime]  # times of the latest invitations
    agreement_requests: list[str]  # sent and still open; see agreements/operations/requests.py
    death_revision: int  # the latest revision seen with a recorded death
    reopened_revision: int  # the revision at which sign-ups were announced after its undoing
    deleted_sign_up_revision: int  # the highest among the sign-ups that merges deleted
    calendar_turn: int  # how often the calendar key was rotated
    calendar_command: str  # the command that last rotated it
    calendar_fetch: CalendarFetch
    calendar_texts: CalendarTexts
    known_names: list[str]  # once she was renamed, all her names; read it with ``names_of``
    known_phones: list[str | None]  # the same for her numbers; read it with ``phones_of``
    name_starts: list[str]  # the index keys of those names; see ``list_name_starts``
    cleaned_summaries: dict[str, int]  # after an erasure: activity id -> its ``summary_revision``
    earned: list[dict[str, Any]]  # course results; see courses/store.py


class ChargedActivity(TypedDict, total=False):
    """The keys of an activity that say who is in charge, and how to reach her."""

    _id: str
    person_in_charge_id: str
    contact: str | None
    charge_ended: bool


def names_of(person: VolunteerReplica) -> set[str]:
    """Return a profile's present and earlier names. The label of an erased one is no name."""
    return {person["name"], *person.get("known_names", ())} - {ERASED_NAME}


def phones_of(person: VolunteerReplica) -> set[str]:
    """Return a profile's present and earlier phone numbers."""
    return {phone for phone in (person["phone"], *person.get("known_phones", ())) if phone}


def with_year(case: Mapping[str, Any]) -> Mapping[str, Any]:
    """Fill in the ``year`` of a plan item whose event gave it only as a prefix of the title."""
    if case["kind"] != TASK or "year" in case:
        return case
    # Such a title is like "2026 家庭教育".
    return {**case, "year": int(case["title"][:4]), "title": case["title"][5:]}


def spelling_key(text: str) -> str:
    """Return the text without spacing, case and symbols, unless it has nothing but symbols."""
    return "".join(filter(str.isalnum, text.casefold())) or text


def is_distinctive(text: str) -> bool:
    return len(spelling_key(text)) >= _MIN_DISTINCTIVE_LENGTH


def join_location(venue: Mapping[str, Any] | None, address: str) -> str:
    """Put the name of a venue, but not of a shelter, before an address that lacks it."""
    if venue is None or is_withheld(venue) or venue["title"] in address:
        return address
    return " · ".join(filter(None, (venue["title"], address)))
