"""Read an uploaded file, and queue it as a job with the choices that are known for it.

The job keeps the file, encrypted by its importer, until a worker has checked or imported it.
"""

import zlib
from collections.abc import Mapping
from contextlib import suppress
from datetime import datetime
from types import MappingProxyType
from typing import NamedTuple

from shared.context import request_id
from shared.ids import command_id
from shared.imports.choices import BadMapping
from shared.imports.extracted_table import ExtractedTable
from shared.imports.extraction import extract_table
from shared.imports.importer import Importer
from shared.imports.jobs import COLLECTION, get, is_from_page
from shared.imports.mapping import add_choices, read_rules
from shared.imports.organisations import KnownPlaces
from shared.imports.questions import FileAmbiguous
from shared.imports.reading.meanings import ColumnsMissing
from shared.imports.store import quotes, remembered, reviews, same_file
from shared.memory import release_free_memory
from shared.spreadsheets.sheets import MAX_BYTES
from shared.storage.mongo import Db, Document


class Upload(NamedTuple):
    """A file's name and bytes, its mapping file, and the wording of the answers in that."""

    file: tuple[str, bytes]
    mapping: bytes | None
    labels: Mapping[str, list[str]] = MappingProxyType({})
    packed_sheets: bytes = b""


def start(
    importer: Importer,
    file: tuple[str, bytes],
    mapping: bytes | None,
    facts: Document,
    *,
    database: Db,
    now: datetime,
    use_remembered: bool = False,
) -> Document:
    """Queue a file (name and bytes). ``facts`` holds by, dry_run, accept_valid and the scope.

    A retried command returns the original job. An unreadable file is rejected immediately with
    NotATable, TableTooLarge, BadMapping, ColumnsMissing or FileAmbiguous. On a page,
    the last two are left to the review.

    With ``use_remembered``, a file identical to an earlier import reuses that import's choices,
    unless ``mapping`` is given. Any other gets those of earlier files with the same layout.
    """
    upload = Upload(file, mapping)
    facts = dict(facts)
    if use_remembered:
        upload = _repeat_earlier_choices(importer, upload, facts, database)
    if names := importer.people_from:
        earlier = same_file.find_imports(
            importer, file[1], database[COLLECTION], name={"$in": names}
        )
        facts["same_file_jobs"] = [item.job_id for item in earlier]
    table = extract(importer, upload)
    if use_remembered and not any(layout.is_mapped for layout in table.layouts):
        facts["layout"] = remembered.layout_id(importer, table.layouts, facts)
        recalled = remembered.recall(database, importer, facts["layout"])
        if recalled.to_json() and not facts.get("repeats_choices"):
            # The uploaded mapping's choices win over the remembered ones.
            choices = recalled | read_rules(mapping, importer.columns)[1]
            with suppress(BadMapping):  # they may name columns that no longer exist
                candidate = Upload(file, add_choices(None, choices), {}, table.packed_sheets)
                table = extract(importer, candidate)
                upload = candidate
                facts["remembered"] = True
    is_question = isinstance(table.problem, ColumnsMissing | FileAmbiguous)
    # Remembered choices may be the cause of any problem, and the review can take them back.
    if table.problem and not (is_from_page(facts) and (is_question or facts.get("remembered"))):
        raise table.problem
    job = build_job(importer, upload, table, facts, now)
    unread = {"ignored": table.ignored, "left_out": table.left_out}
    unread["unused_text"] = table.describe_unused_text()
    del table
    release_free_memory()  # before the worker builds the same rows
    database[COLLECTION].update_one({"_id": job["_id"]}, {"$setOnInsert": job}, upsert=True)
    return get(database, importer.name, job["_id"]) | unread


def _repeat_earlier_choices(
    importer: Importer, upload: Upload, facts: Document, database: Db
) -> Upload:
    """Add the choices with which the identical file was imported, and note that in ``facts``.

    Only this organisation's imports count, if they were not undone. A confidential one must be the
    uploader's own.
    """
    scope = ("organisation_id", "by") if importer.confidential else ("organisation_id",)
    query = {"name": importer.name, "undone_at": None} | {key: facts.get(key) for key in scope}
    found = same_file.find_imports(importer, upload.file[1], database[COLLECTION], **query)
    if not (earlier := next(found, None)):
        return upload
    facts["imported_at"] = earlier.at
    if earlier.mapping and not upload.mapping:
        with suppress(BadMapping):  # they may name columns that no longer exist
            read_rules(earlier.mapping, importer.columns)
            facts["repeats_choices"] = True
            return Upload(upload.file, earlier.mapping, earlier.labels)
    return upload


def extract(
    importer: Importer,
    upload: Upload,
    places: KnownPlaces | None = None,
    *,
    has_default_organisation: bool = False,
) -> ExtractedTable:
    """Read an upload for a review: the caller decides what its ``problem`` means."""
    return extract_table(
        importer.columns,
        upload.mapping,
        upload.file,
        importer.max_rows,
        quotes_cells=not importer.confidential,
        importer_name=importer.name,
        interpret=importer.interpret,
        for_review=True,
        places=places,
        packed_sheets=upload.packed_sheets,
        has_default_organisation=has_default_organisation,
    )


def build_job(
    importer: Importer, upload: Upload, table: ExtractedTable, facts: Document, now: datetime
) -> Document:
    job_id = command_id()
    return {
        **facts,
        **({"unmapped": True} if table.problem else {}),
        "_id": job_id,
        "name": importer.name,
        "state": "waiting",
        "file_name": upload.file[0][:200],
        "file": importer.seal(_pack_file(upload.file[1], table.packed_sheets), job_id),
        "mapping": upload.mapping and importer.seal(upload.mapping, job_id),
        "labels": importer.seal(reviews.pack(upload.labels), job_id) if upload.labels else None,
        **dict.fromkeys(
            ("done", "written", "accepted", "repeated", "refused", "skipped", "tries"), 0
        ),
        "total": len(table.rows),
        **quotes.empty_lists(),
        "request_id": request_id.get(),
        "created_at": now,
        "finished_at": None,
    }


def _pack_file(data: bytes, packed_sheets: bytes) -> bytes:
    """Compress a file, and append its sheets if the job's document has room for them.

    In one field, the two are encrypted, rotated and deleted together.
    """
    compressed = zlib.compress(data)
    has_room = len(compressed) + len(packed_sheets) <= MAX_BYTES
    return compressed + packed_sheets if has_room else compressed


def unseal_upload(importer: Importer, job: Document) -> Upload:
    """Return the files in a job's complete document."""
    job_id = job["_id"]
    decompressor = zlib.decompressobj()
    data = decompressor.decompress(importer.unseal(job["file"], job_id))
    return Upload(
        (job["file_name"], data),
        job["mapping"] and importer.unseal(job["mapping"], job_id),
        reviews.unpack(importer.unseal(job["labels"], job_id)) if job.get("labels") else {},
        packed_sheets=decompressor.unused_data,
    )
