"""The import pages: upload, review, confirmation and progress.

An upload becomes a *preview*, a job that is checked but not written. Its page, the *review*, shows
the rows and the open questions. Submitting answers or edits there *repairs* it: a new preview
replaces the old one, whose URL then redirects. Confirming the latest preview starts the import.

In a job, ``unmapped`` and ``unconfirmed`` mark open questions and unconfirmed guesses, ``ignored``
lists the unused columns, and ``accepted`` counts the new valid rows. ``confirms_names`` marks an
upload on a page, where every guess must be confirmed.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import date
from functools import cached_property
from urllib.parse import parse_qsl

from flask import Response, make_response, redirect, request

from shared.imports import display, jobs, sheets
from shared.imports.importer import Importer
from shared.imports.layout import Layout
from shared.imports.pasted import PastedCells, build_table
from shared.imports.processing import check_preview
from shared.imports.review.bar import Declaration
from shared.imports.review.form import Changes, read_changes
from shared.imports.review.position import Position, read_position
from shared.imports.review.repairs import Review
from shared.imports.review.view import ReviewView
from shared.imports.undo import pages as undo_pages
from shared.imports.web import file_response, mapping_response, raise_upload_limit
from shared.pages.forms import Form
from shared.pages.rendering import done, show
from shared.pages.routes import Pages
from shared.pages.words import Bilingual, t, zone
from shared.refusal import Conflict
from shared.storage.mongo import Db, Document
from shared.time.clock import Clock
from shared.web import allow, current
from shared.web.problems import language
from shared.web.schemas import Id, Input

_FORMATS = ("xlsx", "csv")
_MAX_SHORT_ROWS = 1_000
_COMPLETED = Bilingual("已完成", "Completed")
MOVE_IN = ("/office/move-in", Bilingual("数据迁入", "Move in"))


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
        return jobs.get_authorised(self.database, self.importer, job_id, current())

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
        if job["total"] <= _MAX_SHORT_ROWS:
            check_preview(self.new_importer(), job["_id"], database=self.database, clock=self.clock)
        return self.job(job["_id"])

    def start_preview(self, form: Form) -> Document:
        """Queue a preview of the uploaded file. Raises Invalid if the file is unreadable."""
        values = form.load(self.form_schema())
        path = self.scope_of(values["organisation_id"])
        caller = current()
        caller.must_reach("coordinator", path)
        mapping = request.files.get("mapping")
        return jobs.start(
            self.importer,
            _read_table(self.lists_people, self.clock().astimezone(zone()).date()),
            (mapping.read() or None) if mapping else None,
            {**values, "organisation_path": path, "by": caller.volunteer_id}
            | {"dry_run": True, "accept_valid": False, "preview": True, "confirms_names": True},
            database=self.database,
            now=self.clock(),
            use_remembered=True,
        )


def pages(config: ImportPageConfig, rule: str = "") -> Pages:
    """Build the upload page at ``href`` and the template, job and error report pages below it.

    With a ``rule`` in place of ``href``, ``config`` may be a proxy that the URL resolves.
    """
    routes = Pages(f"imports_{rule or config.importer.name}", __name__, rule or config.href)
    routes.add_app_template_global(display.word_rows)
    # Must run before the CSRF check, which reads the form.
    routes.before_request_funcs.setdefault(None, []).insert(0, raise_upload_limit)

    @routes.route("", methods=["GET", "POST"])
    @allow("coordinator")
    def begin() -> Response:
        organisations = config.organisations()
        linked = [item for item in organisations if item[0] == request.args.get("organisation_id")]
        form = Form({"organisation_id": (linked or organisations)[0][0]} if organisations else {})
        if form.sent and (problem := _find_source_problem(config.lists_people)):
            form.wrong("file", problem)
        elif form.sent and form.attempt(lambda: config.start_preview(form)):
            return _redirect(config.url_of(config.check_if_short(form.result)))
        latest = jobs.list_recent(
            config.database,
            config.importer.name,
            current().paths("coordinator"),
            by=current().volunteer_id if config.importer.confidential else None,
        )
        return show(
            f"{config.templates}/begin.html",
            title=str(config.title),
            status=form.status,
            form=form,
            units=organisations,
            accepts_paste=config.lists_people,
            jobs=[(job, config.status(job), display.count_imported(job)) for job in latest],
            href=config.href,
            back=_back_link(config.back),
        )

    @routes.get("/template.<string:kind>")
    @allow("coordinator")
    def template(kind: str) -> Response:
        kind = kind if kind in _FORMATS else "xlsx"
        data = sheets.template(config.importer.columns, language(), kind)
        return file_response(data, config.importer.name, kind, f"{config.title.zh}-模板")

    @routes.route("/<string:job_id>", methods=["GET", "POST"])
    @allow("coordinator", secret=True)
    def one(job_id: str) -> Response:
        return _open_job(config, config.job(job_id))

    @routes.get("/<string:job_id>/mapping.json")
    @allow("coordinator")
    def mapping(job_id: str) -> Response:
        return mapping_response(config.review(config.job(job_id)))

    @routes.post("/<string:job_id>/decide")
    @allow("coordinator")
    def decide(job_id: str) -> Response:
        return _confirm(config, config.job(job_id))

    @routes.get("/<string:job_id>/problems.<string:kind>")
    @allow("coordinator")
    def problems(job_id: str, kind: str) -> Response:
        job = config.job(job_id)
        kind = kind if kind in _FORMATS else "xlsx"
        data = sheets.build_error_report(job["problems"], kind)
        return file_response(
            data, f"{config.importer.name}-problems", kind, f"{config.title.zh}-问题清单"
        )

    undo_pages.add_pages(routes, config)
    return routes


def _read_pasted(accepts_paste: bool) -> str:
    text = request.form.get("pasted", "")
    return text if accepts_paste and text.strip() else ""


def _find_source_problem(accepts_paste: bool) -> str:
    """Return a message unless the request has exactly one of a file and a pasted list."""
    has_file = bool(request.files.get("file"))
    has_text = bool(_read_pasted(accepts_paste))
    if has_file and has_text:
        return t("文件和粘贴的名单请只保留一种。", "Use either a file or a pasted list, not both.")
    if has_file or has_text:
        return ""
    if accepts_paste:
        return t("请选择要导入的表格，或粘贴名单。", "Choose a file to import, or paste a list.")
    return t("请选择要导入的表格。", "Choose a file to import.")


def _read_table(accepts_paste: bool, today: date) -> tuple[str, bytes]:
    """Return the name and content of the uploaded file, or of the pasted list as a text file."""
    if upload := request.files.get("file"):
        return upload.filename or "table", upload.read()
    headings = PastedCells(
        name=t("姓名", "Name"),
        sex=t("性别", "Sex"),
        phone=t("手机号", "Phone"),
        age=t("年龄", "Age"),
        village=t("所在村", "Village"),
    )
    text = build_table(_read_pasted(accepts_paste), headings, today)
    return t("粘贴的名单.csv", "Pasted list.csv"), text.encode()


def _confirm(config: ImportPageConfig, job: Document) -> Response:
    """Confirm a preview, unless the results that the page showed are out of date."""
    if job.get("replaced_by"):
        zh = "这份预览刚被修改过，尚未导入。请核对最新的结果。"
        en = "This preview has just been changed, so it was not imported. Check the new results."
        return done(config.url_of(config.latest(job)), zh, en, is_refusal=True)
    offered = config.declarations(job) if config.is_undecided(job) else ()
    ticked = [item for item in offered if request.form.get(item.field) == "on"]
    if not ticked and any(item.is_required for item in offered):
        zh = f"尚未导入。请先在页面底部勾选“{offered[0].label.zh}”。"
        en = f"Nothing was imported. First tick “{offered[0].label.en}” at the foot of the page."
        return done(config.url_of(job), zh, en, is_refusal=True)
    is_answered = not (job.get("unmapped") or job.get("unconfirmed"))
    # Pass the file on before confirming, after which the worker deletes it.
    if (sequel := config.sequel) and job["ignored"] and config.is_undecided(job) and is_answered:
        facts = {**sequel.facts(job), "by": current().volunteer_id}
        config.review(job).pass_on(sequel.config.importer, facts, sequel.has_content)
    jobs.confirm_preview(
        job["_id"],
        request.form.get("accept_valid") == "on",
        current().volunteer_id,
        name=config.importer.name,
        database=config.database,
        now=config.clock(),
        # If the import finds more new rows than the page showed, it becomes a preview again.
        seen=job["accepted"],
        statements=[name for item in ticked for name in item.statements],
    )
    return done(config.url_of(job), "开始导入。", "Import started.")


def _find_next_step(config: ImportPageConfig, job: Document) -> tuple[str, Bilingual]:
    if (sequel := config.sequel) and job["state"] == "done" and not job["dry_run"]:
        name = sequel.config.importer.name
        if preview := jobs.find_sequel(config.database, name, job, config.clock()):
            return sequel.config.url_of(preview), sequel.label
    return config.next_step or display.find_next_step(job)


def _open_job(config: ImportPageConfig, job: Document) -> Response:
    form = Form()
    if form.sent and "discard" in request.form:
        return _discard(config, job)
    if form.sent and (response := _repair(config, job, form)):
        return response
    if job.get("replaced_by"):
        return _redirect(config.url_of(config.latest(job), request.query_string.decode()))
    if config.is_undecided(job) and not job.get("review"):
        job = config.check_if_short(jobs.requeue_preview(config.database, job))
    return _show_job(config, job, form)


def _show_job(config: ImportPageConfig, job: Document, form: Form) -> Response:
    review = config.review(job)
    undecided = config.is_undecided(job)
    overview = review.overview if undecided else None
    is_running = job["state"] in ("waiting", "writing")
    return show(
        f"{config.templates}/job.html",
        title=f"{config.title}{t('：', ': ')}{job['file_name']}",
        status=form.status,
        back=_back_link((config.href, config.title)),
        form=form,
        progress=display.count_progress(job) if is_running else None,
        undecided=undecided,
        review=_view_review(config, review) if overview else None,
        import_title=str(config.title),
        other_import=_suggest_import(review) if overview else None,
        badge=config.status(job),
        imported=display.count_imported(job),
        not_imported=display.word_not_imported(job),
        next_step=_find_next_step(config, job),
        undo_offer=undo_pages.offer_undo(job, config.clock()),
        mistakes=[] if overview else sheets.group_problems(job["problems"]),
        job=job,
        href=config.href,
    )


def _view_review(config: ImportPageConfig, review: Review) -> ReviewView:
    position = read_position(request.args, review)
    declarations = config.declarations(review.job)
    return ReviewView(review, position, declarations, lists_people=config.lists_people)


def _discard(config: ImportPageConfig, job: Document) -> Response:
    try:
        config.review(job).discard()
    except Conflict as error:
        url = config.url_of(config.latest(config.job(job["_id"])))
        return done(url, error.text("zh"), error.text("en"), is_refusal=True)
    return done(config.href, "已放弃，没有导入任何内容。", "Discarded. Nothing was imported.")


def _suggest_import(review: Review) -> tuple[str, Bilingual] | None:
    tables = review.require_overview()["tables"]
    if not all(table["problem"] for table in tables):
        return None
    headings = [column["name"] for table in tables for column in table["columns"]]
    return display.suggest_import(review.importer.name, headings)


def _repair(config: ImportPageConfig, job: Document, form: Form) -> Response | None:
    """Apply the review form and return to its place. Return None if the form has errors."""
    review = config.review(job)
    try:
        if replacement := review.own_replacement():  # submitted twice
            return _redirect(config.url_of(replacement, request.query_string.decode()))
        review.require_overview()
    except Conflict as error:
        url = config.url_of(config.latest(job))
        return done(url, error.text("zh"), error.text("en"), is_refusal=True)
    position = read_position(request.args, review)
    if not form.attempt(lambda: read_changes(request.form, review, position)):
        return None
    changes: Changes = form.result
    place = _find_next_place(review, position, changes)
    if "go" in request.form and not (changes.added.to_json() or changes.removed):
        return _redirect(config.url_of(job, *place))
    by = current().volunteer_id
    forget = "forget" in request.form
    if form.attempt(lambda: review.revise(changes.added, changes.removed, by, forget=forget)):
        checked = config.check_if_short(form.result)
        if changes.removed and (query := _find_reopened(review, config.review(checked))):
            place = (query, "questions")
        return _redirect(config.url_of(checked, *place))
    for field in form.errors.keys() & {"file", "mapping", "choices"}:
        form.trouble = " ".join(form.errors.pop(field))
    if (latest := config.latest(config.job(job["_id"])))["_id"] != job["_id"]:
        refusal = jobs.PreviewReplaced()
        return done(config.url_of(latest), refusal.zh, refusal.en, is_refusal=True)
    return None


def _find_next_place(review: Review, position: Position, changes: Changes) -> tuple[str, str]:
    """Return the query and anchor to show after the form: where it asked to go, or its own.

    A navigation button posts its target's query string as "go". In a position, ``edit`` is the row
    being edited, ``column`` the selected column, ``ask`` the index of the question, and ``show``
    the filter on the rows.
    """
    if "go" in request.form:
        query = dict(parse_qsl(request.form["go"]))
        target = read_position(query, review)
        if target.edit:
            return target.query, f"row-{target.edit}"
        is_in_panel = target.column or target.ask != position.ask or "table" not in query
        return target.query, "questions" if is_in_panel else ""
    if changes.has_answer and not position.show:
        return position.at_question(position.ask).query, "questions"
    query_after = position._replace(edit=0, column="").query
    if changes.has_answer:
        return query_after, "questions"
    return query_after, f"row-{changes.row}" if changes.row else ""


def _find_reopened(before: Review, after: Review) -> str:
    """Return the query of the question that a choice, now taken back, had answered."""
    subjects = {subject for card in before.cards(each=True) for subject in card.subjects}
    for index, card in enumerate(after.cards()):
        if not subjects.issuperset(card.subjects):
            return Position().at_question(index).query or "ask=0"
    return ""


def _redirect(url: str) -> Response:
    return make_response(redirect(url, 303))


def _back_link(link: tuple[str, Bilingual]) -> tuple[str, str]:
    return link[0], str(link[1])
