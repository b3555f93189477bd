"""The pages of an import: upload, review and progress."""

from datetime import date

from flask import Response, request

from shared.imports import display, jobs, sheets, undo_pages, uploads
from shared.imports.page_actions import confirm_preview, correct_preview, discard_preview, see_other
from shared.imports.page_config import ImportPageConfig
from shared.imports.pasted import PastedCells, build_table
from shared.imports.review.position import read_position
from shared.imports.review.repairs import Review
from shared.imports.review.view import ReviewView
from shared.imports.web import file_response, mapping_response, raise_upload_limit
from shared.pages.forms import Form
from shared.pages.rendering import show
from shared.pages.routes import Pages
from shared.pages.words import Bilingual, t, zone
from shared.storage.mongo import Document
from shared.web import allow, current
from shared.web.problems import language

_FORMATS = ("xlsx", "csv")
MOVE_IN = ("/office/move-in", Bilingual("数据迁入", "Move in"))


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
        elif form.sent and form.attempt(lambda: _start_preview(config, form, organisations)):
            return see_other(config.url_of(config.check_if_short(form.result)))
        cursor = request.args.get("cursor") or None
        latest, next_cursor = jobs.page_recent(
            config.database,
            config.importer.name,
            current().paths("coordinator"),
            cursor,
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
            next_href=f"{config.href}?cursor={next_cursor}" if next_cursor else "",
            first_href=config.href if cursor else "",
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
        return confirm_preview(config, config.job(job_id))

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


def _start_preview(
    config: ImportPageConfig, form: Form, organisations: list[tuple[str, str]]
) -> Document:
    """Queue a preview of the uploaded file. Raises Invalid if the file is unreadable."""
    values = form.load(config.form_schema())
    path = config.scope_of(values["organisation_id"])
    caller = current()
    caller.must_reach("coordinator", path)
    mapping = request.files.get("mapping")
    is_default = values["organisation_id"] in dict(organisations[:1])
    return uploads.start(
        config.importer,
        _read_table(config.lists_people, config.clock().astimezone(zone()).date()),
        (mapping.read() or None) if mapping else None,
        {**values, "organisation_path": path, "by": caller.volunteer_id}
        | {"dry_run": True, "accept_valid": False, "preview": True, "confirms_names": True}
        | {"has_default_organisation": is_default},
        database=config.database,
        now=config.clock(),
        use_remembered=True,
    )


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
        remark=t("备注", "Remarks"),
    )
    text = build_table(_read_pasted(accepts_paste), headings, today)
    return t("粘贴的名单.csv", "Pasted list.csv"), text.encode()


def _find_next_step(config: ImportPageConfig, job: Document) -> tuple[str, Bilingual]:
    if (sequel := config.sequel) and job["state"] == "done" and not job["dry_run"]:
        name = sequel.config.importer.name
        if preview := jobs.find_sequel(config.database, name, job, config.clock()):
            return sequel.config.url_of(preview), sequel.label
    return config.next_step or display.find_next_step(job)


def _open_job(config: ImportPageConfig, job: Document) -> Response:
    form = Form()
    if form.sent and "discard" in request.form:
        return discard_preview(config, job)
    if form.sent and (response := correct_preview(config, job, form)):
        return response
    if job.get("replaced_by"):
        return see_other(config.url_of(config.latest(job), request.query_string.decode()))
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


def _suggest_import(review: Review) -> tuple[str, Bilingual] | None:
    tables = review.require_overview()["tables"]
    if not all(table["problem"] for table in tables):
        return None
    headings = [column["name"] for table in tables for column in table["columns"]]
    return display.suggest_import(review.importer.name, headings)


def _back_link(link: tuple[str, Bilingual]) -> tuple[str, str]:
    return link[0], str(link[1])
