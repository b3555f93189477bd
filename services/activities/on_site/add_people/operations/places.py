"""Give places to a group of a list's people, whose reads and writes are shared.

Each line sees the places that the earlier ones took, and a refused line leaves nothing behind.
A preview makes the same decisions without a session, and never flushes them.
"""

from collections import Counter
from collections.abc import Collection, Sequence
from dataclasses import replace
from datetime import datetime

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.attendance.domain.check_in_rules import check_in_refusal
from services.activities.core.attendance.operations.proofs import get_check_in_rules
from services.activities.core.programme.domain.records import Shift
from services.activities.core.sign_ups.domain.intervals import (
    check_can_still_check_out,
    check_not_own_attendance,
)
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.operations.sign_up import book
from services.activities.core.sign_ups.operations.sign_up_request import SignUpRequest
from services.activities.core.sign_ups.store.bookings import Bookings
from shared.ids import id_from
from shared.storage.mongo import Document


class PlaceGiver:
    """The places of one transaction or preview.

    ``shifts`` are the list's shift, and then the other lessons that a place on it brings.
    ``unsaved_ids`` are the people who may not be stored yet. ``attribution`` names the organiser.
    """

    def __init__(
        self,
        shifts: Sequence[Shift],
        volunteer_ids: Sequence[str],
        unsaved_ids: Collection[str],
        attribution: dict[str, str],
        context: Context,
        session: ClientSession | None,
    ) -> None:
        self._shift_id = shifts[0]["shift_id"]
        self._volunteer_ids = volunteer_ids
        self._unsaved_ids = unsaved_ids
        self._attribution = attribution
        self._context = context
        self._session = session
        self._check_ins: dict[str, Counter[str]] = {}  # by day and person
        self.bookings = Bookings(context.store, session, defers_locks=True)
        self.bookings.preload([shift["shift_id"] for shift in shifts], volunteer_ids)
        self.bookings.preload_clashes(shifts, volunteer_ids)

    def get_sign_up(self, person: Document) -> SignUp | None:
        """Return her sign-up for the shift, which an earlier line may have made."""
        return self.bookings.get_sign_up(id_from(self._shift_id, person["_id"]))

    def give_place(
        self,
        person: Document,
        request: SignUpRequest,
        came_at: datetime | None,
        left_at: datetime | None = None,
    ) -> None:
        """Sign the person up, unless the sign-up or a check-in at ``came_at`` would be refused."""
        if request.organiser:
            check_not_own_attendance(request.organiser.volunteer_id, person["_id"])
        if person["_id"] in self._unsaved_ids:
            self.bookings.add_person(person)
        with self.bookings.savepoint():
            attributed = replace(request, attribution=self._attribution)
            row = book(attributed, self._context, self.bookings)
            if came_at:
                self.check_attendance(row, came_at, left_at)

    def check_attendance(
        self, row: SignUp, came_at: datetime, left_at: datetime | None = None
    ) -> None:
        """Raise the refusal that a check-in, or the check-out after it, would meet."""
        rules = get_check_in_rules(self._context.settings)
        day = rules.day(came_at)
        if day not in self._check_ins:  # saving her place takes the lock that keeps this true
            self._check_ins[day] = self._context.store.attendance.count_check_ins(
                row["activity_id"], self._volunteer_ids, day, self._session
            )
        pairs = self._check_ins[day][row["volunteer_id"]]
        if refusal := check_in_refusal(row, came_at, rules, pairs=pairs):
            raise refusal
        if left_at:
            check_can_still_check_out(row, left_at)
