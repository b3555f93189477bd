"""A change to a sign-up, from which its revision and its events are derived.

Callers say what changes and whether the volunteer gets a message. Whether the change is published
is not theirs to decide: it follows from comparing the sign-up before and after.

For example, a new ``status`` raises the revision and publishes an event even without a notice,
whereas new ``answers`` do neither. A *copy* is what a consumer of these events stores.

In the same way, any change that gives a place to a volunteer who waits at the door also counts her
attendance; see sign_ups/domain/arrivals.py.
"""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime
from functools import cached_property
from typing import cast

from services.activities.core.replicas.domain import VolunteerReplica
from services.activities.core.sign_ups.domain.arrivals import arrival_state, count_for_own_place
from services.activities.core.sign_ups.domain.attendance_payloads import (
    attendance_data,
    get_device_data,
)
from services.activities.core.sign_ups.domain.intervals import with_closed_interval, with_latest_end
from services.activities.core.sign_ups.domain.payloads import reference_data, sign_up_data
from services.activities.core.sign_ups.domain.records import (
    BACK_ENTRY,
    Interval,
    SignUp,
    SignUpChanges,
)
from shared.contracts.activities import AttendanceReassigned, AttendanceRecorded
from shared.contracts.activities_sign_ups import STATED_STATUSES, SignUpChanged, SignUpFact
from shared.storage.outbox import OutboxEntry, outbox_entry

PUBLISHED_FIELDS = (
    *("status", "reason", "role_id", "role", "start", "end"),
    *("activity_title", "address", "organisation_id"),
)
"""The fields that webhooks and calendars depend on."""
# SignUpChanged has ``same_place`` set if none of these changed. A venue is not meant.
_PLACE_FIELDS = frozenset({"status", "role_id", "organisation_id"})


@dataclass(frozen=True, slots=True)
class Notice:
    """A message to the volunteer: its event type, and data beyond the sign-up's own."""

    contract: type[SignUpFact]
    extra: Mapping[str, object] = field(default_factory=dict)


@dataclass(frozen=True)
class Change:
    """New values for ``fields`` of a sign-up, which was read as ``row``."""

    row: SignUp
    fields: SignUpChanges
    at: datetime
    notice: Notice | None = None
    closed_interval: Interval | None = None  # is added, and ends any open check-in
    revised_interval: Interval | None = None  # replaces the one with its id
    open_until: datetime | None = None  # caps the automatic check-out of the open check-in
    unset: tuple[str, ...] = ()
    source: SignUp | None = None  # the sign-up from which a merge brings attendance

    def __post_init__(self) -> None:
        if self.fields.get("status") != "accepted" or self.closed_interval:
            return
        had_place = self.row.get("status") in ("accepted", "no_show") or self.row.get("voided")
        placed = self.row | self.fields
        if not had_place and arrival_state(placed) == "waiting":
            # The class is frozen.
            object.__setattr__(self, "fields", self.fields | count_for_own_place(placed, self.at))

    @property
    def is_new(self) -> bool:
        """Whether ``row`` comes from ``blank_sign_up``, which has no status."""
        return "status" not in self.row

    def with_first_check_in(self, moment: datetime | None) -> "Change":
        """Also set ``first_in_at``, or remove it if ``moment`` is None.

        A check-in updates the field with MongoDB's ``$min``. Null sorts before every date, so a
        stored null would never be replaced.
        """
        if moment:
            return replace(self, fields={**self.fields, "first_in_at": moment})
        return replace(self, unset=(*self.unset, "first_in_at"))

    @cached_property
    def changed_names(self) -> list[str]:
        row = self.row
        fields = self.fields
        return [key for key in PUBLISHED_FIELDS if fields.get(key, row.get(key)) != row.get(key)]

    @cached_property
    def after(self) -> SignUp:
        """The sign-up as it will be stored."""
        kept = {name: value for name, value in self.row.items() if name not in self.unset}
        after = cast(SignUp, kept) | self.fields
        after["revision"] = self.row["revision"] + bool(self.notice or self.changed_names)
        if self.open_until and after["open"]:
            after["open"] = with_latest_end(after["open"], self.open_until)
        if self.closed_interval:
            after = with_closed_interval(after, self.closed_interval)
        if revised := self.revised_interval:
            after["intervals"] = [
                revised if interval["attendance_id"] == revised["attendance_id"] else interval
                for interval in after["intervals"]
            ]
        return after

    def build_events(self) -> list[OutboxEntry]:
        return [*self._sign_up_events(), *self._attendance_events()]

    def _sign_up_events(self) -> Iterator[OutboxEntry]:
        """Yield the notice, and SignUpChanged unless the notice says all that a copy needs."""
        after = self.after
        names = self.changed_names
        has_left = "organisation_id" in names and not self.is_new
        previous = {"previous_organisation_path": self.row["organisation_path"]} if has_left else {}
        is_place_changed = not _PLACE_FIELDS.isdisjoint(names)
        if notice := self.notice:
            data = sign_up_data(after, **notice.extra, **previous)
            # The status that this type of event implies, such as "accepted", if it implies one.
            stated = STATED_STATUSES.get(notice.contract.type)
            if stated and stated != after["status"]:
                data["status"] = after["status"]
            yield outbox_entry(notice.contract, after["_id"], data, at=self.at)
            if stated or not is_place_changed:
                return
        if names:
            state = {"status": after["status"], "revision": after["revision"]}
            data = {**reference_data(after), **state, **previous}
            data["same_place"] = not is_place_changed
            yield outbox_entry(SignUpChanged, after["_id"], data, at=self.at)

    def _attendance_events(self) -> Iterator[OutboxEntry]:
        """Yield an event for each new, revised or reassigned interval."""
        after = self.after
        source = self.source or self.row
        # Revisions by attendance id before the change: on this sign-up, and on the one from which a
        # merge brings attendance. Without a merge the two are the same.
        own = _revisions(self.row)
        brought = _revisions(source)
        for interval in after["intervals"]:
            key = interval["attendance_id"]
            revision = interval["revision"]
            # The hours service publishes back-entries.
            if own.get(key) == revision or interval["checked_in_by"] == BACK_ENTRY:
                continue
            if brought.get(key) != revision:
                yield attendance_event({**after, "open": source["open"]}, interval, self.at)
                continue
            # A merge of profiles, or its undo, moved the interval here unchanged.
            state = {"attendance_id": key, "void": interval["void"], "revision": revision}
            data = {**reference_data(after), **state, "reassignments": after["reassignments"][key]}
            yield outbox_entry(AttendanceReassigned, after["_id"], data, at=self.at)


def _revisions(row: SignUp) -> dict[str, int]:
    return {interval["attendance_id"]: interval["revision"] for interval in row["intervals"]}


def blank_sign_up(sign_up_id: str, person: VolunteerReplica) -> SignUp:
    """Return the ``row`` of a change that creates a sign-up.

    Its id may have been in use before a merge, and copies remember that revision.
    """
    revision = person.get("deleted_sign_up_revision", 0)
    return {"_id": sign_up_id, "revision": revision, "open": None, "intervals": []}


def attendance_event(row: SignUp, interval: Interval, at: datetime) -> OutboxEntry:
    """Build an interval's event, with the evidence of ``row``'s open check-in if it closes that."""
    data = attendance_data(row, interval)
    opened = row["open"]
    if opened and opened["attendance_id"] == interval["attendance_id"]:
        data |= get_device_data(opened)
    return outbox_entry(AttendanceRecorded, row["_id"], data, at=at)
