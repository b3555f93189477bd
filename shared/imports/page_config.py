"""The settings and dependencies from which the pages of one import are built."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from functools import cached_property

from shared.imports import display, jobs
from shared.imports.importer import Importer
from shared.imports.layout import Layout
from shared.imports.processing import check_preview
from shared.imports.review.bar import Declaration
from shared.imports.review.repairs import Review
from shared.pages.words import Bilingual
from shared.storage.mongo import Db, Document
from shared.time.clock import Clock
from shared.web import current
from shared.web.schemas import Id, Input

MAX_SHORT_ROWS = 1_000
_COMPLETED = Bilingual("已完成", "Completed")


class Begin(Input):
    """The upload form's fields other than the files."""

    organisation_id = Id(required=True)


@dataclass(frozen=True)
class Sequel:
    """A second import that reads the columns which this one left unused.

    Confirming the first also queues a preview of the second, if a table ``has_content`` for it.
    ``facts`` takes the first job, and returns the values of the second's upload form.
    """

    config: "ImportPageConfig"
    label: Bilingual
    facts: Callable[[Document], Document]
    has_content: Callable[[Layout], bool]


@dataclass(frozen=True)
class ImportPageConfig:
    """The configuration and dependencies of one importer's pages.

    ``scope_of`` returns an organisation's path or raises NotFound. ``organisations`` lists the (id,
    name) options available to the caller.
    """

    new_importer: Callable[[], Importer]
    """Builds an importer. Each check needs its own, as it keeps state."""
    href: str
    title: Bilingual
    back: tuple[str, Bilingual]
    scope_of: Callable[[str], str]
    organisations: Callable[[], list[tuple[str, str]]]
    database: Db
    clock: Clock
    form_schema: type[Begin] = Begin
    templates: str = "imports"
    """The folder of begin.html and job.html, which may extend the shared ones."""
    done_label: Bilingual = _COMPLETED
    sequel: Sequel | None = None
    next_step: tuple[str, Bilingual] | None = None
    declarations: Callable[[Document], Sequence[Declaration]] = lambda _: ()
    """Lists what the user can declare when she confirms a preview."""
    lists_people: bool = False
    """Whether each row is a person, whose cells say all that is stored. Lists can be pasted."""

    @cached_property
    def importer(self) -> Importer:
        return self.new_importer()

    def is_undecided(self, job: Document) -> bool:
        """Return whether the job is a preview that can still be confirmed."""
        return "kept_until" in job and job["kept_until"] > self.clock()

    def status(self, job: Document) -> display.JobStatus:
        return display.describe_status(job, self.is_undecided(job), self.done_label)

    def job(self, job_id: str) -> Document:
        return jobs.get_authorised(self.database, self.importer, job_id, current(), self.clock())

    def latest(self, job: Document) -> Document:
        """Follow a preview's replacements."""
        while job.get("replaced_by"):
            job = self.job(job["replaced_by"])
        return job

    def review(self, job: Document) -> Review:
        return Review(self.importer, job, self.database, self.clock())

    def url_of(self, job: Document, query: str = "", anchor: str = "") -> str:
        return f"{self.href}/{job['_id']}" + f"?{query}" * bool(query) + f"#{anchor}" * bool(anchor)

    def check_if_short(self, job: Document) -> Document:
        """Check a short preview within the request, and return the job."""
        if job["total"] <= MAX_SHORT_ROWS:
            check_preview(self.new_importer(), job["_id"], database=self.database, clock=self.clock)
        return self.job(job["_id"])
