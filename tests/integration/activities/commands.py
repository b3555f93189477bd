"""One valid request for each command of the service, with the data that it needs."""

import io
from dataclasses import dataclass
from typing import Any

from services.activities.workspace.import_export.operations.importer import import_activities
from shared.ids import id_from
from tests.integration.activities.courses.builders import publish_course
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import (
    COUNTY,
    PATHS,
    TOWN,
    activity_fields,
    role_id_of,
    shift_and_role_ids,
    shift_fields,
    shift_id_of,
)
from tests.integration.activities.scenario import OTHER_ORGANISER, ShiftScenario

WALK_IN = "0e" * 12


@dataclass
class Call:
    """An API request and its caller."""

    path: str
    body: Any
    by: Any
    headers: dict[str, str] | None = None


def draft(service: ActivitiesService) -> Call:
    return Call("/activities", activity_fields(service), service.organiser_headers())


def copy(service: ActivitiesService) -> Call:
    return Call(
        f"/activities/{service.create_draft()['activity_id']}/copy",
        None,
        service.organiser_headers(),
    )


def change(service: ActivitiesService) -> Call:
    activity = service.publish_activity(shifts=[shift_fields(service, places=2)])
    if_match = {"If-Match": f'"{activity["revision"]}"'}
    path = f"/activities/{activity['activity_id']}"
    return Call(path, {"title": "敬老服务"}, service.organiser_headers(), if_match)


def preview_edit(service: ActivitiesService) -> Call:
    call = change(service)
    return Call(f"{call.path}/effects", call.body, call.by, call.headers)


def undo(service: ActivitiesService) -> Call:
    call = cancel(service)
    assert service.request("POST", call.path, call.body, by=call.by).status_code == 200
    return Call(call.path.replace("/cancel", "/take-back"), None, call.by)


def publish(service: ActivitiesService) -> Call:
    return Call(
        f"/activities/{service.create_draft()['activity_id']}/publish",
        None,
        service.organiser_headers(),
    )


def cancel(service: ActivitiesService) -> Call:
    path = f"/activities/{service.publish_activity()['activity_id']}/cancel"
    return Call(path, {"reason": "台风"}, service.organiser_headers())


def close(service: ActivitiesService) -> Call:
    scenario = ShiftScenario(service)
    scenario.advance(hours=3)
    return Call(f"/activities/{scenario.activity_id}/close", None, service.organiser_headers())


def end(service: ActivitiesService) -> Call:
    scenario = ShiftScenario(service)
    scenario.check_in(scenario.people[0])
    scenario.advance(hours=1)
    return Call(f"/activities/{scenario.activity_id}/end", {}, service.organiser_headers())


def preview_ending(service: ActivitiesService) -> Call:
    call = end(service)
    service.clock.advance(hours=2)
    return Call(f"{call.path}/preview", {}, service.organiser_headers())


def undo_ending(service: ActivitiesService) -> Call:
    call = end(service)
    assert service.request("POST", call.path, call.body, by=call.by).status_code == 200
    return Call(f"{call.path}/undo", None, call.by)


def reopen(service: ActivitiesService) -> Call:
    call = close(service)
    assert service.request("POST", call.path, by=call.by).status_code == 200
    return Call(call.path.replace("/close", "/reopen"), None, call.by)


def void(service: ActivitiesService) -> Call:
    call = close(service)
    return Call(call.path.replace("/close", "/void"), {"reason": "未举办"}, call.by)


def restore(service: ActivitiesService) -> Call:
    call = void(service)
    assert service.request("POST", call.path, call.body, by=call.by).status_code == 200
    return Call(call.path.replace("/void", "/restore"), call.body, call.by)


def cancel_one_shift(service: ActivitiesService) -> Call:
    activity = service.publish_activity(
        shifts=[shift_fields(service), shift_fields(service, hours=73)]
    )
    return Call(
        f"/shifts/{shift_id_of(activity)}/cancel",
        {"reason": "台风"},
        service.organiser_headers(),
    )


def cancel_last_shift(service: ActivitiesService) -> Call:
    path = f"/shifts/{shift_id_of(service.publish_activity())}/cancel"
    return Call(path, {"reason": "台风"}, service.organiser_headers())


def repeat_weekly(service: ActivitiesService) -> Call:
    path = f"/activities/{service.publish_activity()['activity_id']}/repeat"
    return Call(path, {"times": 2, "publish": True}, service.organiser_headers())


def series(service: ActivitiesService) -> dict[str, Any]:
    """Create a series of three weeks and return the first."""
    call = repeat_weekly(service)
    assert service.request("POST", call.path, call.body, by=call.by).status_code == 200
    activity = service.request("GET", call.path.replace("/repeat", ""), by=call.by)
    return dict(activity.json or {})


def change_series(service: ActivitiesService) -> Call:
    activity = series(service)
    if_match = {"If-Match": f'"{activity["revision"]}"'}
    path = f"/activities/{activity['activity_id']}/series"
    return Call(path, {"title": "敬老服务"}, service.organiser_headers(), if_match)


def cancel_series(service: ActivitiesService) -> Call:
    path = f"/activities/{series(service)['activity_id']}/series/cancel"
    return Call(path, {"reason": "台风"}, service.organiser_headers())


def send_message(service: ActivitiesService) -> Call:
    scenario = ShiftScenario(service)
    return Call(
        f"/activities/{scenario.activity_id}/messages",
        {"text": "请带雨具"},
        service.organiser_headers(),
    )


def invite(service: ActivitiesService) -> Call:
    path = f"/shifts/{shift_id_of(service.publish_activity())}/invitations"
    people = [service.put_volunteer(), service.put_volunteer(accepts_invitations=False)]
    return Call(path, {"volunteer_ids": people}, service.organiser_headers())


def decline_invitation(service: ActivitiesService) -> Call:
    call = invite(service)
    service.request("POST", call.path, call.body, by=call.by)
    return Call(f"{call.path}/decline", None, call.body["volunteer_ids"][0])


def save_results(service: ActivitiesService) -> Call:
    path = f"/activities/{ShiftScenario(service).activity_id}/results"
    return Call(path, {"guests": 120, "goods": {"宣传册": 800}}, service.organiser_headers())


def summarise(service: ActivitiesService) -> Call:
    path = f"/activities/{ShiftScenario(service).activity_id}/summary"
    return Call(path, {"summary": "来了三十人。"}, service.organiser_headers())


def add_photo(service: ActivitiesService) -> Call:
    return Call(
        f"/activities/{ShiftScenario(service).activity_id}/photos",
        None,
        service.organiser_headers(),
    )


def set_picture(service: ActivitiesService) -> Call:
    path = f"/activities/{service.create_draft()['activity_id']}/picture"
    return Call(path, None, service.organiser_headers())


def remove_picture(service: ActivitiesService) -> Call:
    return set_picture(service)


def remove_photo(service: ActivitiesService) -> Call:
    scenario = ShiftScenario(service)
    file = {"_id": "9f" * 12, "activity_id": scenario.activity_id, "place": 0, "data": b"x"}
    service.store.photos.insert(file | {"added_at": service.clock()})
    path = f"/activities/{scenario.activity_id}/photos/{file['_id']}"
    return Call(path, None, service.organiser_headers())


def sign_up(service: ActivitiesService) -> Call:
    return Call(
        f"/shifts/{shift_id_of(service.publish_activity())}/sign-ups",
        {},
        service.put_volunteer(),
    )


def bring_child(service: ActivitiesService) -> Call:
    activity = service.publish_activity(shifts=[shift_fields(service, places=2)])
    body = {"new_children": [{"name": "王小禾", "age": 8}]}
    return Call(f"/shifts/{shift_id_of(activity)}/sign-ups", body, service.put_volunteer())


def join_series(service: ActivitiesService) -> Call:
    return Call(
        f"/shifts/{shift_id_of(series(service))}/series/sign-ups",
        {},
        service.put_volunteer(),
    )


def leave_series(service: ActivitiesService) -> Call:
    call = join_series(service)
    service.request("POST", call.path, call.body, by=call.by)
    return Call(call.path.replace("sign-ups", "withdraw"), None, call.by)


def save_form(service: ActivitiesService) -> Call:
    path = f"/activities/{service.publish_activity()['activity_id']}/sign-up-form"
    return Call(
        path, {"questions": [], "emergency_contact": "required"}, service.organiser_headers()
    )


def save_answers(service: ActivitiesService) -> Call:
    sign_up_id, volunteer_id = create_sign_up(service)
    return Call(f"/sign-ups/{sign_up_id}/answers", {}, volunteer_id)


def save_agreement(service: ActivitiesService) -> Call:
    activity_id = service.get_sign_up(create_sign_up(service)[0])["activity_id"]
    return Call(
        f"/activities/{activity_id}/agreement", {"text": "协议"}, service.organiser_headers()
    )


def accept_agreement(service: ActivitiesService) -> Call:
    call = save_agreement(service)
    service.request("PUT", call.path, call.body, by=call.by)
    person = service.sign_ups()[0]["volunteer_id"]
    body = {"agreement_version": 1, "volunteer_ids": [person]}
    return Call(f"{call.path}/acceptances", body, person)


def record_paper(service: ActivitiesService) -> Call:
    call = accept_agreement(service)
    return Call(call.path.replace("acceptances", "papers"), call.body, service.organiser_headers())


def remove_paper(service: ActivitiesService) -> Call:
    call = record_paper(service)
    [signer] = service.request("POST", call.path, call.body, by=call.by).json["items"]
    return Call(f"{call.path}/{signer['acceptances'][0]['acceptance_id']}", None, call.by)


def offer_place(service: ActivitiesService) -> Call:
    sign_up_id, volunteer_id = create_sign_up(service, withdrawal_minutes=1440)
    service.clock.advance(hours=40)
    return Call(f"/sign-ups/{sign_up_id}/stand-in-offer", None, volunteer_id)


def withdraw_offer(service: ActivitiesService) -> Call:
    call = offer_place(service)
    assert service.request("POST", call.path, by=call.by).status_code == 200
    return call


def take_place(service: ActivitiesService) -> Call:
    withdraw_offer(service)
    [row] = service.sign_ups()
    path = f"/shifts/{row['shift_id']}/stand-in-offers/{row['stand_in_offer']['offer_id']}/take"
    return Call(path, {}, service.put_volunteer())


def open_pair_check(service: ActivitiesService) -> Call:
    sign_up_id, volunteer_id = create_sign_up(service)
    service.put_volunteer(claimant_ids=[volunteer_id])
    shift_id = service.get_sign_up(sign_up_id)["shift_id"]
    return Call(f"/shifts/{shift_id}/pairs/{volunteer_id}/check", None, service.organiser_headers())


def sign_up_again(service: ActivitiesService) -> Call:
    call = withdraw(service)
    assert service.request("POST", call.path, by=call.by).status_code == 200
    return Call(f"/shifts/{service.sign_ups()[0]['shift_id']}/sign-ups", {}, call.by)


def join_waitlist(service: ActivitiesService) -> Call:
    call = sign_up(service)
    assert service.request("POST", call.path, {}, by=service.put_volunteer()).status_code == 201
    return call


def create_sign_up(service: ActivitiesService, **fields: Any) -> tuple[str, str]:
    """Sign up a new volunteer, and return the ids of the sign-up and the volunteer."""
    volunteer_id = service.put_volunteer()
    response = service.sign_up(shift_id_of(service.publish_activity(**fields)), volunteer_id)
    return response.json["sign_up_id"], volunteer_id


def withdraw(service: ActivitiesService) -> Call:
    row, volunteer_id = create_sign_up(service)
    return Call(f"/sign-ups/{row}/withdraw", None, volunteer_id)


def withdraw_while_others_wait(service: ActivitiesService) -> Call:
    call = withdraw(service)
    waiting = service.sign_up(service.sign_ups()[0]["shift_id"], service.put_volunteer())
    assert waiting.json["status"] == "waitlisted"
    return call


def accept(service: ActivitiesService) -> Call:
    row, _ = create_sign_up(service, mode="organiser_chooses")
    return Call(f"/sign-ups/{row}/accept", None, service.organiser_headers())


def decline(service: ActivitiesService) -> Call:
    path = f"/sign-ups/{create_sign_up(service)[0]}/decline"
    return Call(path, {"reason": "名额已满"}, service.organiser_headers())


def move_role(service: ActivitiesService) -> Call:
    roles = [{"name": name, "places": 1} for name in ("引导", "打扫")]
    activity = service.publish_activity(shifts=[shift_fields(service) | {"roles": roles}])
    shift_id, role_id = shift_and_role_ids(activity)
    row = service.sign_up(shift_id, service.put_volunteer(), role_id).json["sign_up_id"]
    return Call(
        f"/sign-ups/{row}/move",
        {"role_id": role_id_of(activity, role=1)},
        service.organiser_headers(),
    )


def move_shift(service: ActivitiesService) -> Call:
    """Move a volunteer who is checked in."""
    scenario = ShiftScenario(
        service, shifts=[shift_fields(service), shift_fields(service, hours=49.1)], people=0
    )
    volunteer_id = service.put_volunteer()
    row = service.sign_up(scenario.shift_id, volunteer_id).json["sign_up_id"]
    service.clock.now = service.get_sign_up(row)["start"]
    scenario.check_in(volunteer_id)
    body = {"shift_id": shift_id_of(scenario.activity, shift=1)}
    return Call(f"/sign-ups/{row}/move", body, service.organiser_headers())


def add_people(service: ActivitiesService) -> Call:
    """Add one registered volunteer and one new person."""
    scenario = ShiftScenario(service, people=0, places=4)
    service.put_volunteer(name="李春", pinyin=["lichun"])
    people = [{"written": "李春"}, {"written": "王桂花 女 62岁"}]
    body = {"people": people, "word": "电话中同意"}
    return Call(f"/shifts/{scenario.shift_id}/entries", body, scenario.organiser_headers())


def enter_sheet(service: ActivitiesService) -> Call:
    scenario = ShiftScenario(service)
    path = f"/shifts/{scenario.shift_id}/sheet"
    assert service.request("GET", path, by=scenario.organiser_headers()).status_code == 200
    came = service.clock.now.isoformat()
    scenario.advance(hours=1)
    row = {
        "sign_up_id": scenario.sign_up_ids[0],
        "came_at": came,
        "left_at": service.from_now().isoformat(),
    }
    return Call(path, {"rows": [row]}, scenario.organiser_headers())


def check_in(service: ActivitiesService) -> Call:
    scenario = ShiftScenario(service)
    return Call("/check-ins", {"token": scenario.code()["url"]}, scenario.people[0])


def check_in_by_digits(service: ActivitiesService) -> Call:
    scenario = ShiftScenario(service)
    body = {"shift_id": scenario.shift_id, "digits": scenario.code()["digits"]}
    return Call("/check-ins", body, scenario.people[0])


def check_out(service: ActivitiesService) -> Call:
    scenario = ShiftScenario(service)
    scenario.check_in(scenario.people[0])
    return Call("/check-outs", {"token": scenario.code()["url"]}, scenario.people[0])


def roll_call(service: ActivitiesService) -> Call:
    scenario = ShiftScenario(service, places=4)
    scenario.check_in(scenario.people[2])
    service.put_volunteer(WALK_IN)
    rows: list[dict[str, Any]] = [
        {"sign_up_id": scenario.sign_up_ids[0], "action": "in"},
        {"sign_up_id": scenario.sign_up_ids[2], "action": "out"},
        {"volunteer_id": WALK_IN, "action": "in", "walk_in": True},
    ]
    return Call(
        f"/shifts/{scenario.shift_id}/roll-call", {"rows": rows}, scenario.organiser_headers()
    )


def join_at_door(service: ActivitiesService) -> Call:
    scenario = ShiftScenario(service, people=1, places=2)
    return Call("/check-ins/join", {"token": scenario.code()["url"]}, service.put_volunteer())


def turn_away(service: ActivitiesService) -> Call:
    call = join_at_door(service)
    joined = service.request("POST", call.path, call.body, by=call.by).get_json()
    return Call(f"/sign-ups/{joined['sign_up_id']}/not-here", None, service.organiser_headers())


def accept_arrivals(service: ActivitiesService) -> Call:
    scenario = ShiftScenario(service, people=1)
    body = {"digits": scenario.code()["digits"]}
    waiting = service.request("POST", "/check-ins/join", body, by=service.put_volunteer())
    path = f"/shifts/{scenario.shift_id}/arrivals/accept"
    ids = [waiting.get_json()["sign_up_id"]]
    return Call(path, {"sign_up_ids": ids}, scenario.organiser_headers())


def answer_listed_match(service: ActivitiesService) -> Call:
    scenario = ShiftScenario(service, people=1)
    service.put_volunteer(scenario.people[0], unclaimed=True, revision=2)
    body = {"digits": scenario.code()["digits"]}
    waiting = service.request("POST", "/check-ins/join", body, by=service.put_volunteer())
    path = f"/sign-ups/{waiting.get_json()['sign_up_id']}/listed-match"
    return Call(path, {"same": True}, scenario.organiser_headers())


def turn_joining_off(service: ActivitiesService) -> Call:
    path = f"/activities/{service.publish_activity()['activity_id']}/joining"
    return Call(path, {"allowed": False}, service.organiser_headers())


def check_in_everyone(service: ActivitiesService) -> Call:
    scenario = ShiftScenario(service)
    path = f"/shifts/{scenario.shift_id}/roll-call/everyone"
    return Call(path, None, scenario.organiser_headers())


def undo_everyone(service: ActivitiesService) -> Call:
    scenario = ShiftScenario(service)
    path, headers = f"/shifts/{scenario.shift_id}/roll-call/everyone", scenario.organiser_headers()
    at = service.client.post(f"/api/v1{path}", headers=headers).get_json()["at"]
    return Call(f"{path}/undo", {"at": at}, headers)


def add_pasted_list(service: ActivitiesService) -> Call:
    scenario = ShiftScenario(service, people=1, places=4)
    service.put_volunteer(WALK_IN, name="王秀英")
    body = {"text": "1. 王秀英 晚到\n2. 赵小红", "word": "接龙", "adults": True, "here": True}
    return Call(f"/shifts/{scenario.shift_id}/pasted-list", body, scenario.organiser_headers())


def correct(service: ActivitiesService) -> Call:
    scenario = ShiftScenario(service)
    scenario.check_in(scenario.people[0])
    scenario.advance(minutes=30)
    path = f"/attendances/{scenario.check_out(scenario.people[0])['attendance_id']}/correct"
    return Call(
        path, {"void": True, "reason": "登记错误", "revision": 1}, scenario.organiser_headers()
    )


def import_(service: ActivitiesService) -> Call:
    return Call(
        "/imports/activities",
        None,
        service.bearer(OTHER_ORGANISER, [("coordinator", PATHS[COUNTY])]),
    )


def confirm_import(service: ActivitiesService) -> Call:
    auth = service.bearer(OTHER_ORGANISER, [("coordinator", PATHS[COUNTY])])
    form = import_form() | {"preview": "true"}
    job = service.client.post("/api/v1/imports/activities", data=form, headers=auth).json
    import_activities(context=service.context)
    return Call(f"/imports/activities/{job['id']}/decision", {"accept_valid": True}, auth)


def undo_import(service: ActivitiesService) -> Call:
    call = confirm_import(service)
    assert service.request("POST", call.path, call.body, by=call.by).status_code == 202
    import_activities(context=service.context)
    return Call(call.path.replace("decision", "undo"), {}, call.by)


def preview_import_undo(service: ActivitiesService) -> Call:
    call = undo_import(service)
    return Call(f"{call.path}/preview", None, call.by)


def repair_import(service: ActivitiesService) -> Call:
    call, body = confirm_import(service), {"choices": {"cells": {"A2": "改过"}}}
    return Call(call.path.replace("decision", "choices"), body, call.by)


def save_view(service: ActivitiesService) -> Call:
    body = {"name": "候补", "words": {"status": "waitlisted"}}
    return Call("/rosters/views", body, service.organiser_headers())


def delete_view(service: ActivitiesService) -> Call:
    call = save_view(service)
    view = service.request("PUT", call.path, call.body, by=call.by).json
    return Call(f"/rosters/views/{view['view_id']}", None, call.by)


def import_form() -> dict[str, Any]:
    head = "编号,活动名称,活动类别,日期,起止时间,岗位,人数,活动地点"
    row = "1,义诊,健康,2027-03-01,09:00-12:00,引导,3,广场"
    return {"organisation_id": TOWN, "file": (io.BytesIO(f"{head}\n{row}\n".encode()), "a.csv")}


def accept_for_the_course(service: ActivitiesService) -> Call:
    course, volunteer_id = (
        publish_course(service, mode="organiser_chooses"),
        service.put_volunteer(),
    )
    service.sign_up(shift_id_of(course), volunteer_id)
    path = f"/sign-ups/{id_from(shift_id_of(course, 1), volunteer_id)}/accept"
    return Call(path, None, service.organiser_headers())


def leave_course(service: ActivitiesService) -> Call:
    course, volunteer_id = publish_course(service), service.put_volunteer()
    service.sign_up(shift_id_of(course), volunteer_id)
    return Call(f"/activities/{course['activity_id']}/sign-ups/withdraw", None, volunteer_id)


def excuse(service: ActivitiesService) -> Call:
    course, volunteer_id = publish_course(service), service.put_volunteer()
    row = service.sign_up(shift_id_of(course), volunteer_id).json["sign_up_id"]
    service.clock.now = service.from_now(hours=60)
    return Call(f"/sign-ups/{row}/excuse", None, service.organiser_headers())


def mark_present(service: ActivitiesService) -> Call:
    call = excuse(service)
    return Call(call.path.replace("excuse", "was-there"), None, call.by)


def assign(service: ActivitiesService) -> Call:
    item = service.put_case("d1" * 12, "task")
    path = f"/activities/{service.publish_activity()['activity_id']}/belongs-to"
    return Call(path, {"belongs_to": [item]}, service.organiser_headers())


def correct_nature(service: ActivitiesService) -> Call:
    path = f"/activities/{service.publish_activity()['activity_id']}/nature"
    return Call(path, {"nature": "talk"}, service.organiser_headers())


def correct_venue(service: ActivitiesService) -> Call:
    path = f"/activities/{service.publish_activity()['activity_id']}/venue"
    return Call(path, {"place_id": None}, service.organiser_headers())


def link_to_plan(service: ActivitiesService) -> Call:
    item = service.put_case("d1" * 12, "task")
    link = {"activity_id": service.publish_activity()["activity_id"], "item_id": item}
    body = {"year": 2026, "links": [link]}
    return Call("/activities/plan-links", body, service.organiser_headers())


def start_now(service: ActivitiesService) -> Call:
    body = {"title": "便民服务", "kind": "便民", "organisation_id": TOWN, "address": "文化广场"}
    times = {"end": service.from_now(hours=3).isoformat(), "places": 20}
    return Call("/activities/now", body | times, service.organiser_headers())


def log_past_activity(service: ActivitiesService) -> Call:
    times = {
        "start": service.from_now(hours=-2).isoformat(),
        "end": service.from_now(hours=-1).isoformat(),
    }
    body = {"title": "讲座", "kind": "宣讲", "organisation_id": COUNTY, **times}
    return Call("/activities/held", body, service.organiser_headers())


def submit_batch(service: ActivitiesService) -> Call:
    held = log_past_activity(service)
    [shift] = service.request("POST", held.path, held.body, by=held.by).json["shifts"]
    lines = [
        {"shift_id": shift["shift_id"], "volunteer_id": service.put_volunteer()},
        {"shift_id": shift["shift_id"], "person": "钱小红", "new": True},
    ]
    return Call("/attendances/batches", {"lines": lines, "reason": "签到表遗失"}, held.by)


def correct_past_shift(service: ActivitiesService) -> Call:
    held = log_past_activity(service)
    [shift] = service.request("POST", held.path, held.body, by=held.by).json["shifts"]
    times = {"shift_id": shift["shift_id"], "start": service.from_now(hours=-3).isoformat()}
    return Call("/attendances/corrections", {"shifts": [times]}, held.by)


def add_to_past_shift(service: ActivitiesService) -> Call:
    call = correct_past_shift(service)
    line = {"shift_id": call.body["shifts"][0]["shift_id"], "volunteer_id": service.put_volunteer()}
    return Call(call.path, call.body | {"lines": [line], "reason": "签到表上有她"}, call.by)


def preview_past_correction(service: ActivitiesService) -> Call:
    call = add_to_past_shift(service)
    return Call(f"{call.path}/preview", call.body, call.by)


def undo_past_correction(service: ActivitiesService) -> Call:
    call = correct_past_shift(service)
    # A shorter shift needs no approval, so its correction can be undone at once.
    call.body["shifts"][0]["start"] = service.from_now(minutes=-90).isoformat()
    batch = service.request("POST", call.path, call.body, by=call.by).json
    return Call(f"{call.path}/{batch['batch_id']}/undo", None, call.by)


def reset_calendar_link(service: ActivitiesService) -> Call:
    return Call("/sign-ups/mine/calendar-link", None, service.put_volunteer())
