"""Recheck sign-ups after a volunteer, a guardian or an activity has changed.

A volunteer who no longer meets the requirements is flagged and notified, and the organiser decides.
Only a young child who would be alone loses a place here. Everything is derived from the current
records, so events may repeat or arrive in any order.

A sign-up's ``unmet`` lists the failed requirements, such as "too_young". Its ``marks`` are roster
flags, of which "accompanied" means a young child who must come with an adult.
"""

from collections.abc import Collection, Iterable
from dataclasses import replace
from datetime import datetime
from functools import partial
from itertools import islice

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.programme.domain.records import counter_id
from services.activities.core.replicas.domain import VolunteerReplica
from services.activities.core.sign_ups.domain import eligibility, families, rules
from services.activities.core.sign_ups.domain.records import SignUp, SignUpChanges
from services.activities.core.sign_ups.domain.terminations import FAMILY, Termination
from services.activities.core.sign_ups.operations.guardians import find_guardian
from services.activities.core.sign_ups.operations.requirements import load_requirements
from services.activities.core.sign_ups.operations.series_notices import (
    combine_notices,
    group_by_series,
)
from services.activities.core.sign_ups.operations.transaction import TransactionContext
from services.activities.core.sign_ups.operations.waitlist import promote_next, return_to_waitlist
from services.activities.core.sign_ups.operations.withdrawal import release
from services.activities.core.sign_ups.store.bookings import Bookings
from services.activities.core.sign_ups.store.changes import Change, Notice
from shared.contracts.activities_sign_ups import SignUpEligibilityChanged

_ACTIVITIES_AT_ONCE = 20


def recheck_people(volunteer_ids: Collection[str], *, context: Context) -> None:
    """Recheck these people's sign-ups, and those of the children in their care."""
    if volunteer_ids:
        store = context.store
        now = context.clock()
        rows = [
            *store.sign_up_sync.list_live_for_people(volunteer_ids, now),
            *store.families.list_unfinished(volunteer_ids, now),
        ]
        _recheck({row["_id"]: row for row in rows}.values(), context)


def recheck_activity(activity_id: str, *, context: Context) -> None:
    _recheck(context.store.sign_up_sync.list_live(activity_id), context)


def recheck_teams(team_ids: Collection[str], *, context: Context) -> None:
    """Recheck the activities for these teams, which may have been dissolved or restored."""
    for activity_id in _list_activities_for(team_ids, context):
        recheck_activity(activity_id, context=context)


def list_flagged_without_team(team_id: str, context: Context) -> list[SignUp]:
    """Return the sign-ups that ``recheck_teams`` would flag if this team were dissolved."""
    store = context.store
    activities = store.activities.get_many(set(_list_activities_for([team_id], context)))
    rows = list(store.sign_up_sync.list_live_for_activities([*activities]))
    people = store.people.get_many({row["volunteer_id"] for row in rows})
    requirements = {}
    for activity_id, activity in activities.items():
        present = load_requirements(activity, context)
        dissolved = present.dissolved_teams | {team_id}
        requirements[activity_id] = replace(present, dissolved_teams=dissolved)
    return [
        row
        for row in rows
        if (person := people.get(row["volunteer_id"]))
        and "unmet" in _corrections(row, person, requirements[row["activity_id"]], context)
    ]


def _list_activities_for(team_ids: Collection[str], context: Context) -> list[str]:
    """Return the ids of the unfinished activities that are open to one of these teams."""
    return [
        activity["_id"]
        for activity in context.store.activities.unfinished(context.clock(), brief=True)
        if any(team_id in team_ids for team_id in activity["team_ids"])
    ]


def recheck_everyone(*, context: Context) -> None:
    """Catch up on what no event announces: an upgrade, or a new minimum age in the settings."""
    store = context.store
    ids = (row["_id"] for row in store.activities.unfinished(context.clock(), brief=True))
    while batch := list(islice(ids, _ACTIVITIES_AT_ONCE)):
        _recheck(store.sign_up_sync.list_live_for_activities(batch), context)


def _recheck(sign_ups: Iterable[SignUp], context: Context) -> None:
    """Find outdated rows with plain reads, then correct them per volunteer and series."""
    store = context.store
    rows = list(sign_ups)
    if not rows:
        return
    people = store.people.get_many({row["volunteer_id"] for row in rows})
    activities = store.activities.get_many({row["activity_id"] for row in rows})
    requirements = {key: load_requirements(row, context) for key, row in activities.items()}
    outdated = {
        row["_id"]: row["volunteer_id"]
        for row in rows
        if (person := people.get(row["volunteer_id"]))
        and _corrections(row, person, requirements[row["activity_id"]], context)
    }
    if outdated:
        # Each group is one volunteer's active sign-ups in one weekly series or course. It is
        # updated as a whole if any of them is outdated.
        live = [*store.sign_up_sync.list_live_for_people({*outdated.values()}, context.clock())]
        for sign_up_ids in group_by_series(live, store):
            if volunteer_id := next(filter(None, map(outdated.get, sign_up_ids)), None):
                store.transaction(partial(_update, volunteer_id, sign_up_ids, context))
    for row in rows:
        if _is_expected_child(row, context.clock()):
            store.transaction(partial(_recheck_child, row["_id"], context))


def _is_expected_child(row: SignUp, now: datetime) -> bool:
    """Return whether this is the upcoming sign-up of a young child."""
    return families.needs_guardian(row) and rules.may_be_released(row) and row["end"] > now


def _recheck_child(sign_up_id: str, context: Context, session: ClientSession) -> None:
    transaction = TransactionContext(context.store, context.settings, context.clock(), session)
    row = context.store.sign_ups.get(sign_up_id, session)
    if not row or not _is_expected_child(row, transaction.now):
        return
    # A child who signed up before any guardian was linked comes with an adult unknown to us. She
    # joins a guardian who is on the shift, but otherwise keeps her place. That does not apply to
    # a sign-up that was combined from merged profiles, which has ``originals``.
    was_promised = not row.get("guardian_id") and not row.get("originals")
    if not was_promised or find_guardian(row, row["status"], Bookings(context.store, session)):
        _keep_with_guardian(row, transaction)


def _keep_with_guardian(row: SignUp, transaction: TransactionContext) -> None:
    """Let a child who would be alone join another guardian, wait with one, or lose the place."""
    store = transaction.store
    session = transaction.session
    bookings = Bookings(store, session)
    # None means that the child would be alone, and {} that nothing needs to change.
    if (fields := find_guardian(row, row["status"], bookings)) is not None:
        if fields:
            store.sign_ups.apply(Change(row, fields, transaction.now), session)
    elif (fields := find_guardian(row, "waitlisted", bookings)) is not None:
        activity = store.activities.require(row["activity_id"], session)
        return_to_waitlist({**row, **fields}, activity, transaction)
        promote_next(counter_id(row["shift_id"], row["role_id"]), transaction)
    else:  # the rest of the family may still come
        # Without ``guardian_id``, ``release`` ends only her sign-up. FAMILY makes that final.
        release([{**row, "guardian_id": None}], Termination("withdrawn", FAMILY), transaction)


def _corrections(
    row: SignUp, person: VolunteerReplica, requirements: eligibility.Requirements, context: Context
) -> SignUpChanges:
    """Return the fields of the row that are out of date."""
    is_current = row["status"] in rules.ACTIVE_STATUSES and row["end"] > context.clock()
    if not is_current or requirements.activity["status"] != "published":
        return {}
    settings = context.settings
    marks = [mark for mark in row["marks"] if mark != "accompanied"]
    marks += eligibility.initial_flags(row, person, settings.zone, settings.accompanied_below_age)
    unmet = requirements.unmet(person, row)
    fields: SignUpChanges = {}
    if {*unmet} != {*row.get("unmet", ())}:
        fields["unmet"] = unmet
    if {*marks} != {*row["marks"]}:
        fields["marks"] = marks
    return fields


def _update(
    volunteer_id: str, sign_up_ids: list[str], context: Context, session: ClientSession
) -> None:
    """Update the flags. A change that affects several shifts or dates is notified only once."""
    store = context.store
    now = context.clock()
    person = store.people.require(volunteer_id, session)
    store.people.set_busy(volunteer_id, person["busy"], session)  # takes the volunteer's lock
    rows = store.sign_ups.list_by_ids(sign_up_ids, session)
    by_activity = {
        key: load_requirements(store.activities.require(key, session), context)
        for key in {row["activity_id"] for row in rows}
    }
    changes = []
    notified = []
    for row in rows:
        requirements = by_activity[row["activity_id"]]
        fields = _corrections(row, person, requirements, context)
        notice = None
        if "unmet" in fields and (row["activity_id"], fields["unmet"]) not in notified:
            notified.append((row["activity_id"], fields["unmet"]))
            extra: dict[str, object] = {
                "status": row["status"],
                "unmet": fields["unmet"],
                "missing_qualifications": requirements.missing_qualifications(person, row),
            }
            if "not_in_team" in fields["unmet"] and requirements.is_in_dissolved_team(person):
                extra["team_dissolved"] = True
            notice = Notice(SignUpEligibilityChanged, extra)
        if fields:
            changes.append(Change(row, fields, now, notice))
    for change in combine_notices(changes):
        saved = store.sign_ups.apply(change, session)
        # She has just turned out to be a young child, as after a corrected birth date.
        if families.ACCOMPANIED in change.fields.get("marks", ()) and rules.may_be_released(saved):
            _keep_with_guardian(saved, TransactionContext(store, context.settings, now, session))
