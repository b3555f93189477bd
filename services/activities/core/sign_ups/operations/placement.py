"""Build a new sign-up and allocate its place.

The mode decides how it is allocated: "first_come" (accept, or waitlist if full), "waitlist",
"organiser_chooses" (pending approval), "walk_in" (on site, ahead of the waitlist) or "over_places"
(a walk-in who may exceed the capacity). "stand_in" fills the place that its giver has just left,
and "stand_in_applies" asks for that. "door" takes a free place for somebody who joins on site, and
is otherwise like "door_applies", which leaves her sign-up pending or in its turn on the waitlist.

Changes to ``counters`` stay in memory until the caller flushes them, so the caller must discard
them after an error.
"""

from dataclasses import dataclass
from datetime import datetime
from typing import Literal

from services.activities.core.programme.domain import records
from services.activities.core.programme.domain.records import Activity, Role, Shift
from services.activities.core.programme.store.places import PlaceCounters
from services.activities.core.replicas.domain import VolunteerReplica
from services.activities.core.sign_ups.domain import (
    eligibility,
    originals,
    payloads,
    questions,
    rules,
)
from services.activities.core.sign_ups.domain.records import SignUp, SignUpChanges
from services.activities.core.sign_ups.domain.stand_ins import STAND_IN
from services.activities.settings import ActivitySettings
from shared.ids import id_from

PlacementMode = Literal[
    "first_come",
    "waitlist",
    "organiser_chooses",
    "walk_in",
    "over_places",
    "stand_in",
    "stand_in_applies",
    "door",
    "door_applies",
]


@dataclass(frozen=True, slots=True)
class Placement:
    """A new sign-up's status, with its waitlist sort key (``queue``) and 1-based ``position``.

    ``marks`` are the flags shown on the roster, such as "walk_in".
    """

    status: str
    queue: int | None = None
    position: int | None = None
    marks: tuple[str, ...] = ()


def allocate_place(
    row: SignUp, old: SignUp | None, mode: PlacementMode, counters: PlaceCounters
) -> Placement:
    """Allocate a place, waitlist position or application; ``old`` is any earlier sign-up.

    Raises ShiftFull for walk-ins.
    """
    place_id = records.counter_id(row["shift_id"], row["role_id"])
    match mode:
        case "walk_in" | "over_places":
            return _admit_walk_in(row, old, counters, over_places=mode == "over_places")
        case "stand_in":
            _leave_queue(old, counters)
            counters.adjust_counts(place_id, taken=1)
            return Placement("accepted", marks=(STAND_IN,))
        case "stand_in_applies":
            _leave_queue(old, counters)
            counters.adjust_counts(place_id, applied=1)
            return Placement("applied", marks=(STAND_IN,))
        case "door" | "door_applies":
            _leave_queue(old, counters)
            if mode == "door" and counters.can_take_all([place_id]):
                counters.adjust_counts(place_id, taken=1)
                return Placement("accepted", marks=("walk_in",))
            if old and old["status"] == "waitlisted" and old["role_id"] == row["role_id"]:
                counters.adjust_counts(place_id, waiting=1)
                return Placement("waitlisted", old["queue"])
            counters.adjust_counts(place_id, applied=1)
            return Placement("applied", marks=("walk_in",))
        case "organiser_chooses":
            counters.adjust_counts(place_id, applied=1)
            return Placement("applied")
        case "first_come" | "waitlist":
            # ``take_or_queue`` gives a place only if one is free and nobody is waiting. Otherwise
            # it adds the person to the end of the waitlist.
            counter = counters.take_or_queue(place_id, allow_accept=mode == "first_come")
            if counter["got_place"]:
                return Placement("accepted")
            return Placement("waitlisted", counter["queued"], counter["waiting"])


def _admit_walk_in(
    row: SignUp, old: SignUp | None, counters: PlaceCounters, *, over_places: bool
) -> Placement:
    """Give a walk-in a place ahead of the waitlist. Raises ShiftFull."""
    _leave_queue(old, counters)
    place_id = records.counter_id(row["shift_id"], row["role_id"])
    counter = counters.adjust_counts(place_id, taken=1)
    if counter["taken"] <= counter["places"]:
        return Placement("accepted", marks=("walk_in",))
    if not over_places:
        raise rules.ShiftFull(role=row["role"])
    return Placement("accepted", marks=("walk_in", "over_places"))


def _leave_queue(old: SignUp | None, counters: PlaceCounters) -> None:
    """Remove the volunteer's own waitlist entry or application, if any, from the count."""
    if old is not None and old["status"] in ("waitlisted", "applied"):
        old_counter_id = records.counter_id(old["shift_id"], old["role_id"])
        counters.adjust_counts(old_counter_id, **{rules.counter_field(old): -1})


def build_sign_up(
    by: str | None,
    activity: Activity,
    shift: Shift,
    role: Role,
    person: VolunteerReplica,
    old: SignUp | None,
    now: datetime,
    settings: ActivitySettings,
) -> SignUp:
    """Build a sign-up without its status, keeping any attendance from the earlier one.

    ``by`` is the id of the organiser who adds the person, or None if no organiser is involved.

    ``unmet`` lists requirements that the volunteer stops meeting later. ``bound_at`` is when she
    got the place, which starts a grace period for cancelling. ``open`` is a check-in without a
    check-out, and ``intervals`` are the completed attendances.
    """
    carried = _kept_fields(old, is_own=by is None) if old else {}
    if old and old.get("covering"):  # the new sign-up overwrites only the keys that it has
        carried["covering"] = None
    if old and old.get("arrival") and old["status"] not in rules.ACTIVE_STATUSES:
        carried["arrival"] = None
    if presenters := activity.get("code_presenters", {}).get(shift["shift_id"]):
        carried["code_presenters"] = presenters
    reminder = settings.remind_at(shift["start"], activity["withdrawal_minutes"])
    return {
        **carried,
        "_id": id_from(shift["shift_id"], person["_id"]),
        **payloads.fields_from_activity(activity, shift, role, settings.window),
        **payloads.fields_from_volunteer(person),
        "remind_at": reminder if reminder and reminder >= now else None,
        "marks": eligibility.initial_flags(
            shift, person, settings.zone, settings.accompanied_below_age
        ),
        "unmet": [],
        "signed_up_at": now,
        "signed_up_by": by or person["_id"],
        "bound_at": now,
        "reason": None,
        "ended": None,
        "open": old["open"] if old else None,
        "intervals": old["intervals"] if old else [],
    }


def _kept_fields(old: SignUp, *, is_own: bool) -> SignUpChanges:
    """Return the family and form responses for a sign-up that replaces ``old``.

    A volunteer who signs up again answers again. One whom an organiser adds again is not asked, and
    keeps their own responses.
    """
    if old["status"] in rules.ACTIVE_STATUSES:
        return carried_fields(old)
    # After a merge of duplicate profiles, ``old`` may combine the responses of several.
    # ``separate`` splits them by profile id. ``carried_fields({})`` blanks the family's fields.
    own: SignUp = {} if is_own else originals.separate(old).get(old["volunteer_id"], {})
    return {**carried_fields({}), **questions.get_responses(own), "left_course": False}


def carried_fields(source: SignUp) -> SignUpChanges:
    """Return the family and form responses for a sign-up that continues ``source``.

    ``guardian_id`` is on every sign-up of a family, and ``guardian_origin`` is the guardian's
    profile before a merge. ``answered_by`` is the guardian who filled in a child's form, and
    ``own_response_keys`` are the responses that the child changed last. ``children_along`` counts
    children who come without taking a place.
    """
    return {
        "guardian_id": source.get("guardian_id"),
        "guardian_origin": source.get("guardian_origin"),
        "answered_by": source.get("answered_by"),
        "own_response_keys": source.get("own_response_keys", []),
        "children_along": source.get("children_along", 0),
        **questions.get_responses(source),
    }
