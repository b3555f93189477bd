"""Take back the organiser's answer to "same person?", so that she is asked again.

The volunteer stays checked in, because either answer lets her in.
"""

from services.activities.core.attendance.domain import listed_places as rules
from services.activities.core.programme.domain.records import counter_id, required
from services.activities.core.sign_ups.domain.intervals import (
    check_not_own_attendance,
    close_interval_early,
    first_check_in_time,
)
from services.activities.core.sign_ups.domain.records import SignUp, SignUpChanges, Takeover
from services.activities.core.sign_ups.domain.rules import add_busy_time
from services.activities.core.sign_ups.operations.transaction import TransactionContext
from services.activities.core.sign_ups.store.changes import Change


def take_back_answer(row: SignUp, by: str, transaction: TransactionContext) -> SignUp | None:
    """Return her sign-up without the answer, or None if it is too late for that.

    After "Same person", the listed record gets its place and its attendance back.
    Raises OwnAttendance, Changed.
    """
    store = transaction.store
    session = transaction.session
    now = transaction.now
    arrival = required(row["arrival"]).copy()
    is_same = arrival.pop("is_listed_person", False)
    takeover = arrival.pop("takeover", None)
    fields: SignUpChanges = {"arrival": arrival}
    if not is_same:
        return store.sign_ups.apply(Change(row, fields, now), session)
    listed = store.sign_ups.get(takeover["listed_id"], session) if takeover else None
    if not (takeover and listed and rules.can_give_back(row, listed, takeover)):
        return None
    if store.people.require(listed["volunteer_id"], session)["status"] != "active":
        return None
    check_not_own_attendance(by, listed["volunteer_id"])
    _restore_listed(listed, row, takeover, by, transaction)
    fields |= rules.give_back_attendance(row, takeover, by, now)
    first_in_at = first_check_in_time(fields, fields["intervals"])
    return store.sign_ups.apply(Change(row, fields, now).with_first_check_in(first_in_at), session)


def _restore_listed(
    listed: SignUp, row: SignUp, takeover: Takeover, by: str, transaction: TransactionContext
) -> None:
    now = transaction.now
    fields = rules.restore_attendance(listed, row, takeover, by, now)
    if row["status"] == "cancelled":  # it follows the shift, as if it had kept its place
        fields |= {"status": "cancelled", "reason": row["reason"], "ended": row["ended"]}
        if interval := close_interval_early(listed | fields, now, row["reason"]):
            fields |= {"open": None, "intervals": [*fields["intervals"], interval]}
    else:
        fields |= _retake_place(listed, transaction)
    first_in_at = first_check_in_time(fields, fields["intervals"])
    change = Change(listed, fields, now).with_first_check_in(first_in_at)
    transaction.store.sign_ups.apply(change, transaction.session)


def _retake_place(listed: SignUp, transaction: TransactionContext) -> SignUpChanges:
    """Count the record's place again, even if the shift has filled up since."""
    store = transaction.store
    session = transaction.session
    fields: SignUpChanges = {"status": "accepted", "reason": None, "ended": None}
    place_id = counter_id(listed["shift_id"], listed["role_id"])
    if not store.places.take(place_id, session):
        store.places.adjust_counts(place_id, session, taken=1)
        fields["marks"] = [*dict.fromkeys([*listed["marks"], "over_places"])]
    busy = store.people.require(listed["volunteer_id"], session)["busy"]
    busy = add_busy_time(busy, listed, transaction.now)
    store.people.set_busy(listed["volunteer_id"], busy, session)
    return fields
