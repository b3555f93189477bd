"""Authorise and log access to other people's sign-ups.

People in charge, team leaders and organisers may read the rosters in their scope. A team's roster
spans other people's activities, so its coming shifts are limited by ``whereabouts``.

A roster's ``scope`` is only the path under which the access is logged: the query alone limits the
rows.
"""

from collections.abc import Callable
from dataclasses import asdict, dataclass, replace
from datetime import datetime

from services.activities.context import Context
from services.activities.core.programme.domain.records import Activity
from services.activities.core.programme.operations import can_manage_activity
from services.activities.core.replicas.domain import VolunteerReplica
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.domain.roster_rows import VISIBLE_PHONE_DIGITS
from services.activities.core.sign_ups.operations.whereabouts import limit_to_visible
from services.activities.core.sign_ups.store.roster_query import RosterQuery
from services.activities.store import Store
from shared.refusal import Invalid, NotFound
from shared.security.api_keys import ClosedToKeys
from shared.security.auth import Identity, OutOfScope


class NoSuchRoster(NotFound):
    zh = "没有这个活动、场次、服务队或组织。"
    en = "Activity, shift, team or organisation not found."


class ChooseRoster(Invalid):
    zh = "请选择活动、场次、服务队或组织。"
    en = "Choose an activity, a shift, a team or an organisation."


class TailTooLong(Invalid):
    """Raised when a phone search is long enough to reveal masked digits."""

    zh = "您只能按电话号码的后{digits}位查询。"
    en = "You can only search by the last {digits} digits of a phone number."


@dataclass(frozen=True, slots=True)
class Criteria:
    """Roster filters; see RosterQuery. ``organisation_id`` includes its whole subtree."""

    activity_id: str | None = None
    shift_id: str | None = None
    team_id: str | None = None
    volunteer_id: str | None = None
    organisation_id: str | None = None
    since: datetime | None = None
    until: datetime | None = None
    statuses: tuple[str, ...] = ()
    presence: str | None = None
    text: str | None = None
    phone_tail: str | None = None


@dataclass(frozen=True, slots=True)
class AuthorisedRoster:
    """An authorised query, its organisation path, and a test for showing a row's phone unmasked."""

    query: RosterQuery
    scope: str
    whole_phone: Callable[[SignUp], bool]


def authorise_roster(
    criteria: Criteria, identity: Identity, *, context: Context
) -> AuthorisedRoster:
    """Turn the filters into a query limited to what the caller may see.

    Raises NoSuchRoster, ChooseRoster, OutOfScope, TailTooLong, ClosedToKeys.
    """
    # Refuse a session that may not open other people's data, such as one without a password.
    identity.require_powers()
    store = context.store
    criteria = _limit_for_key(criteria, identity)
    activity = _find_activity(criteria, store)
    organisation_ids: tuple[str, ...] | None = None
    is_manager = activity is not None and can_manage_activity(identity, activity)
    scope = activity["organisation_path"] if activity else ""
    # A team's leader may read her team's rows even in an activity that she does not manage.
    if criteria.team_id:
        scope = _team_scope(criteria.team_id, identity, store, is_manager)
    elif activity is not None and not is_manager:
        raise OutOfScope
    if criteria.organisation_id:
        organisation_ids, scope = _subtree(criteria.organisation_id, identity, store)
    elif activity is None and not criteria.team_id:
        organisation_ids, scope = _default_hosts(criteria.volunteer_id, identity, store)

    def whole_phone(row: SignUp) -> bool:
        manages = is_manager or identity.reaches("organiser", row["organisation_path"])
        return manages and not identity.key  # an API key always gets masked numbers

    # A search by more digits than are shown would let a team leader guess the masked ones.
    searches_masked_digits = len(criteria.phone_tail or "") > VISIBLE_PHONE_DIGITS
    if criteria.team_id and not is_manager and searches_masked_digits:
        raise TailTooLong(field="phone_tail", digits=VISIBLE_PHONE_DIGITS)
    filters = asdict(criteria)
    del filters["organisation_id"]
    filters |= {"organisation_ids": organisation_ids}
    if activity is not None:
        filters["activity_id"] = activity["_id"]
    query = RosterQuery(**filters)
    if search := query.person_filter():
        # Also find a volunteer by the name, number or phone of a duplicate merged into her.
        query = replace(query, kept_ids=tuple(store.people.find_kept_ids(search)))
    if not is_manager and organisation_ids is None:  # a team's or person's, with every host
        query = limit_to_visible(query, identity, context)
    return AuthorisedRoster(query, scope, whole_phone)


def find_own_volunteer(
    volunteer_id: str | None, identity: Identity, store: Store
) -> VolunteerReplica | None:
    """Return the volunteer if the caller is a coordinator over her, and not an API key."""
    person = store.people.get(volunteer_id) if volunteer_id and not identity.key else None
    if person and identity.reaches("coordinator", person["organisation_path"]):
        return person
    return None


def _default_hosts(
    volunteer_id: str | None, identity: Identity, store: Store
) -> tuple[tuple[str, ...] | None, str]:
    """Return the hosts and the scope of a roster that names no activity, team or organisation.

    A volunteer's coordinators see her shifts with every host (None), as they do on her profile.
    """
    if person := find_own_volunteer(volunteer_id, identity, store):
        return None, person["organisation_path"]
    return _own_subtrees(identity, store)


def _limit_for_key(criteria: Criteria, identity: Identity) -> Criteria:
    """Refuse an API key's search by phone, and limit its team rosters to its organisation."""
    if identity.key and criteria.phone_tail:
        raise ClosedToKeys(field="phone_tail")
    if identity.key and criteria.team_id and not criteria.organisation_id:
        return replace(criteria, organisation_id=identity.key.organisation_id)
    return criteria


def _find_activity(criteria: Criteria, store: Store) -> Activity | None:
    if criteria.shift_id:
        activity = store.activities.get_by_shift(criteria.shift_id)
    elif criteria.activity_id:
        activity = store.activities.get(criteria.activity_id)
    else:
        return None
    if activity is None or criteria.activity_id not in (None, activity["_id"]):
        raise NoSuchRoster()
    return activity


def _team_scope(team_id: str, identity: Identity, store: Store, is_manager: bool) -> str:
    team = store.replicas.teams([team_id]).get(team_id)
    if team is None:
        raise NoSuchRoster(field="team_id")
    path: str = team["organisation_path"]
    # ``holds`` is true if the caller is one of these people and her session may use that power.
    is_leader = team["status"] == "active" and identity.holds(*team["leader_ids"])
    manages_team = is_leader or identity.reaches("organiser", path)
    if not manages_team and not is_manager:
        raise OutOfScope
    return path


def _subtree(organisation_id: str, identity: Identity, store: Store) -> tuple[tuple[str, ...], str]:
    organisation = store.replicas.organisation(organisation_id)
    if organisation is None:
        raise NoSuchRoster(field="organisation_id")
    path: str = organisation["path"]
    identity.must_reach("organiser", path)
    return (organisation_id,), path


def _own_subtrees(identity: Identity, store: Store) -> tuple[tuple[str, ...], str]:
    """Return the organisations the caller manages. A caller with a grant on ``/`` must choose."""
    paths = identity.paths("organiser")
    # A path ends with its organisation's id: "/county/town/" gives "town", and "/" gives "".
    ids = tuple(path.strip("/").rsplit("/", 1)[-1] for path in paths)
    if not paths:
        raise OutOfScope
    if "" in ids:
        raise ChooseRoster(field="organisation_id")
    # The roster covers all these organisations, but the access is logged under the first.
    return ids, paths[0]


def log_roster_access(
    criteria: Criteria,
    access: AuthorisedRoster,
    identity: Identity,
    form: str,
    rows: int,
    whole_phones: int,
    context: Context,
) -> None:
    """Write an access-log entry. Call this before returning the data.

    ``form`` is the output format. ``whole_phones`` counts the unmasked phone numbers shown.
    """
    filters = {
        name: value.isoformat() if isinstance(value, datetime) else value
        for name, value in asdict(criteria).items()
        if value
    }
    context.store.access_log.append(
        identity.volunteer_id,
        context.clock(),
        {
            "number": identity.number,
            "scope": access.scope,
            "filter": filters,
            "form": form,
            "rows": rows,
            "whole_phones": whole_phones,
            **({"api_key": identity.key_name} if identity.key else {}),
        },
    )
