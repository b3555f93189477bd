"""The page for creating or copying an activity, and helpers shared with the edit page."""

from collections.abc import Callable, Mapping, Sequence
from datetime import date
from typing import Any

from flask import Response, request

from services.activities.context import Context
from services.activities.core.programme.domain import lifecycle, validation, weekly_series
from services.activities.core.programme.domain.general_kind import name_general_kind, suggest_kind
from services.activities.core.programme.domain.records import Activity
from services.activities.core.programme.operations import list_later_weeks
from services.activities.core.programme.schemas import NewActivity
from services.activities.core.programme.views import (
    describe_start,
    get_managed_activity,
    list_cleaned_lines,
)
from services.activities.core.publishing.operations.drafts import (
    DraftActivity,
    build_draft,
    draft_activity,
    with_draft_defaults,
    with_venue_details,
)
from services.activities.core.publishing.operations.publication import PublishDraft, publish_draft
from services.activities.core.publishing.pages import options as form_options
from services.activities.core.publishing.pages.form import (
    ActivityForm,
    activity_form_values,
)
from services.activities.core.publishing.pages.related_work import related_work
from services.activities.core.publishing.pages.shift_rows import default_shift, map_errors_to_rows
from services.activities.core.publishing.pages.will_count import FormKind, describe_count
from services.activities.core.publishing.views import list_recent
from services.activities.core.replicas.domain import CaseReplica
from services.activities.core.shared_texts.store.filters import may_need_filter
from services.activities.core.sign_ups.domain.roster_rows import UNMET_LABELS
from services.activities.settings import ActivitySettings
from shared.contracts.activity_fields import CREDIT_TYPES, FIELDS_BY_NAME, is_withheld
from shared.json_types import JsonDict
from shared.pages import Pages, done, show, t
from shared.pages.words import day
from shared.parsing.coordinates import MAPS, MapMissing
from shared.people.directory import Directory
from shared.web import allow, current
from shared.web.problems import language


def pages(
    context: Context, propose: Callable[[], JsonDict], on_created: Callable[[str], None]
) -> Pages:
    """Build the page.

    ``propose`` returns further values for the empty form. ``on_created`` gets a new activity's id.
    """
    routes = Pages("publish", __name__, url_prefix="/organise")

    @routes.route("/new", methods=["GET", "POST"])
    @allow("organiser")
    def create_activity() -> Any:
        copied = _load_copy_source(request.values.get("from", ""), context)
        latest = [] if copied else list_recent(current(), store=context.store)
        form = ActivityForm(_initial_values(copied, latest, context) | propose())
        # The buttons that add or remove a row also submit the form, but save nothing.
        wants_to_save = form.sent and not form.apply_row_action()
        if wants_to_save and form.attempt(lambda: _create_activity(form, copied, context)):
            on_created(form.result["_id"])
            return _redirect_after_create(form.result, request.form.get("weeks", "0"))
        return render_form(form, None, copied, context, latest)

    return routes


def _redirect_after_create(activity: Activity, times: str) -> Response:
    """Redirect to the new activity, or to the repeat page if weekly repeats were requested."""
    key = activity["_id"]
    published = activity["status"] == "published"
    if times.isdecimal() and 0 < int(times) <= weekly_series.MAX_WEEKS:
        url = f"/organise/{key}/repeat?times={int(times)}&publish={int(published)}"
        if published:
            zh = "第一次已发布"
            en = "The first activity has been published"
        else:
            zh = "第一次已存为草稿"
            en = "The first activity has been saved as a draft"
        return done(url, f"{zh}。请核对以后各次的日期。", f"{en}. Now check the later dates.")
    url = f"/organise/{key}"
    if published:
        return done(url, "已发布，可以报名了。", "Published. Volunteers can now sign up.")
    return done(url, "草稿已保存。", "Draft saved.")


def _create_activity(
    form: ActivityForm, copied: Activity | None, context: Context
) -> Activity | None:
    """Publish the activity or save it as a draft, depending on the button (``form.step``).

    If the form already has an error, save nothing and return None.
    """
    picture = form.read_picture()
    loaded = form.load_activity(NewActivity(), copied)
    copied_fields = validation.fields_for_copy(copied) if copied else {}
    fields = copied_fields | complete_fields(form, loaded, copied, context)
    fields["shifts"] = _move_to_first_day(form, fields.get("shifts", []), context)
    draft = DraftActivity(fields, current(), copied, picture=picture)
    if form.step == "publish":
        flag_blank_fields(form, fields)
    with map_errors_to_rows(fields["shifts"], []):
        if form.status != 200:  # a bad picture or phone: only look for further errors
            activity = build_draft(with_draft_defaults(draft, context), context)
            if form.step == "publish":
                lifecycle.check_publishable(activity, context.clock())
            return None
        if form.step != "publish":
            return draft_activity(draft, context=context)
        return publish_draft(
            PublishDraft(fields, current(), copied=copied, picture=picture), context=context
        )


def _move_to_first_day(
    form: ActivityForm, shifts: list[JsonDict], context: Context
) -> list[JsonDict]:
    """Move all of a copy's shifts by as many days as the organiser moved its first date.

    ``shown_day`` is the date that the form began with. Only a copy's form has the two fields.
    """
    try:
        chosen_day = date.fromisoformat(form.value("first_day"))
        shown_day = date.fromisoformat(form.value("shown_day"))
        return weekly_series.move_shifts(shifts, chosen_day - shown_day, context.zone)
    except (ValueError, OverflowError):
        return shifts


def flag_blank_fields(form: ActivityForm, fields: Mapping[str, Any]) -> None:
    """Add errors for blank required fields, of which publishing raises only the first."""
    for error in lifecycle.missing_field_errors(fields):
        form.add_error(str(error.field), error.text(language()))


def complete_fields(
    form: ActivityForm, loaded: JsonDict, before: Activity | None, context: Context
) -> JsonDict:
    """Clear emptied settings, look up the person in charge and apply a newly chosen venue.

    Except in a draft, the title stands in for a blank description. ``before`` is the activity that
    is being edited or copied, if any.
    """
    # ``form.first`` has the submitted texts, and ``form.boxes`` the names of the page's checkboxes.
    # The schema omits a group that was left blank. If the page had that group, it is cleared here,
    # or the copied or stored value would survive.
    fields = dict(loaded)
    if form.step != "draft" and fields.get("description") == "":
        fields["description"] = fields.get("title", "")
    if not before and fields.get("kind") == name_general_kind(t):
        # The office keeps its own spelling of that category.
        kinds = context.store.organiser_queries.kinds(current().paths("organiser"))
        fields["kind"] = suggest_kind(kinds, t)
    names_a_risk = fields.get("risks") or fields.get("bodily_risk")
    if form.step == "publish" and form.value("states_no_risks") and not names_a_risk:
        # The button that the organiser pressed read "No particular risks. Publish".
        fields["risks"] = t("无特殊风险", "No particular risks")
    if "point.latitude" in form.first:
        fields.setdefault("point", None)
    if (point := fields.get("point")) and form.first.get("point.map") == "":
        # Maps use different coordinate systems, so new coordinates must name their map.
        stored = before.get("point") if before else None
        if not stored or stored["coordinates"] != [point["longitude"], point["latitude"]]:
            raise MapMissing(field="point.map")
    if "course.share" in form.first:
        fields.setdefault("course", None)
    if "check_in.location" in form.boxes:
        fields.setdefault("check_in", {"location": False, "radius": None})
    if text := form.value("in_charge").strip():
        directory = Directory(
            context.store.people.rows, current().paths("organiser"), context.today
        )
        fields["person_in_charge_id"] = directory.require(text, "person_in_charge_id")["_id"]
    return with_venue_details(fields, before or {}, context.store)


def _load_copy_source(activity_id: str, context: Context) -> Activity | None:
    if not activity_id:
        return None
    activity: Activity = get_managed_activity(activity_id, current(), store=context.store)
    return activity


def _recall_last_time(latest: Sequence[Activity], context: Context) -> JsonDict:
    """Return the risks that were written last, to offer them again.

    The insurance is not offered, because a policy may cover only the activity that it was for.
    Nor are risks that name somebody, or those of an office where the caller is no organiser.
    """
    for activity in sorted(latest, key=lambda row: row["created_at"], reverse=True):
        if (
            activity["risks"]
            and not is_withheld(activity)
            and current().reaches("organiser", activity["organisation_path"])
            and not may_need_filter([activity["risks"]], context.store.database)
        ):
            return {"risks": activity["risks"], "bodily_risk": activity["bodily_risk"]}
    return {}


def _initial_values(
    copied: Activity | None, latest: Sequence[Activity], context: Context
) -> JsonDict:
    """Return the defaults for a new activity, or a copy's values moved to the next future week."""
    settings: ActivitySettings = context.settings
    if copied is None:
        organisations = form_options.organisation_options(current(), context.store)
        defaults = {
            "kind": name_general_kind(t),
            "mode": "first_come",
            "withdrawal_minutes": settings.withdrawal_minutes,
            "weeks": "0",
        }
        # The options are (id, name).
        organisation = {"organisation_id": organisations[0][0]} if organisations else {}
        last_time = _recall_last_time(latest, context)
        return {**defaults, **organisation, **default_shift(), **last_time}
    week_offset = (
        weekly_series.weeks_until_future(copied["starts_at"], context.clock(), settings.zone)
        if copied["starts_at"]
        else 0
    )
    moved = validation.fields_for_copy(copied)
    moved["shifts"] = weekly_series.copy_shifts_to_week(
        copied["shifts"], week_offset, settings.zone
    )
    first = min((shift["start"] for shift in moved["shifts"]), default=None)
    day = first.astimezone(settings.zone).date().isoformat() if first else ""
    year = int(day[:4] or context.today.year)
    # Plan items belong to a year, so link the copy to those of the year in which it takes place.
    moved["belongs_to"] = context.store.replicas.open_case_ids_for_year(
        year, moved.get("belongs_to", ())
    )
    copy_fields = {"from": copied["_id"], "weeks": "0", "first_day": day, "shown_day": day}
    return activity_form_values(moved, context.store) | copy_fields


def _describe_place(venue: CaseReplica) -> JsonDict:
    """Return the attributes of a venue's option, from which the script fills in the location."""
    place = venue.get("place") or {}
    position = {f"data_{name}": place.get(name) for name in ("latitude", "longitude", "radius")}
    return {"data_address": venue.get("address"), **position}


def render_form(
    form: ActivityForm,
    activity: Activity | None,
    copied: Activity | None,
    context: Context,
    latest: Sequence[Activity] = (),
) -> Response:
    """Render the form. ``activity`` is the one being edited, and ``copied`` a new one's source.

    ``latest`` are the activities to offer for copying.
    """
    caller = current()
    store = context.store
    title = t("修改活动", "Edit activity") if activity else t("发布活动", "New activity")
    back = (f"/organise/{activity['_id']}", activity["title"]) if activity else None
    source = activity or copied
    form_kind = FormKind.DUTY if activity and "duty_id" in activity else FormKind.PUBLISH
    figures = describe_count(
        form_kind, form.value, shifts=len(form.rows), has_learner_role=form.has_learner_role
    )
    venues = form_options.list_venues(caller, form.value("place_id"), store)
    return show(
        "publishing/form.html",
        title=title,
        status=form.status,
        back=back or ("/organise", t("活动", "Activities")),
        form=form,
        fields=FIELDS_BY_NAME,
        activity=activity,
        is_published=activity is not None and activity["status"] == "published",
        picture_id=(activity or copied or {}).get("picture_id"),
        copied=copied,
        cleaned_lines=list_cleaned_lines(source, context) if source else [],
        latest=[(row, describe_start(row, day)) for row in latest],
        organisations=form_options.organisation_options(caller, store),
        teams=form_options.team_options(caller, form.list("team_ids"), store),
        work=related_work(form, context, is_new=activity is None, day_field="shifts.0.day"),
        form_kind=form_kind,
        figures=figures,
        venues=form_options.venue_options(venues, store),
        venue_data={venue["_id"]: _describe_place(venue) for venue in venues},
        kinds=store.organiser_queries.kinds(caller.paths("organiser")),
        deadlines=form_options.deadline_options(form.value("withdrawal_minutes")),
        gives=[(name, t(*labels)) for name, labels in CREDIT_TYPES.items()],
        unmet_labels=UNMET_LABELS,
        maps=[(system, t(*labels)) for system, labels in MAPS.items()],
        repeats=_list_repeat_options(),
        later_weeks=list_later_weeks(activity, store) if activity else [],
    )


def _list_repeat_options() -> list[tuple[int, str]]:
    """Return the choices for repeating weekly, as (weeks after the first, label)."""
    options = [(0, t("不重复", "Do not repeat"))]
    for further_weeks in range(1, weekly_series.MAX_WEEKS + 1):
        total = further_weeks + 1
        options.append((further_weeks, t(f"连续 {total} 周", f"{total} weeks in total")))
    return options
