"""After an activity: results, photos, closing and voiding; logging, importing and archiving."""

from io import BytesIO

from PIL import Image

from services.activities import archiver
from shared.contracts.activity_fields import CLASS, NATURES
from tests.simulation.county import Refused
from tests.simulation.feature import Feature
from tests.simulation.features.programme import (
    find_activities,
    label_activity,
    pick_host,
    pick_manager,
)
from tests.simulation.features.uploads import Upload, upload_again, upload_first

feature = Feature(needs=["attendance"])


def _pick_activity(county, turn, *statuses, **query):
    activity = turn.pick("activity", find_activities(county, *statuses, **query))
    return activity, pick_manager(county, turn, activity)


def _pick_coordinator(county, turn, organisation_id):
    return turn.pick("coordinator", county.staff("coordinator", organisation_id))


@feature.action(weight=2)
def log_past_activity(county, turn):
    organiser, organisation = pick_host(county, turn)
    days, is_closed = turn.pick("days ago", (2, 100)), turn.chance("closed")
    turn.say(f"{organiser} logs activity {county.step_number} of {organisation}, {days} days ago")
    start, end = county.from_now(days=-days), county.from_now(days=-days, hours=2)
    body = {"title": f"普法宣传{county.step_number}", "kind": "普法", "address": "文化礼堂"}
    body |= {"start": start.isoformat(), "end": end.isoformat(), "organisation_id": organisation.id}
    body |= {"results": {"guests": 30}, "summary": "顺利完成。", "closed": is_closed}
    label_activity(county, county.call(organiser, "POST activities/held", **body)["activity_id"])


@feature.action()
def log_training(county, turn):
    organiser, organisation = pick_host(county, turn)
    trainee = turn.pick("trainee", county.people)
    turn.say(f"{organiser} logs training {county.step_number} of {organisation} for {trainee}")
    start, end = county.from_now(days=-2), county.from_now(days=-2, hours=2)
    body = {"title": f"急救知识{county.step_number}", "kind": "健康", "trainee_ids": [trainee.id]}
    body |= {"start": start.isoformat(), "end": end.isoformat(), "organisation_id": organisation.id}
    body["results"] = {"guests": 12}
    label_activity(county, county.call(organiser, "POST activities/held", **body)["activity_id"])


@feature.action()
def log_stated_activity(county, turn):
    organiser, organisation = pick_host(county, turn)
    nature = turn.pick("nature", [*NATURES])
    days = turn.pick("days", (1, 3)) if nature == CLASS else 1
    turn.say(f"{organiser} logs {days} days of {nature} {county.step_number} at {organisation}")
    start = county.from_now(days=-5)
    end = county.from_now(days=days - 6, hours=2)
    body = {"title": f"邻里节{county.step_number}", "kind": "志愿服务", "nature": nature}
    body |= {"start": start.isoformat(), "end": end.isoformat(), "organisation_id": organisation.id}
    body["results"] = {"guests": 12, "fen": 20_000}
    label_activity(county, county.call(organiser, "POST activities/held", **body)["activity_id"])


@feature.action()
def correct_nature(county, turn):
    activity, organiser = _pick_activity(county, turn, "published", "ended", "closed")
    nature = turn.pick("nature", [*NATURES])
    turn.say(f"{organiser} has {activity} count as {nature}")
    saved = county.call(organiser, f"PUT activities/{activity.id}/nature", nature=nature)
    assert saved["nature"] == nature


@feature.action()
def import_activities(county, turn):
    organisation, days = (
        turn.pick("organisation", county.organisations),
        turn.pick("days", (20, -20)),
    )
    day = county.from_now(days=days).date().isoformat()
    row = {
        "编号": f"A{county.step_number}",
        "活动名称": f"健康讲座{county.step_number}",
        "活动类别": "健康",
    }
    row |= {"活动内容": "量血压。", "风险提示": "无", "活动地点": "卫生院"}
    row |= {"日期": day, "起止时间": "09:00-11:00", "人数": "2"}
    coordinator = _pick_coordinator(county, turn, organisation.id)
    upload = Upload("activities", organisation, [row])
    for key in upload_first(county, turn, coordinator, upload, f"an activity on {day}")[1]:
        label_activity(county, key)


@feature.action(weight=0.7)
def import_again(county, turn):
    upload_again(county, turn, "activities")


@feature.action(weight=2)
def record_results(county, turn):
    activity, organiser = _pick_activity(county, turn, "ended")
    turn.say(f"{organiser} records the results and summary of {activity}")
    results = {"guests": county.step_number, "goods": {"宣传册": 20}, "fen": 5000}
    county.call(organiser, f"PUT activities/{activity.id}/results", **results)
    county.call(organiser, f"PUT activities/{activity.id}/summary", summary="老人们很满意。")


def _photo():
    content = BytesIO()
    Image.new("RGB", (8, 8)).save(content, "JPEG")
    return BytesIO(content.getvalue()), "photo.jpg"


@feature.action(weight=0.2)
def set_picture(county, turn):
    activity, organiser = _pick_activity(county, turn, "draft", "published")
    is_removed, path = turn.chance("removes", 0.3), f"activities/{activity.id}/picture"
    turn.say(f"{organiser} gives {activity} a picture{' and removes it' * is_removed}")
    if not (reply := county.send(organiser, f"POST {path}", data={"picture": _photo()})).ok:
        raise Refused(path, reply)
    if is_removed:
        county.call(organiser, f"DELETE {path}")


@feature.action(weight=0.2)
def add_photo(county, turn):
    activity, organiser = _pick_activity(county, turn, "ended")
    is_deleted = turn.chance("deletes")
    turn.say(f"{organiser} adds a photo to {activity}{' and deletes it' * is_deleted}")
    path, form = f"activities/{activity.id}/photos", {"photo": _photo(), "about": "合影"}
    if not (reply := county.send(organiser, f"POST {path}", data=form)).ok:
        raise Refused(path, reply)
    if is_deleted:
        county.call(organiser, f"DELETE {path}/{reply.data['photo_id']}")


@feature.action()
def link_to_work(county, turn):
    activity, organiser = _pick_activity(county, turn, "published", "ended", "closed")
    work = turn.pick("work", [None, *county.things("plan item"), *county.things("project")])
    turn.say(f"{organiser} links {activity} to {work or 'no plan item or project'}")
    ids = [work.id] if work else []
    county.call(organiser, f"PUT activities/{activity.id}/belongs-to", belongs_to=ids)


@feature.action()
def sort_into_plan(county, turn):
    """Law: an activity or duty that was linked, or put outside the plan, no longer waits."""
    organiser, _ = pick_host(county, turn)
    year = county.now.year
    route = f"GET activities/plan-links?year={year}"
    rows = county.call(organiser, route)["items"]
    row = turn.pick("activity", rows, label=lambda row: row["title"])
    is_outside = turn.chance("outside the plan", 0.3)
    item_id = None
    if not is_outside:
        items = [item for item in county.things("plan item") if item.id in row["item_ids"]]
        item_id = turn.pick("item", items).id
    turn.say(f"{organiser} puts {row['title']} {'outside' if is_outside else 'into'} the plan")
    link = {"activity_id": row["activity_id"], "item_id": item_id, "outside_plan": is_outside}
    county.call(organiser, "POST activities/plan-links", year=year, links=[link])
    still_waiting = {other["activity_id"] for other in county.call(organiser, route)["items"]}
    assert row["activity_id"] not in still_waiting


@feature.action(weight=3)
def close(county, turn):
    soon = {"$lt": county.from_now(days=1)}
    activity, organiser = _pick_activity(county, turn, "ended", "published", ends_at=soon)
    turn.say(f"Once it has ended, {organiser} closes {activity}")
    county.wait_until(activity["ends_at"])
    county.call(organiser, f"POST activities/{activity.id}/close")


@feature.action()
def reopen(county, turn):
    activity, organiser = _pick_activity(county, turn, "closed")
    turn.say(f"{organiser} reopens {activity}")
    county.call(organiser, f"POST activities/{activity.id}/reopen")


@feature.action(weight=2)
def void(county, turn):
    over = find_activities(county, "ended", "closed", "cancelled", voided=None)
    activity = turn.pick("activity", over)
    coordinator = _pick_coordinator(county, turn, activity["organisation_id"])
    turn.say(f"{coordinator} voids {activity}")
    county.call(coordinator, f"POST activities/{activity.id}/void", reason="重复登记")


@feature.action(weight=2)
def restore(county, turn):
    activity = turn.pick("activity", find_activities(county, voided={"$ne": None}))
    coordinator = _pick_coordinator(county, turn, activity["organisation_id"])
    turn.say(f"{coordinator} restores the voided {activity}")
    county.call(coordinator, f"POST activities/{activity.id}/restore", reason="作废有误")


@feature.action(weight=0.3)
def archive_year(county, turn):
    organisation = turn.pick("organisation", county.organisations)
    coordinator = _pick_coordinator(county, turn, organisation.id)
    is_deleted = turn.chance("deletes")
    turn.say(f"{coordinator} archives the year of {organisation}{' and deletes it' * is_deleted}")
    body = {"organisation_id": organisation.id, "year": county.now.year, "fonds": "J001"}
    body["duties"] = "monthly" if turn.chance("by month") else "daily"
    key = county.call(coordinator, "POST archives/activities", **body)["archive_id"]
    archiver.build(county.system.contexts["activities"])
    county.call(coordinator, f"GET archives/activities/{key}/package.zip")
    if is_deleted:
        county.call(coordinator, f"DELETE archives/activities/{key}")
