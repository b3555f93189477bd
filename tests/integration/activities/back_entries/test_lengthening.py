"""A longer past shift waits for a second person, also if nobody is recorded at it yet."""

from datetime import timedelta

import pytest

from tests.integration.activities.back_entries.town import at
from tests.simulation.county import Refused
from tests.simulation.features.programme import build_shift, publish, require_done

ROUTE = "POST attendances/corrections"


class Sweeping:
    """A shift from 16:00 to 17:00 on the 31st, which the cadre organises."""

    def __init__(self, town):
        self.town = town
        shifts = [build_shift(at(31, 16), hours=1)]
        host = town.county.organisation("East Town")
        activity = publish(town.county, town.cadre, host, shifts=shifts)
        self.id = activity["activity_id"]
        self.shift_id = activity["shifts"][0]["shift_id"]
        self.role_id = activity["shifts"][0]["roles"][0]["role_id"]

    def wait_at_door(self, person):
        self.town.county.wait_until(at(31, 16))
        digits = self.town.call(f"GET shifts/{self.shift_id}/code")["digits"]
        joined = self.town.call("POST check-ins/join", person, digits=digits, role_id=self.role_id)
        return joined["sign_up_id"]

    def sign_up(self, person):
        return self.town.call(f"POST shifts/{self.shift_id}/sign-ups", person)["sign_up_id"]

    def enter_from_sheet(self, sign_up_id, came=0, left=60):
        """Enter a stay, in minutes after the start. Without ``left``, she stays checked in."""
        times = {
            name: (at(31, 16) + timedelta(minutes=minute)).isoformat()
            for name, minute in (("came_at", came), ("left_at", left))
            if minute is not None
        }
        rows = [{"sign_up_id": sign_up_id, **times}]
        require_done(self.town.call(f"POST shifts/{self.shift_id}/sheet", rows=rows))

    def correct(self, **times):
        self.town.county.wait_until(max(at(31, 22), self.town.county.now))
        shift = {name: moment.isoformat() for name, moment in times.items()}
        return self.town.call(ROUTE, shifts=[{"shift_id": self.shift_id, **shift}])

    def accept_and_end(self, sign_up_id):
        self.town.call(f"POST sign-ups/{sign_up_id}/accept")
        self.town.call(f"POST activities/{self.id}/end")

    def times(self):
        [shift] = self.town.county.db.activities["activities"].find_one(self.id)["shifts"]
        return shift["start"], shift["end"]


def route_of(batch):
    return f"back-entries/batches/{batch['batch_id']}"


def test_accepting_her_afterwards_gives_only_the_published_hour(town):
    town.appoint(town.sun)
    shift = Sweeping(town)
    sign_up_id = shift.wait_at_door(town.lan)

    batch = shift.correct(end=at(31, 21))
    shift.accept_and_end(sign_up_id)

    assert town.minutes(town.lan) == 60
    with pytest.raises(Refused):
        town.approve(route_of(batch), town.cadre, alone_reason="同事不在")
    town.verify()


@pytest.mark.parametrize("is_accepted_first", [True, False])
def test_a_shorter_shift_shortens_the_stay_of_somebody_who_waited(town, is_accepted_first):
    colleague = town.appoint(town.sun)
    shift = Sweeping(town)
    earlier_minutes = town.minutes(town.mei)
    waiting_id = shift.wait_at_door(town.lan)
    town.call(f"POST sign-ups/{shift.wait_at_door(town.mei)}/accept")
    town.county.wait_until(at(31, 17))
    town.call(f"POST activities/{shift.id}/end")
    batch = shift.correct(end=at(31, 16) + timedelta(minutes=30))

    if is_accepted_first:
        town.call(f"POST sign-ups/{waiting_id}/accept")
    town.approve(route_of(batch), colleague)
    town.call(f"POST sign-ups/{waiting_id}/accept")

    assert (town.minutes(town.mei) - earlier_minutes, town.minutes(town.lan)) == (30, 30)
    [interval] = town.county.db.activities["sign_ups"].find_one(waiting_id)["intervals"]
    assert interval["check_out_at"] == shift.times()[1]
    town.verify()


@pytest.mark.parametrize(("end", "minutes"), [(at(31, 16, 30), 30), (at(31, 18), 120)])
def test_somebody_who_is_recorded_while_the_correction_waits_follows_it(town, end, minutes):
    colleague = town.appoint(town.sun)
    shift = Sweeping(town)
    late_id, recorded_id = (shift.sign_up(person) for person in (town.lan, town.fang))
    town.call(f"GET shifts/{shift.shift_id}/sheet")
    town.county.wait_until(at(31, 18))
    shift.enter_from_sheet(recorded_id)
    batch = shift.correct(end=end)
    shift.enter_from_sheet(late_id)

    town.approve(route_of(batch), colleague)
    assert (town.minutes(town.fang), town.minutes(town.lan)) == (minutes, minutes)

    town.approve(route_of(town.call(f"{ROUTE}/{batch['batch_id']}/undo")), colleague)
    assert (town.minutes(town.fang), town.minutes(town.lan)) == (60, 60)
    town.verify()


@pytest.mark.parametrize(
    ("left", "end", "minutes"),
    [(60, at(31, 16, 45), 35), (60, at(31, 18), 110), (None, at(31, 16, 45), 35)],
)
def test_a_second_stay_follows_the_correction_that_waited(town, left, end, minutes):
    colleague = town.appoint(town.sun)
    shift = Sweeping(town)
    returned_id, recorded_id = (shift.sign_up(person) for person in (town.lan, town.fang))
    town.call(f"GET shifts/{shift.shift_id}/sheet")
    town.county.wait_until(at(31, 18))
    shift.enter_from_sheet(recorded_id)
    shift.enter_from_sheet(returned_id, left=20)
    batch = shift.correct(end=end)
    shift.enter_from_sheet(returned_id, came=30, left=left)

    town.approve(route_of(batch), colleague)
    assert town.minutes(town.lan) == minutes

    town.approve(route_of(town.call(f"{ROUTE}/{batch['batch_id']}/undo")), colleague)
    assert town.minutes(town.lan) == 50
    town.verify()


def test_an_open_check_in_follows_the_correction_that_waited(town):
    colleague = town.appoint(town.sun)
    shift = Sweeping(town)
    sign_up_id = shift.sign_up(town.lan)
    town.call(f"GET shifts/{shift.shift_id}/sheet")
    town.county.wait_until(at(31, 17, 10))
    times = {"shift_id": shift.shift_id, "start": at(31, 15).isoformat()}
    batch = town.call(ROUTE, shifts=[times])
    shift.enter_from_sheet(sign_up_id, left=None)
    assert town.county.db.activities["sign_ups"].find_one(sign_up_id)["open"]

    town.approve(route_of(batch), colleague)
    town.county.wait_until(at(31, 22))

    assert town.minutes(town.lan) == 120
    town.verify()


@pytest.mark.parametrize("accepted_after", ["correction", "approval", "undo", "undo's approval"])
def test_undoing_a_later_start_restores_when_a_waiting_volunteer_came(town, accepted_after):
    colleague = town.appoint(town.sun)
    shift = Sweeping(town)
    earlier_minutes = town.minutes(town.mei)
    waiting_id = shift.wait_at_door(town.lan)
    town.call(f"POST sign-ups/{shift.wait_at_door(town.mei)}/accept")
    town.county.wait_until(at(31, 17))
    town.call(f"POST activities/{shift.id}/end")

    def reach(step):
        if step == accepted_after:
            town.call(f"POST sign-ups/{waiting_id}/accept")

    batch = shift.correct(start=at(31, 16) + timedelta(minutes=30))
    reach("correction")
    town.approve(route_of(batch), colleague)
    reach("approval")
    undoing = town.call(f"{ROUTE}/{batch['batch_id']}/undo")
    reach("undo")
    town.approve(route_of(undoing), colleague)
    reach("undo's approval")

    assert (town.minutes(town.mei) - earlier_minutes, town.minutes(town.lan)) == (60, 60)
    town.verify()


@pytest.mark.parametrize("accepted_at", range(4))
def test_undoing_a_shorter_shift_restores_when_a_waiting_volunteer_left(town, accepted_at):
    colleague = town.appoint(town.sun)
    shift = Sweeping(town)
    waiting_id = shift.wait_at_door(town.lan)
    town.call(f"POST sign-ups/{shift.wait_at_door(town.mei)}/accept")
    town.county.wait_until(at(31, 16, 50))
    digits = town.call(f"GET shifts/{shift.shift_id}/code")["digits"]
    town.call("POST check-ins/join", town.lan, digits=digits, leaving=True)
    town.county.wait_until(at(31, 17))
    town.call(f"POST activities/{shift.id}/end")
    batches = [shift.correct(end=at(31, 16, 30))]

    def approve():
        town.approve(route_of(batches[-1]), colleague)

    def undo():
        batches.append(town.call(f"{ROUTE}/{batches[0]['batch_id']}/undo"))

    steps = [approve, undo, approve]
    steps.insert(accepted_at, lambda: town.call(f"POST sign-ups/{waiting_id}/accept"))
    for step in steps:
        step()

    assert town.minutes(town.lan) == 50
    town.verify()


def test_she_is_told_when_her_wait_at_a_cancelled_activity_ends(town):
    shift = Sweeping(town)
    shift.wait_at_door(town.lan)
    town.county.wait_until(at(31, 16, 30))
    town.call(f"POST activities/{shift.id}/cancel", reason="下雨")

    town.county.wait_until(at(31, 17) + timedelta(days=31))
    town.county.bus.settle(all_jobs=True)

    [message] = town.messages("sign_up_declined")
    assert "场次已取消" in str(message)
    town.verify()


def test_a_volunteer_who_waits_is_told_so(town):
    Sweeping(town).wait_at_door(town.lan)

    [message] = town.messages("sign_up_received")
    assert "从到场时算起" in str(message)


@pytest.mark.parametrize(
    ("decisions", "minutes"), [(["not-here"], 0), (["not-here", "accept"], 30)]
)
def test_a_waiting_correction_does_not_take_back_not_here(town, decisions, minutes):
    colleague = town.appoint(town.sun)
    shift = Sweeping(town)
    sign_up_id = shift.wait_at_door(town.lan)
    town.county.wait_until(at(31, 17))
    shift.accept_and_end(sign_up_id)
    batch = shift.correct(end=at(31, 16) + timedelta(minutes=30))

    for decision in decisions:
        town.call(f"POST sign-ups/{sign_up_id}/{decision}")
    town.approve(route_of(batch), colleague)

    assert town.minutes(town.lan) == minutes
    town.verify()


def test_a_colleague_finds_the_task_and_approves_the_longer_shift_on_its_page(town):
    colleague = town.appoint(town.sun)
    shift = Sweeping(town)
    sign_up_id = shift.wait_at_door(town.lan)
    url = f"/office/{route_of(shift.correct(end=at(31, 21)))}"
    browser = town.browser(colleague)

    assert url in str(town.tasks("hours", colleague))
    browser.get("/office/back-entries").mustcontain(url)
    town.browser().get(f"/organise/{shift.id}").mustcontain("awaits approval")
    assert "decision-form" not in town.browser().get(url).forms
    with pytest.raises(Refused, match="awaits approval"):
        shift.correct(end=at(31, 20))
    [move] = town.call(f"GET {url.removeprefix('/office/')}", colleague)["moved_shifts"]
    assert move["shift_id"] == shift.shift_id

    browser.get(url).forms["decision-form"].submit(status=303)
    town.settle()
    shift.accept_and_end(sign_up_id)

    assert town.minutes(town.lan) == 300
    assert url not in str(town.tasks("hours", colleague))
    town.verify()


@pytest.mark.parametrize(
    "times",
    [
        {"end": at(31, 22)},
        {"start": at(31, 10)},
        {"start": at(31, 21), "end": at(31, 22)},
    ],
    ids=["a later end", "an earlier start", "another time of day"],
)
def test_a_shift_without_anybody_waits_while_roll_calls_can_arrive(town, times):
    town.appoint(town.sun)
    shift = Sweeping(town)

    shift.correct(**times)

    assert shift.times() == (at(31, 16), at(31, 17))


def test_voiding_her_check_in_first_does_not_avoid_the_approval(town):
    town.appoint(town.sun)
    shift = Sweeping(town)
    sign_up_id = shift.wait_at_door(town.lan)
    town.call(f"POST sign-ups/{sign_up_id}/accept")
    town.county.wait_until(at(31, 17))
    rows = [{"volunteer_id": town.lan.id, "action": "out"}]
    town.call(f"POST shifts/{shift.shift_id}/roll-call", rows=rows)
    [interval] = town.county.db.activities["sign_ups"].find_one(sign_up_id)["intervals"]
    town.call(f"POST attendances/{interval['attendance_id']}/correct", void=True, reason="点错了")

    shift.correct(start=at(28, 8), end=at(28, 16))

    assert shift.times() == (at(31, 16), at(31, 17))


@pytest.mark.parametrize("decision", ["withdraw", "decline"])
def test_a_longer_shift_that_is_not_approved_can_be_corrected_again(town, decision):
    colleague = town.appoint(town.sun)
    shift = Sweeping(town)
    batch = shift.correct(end=at(31, 21))

    if decision == "withdraw":
        town.call(f"POST {route_of(batch)}/withdraw")
    else:
        town.call(f"POST {route_of(batch)}/decline", colleague, reason="只办了一小时")
        [message] = town.messages("back_entry_declined")
        assert "只办了一小时" in str(message)
        assert "志愿者—" not in str(message)

    with pytest.raises(Refused):
        town.approve(route_of(batch), colleague)
    assert shift.times() == (at(31, 16), at(31, 17))
    town.approve(route_of(shift.correct(end=at(31, 18))), colleague)
    assert shift.times() == (at(31, 16), at(31, 18))
    town.verify()


def test_an_office_of_one_lengthens_at_once(town):
    shift = Sweeping(town)
    sign_up_id = shift.wait_at_door(town.lan)

    assert shift.correct(end=at(31, 21))["status"] == "approved"
    shift.accept_and_end(sign_up_id)

    assert town.minutes(town.lan) == 300


def test_an_office_of_one_is_logged_as_deciding_alone(town):
    batch = Sweeping(town).correct(end=at(31, 21))

    [decision] = town.call("GET sole-decisions/hours")["items"]
    assert decision["record_id"] == batch["batch_id"]
    assert town.call(f"GET {route_of(batch)}")["status"] == "approved"
    town.verify()


@pytest.mark.parametrize(
    "times",
    [
        {"start": at(31, 16), "end": at(31, 16, 30)},
        {"start": at(28, 9), "end": at(28, 17)},
    ],
    ids=["shorter", "so long ago that only back-entries can follow"],
)
def test_a_change_from_which_nobody_can_gain_needs_no_approval(town, times):
    town.appoint(town.sun)
    shift = Sweeping(town)

    assert shift.correct(**times)["status"] == "approved"
    assert shift.times() == (times["start"], times["end"])


@pytest.mark.parametrize("is_second_corrected", [False, True])
def test_two_stays_remain_one_attendance_after_an_earlier_start(town, is_second_corrected):
    colleague = town.appoint(town.sun)
    shift = Sweeping(town)
    earlier_minutes = town.minutes(town.lan)
    town.county.wait_until(at(31, 16) - timedelta(minutes=20))

    def scan(route, **body):
        digits = town.call(f"GET shifts/{shift.shift_id}/code")["digits"]
        return town.call(route, town.lan, digits=digits, **body)

    sign_up_id = scan("POST check-ins/join", role_id=shift.role_id)["sign_up_id"]
    town.call(f"POST sign-ups/{sign_up_id}/accept")
    for minute, route in ((20, "check-outs"), (30, "check-ins"), (50, "check-outs")):
        town.county.wait_until(at(31, 16) + timedelta(minutes=minute))
        scan(f"POST {route}", shift_id=shift.shift_id)

    # This revises only the first stay, which began before the shift did.
    town.approve(route_of(shift.correct(start=at(31, 15))), colleague)
    if is_second_corrected:
        second = town.county.db.activities["sign_ups"].find_one(sign_up_id)["intervals"][1]
        route = f"POST attendances/{second['attendance_id']}/correct"
        town.call(route, reason="核实", check_out_at=at(31, 17).isoformat())

    assert town.minutes(town.lan) - earlier_minutes == (70 if is_second_corrected else 60)
    town.verify()
