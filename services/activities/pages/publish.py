"""The page for creating or copying an activity, and helpers shared with the edit page."""

from collections.abc import Mapping
from datetime import date
from typing import Any

from flask import Response, request

from services.activities.context import Context
from services.activities.domain import drafting, lifecycle, weeks
from services.activities.domain.roster_lines import UNMET_WORDS
from services.activities.http.inputs import NewActivity
from services.activities.operations.publishing.change_series import following
from services.activities.operations.publishing.draft_activity import (
    DraftActivity,
    at_place,
    draft_activity,
)
from services.activities.operations.publishing.publish_draft import PublishDraft, publish_draft
from services.activities.pages import sheet_words
from services.activities.pages.sheet import Sheet, beside, first_shift
from services.activities.pages.tour import proposed_activity
from services.activities.settings import ActivitySettings
from services.activities.views import my_activities as views
from services.activities.views.organised import run_by
from shared.contracts.activity_fields import BY_NAME, GIVES
from shared.coordinates import MAPS, MapMissing
from shared.pages import Pages, done, show, t
from shared.pages.filling import filled
from shared.people.directory import Directory
from shared.web import allow, current
from shared.web.problems import language

Plain = dict[str, Any]


def pages(context: Context) -> Pages:
    routes = Pages("publish", __name__, url_prefix="/organise")
    _new(routes, context)
    return routes


def _new(routes: Pages, context: Context) -> None:
    @routes.route("/new", methods=["GET", "POST"])
    @allow("organiser")
    def new() -> Any:
        copied = _copied(request.values.get("from", ""), context)
        form = Sheet(_first(copied, context))
        if form.sent and not form.turn() and form.attempt(lambda: _made(form, copied, context)):
            return _then(form.result, request.form.get("weeks", "0"))
        return shown(form, None, copied, context)


def _then(activity: Plain, times: str) -> Response:
    """Redirect to the new activity, or to the repeat page if weekly repeats were requested."""
    key = activity["_id"]
    published = activity["status"] == "published"
    if times.isdecimal() and 0 < int(times) <= weeks.MOST_WEEKS:
        url = f"/organise/{key}/repeat?times={int(times)}&publish={int(published)}"
        zh = "第一次已发布" if published else "第一次已存为草稿"
        en = (
            "The first activity has been published"
            if published
            else ("The first activity has been saved as a draft")
        )
        return done(url, f"{zh}。请核对以后各次的日期。", f"{en}. Now check the later dates.")
    url = f"/organise/{key}"
    if published:
        return done(url, "已发布，可以报名了。", "Published. Volunteers can now sign up.")
    return done(url, "草稿已保存。", "Draft saved.")


def _made(form: Sheet, copied: Plain | None, context: Context) -> Any:
    schema = NewActivity()
    loaded = schema.load(filled(schema, form.typed()))
    fields = (drafting.as_copy(copied) if copied else {}) | whole(form, loaded, copied, context)
    fields["shifts"] = _from_day(form, fields.get("shifts", []), context)
    with beside(fields["shifts"], []):
        if form.step != "publish":
            return draft_activity(DraftActivity(fields, current(), copied), context=context)
        note_blanks(form, fields)
        return publish_draft(PublishDraft(fields, current(), copied=copied), context=context)


def _from_day(form: Sheet, shifts: list[Plain], context: Context) -> list[Plain]:
    """Move all of a copy's shifts by as many days as the organiser moved its first date."""
    try:
        days = [date.fromisoformat(form.value(name)) for name in ("first_day", "shown_day")]
        return weeks.all_moved(shifts, days[0] - days[1], context.zone)
    except (ValueError, OverflowError):
        return shifts


def note_blanks(form: Sheet, fields: Mapping[str, Any]) -> None:
    """Add errors for blank required fields, except the first, which publishing raises itself."""
    for error in lifecycle.left_blank(fields)[1:]:
        form.errors.setdefault(str(error.field), []).append(error.text(language()))


def whole(form: Sheet, loaded: Plain, before: Plain | None, context: Context) -> Plain:
    """Complete the loaded form: clear emptied settings, look up the person in charge and apply the
    location of a venue that was not selected ``before``.
    """
    fields = dict(loaded)
    if "point.latitude" in form.first:
        fields.setdefault("point", None)
    if (point := fields.get("point")) and form.first.get("point.map") == "":
        stored = (before or {}).get("point") or {}
        if stored.get("coordinates") != [point["longitude"], point["latitude"]]:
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
    return at_place(fields, before or {}, context.store)


def _copied(activity_id: str, context: Context) -> Plain | None:
    if not activity_id:
        return None
    activity: Plain = run_by(activity_id, current(), store=context.store)
    return activity


def _first(copied: Plain | None, context: Context) -> Plain:
    """Return the defaults for a new activity, or a copy's values moved to the next future week."""
    settings: ActivitySettings = context.settings
    if copied is None:
        organisations = sheet_words.units(current(), context.store)
        defaults = {
            "mode": "first_come",
            "withdrawal_minutes": settings.withdrawal_minutes,
            "weeks": "0",
        }
        organisation = {"organisation_id": organisations[0][0]} if len(organisations) == 1 else {}
        year = context.today.year
        last_links = {"belongs_to": sheet_words.last_chosen(current(), year, context.store)}
        return {
            **defaults,
            **organisation,
            **last_links,
            **first_shift(),
            **proposed_activity(context),
        }
    week_offset = (
        weeks.weeks_until_ahead(copied["starts_at"], context.clock(), settings.zone)
        if copied["starts_at"]
        else 0
    )
    moved = drafting.as_copy(copied)
    moved["shifts"] = weeks.shifts_later(copied["shifts"], week_offset, settings.zone)
    first = min((shift["start"] for shift in moved["shifts"]), default=None)
    day = first.astimezone(settings.zone).date().isoformat() if first else ""
    year = int(day[:4] or context.today.year)
    moved["belongs_to"] = context.store.copies.open_in(year, moved.get("belongs_to", ()))
    copy_fields = {"from": copied["_id"], "weeks": "0", "first_day": day, "shown_day": day}
    return sheet_words.as_typed(moved, context.store) | copy_fields


def shown(form: Sheet, activity: Plain | None, copied: Plain | None, context: Context) -> Response:
    caller, store = current(), context.store
    title = t("修改活动", "Edit activity") if activity else t("发布活动", "Publish an activity")
    back = (f"/organise/{activity['_id']}", activity["title"]) if activity else None
    return show(
        "activities/organise/sheet.html",
        title=title,
        status=form.status,
        back=back or ("/organise", t("活动", "Activities")),
        form=form,
        said=BY_NAME,
        activity=activity,
        copied=copied,
        latest=[] if activity or copied else views.latest(caller, store=store),
        units=sheet_words.units(caller, store),
        teams=sheet_words.teams(caller, form.list("team_ids"), store),
        cases=sheet_words.cases(caller, form.list("belongs_to"), store),
        places=sheet_words.places(caller, form.value("place_id"), store),
        kinds=store.organised.kinds(caller.paths("organiser")),
        deadlines=sheet_words.deadlines(form.value("withdrawal_minutes")),
        gives=GIVES,
        unmet_words=UNMET_WORDS,
        maps=[(system, t(*labels)) for system, labels in MAPS.items()],
        most_weeks=weeks.MOST_WEEKS,
        later=following(activity, store) if activity else [],
    )
