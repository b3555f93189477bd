"""Decide who may learn where a volunteer will be, and log the look-ups of those who add people.

``can_see_shift`` is the only rule. Whatever could show one person's shift to somebody who does not
manage its activity asks it: a clash, a team's roster, or a sign-up that is named by its id.
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.programme.domain.not_found import NoSuchSignUp
from services.activities.core.programme.domain.records import Activity
from services.activities.core.programme.operations import (
    can_manage_activity,
    require_activity_manager,
)
from services.activities.core.replicas.domain import BusyTime, VolunteerReplica
from services.activities.core.sign_ups.domain import rules
from services.activities.core.sign_ups.domain.arrivals import has_left_door
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.operations.form import list_children
from services.activities.core.sign_ups.store.bookings import Bookings
from services.activities.core.sign_ups.store.roster_query import RosterQuery, VisibleRows
from shared.contracts.activities import PeopleSearched
from shared.security.auth import Identity
from shared.storage.outbox import FIELD, outbox_entry


def can_see_shift(
    caller: Identity, person: VolunteerReplica, activity: Activity, context: Context
) -> bool:
    """Return whether the caller may learn that the person is signed up for this activity.

    Those who may are the person, a minor's guardians, the activity's managers, and coordinators
    over the person's organisation. An API key must also be allowed to read rosters.
    """
    if caller.key and "rosters:read" not in caller.key.permissions:
        return False
    if person["_id"] == caller.own_id or can_manage_activity(caller, activity):
        return True
    if caller.reaches("coordinator", person["organisation_path"]):
        return True
    # ``opens_powers`` is false for a session that may not open other people's data, such as one
    # without a password. ``child_ids`` come from the token and say nothing of age, so the child
    # must also be in ``list_children``.
    is_linked = caller.opens_powers and person["_id"] in caller.child_ids
    return is_linked and any(
        child["volunteer_id"] == person["_id"] for child in list_children(caller, context)
    )


def can_see_clash(
    caller: Identity,
    volunteer_id: str,
    clash: BusyTime,
    context: Context,
    bookings: Bookings | None = None,
) -> bool:
    """Return whether the caller may learn which shift keeps the volunteer busy."""
    bookings = bookings or Bookings(context.store, None)
    activity = bookings.get_activity(clash["shift_id"])
    person = bookings.get_person(volunteer_id)
    return bool(person and activity and can_see_shift(caller, person, activity, context))


def reserve_time(
    busy: Sequence[BusyTime],
    row: SignUp,
    organiser: Identity | None,
    context: Context,
    bookings: Bookings | None = None,
) -> list[BusyTime]:
    """Return the busy times with this sign-up added.

    ``organiser`` is None if the volunteer or her guardian signs up. Raises TimesOverlap, or NotFree
    if the organiser may not see the other shift. With ``bookings``, a group shares its reads.

    A shift that she has checked out of gives way. If she returns to it, the ledger counts the
    overlapping minutes once. So does this shift, if she left it while she waited at its door.
    """
    if has_left_door(row) and rules.find_clash(busy, row):
        return list(busy)
    bookings = bookings or Bookings(context.store, None)
    while clash := rules.find_clash(busy, row):
        other = bookings.get_sign_up(clash["sign_up_id"])
        if other is None or not rules.has_left(other):
            break
        busy = rules.remove_busy_time(busy, other)
    if clash:
        volunteer_id = row["volunteer_id"]
        if organiser and not can_see_clash(organiser, volunteer_id, clash, context, bookings):
            raise rules.NotFree()
        busy = [bookings.clean_clash(clash, context.today)]  # the refusal quotes its title
    return rules.reserve_busy_time(busy, row, context.clock(), context.zone)


def limit_to_visible(query: RosterQuery, caller: Identity, context: Context) -> RosterQuery:
    """Leave the coming shifts that the caller may not see out of a roster, and so of its counts."""
    store = context.store
    now = context.clock()
    rows = store.rosters.list_unfinished(query, now)
    people = store.people.get_many({row["volunteer_id"] for row in rows})
    activities = store.activities.get_many({row["activity_id"] for row in rows})
    sign_up_ids = tuple(
        row["_id"]
        for row in rows
        if (person := people.get(row["volunteer_id"]))
        and (activity := activities.get(row["activity_id"]))
        and can_see_shift(caller, person, activity, context)
    )
    # Shifts that are over by ``now`` stay visible. Of the others, only these sign-ups do.
    return replace(query, visible=VisibleRows(now, sign_up_ids))


def get_visible_sign_up(sign_up_id: str, caller: Identity, context: Context) -> SignUp:
    """Return a sign-up. Raises NoSuchSignUp, also if the caller may not see it.

    The id derives from the shift's and the volunteer's, so any other refusal would confirm a guess.
    """
    row, activity = _load(sign_up_id, context, None)
    _require_visible(row, activity, caller, context)
    return row


def get_managed_sign_up(
    sign_up_id: str, caller: Identity, context: Context, session: ClientSession | None = None
) -> tuple[SignUp, Activity]:
    """Return a sign-up and its activity, if the caller manages that.

    Raises NoSuchSignUp, or OutOfScope for a caller who may see the sign-up.
    """
    row, activity = _load(sign_up_id, context, session)
    if not can_manage_activity(caller, activity):
        _require_visible(row, activity, caller, context)
    require_activity_manager(caller, activity)
    return row, activity


def _load(
    sign_up_id: str, context: Context, session: ClientSession | None
) -> tuple[SignUp, Activity]:
    row = context.store.sign_ups.get(sign_up_id, session)
    if row is None:
        raise NoSuchSignUp()
    return row, context.store.activities.require(row["activity_id"], session)


def _require_visible(row: SignUp, activity: Activity, caller: Identity, context: Context) -> None:
    person = context.store.people.get(row["volunteer_id"])
    if not (person and can_see_shift(caller, person, activity, context)):
        raise NoSuchSignUp()


def log_look_up(
    volunteer_ids: Collection[str],
    form: str,
    filters: Mapping[str, str],
    activity: Activity,
    caller: Identity,
    context: Context,
) -> None:
    """Log a look-up in the roster access log and in each person's own. Call it before responding.

    ``form`` names the kind of look-up, and ``filters`` holds what was searched for. In the entry,
    ``number`` is the caller's volunteer number, and ``whole_phones`` counts unmasked phone numbers.
    """
    at = context.clock()
    key = {"api_key": caller.key_name} if caller.key else {}
    entry: dict[str, object] = {
        "number": caller.number,
        "scope": activity["organisation_path"],
        "filter": dict(filters),
        "form": form,
        "rows": len(volunteer_ids),
        "whole_phones": 0,
        **key,
    }
    if volunteer_ids:
        data = {"reader_id": caller.volunteer_id, "volunteer_ids": sorted({*volunteer_ids}), **key}
        # ``FIELD`` is the entry's outbox. This event carries the look-up to each person's own log.
        entry[FIELD] = [outbox_entry(PeopleSearched, caller.volunteer_id, data, at=at)]
    context.store.access_log.append(caller.volunteer_id, at, entry)
