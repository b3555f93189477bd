"""Carry out the later endings, each in the name of whoever first decided it."""

from functools import partial

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.core.accounts.operations.status_changes import prepare_leaving
from services.volunteers.core.people.domain import volunteers
from services.volunteers.core.people.operations import check_not_last_administrator
from services.volunteers.core.records.domain.types import (
    RoleChange,
    StatusChange,
    Volunteer,
    VolunteerChanges,
)
from services.volunteers.core.roles.operations import remove_grants
from services.volunteers.membership.later_endings import store as endings
from services.volunteers.membership.later_endings.domain import LaterEnding
from services.volunteers.membership.privacy.operations.deletion import delete_account
from shared.observability.logs import logger
from shared.refusal import Refusal
from shared.security.auth import Identity


def repeat_later_endings(*, context: Context) -> None:
    """Carry out every pending ending. A person whose ending is refused stays without a password.

    That is the last administrator, if her successor was appointed after the backup.
    """
    store = context.store
    for ending in endings.list_pending(store.database):
        try:
            store.transaction(partial(_repeat, ending, context))
        except Refusal as refusal:
            volunteer_id = ending["volunteer_id"]
            logger().warning("account left without a password", id=volunteer_id, reason=refusal)
            store.transaction(partial(endings.complete, store.database, volunteer_id))


def _repeat(ending: LaterEnding, context: Context, session: ClientSession) -> None:
    person = context.store.people.get(ending["volunteer_id"], session)
    endings.complete(context.store.database, person["_id"], session)
    if person.get("closed") == "erased":  # together with the profile into which it was merged
        return
    if erasure := ending["erasure"]:
        delete_account(person, erasure["received"], Identity(erasure["by"], ""), context, session)
        return
    person = _change_sign_in(person, ending, context, session)
    for removal in ending["removed_roles"]:
        person = _remove_role(person, removal, context, session)
    for team_id in ending["lost_team_ids"]:
        _step_down(person, team_id, context, session)
    if standing := ending["standing"]:
        _change_status(person, standing, context, session)


def _change_sign_in(
    person: Volunteer, ending: LaterEnding, context: Context, session: ClientSession
) -> Volunteer:
    changes: VolunteerChanges = {**ending["sign_in"]}
    if removed_ids := ending["removed_guardian_ids"]:
        changes["guardian_links"] = [
            link for link in person["guardian_links"] if link["guardian_id"] not in removed_ids
        ]
    people = context.store.people
    return people.change(person, changes, told="details", at=context.clock(), session=session)


def _remove_role(
    person: Volunteer, removal: RoleChange, context: Context, session: ClientSession
) -> Volunteer:
    remaining = [
        grant
        for grant in person["grants"]
        if (grant["role"], grant["organisation_id"])
        != (removal["role"], removal["organisation_id"])
    ]
    if remaining == person["grants"]:
        return person
    return remove_grants(person, remaining, removal["by"] or person["_id"], context, session)


def _step_down(person: Volunteer, team_id: str, context: Context, session: ClientSession) -> None:
    team = context.store.teams.get(team_id, session)
    others = [key for key in team["leader_ids"] if key != person["_id"]]
    context.store.teams.change(team, {"leader_ids": others}, at=context.clock(), session=session)


def _change_status(
    person: Volunteer, standing: StatusChange, context: Context, session: ClientSession
) -> None:
    at = context.clock()
    step = standing["step"]
    by = standing["by"]
    if step == "left":
        prepare_leaving(person, Identity(by, ""), context, session)
    else:
        check_not_last_administrator(person, context.store, session)
    changes = volunteers.status_changes(
        person, step, by=by, reason=standing["reason"], at=at, today=context.today
    )
    context.store.people.change(person, changes, told=step, at=at, session=session)
