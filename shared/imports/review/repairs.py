"""Read a preview's review, and repair the preview with further choices."""

import json
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from functools import cached_property
from typing import cast

from shared.imports import jobs
from shared.imports.choices import NESTED, PARTS, Choices
from shared.imports.importer import Importer
from shared.imports.mapping import add_choices
from shared.imports.review import remembered, store
from shared.imports.review.listing import label_answers
from shared.imports.review.masking import is_masked, mask_ids
from shared.imports.review.model import OVERVIEW, QUESTIONS, Overview, SheetRow, page_name
from shared.imports.review.open_questions import OpenQuestion
from shared.refusal import Invalid
from shared.storage.mongo import Db, Document

Path = Sequence[str]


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

    def require_overview(self) -> Overview:
        """Return the overview. Raises PreviewReplaced, StillExamined, PreviewGone."""
        if self.overview is None:
            raise jobs.why_closed(self.job)
        return self.overview

    def rows(self, table: int, page: int, only_problems: bool) -> list[SheetRow]:
        return cast(list[SheetRow], self._read(page_name(table, page, only_problems)) or [])

    def revise(
        self, added: Choices, removed: Sequence[Path], by: str, *, forget: bool = False
    ) -> Document:
        """Queue a new preview with other choices. ``forget`` also drops the remembered ones.

        Raises EditMasked, BadMapping, PreviewReplaced, StillExamined and PreviewGone.
        """
        if replacement := jobs.find_own_replacement(self.database, self.job):
            return replacement
        for address in (address for address, text in added.cells.items() if is_masked(text)):
            raise EditMasked(field="choices", cell=address)
        upload = jobs.read_upload(self.importer, self.job, database=self.database, now=self.now)
        starts_afresh = forget and self.job.get("repeats_choices")
        if starts_afresh:
            upload = jobs.Upload(upload.file, None)
        key = self.job.get("layout") if forget and not starts_afresh else None
        if key:
            recalled = remembered.recall(self.database, self.importer, key)
            removed = [*removed, *(path for path, _ in recalled.items())]
        revised = upload._replace(
            mapping=add_choices(_remove_choices(upload.mapping, removed), added),
            labels={**upload.labels, **label_answers(self.questions, added)},
        )
        job = self.job | {"remembered": False, "repeats_choices": False} if forget else self.job
        replacement = jobs.replace_preview(
            self.importer, job, revised, by, database=self.database, now=self.now
        )
        if key:
            remembered.forget(self.database, key)
        return replacement

    def mapping_file(self) -> bytes:
        """Return the choices as a mapping file, without those that quote an ID number."""
        upload = jobs.read_upload(self.importer, self.job, database=self.database, now=self.now)
        listed = self.require_overview()["choices"]
        hidden = [
            choice["path"]
            for choice in listed
            if (choice["path"][0] in ("cells", "values") and is_masked(choice["en"]))
            or any(mask_ids(part) != part for part in choice["path"])
        ]
        config = json.loads(_remove_choices(upload.mapping, hidden))
        return json.dumps(config, ensure_ascii=False, indent=2).encode()

    def _read(self, part: str) -> object:
        return store.read(self.database, self.importer, self.job, part, self.now)


def _remove_choices(mapping: bytes | None, paths: Sequence[Path]) -> bytes:
    config = json.loads(add_choices(mapping, Choices()))
    for *parents, key in (path for path in paths if len(path) > 1 and path[0] in PARTS):
        part = config
        for name in parents:
            part = part.get(name) if isinstance(part, dict) else None
        if isinstance(part, dict):
            part.pop(key, None)
    for nested in NESTED:
        config[nested] = {name: pairs for name, pairs in config.get(nested, {}).items() if pairs}
    return json.dumps({name: part for name, part in config.items() if part}).encode()
