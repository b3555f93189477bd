"""The timed actions on one activity that has a whole list of people."""

from datetime import timedelta

from deploy.county import actions
from tests.benchmarks.office.village import Village, lines_of, shift_id_of


def paste_lists(village: Village) -> None:
    organiser = village.organiser
    text = village.inputs.write_list(list(village.members.values()))
    known, on_page, unknown = (shift_id_of(village.publish()) for _ in range(3))
    body = {"text": text, "word": "本人在群里接龙"}
    with village.meter.time("Preview a list", village.size, is_read=True):
        village.check_all_added(organiser.post(f"shifts/{known}/pasted-list", **body, dry_run=True))
    with village.meter.time("Paste known names", village.size):
        village.check_all_added(organiser.post(f"shifts/{known}/pasted-list", **body))

    body["text"] = village.inputs.write_list(village.inputs.invent_people(village.size))
    choices = [{"row": row, "new": True} for row in range(village.size)]
    with village.meter.time("Paste new names", village.size):
        path = f"shifts/{unknown}/pasted-list"
        village.check_all_added(organiser.post(path, **body, adults=True, choices=choices))

    with village.meter.time("Preview and paste, by page", village.size):
        page = organiser.open(f"/onsite/{on_page}")
        preview = organiser.submit(page, "form[action$='/find']", {"text": text})
        page = organiser.submit(preview, "form#rows")
    if f"People added: {village.size}." not in page.text:
        raise RuntimeError("the page did not add everyone")


def record_batches(village: Village) -> None:
    coordinator = village.coordinator
    activity = village.log_activity()
    lines = lines_of(activity, list(village.members))
    with village.meter.time("Submit a batch", village.size):
        batch = village.submit_batch(lines)
    with village.meter.time("Approve it", village.size):
        village.approve(batch)
    with village.meter.time("Reverse it", village.size):
        coordinator.post(f"back-entries/batches/{batch['batch_id']}/reverse", reason="拿错了签到表")


def correct_and_void(village: Village) -> None:
    """Log an activity with its list on the page, lengthen it, and void it."""
    organiser = village.organiser
    coordinator = village.coordinator
    start = village.unused_morning(is_past=True)
    typed = village.describe_activity() | {
        "day": start.date().isoformat(),
        "start": "09:00",
        "end": "11:00",
        "reason": "没有签到表，已向到场的人核实",
        "people": village.inputs.write_list(list(village.members.values())),
    }
    with village.meter.time("Log an activity, by page", village.size):
        page = organiser.submit(organiser.open("/organise/held"), "form#sheet-form", typed)
        if page.url.endswith("/organise/held"):  # it shows whom it has read
            organiser.submit(page, "form#sheet-form")
    batches = coordinator.get("back-entries/batches", status="filed", organisation_id=village.id)
    [batch] = batches["items"]
    path = f"back-entries/batches/{batch['batch_id']}"
    with village.meter.time("Approve it, by page", village.size):
        page = coordinator.open(f"/office/{path}")
        coordinator.submit(page, "form#decision-form")
    batch = coordinator.get(path)
    if (batch["status"], batch["line_count"]) != ("approved", village.size):
        raise RuntimeError(f"the batch of {batch['line_count']} is {batch['status']}")

    end = start + timedelta(hours=3)
    shift_id = batch["lines"][0]["shift_id"]
    times = {"shift_id": shift_id, "start": start.isoformat(), "end": end.isoformat()}
    with village.meter.time("Correct its times", village.size):
        batch = organiser.post("attendances/corrections", shifts=[times], reason="实际到十二点")
        batch = village.wait_for_batch(batch["batch_id"])
    with village.meter.time("Approve the correction", village.size):
        village.approve(batch)
    [row] = organiser.get("rosters", shift_id=shift_id, limit=1)["items"]
    with village.meter.time("Void it", village.size):
        coordinator.post(f"activities/{row['activity_id']}/void", reason="重复录入")


def change_plans(village: Village) -> None:
    organiser = village.organiser
    activity = village.publish()
    village.enter_members(activity)
    path = f"activities/{activity['activity_id']}"
    [shift] = activity["shifts"]
    roles = [{key: role[key] for key in ("role_id", "name", "places")} for role in shift["roles"]]
    moved = actions.build_shift(village.unused_morning(is_past=False), 2, roles)
    revision = organiser.call("GET", path).headers["ETag"]
    with village.meter.time("Move an activity", village.size):
        body = {"shifts": [{"shift_id": shift["shift_id"], **moved}]}
        organiser.call("PATCH", path, json=body, headers={"If-Match": revision})
    with village.meter.time("Cancel it", village.size):
        organiser.post(f"{path}/cancel", reason="因暴雨取消")


def hold_activity(village: Village) -> None:
    organiser = village.organiser
    clock = village.system.rush.clock
    start = village.now + timedelta(minutes=15)
    activity = village.publish(start, hours=0.5)
    village.enter_members(activity)
    clock.move_to(start)
    with village.meter.time("Check everyone in", village.size):
        result = organiser.post(f"shifts/{shift_id_of(activity)}/roll-call/everyone")
    if result["checked_in"] != village.size:
        raise RuntimeError(f"not everyone was checked in: {result}")
    clock.move_to(start + timedelta(minutes=30))
    village.meter.settle()
    with village.meter.time("End the activity, by page", village.size):
        page = organiser.open(f"/organise/{activity['activity_id']}/close")
        organiser.submit(page, "form#end-form", {"do": "end"})
    if organiser.get(f"activities/{activity['activity_id']}")["status"] != "closed":
        raise RuntimeError("the activity did not end")
