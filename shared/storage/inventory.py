"""The declaration of which collections name a person or an organisation.

Each service lists all its collections in ``store/inventory.py``. Data downloads, erasure, profile
merges and organisation moves work from that list, and tests/architecture/test_inventory.py finds
undeclared ones.
"""

from collections.abc import Callable, Hashable, Mapping, Sequence
from dataclasses import KW_ONLY, dataclass, field
from typing import Literal, NamedTuple

from pymongo.client_session import ClientSession

from shared.storage.mongo import Db, Document
from shared.storage.powers import Power

Erasure = Literal["delete", "retain", "pseudonymous"]
OnMove = Literal["rewrite", "lookup", "replicate", "custom", "stay"]


@dataclass(frozen=True, slots=True)
class Same:
    """What makes records of two merged profiles one record, and how it then counts once.

    key   the fields whose values are equal, or a function that returns those values
    kept  "marked"    shared/replicas/merges.py sets ``repeats`` on all but one, which readers skip
          "combined"  the service's own code makes one record, or one amount, of them
          "grouped"   all are stored, and every reader groups them by the key
    """

    key: tuple[str, ...] | Callable[[Document], Hashable]
    kept: Literal["marked", "combined", "grouped"] = "marked"

    def key_of(self, row: Document) -> Hashable:
        return self.key(row) if callable(self.key) else tuple(map(row.get, self.key))


NEVER_SAME = Same(("_id",), "grouped")
"""For records of separate acts, such as two requests or two printed certificates."""


@dataclass(frozen=True, slots=True)
class Personal:
    """A collection of documents about people, with its title in a data download.

    erasure    "delete" the person's documents, "retain" them as part of the service record, or
               leave them "pseudonymous", for totals and audit trails
    owner      dotted paths that hold the person's id, after ``prefix``
    drop       keys to remove from the documents that stay, at any depth
    counts_if  the condition under which a retained document is evidence of service
    hidden     fields to leave out of a download: secrets and other people's data
    describe   rewrites a document for the download of the person with these ids
    exported   False if the documents only repeat what another collection holds
    immutable  True if the documents are signed or hash-chained and must never be edited
    on_merge   when the person is merged into another, "move" the documents (by the first ``owner``,
               a top-level field), leave that to the service's "custom" code, or let them "stay"
    merge_only a filter, if only some of the documents move
    same       what makes two of them one after a merge; required unless they "stay"
    """

    collection: str
    zh: str
    en: str
    erasure: Erasure
    _: KW_ONLY
    owner: tuple[str, ...] = ("volunteer_id",)
    prefix: str = ""
    drop: tuple[str, ...] = ()
    counts_if: Mapping[str, object] = field(default_factory=dict)
    hidden: tuple[str, ...] = ()
    describe: Callable[[Db, Document, Sequence[str]], Document] | None = None
    exported: bool = True
    immutable: bool = False
    on_merge: Literal["move", "custom", "stay"] = "stay"
    merge_only: Document | None = None
    same: Same | None = None

    def __post_init__(self) -> None:
        if self.on_merge != "stay" and self.same is None:
            raise ValueError(f"say what makes two of {self.collection} the same")

    def query(self, volunteer_ids: Sequence[str]) -> Document:
        """Build the filter for these people's documents.

        It leaves out those that came from a profile that is no longer merged into theirs: ledger
        entries, which stay for good, and documents that have yet to move back.
        """
        keys = [self.prefix + volunteer_id for volunteer_id in volunteer_ids]
        query: Document = {"$or": [{path: {"$in": keys}} for path in self.owner]}
        if self.on_merge == "move" or self.immutable:
            query |= originating_from(volunteer_ids) | combining_only(volunteer_ids)
        return query


def originating_from(volunteer_ids: Sequence[str]) -> Document:
    """Build the filter that excludes documents which a merge brought from any other profile."""
    return {"merged_from": {"$in": [None, *volunteer_ids]}}


def combining_only(volunteer_ids: Sequence[str]) -> Document:
    """Build the filter that excludes documents which quote records of any other profile.

    A document that was compiled during a merge lists such profiles in ``merged_origins``.
    """
    return {"merged_origins": {"$not": {"$elemMatch": {"$nin": list(volunteer_ids)}}}}


def derived(
    collection: str, *owner: str, erasure: Erasure = "pseudonymous", prefix: str = ""
) -> Personal:
    """Declare a replica, total or other internal collection, which downloads leave out."""
    paths = owner or ("volunteer_id",)
    return Personal(collection, "", "", erasure, owner=paths, prefix=prefix, exported=False)


class Report(NamedTuple):
    """The fields of a collection that Kindhours compiles from a file. Erasure removes names too."""

    collection: str
    fields: tuple[str, ...]


Rebuild = Callable[[Db, str, ClientSession], None]
"""A function that renews the indexes and digests of the document with this id."""


@dataclass(frozen=True, slots=True)
class Located:
    """A collection whose documents name an organisation, and how they follow a move or merger.

    on_move    "rewrite"    shared/replicas/moves.py keeps the stored ``path`` current
               "lookup"     lists and access find the organisation by its id, in the current tree
               "replicate"  the events of the service that owns the documents update them
               "custom"     the service's own code updates them, usually one of its ``move_steps``
               "stay"       they record the past, and no list or access depends on a path in them
    path       the field that holds the organisation's path
    ancestors  a field that holds the ids on that path, and is rewritten with it
    """

    collection: str
    on_move: OnMove
    _: KW_ONLY
    path: str = "organisation_path"
    ancestors: str | None = None


def located(on_move: OnMove, *collections: str) -> tuple[Located, ...]:
    """Declare several collections that follow their organisation in the same way."""
    return tuple(Located(collection, on_move) for collection in collections)


# Collections of the shared machinery. Erasure has its own steps for the first three groups; the
# rest hold at most ids, or files that are encrypted and expire within minutes.
INFRASTRUCTURE = (
    *("outbox_history", "idempotency", "letters_aside", "imports", "imports_staged"),
    *("imports_reviews", "imports_layouts", "imports_changes", "imports_outbox", "removals"),
    *("archives", "archive_parts", "archive_files.chunks", "archive_files.files"),
    *("archive_files.pending", "archive_numbers"),
    *("bus_seen", "bus_wishes", "downloads", "endings", "format", "leases", "worker_beats"),
    *("data_keys", "data_replies", "move_outs", "organisations", "site", "usage"),
    *("cache_version", "secrets_confirmations"),
    "inbox",  # event ids, which nothing reads
)
_LOCATED_INFRASTRUCTURE = located("rewrite", "imports", "move_outs")


@dataclass(frozen=True, slots=True)
class Inventory:
    """All collections of one service.

    ``office`` records are about something else, but name the staff who acted or hold free text;
    erasure removes the person's contact details from that text. Erasure never reads the ``exempt``
    ones, and docs/develop/storage.md must give the reason for each. ``erasure_steps`` erase what no
    owner field can describe, given the database and the person's ids. ``rebuilds`` names, by
    collection, the function to call when erasure has edited one of its documents.

    Each collection is also either ``located`` or, if it names no organisation, ``unlocated``.
    ``move_steps`` update what is derived from the tree, and return the number of changes.

    Finally, each is either ``moved_out``, by the export of docs/guide/moving.md, or
    ``left_behind``. That page names the records that users would miss.

    ``powers`` are the fields whose person may open or change other people's data. Any other
    field that names someone besides the record's subject or author is listed in ``not_powers``, as
    ``collection.field``.
    """

    personal: tuple[Personal, ...]
    office: tuple[str, ...] = ()
    exempt: tuple[str, ...] = ()
    erasure_steps: tuple[Callable[[Db, Sequence[str]], None], ...] = ()
    rebuilds: Mapping[str, Rebuild] = field(default_factory=dict)
    reports: tuple[Report, ...] = ()
    located: tuple[Located, ...] = ()
    unlocated: tuple[str, ...] = ()
    move_steps: tuple[Callable[[Db], int], ...] = ()
    moved_out: tuple[str, ...] = ()
    left_behind: tuple[str, ...] = ()
    powers: tuple[Power, ...] = ()
    not_powers: tuple[str, ...] = ()

    @property
    def rewritten(self) -> list[Located]:
        """The collections whose stored paths must equal the organisation tree."""
        entries = (*self.located, *_LOCATED_INFRASTRUCTURE)
        return [entry for entry in entries if entry.on_move == "rewrite"]

    @property
    def collections(self) -> set[str]:
        """The names of all declared collections."""
        personal = (entry.collection for entry in self.personal)
        return {*personal, *self.office, *self.exempt, *INFRASTRUCTURE}
