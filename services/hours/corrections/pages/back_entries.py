"""Office pages to add, list and review back-entries (hours without a check-in)."""

from datetime import datetime, timedelta
from typing import Any
from urllib.parse import urlencode

from flask import Response, make_response, redirect, request
from marshmallow import fields, validate

from services.hours.corrections.api.schemas import ApproveBody, DeclineBody
from services.hours.corrections.domain.back_entries import Presence
from services.hours.corrections.operations.back_entries import (
    approve_back_entry,
    decline_back_entry,
    file_back_entry,
    may_file_own,
)
from services.hours.corrections.operations.conditions import must_be_uninvolved, with_conditions
from services.hours.corrections.operations.submissions import withdraw_submission
from services.hours.corrections.pages.my_requests import explain_obstacle
from services.hours.corrections.pages.proofs import add_proof_pages
from services.hours.corrections.views import SubmissionFilter, list_submissions, read_submission
from services.hours.page_components.pages.office import (
    OfficeContext,
    get_denial_message,
    redirect_to_next,
    rename_error_fields,
)
from services.hours.page_components.pages.statuses import (
    ALL_LABEL,
    BADGES,
    WAITING_LABEL,
    status_options,
)
from shared.pages import Bilingual, Form, Pages, done, show, t
from shared.pages.form_data import load_query
from shared.pages.words import clock, day
from shared.web import allow, current
from shared.web.schemas import CursorArgs, Id, Input, Instant, Prose, Text

HREF = "/office/back-entries"
WAITING, ALL = "waiting", "all"
_STATES = ("filed", "approved", "declined", "withdrawn")
_LOOK_BACK = timedelta(days=62)
_MAX_ACTIVITIES = 200


class ListArgs(CursorArgs):
    """List filters. ``state`` is a status, "all", or "waiting" (for the caller's decision)."""

    organisation_id = Id(load_default=None)
    state = fields.String(load_default=WAITING, validate=validate.OneOf((WAITING, ALL, *_STATES)))


class BackEntryForm(Input):
    """The back-entry form: BackEntryBody with the volunteer's number in place of their id."""

    shift_id = Id(required=True)
    number = Text(required=True, max=40)
    check_in_at = Instant(required=True)
    check_out_at = Instant(required=True)
    role = Text(load_default="", min=0, max=100)
    reason = Prose(required=True, min=2, max=500)


def pages(context: OfficeContext) -> Pages:
    """Build the list and detail pages."""
    routes = Pages("office_back_entries", __name__, url_prefix=HREF)

    @routes.get("")
    @allow("organiser")
    def list_back_entries() -> Response:
        by, args = current(), load_query(ListArgs())
        if args["state"] == WAITING and not by.has("coordinator"):
            args["state"] = "filed"
        query, page = _build_query(args), (args["cursor"], args["limit"])
        results = list_submissions(
            query, *page, by=by, repository=context.store.back_entries, store=context.store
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
            **results,
        )

    @routes.route("/<string:key>", methods=["GET", "POST"])
    @allow("organiser")
    def review_back_entry(key: str) -> Response:
        """Show a back-entry, and approve or reject it."""
        by, back_entries = current(), context.store.back_entries
        entry = read_submission(key, by=by, repository=back_entries, context=context)
        forms = {name: Form(name=name) for name in ("approve", "decline")}
        if _submit_decision(forms, key, context):
            remaining = list_submissions(
                SubmissionFilter(None, "filed", waiting=True),
                None,
                2,
                by=by,
                repository=back_entries,
                store=context.store,
            )["items"]
            return redirect_to_next(remaining, href, HREF, Bilingual("已处理。", "Decision saved."))
        return show(
            "corrections/back_entry.html",
            title=t("补录详情", "Back-entry details"),
            entry=with_conditions(entry, current(), context),
            status=max(form.status for form in forms.values()),
            forms=forms,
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
            key, by=current(), repository=context.store.back_entries, store=context.store
        )
        return done(f"{HREF}/{key}", "已撤回。", "Back-entry withdrawn.")

    add_proof_pages(routes, context.store.back_entries, context)
    _add_create_route(routes, context)
    return routes


def _build_query(args: dict[str, Any]) -> SubmissionFilter:
    state = args["state"]
    if state == WAITING:
        return SubmissionFilter(args["organisation_id"], "filed", waiting=True)
    return SubmissionFilter(args["organisation_id"], None if state == ALL else state)


def href(row: Any) -> str:
    """Return the URL of a back-entry's page."""
    return f"{HREF}/{row['_id']}"


def _submit_decision(forms: dict[str, Form], key: str, context: OfficeContext) -> bool:
    approve, decline = forms["approve"], forms["decline"]
    kwargs: dict[str, Any] = {"by": current(), "context": context}
    if approve.sent:
        return approve.attempt(
            lambda: approve_back_entry(key, approve.load(ApproveBody())["proof_sha256"], **kwargs)
        )
    return decline.sent and decline.attempt(
        lambda: decline_back_entry(key, decline.load(DeclineBody())["reason"], **kwargs)
    )


def _denial_reason(entry: Any, context: OfficeContext) -> str | None:
    """Return the reason the caller cannot decide, or None if they can."""

    def check() -> None:
        current().must_reach("coordinator", context.store.copies.path_of(entry))
        must_be_uninvolved(current(), entry, entry["filed_by"], context)

    return get_denial_message(check)


def _add_create_route(routes: Pages, context: OfficeContext) -> None:
    @routes.route("/new", methods=["GET", "POST"])
    @allow("organiser")
    def add_back_entry() -> Response:
        shift_id = request.args.get("shift_id", "")
        is_own = bool(shift_id) and request.args.get("number") == current().number
        if is_own and not may_file_own(shift_id, current(), context=context):
            # With colleagues, she requests her hours as any volunteer does.
            return make_response(
                redirect(f"/my/corrections/new?{urlencode({'shift_id': shift_id})}", 303)
            )
        shifts = _shift_choices(context)
        form = Form(_initial_values(shifts))
        if form.sent and form.attempt(lambda: _submit_back_entry(form, context)):
            message = (
                "已提交。请上传证明，并由其他妇联干部审核。",
                "Back-entry saved. Upload evidence so that someone else can approve it.",
            )
            return done(f"{HREF}/{form.result['_id']}", *message)
        options = [(shift["shift_id"], shift["label"]) for shift in shifts]
        return show(
            "corrections/new_back_entry.html",
            title=t("补录时长", "Add a back-entry"),
            status=form.status,
            form=form,
            shifts=options,
            obstacle=explain_obstacle(shift_id, context),
            back=(HREF, t("补录", "Back-entries")),
        )


def _submit_back_entry(form: Form, context: OfficeContext) -> Any:
    body = form.load(BackEntryForm())
    reason = body.pop("reason")
    volunteer_id = context.directory(current()).require(body.pop("number"), "number")["_id"]
    with rename_error_fields(volunteer_id="number"):
        return file_back_entry(
            Presence(volunteer_id=volunteer_id, **body), reason, by=current(), context=context
        )


def _shift_choices(context: OfficeContext) -> list[dict[str, Any]]:
    """Return the shifts of the last two months, plus any named in the query string."""
    now = context.clock()
    paths = current().paths("organiser")
    activities = context.store.copies.ended_activities(
        paths, now - _LOOK_BACK, now, _MAX_ACTIVITIES
    )
    shift_id = request.args.get("shift_id", "")
    requested = context.store.copies.activity_for_shift(shift_id) if shift_id else None
    if requested and requested["_id"] not in {activity["_id"] for activity in activities}:
        activities.insert(0, requested)
    return [
        {**shift, "label": _shift_label(activity["title"], shift["start"], shift["end"])}
        for activity in activities
        for shift in activity["shifts"]
    ]


def _shift_label(title: str, start: datetime, end: datetime) -> str:
    return f"{day(start)} {clock(start)}–{clock(end)} {title}"


def _initial_values(shifts: list[dict[str, Any]]) -> dict[str, Any]:
    """Return the form's initial values, including the times of the requested shift."""
    values: dict[str, Any] = {"number": request.args.get("number", "")[:40]}
    shift_id = request.args.get("shift_id", "")
    for shift in shifts:
        if shift["shift_id"] == shift_id:
            values |= {
                "shift_id": shift_id,
                "check_in_at": shift["start"],
                "check_out_at": shift["end"],
            }
    return values
