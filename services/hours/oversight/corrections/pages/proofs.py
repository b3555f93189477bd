"""Office routes to upload and download evidence for back-entries and correction requests."""

from flask import Response, request

from services.hours.core.page_components.pages.office import OfficeContext
from services.hours.oversight.corrections.domain.submissions import Upload
from services.hours.oversight.corrections.operations.submissions import attach_proof
from services.hours.oversight.corrections.store.submissions import Submissions
from services.hours.oversight.corrections.views.files import read_proof
from services.hours.oversight.corrections.web import as_download
from shared.pages import Form, Pages, done, show, t
from shared.pictures import MAX_BYTES
from shared.web import allow, current

_MAX_BODY_BYTES = MAX_BYTES + 64 * 1024


def add_proof_pages(routes: Pages, repository: Submissions, context: OfficeContext) -> None:
    """Add ``/<key>/proof``: GET downloads the evidence and POST uploads it."""
    # Raise the size limit before the CSRF check reads the form.
    routes.before_request_funcs.setdefault(None, []).insert(0, _raise_size_limit)

    @routes.get("/<string:key>/proof")
    @allow("volunteer")
    def download_proof(key: str) -> Response:
        return as_download(
            read_proof(key, by=current(), repository=repository, store=context.store)
        )

    @routes.post("/<string:key>/proof")
    @allow("organiser")
    def upload_proof(key: str) -> Response:
        form = Form(name="proof")
        record_url = request.path.removesuffix("/proof")
        if form.attempt(lambda: _attach(key, repository, context)):
            return done(record_url, "证明材料已上传。", "Evidence uploaded.")
        return show(
            "corrections/proof.html",
            title=t("上传证明材料", "Upload evidence"),
            form=form,
            status=form.status,
            action=request.path,
            back=(record_url, t("返回", "Back")),
        )


def _raise_size_limit() -> None:
    if request.path.endswith("/proof"):
        request.max_content_length = _MAX_BODY_BYTES


def _attach(key: str, repository: Submissions, context: OfficeContext) -> object:
    file = request.files.get("file")
    data = file.read() if file else b""
    upload = Upload(data, (file and file.filename) or "", (file and file.mimetype) or "")
    return attach_proof(key, upload, by=current(), repository=repository, context=context)
