"""An activity's public page, with a sign-up button for each role of each shift."""

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from flask import Response, redirect

from services.activities.context import Context
from services.activities.core.browsing.views.cards import (
    Illustration,
    get_illustrations,
)
from services.activities.core.browsing.views.dates import describe_dates
from services.activities.core.browsing.views.viewer import load_viewer
from services.activities.core.news import views as news_views
from services.activities.core.programme.domain import courses, role_credits
from services.activities.core.programme.domain.records import Activity
from services.activities.core.programme.domain.staffing import count_staffing
from services.activities.core.programme.operations import can_manage_activity
from services.activities.core.programme.store.series import series_of
from services.activities.core.programme.views import (
    clean_activities,
    list_cleaned_lines,
    require_visible,
)
from services.activities.core.shared_texts.store.filters import clean_texts
from services.activities.core.sign_ups import views as sign_ups_views
from services.activities.core.sign_ups.domain.agreements import AgreementNotAccepted, get_agreement
from services.activities.core.sign_ups.domain.eligibility import allows_joining
from services.activities.core.sign_ups.domain.questions import AnswerMissing, has_form
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.domain.rules import ACTIVE_STATUSES
from services.activities.core.sign_ups.operations.form import (
    can_name_children,
    list_serving_children,
    may_hide_children,
)
from services.activities.core.sign_ups.operations.sign_up import sign_up
from services.activities.core.sign_ups.operations.sign_up_request import SignUpRequest
from services.activities.core.sign_ups.pages.labels import CONFIRMATIONS, can_check_in_or_out, state
from services.activities.core.sign_ups.pages.offers import Offers
from services.activities.core.sign_ups.schemas import SignUpInput
from services.activities.core.stand_ins.operations import list_offers
from services.activities.store import Store
from shared.pages import Form, Pages, done, show, t
from shared.pages.maps import map_url
from shared.pages.rendering import show_visitors_site_of
from shared.pages.words import dial
from shared.web import allow, current, current_or_none
from shared.web.problems import language


def _preview_activity(
    activity: Activity, pictured: Illustration, context: Context
) -> news_views.LinkPreview | None:
    if activity["status"] == "draft":
        return None
    dates = describe_dates(activity, store=context.store, now=context.clock())
    cancelled = t("活动已取消", "Cancelled") if activity["status"] == "cancelled" else ""
    return news_views.build_link_preview(
        activity["title"],
        " · ".join(filter(None, (cancelled, *dates, activity["location"]))),
        f"/activities/{activity['_id']}",
        pictured["picture"],
        pictured["drawing"],
        site_url=context.url,
    )


def pages(context: Context) -> Pages:
    routes = Pages("one_activity", __name__, url_prefix="/activities")

    @routes.get("/<string:activity_id>")
    @allow("public")
    def show_activity(activity_id: str) -> Response:
        return _render(activity_id, Form(), context)

    @routes.post("/<string:activity_id>/shifts/<string:shift_id>/sign-up")
    @allow("volunteer", provisional=True)
    def submit_sign_up(activity_id: str, shift_id: str) -> Any:
        form = Form()

        def submit() -> Any:
            role_id = form.load(SignUpInput())["role_id"]
            message = SignUpRequest(shift_id, current().volunteer_id, role_id)
            try:
                row = sign_up(message, context=context)
            except (AnswerMissing, AgreementNotAccepted):  # this sign-up needs the full form
                return redirect(f"/activities/shifts/{shift_id}/form?role_id={role_id or ''}", 303)
            notice = CONFIRMATIONS[row["status"]]
            return done(f"/my/shifts/{row['_id']}", notice.zh, notice.en)

        return form.result if form.attempt(submit) else _render(activity_id, form, context)

    @routes.get("/<string:activity_id>/shifts/<string:shift_id>/sign-up")
    @allow("public")
    def redirect_to_activity(activity_id: str, shift_id: str) -> Any:
        """Redirect a browser that requests the form's URL after sign-in or a reload."""
        return redirect(f"/activities/{activity_id}#s-{shift_id}", 303)

    return routes


def _render(activity_id: str, form: Form, context: Context) -> Response:
    now = context.clock()
    caller = current_or_none()
    stored = require_visible(activity_id, caller, context.store)
    [public] = clean_activities([stored], context)
    activity = sign_ups_views.get_activity_details(public, caller, context=context, now=now)
    viewer = load_viewer(caller, context, now)
    upcoming = [row for row in activity["shifts"] if not row["over"] and not row["cancelled"]]
    own_by_shift = {shift["shift_id"]: shift["mine"] for shift in activity["shifts"]}
    buttons = Offers(
        activity,
        now,
        has_questions=has_form(stored),
        has_agreement=get_agreement(stored) is not None,
        has_children=bool(list_serving_children(caller, stored, context)),
        can_name_children=can_name_children(caller, stored),
        lesson_counts=_lesson_counts_by_role(stored, own_by_shift, now),
        refusals={
            shift["shift_id"]: refusal.text(language())
            for shift in upcoming
            if not viewer.has_booked(shift) and (refusal := viewer.find_refusal(public, shift))
        },
    )
    own = (shift["mine"] for shift in upcoming)
    booked = next((row for row in own if row and row["status"] in ACTIVE_STATUSES), None)
    # Only accepted volunteers see the personal number of the person in charge.
    personal = booked["contact"]["phone"] if booked and booked["contact"] else None
    if personal == "—":  # the placeholder for a missing number
        personal = None
    if booked and booked["status"] == "accepted":
        # The title and the location stay as they are, because she may share the page.
        [own_copy] = clean_activities([stored], context, has_place=True)
        activity["description"] = own_copy["description"]
        activity["risks"] = own_copy["risks"]
        activity["bring"] = own_copy.get("bring", "")
    can_manage = caller is not None and can_manage_activity(caller, stored)
    contact = activity["contact"] or personal or ""
    pictured = get_illustrations([activity], store=context.store)[0]
    show_visitors_site_of(stored["organisation_path"])
    return show(
        "browsing/activity.html",
        title=activity["title"],
        count_staffing=count_staffing,
        status=form.status,
        back=("/activities", t("全部活动", "All activities")),
        activity=activity,
        pictured=pictured,
        link_preview=_preview_activity(public, pictured, context),
        teams=_team_names(activity["team_ids"], context),
        form=form,
        upcoming=upcoming,
        offers=buttons,
        may_hide_children=may_hide_children(caller, stored),
        offered_places=list_offers(public, caller.volunteer_id if caller else None, context),
        agreement=get_agreement(public),
        booked=booked,
        allows_joining=allows_joining(stored),
        location=public["location"],
        map_url=map_url(activity["address"], activity["point"]),
        contact=contact.removeprefix("+86"),
        phone=dial(contact),
        can_manage=can_manage,
        cleaned_lines=list_cleaned_lines(stored, context) if can_manage else [],
        state=state,
        check_in_time=can_check_in_or_out,
        now=now,
        grace_minutes=context.settings.withdrawal_grace_minutes,
        other_dates=_other_dates(stored, now, context.store),
    )


def _lesson_counts_by_role(
    activity: Activity, own_by_shift: Mapping[str, SignUp | None], now: datetime
) -> dict[str, int]:
    """Map each learner role's ID to the number of lessons that its button signs up for.

    The first upcoming lesson's button covers them all; later ones get 0 and have no button. Empty
    if the learner already has some lessons, as they then sign up lesson by lesson.
    """
    upcoming = [shift for shift in courses.lessons(activity) if shift["start"] > now]
    own = (own_by_shift[shift["shift_id"]] for shift in upcoming)
    if any(row and row["status"] in ACTIVE_STATUSES for row in own):
        return {}
    counts: dict[str, int] = {}
    for lesson in upcoming:
        for role in lesson["roles"]:
            is_for_learners = role_credits.get_credit_type(role) == role_credits.TRAINING
            if is_for_learners and role["role_id"] not in counts:
                others = courses.other_upcoming_lessons(activity, lesson["shift_id"], role, now)
                counts[role["role_id"]] = 1 + len(others)
                counts |= {role_id: 0 for _shift_id, role_id in others}
    return counts


def _other_dates(activity: Activity, now: datetime, store: Store) -> list[Activity]:
    """Return the other upcoming published activities in the series."""
    weeks = store.series.list_activities(series_of(activity), now)
    upcoming = [week for week in weeks if week["status"] == "published"]
    return [week for week in upcoming if week["_id"] != activity["_id"]]


def _team_names(team_ids: list[str], context: Context) -> list[str]:
    if not team_ids:
        return []
    store = context.store
    names = [team["name"] for team in store.replicas.teams(team_ids).values()]
    return clean_texts(names, (), "/", database=store.database, today=context.today)
