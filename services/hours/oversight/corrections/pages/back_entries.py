"""Office pages to list back-entries and their batches, and to review a single back-entry.

The list has a table for batches and one for single entries. The status "filed" means undecided; the
filter "waiting" narrows that to what the caller may decide.
"""

from typing import Any

from flask import Response, make_response, redirect
from marshmallow import fields, validate

from services.hours.core.page_components.pages.office import (
    OfficeContext,
    get_denial_message,
    redirect_to_next,
)
from services.hours.core.page_components.pages.statuses import (
    ALL_LABEL,
    BADGES,
    WAITING_LABEL,
    status_options,
)
from services.hours.oversight.corrections.domain.records import Batch, Submission
from services.hours.oversight.corrections.operations.back_entries import (
    approve_back_entry,
    decline_back_entry,
)
from services.hours.oversight.corrections.operations.conditions import (
    must_be_uninvolved,
    with_conditions,
)
from services.hours.oversight.corrections.operations.submissions import withdraw_submission
from services.hours.oversight.corrections.pages.proofs import add_proof_pages
from services.hours.oversight.corrections.schemas import ApproveBody, DeclineBody
from services.hours.oversight.corrections.views.batches import list_batches
from services.hours.oversight.corrections.views.files import can_read_proof
from services.hours.oversight.corrections.views.submissions import (
    SubmissionFilter,
    list_submissions,
    read_submission,
)
from shared.language.stored_texts import localise
from shared.office.back_entry_links import BATCHES_URL, LIST_URL
from shared.pages import Bilingual, Form, Pages, done, show, t
from shared.pages.form_data import load_query
from shared.sole_decisions.waivers import is_alone
from shared.web import allow, current
from shared.web.problems import language
from shared.web.schemas import CursorArgs, Id

HREF = LIST_URL
WAITING = "waiting"
ALL = "all"
_STATES = ("filed", "approved", "declined", "withdrawn")


class ListArgs(CursorArgs):
    """List filters. ``state`` is a status, "all", or "waiting" (for the caller's decision)."""

    organisation_id = Id(load_default=None)
    batches = fields.String(load_default=None)  # the cursor of the table of batches
    state = fields.String(load_default=WAITING, validate=validate.OneOf((WAITING, ALL, *_STATES)))


def pages(context: OfficeContext) -> Pages:
    """Build the list and detail pages."""
    routes = Pages("office_back_entries", __name__, url_prefix=HREF)

    @routes.get("")
    @allow("organiser")
    def list_back_entries() -> Response:
        by = current()
        args = load_query(ListArgs())
        # An organiser decides nothing, so show her all undecided entries instead.
        if args["state"] == WAITING and not by.has("coordinator"):
            args["state"] = "filed"
        query = _build_query(args)
        page = (args["cursor"], args["limit"])
        batches = list_batches(
            query.organisation_id,
            query.status,
            args["batches"] or None,
            args["limit"],
            by=by,
            context=context,
        )
        if query.waiting:
            batches["items"] = [row for row in batches["items"] if _is_callers_turn(row, context)]
        results = list_submissions(
            query, *page, by=by, repository=context.store.back_entries, context=context
        )
        own_queue = [(WAITING, WAITING_LABEL)] if by.has("coordinator") else []
        return show(
            "corrections/back_entries.html",
            title=t("补录", "Back-entries"),
            form=Form(args),
            units=context.organisation_choices(by, "organiser"),
            state=args["state"],
            states=[*own_queue, *status_options(_STATES), (ALL, ALL_LABEL)],
            badges=BADGES,
            batches=batches,
            **results,
        )

    @routes.route("/<string:key>", methods=["GET", "POST"])
    @allow("organiser")
    def review_back_entry(key: str) -> Response:
        """Show a back-entry, and approve or reject it."""
        by = current()
        back_entries = context.store.back_entries
        entry = read_submission(key, by=by, repository=back_entries, context=context)
        if "corrects" in entry:  # only its batch shows what it changes
            return make_response(redirect(f"{BATCHES_URL}/{entry['batch_id']}", 303))
        forms = {name: Form(name=name) for name in ("approve", "decline")}
        if _submit_decision(forms, key, context):
            # Read a short first page to find the next entry to review.
            remaining = list_submissions(
                SubmissionFilter(None, "filed", waiting=True, with_batches=False),
                cursor=None,
                limit=2,
                by=by,
                repository=back_entries,
                context=context,
            )["items"]
            return redirect_to_next(
                remaining, href, HREF, Bilingual("处理结果已保存。", "Decision saved.")
            )
        return show(
            "corrections/back_entry.html",
            title=t("补录详情", "Back-entry details"),
            entry=with_conditions(entry, current(), context),
            can_read_proof=can_read_proof(entry, current(), context.store),
            status=max(form.status for form in forms.values()),
            forms=forms,
            reason=localise(entry["reason"], language()),
            badge=BADGES[entry["status"]],
            denial_reason=_denial_reason(entry, context),
            can_amend=entry["status"] == "filed" and entry["filed_by"] == by.volunteer_id,
            back=(HREF, t("补录", "Back-entries")),
            upload=Form(name="proof"),
        )

    @routes.post("/<string:key>/withdraw")
    @allow("organiser")
    def withdraw(key: str) -> Response:
        withdraw_submission(
            key, by=current(), repository=context.store.back_entries, context=context
        )
        return done(f"{HREF}/{key}", "补录已撤回。", "Back-entry withdrawn.")

    add_proof_pages(routes, context.store.back_entries, context)

    return routes


def _build_query(args: dict[str, Any]) -> SubmissionFilter:
    state = args["state"]
    if state == WAITING:
        return SubmissionFilter(args["organisation_id"], "filed", waiting=True, with_batches=False)
    status = None if state == ALL else state
    return SubmissionFilter(args["organisation_id"], status, with_batches=False)


def _is_callers_turn(batch: Batch, context: OfficeContext) -> bool:
    """Return whether the caller did not submit the batch, or has nobody else to decide it."""
    by = current()
    if batch["filed_by"] != by.volunteer_id:
        return by.reaches("coordinator", batch["organisation_path"])
    # This id is set if all the waiting lines are one person's. She cannot decide her own hours, so
    # she does not count as a colleague who could.
    waiting = batch["waiting"]
    excluded_id = (waiting["volunteer_id"] if waiting else None) or ""
    return is_alone(by, batch["organisation_path"], context, [excluded_id])


def href(row: Any) -> str:
    """Return the URL of a back-entry's page."""
    return f"{HREF}/{row['_id']}"


def _submit_decision(forms: dict[str, Form], key: str, context: OfficeContext) -> bool:
    approve = forms["approve"]
    decline = forms["decline"]
    kwargs: dict[str, Any] = {"by": current(), "context": context}
    if approve.sent:
        return approve.attempt(
            lambda: approve_back_entry(key, approve.load(ApproveBody())["proof_sha256"], **kwargs)
        )
    return decline.sent and decline.attempt(
        lambda: decline_back_entry(key, decline.load(DeclineBody())["reason"], **kwargs)
    )


def _denial_reason(entry: Submission, context: OfficeContext) -> str | None:
    """Return the reason the caller cannot decide, or None if they can."""

    def check() -> None:
        current().must_reach("coordinator", context.store.replicas.path_of(entry))
        must_be_uninvolved(current(), entry, entry["filed_by"], context)

    return get_denial_message(check)
