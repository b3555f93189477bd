"""/organise/new: an activity on one sheet, published in two minutes."""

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
    """Writing an activity, afresh or again."""
    routes = Pages("publish", __name__, url_prefix="/organise")
    _new(routes, context)
    return routes


def _new(routes: Pages, context: Context) -> None:
    @routes.route("/new", methods=["GET", "POST"])
    @allow("organiser")
    def new() -> Any:
        copied = _copied(request.values.get("from", ""), context)
        sheet = Sheet(_first(copied, context))
        if sheet.sent and not sheet.turn() and sheet.attempt(lambda: _made(sheet, copied, context)):
            return _then(sheet.result, request.form.get("weeks", "0"))
        return shown(sheet, None, copied, context)


def _then(activity: Plain, times: str) -> Response:
    """On to the activity, or to repeating it when the sheet asked for that."""
    key = activity["_id"]
    published = activity["status"] == "published"
    if times.isdecimal() and 0 < int(times) <= weeks.MOST_WEEKS:
        where = f"/organise/{key}/repeat?times={int(times)}&publish={int(published)}"
        zh = "第一次已发布" if published else "第一次已存为草稿"
        en = "The first is published" if published else "The first is saved as a draft"
        return done(
            where, f"{zh}。请核对以后各次的日期。", f"{en}. Now look over the dates that follow."
        )
    where = f"/organise/{key}"
    if published:
        return done(where, "已发布，可以报名了。", "Published: people can sign up now.")
    return done(where, "草稿已保存。", "Saved as a draft.")


def _made(sheet: Sheet, copied: Plain | None, context: Context) -> Any:
    schema = NewActivity()
    loaded = schema.load(filled(schema, sheet.typed()))
    fields = (drafting.as_copy(copied) if copied else {}) | whole(sheet, loaded, copied, context)
    fields["shifts"] = _from_day(sheet, fields.get("shifts", []), context)
    with beside(fields["shifts"], []):
        if sheet.step != "publish":
            return draft_activity(DraftActivity(fields, current(), copied), context=context)
        note_blanks(sheet, fields)
        return publish_draft(PublishDraft(fields, current(), copied=copied), context=context)


def _from_day(sheet: Sheet, shifts: list[Plain], context: Context) -> list[Plain]:
    """All of them moved, where she gave the first one of a copy another day."""
    try:
        days = [date.fromisoformat(sheet.value(name)) for name in ("first_day", "shown_day")]
        return weeks.all_moved(shifts, days[0] - days[1], context.zone)
    except (ValueError, OverflowError):
        return shifts


def note_blanks(sheet: Sheet, fields: Mapping[str, Any]) -> None:
    """All that is blank at once, each beside its field; publishing then refuses by the first."""
    for no in lifecycle.left_blank(fields)[1:]:
        sheet.errors.setdefault(str(no.field), []).append(no.text(language()))


def whole(sheet: Sheet, loaded: Plain, before: Plain | None, context: Context) -> Plain:
    """What the form cannot say by itself: an emptied point or location, whom a number means, and
    where a place is that was not chosen ``before``."""
    fields = dict(loaded)
    if "point.latitude" in sheet.first:
        fields.setdefault("point", None)
    if (point := fields.get("point")) and sheet.first.get("point.map") == "":
        stored = (before or {}).get("point") or {}
        if stored.get("coordinates") != [point["longitude"], point["latitude"]]:
            raise MapMissing(field="point.map")
    if "course.share" in sheet.first:
        fields.setdefault("course", None)
    if "check_in.location" in sheet.boxes:
        fields.setdefault("check_in", {"location": False, "radius": None})
    if text := sheet.value("in_charge").strip():
        directory = Directory(
            context.store.people.rows, current().paths("organiser"), context.today
        )
        fields["person_in_charge_id"] = directory.require(text, "person_in_charge_id")["_id"]
    return at_place(fields, before or {}, context.store)


def _copied(activity_id: str, context: Context) -> Plain | None:
    if not activity_id:
        return None
    found: Plain = run_by(activity_id, current(), store=context.store)
    return found


def _first(copied: Plain | None, context: Context) -> Plain:
    """An empty sheet, or what was copied in the next week that lies ahead."""
    own: ActivitySettings = context.settings
    if copied is None:
        units = sheet_words.units(current(), context.store)
        usual = {"mode": "first_come", "withdrawal_minutes": own.withdrawal_minutes, "weeks": "0"}
        unit = {"organisation_id": units[0][0]} if len(units) == 1 else {}
        year = context.today.year
        last = {"belongs_to": sheet_words.last_chosen(current(), year, context.store)}
        return {**usual, **unit, **last, **first_shift(), **proposed_activity(context)}
    number = (
        weeks.weeks_until_ahead(copied["starts_at"], context.clock(), own.zone)
        if copied["starts_at"]
        else 0
    )
    moved = drafting.as_copy(copied)
    moved["shifts"] = weeks.shifts_later(copied["shifts"], number, own.zone)
    first = min((one["start"] for one in moved["shifts"]), default=None)
    day = first.astimezone(own.zone).date().isoformat() if first else ""
    year = int(day[:4] or context.today.year)
    moved["belongs_to"] = context.store.copies.open_in(year, moved.get("belongs_to", ()))
    more = {"from": copied["_id"], "weeks": "0", "first_day": day, "shown_day": day}
    return sheet_words.as_typed(moved, context.store) | more


def shown(sheet: Sheet, activity: Plain | None, copied: Plain | None, context: Context) -> Response:
    me, store = current(), context.store
    title = (
        t("修改活动", "Change the activity") if activity else t("发布活动", "Publish an activity")
    )
    back = (f"/organise/{activity['_id']}", activity["title"]) if activity else None
    return show(
        "activities/organise/sheet.html",
        title=title,
        status=sheet.status,
        back=back or ("/organise", t("活动", "Activities")),
        form=sheet,
        said=BY_NAME,
        activity=activity,
        copied=copied,
        latest=[] if activity or copied else views.latest(me, store=store),
        units=sheet_words.units(me, store),
        teams=sheet_words.teams(me, sheet.list("team_ids"), store),
        cases=sheet_words.cases(me, sheet.list("belongs_to"), store),
        places=sheet_words.places(me, sheet.value("place_id"), store),
        kinds=store.organised.kinds(me.paths("organiser")),
        deadlines=sheet_words.deadlines(sheet.value("withdrawal_minutes")),
        gives=GIVES,
        unmet_words=UNMET_WORDS,
        maps=[(system, t(*labels)) for system, labels in MAPS.items()],
        most_weeks=weeks.MOST_WEEKS,
        later=following(activity, store) if activity else [],
    )
