"""The organiser's page for an activity: view shifts, decide on sign-ups and send messages.

``get_managed_activity`` admits an organiser of the host organisation, and the activity's person in
charge. ``manages`` is true only for the organiser. ``form.attempt`` runs a function and returns
whether it succeeded, leaving its value in ``form.result`` or its errors in the form.
"""

from collections.abc import Callable
from datetime import datetime
from functools import partial
from typing import Any, Protocol
from urllib.parse import urlencode

from flask import Response, request
from marshmallow import fields, validate
from werkzeug.datastructures import MultiDict

from services.activities.context import Context
from services.activities.core.applicants.views import (
    build_person_rows,
    build_shift_rows,
    sum_places,
)
from services.activities.core.messages.operations import SendMessage, send_message
from services.activities.core.messages.schemas import MessageInput
from services.activities.core.messages.views import clean_messages, list_copied_messages
from services.activities.core.programme.domain.lifecycle import undo_deadline
from services.activities.core.programme.domain.records import Activity, ActivityView
from services.activities.core.programme.pages import show_activity_tab
from services.activities.core.programme.views import (
    get_managed_activity,
    list_cleaned_lines,
    serialise_activity,
)
from services.activities.core.rosters.operations.rosters import RosterPage, read_roster_page
from services.activities.core.rosters.schemas import RosterArgs
from services.activities.core.sign_ups.operations.bulk_decisions import (
    VERDICTS,
    DecideSeveral,
    decide_several,
)
from services.activities.core.sign_ups.operations.roster_access import Criteria
from services.activities.core.sign_ups.pages import organiser_labels as labels
from services.activities.settings import ActivitySettings
from shared.json_types import JsonDict
from shared.office.group_messages import describe_sent_message, find_unseen_preview
from shared.pages import Bilingual, Form, Pages, done, t
from shared.pages.form_data import form_to_json
from shared.pages.words import when
from shared.refusal import Refusal
from shared.web import allow, current
from shared.web.problems import language
from shared.web.schemas import Id, Input, Prose

_PAGE_SIZE = 50
_FILTERS = ("shift_id", "status", "q", "cursor")


class ChosenInput(Input):
    """The selected sign-ups and the decision to apply to them.

    ``pending`` are the sign-ups that the page showed as open applications.
    """

    people = fields.List(Id(), required=True, validate=validate.Length(min=1, max=200))
    pending = fields.List(Id(), load_default=list, validate=validate.Length(max=200))
    verdict = fields.String(required=True, validate=validate.OneOf(VERDICTS))
    reason = Prose(load_default=None, allow_none=True, max=500)


class Correction(Protocol):
    """The form that corrects past shifts, which the overview embeds."""

    @property
    def form(self) -> Form: ...

    @property
    def macros(self) -> str:
        """Name the template that has the macros ``activity_head`` and ``section``."""


CorrectActivity = Callable[[Activity], Response | Correction | None]
"""Returns the redirect after saving a correction, or else the form if there is one."""


def pages(context: Context, correct_activity: CorrectActivity) -> Pages:
    """Build the routes. They require only sign-in, as a person in charge may have no role."""
    routes = Pages("applicants", __name__, url_prefix="/organise")

    @routes.route("/<string:activity_id>", methods=["GET", "POST"])
    @allow("volunteer")
    def show_sign_ups(activity_id: str) -> Any:
        """Show the page. Once a shift is over, its form to correct that is posted here too."""
        return render_page(activity_id, Form(), context, correct_activity)

    @routes.post("/<string:activity_id>/decide")
    @allow("volunteer")
    def decide_selected_sign_ups(activity_id: str) -> Any:
        form = Form()

        def apply_decision() -> Any:
            chosen = form.load(ChosenInput())
            message = DecideSeveral(
                activity_id,
                chosen["people"],
                chosen["verdict"],
                current(),
                chosen["reason"],
                pending_ids=chosen["pending"],
            )
            return chosen["verdict"], decide_several(message, context=context)

        if not form.attempt(apply_decision):
            if "people" in form.errors:
                form.errors["people"] = [t("请先勾选人员。", "Select at least one person.")]
            return render_page(activity_id, form, context, correct_activity)
        # ``count`` people were decided. ``refused`` has a (name, error) for each failure.
        verdict, (count, refused) = form.result
        return _report_decision(activity_id, verdict, count, refused)

    @routes.get("/<string:activity_id>/decide")
    @allow("volunteer")
    def redirect_to_sign_ups(activity_id: str) -> Any:
        """Show the page when the browser returns to the form's URL after sign-in."""
        return render_page(activity_id, Form(), context, correct_activity)

    settings: ActivitySettings = context.settings

    @routes.route("/<string:activity_id>/message", methods=["GET", "POST"])
    @allow("volunteer")
    def message_volunteers(activity_id: str) -> Any:
        caller = current()
        store = context.store
        activity = get_managed_activity(activity_id, caller, store=store)
        initial = {"shift_id": request.args.get("shift_id", ""), "statuses": ["accepted"]}
        form = Form(initial)

        def send() -> Any:
            loaded = form.load(MessageInput())
            return send_message(SendMessage(activity_id, by=caller, **loaded), context=context)

        is_valid = form.sent and form.attempt(partial(_preview_message, form, activity, context))
        unseen = form.result if is_valid else ""
        if is_valid and not unseen and form.attempt(send):
            notice = describe_sent_message(form.result["people"], form.result.get("unreachable", 0))
            return done(f"/organise/{activity_id}/message", notice.zh, notice.en)
        form.seconds = None  # no countdown: the error says to try again tomorrow
        shifts = activity["shifts"]
        roles = dict.fromkeys(role["name"] for shift in shifts for role in shift["roles"])
        return show_activity_tab(
            "applicants/message.html",
            activity,
            "message",
            context,
            status=form.status,
            form=form,
            unseen=unseen,
            can_send=activity["status"] not in ("draft", "cancelled"),
            shifts=[(shift["shift_id"], when(shift["start"])) for shift in shifts],
            roles=[(name, name) for name in roles],
            sent=list_copied_messages(activity, context),
            daily_limit=settings.messages_a_day,
        )

    return routes


def _preview_message(form: Form, activity: Activity, context: Context) -> str:
    typed = form.load(MessageInput())["text"]
    return find_unseen_preview(form, typed, *clean_messages([typed], activity, context))


def _report_decision(
    activity_id: str, verdict: str, count: int, refused: list[tuple[str, Refusal]]
) -> Response:
    verb = {
        "accept": Bilingual("已通过", "accepted"),
        "decline": Bilingual("未通过或已移出名单", "declined or removed"),
        "withdraw": Bilingual("已代为取消报名", "cancelled on their behalf"),
    }[verdict]
    errors = [f"{name}{t('：', ': ')}{error.text(language())}" for name, error in refused]
    zh, en = labels.summarise_bulk_action(verb, count, errors)
    if not count and len(errors) == 1:
        zh = en = errors[0]
    href = f"/organise/{activity_id}?{request.query_string.decode()}#people"
    return done(href, zh, en, is_refusal=bool(refused))


def render_page(
    activity_id: str, form: Form, context: Context, correct_activity: CorrectActivity
) -> Response:
    """Render the overview, or the people if the query asks for them, with ``form``'s errors."""
    store = context.store
    caller = current()
    now = context.clock()
    record = get_managed_activity(activity_id, caller, store=store)
    activity = serialise_activity(record, store)
    tab, filters = _choose_tab(activity)
    correction = correct_activity(record) if tab == "overview" else None
    if isinstance(correction, Response):
        return correction
    roster: RosterPage = {"items": [], "next_cursor": None, "counts": {}, "counted_all": None}
    if tab == "people" or filters:
        filter_form = Form()
        if filter_form.attempt(lambda: _load_roster(activity_id, filters, context)):
            roster = filter_form.result
        elif form.status == 200:  # an error of the submitted form takes precedence
            form = filter_form
    manages = caller.reaches("organiser", record["organisation_path"])
    has_ended = bool(record["ends_at"] and record["ends_at"] <= now)
    running = _count_on_site(record, now, context) if tab == "overview" else []
    url = f"/organise/{activity_id}"
    return show_activity_tab(
        f"applicants/{tab}.html",
        record,
        tab,
        context,
        status=max(form.status, correction.form.status if correction else 0),
        activity=activity,
        cleaned_lines=list_cleaned_lines(record, context) if tab == "overview" else [],
        correction=correction,
        form=form,
        filters=_build_filter_form(filters),
        counts=roster["counts"],
        people=build_person_rows(roster["items"], store=store, now=now),
        can_decide=record["status"] in ("published", "ended"),
        decide_url=f"{url}/decide?{request.query_string.decode()}".removesuffix("?"),
        next_href=_page_url(url, filters, roster["next_cursor"]) if roster["next_cursor"] else "",
        first_href=_page_url(url, filters, "") if "cursor" in filters else "",
        shifts=build_shift_rows(activity, manages=manages, now=now),
        shift_options=[(shift["shift_id"], when(shift["start"])) for shift in activity["shifts"]],
        totals=sum_places(activity),
        running=running,
        # The time until which the last edit of the activity can be undone.
        undo_deadline=undo_deadline(record, now) if manages else None,
        can_take_over=activity["needs_somebody"] and manages and not has_ended,
        labels=labels,
    )


def _choose_tab(activity: ActivityView) -> tuple[str, JsonDict]:
    """Return the tab to show, and the filters for its list of people.

    Any filter in the URL selects the people tab, which a draft does not have. The overview lists
    only pending applications.
    """
    args = request.args
    wants_people = args.get("tab") == "people" or any(key in args for key in _FILTERS)
    if wants_people and activity["status"] != "draft":
        return "people", {key: args[key] for key in _FILTERS if args.get(key)}
    return "overview", _pending_filters(activity)


def _count_on_site(activity: Activity, now: datetime, context: Context) -> list[dict[str, int]]:
    """Return the head counts of each shift that is running."""
    return [
        context.store.on_site.counts(shift["shift_id"])
        for shift in activity["shifts"]
        if not shift["cancelled"] and shift["start"] <= now < shift["end"]
    ]


def _build_filter_form(filters: JsonDict) -> Form:
    """Show the filters in use, also when another form of the page was submitted."""
    return Form(filters, name="filters")


def _pending_filters(activity: ActivityView) -> JsonDict:
    """Return the filters that select the pending applications, or none if there are none.

    For a course they show one lesson, because a decision applies to all lessons.
    """
    shift_ids = [
        shift["shift_id"]
        for shift in activity["shifts"]
        if any(role["applied"] for role in shift["roles"])
    ]
    if not shift_ids:
        return {}
    return {"status": "applied"} | ({"shift_id": shift_ids[0]} if activity["course"] else {})


def _load_roster(activity_id: str, args: JsonDict, context: Context) -> RosterPage:
    """Validate the filters with the API's schema, and read one page of this page's own size."""
    schema = RosterArgs()
    loaded = schema.load(form_to_json(schema, MultiDict(args)))
    loaded.pop("limit")
    sort = loaded.pop("sort")
    cursor = loaded.pop("cursor")
    criteria = Criteria(activity_id=activity_id, **loaded)
    return read_roster_page(criteria, sort, cursor, _PAGE_SIZE, current(), context=context)


def _page_url(url: str, filters: JsonDict, cursor: str) -> str:
    return f"{url}?{urlencode({**filters, 'cursor': cursor})}#people"
