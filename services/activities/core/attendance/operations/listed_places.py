"""Find the listed record of somebody at the door, and apply the organiser's answer about it.

The answer concerns one shift. The two profiles are merged only by the rule for listed records; see
day/operations/pairs.py.
"""

from collections.abc import Sequence
from datetime import timedelta

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.attendance.domain import listed_places as rules
from services.activities.core.attendance.operations.arrivals import void_attendance
from services.activities.core.attendance.operations.listed_place_undo import take_back_answer
from services.activities.core.programme.domain.records import counter_id, required
from services.activities.core.programme.operations import organiser_attribution
from services.activities.core.sign_ups.domain.arrivals import decision_state
from services.activities.core.sign_ups.domain.intervals import check_not_own_attendance
from services.activities.core.sign_ups.domain.records import Arrival, SignUp, SignUpChanges
from services.activities.core.sign_ups.domain.terminations import Termination
from services.activities.core.sign_ups.operations.arrivals import admit_arrival
from services.activities.core.sign_ups.operations.decisions import record_decision
from services.activities.core.sign_ups.operations.transaction import TransactionContext
from services.activities.core.sign_ups.operations.waitlist import promote_next
from services.activities.core.sign_ups.operations.whereabouts import get_managed_sign_up
from services.activities.core.sign_ups.operations.withdrawal import end_sign_up, release_one
from services.activities.core.sign_ups.store.absences import absence_notice
from services.activities.core.sign_ups.store.changes import Change
from shared.ids import id_from
from shared.language import stored_texts
from shared.security.auth import Identity


def find_listed_matches(
    rows: Sequence[SignUp], context: Context, session: ClientSession | None = None
) -> dict[str, SignUp]:
    """Map the id of each sign-up that needs an answer to the sign-up of its listed record."""
    recent_end = context.clock() - timedelta(hours=context.settings.offline_hours)
    candidates = [
        row for row in rows if rules.can_be_matched(row, is_recent=row["end"] >= recent_end)
    ]
    if not candidates:
        return {}
    phones = {required(row["phone"]) for row in candidates}
    records = context.store.people.find_unclaimed_by_phone(phones, session)
    id_pairs = [
        (row["_id"], id_from(row["shift_id"], record["_id"]))
        for row in candidates
        for record in records.get(required(row["phone"]), ())
        if rules.is_match(row, record)
    ]
    if not id_pairs:
        return {}
    listed = context.store.sign_ups.get_many((listed_id for _, listed_id in id_pairs), session)
    return {
        own_id: listed[listed_id]
        for own_id, listed_id in id_pairs
        if listed_id in listed and rules.has_place(listed[listed_id])
    }


def answer_listed_match(
    sign_up_id: str, by: Identity, *, is_same: bool | None, context: Context
) -> SignUp:
    """Let the volunteer in, either in the listed record's place or beside it.

    Repeating an answer changes nothing, and None takes it back. Raises NoSuchSignUp, OutOfScope,
    OwnAttendance, NoListedMatch, CannotUndoMatch, EnteredAfterwards, Changed and the errors of
    ``admit_arrival``.
    """
    store = context.store

    def work(session: ClientSession) -> SignUp:
        now = context.clock()
        transaction = TransactionContext(store, context.settings, now, session)
        row, activity = get_managed_sign_up(sign_up_id, by, context, session)
        check_not_own_attendance(by.volunteer_id, row["volunteer_id"])
        if decision_state(row) == "joined" and _get_answer(row) == is_same:
            return row
        if is_same is None:
            return _undo_answer(row, by, transaction)
        listed = find_listed_matches([row], context, session).get(row["_id"])
        if listed is None:
            raise rules.NoListedMatch()
        if is_same:  # first, so that she takes the freed place and does not exceed the limit
            _release_listed(listed, by, transaction)
        if decision_state(row) == "waiting":
            row = admit_arrival(row, activity, by, transaction, context)
            record_decision([row], "accepted", by, transaction)
        arrival: Arrival = {**required(row["arrival"]), "is_listed_person": is_same}
        fields: SignUpChanges = {"arrival": arrival}
        if is_same:
            attendance, takeover = rules.take_over_attendance(row, listed, by.volunteer_id, now)
            fields |= attendance
            arrival["takeover"] = takeover
        if is_same and listed["status"] != "cancelled":
            promote_next(counter_id(listed["shift_id"], listed["role_id"]), transaction)
        return store.sign_ups.apply(Change(row, fields, now), session)

    return store.transaction(work)


def _undo_answer(row: SignUp, by: Identity, transaction: TransactionContext) -> SignUp:
    """Allow it for as long as the question is asked. Otherwise both would keep their hours."""
    if decision_state(row) != "joined":
        raise rules.NoListedMatch()
    deadline = row["end"] + timedelta(hours=transaction.settings.offline_hours)
    if transaction.now > deadline:
        raise rules.CannotUndoMatch()
    undone = take_back_answer(row, by.volunteer_id, transaction)
    if undone is None:
        raise rules.CannotUndoMatch()
    return undone


def _get_answer(row: SignUp) -> bool | None:
    return required(row["arrival"]).get("is_listed_person")


def _release_listed(listed: SignUp, by: Identity, transaction: TransactionContext) -> None:
    """Take the listed record off the shift, leaving it neither attendance nor an absence."""
    sign_ups = transaction.store.sign_ups
    now = transaction.now
    reason = stored_texts.CAME_WITH_ACCOUNT
    if listed["status"] == "no_show":
        notice = absence_notice(listed, "accepted", reason)
        unset = ("is_absence_inferred", "absence_notice_at", "is_absence_published")
        change = Change(listed, {"status": "accepted"}, now, notice, unset=unset)
        listed = sign_ups.apply(change, transaction.session)
    listed = sign_ups.apply(void_attendance(listed, by, now, reason), transaction.session)
    name = organiser_attribution(by.volunteer_id, transaction.store).get("done_by_name")
    # No message is sent: the record's phone would be told that her place is cancelled.
    termination = Termination("withdrawn", "organiser", reason, name)
    if listed["status"] == "cancelled":  # the cancellation has freed its place
        sign_ups.apply(end_sign_up(listed, termination, now, lessons=0), transaction.session)
    else:
        release_one(listed, termination, lessons=0, transaction=transaction)
