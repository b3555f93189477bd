"""Work out what a change of activities means for the people signed up for them.

An *effect* is the result for one sign-up: cancelled, changed or restored. It is reduced to a seat
of the impact (shared/impacts/domain.py): person, shift, day and lost minutes.
"""

from collections.abc import Iterable, Sequence
from datetime import timedelta
from typing import NamedTuple

from services.activities.context import Context
from services.activities.core.programme.domain.records import Activity, Role, Shift
from services.activities.core.sign_ups.domain import edit_effects, payloads, rules
from services.activities.core.sign_ups.domain.records import SignUp, SignUpChanges
from services.activities.core.sign_ups.domain.terminations import status_unless_cancelled
from shared.impacts.domain import Impact, Outcome, SeatImpact, order_seats
from shared.people.namesakes import Namesakes
from shared.security.auth import Identity


class Edit(NamedTuple):
    """An activity as it is stored, and as an action leaves it."""

    before: Activity
    after: Activity


class Effect(NamedTuple):
    """A sign-up that an edit concerns, with its activity, shift and fields after the edit.

    ``outcome`` is None if the volunteer has nothing to be told.
    """

    row: SignUp
    outcome: Outcome | None
    activity: Activity
    shift: Shift
    target: SignUpChanges


def list_effects(edits: Sequence[Edit], context: Context) -> list[Effect]:
    """Return the effects on the sign-ups whose shift takes place before or after the edit.

    They follow from the two states of the activity and not from the sign-up's status, which lags
    behind an edit that was made a moment ago.
    """
    by_id = {edit.before["_id"]: edit for edit in edits}
    rows = context.store.sign_up_sync.list_following([*by_id]) if by_id else []
    effects = (_find_effect(row, by_id[row["activity_id"]], context) for row in rows)
    return [effect for effect in effects if effect]


def _find_effect(row: SignUp, edit: Edit, context: Context) -> Effect | None:
    old_place = _find_place(row, edit.before)
    new_place = _find_place(row, edit.after)
    if old_place is None or new_place is None:
        return None
    # A place is (shift, role). A shift is held unless it was cancelled before its end.
    was_held = edit_effects.is_held(edit.before, old_place[0])
    is_held = edit_effects.is_held(edit.after, new_place[0])
    if not (was_held or is_held):
        return None
    # The minutes by which check-in opens before a shift, and check-out closes after it.
    window = context.settings.window
    target = payloads.fields_from_activity(edit.after, *new_place, window)
    outcome: Outcome | None = None
    if not is_held:
        outcome = "cancelled"
    elif not was_held:
        if context.store.people.require(row["volunteer_id"])["status"] != "active":
            return None
        outcome = "restored"
    else:
        # The sign-up's copy of the activity may lag, so bring it up to the state before the edit.
        known = row | payloads.fields_from_activity(edit.before, *old_place, window)
        if edit_effects.changes_to_notify(known, target):
            outcome = "changed"
    return Effect(row, outcome, edit.after, new_place[0], target)


def _find_place(row: SignUp, activity: Activity) -> tuple[Shift, Role] | None:
    for shift in activity["shifts"]:
        for role in shift["roles"]:
            if (shift["shift_id"], role["role_id"]) == (row["shift_id"], row["role_id"]):
                return shift, role
    return None


def list_seats(effects: Iterable[Effect], context: Context) -> list[SeatImpact]:
    """Return the seats of the effects that have an outcome."""
    seats = []
    for effect in effects:
        if effect.outcome is None:
            continue
        row = effect.row
        shift = effect.shift
        minutes = 0
        # Whoever is checked in at a running shift keeps her time up to now.
        is_serving = rules.has_attendance(row) and shift["start"] < context.clock()
        is_lost = effect.outcome == "cancelled" and not is_serving
        if is_lost and status_unless_cancelled(row) == "accepted":
            minutes = (shift["end"] - shift["start"]) // timedelta(minutes=1)
        day = shift["start"].astimezone(context.zone).date()
        seats.append(SeatImpact(day, row["shift_id"], row["volunteer_id"], effect.outcome, minutes))
    return seats


def build_impact(seats: Iterable[SeatImpact], organisation_path: str, context: Context) -> Impact:
    """Add the people's names. Namesakes have their numbers."""
    ordered = order_seats(seats)
    people = context.store.people.get_many({seat.volunteer_id for seat in ordered})
    namesakes = Namesakes(people.values())
    names = {volunteer_id: namesakes.label(person) for volunteer_id, person in people.items()}
    return Impact(ordered, names, organisation_path)


def measure_edits(edits: Sequence[Edit], context: Context) -> Impact:
    """Return the impact of editing or cancelling these activities."""
    seats = list_seats(list_effects(edits, context), context)
    return build_impact(seats, edits[0].before["organisation_path"] if edits else "", context)


def log_names_read(impact: Impact, by: Identity, context: Context) -> None:
    """Log that the caller sees who is affected on which days."""
    if not impact.seats:
        return
    # ``number`` is the caller's volunteer number, ``form`` the output format, and ``whole_phones``
    # the count of unmasked phone numbers shown.
    entry = {
        "number": by.number,
        "scope": impact.organisation_path,
        "filter": {"from": impact.days[0].isoformat(), "to": impact.days[-1].isoformat()},
        "form": "page",
        "rows": len(impact.people),
        "whole_phones": 0,
    }
    context.store.access_log.append(by.volunteer_id, context.clock(), entry)
