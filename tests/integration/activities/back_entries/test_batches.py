"""One decision settles a batch, under the rules of any back-entry."""

from concurrent.futures import ThreadPoolExecutor
from random import Random

import pytest

from tests.integration.activities.back_entries.town import MONTH, SHIFT_MINUTES, at, photo
from tests.integration.activities.duties.office import DUTY
from tests.simulation.county import Refused
from tests.simulation.features.ledger import upload


def statuses(batch):
    return [line["status"] for line in batch["lines"]]


def refusal_of(action):
    with pytest.raises(Refused) as caught:
        action()
    return caught.value.reply


def test_a_second_person_approves_and_strikes_single_lines(town):
    colleague = town.appoint(town.sun)
    lines = [town.line(day, person) for day in (13, 16) for person in (town.mei, town.fang)]
    batch = town.submit(*lines, town.line(18, town.fang, is_absent=True))
    assert town.minutes(town.fang) == 0
    assert refusal_of(lambda: town.approve(batch, town.cadre)).problem == "needs-second-person"
    [task] = town.tasks("hours", colleague)

    page = town.browser(colleague).get(task["href"])
    form = page.forms["decision-form"]
    struck = ("strike", page.html.select("input[name=strike]")[3]["value"])
    fields = dict(form.submit_fields())
    assert "Say why" in page.test_app.post(task["href"], [*fields.items(), struck], status=422)
    page.test_app.post(
        task["href"], [*(fields | {"reason": "表上没有"}).items(), struck], status=303
    )
    town.settle()

    assert statuses(town.call(f"GET {batch}")) == ["approved"] * 3 + ["declined"]
    assert town.minutes(town.fang) == SHIFT_MINUTES
    assert town.roster(16)["Fang"] == ("accepted", "unrecorded")
    assert town.roster(18)["Fang"] == ("no_show",)
    assert [row["volunteer_id"] for row in town.messages("back_entry_declined")] == [town.cadre.id]
    assert town.tasks("hours", colleague) == []
    [entry, _] = town.call("GET hours/me/statement", town.mei)["items"][:2]
    assert entry["back_entry"]["approved_by"] == colleague.id
    assert refusal_of(lambda: town.approve(batch, colleague)).problem == "settled"
    town.verify()


def test_the_second_person_approves_the_submitters_line_but_not_her_own(town):
    colleague = town.appoint(town.sun)
    people = (town.fang, town.cadre, colleague)
    batch = town.submit(*(town.line(13, person) for person in people))
    assert "登记人本人的时长" in town.browser(colleague, "zh").get(f"/office/{batch}")

    assert statuses(town.approve(batch, colleague)) == ["approved", "approved", "filed"]
    assert town.call("GET sole-decisions/hours")["items"] == []

    assert refusal_of(lambda: town.approve(batch, colleague, alone_reason="只有我")).status == 403
    # Only the submitter is left to decide her colleague's line. She gains nothing by it.
    town.browser().get(f"/office/{batch}").forms["decision-form"].submit(status=303)
    town.settle()
    assert [row["reason"] for row in town.call("GET sole-decisions/hours")["items"]] == [""]
    assert [town.minutes(person) for person in people] == [SHIFT_MINUTES] * 3
    town.verify()

    assert statuses(town.call(f"POST {batch}/reverse", reason="登记错了月份"))[1] == "approved"
    town.call(f"POST {batch}/reverse", colleague, reason="登记错了月份")
    assert [town.minutes(person) for person in people] == [0, 0, 0]


def test_an_office_of_one_needs_only_a_photo_unless_the_hours_are_her_own(town):
    photo_id = upload(town.county, town.cadre, "back-entries/photos", "a.jpg", photo())["photo_id"]
    only_a_photo = {"reason": "", "alone_reason": "", "photo_ids": [photo_id]}
    own_lines = [town.line(day, town.cadre) for day in (16, 18)]

    too_long = {"reason": "甲" * 300, "alone_reason": "乙" * 300}
    assert refusal_of(lambda: town.submit(town.line(13, town.mei), **too_long)).status == 422
    town.submit(town.line(13, town.mei), **only_a_photo)
    refusal = refusal_of(lambda: town.submit(*own_lines, **only_a_photo))
    town.submit(town.line(16, town.fang), *own_lines, **only_a_photo | {"reason": "本人带队"})

    assert refusal.problem == "sole-reason-needed"
    assert town.minutes(town.mei) == town.minutes(town.cadre) == 2 * SHIFT_MINUTES
    reasons = [row["reason"] for row in town.call("GET sole-decisions/hours")["items"]]
    assert sorted(reasons) == ["", "本人带队"]
    town.verify()


def test_her_own_line_waits_until_she_gives_a_reason(town):
    batch = town.submit(town.line(13, town.mei), town.line(13, town.cadre))

    assert statuses(town.approve(batch, town.cadre)) == ["approved", "filed"]
    assert refusal_of(lambda: town.approve(batch, town.cadre)).problem == "own-hours"
    town.approve(batch, town.cadre, alone_reason="本人带队")

    assert town.minutes(town.cadre) == SHIFT_MINUTES
    town.verify()


def test_a_reason_to_decide_alone_is_void_where_there_is_a_colleague(town):
    town.appoint(town.sun)
    batch = town.submit(town.line(13, town.cadre), town.line(13, town.mei), alone_reason="只有我")
    assert statuses(town.call(f"GET {batch}")) == ["filed", "filed"]
    assert town.minutes(town.cadre) == 0


def test_a_line_read_by_itself_says_that_it_was_reversed(town):
    batch = town.submit(town.line(13, town.fang), alone_reason="")
    line = f"GET back-entries/{town.call(f'GET {batch}')['lines'][0]['back_entry_id']}"
    assert town.call(line)["is_reversed"] is False
    town.call(f"POST {batch}/reverse", reason="登记错了月份")
    assert town.call(line)["is_reversed"] is True


def test_a_reversal_takes_back_the_hours_the_session_and_the_absence(town):
    before = town.roster(13), town.roster(11), town.minutes(town.mei)
    lines = (
        town.line(11, town.fang),
        town.line(13, town.lan, replaces_id=town.mei.id),
        town.line(13, town.fang, is_absent=True),
        town.line(13, town.cadre),
    )
    batch = town.submit(*lines, alone_reason="只有我一名干部")
    assert town.sessions() == [11, 13]
    assert town.minutes(town.cadre) == SHIFT_MINUTES

    town.call(f"POST {batch}/reverse", reason="登记错了月份")
    town.county.wait_until(at(31, 16))

    assert town.sessions() == [11]
    assert (town.minutes(town.lan), town.minutes(town.mei)) == (0, before[2])
    assert before[0].items() <= town.roster(13).items()
    assert town.roster(13)["Lan"][0] == "cancelled"
    assert town.roster(11)["Fang"][0] == "no_show"
    assert {row["volunteer_id"] for row in town.messages("no_show_marked")} == {town.fang.id}

    town.submit(*lines, alone_reason="只有我一名干部")
    assert town.minutes(town.lan) == SHIFT_MINUTES
    town.verify()


def test_events_in_any_order_and_twice_give_the_same_month(town):
    body = {
        "lines": [
            town.line(13, town.mei),
            town.line(13, town.fang, is_absent=True),
            {"shift_id": town.shift_ids[13], "person": "钱小红", "new": True},
        ],
        "alone_reason": "只有我一名干部",
    }
    town.county.call(town.cadre, "POST attendances/batches", **body)
    random = Random(1)
    for _ in range(6):
        town.county.bus.deliver_untidily(random)
    town.settle()

    assert town.minutes(town.mei) == 2 * SHIFT_MINUTES
    assert sorted(town.roster(13).values()) == [("accepted", "back_entry")] * 2 + [("no_show",)]
    town.verify()


def test_two_people_at_once_submit_one_batch(town):
    colleague = town.appoint(town.sun)
    application = town.county.system.clients["activities"].application
    body = {"lines": [town.line(13, town.mei), town.line(16, town.mei)], "reason": "签到表遗失"}

    def submit(token):
        headers = {"Authorization": f"Bearer {token}"}
        client = application.test_client()
        return client.post("/api/v1/attendances/batches", json=body, headers=headers).status_code

    tokens = [town.county.token(person) for person in (town.cadre, colleague)]
    with ThreadPoolExecutor(2) as pool:
        assert sorted(pool.map(submit, tokens)) == [201, 422]


def test_every_faulty_line_is_named_and_nothing_is_stored(town):
    shift = {"start": at(31, 16).isoformat(), "end": at(31, 17).isoformat()}
    host = {"organisation_id": town.county.organisations[0].id, "kind": "宣传"}
    times = {"start": at(13, 11).isoformat(), "end": at(13, 12).isoformat()}
    other = town.call("POST activities/held", title="普法宣传", **host, **times)["shifts"][0]
    body = {"title": "下午的活动", "address": "广场", "end": shift["end"], "places": 5}
    running = town.call("POST activities/now", **host, **body)["shifts"][0]
    lines = (
        town.line(13, town.fang),
        town.line(13, town.mei),
        town.line(13, town.mei) | {"shift_id": other["shift_id"]},
        town.line(13, town.mei) | {"shift_id": running["shift_id"]},
        town.line(11, town.mei),
        town.line(16, town.lan, is_absent=True),
        {"shift_id": town.shift_ids[16], "person": "查无此人"},
    )

    reply = refusal_of(lambda: town.submit(*lines))

    messages = {error["field"]: error["message"] for error in reply.data["errors"]}
    expected = (
        "overlaps",
        "overlaps",
        "not over yet",
        "already",
        "not planned",
        "Nobody on file has this name",
    )
    assert sorted(messages) == [f"lines.{number}" for number in range(1, 7)]
    for number, text in enumerate(expected, 1):
        assert text in messages[f"lines.{number}"]
    assert town.county.db.activities["attendance_marks"].count_documents({}) == 0


def test_the_daily_limit_and_the_public_notice_apply(town):
    host = {"organisation_id": town.county.organisation("East Town").id, "kind": "宣传"}
    times = {"start": at(13, 12).isoformat(), "end": at(13, 20).isoformat()}
    long = town.call("POST activities/held", title="普法宣传", **host, **times)["shifts"][0]
    lines = (town.line(13, town.fang), town.line(13, town.fang) | {"shift_id": long["shift_id"]})

    batch = town.submit(*lines, alone_reason="只有我一名干部")

    assert town.minutes(town.fang) == 8 * 60
    assert "2 h 30 min over the daily limit" in town.browser().get(f"/office/{batch}")
    town.county.bus.settle(all_jobs=True)
    notices = town.county.db.hours["notices"]
    assert notices.count_documents({"lines.volunteer_id": town.fang.id}) == 1


def test_only_the_uploader_can_use_a_photo_and_an_approver_sees_the_latest_proof(town):
    colleague = town.appoint(town.sun)
    foreign = upload(town.county, colleague, "back-entries/photos", "a.jpg", photo())["photo_id"]
    batch = town.submit(town.line(13, town.mei), reason="", photo_ids=[foreign])
    town.browser().get(f"/office/back-entries/photos/{foreign}", status=404)
    assert refusal_of(lambda: town.approve(batch, colleague)).problem == "proof-missing"
    seen = town.call(f"GET {batch}")["proof_sha256"]

    upload(town.county, town.cadre, f"{batch}/photos", "sheet.jpg", photo("grey"))

    stale = refusal_of(lambda: town.call(f"POST {batch}/approve", colleague, proof_sha256=seen))
    assert stale.status == 412
    town.approve(batch, colleague)
    town.county.wait_until(at(31, 15).replace(month=4, day=2))
    town.county.bus.settle(all_jobs=True)
    assert town.county.db.hours["proofs.files"].count_documents({}) == 1  # the unused one is gone
    town.verify()


def test_the_released_routes_decide_a_line_of_a_batch(town):
    colleague = town.appoint(town.sun)
    batch = town.submit(town.line(13, town.mei), town.line(13, town.fang))
    first, second = town.call("GET back-entries?waiting=true", colleague)["items"]

    proof = first["proof"]["sha256"]
    town.call(f"POST back-entries/{first['back_entry_id']}/approve", colleague, proof_sha256=proof)
    town.call(f"POST back-entries/{second['back_entry_id']}/withdraw")

    assert sorted(statuses(town.call(f"GET {batch}"))) == ["approved", "withdrawn"]
    month = town.call(f"GET schedule/duties/{town.duty_id}/months/{MONTH}/attendance")
    assert sorted(place["state"] for place in month["shifts"][1]["places"]) == ["attended", "open"]


def test_an_organiser_of_another_town_reaches_nothing(town):
    west = town.county.organisation("West Town")
    town.call("POST grants", volunteer_id=town.lan.id, role="coordinator", organisation_id=west.id)
    batch = town.submit(town.line(13, town.mei))
    attempts = (
        lambda: town.submit(town.line(16, town.mei), by=town.lan),
        lambda: town.call(f"GET shifts/{town.shift_ids[13]}/attendance", town.lan),
        lambda: town.call(f"GET {batch}", town.lan),
        lambda: town.call(f"POST {batch}/approve", town.lan, proof_sha256="0" * 64),
        lambda: town.call(f"POST {batch}/decline", town.lan, reason="不属实"),
        lambda: town.call(f"POST {batch}/reverse", town.lan, reason="不属实"),
    )
    assert {refusal_of(attempt).problem for attempt in attempts} == {"out-of-scope"}
    assert town.call("GET back-entries/batches", town.lan)["items"] == []


@pytest.mark.parametrize("second", [{}, {"is_absent": True}])
def test_one_place_cannot_be_marked_twice_in_a_batch(town, second):
    lines = (town.line(13, town.mei), town.line(13, town.mei, **second))
    assert refusal_of(lambda: town.submit(*lines)).status == 422


def test_a_rejected_batch_can_be_submitted_again_without_its_reason(town):
    colleague = town.appoint(town.sun)
    lines = (town.line(13, town.mei), town.line(13, town.fang))
    town.call(f"POST {town.submit(*lines)}/decline", colleague, reason="照片看不清")

    batch = town.submit(*lines)

    assert "照片看不清" not in town.browser(colleague).get(f"/office/{batch}")
    assert statuses(town.approve(batch, colleague)) == ["approved", "approved"]


def test_night_and_dawn_shifts_belong_to_the_month_in_which_they_start_locally(town):
    times = [{"start": "05:00", "end": "07:00"}, {"start": "22:00", "end": "02:00"}]
    days = {"starts_on": "2026-03-31", "ends_on": "2026-04-01", "weekdays": ["tue", "wed"]}
    host = {"organisation_id": town.county.organisation("East Town").id}
    duty_id = town.call("POST schedule/duties", **DUTY | days | host | {"times": times})["duty_id"]
    town.county.wait_until(at(2, 9).replace(month=4))
    path = f"/office/schedule/duties/{duty_id}/attendance?month="

    march, april = (
        town.call(f"GET schedule/duties/{duty_id}/months/{month}/attendance")["shifts"]
        for month in (MONTH, "2026-04")
    )
    page = town.browser().get(path + MONTH)
    form = page.forms["sheet-form"]
    form[page.html.select_one("input[name^='names.']")["name"]] = "赵兰"
    form["reason"] = "已对照签到表核对"
    form.submit(status=303)
    town.settle()

    # The times are in UTC, eight hours earlier.
    assert [shift["start"][:16] for shift in march] == ["2026-03-31T14:00"]
    assert [shift["start"][:16] for shift in april] == ["2026-03-31T21:00", "2026-04-01T14:00"]
    assert town.minutes(town.lan) == 240


def test_the_approver_is_warned_of_a_single_back_entry_for_the_same_place(town):
    colleague = town.appoint(town.sun)
    times = {"check_in_at": at(13, 9).isoformat(), "check_out_at": at(13, 11).isoformat()}
    town.call("POST back-entries", **town.line(13, town.mei), **times, reason="手机没电")

    batch = town.submit(town.line(13, town.mei), town.line(13, town.fang))

    lines = town.call(f"GET {batch}", colleague)["lines"]
    assert [len(line["unmet_conditions"]) for line in lines] == [1, 0]


def test_a_batch_counts_towards_the_plan_item_of_its_activity(town):
    host = {"organisation_id": town.county.organisation("East Town").id}
    months = {"year": 2026, "first_month": 1, "last_month": 12}
    targets = {"sessions": 6, "volunteers": 20}
    task_id = town.call("POST tasks", title="普法", **targets, **host, **months)["task_id"]
    times = {"start": at(30, 14).isoformat(), "end": at(30, 16).isoformat()}
    fields = {"title": "普法宣传", "kind": "宣传", "belongs_to": [task_id], **host, **times}
    [shift] = town.call("POST activities/held", **fields)["shifts"]
    lines = [
        {"shift_id": shift["shift_id"], "volunteer_id": row.id} for row in (town.mei, town.lan)
    ]

    town.submit(*lines, alone_reason="只有我一名干部")

    [item] = town.call(f"GET plans/2026?organisation_id={host['organisation_id']}")["items"]
    assert {row["name"]: row["reached"] for row in item["targets"]} == {
        "sessions": 1,
        "volunteers": 2,
    }


@pytest.mark.parametrize(
    ("decision", "expected"),
    [("decline", ["declined", "filed"]), ("reverse", ["reversed", "approved"])],
)
def test_a_village_that_left_the_town_keeps_its_lines_of_the_batch(town, decision, expected):
    county = town.county
    east = county.organisation("East Town")
    villages = [county.organisation(label) for label in ("Hill Village", "River Village")]
    town.call("POST grants", volunteer_id=town.lan.id, role="coordinator", organisation_id=east.id)
    lines = []
    for day, village in enumerate(villages, 28):
        times = {"start": at(day, 14).isoformat(), "end": at(day, 16).isoformat()}
        fields = {"title": "普法宣传", "kind": "宣传", "organisation_id": village.id, **times}
        [shift] = town.call("POST activities/held", **fields)["shifts"]
        lines.append({"shift_id": shift["shift_id"], "volunteer_id": town.mei.id})
    batch = town.submit(*lines)
    if decision == "reverse":
        town.approve(batch, town.lan)
    west = county.organisation("West Town")
    town.call(f"PATCH organisations/{villages[1].id}", parent_id=west.id)

    def decide():
        return town.call(f"POST {batch}/{decision}", town.lan, reason="登记错了月份")

    assert statuses(decide()) == expected
    assert refusal_of(decide).problem == "out-of-scope"
    assert statuses(town.call(f"GET {batch}")) == expected
    town.verify()
