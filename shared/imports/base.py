"""Defaults for importers, and the worker loop for a service that has several."""

from collections.abc import Callable, Sequence
from functools import partial
from typing import TypeVar

from shared.background.jobs import Job
from shared.imports import jobs
from shared.imports.importer import Importer
from shared.imports.processing import run_next
from shared.imports.store import reports
from shared.imports.undo.steps import run_undos
from shared.security.auth import Grant, Identity
from shared.security.keyring import KeyRing
from shared.storage.mongo import Db, Document
from shared.time.clock import Clock

ContextT = TypeVar("ContextT")
_VERSION_BYTES = 4


class BaseImporter(Importer):
    """An importer whose ``keys`` encrypt uploads that may hold ID numbers."""

    upload_label = "{}/upload"
    """Binds an encrypted file to its job's id. Stored files cannot be read under another label."""

    def __init__(self, keys: KeyRing | None) -> None:
        self._keys = keys

    def seal(self, data: bytes, job_id: str) -> bytes:
        """Encrypt an uploaded file for storage, if the importer has keys."""
        if self._keys is None:
            return data
        version = self._keys.version.to_bytes(_VERSION_BYTES)
        return version + self._keys.encrypt(data, self.upload_label.format(job_id))

    def unseal(self, data: bytes, job_id: str) -> bytes:
        """Decrypt a file that ``seal`` returned."""
        if self._keys is None:
            return data
        version = int.from_bytes(data[:_VERSION_BYTES])
        return self._keys.decrypt(data[_VERSION_BYTES:], version, self.upload_label.format(job_id))


def uploader_of(job: Document) -> Identity:
    """Return the identity that writes a job's records.

    Each row's scope was checked when it was staged. This identity is not limited to that scope,
    so that a person or organisation moving meanwhile cannot leave the job half written.
    """
    return Identity(job["by"], "", (Grant("coordinator", "/"),))


def run_pending(
    factories: Sequence[Callable[[ContextT], Importer]],
    context: ContextT,
    database: Db,
    clock: Clock,
) -> None:
    """Run all queued jobs, each with a new importer, so that none sees another's cache."""
    by_name = {factory(context).name: factory for factory in factories}
    while pending := jobs.pending_names(database, list(by_name)):
        first = next(name for name in by_name if name in pending)
        run_next(by_name[first](context), database=database, clock=clock)
    jobs.expire_previews(database, clock())


def undo_pending(
    factories: Sequence[Callable[[ContextT], Importer]],
    context: ContextT,
    database: Db,
    clock: Clock,
) -> None:
    """Advance the undos of a service, all of whose importers these are."""
    run_undos(partial(open_importer, factories, context), database, clock)


def open_importer(
    factories: Sequence[Callable[[ContextT], Importer]], context: ContextT, name: str
) -> Importer:
    importers = (factory(context) for factory in factories)
    return next(importer for importer in importers if importer.name == name)


def build_sealing_job(database: Db, opener: reports.OpenImporter) -> Job:
    """Build the worker's job that encrypts the reports of imports from before an upgrade."""
    work = partial(reports.seal_clear, database[jobs.COLLECTION], opener)
    return Job("seal_import_reports", 3600, work, rest=3600)
