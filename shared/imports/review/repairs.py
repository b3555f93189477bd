"""Read a preview's review, and repair the preview with further choices or discard it.

A repair queues a new job with the same file and the new choices, and the old job points to it with
``replaced_by``.
"""

import json
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime
from functools import cached_property
from itertools import count
from typing import cast

from pymongo.client_session import ClientSession

from shared.ids import command_id
from shared.imports import jobs, uploads
from shared.imports.choices import Choices, Path
from shared.imports.importer import Importer
from shared.imports.layout import Layout
from shared.imports.mapping import add_choices, read_rules
from shared.imports.masking import is_masked, mask_ids
from shared.imports.review.cards import Card, list_cards
from shared.imports.review.listing import label_answers
from shared.imports.review.model import (
    CONCERNS,
    OVERVIEW,
    PAGE_SIZE,
    QUESTIONS,
    STATUSES,
    Concern,
    Overview,
    SheetRow,
    page_name,
    pages_for,
    settled_name,
)
from shared.imports.review.open_questions import OpenQuestion
from shared.imports.review.statuses import count_lines, join_statuses, select_lines
from shared.imports.store import quotes, remembered, reviews
from shared.memory import release_free_memory
from shared.refusal import Invalid
from shared.storage.mongo import Db, Document, transaction


class EditMasked(Invalid):
    zh = "{cell} 中含有隐藏号码用的星号，请填写完整内容。"
    en = "{cell} contains the asterisks that hide a number. Enter the complete value."


@dataclass
class Review:
    """The review of one job, for a caller who may open it."""

    importer: Importer
    job: Document
    database: Db
    now: datetime

    @cached_property
    def overview(self) -> Overview | None:
        """The tables and choices, or None unless the job is a checked preview."""
        return cast(Overview | None, self._read(OVERVIEW))

    @cached_property
    def questions(self) -> list[OpenQuestion]:
        return cast(list[OpenQuestion], self._read(QUESTIONS) or [])

    @cached_property
    def concerns(self) -> dict[str, Concern]:
        return cast(dict[str, Concern], self._read(CONCERNS) or {})

    @cached_property
    def statuses(self) -> list[str]:
        """The statuses of each table's lines. A stored review may have only the lines.

        Each table has one text, with a letter for each line.
        """
        if stored := self._read(STATUSES):
            return cast(list[str], stored)
        statuses = []
        for index, table in enumerate(self.require_overview()["tables"]):
            pages = range(1, pages_for(table["lines"]) + 1)
            statuses.append("".join(join_statuses(self.rows(index, page)) for page in pages))
        return statuses

    def cards(self, *, each: bool = False) -> list[Card]:
        return list_cards(self.questions, each=each)

    def require_overview(self) -> Overview:
        """Return the overview. Raises PreviewReplaced, StillExamined, PreviewGone."""
        if self.overview is None:
            raise jobs.why_closed(self.job)
        return self.overview

    def count_pages(self, table: int, show: str) -> int:
        return pages_for(count_lines(self.statuses[table], show))

    def rows(self, table: int, page: int, show: str = "") -> list[SheetRow]:
        """Return a page of a table's lines, or of those that the filter ``show`` selects."""
        if not show:
            return cast(list[SheetRow], self._read(page_name(table, page)) or [])
        lines = select_lines(self.statuses[table], show)[(page - 1) * PAGE_SIZE : page * PAGE_SIZE]
        locations = [(page_name(table, line // PAGE_SIZE + 1), line % PAGE_SIZE) for line in lines]
        names = {name for name, _ in locations}
        pages = reviews.read_several(self.database, self.importer, self.job, names, self.now)
        return [pages[name][offset] for name, offset in locations if name in pages]

    def settled(self, rows: Iterable[SheetRow]) -> dict[int, OpenQuestion]:
        """Return by number the questions with which these rows can be changed."""
        names = {key: settled_name(key) for row in rows for key in row.get("settled", ())}
        if not names:
            return {}
        parts = reviews.read_several(
            self.database, self.importer, self.job, names.values(), self.now
        )
        return {key: parts[name][key % PAGE_SIZE] for key, name in names.items() if name in parts}

    def _find_answered(self, added: Choices) -> Iterator[OpenQuestion]:
        """Yield the settled questions of the file, and those of its rows that ``added`` answers."""
        yield from self.overview.get("settled", ()) if self.overview else ()
        keys = added.answers.keys() - {question["key"] for question in self.questions}
        for first in count(0, PAGE_SIZE):
            if not (keys and (part := self._read(settled_name(first)))):
                return
            answered = [item for item in cast(list[OpenQuestion], part) if item["key"] in keys]
            keys -= {question["key"] for question in answered}
            yield from answered

    def discard(self) -> Document:
        """Delete a preview's file and review, and return the job. Repeating this has no effect.

        Raises PreviewReplaced, PreviewConfirmed, StillExamined and PreviewGone.
        """
        job_id = self.job["_id"]
        update = {
            "$set": {"discarded_at": self.now, **quotes.empty_lists()},
            "$unset": {**jobs.WITHOUT_FILES, "kept_until": "", "review": ""},
        }
        is_open = {"_id": job_id, "kept_until": {"$gt": self.now}}
        self.database[jobs.COLLECTION].update_one(is_open, update)
        if not (job := self._get(job_id)).get("discarded_at"):
            raise jobs.why_closed(job)
        reviews.delete(self.database, job_id)
        return job

    def revise(
        self, added: Choices, removed: Sequence[Path], by: str, *, forget: bool = False
    ) -> Document:
        """Queue a new preview with other choices. ``forget`` also drops the remembered ones.

        Raises EditMasked, BadMapping, PreviewReplaced, StillExamined and PreviewGone.
        """
        if replacement := self.own_replacement():
            return replacement
        for address in (address for address, text in added.cells.items() if is_masked(text)):
            raise EditMasked(field="choices", cell=address)
        upload = self._upload()
        # Choices copied from an import of the identical file are dropped as a whole. Otherwise,
        # only those remembered for files with these headings (the "layout") are dropped.
        starts_afresh = forget and self.job.get("repeats_choices")
        if starts_afresh:
            upload = uploads.Upload(upload.file, None)
        key = self.job.get("layout") if forget and not starts_afresh else None
        if key:
            recalled = remembered.recall(self.database, self.importer, key)
            removed = [*removed, *(path for path, _ in recalled.items())]
        settled = self._find_answered(added)
        revised = upload._replace(
            mapping=add_choices(upload.mapping, added, removed),
            labels={**upload.labels, **label_answers([*self.questions, *settled], added)},
        )
        job = self.job | {"remembered": False, "repeats_choices": False} if forget else self.job
        replacement = self._replace(job, revised, by)
        if key:
            remembered.forget(self.database, key)
        return replacement

    def mapping_file(self) -> bytes:
        """Return the choices as a mapping file, without those that quote an ID number."""
        upload = self._upload()
        listed = self.require_overview()["choices"]
        hidden = [
            choice["path"]
            for choice in listed
            if (choice["path"][0] in ("cells", "values") and is_masked(choice["en"]))
            or any(mask_ids(part) != part for part in choice["path"])
        ]
        config = json.loads(add_choices(upload.mapping, Choices(), hidden))
        return json.dumps(config, ensure_ascii=False, indent=2).encode()

    def own_replacement(self) -> Document | None:
        """Return the preview with which an earlier attempt of this command replaced this one."""
        is_retry = self.job.get("replaced_by") == command_id()
        return self._get(self.job["replaced_by"]) if is_retry else None

    def pass_on(self, to: Importer, facts: Document, has_content: Callable[[Layout], bool]) -> None:
        """Create a preview of the same file for the importer ``to``, keeping edits and row filters.

        Nothing is created unless a table passes ``has_content`` and ``to`` reads a column of it
        that this job left unused. ``facts`` are further fields of the new job. The preview is
        checked only when it is opened, so that it sees the records that this job creates.
        """
        job = self.job
        uploaded = self._upload()
        file = uploaded.file
        made = read_rules(uploaded.mapping, self.importer.columns)[1]
        mapping = add_choices(None, Choices(cells=made.cells, counted=made.counted))
        table = uploads.extract(to, uploads.Upload(file, mapping))
        unused = set(job["ignored"])
        if not any(has_content(item) for item in table.layouts if unused & item.fields.keys()):
            return
        tables = [t for t in self.overview["tables"] if not t["problem"]] if self.overview else []
        used = {column["name"] for item in tables for column in item["columns"] if column["field"]}
        ticks = (tick for question in table.proposals for tick in question.ticks if tick.is_on)
        # Accept the proposals to keep rows by a column that this import has already read.
        settled = Choices.combine(tick.on for tick in ticks if used.intersection(tick.on.counted))
        shared = ("organisation_id", "organisation_path", "dry_run", "preview", "confirms_names")
        key = {"name": to.name, "follows": job["_id"]}
        facts = {**facts, **key, **{name: job[name] for name in shared}, "accept_valid": False}
        facts |= {"same_file_jobs": [job["_id"]], "earlier_by": jobs.submitters(job)}
        facts["has_default_organisation"] = jobs.has_default_organisation(job)
        upload = uploads.Upload(file, add_choices(mapping, settled))
        sequel = uploads.build_job(to, upload, table, facts, self.now)
        # Nothing has been checked yet. "done" keeps workers away, and ``unmapped`` prevents a
        # confirmation. Opening the page queues the check, because the job has no review.
        sequel.update(state="done", unmapped=True, kept_until=self.now + jobs.PREVIEW_LIFETIME)
        self.database[jobs.COLLECTION].update_one(key, {"$setOnInsert": sequel}, upsert=True)

    def _replace(self, job: Document, upload: uploads.Upload, by: str) -> Document:
        """Move the file to a preview with a new id, so that nobody confirms unseen results."""
        # These results belong to the old preview. ``build_job`` resets the id, state and counts.
        own_fields = ("unmapped", "kept_until", "summary", "review", "edits", "outdated")
        facts = {name: value for name, value in job.items() if name not in own_fields}
        facts |= {"by": by, "earlier_by": [*dict.fromkeys([*job.get("earlier_by", ()), job["by"]])]}
        table = uploads.extract(self.importer, upload)
        replacement = uploads.build_job(self.importer, upload, table, facts, self.now)
        del table
        release_free_memory()
        rows = self.database[jobs.COLLECTION]
        new_id = replacement["_id"]

        def work(session: ClientSession) -> None:
            update = {
                "$set": {"replaced_by": new_id, **quotes.empty_lists()},
                "$unset": {**jobs.WITHOUT_FILES, "kept_until": "", "review": ""},
            }
            is_open = {"_id": job["_id"], "kept_until": {"$gt": self.now}}
            if rows.update_one(is_open, update, session=session).matched_count:
                rows.insert_one(replacement, session=session)

        transaction(self.database, work)
        if (current := self._get(job["_id"])).get("replaced_by") != new_id:
            raise jobs.why_closed(current)
        reviews.delete(self.database, job["_id"])
        return self._get(new_id)

    def _upload(self) -> uploads.Upload:
        """Return the files while the preview awaits confirmation. Raises as ``why_closed``."""
        is_open = {"_id": self.job["_id"], "kept_until": {"$gt": self.now}}
        if not (stored := self.database[jobs.COLLECTION].find_one(is_open)):
            raise jobs.why_closed(self._get(self.job["_id"]))
        return uploads.unseal_upload(self.importer, stored)

    def _get(self, job_id: str) -> Document:
        return jobs.get(self.database, self.importer.name, job_id)

    def _read(self, part: str) -> object:
        return reviews.read(self.database, self.importer, self.job, part, self.now)
