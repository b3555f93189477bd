"""Give applicants their places: check each sign-up again, take the place and notify her.

decisions.py authorises the organiser and chooses the sign-ups.
"""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from typing import Any

from services.activities.context import Context
from services.activities.core.programme.domain import courses, records
from services.activities.core.programme.domain.lifecycle import find_shift
from services.activities.core.programme.domain.records import Activity
from services.activities.core.sign_ups.domain import (
    eligibility,
    enrolment,
    families,
    rules,
    stand_ins,
)
from services.activities.core.sign_ups.domain.payloads import fields_from_activity
from services.activities.core.sign_ups.domain.records import SignUp, SignUpChanges
from services.activities.core.sign_ups.domain.terminations import was_removed
from services.activities.core.sign_ups.operations.guardians import require_guardian
from services.activities.core.sign_ups.operations.handovers import find_giver, hand_over
from services.activities.core.sign_ups.operations.requirements import load_requirements
from services.activities.core.sign_ups.operations.transaction import TransactionContext
from services.activities.core.sign_ups.operations.waitlist import placement_notice
from services.activities.core.sign_ups.operations.whereabouts import reserve_time
from services.activities.core.sign_ups.store.bookings import Bookings
from services.activities.core.sign_ups.store.changes import Change
from shared.contracts.activities_sign_ups import SignUpAccepted
from shared.refusal import Changed, Refusal
from shared.security.auth import Identity


@dataclass(frozen=True, slots=True)
class Applications:
    """The applications to one activity that an organiser accepts in one transaction."""

    activity: Activity
    by: Identity
    transaction: TransactionContext
    context: Context

    def accept_relatives(self, relatives: Sequence[SignUp], family_ids: Collection[str]) -> None:
        """Accept the rest of an applicant's family. Raises ShiftFull, MemberRefused."""
        for member in relatives:
            try:
                rules.check_application(member)
                self.accept(member, lessons=1, together=family_ids)
            except (Changed, rules.ShiftFull):
                raise
            except Refusal as refusal:
                raise families.MemberRefused.because(member["name"], refusal) from refusal

    def accept_other_lessons(self, row: SignUp, others: Sequence[SignUp]) -> int:
        """Return how many were accepted. Raise a lesson's refusal if too few are left to pass."""
        refusals = []
        for other in others:
            try:
                self.accept(other, lessons=0)
            except Changed:
                raise
            except Refusal as refusal:  # this lesson stays an application
                refusals.append(refusal)
        if refusals and not self._has_enough_lessons(row):
            raise refusals[0]
        return len(others) - len(refusals)

    def _has_enough_lessons(self, row: SignUp) -> bool:
        """Return whether the learner can pass the course once ``row`` is accepted too."""
        terms = courses.get_course_terms(self.activity)
        if not terms:
            return True
        rows = self.transaction.store.sign_ups.list_for_course(
            self.activity["_id"], [row["volunteer_id"]], self.transaction.session
        )
        needed = enrolment.required_lesson_count(terms, len(courses.lessons(self.activity)))
        return enrolment.count_accepted_lessons(rows) + 1 >= needed

    def accept(self, row: SignUp, *, lessons: int, together: Collection[str] = ()) -> SignUp:
        """Accept one sign-up. Its notification covers ``lessons`` lessons; 0 sends none.

        ``lessons`` is 1 for a shift that is no part of a course. A lesson's refusal is caught
        without ending the transaction, so its checks must come before its writes.
        """
        activity = self.activity
        transaction = self.transaction
        store = transaction.store
        session = transaction.session
        now = transaction.now
        shift = find_shift(activity, row["shift_id"])
        eligibility.check_shift_active(activity, shift)
        eligibility.check_not_started(shift, now)
        person = store.people.require(row["volunteer_id"], session)
        missed = _missed_edits(row, activity, transaction)
        load_requirements(activity, transaction).check(person, row | missed)
        stand_in = _relieve_giver(row, activity, transaction)
        guardian = require_guardian(row, "accepted", Bookings(store, session), together)
        busy = reserve_time(person["busy"], row | missed, self.by, self.context)
        place_id = records.counter_id(row["shift_id"], row["role_id"])
        decrement = {"applied": -1} if row["status"] == "applied" else {}
        if not store.places.take(place_id, session, **decrement):
            raise rules.ShiftFull(role=row["role"])
        store.people.set_busy(person["_id"], busy, session)
        fields: SignUpChanges = {
            **missed,
            **guardian,
            **stand_in,
            "status": "accepted",
            # From now she has a grace period to cancel, even if the deadline has passed.
            "bound_at": now,
            "reason": None,
            "ended": None,
            # The requirements were checked above, so none is unmet.
            "unmet": [],
        }
        extra: dict[str, Any] = {"restored": True} if row["status"] == "declined" else {}
        extra |= {"lessons": lessons} if lessons > 1 else {}
        notice = placement_notice(
            SignUpAccepted, row | fields, activity, transaction.settings, **extra
        )
        return store.sign_ups.apply(Change(row, fields, now, notice if lessons else None), session)


def _missed_edits(
    row: SignUp, activity: Activity, transaction: TransactionContext
) -> SignUpChanges:
    """Return the activity's present details for a declined sign-up, which edits have skipped."""
    shift = find_shift(activity, row["shift_id"])
    settings = transaction.settings
    role = next((role for role in shift["roles"] if role["role_id"] == row["role_id"]), None)
    if row["status"] != "declined" or role is None:
        return {}
    reminder = settings.remind_at(shift["start"], activity["withdrawal_minutes"])
    return fields_from_activity(activity, shift, role, settings.window) | {"remind_at": reminder}


def _relieve_giver(
    row: SignUp, activity: Activity, transaction: TransactionContext
) -> SignUpChanges:
    """Free the place that a stand-in applied for, and return the changes to her sign-up.

    If the offer has closed, the application is an ordinary one.
    """
    offer_id = stand_ins.get_offer_id(row)
    if offer_id is None or was_removed(row):
        return {}
    if giver := find_giver(activity["_id"], offer_id, transaction):
        hand_over(giver, activity, transaction)
        return {}
    flags = [flag for flag in row["marks"] if flag != stand_ins.STAND_IN]
    return {"marks": flags, "covering": None}
