"""A unit of work for sign-ups: reads are cached and writes are buffered until ``flush``.

Any number of sign-ups for one shift therefore take the same round trips. The buffered writes to the
counters and the people still lock them, so the transaction conflicts with any concurrent change.
A preview has no session, and never flushes.
"""

from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from datetime import date
from typing import TYPE_CHECKING, cast

from pymongo.client_session import ClientSession

from services.activities.core.programme.domain.records import Activity, Shift, required
from services.activities.core.programme.store.places import PlaceCounters
from services.activities.core.replicas.domain import BusyTime, VolunteerReplica
from services.activities.core.shared_texts.store.filters import clean_clash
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
from shared.storage.mongo import Document
from shared.storage.repeats import command_id_field

if TYPE_CHECKING:
    from services.activities.store import Store


class Bookings:
    """The people, counters and sign-ups of one transaction, including its unsaved changes.

    A caller that saves only through ``flush`` may leave the people's locks to it: ``defers_locks``.
    """

    def __init__(
        self, store: "Store", session: ClientSession | None, *, defers_locks: bool = False
    ) -> None:
        self._defers_locks = defers_locks
        self._store = store
        self._session = session
        self.counters = PlaceCounters(store.places, session)
        self._activities: dict[str, Activity | None] = {}
        self._people: dict[str, VolunteerReplica | None] = {}
        self._added: dict[str, VolunteerReplica] = {}
        self._sign_ups: dict[str, SignUp | None] = {}
        self._busy: dict[str, list[BusyTime]] = {}
        self._clash_titles: dict[str, str] = {}  # by shift
        self._writes: list[SignUpWrite] = []
        self._acceptances: list[Acceptance] = []

    @property
    def has_changes(self) -> bool:
        return bool(self._writes)

    def preload(self, shift_ids: Sequence[str], volunteer_ids: Sequence[str]) -> None:
        """Read these people, their guardians, and the sign-ups of all of them for these shifts."""
        guardian_ids = [
            key for row in self._list_people(volunteer_ids) for key in row.get("guardian_ids", ())
        ]
        self._list_people(guardian_ids)
        ids = [*volunteer_ids, *guardian_ids]
        self.list_sign_ups([id_from(shift_id, key) for shift_id in shift_ids for key in ids])

    def preload_clashes(self, shifts: Sequence[Shift], volunteer_ids: Sequence[str]) -> None:
        """Read the sign-ups that keep these people busy during these shifts."""
        clashing_ids = [
            entry["sign_up_id"]
            for person in self._list_people(volunteer_ids)
            for entry in person["busy"]
            if any(row["start"] < entry["end"] and entry["start"] < row["end"] for row in shifts)
        ]
        self.list_sign_ups(clashing_ids)

    def _list_people(self, volunteer_ids: Sequence[str]) -> list[VolunteerReplica]:
        unread = {key for key in volunteer_ids if key not in self._people}
        people = self._store.people.get_many(unread, self._session)
        self._people |= {key: people.get(key) for key in unread}
        return [person for key in volunteer_ids if (person := self._people[key])]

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

    def add_person(self, state: Document) -> None:
        """Add somebody unless she is stored. ``flush`` stores her only if she gets a sign-up."""
        key = state["volunteer_id"]
        if self.get_person(key) is None:
            self._added[key] = self._store.people.build_provisional(state)
            self._people[key] = self._added[key]

    def list_added_people(self) -> list[Document]:
        """Return the people whom ``flush`` stores for the first time."""
        return [
            {**person, "busy": self._busy[key]}
            for key, person in self._added.items()
            if key in self._busy
        ]

    def get_sign_up(self, sign_up_id: str) -> SignUp | None:
        return next(iter(self.list_sign_ups([sign_up_id])), None)

    def list_sign_ups(self, sign_up_ids: Sequence[str]) -> list[SignUp]:
        """Return the existing sign-ups with these ids, in the order given."""
        if unread := [key for key in sign_up_ids if key not in self._sign_ups]:
            rows = self._store.sign_ups.get_many(unread, self._session)
            self._sign_ups |= {key: rows.get(key) for key in unread}
        return [row for key in sign_up_ids if (row := self._sign_ups[key])]

    def clean_clash(self, clash: BusyTime, today: date) -> BusyTime:
        """Return a clashing shift with its title as a volunteer may read it."""
        shift_id = clash["shift_id"]
        if shift_id not in self._clash_titles:
            self._clash_titles[shift_id] = clean_clash(clash, self._store.database, today)["title"]
        return {**clash, "title": self._clash_titles[shift_id]}

    def set_busy(self, volunteer_id: str, busy: Iterable[BusyTime]) -> None:
        """Replace the busy times. This takes the person's lock even if they are unchanged."""
        self._busy[volunteer_id] = list(busy)

    def lock_person(self, volunteer_id: str) -> None:
        """Take the person's lock, at once unless that is left to ``flush``."""
        if not self._defers_locks:
            self._store.people.lock(volunteer_id, required(self._session))
        elif person := self.get_person(volunteer_id):
            self.set_busy(volunteer_id, person["busy"])

    def save(self, row: SignUp, old: SignUp | None, notice: Notice | None) -> SignUp:
        """Insert the sign-up, or overwrite the earlier one, and return it."""
        before = old or blank_sign_up(row["_id"], required(self.get_person(row["volunteer_id"])))
        change = Change(before, row, row["signed_up_at"], notice)
        if self._session is not None:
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
        session = required(self._session)
        self._store.people.insert_many(self.list_added_people(), session)
        busy_times = {key: busy for key, busy in self._busy.items() if key not in self._added}
        self._store.people.set_busy_many(busy_times, session)
        self.counters.flush()
        self._store.agreements.add(self._acceptances, session)
        if self._store.sign_ups.write(self._writes, session) < len(self._writes):
            raise Changed()
