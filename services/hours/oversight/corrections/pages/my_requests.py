"""Pages under /my/corrections, where volunteers request and track corrections to their hours."""

from typing import Any, cast

from flask import Response, request

from services.hours.context import Context
from services.hours.core.ledger.domain.times import to_epoch_minute
from services.hours.core.ledger.views import clean_records
from services.hours.core.page_components.pages.display import PAGE_SIZE, cursor, next_page_url
from services.hours.core.page_components.pages.office import get_denial_message
from services.hours.oversight.corrections.domain.records import Submission
from services.hours.oversight.corrections.domain.refusals import ProofMissing
from services.hours.oversight.corrections.domain.requests import CorrectionInput
from services.hours.oversight.corrections.operations.request_previews import (
    find_overtime,
    preview_overtime,
    preview_request,
)
from services.hours.oversight.corrections.operations.requests import (
    file_correction,
    validate_correction,
)
from services.hours.oversight.corrections.operations.submissions import (
    attach_proof,
    prepare_proof,
    withdraw_request,
)
from services.hours.oversight.corrections.schemas import CorrectionBody
from services.hours.oversight.corrections.views.files import can_read_proof, read_proof
from services.hours.oversight.corrections.views.submissions import (
    get_correction_subject,
    list_own_submissions,
    must_accept_hours,
    read_submission,
)
from services.hours.oversight.corrections.web import as_download
from shared.pages import Form, Pages, done, show, t
from shared.pictures import MAX_BYTES
from shared.storage.mongo import Document
from shared.web import allow, current

HREF = "/my/corrections"
_UPLOAD_PATHS = ("/new", "/proof")
_TIME_FIELDS = ("check_in_at", "check_out_at")


def pages(context: Context) -> Pages:
    """Build the request list, form and detail pages."""
    routes = Pages("corrections", __name__, url_prefix=HREF)
    corrections = context.store.corrections
    allow_uploads(routes, _UPLOAD_PATHS)

    @routes.get("")
    @allow("volunteer")
    def list_my_requests() -> Response:
        """List the caller's requests, newest first."""
        page = list_own_submissions(
            cursor(), PAGE_SIZE, by=current(), repository=corrections, context=context
        )
        return show(
            "corrections/my_requests.html",
            title=t("我的更正申请", "My correction requests"),
            back=("/hours", t("我的时长", "My hours")),
            items=page["items"],
            next_href=next_page_url(HREF, page["next_cursor"]),
        )

    @routes.route("/new", methods=["GET", "POST"])
    @allow("volunteer")
    def request_correction() -> Response:
        """Request a correction to a wrong or missing entry."""
        return _request_correction(context)

    @routes.get("/<string:key>")
    @allow("volunteer")
    def show_request(key: str) -> Response:
        """Show a request and its progress."""
        return _render_correction(key, Form(), context)

    @routes.get("/<string:key>/proof")
    @allow("volunteer")
    def download_proof(key: str) -> Response:
        """Download the evidence."""
        return as_download(
            read_proof(key, by=current(), repository=corrections, store=context.store)
        )

    @routes.post("/<string:key>/proof")
    @allow("volunteer")
    def upload_proof(key: str) -> Response:
        """Upload or replace the evidence."""
        form = Form()
        if form.attempt(
            lambda: attach_proof(
                key, _require_upload(), by=current(), repository=corrections, context=context
            )
        ):
            return done(f"{HREF}/{key}", "证明材料已上传。", "Evidence uploaded.")
        return _render_correction(key, form, context)

    @routes.post("/<string:key>/withdraw")
    @allow("volunteer")
    def withdraw(key: str) -> Response:
        """Withdraw the caller's request."""
        form = Form()
        if form.attempt(lambda: withdraw_request(key, by=current(), context=context)):
            return done(f"{HREF}/{key}", "申请已撤回。", "Your request was withdrawn.")
        return _render_correction(key, form, context)

    return routes


def allow_uploads(routes: Pages, ends: tuple[str, ...]) -> None:
    """Raise the request size limit for paths ending in one of ``ends``.

    Uses a URL preprocessor so that the limit is set before anything reads the form.
    """

    @routes.url_value_preprocessor
    def raise_size_limit(endpoint: str | None, values: dict[str, Any] | None) -> None:
        if request.path.endswith(ends):
            request.max_content_length = MAX_BYTES + 64 * 1024


def explain_obstacle(shift_id: str | None, context: Context) -> str | None:
    """Return why the shift's hours cannot be added now, or None if they can."""
    if not shift_id:
        return None
    return get_denial_message(lambda: must_accept_hours(shift_id, context=context))


def get_upload() -> bytes | None:
    """Return the uploaded file, or None if no file was chosen."""
    file = request.files.get("file")
    if not file or not file.filename:
        return None
    return file.stream.read()


def _require_upload() -> bytes:
    upload = get_upload()
    if upload is None:
        raise ProofMissing(field="file")
    return upload


def _render_correction(key: str, form: Form, context: Context) -> Response:
    store = context.store
    correction = read_submission(key, by=current(), repository=store.corrections, context=context)
    return show(
        "corrections/my_request.html",
        title=correction["activity_title"],
        status=form.status,
        back=(HREF, t("我的更正申请", "My correction requests")),
        form=form,
        correction=correction,
        effect=preview_overtime(correction, context),
        can_read_proof=can_read_proof(correction, current(), store),
        mine=correction["filed_by"] == current().volunteer_id,
    )


def _request_correction(context: Context) -> Response:
    """Show the form, preview the total of its times, or submit it."""
    ids = (request.args.get("journal_id", ""), request.args.get("shift_id", ""))
    original = get_correction_subject(*ids, by=current(), store=context.store)
    form = Form({name: original[name] for name in _TIME_FIELDS})
    preview = None
    if form.sent and request.form.get("step") == "preview":
        if form.attempt(lambda: _validate_times(form, original, context)):
            preview = form.result
        form.status = 200  # an error is the preview's answer, and no failure of this request
    elif form.sent and form.attempt(lambda: _submit(form, original, context)):
        return done(
            f"{HREF}/{form.result['_id']}",
            "申请已提交，办理进度会通知您。",
            "Request submitted. We will notify you of its progress.",
        )
    return show(
        "corrections/new_request.html",
        title=t("申请更正", "Request a correction"),
        status=form.status,
        back=("/hours", t("我的时长", "My hours")),
        form=form,
        original=clean_records([original], context)[0],
        obstacle=explain_obstacle(original["shift_id"], context),
        effect=preview and preview_request(preview, context),
    )


def _read_input(body: Document, original: Document, context: Context) -> CorrectionInput:
    """Return the request that the form's fields make about the ``original`` entry or shift.

    She asks for overtime if she types a time outside the shift, or submits the recorded times as
    they are. Correcting only her departure to 11:00 does not ask for an early scan to count.
    """
    times = {}
    for name in _TIME_FIELDS:
        # The form shows no seconds, and a time that she leaves alone keeps its own.
        is_kept = to_epoch_minute(body[name]) == to_epoch_minute(original[name])
        times[name] = original[name] if is_kept else body[name]
    is_new_arrival = times["check_in_at"] != original["check_in_at"]
    is_new_departure = times["check_out_at"] != original["check_out_at"]
    has_overtime = True
    if is_new_arrival or is_new_departure:
        before, after = find_overtime(cast(Submission, original | times), context)
        has_overtime = (is_new_arrival and before > 0) or (is_new_departure and after > 0)
    return CorrectionInput(
        original["journal_id"],
        original["shift_id"],
        times["check_in_at"],
        times["check_out_at"],
        body.get("text", ""),
        has_overtime,
    )


def _validate_times(form: Form, original: Document, context: Context) -> Submission:
    details = _read_input(form.load(CorrectionBody(only=_TIME_FIELDS)), original, context)
    return validate_correction(details, by=current(), context=context)


def _submit(form: Form, original: Document, context: Context) -> Submission:
    """Submit the request, validating the evidence first so that a bad file stores nothing."""
    body = form.load(CorrectionBody(only=(*_TIME_FIELDS, "text")))
    details = _read_input(body, original, context)
    upload = get_upload()
    if upload is not None:
        upload = prepare_proof(upload)
    correction = file_correction(details, by=current(), context=context)
    if upload is not None:
        corrections = context.store.corrections
        attach_proof(
            correction["_id"], upload, by=current(), repository=corrections, context=context
        )
    return correction
