"""Steps that the commands on an activity share: check permission, retry, find its later weeks.

An activity is managed by its person in charge and by organisers in scope.
"""

from collections.abc import Callable
from functools import wraps
from typing import ParamSpec, TypeVar

from pymongo.client_session import ClientSession

from services.activities.core.programme.domain.charge import charge_holder_id
from services.activities.core.programme.domain.not_found import NoSuchActivity, NoSuchShift
from services.activities.core.programme.domain.records import Activity
from services.activities.core.programme.store.series import series_of
from services.activities.store import Store
from shared.people.shared_names import name_for_volunteers
from shared.refusal import Changed
from shared.security.auth import Identity, name_with_key
from shared.storage.repeats import is_retry

_MAX_RETRIES = 5
P = ParamSpec("P")
T = TypeVar("T")

_EDITABLE_STATUSES = ("draft", "published")


def is_in_charge(identity: Identity, activity: Activity) -> bool:
    """Return whether the caller is the person in charge, and may act as such in this session.

    That needs an unrestricted sign-in with a password; see ``Identity.opens_powers``.
    """
    return identity.holds(charge_holder_id(activity))


def can_manage_activity(identity: Identity, activity: Activity) -> bool:
    """Return whether the caller may view and record the activity's attendance."""
    in_charge = is_in_charge(identity, activity)
    return in_charge or identity.reaches("organiser", activity["organisation_path"])


def require_activity_manager(identity: Identity, activity: Activity) -> None:
    """Check that the caller is in charge of the activity, or an organiser with it in scope.

    Raises OutOfScope, and the errors of ``Identity.require_powers``.
    """
    if not is_in_charge(identity, activity):
        identity.must_reach("organiser", activity["organisation_path"])


def get_managed_activity_by_shift(shift_id: str, identity: Identity, store: Store) -> Activity:
    """Return the shift's activity if the caller manages it. Raises NoSuchShift, OutOfScope."""
    activity = store.activities.get_by_shift(shift_id)
    if activity is None:
        raise NoSuchShift
    require_activity_manager(identity, activity)
    return activity


def require_managed_activity(activity_id: str, identity: Identity, *, store: Store) -> Activity:
    """Return the activity if the caller manages it. Raises NoSuchActivity, OutOfScope."""
    activity = store.activities.get(activity_id)
    if activity is None:
        raise NoSuchActivity
    require_activity_manager(identity, activity)
    return activity


def organiser_attribution(
    volunteer_id: str, store: Store, key_name: str | None = None
) -> dict[str, str]:
    """Return the event fields that attribute an action to an organiser.

    The volunteer's message quotes the name, so there is none if it is left off shared lists.
    """
    organiser = store.people.get(volunteer_id)
    left_off_ids = store.left_off_names.ids()
    attribution = {"done_by": "organiser"}
    if organiser and (name := name_for_volunteers(organiser, left_off_ids, instead="")):
        attribution["done_by_name"] = name_with_key(name, key_name)
    return attribution


def get_activity_in_scope(
    activity_id: str, by: Identity, store: Store, session: ClientSession | None = None
) -> Activity:
    """Return the activity if the caller is its organiser. Raises NoSuchActivity, OutOfScope."""
    activity = store.activities.get(activity_id, session)
    if activity is None:
        raise NoSuchActivity()
    by.must_reach("organiser", activity["organisation_path"])
    return activity


def retry_on_conflict(command: Callable[P, T]) -> Callable[P, T]:
    """Decorate a command to be retried when it raises Changed.

    For example, the worker may end an activity just as an organiser saves its results.
    """

    @wraps(command)
    def wrapper(*args: P.args, **kwargs: P.kwargs) -> T:
        for _ in range(_MAX_RETRIES):
            try:
                return command(*args, **kwargs)
            except Changed:
                continue
        return command(*args, **kwargs)

    return wrapper


def list_later_weeks(activity: Activity, store: Store) -> list[Activity]:
    """Return the series' later weeks that are editable or were already changed by this command.

    A duty's day has none: its later days are edited through the duty.
    """
    if activity["starts_at"] is None or activity.get("duty_id"):
        return []
    weeks = store.series.list_activities(series_of(activity), activity["starts_at"])
    others = [week for week in weeks if week["_id"] != activity["_id"]]
    return [week for week in others if week["status"] in _EDITABLE_STATUSES or is_retry(week)]
