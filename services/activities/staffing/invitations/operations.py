"""Screen, suggest and invite people for a role of a shift, and decline an invitation.

Listing suggested or invited people is logged. Accepting an invitation is an ordinary sign-up.
"""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from itertools import islice
from typing import TypedDict

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.programme.domain import courses
from services.activities.core.programme.domain.lifecycle import find_shift
from services.activities.core.programme.domain.payloads import format_timestamp
from services.activities.core.programme.domain.records import Activity, Role, Shift, counter_id
from services.activities.core.programme.domain.typed_texts import list_texts, rewrite_texts
from services.activities.core.programme.operations import get_managed_activity_by_shift
from services.activities.core.replicas.domain import VolunteerReplica
from services.activities.core.shared_texts.store.filters import ActivityTexts, load_filters
from services.activities.core.sign_ups.domain import eligibility
from services.activities.core.sign_ups.domain.rules import ACTIVE_STATUSES, AlreadySignedUp
from services.activities.core.sign_ups.operations.requirements import load_requirements
from services.activities.core.sign_ups.operations.whereabouts import log_look_up
from services.activities.staffing.busy_days.domain import iter_day_parts
from services.activities.staffing.busy_days.store import find_on_leave
from services.activities.staffing.invitations.domain import (
    Invitation,
    NoFreePlaces,
    NoSuchInvitation,
    Screening,
    suggestion_reasons,
    suitability,
    weekly_slots,
)
from shared.contracts.activities_invitations import InvitationSent
from shared.ids import command_id, id_from
from shared.people.text_filter import TextFilter
from shared.security.auth import Identity
from shared.storage.outbox import OutboxEntry, outbox_entry

MAX_SUGGESTIONS = 30
_MAX_RANKED = 2_000
_RECENT = timedelta(days=365)


@dataclass(frozen=True, slots=True)
class Vacancy:
    """A role of a shift, loaded for an organiser (``caller``) who manages it."""

    caller: Identity
    activity: Activity
    shift: Shift
    role: Role
    free: int


class Skipped(TypedDict):
    """A person who cannot be invited. The name is None if the caller may not see them."""

    volunteer_id: str
    name: str | None
    reason: str


def get_vacancy(shift_id: str, role_id: str | None, caller: Identity, context: Context) -> Vacancy:
    """Load a role and its free places. Raises NoSuchShift, OutOfScope, ChooseRole, UnknownRole."""
    activity = get_managed_activity_by_shift(shift_id, caller, context.store)
    shift = find_shift(activity, shift_id)
    role = eligibility.choose_role(shift, role_id)
    counter = context.store.places.get(counter_id(shift_id, role["role_id"]))
    free = max(0, counter["places"] - counter["taken"]) if counter else 0
    return Vacancy(caller, activity, shift, role, free)


def check_open(vacancy: Vacancy, context: Context) -> None:
    """Check that people can still sign up for the role.

    Raises NotOpen, WindowNotOpen, WindowClosed, ShiftBegun, NoFreePlaces.
    """
    eligibility.check_window(vacancy.activity, vacancy.shift, context.clock(), context.zone)
    if not vacancy.free:
        raise NoFreePlaces()


def load_screening(
    vacancy: Vacancy, context: Context, session: ClientSession | None = None
) -> Screening:
    activity = vacancy.activity
    shift = vacancy.shift
    now = context.clock()
    shift_id = shift["shift_id"]
    store = context.store.invitations
    sessions = [shift]
    # Signing up for one lesson of a course also books the others, so she must be free for all.
    if shift in courses.lessons(activity):
        others = courses.other_upcoming_lessons(activity, shift_id, vacancy.role, now)
        sessions += [find_shift(activity, lesson_id) for lesson_id, _ in others]
    days = [str(day) for day, _ in iter_day_parts(shift["start"], shift["end"], context.zone)]
    return Screening(
        requirements=load_requirements(activity, context),
        sessions=sessions,
        slots=weekly_slots(shift, context.zone),
        sign_up_statuses=store.sign_up_statuses(shift_id, session),
        invited_ids={row["volunteer_id"] for row in store.list_for_shift(shift_id, session)},
        on_leave_ids=find_on_leave(context.store.database, days[0], days[-1]),
        now=now,
    )


def screen_people(
    vacancy: Vacancy,
    volunteer_ids: Sequence[str],
    context: Context,
    session: ClientSession | None = None,
) -> tuple[list[VolunteerReplica], list[Skipped]]:
    """Split people into those who can be invited and those who cannot."""
    screening = load_screening(vacancy, context, session)
    people = context.store.people.get_many(volunteer_ids, session)
    suitable = []
    skipped = []
    for key in dict.fromkeys(volunteer_ids):
        person = people.get(key)
        if person is None or not vacancy.caller.reaches("organiser", person["organisation_path"]):
            skipped.append(Skipped(volunteer_id=key, name=None, reason="unknown"))
        elif reason := screening.obstacle(person):
            skipped.append(Skipped(volunteer_id=key, name=person["name"], reason=reason))
        else:
            suitable.append(person)
    return suitable, skipped


class Suggestion(TypedDict):
    volunteer_id: str
    number: str
    name: str
    reasons: list[str]


class SentInvitation(TypedDict):
    invitation_id: str
    volunteer_id: str
    name: str
    role_id: str
    invited_at: datetime
    status: str  # pending | declined | signed_up | sign_up_ended


def suggest_people(vacancy: Vacancy, context: Context) -> list[Suggestion]:
    """Return the most suitable people to invite. Raises the errors of check_open."""
    check_open(vacancy, context)
    return rank_free_people(vacancy, context, limit=MAX_SUGGESTIONS, max_ranked=_MAX_RANKED)


def rank_free_people(
    vacancy: Vacancy, context: Context, *, limit: int, max_ranked: int
) -> list[Suggestion]:
    """Return the most suitable of the first ``max_ranked`` people in the caller's scope."""
    screening = load_screening(vacancy, context)
    paths = vacancy.caller.paths("organiser")
    staff = {vacancy.caller.volunteer_id, vacancy.activity["person_in_charge_id"]}
    candidates = context.store.invitations.iter_candidates(vacancy.activity, paths, screening.slots)
    suitable = (
        row for row in candidates if row["_id"] not in staff and not screening.obstacle(row)
    )
    ranked = _rank(list(islice(suitable, max_ranked)), vacancy.activity, context)[:limit]
    _log_access(vacancy.caller, vacancy.activity, len(ranked), context)
    return ranked


def preview_invitations(
    vacancy: Vacancy, volunteer_ids: Sequence[str], context: Context
) -> tuple[list[Suggestion], list[Skipped]]:
    """Screen and rank the given people without inviting them. Raises the errors of check_open."""
    check_open(vacancy, context)
    suitable, skipped = screen_people(vacancy, volunteer_ids, context)
    _log_screening(vacancy, [person["_id"] for person in suitable], skipped, context)
    return _rank(suitable, vacancy.activity, context), skipped


def list_sent_invitations(
    shift_id: str, caller: Identity, context: Context
) -> list[SentInvitation]:
    """Return a shift's invitations and replies, newest first. Raises NoSuchShift, OutOfScope."""
    store = context.store
    activity = get_managed_activity_by_shift(shift_id, caller, store)
    rows = store.invitations.list_for_shift(shift_id)
    people = store.people.get_many(row["volunteer_id"] for row in rows)
    outcomes = {
        key: "signed_up" if status in ACTIVE_STATUSES else "sign_up_ended"
        for key, status in store.invitations.sign_up_statuses(shift_id).items()
    }
    _log_access(caller, activity, len(rows), context)
    return [
        SentInvitation(
            invitation_id=row["_id"],
            volunteer_id=row["volunteer_id"],
            name=people[row["volunteer_id"]]["name"],
            role_id=row["role_id"],
            invited_at=row["invited_at"],
            status=outcomes.get(row["volunteer_id"], "declined" if row["declined"] else "pending"),
        )
        for row in sorted(rows, key=lambda row: row["invited_at"], reverse=True)
    ]


def _rank(people: list[VolunteerReplica], activity: Activity, context: Context) -> list[Suggestion]:
    """Sort by suitability, and among equals put the longest uninvited first."""
    ids = [person["_id"] for person in people]
    kinds = context.store.invitations.kinds_attended(ids, context.clock() - _RECENT)
    # ``invited_at[-1:]`` is her latest invitation, or [] (which sorts first) if she had none. The
    # second sort is stable, and keeps this order among equal scores.
    suggestions = [
        Suggestion(
            volunteer_id=person["_id"],
            number=person["number"],
            name=person["name"],
            reasons=suggestion_reasons(person, activity, kinds.get(person["_id"], set())),
        )
        for person in sorted(people, key=lambda row: (row.get("invited_at", [])[-1:], row["_id"]))
    ]
    return sorted(suggestions, key=lambda row: -suitability(row["reasons"]))


def _log_screening(
    vacancy: Vacancy, suitable_ids: Sequence[str], skipped: Sequence[Skipped], context: Context
) -> None:
    """Log the chosen people of whom the caller learns whether they are free."""
    activity = vacancy.activity
    if ids := [*suitable_ids, *(row["volunteer_id"] for row in skipped if row["name"])]:
        filters = {"activity_id": activity["_id"], "list": "invitations"}
        log_look_up(ids, "page", filters, activity, vacancy.caller, context)


def _log_access(caller: Identity, activity: Activity, rows: int, context: Context) -> None:
    """Log that the caller saw ``rows`` names on a page, and no unmasked phone numbers."""
    if rows:
        context.store.access_log.append(
            caller.volunteer_id,
            context.clock(),
            {
                "number": caller.number,
                "scope": activity["organisation_path"],
                "filter": {"activity_id": activity["_id"], "list": "invitations"},
                "form": "page",
                "rows": rows,
                "whole_phones": 0,
            },
        )


class InvitationResult(TypedDict):
    invited: list[str]  # volunteer ids
    skipped: list[Skipped]


def invite_people(
    vacancy: Vacancy, volunteer_ids: Sequence[str], note: str, *, context: Context
) -> InvitationResult:
    """Invite those who pass the screening, in one transaction. A retry sends nothing again.

    Raises the errors of check_open.
    """
    store = context.store
    command = command_id()
    shift_id = vacancy.shift["shift_id"]

    def work(session: ClientSession) -> InvitationResult:
        existing = store.invitations.list_for_shift(shift_id, session)
        invited = {row["volunteer_id"] for row in existing if row["command_id"] == command}
        remaining = [key for key in volunteer_ids if key not in invited]
        people, skipped = screen_people(vacancy, remaining, context, session)
        if invited:  # a retry: this command has already sent its invitations
            return {"invited": sorted(invited), "skipped": skipped}
        check_open(vacancy, context)
        rows = [
            Invitation(
                _id=id_from(shift_id, person["_id"]),
                volunteer_id=person["_id"],
                activity_id=vacancy.activity["_id"],
                shift_id=shift_id,
                role_id=vacancy.role["role_id"],
                note=note,
                invited_by=vacancy.caller.volunteer_id,
                invited_at=context.clock(),
                command_id=command,
                declined=False,
            )
            for person in people
        ]
        text_filter = _load_filter(vacancy, [row["note"] for row in rows], context)
        public = replace(vacancy, activity=rewrite_texts(vacancy.activity, text_filter.for_public))
        clean_note = text_filter.for_participants
        events = [_build_event(row, public, clean_note(row["note"])) for row in rows]
        store.invitations.insert(list(zip(rows, events, strict=True)), session)
        return {"invited": sorted(row["volunteer_id"] for row in rows), "skipped": skipped}

    result = store.transaction(work)
    # "busy" reveals that a person has a shift elsewhere, which her own access log must show.
    busy = [row for row in result["skipped"] if row["reason"] == "busy"]
    _log_screening(vacancy, [], busy, context)
    return result


def _load_filter(vacancy: Vacancy, notes: list[str], context: Context) -> TextFilter:
    """Return the filter for what the people who are invited read."""
    activity = vacancy.activity
    texts = ActivityTexts(
        activity["_id"],
        activity["organisation_path"],
        activity["person_in_charge_id"],
        [*list_texts(activity), *notes],
    )
    return load_filters([texts], database=context.store.database, today=context.today)[0]


def _build_event(invitation: Invitation, vacancy: Vacancy, note: str) -> OutboxEntry:
    data = {
        "invitation_id": invitation["_id"],
        "volunteer_id": invitation["volunteer_id"],
        "activity_id": invitation["activity_id"],
        "activity_title": vacancy.activity["title"],
        "shift_id": invitation["shift_id"],
        "address": vacancy.activity["address"],
        "start": format_timestamp(vacancy.shift["start"]),
        "end": format_timestamp(vacancy.shift["end"]),
        "message": note,
    }
    return outbox_entry(InvitationSent, invitation["_id"], data, at=invitation["invited_at"])


def decline_invitation(shift_id: str, volunteer_id: str, *, context: Context) -> None:
    """Record the refusal; signing up stays possible. Raises AlreadySignedUp, NoSuchInvitation."""
    row = context.store.sign_ups.get_for_shift(shift_id, volunteer_id)
    if row and row["status"] in ACTIVE_STATUSES:
        raise AlreadySignedUp()
    if not context.store.invitations.decline(shift_id, volunteer_id):
        raise NoSuchInvitation()
