"""List the people to invite to a shift and those already invited. Access is logged."""

from collections.abc import Sequence
from datetime import datetime, timedelta
from itertools import islice
from typing import TypedDict

from services.activities.context import Context
from services.activities.domain.invitations import suggestion_reasons, suitability
from services.activities.domain.records import Activity, VolunteerReplica
from services.activities.domain.sign_up_rules import ACTIVE_STATUSES
from services.activities.operations.invitations.vacancy import (
    Skipped,
    Vacancy,
    check_open,
    load_screening,
    screen_people,
)
from services.activities.operations.permissions import get_managed_activity_by_shift
from shared.auth import Identity

MAX_SUGGESTIONS = 30
_MAX_RANKED = 2_000
_RECENT = timedelta(days=365)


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
    """Return the most suitable people in the caller's scope. Raises the errors of check_open."""
    check_open(vacancy, context)
    screening, paths = load_screening(vacancy, context), vacancy.caller.paths("organiser")
    staff = {vacancy.caller.volunteer_id, vacancy.activity["person_in_charge_id"]}
    candidates = context.store.invitations.iter_candidates(vacancy.activity, paths, screening.slots)
    suitable = (
        row for row in candidates if row["_id"] not in staff and not screening.obstacle(row)
    )
    ranked = _rank(list(islice(suitable, _MAX_RANKED)), vacancy.activity, context)[:MAX_SUGGESTIONS]
    _log_access(vacancy.caller, vacancy.activity, len(ranked), context)
    return ranked


def preview_invitations(
    vacancy: Vacancy, volunteer_ids: Sequence[str], context: Context
) -> tuple[list[Suggestion], list[Skipped]]:
    """Screen and rank the given people without inviting them. Raises the errors of check_open."""
    check_open(vacancy, context)
    suitable, skipped = screen_people(vacancy, volunteer_ids, context)
    _log_access(vacancy.caller, vacancy.activity, len(suitable) + len(skipped), context)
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


def _log_access(caller: Identity, activity: Activity, rows: int, context: Context) -> None:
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
