"""Find the stored values that a request has changed."""

from collections.abc import Iterator
from datetime import datetime

from shared.contracts.catalogue import SERVICES
from shared.storage.mongo import Document
from tests.simulation.county import County

# Events, logs, locks and counters, which are no records of the office.
_IGNORED_COLLECTIONS = (
    *("events", "leases", "throttles", "sessions", "cache_version", "case_counters"),
    *("trees", "duty_locks"),
)
# A write sets these, whatever it saves. Encrypted values get a new nonce.
_BOOKKEEPING = {
    *("outbox", "revision", "commands", "at", "by", "writes", "summary_request"),
    *("_encrypted", "_digests"),
}
# The meaning of a field that a record lacks until its form is first saved.
_DEFAULTS = {
    "accepts_messages": True,
    "accepts_invitations": True,
    "sign_up_form": {"emergency_contact": "off"},
}


def _normalise(value: object) -> object:
    """Equate empty values with absent ones, and drop the seconds, which no form shows."""
    if isinstance(value, dict):
        value = {key: kept for key, item in value.items() if (kept := _normalise(item)) is not None}
    elif isinstance(value, list):
        value = [_normalise(item) for item in value]
    elif isinstance(value, datetime):
        value = value.replace(second=0, microsecond=0)
    return None if value in ("", [], {}) else value


class ChangeWatch:
    """A copy of all documents, which ``list_changes`` brings up to date."""

    def __init__(self, county: County) -> None:
        self._county = county
        county.bus.note_writes()
        self._copies = {
            f"{service}.{name}": self._read(f"{service}.{name}")
            for service in SERVICES
            for name in county.db.of(service).list_collection_names()
            if name not in _IGNORED_COLLECTIONS
        }

    def _read(self, name: str) -> dict[str, Document]:
        service, _, collection = name.partition(".")
        return {str(row["_id"]): row for row in self._county.db.of(service)[collection].find()}

    def list_changes(self) -> Iterator[str]:
        """Yield each value that is now different or gone."""
        for name in sorted(self._county.bus.note_writes() & self._copies.keys()):
            before = self._copies[name]
            after = self._copies[name] = self._read(name)
            for key, old in before.items():
                new = after.get(key, {})
                for field in (old.keys() | new.keys()) - _BOOKKEEPING if old != new else ():
                    was, now = (
                        _normalise(row.get(field, _DEFAULTS.get(field))) for row in (old, new)
                    )
                    if was != now:
                        yield f"{name}.{field}: {was!r} became {now!r}"
