"""A unit of work for sign-ups: reads are cached and writes are buffered until ``flush``.

Any number of sign-ups for one shift therefore take the same round trips. The buffered writes to the
counters and the people still lock them, so the transaction conflicts with any concurrent change.
"""

from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from typing import TYPE_CHECKING, cast

from pymongo.client_session import ClientSession

from services.activities.core.programme.domain.records import Activity, required
from services.activities.core.programme.store.places import PlaceCounters
from services.activities.core.replicas.domain import BusyTime, VolunteerReplica
from services.activities.core.sign_ups.domain.agreements import Acceptance
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.store.changes import (
    Change,
    Notice,
    blank_sign_up,
)
from services.activities.core.sign_ups.store.writer import SignUpWrite, build_write
from shared.ids import id_from
from shared.refusal import Changed
from shared.storage.repeats import command_id_field

if TYPE_CHECKING:
    from services.activities.store import Store


class Bookings:
    """The people, counters and sign-ups of one transaction, including its unsaved changes."""

    def __init__(self, store: "Store", session: ClientSession) -> None:
        self._store = store
        self._session = session
        self.counters = PlaceCounters(store.places, session)
        self._activities: dict[str, Activity | None] = {}
        self._people: dict[str, VolunteerReplica | None] = {}
        self._sign_ups: dict[str, SignUp | None] = {}
        self._busy: dict[str, list[BusyTime]] = {}
        self._writes: list[SignUpWrite] = []
        self._acceptances: list[Acceptance] = []

    def preload(self, shift_id: str, volunteer_ids: Sequence[str]) -> None:
        """Read these people and their sign-ups for the shift, in two round trips."""
        people = self._store.people.get_many(volunteer_ids, self._session)
        self._people = {key: people.get(key) for key in volunteer_ids} | self._people
        self.list_sign_ups([id_from(shift_id, key) for key in volunteer_ids])

    def get_activity(self, shift_id: str) -> Activity | None:
        if shift_id not in self._activities:
            activity = self._store.activities.get_by_shift(shift_id, self._session)
            self._activities[shift_id] = activity
        return self._activities[shift_id]

    def get_person(self, volunteer_id: str) -> VolunteerReplica | None:
        if volunteer_id not in self._people:
            self._people[volunteer_id] = self._store.people.get(volunteer_id, self._session)
        person = self._people[volunteer_id]
        if person and volunteer_id in self._busy:
            return {**person, "busy": self._busy[volunteer_id]}
        return person

    def get_sign_up(self, sign_up_id: str) -> SignUp | None:
        return next(iter(self.list_sign_ups([sign_up_id])), None)

    def list_sign_ups(self, sign_up_ids: Sequence[str]) -> list[SignUp]:
        """Return the existing sign-ups with these ids, in the order given."""
        if unread := [key for key in sign_up_ids if key not in self._sign_ups]:
            rows = self._store.sign_ups.get_many(unread, self._session)
            self._sign_ups |= {key: rows.get(key) for key in unread}
        return [row for key in sign_up_ids if (row := self._sign_ups[key])]

    def set_busy(self, volunteer_id: str, busy: Iterable[BusyTime]) -> None:
        """Replace the busy times. This takes the person's lock even if they are unchanged."""
        self._busy[volunteer_id] = list(busy)

    def lock_person(self, volunteer_id: str) -> None:
        """Take the person's lock at once, without waiting for ``flush``."""
        self._store.people.lock(volunteer_id, self._session)

    def save(self, row: SignUp, old: SignUp | None, notice: Notice | None) -> SignUp:
        """Insert the sign-up, or overwrite the earlier one, and return it."""
        before = old or blank_sign_up(row["_id"], required(self.get_person(row["volunteer_id"])))
        change = Change(before, row, row["signed_up_at"], notice)
        self._writes.append(build_write(change))
        self._sign_ups[row["_id"]] = cast(SignUp, {**change.after, **command_id_field()})
        return {**change.fields, "revision": change.after["revision"]}

    def accept(self, acceptance: Acceptance) -> None:
        self._acceptances.append(acceptance)

    @contextmanager
    def savepoint(self) -> Iterator[None]:
        """Discard the block's changes if it raises."""
        before = (
            dict(self.counters.changed),
            dict(self._sign_ups),
            dict(self._busy),
            [*self._writes],
        )
        accepted = len(self._acceptances)
        try:
            yield
        except Exception:
            self.counters.changed, self._sign_ups, self._busy, self._writes = before
            del self._acceptances[accepted:]
            raise

    def flush(self) -> None:
        """Write the changes, as the last use of this object. Raises Changed."""
        self._store.people.set_busy_many(self._busy, self._session)
        self.counters.flush()
        self._store.agreements.add(self._acceptances, self._session)
        if self._store.sign_ups.write(self._writes, self._session) < len(self._writes):
            raise Changed()
