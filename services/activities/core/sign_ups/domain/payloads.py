"""Build a sign-up's event payload and the fields it copies from its activity and volunteer."""

from collections.abc import Iterable
from datetime import timedelta
from typing import Any, Final, cast

from services.activities.core.programme.domain import role_credits
from services.activities.core.programme.domain.payloads import format_timestamp
from services.activities.core.programme.domain.records import Activity, Record, Role, Shift
from services.activities.core.replicas.domain import VolunteerReplica
from services.activities.core.sign_ups.domain.records import SignUp, SignUpChanges
from services.activities.core.sign_ups.domain.terminations import is_ended_by_person
from shared.contracts.activity_fields import ON_ROSTER as OF_ACTIVITY
from shared.contracts.volunteer_fields import ON_ROSTER as OF_PERSON
from shared.fields import Field, field_values

_SIGN_UP_FIELDS: Final = (
    "activity_id",
    "activity_title",
    "organisation_id",
    "organisation_path",
    "address",
    "shift_id",
    "role",
    "volunteer_id",
    "revision",
)
# Event keys that make a message personal: requirements that she fails, a clash with another of her
# shifts, and the undoing of her recorded death.
_PERSONAL_DETAILS: Final = frozenset(("unmet", "overlaps", "reopened_revision"))


def fields_from_activity(
    activity: Activity, shift: Shift, role: Role, window: tuple[int, int]
) -> SignUpChanges:
    """Return the sign-up fields copied from the activity, shift and role.

    ``window`` is (minutes before the start that check-in opens, minutes after the end that
    check-out closes).
    """
    opens, closes = window
    return {
        "activity_id": activity["_id"],
        "activity_revision": activity["revision"],
        "shift_id": shift["shift_id"],
        "role_id": role["role_id"],
        "activity_title": activity["title"],
        "kind": activity["kind"],
        "address": activity["address"],
        "organisation_id": activity["organisation_id"],
        **organisation_fields(activity["organisation_path"]),
        "role": role["name"],
        # This adds ``gives`` ("training" or "nothing"), unless the role earns service hours.
        **role_credits.credit_type_field(role),
        **_roster_fields(OF_ACTIVITY, activity),
        "start": shift["start"],
        "end": shift["end"],
        "opens_at": shift["start"] - timedelta(minutes=opens),
        "closes_at": shift["end"] + timedelta(minutes=closes),
        "withdrawal_minutes": activity["withdrawal_minutes"],
    }


def _roster_fields(fields: Iterable[Field], record: Record) -> SignUpChanges:
    """Return the values of the ``on_roster`` fields, whose names come from their definitions."""
    return cast(SignUpChanges, field_values(fields, record))


def organisation_fields(path: str) -> SignUpChanges:
    """Return an organisation's path, with the ids of its ancestors and itself."""
    return {"organisation_path": path, "organisation_ids": path.strip("/").split("/")}


def fields_from_volunteer(person: VolunteerReplica) -> SignUpChanges:
    """Return the sign-up fields copied from the volunteer."""
    return {
        "volunteer_id": person["_id"],
        "number": person["number"],
        "name": person["name"],
        "pinyin": list(person["pinyin"]),
        # Rosters sort by this. ``pinyin`` lists every reading of the whole name.
        "name_key": (person["pinyin"] or [person["name"]])[0],
        "phone": person["phone"],
        "team_ids": list(person["team_ids"]),
        "person_revision": person["revision"],
        # False while only the person's name is known.
        "identified": person.get("identified", True),
        **_roster_fields(OF_PERSON, person),
    }


def origin_field(row: SignUp) -> dict[str, str]:
    """Return the event field that names the merged duplicate profile which had this place, if any.

    If the merge is undone, the message goes back to that profile with the place.
    """
    origin = row.get("merged_from")
    return {"merged_from": origin} if origin else {}


def reference_data(row: SignUp) -> dict[str, Any]:
    """Return the ids that identify a sign-up in an event (SignUpReference)."""
    names = ("volunteer_id", "activity_id", "shift_id", "organisation_id", "organisation_path")
    return {"sign_up_id": row["_id"], **{name: row.get(name) for name in names}}


def sign_up_data(row: SignUp, **extra: Any) -> dict[str, Any]:
    """Build a sign-up event payload (SignUpFact) from the row about to be saved.

    A message about the volunteer rather than the place, such as the reason for a suspension, stays
    with them when a merge is undone.
    """
    is_personal = is_ended_by_person(row) or not _PERSONAL_DETAILS.isdisjoint(extra)
    return {
        "sign_up_id": row["_id"],
        **{name: row[name] for name in _SIGN_UP_FIELDS},
        **({} if is_personal else origin_field(row)),
        "start": format_timestamp(row["start"]),
        "end": format_timestamp(row["end"]),
        **extra,
    }
