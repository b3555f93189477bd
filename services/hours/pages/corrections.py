"""Pages under /my/corrections, where volunteers request and track corrections to their hours."""

from typing import Any

from flask import Response, request

from services.hours.context import Context
from services.hours.domain.late.corrections import Asked
from services.hours.domain.late.proofs import Upload
from services.hours.domain.late.refusals import ProofMissing
from services.hours.http.late.proofs import as_download
from services.hours.http.late.schemas import CorrectionBody
from services.hours.operations.late.attach_proof import attach_proof, prepare_proof
from services.hours.operations.late.file_correction import file_correction
from services.hours.operations.late.withdraw_filed import withdraw_filed
from services.hours.pages.reading import LINES, cursor, onward
from services.hours.store import Store
from services.hours.views.late.filed import filed_by_herself, one_filed, proof_of
from services.hours.views.late.subject import subject_of
from shared.pages import Form, Pages, done, show, t
from shared.pictures import LARGEST
from shared.storage.mongo import Document
from shared.web import allow, current

HREF = "/my/corrections"
_WIDE = ("/new", "/proof")


def pages(context: Context) -> Pages:
    """Build the request list, form and detail pages."""
    routes = Pages("corrections", __name__, url_prefix=HREF)
    take_files(routes, _WIDE)
    _list(routes, context.store)
    _ask(routes, context)
    _steps(routes, context)
    return routes


def take_files(routes: Pages, ends: tuple[str, ...]) -> None:
    """Raise the request size limit for paths ending in one of ``ends``.

    Uses a URL preprocessor so that the limit is set before anything reads the form.
    """

    @routes.url_value_preprocessor
    def raise_size_limit(endpoint: str | None, values: dict[str, Any] | None) -> None:
        if request.path.endswith(ends):
            request.max_content_length = LARGEST + 64 * 1024


def _list(routes: Pages, store: Store) -> None:
    @routes.get("")
    @allow("volunteer")
    def mine() -> Response:
        """List the caller's requests, newest first."""
        page = filed_by_herself(cursor(), LINES, by=current(), among=store.corrections, store=store)
        return show(
            "hours/corrections.html",
            title=t("我的更正申请", "My correction requests"),
            back=("/hours", t("我的时长", "My hours")),
            items=page["items"],
            next_href=onward(HREF, page["next_cursor"]),
        )


def _ask(routes: Pages, context: Context) -> None:
    def submit(form: Form, subject: Document) -> Document:
        """Submit the request, validating the evidence first so that a bad file stores nothing."""
        details = Asked(**form.load(CorrectionBody(exclude=("journal_id", "shift_id"))), **subject)
        upload = upload_of()
        if upload:
            upload = prepare_proof(upload)
        correction = file_correction(details, by=current(), context=context)
        if upload:
            corrections = context.store.corrections
            attach_proof(
                correction["_id"], upload, by=current(), among=corrections, context=context
            )
        return correction

    @routes.route("/new", methods=["GET", "POST"])
    @allow("volunteer")
    def ask() -> Response:
        """Request a correction to a wrong or missing entry."""
        ids = (request.args.get("journal_id", ""), request.args.get("shift_id", ""))
        original = subject_of(*ids, by=current(), store=context.store)
        form = Form({name: original[name] for name in ("check_in_at", "check_out_at")})
        subject = {name: original[name] for name in ("journal_id", "shift_id")}
        if form.sent and form.attempt(lambda: submit(form, subject)):
            return done(
                f"{HREF}/{form.result['_id']}",
                "申请已提交，办理进度会通知您。",
                "Request submitted. We will notify you of its progress.",
            )
        return show(
            "hours/ask_correction.html",
            title=t("申请更正", "Request a correction"),
            status=form.status,
            back=("/hours", t("我的时长", "My hours")),
            form=form,
            stood=original,
        )


def _steps(routes: Pages, context: Context) -> None:
    corrections = context.store.corrections

    @routes.get("/<string:key>")
    @allow("volunteer")
    def one(key: str) -> Response:
        """Show a request and its progress."""
        return _shown(key, Form(), context)

    @routes.get("/<string:key>/proof")
    @allow("volunteer")
    def proof(key: str) -> Response:
        """Download the evidence."""
        return as_download(proof_of(key, by=current(), among=corrections, store=context.store))

    _changes(routes, context)


def _changes(routes: Pages, context: Context) -> None:
    corrections = context.store.corrections

    @routes.post("/<string:key>/proof")
    @allow("volunteer")
    def attach(key: str) -> Response:
        """Upload or replace the evidence."""
        form = Form()
        if form.attempt(
            lambda: attach_proof(key, _needed(), by=current(), among=corrections, context=context)
        ):
            return done(f"{HREF}/{key}", "证明已上传。", "Evidence uploaded.")
        return _shown(key, form, context)

    @routes.post("/<string:key>/withdraw")
    @allow("volunteer")
    def withdraw(key: str) -> Response:
        """Withdraw the caller's request."""
        form = Form()
        if form.attempt(
            lambda: withdraw_filed(key, by=current(), among=corrections, store=context.store)
        ):
            return done(f"{HREF}/{key}", "申请已撤回。", "Your request was withdrawn.")
        return _shown(key, form, context)


def upload_of() -> Upload | None:
    """Return the uploaded file, or None if no file was chosen."""
    file = request.files.get("file")
    if not file or not file.filename:
        return None
    return Upload(file.read(), file.filename, file.mimetype or "")


def _needed() -> Upload:
    if upload := upload_of():
        return upload
    raise ProofMissing(field="file")


def _shown(key: str, form: Form, context: Context) -> Response:
    store = context.store
    correction = one_filed(key, by=current(), among=store.corrections, context=context)
    return show(
        "hours/correction.html",
        title=correction["activity_title"],
        status=form.status,
        back=(HREF, t("我的更正申请", "My correction requests")),
        form=form,
        one=correction,
        mine=correction["filed_by"] == current().volunteer_id,
    )
