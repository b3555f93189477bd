"""Record a volunteer's death, which stops all messages, or undo a mistaken record."""

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.core.accounts.operations.status_changes import prepare_leaving
from services.volunteers.core.people.domain import erasure, roles
from services.volunteers.core.people.domain.team_periods import resume_periods
from services.volunteers.core.records.domain.types import StatusChange, Volunteer, VolunteerChanges
from shared.security.auth import Identity
from shared.storage.repeats import is_retry


def record_death(
    volunteer_id: str, died_on: str | None, *, actor: Identity, context: Context
) -> Volunteer:
    """Record a death, or correct its date. The volunteer's status becomes "left".

    Raises OutOfScope, RanksAbove, OwnDeath, DeathDateImpossible, AccountDeleted.
    """

    def work(session: ClientSession) -> Volunteer:
        person = _authorise(volunteer_id, actor, context, session)
        if is_retry(person):
            return person
        erasure.check_death_date(person, died_on, context.today)
        changes: VolunteerChanges = {"died_on": died_on}
        if person.get("closed") != "deceased":
            changes |= prepare_leaving(person, actor, context, session)
            changes |= {
                "closed": "deceased",
                "before_death": {"status": person["status"], "team_ids": person["team_ids"]},
                # Leaving clears the password. Keep it, so that ``undo_death`` restores the sign-in.
                "password_hash": person["password_hash"],  # unusable until the record is undone
                "sign_in_code": None,
            }
        return _save(
            person, changes, "left" if "status" in changes else "details", actor, context, session
        )

    return context.store.transaction(work)


def undo_death(volunteer_id: str, *, actor: Identity, context: Context) -> Volunteer:
    """Restore the earlier status and teams, but not roles. Raises OutOfScope, NoDeathRecorded."""
    store = context.store

    def work(session: ClientSession) -> Volunteer:
        person = _authorise(volunteer_id, actor, context, session)
        if is_retry(person):
            return person
        if person.get("closed") != "deceased":
            raise erasure.NoDeathRecorded()
        before = person["before_death"]
        changes: VolunteerChanges = {"closed": None, "died_on": None}
        organisation = store.organisations.get(person["organisation_id"], session)
        if before["status"] == "left" or organisation["status"] != "active":
            return _save(person, changes, "details", actor, context, session)
        step = "returned" if before["status"] == "active" else "suspended"
        entry: StatusChange = {
            "step": step,
            "by": actor.volunteer_id,
            "reason": None,
            "at": context.clock(),
        }
        teams = (store.teams.get(team_id, session) for team_id in before["team_ids"])
        changes |= {
            "status": before["status"],
            "standings": [*person["standings"], entry],
            "team_ids": [team["_id"] for team in teams if team["status"] == "active"],
        }
        changes |= resume_periods(person, changes["team_ids"])
        return _save(person, changes, step, actor, context, session)

    return store.transaction(work)


def _authorise(
    volunteer_id: str, actor: Identity, context: Context, session: ClientSession
) -> Volunteer:
    person = context.store.people.get(volunteer_id, session)
    actor.must_reach("coordinator", person["organisation_path"])
    if volunteer_id == actor.volunteer_id:
        raise erasure.OwnDeath()
    roles.check_rank(context.store.people.get_actor(actor.volunteer_id, session), person)
    if person.get("merged_into"):
        raise erasure.UseSurvivingRecord()
    return person


def _save(
    person: Volunteer,
    changes: VolunteerChanges,
    change_type: str,
    actor: Identity,
    context: Context,
    session: ClientSession,
) -> Volunteer:
    at = context.clock()
    context.store.accesses.record(actor.volunteer_id, [person["_id"]], "change", at, session)
    return context.store.people.change(person, changes, told=change_type, at=at, session=session)
