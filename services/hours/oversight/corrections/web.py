"""Review and approve a batch, and serve proofs, for the pages and the API."""

from flask import Response

from services.hours.context import Context
from services.hours.oversight.corrections.domain.records import Batch
from services.hours.oversight.corrections.operations import batch_decisions
from services.hours.oversight.corrections.operations.batch_review import BatchReview, OpenLine
from services.hours.oversight.corrections.views.batches import BatchView
from services.hours.oversight.corrections.views.files import Download
from shared.json_types import JsonDict
from shared.web import current
from shared.web.files import FileName, serve_file


def approve_from_input(key: str, body: JsonDict, context: Context) -> Batch:
    """Approve and return a batch from a loaded ``BackEntryBatchApproval``."""
    approval = batch_decisions.Approval(body["strike"], body["reason"], body["proof_sha256"])
    return batch_decisions.approve_batch(key, approval, by=current(), context=context)


def review_lines(view: BatchView, context: Context) -> dict[str, OpenLine]:
    """Return what the caller can do about each waiting line, by its id."""
    rows = BatchReview(current(), context).list_open([line.record for line in view.lines])
    return {row.line["_id"]: row for row in rows}


def as_download(proof: Download) -> Response:
    """Serve an uploaded file as an attachment that browsers will not render, run or sniff."""
    response = serve_file(proof.parts, proof.kind, FileName("证明材料", proof.name))
    response.headers["Content-Security-Policy"] = "default-src 'none'; sandbox"
    return response
