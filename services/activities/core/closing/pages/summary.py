"""The page for an activity's photos, summary and results.

The results are ``guests`` (people reached), ``goods`` and ``fen`` (money). With the summary and
photos they form the "archive". The page has several forms, and the submitted one is recognised by
its fields: one with "guests" carries the results.

An ``EditForm`` is prefilled with the stored values, and reads the request if it is ``sent``.
``lock_for_edit`` keeps other edits waiting until the request ends, so it must precede the read.
"""

from typing import Any

from flask import Response, request

from services.activities.context import Context
from services.activities.core.closing.operations.archive import (
    SaveSummary,
    save_activity_results,
    save_activity_summary,
)
from services.activities.core.closing.operations.closing import CloseActivity, close_activity
from services.activities.core.closing.operations.co_hosts import save_co_hosts
from services.activities.core.closing.pages.results_form import parse_results, results_form_values
from services.activities.core.closing.schemas import CoHostsInput, SummaryInput
from services.activities.core.programme.domain import lifecycle
from services.activities.core.programme.domain.records import Activity
from services.activities.core.programme.pages import show_activity_tab
from services.activities.core.programme.views import get_managed_activity
from shared.json_types import JsonDict
from shared.pages import EditForm, Form, Pages, done, t
from shared.parsing.cells import join_list
from shared.web import allow, current
from shared.web.revisions import lock_for_edit


def pages(context: Context) -> Pages:
    """Build the pages. A person in charge without a role can do everything except close."""
    routes = Pages("closing", __name__, url_prefix="/organise")

    @routes.get("/<string:activity_id>/summary")
    @allow("volunteer")
    def show_summary(activity_id: str) -> Any:
        return render_page(activity_id, context)

    @routes.post("/<string:activity_id>/close")
    @allow("volunteer")
    def submit_closing(activity_id: str) -> Any:
        """Save the results and, unless the user chose only to save, close the activity."""
        return _submit_closing(activity_id, context)

    @routes.post("/<string:activity_id>/summary")
    @allow("volunteer")
    def summarise(activity_id: str) -> Any:
        form, revision = _submitted_archive_form(activity_id, context)

        def save_summary() -> Any:
            text = form.load(SummaryInput(partial=True)).get("summary", "")
            return save_activity_summary(
                SaveSummary(activity_id, text, current(), revision), context=context
            )

        if not form.attempt(save_summary):
            return render_page(activity_id, context, form=form)
        return done(f"/organise/{activity_id}/summary#summary", "总结已保存。", "Summary saved.")

    @routes.post("/<string:activity_id>/co-hosts")
    @allow("organiser")
    def name_co_hosts(activity_id: str) -> Any:
        lock_for_edit(activity_id)
        activity = get_managed_activity(activity_id, current(), store=context.store)
        form = _co_hosts_form(activity, sent=True)

        def save() -> Activity:
            names = form.load(CoHostsInput())["co_hosts"]
            return save_co_hosts(activity_id, names, current(), context=context)

        if not form.attempt(save):
            return render_page(activity_id, context, form=form)
        return done(f"/organise/{activity_id}/summary", "协办单位已保存。", "Co-hosts saved.")

    return routes


def _submit_closing(activity_id: str, context: Context) -> Any:
    form, revision = _submitted_archive_form(activity_id, context)
    # "count" is the value of the button that saves without closing.
    save_only = request.form.get("do") == "count"
    if not form.attempt(lambda: _save_or_close(form, activity_id, revision, save_only, context)):
        return render_page(activity_id, context, form=form)
    url = f"/organise/{activity_id}"
    if not save_only:
        return done(f"{url}/archive", "已结项，档案如下。", "Activity closed and archived.")
    closed = form.result["status"] == "closed"
    has_summary = "summary" in request.form
    url += "/archive" if closed and not has_summary else "/summary"
    if has_summary:
        return done(url, "已保存。", "Saved.")
    return done(url, "成果已保存。", "Results saved.")


def render_page(activity_id: str, context: Context, *, form: Form | None = None) -> Response:
    """Render the page. ``form`` is a rejected form."""
    caller = current()
    now = context.clock()
    activity = get_managed_activity(activity_id, caller, store=context.store)
    has_ended = bool(activity["ends_at"] and activity["ends_at"] <= now)
    is_editable = lifecycle.is_archive_editable(activity, now)
    manages = caller.reaches("organiser", activity["organisation_path"])
    return show_activity_tab(
        "closing/summary.html",
        activity,
        "summary",
        context,
        status=form.status if form else 200,
        activity=activity,
        photos=context.store.photos.list_for_activity(activity_id),
        form=form or Form(),
        summary=form if "summary" in request.form else _archive_form(activity),
        results=form if "guests" in request.form else _archive_form(activity),
        co_hosts=form if "co_hosts" in request.form else _co_hosts_form(activity),
        can_name_co_hosts=manages and activity["status"] != "cancelled",
        caption_form=caption_form,
        has_started=bool(activity["starts_at"] and activity["starts_at"] <= now),
        is_editable=is_editable,
        # The results of a closed activity can be corrected at any time, unlike its summary.
        can_edit_results=is_editable or activity["status"] == "closed",
        can_close=activity["status"] in ("published", "ended") and has_ended and manages,
        max_photos=context.settings.photos,
    )


def caption_form(photo: JsonDict, *, sent: bool = False) -> EditForm:
    return EditForm({"about": photo["about"]}, photo["_id"], sent=sent)


def _co_hosts_form(activity: Activity, *, sent: bool = False) -> EditForm:
    names = join_list(activity.get("co_hosts", []), t("、", ", "))
    return EditForm({"co_hosts": names}, record=activity, sent=sent)


def _archive_form(activity: Activity, *, sent: bool = False) -> EditForm:
    """Build the form for summary and results."""
    results = activity.get("results")
    values = {
        "summary": activity.get("summary", ""),
        **(results_form_values(results) if results else {}),
    }
    return EditForm(values, record=activity, sent=sent)


def _submitted_archive_form(activity_id: str, context: Context) -> tuple[EditForm, int]:
    """Return the form, and the revision of the activity that it is compared with."""
    lock_for_edit(activity_id)
    activity = get_managed_activity(activity_id, current(), store=context.store)
    return _archive_form(activity, sent=True), activity["revision"]


def _has_no_results(form: Form, activity_id: str, context: Context) -> bool:
    """Whether results are neither entered nor stored, so that saving must not record zeros."""
    is_blank = not any(form.value(name).strip() for name in ("guests", "fen", "goods.0.name"))
    return is_blank and not context.store.activities.require(activity_id).get("results")


def _save_or_close(
    form: Form, activity_id: str, revision: int, save_only: bool, context: Context
) -> Any:
    results = parse_results(form) if "guests" in request.form else None
    summary = form.load(SummaryInput(partial=True)).get("summary")
    if save_only and summary is not None and _has_no_results(form, activity_id, context):
        return save_activity_summary(
            SaveSummary(activity_id, summary, current(), revision), context=context
        )
    if save_only:
        return save_activity_results(
            activity_id, results, current(), revision, summary=summary, context=context
        )
    message = CloseActivity(activity_id, current(), results, revision, summary)
    return close_activity(message, context=context)
