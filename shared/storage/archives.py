"""Archive packages, their stored files and the file numbers given out.

archives         a ``Package`` per request; it outlives its files, as the record of the export
archive_parts    a ``Part`` per finished item, so that an interrupted build resumes
archive_numbers  a ``FileNumber`` per organisation and record; never changed or deleted
archive_files    the parts' files, as attachments
"""

from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime, timedelta
from hashlib import sha256
from typing import Literal, NotRequired, TypedDict, cast

from bson import ObjectId
from pymongo import DESCENDING, IndexModel
from pymongo.client_session import ClientSession
from pymongo.errors import DuplicateKeyError

from shared.storage import attachments, paging
from shared.storage.clock_guard import is_trusted
from shared.storage.mongo import Db, Document, transaction

PACKAGES = "archives"
PARTS = "archive_parts"
NUMBERS = "archive_numbers"
FILES = "archive_files"
INDEXES = {
    PACKAGES: [
        IndexModel("slot", unique=True, partialFilterExpression={"state": "building"}),
        IndexModel(
            ["state", "expires_at"], name="with_files", partialFilterExpression={"has_files": True}
        ),
        IndexModel("organisation_id", name="organisation"),
    ],
    PARTS: [IndexModel(["package_id", "name"], unique=True)],
    NUMBERS: [
        IndexModel(["organisation_id", "year", "retention", "series", "sequence"], unique=True)
    ],
    **attachments.indexes(FILES),
}
KEEP_FOR = timedelta(days=14)
"""Shorter than a case's lock before destruction, so no stored package lists a destroyed case."""
PACKAGE_ORDER = paging.by_time("at", DESCENDING)
_WITHOUT_FORM = {"transfer_form": 0}
_DOWNLOADS_LOGGED = 1000

State = Literal["building", "ready", "failed", "expired", "replaced", "erased", "deleted"]


class Notice(TypedDict):
    """A message about something that a package lacks."""

    zh: str
    en: str


class Download(TypedDict):
    by: str
    at: datetime


class Package(TypedDict):
    _id: str
    slot: str  # a finished package replaces the others with this value
    kind: str  # office | activities
    organisation_id: str
    organisation: str
    year: int
    fonds: str  # the archive's code for the organisation; "" if it has none
    retention: dict[str, str]  # by series, for items without a number yet
    duties: NotRequired[str]  # daily | monthly; daily if absent
    by: str
    grants: list[Document]
    at: datetime
    state: State
    run: int  # increases when a build has to start again
    attempts: int  # starts since the last progress
    done: int
    total: int
    size: int
    digest: str | None  # SHA-256 of the tag manifest
    notices: list[Notice]
    expires_at: datetime | None
    has_files: bool
    downloads: list[Download]


class FileNumber(TypedDict):
    _id: str
    organisation_id: str
    key: str
    year: int
    retention: str
    series: str  # the category of records
    sequence: int
    restricted: bool


class BagFile(TypedDict):
    path: str  # within the bag
    size: int
    sha256: str
    file_id: ObjectId


class Part(TypedDict):
    name: str  # the file number
    files: list[BagFile]
    pages: int
    notices: list[Notice]


class BuildCancelled(Exception):
    """Raised when a package was deleted or restarted during its build."""


class ArchiveStore:
    """One service's packages. It checks no permissions."""

    def __init__(self, database: Db) -> None:
        self.database = database
        self._files = attachments.Attachments(database, FILES, None)
        self._packages = database[PACKAGES]
        self._parts = database[PARTS]

    def get(self, package_id: str) -> Package | None:
        return self._newest({"_id": package_id})

    def latest(self, organisation_id: str) -> Package | None:
        return self._newest({"organisation_id": organisation_id})

    def page(
        self, organisation_ids: Sequence[str], by: str | None, cursor: str | None, limit: int
    ) -> paging.CursorPage[Package]:
        """List packages newest first, optionally one person's. Raises CursorInvalid."""
        query: Document = {"organisation_id": {"$in": organisation_ids}}
        if by:
            query["by"] = by
        rows, next_cursor = PACKAGE_ORDER.find(self._packages, query, cursor, limit, _WITHOUT_FORM)
        return {"items": cast(list[Package], rows), "next_cursor": next_cursor}

    def queue(self, package: Package) -> Package:
        """Insert and return the package, or return the one being built in its slot."""
        while True:
            try:
                self._packages.insert_one({**package})
            except DuplicateKeyError:
                building = {"slot": package["slot"], "state": "building"}
                if other := self.get(package["_id"]) or self._newest(building):
                    return other
            else:
                return package

    def transfer_form(self, package_id: str) -> bytes | None:
        return (self._packages.find_one({"_id": package_id}) or {}).get("transfer_form")

    def log_download(self, package_id: str, download: Download) -> None:
        entries = {"$each": [download], "$slice": -_DOWNLOADS_LOGGED}
        self._packages.update_one({"_id": package_id}, {"$push": {"downloads": entries}})

    def parts(self, package: Package) -> Iterator[Part]:
        rows = self._parts.find({"package_id": package["_id"], "run": package["run"]})
        return cast(Iterator[Part], rows.sort("name"))

    def read_file(self, file: BagFile) -> bytes:
        """Return a file's content. Raises OSError if it no longer matches the manifest."""
        content = b"".join(self._files.read(file["file_id"]))
        if sha256(content).hexdigest() != file["sha256"]:
            raise OSError(f"stored archive file {file['file_id']} is damaged")
        return content

    # Building. One process at a time does this.

    def has_work(self, now: datetime) -> bool:
        due = [{"state": {"$ne": "ready"}}, {"state": "ready", "expires_at": {"$lte": now}}]
        return bool(self._packages.find_one({"has_files": True, "$or": due}, ["_id"]))

    def start_next(self) -> Package | None:
        """Count an attempt at the oldest unfinished package, and return it as it was before."""
        package = self._packages.find_one_and_update(
            {"state": "building"}, {"$inc": {"attempts": 1}}, sort=[("at", 1)]
        )
        return cast(Package | None, package)

    def numbers(self, organisation_id: str) -> Iterator[FileNumber]:
        rows = self.database[NUMBERS].find({"organisation_id": organisation_id})
        return cast(Iterator[FileNumber], rows)

    def add_numbers(self, numbers: Sequence[FileNumber]) -> None:
        if numbers:
            self.database[NUMBERS].insert_many({**number} for number in numbers)

    def save_files(self, contents: Mapping[str, bytes], at: datetime) -> list[BagFile]:
        """Store files, given by their paths in the package."""
        file_ids = self._files.save_many([*contents.values()], {}, at)
        return [
            BagFile(path=path, size=len(data), sha256=sha256(data).hexdigest(), file_id=file_id)
            for (path, data), file_id in zip(contents.items(), file_ids, strict=True)
        ]

    def update(
        self, package: Package, values: Document, session: ClientSession | None = None
    ) -> None:
        """Update a package that is being built. Raises BuildCancelled."""
        current = {"_id": package["_id"], "run": package["run"], "state": "building"}
        if not self._packages.update_one(current, {"$set": values}, session=session).matched_count:
            raise BuildCancelled

    def add_part(self, package: Package, part: Part, values: Document) -> None:
        """Link a part's files and update the package atomically. Raises BuildCancelled."""

        def work(session: ClientSession) -> None:
            if values.get("state") == "ready":
                self._withdraw({"slot": package["slot"], "state": "ready"}, "replaced", session)
            self.update(package, {**values, "attempts": 0}, session)
            owner = {"package_id": package["_id"], "run": package["run"]}
            self._parts.insert_one({**part, **owner}, session=session)
            self._files.record_links([file["file_id"] for file in part["files"]], session)

        transaction(self.database, work)

    def clean_up(self, now: datetime) -> None:
        """Delete the files of expired and withdrawn packages, and those that a crash left."""
        if is_trusted(self.database, now):
            self._withdraw({"state": "ready", "expires_at": {"$lte": now}}, "expired")
        for file_id in self._files.pending_since(now):
            self._files.discard(file_id)
        self._delete_unused_parts()

    # Removal.

    def withdraw(self, package_id: str, state: State) -> None:
        """Stop building or offering a package. ``clean_up`` deletes its files."""
        self._withdraw({"_id": package_id, "state": {"$in": ["building", "ready"]}}, state)

    def erase(self) -> None:
        """Delete all stored files, as a PDF cannot be redacted. Unfinished builds start again."""
        self.withdraw_all()
        self._delete_unused_parts()

    def withdraw_all(self, session: ClientSession | None = None) -> None:
        """Withdraw or restart every package after an erasure. ``clean_up`` deletes the files."""
        restart = {"$inc": {"run": 1}, "$set": {"done": 0, "attempts": 0}}
        self._packages.update_many({"state": "building"}, restart, session=session)
        self._withdraw({"state": "ready"}, "erased", session)

    def _withdraw(
        self, query: Document, state: State, session: ClientSession | None = None
    ) -> None:
        values: Document = {"state": state, "notices": [], "expires_at": None}
        self._packages.update_many(query, {"$set": values}, session=session)

    def _delete_unused_parts(self) -> None:
        for package in [*self._packages.find({"has_files": True}, ["state", "run"])]:
            is_live = package["state"] in ("building", "ready")
            earlier_runs = {"run": {"$lt": package["run"]}} if is_live else {}
            for part in self._parts.find({"package_id": package["_id"], **earlier_runs}):
                self._files.delete_many([file["file_id"] for file in part["files"]])
                self._parts.delete_one({"_id": part["_id"]})
            if not is_live:
                self._packages.update_one({"_id": package["_id"]}, {"$set": {"has_files": False}})

    def _newest(self, query: Document) -> Package | None:
        package = self._packages.find_one(query, _WITHOUT_FORM, sort=PACKAGE_ORDER.sort)
        return cast(Package | None, package)
