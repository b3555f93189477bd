"""Office pages for correction requests: an organiser checks, then a coordinator decides."""

from typing import Any

from flask import Response
from marshmallow import fields, validate

from services.hours.core.page_components.pages.office import (
    OfficeContext,
    get_denial_message,
    redirect_to_next,
)
from services.hours.core.page_components.pages.statuses import (
    ALL_LABEL,
    BADGES,
    status_options,
)
from services.hours.oversight.corrections.domain.records import Submission
from services.hours.oversight.corrections.domain.requests import Verdict, checker_id_of
from services.hours.oversight.corrections.operations.conditions import (
    must_be_uninvolved,
    with_conditions,
)
from services.hours.oversight.corrections.operations.request_decisions import (
    check_correction,
    decide_correction,
)
from services.hours.oversight.corrections.operations.request_previews import (
    name_deciders,
    preview_overtime,
)
from services.hours.oversight.corrections.pages.back_entries import ALL
from services.hours.oversight.corrections.schemas import CheckBody, DecideBody
from services.hours.oversight.corrections.views.files import can_read_proof, read_proof
from services.hours.oversight.corrections.views.submissions import (
    SubmissionFilter,
    entry_for_correction,
    list_submissions,
    read_submission,
)
from services.hours.oversight.corrections.web import as_download
from shared.ids import id_from
from shared.office.back_entry_links import NOT_HERE_PATH
from shared.pages import Bilingual, Form, Pages, show, t
from shared.pages.form_data import load_query
from shared.web import allow, current
from shared.web.problems import language
from shared.web.schemas import CursorArgs, Id

HREF = "/office/corrections"
_STATES = ("filed", "checked", "accepted", "declined", "withdrawn")
_NEXT_ROLES = {"filed": "organiser", "checked": "coordinator"}


class ListArgs(CursorArgs):
    """Filters for the request list."""

    organisation_id = Id(load_default=None)
    state = fields.String(load_default="", validate=validate.OneOf(("", ALL, *_STATES)))


def pages(context: OfficeContext) -> Pages:
    """Build the list and detail pages."""
    routes = Pages("office_corrections", __name__, url_prefix=HREF)

    @routes.get("")
    @allow("organiser")
    def list_requests() -> Response:
        by = current()
        args = load_query(ListArgs())
        state = args["state"] or ("checked" if by.has("coordinator") else "filed")
        query = SubmissionFilter(args["organisation_id"], None if state == ALL else state)
        page = (args["cursor"], args["limit"])
        results = list_submissions(
            query, *page, by=by, repository=context.store.corrections, context=context
        )
        return show(
            "corrections/office_requests.html",
            title=t("更正申请", "Corrections"),
            form=Form({**args, "state": state}),
            state=state,
            badges=BADGES,
            units=context.organisation_choices(by, "organiser"),
            states=[*status_options(_STATES), (ALL, ALL_LABEL)],
            **results,
        )

    @routes.route("/<string:key>", methods=["GET", "POST"])
    @allow("organiser")
    def review_request(key: str) -> Response:
        """Show a correction request, and record its check or decision."""
        by = current()
        corrections = context.store.corrections
        correction = read_submission(key, by=by, repository=corrections, context=context)
        times = {
            "check_in_at": correction["check_in_at"],
            "check_out_at": correction["check_out_at"],
        }
        forms = {"check": Form(name="check"), "decide": Form(times, name="decide")}
        if state := _submit_review(forms, key, context):
            query = SubmissionFilter(None, state, waiting=by.has("coordinator"))
            remaining = list_submissions(
                query, None, 2, by=by, repository=corrections, context=context
            )["items"]
            back = f"{HREF}?state={state}"
            return redirect_to_next(
                remaining, href, back, Bilingual("处理结果已保存。", "Decision saved.")
            )
        line = entry_for_correction(correction, context=context, language=language())
        denial_reason = _denial_reason(correction, context)
        awaits_colleague = denial_reason and correction["status"] == "checked"
        sign_up_id = id_from(correction["shift_id"], correction["volunteer_id"])
        is_open = correction["status"] in _NEXT_ROLES
        return show(
            "corrections/office_request.html",
            title=t("更正申请详情", "Correction request"),
            status=max(form.status for form in forms.values()),
            entry=with_conditions(correction, by, context),
            can_read_proof=can_read_proof(correction, by, context.store),
            forms=forms,
            line=line,
            not_here_path=f"{NOT_HERE_PATH}?sign_up_id={sign_up_id}" if is_open else "",
            badge=BADGES[correction["status"]],
            denial_reason=denial_reason,
            deciders=name_deciders(correction, context) if awaits_colleague else [],
            effect=preview_overtime(correction, context),
            back=(HREF, t("更正申请", "Corrections")),
        )

    @routes.get("/<string:key>/proof")
    @allow("volunteer")
    def download_proof(key: str) -> Response:
        store = context.store
        return as_download(read_proof(key, by=current(), repository=store.corrections, store=store))

    return routes


def href(row: Any) -> str:
    """Return the URL of a request's page."""
    return f"{HREF}/{row['_id']}"


def _submit_review(forms: dict[str, Form], key: str, context: OfficeContext) -> str:
    """Apply the submitted check or decision and return the request's previous status.

    The status selects the next request to review. It is empty if nothing was applied.
    """
    check = forms["check"]
    decide = forms["decide"]
    kwargs: dict[str, Any] = {"by": current(), "context": context}
    if check.sent and check.attempt(
        lambda: check_correction(key, check.load(CheckBody())["finding"], **kwargs)
    ):
        return "filed"

    def act() -> Any:
        body = decide.load(DecideBody())
        verdict = Verdict(body.pop("decision") == "accept", **body)
        return decide_correction(key, verdict, **kwargs)

    return "checked" if decide.sent and decide.attempt(act) else ""


def _denial_reason(request: Submission, context: OfficeContext) -> str | None:
    """Return the reason the caller cannot take the request's next step, if it has one."""
    role = _NEXT_ROLES.get(request["status"])
    if role is None:
        return None
    checked_by = checker_id_of(request) if role == "coordinator" else None

    def check() -> None:
        current().must_reach(role, context.store.replicas.path_of(request))
        must_be_uninvolved(current(), request, checked_by, context)

    return get_denial_message(check)
