"""The page that previews, confirms and reports the undo of an import.

The preview divides the import's changes into those that would be reverted ("going") and those that
must be kept ("staying"), such as a volunteer whom another service already refers to.

``job["undo"]`` is the latest preview or undo. A preview's state goes from "checking" to
"previewed", and an undo's from "undoing" to "done". ``awaited`` lists the replies that other
services still owe. In a preview's counts, ``undone`` is what would be reverted.
"""

from datetime import datetime
from typing import NamedTuple

from flask import Response, make_response, redirect, request

from shared.impacts.schemas import take_consent
from shared.imports.page_config import MAX_SHORT_ROWS, ImportPageConfig
from shared.imports.undo import requests, views
from shared.imports.undo.schemas import ImportUndoDecision, ImportUndoQuery
from shared.imports.undo.state import RUNNING, find_obstacle, has_imported, is_undoing
from shared.imports.undo.steps import advance
from shared.pages.form_data import load_query
from shared.pages.forms import Form
from shared.pages.rendering import done, show
from shared.pages.routes import Pages
from shared.pages.words import t
from shared.refusal import Conflict
from shared.storage.mongo import Document
from shared.web import allow, current


class UndoOffer(NamedTuple):
    """The undo of a finished import, for imports/undo_offer.html."""

    is_running: bool
    obstacle: Conflict | None


def offer_undo(job: Document, now: datetime) -> UndoOffer | None:
    return UndoOffer(is_undoing(job), find_obstacle(job, now)) if has_imported(job) else None


def add_pages(routes: Pages, config: ImportPageConfig) -> None:
    """Add the page to an importer's pages."""

    @routes.post("/<string:job_id>/undo/preview")
    @allow("coordinator")
    def preview_undo(job_id: str) -> Response:
        job = config.job(job_id)
        try:
            requests.start_preview(job_id, current(), database=config.database, now=config.clock())
        except Conflict as error:
            return done(config.url_of(job), error.text("zh"), error.text("en"), is_refusal=True)
        if job["total"] <= MAX_SHORT_ROWS:  # begin in this request, without waiting for a worker
            advance(config.new_importer(), job_id, config.database, config.clock, only_preview=True)
        return make_response(redirect(f"{config.url_of(job)}/undo", 303))

    @routes.route("/<string:job_id>/undo", methods=["GET", "POST"])
    @allow("coordinator")
    def undo(job_id: str) -> Response:
        job = config.job(job_id)
        form = Form()
        if form.sent and form.attempt(lambda: _confirm(config, job_id, form)):
            return make_response(redirect(f"{config.url_of(job)}/undo", 303))
        return _show(config, config.job(job_id), form)


def _confirm(config: ImportPageConfig, job_id: str, form: Form) -> Document:
    body = form.load(ImportUndoDecision())
    return requests.start_undo(
        config.importer,
        job_id,
        current(),
        take_consent(body),
        # Without an id, the undo would run unpreviewed. "none" matches no preview, and is refused.
        preview_id=body["preview_id"] or "none",
        reason=body["reason"],
        database=config.database,
        now=config.clock(),
    )


def _show(config: ImportPageConfig, job: Document, form: Form) -> Response:
    undo = job.get("undo")
    if undo and undo["state"] == "previewed" and undo["by"] != current().volunteer_id:
        undo = None  # what can be undone depends on who does it
    # Measured first, so that the fingerprint is never newer than the figures on the page.
    is_previewed = undo and undo["state"] == "previewed"
    fingerprint = views.measure_undo(config.importer, job).fingerprint if is_previewed else ""
    query = load_query(ImportUndoQuery())
    is_finished = undo and undo["state"] not in RUNNING
    counts = views.list_counts(config.importer, undo) if undo and is_finished else []
    staying = sum(row.staying for row in counts)
    outcome: views.Listed = query["outcome"]
    if "outcome" not in request.args and not staying:
        outcome = "going"
    records = None
    if is_finished:
        records = views.list_records(
            config.importer, job, outcome, query["cursor"], current(), config.database
        )
    people = config.database["people"]
    author = undo and people.find_one({"_id": undo["by"]}, ["name"])
    return show(
        "imports/undo.html",
        title=t("撤销导入", "Undo import"),
        status=form.status,
        back=(config.url_of(job), job["file_name"]),
        form=form,
        job=job,
        undo=undo,
        fingerprint=fingerprint,
        author=author.get("name", "") if author else "",
        obstacle=find_obstacle(job, config.clock()),
        is_running=undo and not is_finished,
        is_waiting=undo and undo["awaited"],
        counts=counts,
        going=sum(row.undone for row in counts),
        extent=t(*views.word_undone(counts, job)),
        staying=staying,
        outcome=outcome,
        records=records,
        is_first_page=not query["cursor"],
        url=f"{config.url_of(job)}/undo",
        href=config.href,
    )
