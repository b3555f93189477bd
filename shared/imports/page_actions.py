"""Handle the forms of an import's review page: correct, discard or confirm the preview.

A correction makes a new preview, which replaces the old one. The old one's URL then redirects.
"""

from typing import NamedTuple
from urllib.parse import parse_qsl

from flask import Response, make_response, redirect, request

from shared.imports import jobs
from shared.imports.page_config import ImportPageConfig
from shared.imports.review.form import Changes, read_changes
from shared.imports.review.position import Position, read_position
from shared.imports.review.repairs import Review
from shared.pages.forms import Form
from shared.pages.rendering import done
from shared.refusal import Conflict
from shared.storage.mongo import Document
from shared.web import current


def confirm_preview(config: ImportPageConfig, job: Document) -> Response:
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


def discard_preview(config: ImportPageConfig, job: Document) -> Response:
    try:
        config.review(job).discard()
    except Conflict as error:
        url = config.url_of(config.latest(config.job(job["_id"])))
        return done(url, error.text("zh"), error.text("en"), is_refusal=True)
    return done(config.href, "已放弃，没有导入任何内容。", "Discarded. Nothing was imported.")


def correct_preview(config: ImportPageConfig, job: Document, form: Form) -> Response | None:
    """Apply the review form and redirect to the result. Return None if the form has errors."""
    review = config.review(job)
    try:
        if replacement := review.own_replacement():  # submitted twice
            return see_other(config.url_of(replacement, request.query_string.decode()))
        review.require_overview()
    except Conflict as error:
        url = config.url_of(config.latest(job))
        return done(url, error.text("zh"), error.text("en"), is_refusal=True)
    position = read_position(request.args, review)
    if not form.attempt(lambda: read_changes(request.form, review, position)):
        return None
    changes: Changes = form.result
    destination = _find_destination(review, position, changes)
    if "go" in request.form and not (changes.added.to_json() or changes.removed):
        return see_other(config.url_of(job, *destination))
    by = current().volunteer_id
    forget = "forget" in request.form
    if form.attempt(lambda: review.revise(changes.added, changes.removed, by, forget=forget)):
        checked = config.check_if_short(form.result)
        if changes.removed and (query := _find_reopened(review, config.review(checked))):
            destination = _Destination(query, "questions")
        return see_other(config.url_of(checked, *destination))
    for field in form.errors.keys() & {"file", "mapping", "choices"}:
        form.trouble = " ".join(form.errors.pop(field))
    if (latest := config.latest(config.job(job["_id"])))["_id"] != job["_id"]:
        refusal = jobs.PreviewReplaced()
        return done(config.url_of(latest), refusal.zh, refusal.en, is_refusal=True)
    return None


class _Destination(NamedTuple):
    query: str
    anchor: str


def _find_destination(review: Review, position: Position, changes: Changes) -> _Destination:
    """Return the part of the review to show next. A navigation button posts its query as "go"."""
    if "go" in request.form:
        query = dict(parse_qsl(request.form["go"]))
        target = read_position(query, review)
        if target.edit:
            return _Destination(target.query, f"row-{target.edit}")
        is_in_panel = target.column or target.ask != position.ask or "table" not in query
        return _Destination(target.query, "questions" if is_in_panel else "")
    if changes.has_answer and not position.show:
        return _Destination(position.at_question(position.ask).query, "questions")
    query_after = position._replace(edit=0, column="").query
    if changes.has_answer:
        return _Destination(query_after, "questions")
    return _Destination(query_after, f"row-{changes.row}" if changes.row else "")


def _find_reopened(before: Review, after: Review) -> str:
    """Return the query of the question that a choice, now taken back, had answered."""
    subjects = {subject for card in before.cards(each=True) for subject in card.subjects}
    for index, card in enumerate(after.cards()):
        if not subjects.issuperset(card.subjects):
            return Position().at_question(index).query or "ask=0"
    return ""


def see_other(url: str) -> Response:
    return make_response(redirect(url, 303))
