"""The public pages: home, search, monthly calendar, and an activity with its sign-up button.

A card stands for one activity, or for a whole weekly ``series``, whose other dates it counts in
``weekly``. Cards come best first, by ``availability``: "open" means that the viewer can take a
place, and "closed" that sign-up has ended. ACTIVE_STATUSES are applied, accepted and waitlisted.

``allow("volunteer")`` admits anyone who is signed in. ``provisional`` also admits a user whose
password was set with an unconfirmed code, so it is only for actions that give an impersonator
nothing.
"""

from calendar import Calendar
from collections.abc import Mapping
from datetime import date, datetime, time, timedelta
from typing import Any
from urllib.parse import urlencode

from flask import Response, redirect, request

from services.activities.browsing import views as browsing_views
from services.activities.browsing.views import Viewer, add_card_pictures, get_illustrations
from services.activities.context import Context
from services.activities.news import views as news_views
from services.activities.news.domain import DEFAULT_ILLUSTRATION
from services.activities.programme import views as programme_views
from services.activities.programme.domain import courses, role_credits
from services.activities.programme.domain.case_links import to_coordinates
from services.activities.programme.domain.records import Activity, ActivityView
from services.activities.programme.domain.staffing import count_staffing
from services.activities.programme.operations.permissions import can_manage_activity
from services.activities.programme.schemas import ActivitiesArgs
from services.activities.programme.store.series import series_of
from services.activities.programme.views import describe_location, get_visible_activity
from services.activities.replicas.domain import CaseReplica
from services.activities.sign_ups import views as sign_ups_views
from services.activities.sign_ups.domain.agreements import AgreementNotAccepted, get_agreement
from services.activities.sign_ups.domain.eligibility import allows_joining
from services.activities.sign_ups.domain.questions import AnswerMissing, has_form
from services.activities.sign_ups.domain.records import SignUp
from services.activities.sign_ups.domain.rules import ACTIVE_STATUSES
from services.activities.sign_ups.operations.form import (
    can_name_children,
    list_serving_children,
    may_hide_children,
)
from services.activities.sign_ups.operations.sign_up import sign_up
from services.activities.sign_ups.operations.sign_up_request import SignUpRequest
from services.activities.sign_ups.pages.labels import CONFIRMATIONS, can_check_in_or_out, state
from services.activities.sign_ups.pages.next_step import NextStep, find_next_step
from services.activities.sign_ups.pages.offers import Offers
from services.activities.sign_ups.schemas import SignUpInput
from services.activities.stand_ins.operations import list_offers
from services.activities.store import Store
from shared.contracts.activity_fields import is_withheld
from shared.json_types import JsonDict
from shared.pages import Bilingual, Form, Pages, done, show, t
from shared.pages.maps import map_url
from shared.pages.rendering import current_site, show_visitors_site_of
from shared.pages.words import day, dial
from shared.security.auth import Identity
from shared.web import allow, current, current_or_none
from shared.web.problems import language

_MAX_CARDS = 8
_MAX_NEWS = 3
_MAX_KINDS = 8

_PAGE_SIZE = 12  # with a photo on every card, the page stays within 80 KB
_PERIOD_LABELS: Mapping[str, Bilingual] = {
    "today": Bilingual("今天", "Today"),
    "saturday": Bilingual("本周六", "This Saturday"),
    "weekend": Bilingual("本周末", "This weekend"),
    "week": Bilingual("本周", "This week"),
    "next": Bilingual("下周", "Next week"),
    "month": Bilingual("30天内", "Within 30 days"),
}
_FILTER_NAMES = ("q", "when", "kind", "district", "near", "free", "place")

_YEARS = range(2000, 2101)


def home_pages(context: Context) -> Pages:
    routes = Pages("front", __name__)

    @routes.get("/")
    @allow("public")
    def show_home() -> Response:
        store = context.store
        now = context.clock()
        caller = current_or_none()
        viewer = _load_viewer(context, now)
        step = find_next_step(viewer.sign_ups, now)
        cards = browsing_views.list_upcoming_cards(viewer, store=store, now=now, limit=_MAX_CARDS)
        cards = browsing_views.add_venue_names(cards, store=store)
        next_activity = store.activities.require(step.sign_up["activity_id"]) if step else None
        # ``step`` is the volunteer's current or next shift. Without one, the best card is
        # suggested.
        is_suggested = caller and not step and cards and cards[0]["availability"] == "open"
        suggestion = cards.pop(0) if is_suggested else None
        banner = news_views.get_banner_picture_id(store=store)
        return show(
            "browsing/home.html",
            title=t("近期志愿活动", "Volunteering near you"),
            heading=False,
            step=step,
            location=describe_location(next_activity, store) if next_activity else "",
            route_url=_route_url(step, next_activity) if step and next_activity else "",
            suggestion=suggestion,
            search=Form(),
            cards=add_card_pictures(cards, store=store),
            kinds=store.programme.kinds(now)[:_MAX_KINDS],
            picture=None if caller else banner,
            link_preview=_preview_home(banner, context),
            news=news_views.list_published_news(store=store, now=now, limit=_MAX_NEWS),
        )

    return routes


def _preview_home(banner: str | None, context: Context) -> news_views.LinkPreview:
    site = current_site()
    name = t(site.name, site.name_en or site.name) or t("爱心计时", "Kindhours")
    text = t(site.welcome, site.welcome_en) or t("近期志愿活动", "Volunteering near you")
    return news_views.build_link_preview(
        name, text, "/", banner, DEFAULT_ILLUSTRATION, site_url=context.url
    )


def _preview_activity(
    activity: Activity, pictured: browsing_views.Illustration, context: Context
) -> news_views.LinkPreview | None:
    if activity["status"] == "draft":
        return None
    dates = browsing_views.describe_dates(activity, store=context.store, now=context.clock())
    cancelled = t("活动已取消", "Cancelled") if activity["status"] == "cancelled" else ""
    return news_views.build_link_preview(
        activity["title"],
        " · ".join(filter(None, (cancelled, *dates, describe_location(activity, context.store)))),
        f"/activities/{activity['_id']}",
        pictured["picture"],
        pictured["drawing"],
        site_url=context.url,
    )


def _load_viewer(context: Context, now: datetime) -> Viewer:
    caller = current_or_none()
    return browsing_views.load_viewer(caller.volunteer_id if caller else None, context, now)


def _route_url(step: NextStep, activity: Activity) -> str:
    """Return the map link for a shift that the volunteer has yet to go to."""
    if step.stage in ("check_out", "attended") or step.sign_up["status"] != "accepted":
        return ""
    return map_url(activity["address"], to_coordinates(activity["point"]))


def search_pages(context: Context) -> Pages:
    """Build the search page. Unknown filters are ignored."""
    routes = Pages("find", __name__)

    @routes.get("/activities")
    @allow("public")
    def show_search_results() -> Response:
        now = context.clock()
        caller = current_or_none()
        filters = {name: request.args.get(name, "").strip()[:50] for name in _FILTER_NAMES}
        bounds = parse_period(filters["when"], now.astimezone(context.zone))
        args = _build_list_args(filters, bounds, caller, context.store)
        page = programme_views.search_activities(args, caller, store=context.store, now=now)
        cards = _build_cards(page["items"], _load_viewer(context, now), now, bounds, context.store)
        if filters["free"]:
            cards = [card for card in cards if card["availability"] != "closed"]
        periods = {name: str(text) for name, text in _PERIOD_LABELS.items() if name}
        if bounds and filters["when"] not in periods:
            periods[filters["when"]] = day(bounds[0])
        districts = browsing_views.list_districts(store=context.store, now=now)
        return show(
            "browsing/search.html",
            title=t("找活动", "Find an activity"),
            cards=add_card_pictures(cards, store=context.store),
            form=Form(filters),
            place=_public_venue(filters["place"], context.store),
            periods=periods.items(),
            kinds=[(kind, kind) for kind in context.store.programme.kinds(now)],
            districts=[(row["organisation_id"], row["name"]) for row in districts],
            **_pagination_links(filters, page["next_cursor"]),
        )

    return routes


def _build_cards(
    items: list[ActivityView],
    viewer: Viewer,
    now: datetime,
    bounds: tuple[datetime, datetime] | None,
    store: Store,
) -> list[browsing_views.ActivityCard]:
    """Build one card per activity or series, omitting series shown on an earlier page."""
    cards = browsing_views.build_cards(items, viewer, now, bounds)
    cards = browsing_views.add_venue_names(cards, store=store)
    if not request.args.get("cursor"):
        return cards
    since = bounds[0] if bounds else now
    # On a later page, keep a series' card only if it is for the first date. Otherwise that date is
    # taken to have been on an earlier page.
    first_in_series = {
        card["series"]: store.series.next_activity_id(card["series"], since)
        for card in cards
        if card["weekly"]
    }
    return [
        card for card in cards if first_in_series.get(card["series"]) in (None, card["activity_id"])
    ]


def _pagination_links(filters: Mapping[str, str], cursor: str | None) -> dict[str, Any]:
    """Return the URLs of the next and first pages, preserving the filters."""
    active = {name: text for name, text in filters.items() if text}
    first_url = f"/activities?{urlencode(active)}" if request.args.get("cursor") else None
    next_url = f"/activities?{urlencode({**active, 'cursor': cursor})}" if cursor else None
    return {"next_page": next_url, "first_page": first_url, "filters": active}


def _build_list_args(
    filters: Mapping[str, str],
    bounds: tuple[datetime, datetime] | None,
    caller: Identity | None,
    store: Store,
) -> JsonDict:
    """Convert the page's filters to the arguments of the activity list view."""
    district = filters["district"]
    if filters["near"] and caller:
        district = browsing_views.get_home_district(caller.volunteer_id, store=store) or ""
    # An id has 24 characters. A filter of any other length is ignored.
    query = {
        "q": filters["q"],
        "kind": filters["kind"],
        "organisation_id": district if len(district) == 24 else "",
        "place_id": filters["place"] if len(filters["place"]) == 24 else "",
        "cursor": request.args.get("cursor", ""),
        "free": "true" if filters["free"] else "",
    }
    args: JsonDict = ActivitiesArgs().load({name: text for name, text in query.items() if text})
    args["limit"] = _PAGE_SIZE
    if bounds:
        args["from_"], args["to"] = bounds
    return args


def parse_period(when: str, local: datetime) -> tuple[datetime, datetime] | None:
    """Return the start and end of a date filter, or None for any time.

    ``when`` is today, saturday, weekend, week, next, month or a date such as 2026-11-22. ``local``
    is the current time in the office's time zone.
    """
    midnight = datetime.combine(local.date(), time(), local.tzinfo)
    monday = midnight - timedelta(days=midnight.weekday())
    saturday = midnight + timedelta(days=(5 - midnight.weekday()) % 7)
    weekend = monday + timedelta(days=5)
    periods = {
        "today": (local, midnight + timedelta(days=1)),
        "saturday": (max(local, saturday), saturday + timedelta(days=1)),
        "weekend": (max(local, weekend), monday + timedelta(days=7)),
        "week": (local, monday + timedelta(days=7)),
        "next": (monday + timedelta(days=7), monday + timedelta(days=14)),
        "month": (local, midnight + timedelta(days=30)),
    }
    if when in periods:
        return periods[when]
    try:
        begin = datetime.combine(date.fromisoformat(when), time(), local.tzinfo)
    except ValueError:
        return None
    plausible = abs(begin.year - local.year) <= 50
    return (begin, begin + timedelta(days=1)) if plausible else None


def calendar_pages(context: Context) -> Pages:
    routes = Pages("month", __name__)

    @routes.get("/calendar")
    @allow("public")
    def show_month() -> Response:
        today = context.today
        first = parse_month(request.args.get("month", ""), today)
        name = t(f"{first.year}年{first.month}月", f"{first:%B %Y}")
        return show(
            "browsing/calendar.html",
            title=t(f"活动日历：{name}", f"Calendar: {name}"),
            name=name,
            weeks=Calendar().monthdatescalendar(first.year, first.month),
            **browsing_views.shifts_by_day(first, context)._asdict(),
            month=first.month,
            today=today,
            previous_month=f"{first - timedelta(days=1):%Y-%m}",
            next_month=f"{browsing_views.first_of_next_month(first):%Y-%m}",
        )

    return routes


def parse_month(text: str, today: date) -> date:
    """Return the first day of a month such as 2026-11, or of the current month if it is invalid."""
    try:
        first_day = date.fromisoformat(f"{text}-01")
    except ValueError:
        return today.replace(day=1)
    return first_day if first_day.year in _YEARS else today.replace(day=1)


def activity_pages(context: Context) -> Pages:
    routes = Pages("one_activity", __name__, url_prefix="/activities")

    def render_page(activity_id: str, form: Form) -> Response:
        now = context.clock()
        caller = current_or_none()
        stored = get_visible_activity(activity_id, caller, store=context.store)
        activity = sign_ups_views.get_activity_details(stored, caller, context=context, now=now)
        viewer = _load_viewer(context, now)
        upcoming = [row for row in activity["shifts"] if not row["over"] and not row["cancelled"]]
        # ``mine`` is the caller's sign-up for the shift, in any status, or None.
        own_by_shift = {shift["shift_id"]: shift["mine"] for shift in activity["shifts"]}
        # ``offers`` decides each role's sign-up button. ``offered_places``, below, are something
        # else: places that their holders want to hand over to a stand-in.
        offers = Offers(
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
                if not viewer.has_booked(shift) and (refusal := viewer.find_refusal(stored, shift))
            },
        )
        own = (shift["mine"] for shift in upcoming)
        booked = next((row for row in own if row and row["status"] in ACTIVE_STATUSES), None)
        # Only accepted volunteers see the personal number of the person in charge.
        personal = booked["contact"]["phone"] if booked and booked["contact"] else None
        if personal == "—":  # the placeholder for a missing number
            personal = None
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
            link_preview=_preview_activity(stored, pictured, context),
            teams=_team_names(activity["team_ids"], context.store),
            form=form,
            upcoming=upcoming,
            offers=offers,
            may_hide_children=may_hide_children(caller, stored),
            offered_places=list_offers(stored, caller.volunteer_id if caller else None, context),
            agreement=get_agreement(stored),
            booked=booked,
            allows_joining=allows_joining(stored),
            location=describe_location(stored, context.store),
            map_url=map_url(activity["address"], activity["point"]),
            contact=contact.removeprefix("+86"),
            phone=dial(contact),
            can_manage=caller is not None and can_manage_activity(caller, stored),
            state=state,
            check_in_time=can_check_in_or_out,
            now=now,
            grace_minutes=context.settings.withdrawal_grace_minutes,
            other_dates=_other_dates(stored, now, context.store),
        )

    @routes.get("/<string:activity_id>")
    @allow("public")
    def show_activity(activity_id: str) -> Response:
        return render_page(activity_id, Form())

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

        return form.result if form.attempt(submit) else render_page(activity_id, form)

    @routes.get("/<string:activity_id>/shifts/<string:shift_id>/sign-up")
    @allow("public")
    def redirect_to_activity(activity_id: str, shift_id: str) -> Any:
        """Redirect a browser that requests the form's URL after sign-in or a reload."""
        return redirect(f"/activities/{activity_id}#s-{shift_id}", 303)

    return routes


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
            if (
                role_credits.get_credit_type(role) == role_credits.TRAINING
                and role["role_id"] not in counts
            ):
                # The (shift id, role id) of this role in each of the other lessons.
                others = courses.other_upcoming_lessons(activity, lesson["shift_id"], role, now)
                counts |= {role["role_id"]: 1 + len(others), **{key: 0 for _, key in others}}
    return counts


def _other_dates(activity: Activity, now: datetime, store: Store) -> list[Activity]:
    """Return the other upcoming published activities in the series."""
    weeks = store.series.list_activities(series_of(activity), now)
    upcoming = [week for week in weeks if week["status"] == "published"]
    return [week for week in upcoming if week["_id"] != activity["_id"]]


def _team_names(team_ids: list[str], store: Store) -> list[str]:
    return [team["name"] for team in store.copies.teams(team_ids).values()] if team_ids else []


def _public_venue(key: str, store: Store) -> CaseReplica | None:
    """Return the venue, unless it is a shelter, whose location is secret.

    Venues are records ("cases") of the registers service, and ``store.copies`` has their replicas.
    """
    venue = store.copies.case(key)
    return None if is_withheld(venue) else venue
