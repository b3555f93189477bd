"""Serialise sign-ups, and load an activity's details with the caller's own sign-ups.

The module also lists who has accepted an activity's service agreement. A *signer* is a person who
has accepted it or is expected to.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any, TypedDict, cast

from services.activities.context import Context
from services.activities.core.programme import views as programme_views
from services.activities.core.programme.domain import courses
from services.activities.core.programme.domain.not_found import NoSuchSignUp
from services.activities.core.programme.domain.records import (
    Activity,
    ActivityWithShifts,
    ShiftView,
    fill_defaults,
)
from services.activities.core.programme.domain.role_credits import TRAINING, get_credit_type
from services.activities.core.programme.domain.typed_texts import SIGN_UP_TEXTS
from services.activities.core.programme.store.shown_texts import load_contacts, load_text_filters
from services.activities.core.replicas.domain import BusyTime, VolunteerReplica
from services.activities.core.shared_texts.store.filters import clean_clash, may_need_filter
from services.activities.core.sign_ups.domain import agreements, enrolment, rules
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.store import Store
from shared.people.shared_names import name_for_volunteers
from shared.refusal import Refusal
from shared.security.auth import Identity
from shared.storage import paging
from shared.storage.batching import Call
from shared.storage.mongo import Document


class _DeadlineAndConflict(TypedDict):
    """A sign-up's cancellation deadline, and the shift that it clashes with, if any."""

    withdraw_until: datetime | None
    overlaps: BusyTime | None


class SignUpView(SignUp, _DeadlineAndConflict):
    """A sign-up as pages and API responses receive it."""

    sign_up_id: str
    position: int | None  # on the waitlist
    contact: dict[str, str] | None  # name and phone of the person in charge


def list_own_sign_ups(
    args: Mapping[str, Any], volunteer_id: str, *, context: Context, now: datetime
) -> paging.CursorPage[SignUpView]:
    """Return a page of a volunteer's sign-ups; ``args`` follows MineArgs. Raises CursorInvalid."""
    page, next_cursor = context.store.sign_ups.list_for_person(
        volunteer_id, now, args["cursor"], args["limit"], past=args["past"]
    )
    return {"items": serialise_sign_ups(page, context=context, now=now), "next_cursor": next_cursor}


def serialise_sign_up(row: SignUp, *, context: Context, now: datetime) -> SignUpView:
    """Serialise one sign-up for a response. Concurrent requests for a shift share the reads."""

    def process(calls: Sequence[Call[SignUp]]) -> list[SignUpView]:
        return serialise_sign_ups([call.item for call in calls], context=context, now=now)

    return context.store.batches.submit(f"view {row['shift_id']}", row, process)


def serialise_sign_ups(
    rows: Sequence[SignUp], *, context: Context, now: datetime
) -> list[SignUpView]:
    """Serialise sign-ups with their waitlist position, cancellation deadline and contact."""
    if not rows:
        return []
    activities = context.store.activities.get_many({row["activity_id"] for row in rows})
    contacts = load_contacts(
        activities.values(), database=context.store.database, today=context.today
    )
    accepted_ids = {row["volunteer_id"] for row in rows if row["status"] == "accepted"}
    people = context.store.people.get_many(accepted_ids) if accepted_ids else {}
    return [
        {
            **row,
            "sign_up_id": row["_id"],
            "position": context.store.sign_ups.waitlist_position(row)
            if row["status"] == "waitlisted"
            else None,
            "contact": contacts[row["activity_id"]] if row["status"] == "accepted" else None,
            **_deadline_and_conflict(row, activities[row["activity_id"]], people, now, context),
        }
        for row in clean_sign_ups(rows, context)
    ]


def clean_sign_ups(rows: Sequence[SignUp], context: Context) -> list[SignUp]:
    """Return copies for the volunteer's pages, whose texts have no protected names.

    A sign-up repeats its activity's title, category and address, its role's name and the reason
    for a cancellation. Never save a copy.
    """
    texts = {text for row in rows for text in _get_copied_texts(row).values()}
    if not may_need_filter(texts, context.store.database):
        return list(rows)
    activities = context.store.activities.get_many({row["activity_id"] for row in rows})
    filters = load_text_filters(
        [*activities.values()], [*texts], database=context.store.database, today=context.today
    )
    filters_by_activity = dict(zip(activities, filters, strict=True))
    cleaned: list[SignUp] = []
    for row in rows:
        clean = filters_by_activity[row["activity_id"]].for_participants
        copies = {name: clean(text) for name, text in _get_copied_texts(row).items()}
        cleaned.append(cast(SignUp, {**row, **copies}))
    return cleaned


def _get_copied_texts(row: Mapping[str, Any]) -> dict[str, str]:
    return {name: row[name] for name in SIGN_UP_TEXTS if row.get(name)}


def clean_sign_up(row: SignUp, context: Context) -> SignUp:
    """Apply ``clean_sign_ups`` to one sign-up."""
    return clean_sign_ups([row], context)[0]


def clean_own_activity(row: SignUp, context: Context) -> Activity:
    """Return a sign-up's activity as its volunteer may read it."""
    activity = context.store.activities.require(row["activity_id"])
    has_place = row["status"] == "accepted"
    return programme_views.clean_activities([activity], context, has_place=has_place)[0]


def _deadline_and_conflict(
    row: SignUp,
    activity: Activity,
    people: Mapping[str, VolunteerReplica],
    now: datetime,
    context: Context,
) -> _DeadlineAndConflict:
    """Return the cancellation deadline and any conflicting shift."""
    busy = people.get(row["volunteer_id"], {"busy": ()})["busy"]
    until = rules.withdraw_until(activity, row, context.settings.withdrawal_grace, busy)
    live = row["status"] == "accepted" and row["end"] > now
    clash = rules.find_clash(busy, row) if live and not rules.has_left(row) else None
    if clash:
        clash = clean_clash(clash, context.store.database, context.today)
    return {
        "withdraw_until": until if until is not None and until >= now else None,
        "overlaps": clash,
    }


class SignUpDetails(SignUpView):
    """A sign-up as the volunteer's own page shows it."""

    activity: Activity
    messages: list[Document]
    lessons: int  # in the course; 0 if this is not a lesson


class OwnSignUp(SignUpView):
    again: bool  # the volunteer may sign up again


class ShiftDetails(ShiftView):
    begun: bool
    over: bool
    mine: OwnSignUp | None  # the caller's sign-up


ActivityDetails = ActivityWithShifts[ShiftDetails]


def get_activity_details(
    stored: Activity, identity: Identity | None, *, context: Context, now: datetime
) -> ActivityDetails:
    """Return the serialised activity with the caller's sign-ups."""
    activity = programme_views.serialise_activity(stored, context.store)
    rows = (
        context.store.own_sign_ups.in_activity(identity.volunteer_id, stored["_id"])
        if identity
        else {}
    )
    own_sign_ups = serialise_sign_ups(list(rows.values()), context=context, now=now)
    by_shift: dict[str, OwnSignUp] = {
        sign_up["shift_id"]: {**sign_up, "again": _can_sign_up_again(sign_up)}
        for sign_up in own_sign_ups
    }
    # A new learner joins all upcoming lessons or none, so show her the free places of the fullest
    # lesson. One who is already in the course sees each lesson's own.
    if not enrolment.count_accepted_lessons(
        row for row in rows.values() if get_credit_type(row) == TRAINING
    ):
        activity["shifts"] = courses.with_course_availability(activity["shifts"], now)
    shifts: list[ShiftDetails] = [
        {
            **shift,
            "over": shift["end"] <= now,
            "begun": shift["start"] <= now,
            "mine": by_shift.get(shift["shift_id"]),
        }
        for shift in activity["shifts"]
    ]
    return cast(ActivityDetails, {**activity, "shifts": shifts})


def _can_sign_up_again(row: SignUp) -> bool:
    """Return whether the volunteer may sign up for this shift again."""
    try:
        rules.check_can_sign_up_again(row)
    except Refusal:
        return False
    return True


def get_sign_up_details(
    sign_up_id: str,
    volunteer_id: str,
    list_messages: Callable[[SignUp, Context], list[Document]],
    *,
    context: Context,
    now: datetime,
) -> SignUpDetails:
    """Return the volunteer's sign-up with its ``activity``, ``messages`` and ``lessons`` count.

    Raises NoSuchSignUp.
    """
    row = get_own_sign_up(sign_up_id, volunteer_id, store=context.store)
    activity = fill_defaults(clean_own_activity(row, context))
    sign_up = serialise_sign_up(row, context=context, now=now)
    messages = list_messages(row, context) if row["status"] == "accepted" else []
    lessons = len(courses.lessons(activity)) if get_credit_type(row) == TRAINING else 0
    return {**sign_up, "activity": activity, "messages": messages, "lessons": lessons}


def get_own_sign_up(sign_up_id: str, volunteer_id: str, *, store: Store) -> SignUp:
    """Return the volunteer's own sign-up as stored. Raises NoSuchSignUp."""
    row = store.sign_ups.get(sign_up_id)
    if row is None or row["volunteer_id"] != volunteer_id:
        raise NoSuchSignUp()
    return row


@dataclass(frozen=True, slots=True)
class AcceptanceView:
    acceptance_id: str
    version: int
    method: agreements.Method
    by_name: str | None  # the guardian, or the organiser who recorded a paper
    at: datetime
    is_valid: bool


@dataclass(frozen=True, slots=True)
class Signer:
    """A volunteer's acceptances. ``is_pending``: signed up without accepting the current text."""

    volunteer_id: str
    name: str
    number: str
    is_minor: bool
    is_pending: bool
    acceptances: list[AcceptanceView]


def list_own_signers(activity: Activity, caller: Identity, context: Context) -> list[Signer]:
    """Return the caller and their minor children, if they are signed up or have accepted."""
    signers = list_signers(activity, context, [caller.volunteer_id, *caller.child_ids])
    return [
        row
        for row in signers
        if row.volunteer_id == caller.volunteer_id
        or (row.is_minor and row.volunteer_id in caller.child_ids)
    ]


def list_signers(
    activity: Activity, context: Context, volunteer_ids: Sequence[str] | None = None
) -> list[Signer]:
    """Return the people who are signed up or have accepted a version, the pending ones first."""
    if not activity.get("agreements"):
        return []
    store = context.store
    now = context.clock()
    # BOUND_STATUSES are those that need the agreement: pending, accepted, waitlisted and no-show.
    signed_up = {
        *store.sign_ups.list_volunteer_ids(
            activity["_id"], agreements.BOUND_STATUSES, volunteer_ids
        )
    }
    # Staff list everyone. A volunteer lists her own family, and is not told who is left off.
    left_off_ids = frozenset() if volunteer_ids is None else store.left_off_names.ids()
    if volunteer_ids is None:
        rows = store.agreements.list_acceptances([activity["_id"]])
        volunteer_ids = [*signed_up, *(row["volunteer_id"] for row in rows)]
    consents = store.agreements.load_consents(
        {activity["_id"]: activity}, volunteer_ids, now, context.zone
    )
    people = consents.people
    accepted: dict[str, list[AcceptanceView]] = {key: [] for key in signed_up}
    for row in consents.acceptances:
        other = people.get(row["guardian_id"] or row["recorded_by"] or "")
        name = other["name"] if other else None
        if other and not row["guardian_id"]:
            name = name_for_volunteers(other, left_off_ids)
        is_valid = consents.is_valid(row)
        view = AcceptanceView(row["_id"], row["version"], row["method"], name, row["at"], is_valid)
        # List a merged duplicate's acceptance under the profile that it was merged into.
        accepted.setdefault(consents.holder_id(row["volunteer_id"]), []).append(view)
    signers = [
        Signer(
            volunteer_id=key,
            name=people[key]["name"],
            number=people[key]["number"],
            is_minor=agreements.needs_guardian_consent(people[key], now, context.zone),
            is_pending=key in signed_up and consents.is_pending(activity["_id"], key),
            acceptances=views,
        )
        for key, views in accepted.items()
        if key in people
    ]
    return sorted(signers, key=lambda signer: (not signer.is_pending, signer.number or ""))
