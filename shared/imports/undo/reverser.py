"""The interface with which a service undoes one kind of change made by an import.

steps.py calls ``judge`` to learn which changes must stay, and ``revert`` for the rest. Someone may
begin to refer to a record while it is being removed, as by signing up an imported volunteer. So
``judge_again`` checks once more, and ``bring_back`` restores such a record. ``finish`` comes last.
Of these methods, a preview calls only ``judge``.
"""

from abc import ABC, abstractmethod
from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import datetime
from typing import NamedTuple

from pymongo.client_session import ClientSession

from shared.fields import Words
from shared.impacts.domain import Impact
from shared.imports.store.changes import RecordChange, find_changes, of_job
from shared.security.auth import Identity
from shared.storage.mongo import Db, Document
from shared.storage.outbox import OutboxEntry

Changes = Sequence[RecordChange]


class Label(NamedTuple):
    """A record's name in a list, and the page that shows it."""

    text: str
    href: str = ""


@dataclass(frozen=True, slots=True)
class Undoing:
    """One transaction of a preview or an undo, on behalf of ``by``."""

    job: Document
    by: Identity
    reason: str
    at: datetime
    database: Db
    session: ClientSession
    events: list[OutboxEntry] = field(default_factory=list)
    """Events to publish for deleted records, which have no outbox left."""

    def find(self, kind: str, *filters: Document) -> list[RecordChange]:
        own = of_job(self.job["_id"], kind)
        return find_changes(self.database, own, *filters, session=self.session)

    def list_going(self, kind: str, *filters: Document) -> list[RecordChange]:
        """List the changes that are to be undone and are not yet. A preview counts them as done."""
        return self.find(kind, {"outcome": "going", "undo_id": self.job["undo"]["id"]}, *filters)


class Reverser(ABC):
    """The undo of one ``kind`` of change. An importer lists them with dependent records first."""

    kind: str
    title: Words
    """A heading for its count, such as "Volunteers added"."""
    effect: Words
    """A sentence on what the undo does to these records."""
    is_shared = False
    """Whether other services are asked about the records. ``kind`` is then in ``uses.ASKED``."""
    batch_size = 100
    shows_reason = False
    """Whether volunteers see the reason for the undo."""
    has_extent = False
    """Whether ``word_extent`` takes the place of a count of its changes."""

    @abstractmethod
    def judge(self, changes: Changes, undoing: Undoing) -> list[str | None]:
        """Return for each change a key of REASONS, GONE, or None to undo it. Write nothing."""

    @abstractmethod
    def revert(self, changes: Changes, undoing: Undoing) -> None:
        """Undo the changes. Set a change's ``revision`` to have its use checked once more."""

    @abstractmethod
    def label(self, changes: Changes, by: Identity) -> list[Label | None]:
        """Name each record, or give None for one that the caller may not see."""

    def word_extent(self, job: Document) -> Words | None:
        """Word the extent of a change that covers many records, such as the hours of 14 people."""
        return None

    def measure(self, job: Document, session: ClientSession | None = None) -> Impact:
        """Return what a change with an extent would take now, which a preview does not fix."""
        return Impact()

    def judge_again(self, changes: Changes, undoing: Undoing) -> list[str | None]:
        """Return the reason for each removed record that this service used at the same moment."""
        return [None] * len(changes)

    def bring_back(self, change: RecordChange, undoing: Undoing) -> None:  # noqa: B027  optional
        """Restore a removed record. A reverser that sets a ``revision`` must implement this."""

    def finish(self, job: Document, record_ids: Sequence[str]) -> None:  # noqa: B027  optional
        """Clean up after the records that stay removed. It must be safe to rerun."""


def list_record_ids(changes: Changes) -> list[str]:
    return [*dict.fromkeys(change["record_id"] for change in changes)]
