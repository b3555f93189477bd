"""Check a job's file: validate its rows, and store its review and its open questions.

In an outcome, ``unmapped`` means that the file cannot be read until questions are answered, and
``unconfirmed`` that proposals are open. Both are True or None, never False, because confirming a
preview queries for None. ``refused`` counts the invalid rows.
"""

import time
from collections.abc import Callable, Iterator, Mapping
from itertools import chain

from shared.ids import new_id
from shared.imports import jobs, uploads
from shared.imports.choices import SKIP, Choices
from shared.imports.extracted_table import ExtractedTable
from shared.imports.importer import Entry, Importer
from shared.imports.mapping import read_rules
from shared.imports.masking import mask_ids
from shared.imports.reading.lines import BY_CHOICE
from shared.imports.review.doubts import find_doubted_rows
from shared.imports.review.filters import list_filters
from shared.imports.review.listing import label_answers, list_choices
from shared.imports.review.model import OVERVIEW, QUESTIONS, Overview
from shared.imports.review.open_questions import OpenQuestions, settled_to_json
from shared.imports.review.recorder import ReviewRecorder
from shared.imports.review.sheet import error_text, masked_text
from shared.imports.store import quotes, remembered, reports, reviews, same_file
from shared.imports.store.changes import UNDO_PERIOD
from shared.imports.validation import ImportValidation
from shared.storage.mongo import Db, Document
from shared.time.clock import Clock

_MAX_EDITS = 500
_PROGRESS_SECONDS = 0.5
_ANSWERS = ("answers", "confirmed")


def check_file(
    importer: Importer, job: Document, database: Db, clock: Clock
) -> tuple[list[Entry], Document]:
    """Read and validate the file. Return the new entries, and the results to store in the job.

    The entries are not written here, but the progress and the review are. If the file is to be
    imported, its choices may also be remembered for later files of the same layout.
    """
    upload = uploads.unseal_upload(importer, job)
    table = uploads.extract(
        importer,
        upload,
        importer.known_places(job),
        has_default_organisation=jobs.has_default_organisation(job),
    )
    choices = read_rules(upload.mapping, importer.columns)[1]
    is_preview = job["dry_run"] and job.get("preview")
    recorder = ReviewRecorder(table, importer.columns) if is_preview else None
    overview = _build_overview(importer, table, choices, upload.labels, recorder)
    if recorder:
        for doubted in find_doubted_rows(table.proposals, table.rows):
            recorder.add_doubt(*doubted)
    # Stored with an import, so that a later upload of the identical file can reuse its choices.
    sealed = same_file.seal_choices(
        importer, job["_id"], upload.file[1], upload.mapping, upload.labels
    )
    skipped_by_choice = _count_skipped_by_choice(table)
    # Drop the other references to the file's content, so that each row's cells are freed as soon
    # as the row is validated.
    del upload
    unused_text = table.describe_unused_text()
    table.unused_text.clear()
    table.layouts.clear()

    validation = ImportValidation(importer, job, recorder)
    if table.problem:
        validation.questions.add(table.problem.questions)
    else:
        validation.run(table.rows, _progress_recorder(job["_id"], database))
    validation.questions.add(table.proposals)

    outcome = validation.outcome() | {"unmapped": True if table.problem else None}
    outcome["ignored"] = table.ignored  # a register may have gained a column since the upload
    outcome["left_out"] = table.left_out
    outcome["unused_text"] = unused_text
    is_confirmed_preview = job.get("preview") and not recorder  # it has shown its defaults
    if not (importer.confidential or is_confirmed_preview):
        outcome["defaults"] = overview["defaults"]
    outcome["skipped_by_choice"] = skipped_by_choice
    outcome["unconfirmed"] = True if table.proposals else None
    if not importer.confidential:
        outcome["edits"] = _list_edits(overview, choices)
    is_imported = not (job["dry_run"] or is_refused(job, outcome))
    quoted = quotes.split_off(outcome, is_imported=is_imported)
    if review_id := _save_review(validation, overview, quoted, database, clock):
        outcome["review"] = review_id

    outcome |= reports.seal(outcome, importer, job["_id"])
    if is_imported and validation.entries:
        outcome |= sealed
        outcome["chosen"] = importer.list_chosen() or None
        if importer.reversers():
            outcome["undo_until"] = clock() + UNDO_PERIOD
    if is_imported and job.get("layout"):
        remembered.remember(database, importer, job["layout"], choices, clock())
    return validation.entries, outcome


def _build_overview(
    importer: Importer,
    table: ExtractedTable,
    choices: Choices,
    labels: Mapping[str, list[str]],
    recorder: ReviewRecorder | None,
) -> Overview:
    """Summarise how the file was read. Only a preview has a ``recorder``, tables and filters."""
    settled = OpenQuestions()
    settled.add(table.settled)
    labels = {**label_answers([*map(settled_to_json, importer.fixed_questions)], choices), **labels}
    overview: Overview = {
        "tables": recorder.tables if recorder else [],
        "choices": list(list_choices(choices, table, importer.columns, labels)),
        "constants": {name: mask_ids(text) for name, text in choices.constants.items()},
        "defaults": [masked_text(*words) for words in table.defaults.values()],
        "settled": settled.to_json(),
        "unused": [*table.unused.values()],
        "prose": table.list_prose(),
        "problem": error_text(table.problem) if table.problem else None,
    }
    if recorder:
        overview["filters"] = list_filters(table, importer.columns, choices)
    return overview


def _count_skipped_by_choice(table: ExtractedTable) -> int:
    """Count the rows that the uploader left out, one by one or by the value in a column."""
    count = 0
    for layout in table.layouts:
        if not layout.problem:
            count += sum(reason == BY_CHOICE for reason in layout.skipped.values())
        count += len(layout.filtered_rows)
    return count


def _save_review(
    validation: ImportValidation, overview: Overview, quoted: Document, database: Db, clock: Clock
) -> str | None:
    """Store any open questions, quotes and pages of a preview. Return the review's id."""
    job = validation.job
    recorder = validation.recorder
    questions = validation.questions.to_json()
    is_confirmed_preview = job.get("preview") and not recorder
    if is_confirmed_preview:  # its questions can no longer be answered
        # ``count`` is the number of rows that a question holds up.
        questions = [item for item in questions if item["is_proposal"] and not item["count"]]
    if not (recorder or questions or quoted):
        return None
    review_id = new_id()
    until = clock() + jobs.PREVIEW_LIFETIME
    # The overview is last, as the pages count each table's refused rows.
    pages = chain(recorder.pages(validation.known), [(OVERVIEW, overview)]) if recorder else ()
    results = [(QUESTIONS, questions), (quotes.PART, quoted)]
    parts: Iterator[tuple[str, object]] = chain(results, pages)
    reviews.save(database, validation.importer, job["_id"], review_id, parts, until)
    return review_id


def _progress_recorder(job_id: str, database: Db) -> Callable[[int], None]:
    """Record the rows checked so far, but seldom: each write copies the job with its file."""
    due = 0.0

    def record(done: int) -> None:
        nonlocal due
        if time.monotonic() >= due:
            database[jobs.COLLECTION].update_one({"_id": job_id}, {"$set": {"done": done}})
            due = time.monotonic() + _PROGRESS_SECONDS

    return record


def is_refused(job: Document, outcome: Document) -> bool:
    """Return whether open questions, open proposals or unaccepted errors block the whole file."""
    has_errors = outcome["refused"] and not job["accept_valid"]
    return bool(outcome["unmapped"] or outcome["unconfirmed"] or has_errors)


def _list_edits(overview: Overview, made: Choices) -> list[Document]:
    """List the choices for an approver, edited cells first.

    An import keeps the list for 90 days, so answers, which describe candidates, are only counted.
    The values by which rows were left out may be remarks about people, and are not quoted.

    A choice's ``path`` starts with its kind and key, such as ["cells", "C7"]. The kind "counted"
    keeps or skips rows by their value in the named column.
    """
    choices = [choice for choice in overview["choices"] if choice["path"][0] not in _ANSWERS]
    listed = sorted(choices, key=lambda choice: choice["path"][0] != "cells")
    edits: list[Document] = []
    for item in listed[:_MAX_EDITS]:
        part, name = item["path"][:2]
        zh = item["zh"]
        en = item["en"]
        if part == "counted" and SKIP in made.counted[name].values():
            zh = f"“{name}”：部分行不导入"
            en = f"“{name}”: some rows left out"
        edits.append({**masked_text(zh, en)})
    if more := len(listed) - len(edits):
        edits.append({"zh": f"另有 {more} 项", "en": f"{more} more"})
    if count := len(overview["choices"]) - len(choices):
        # One answer may confirm many people or readings.
        zh = f"核对时确认了 {count} 项（人员、读法等）"
        edits.append({"zh": zh, "en": f"People, readings and other points confirmed: {count}"})
    return edits
