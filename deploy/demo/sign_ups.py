"""Demo steps before the shifts: publication, sign-ups, selection, withdrawals and rescheduling."""

from collections.abc import Callable
from datetime import datetime, timedelta
from functools import partial
from typing import NamedTuple

from deploy.county import actions
from deploy.county.waiting import LONG_TIMEOUT_SECONDS, wait_for
from deploy.demo.programme import (
    LAUNCH,
    PROGRAMME,
    ActivityScript,
    build_draft,
    sign_ups_per_shift,
)
from deploy.demo.state import DemoActivity, DemoCounty, Volunteer
from shared.json_types import JsonDict

_DUPLICATE_EVERY = 30
_CANCEL_EVERY = 25
_ROLE_FIELDS = ("role_id", "name", "places")


class SignUpRequest(NamedTuple):
    """A volunteer's request for a role in a shift."""

    volunteer: Volunteer
    shift_id: str
    role_id: str
    is_sent_twice: bool


def publish_programme(county: DemoCounty) -> None:
    """Draft and publish each activity as its branch's organiser."""
    county.wait_for_replicas()
    county.activities = county.phases.map("活动发布 publish", PROGRAMME, partial(_publish, county))


def _publish(county: DemoCounty, script: ActivityScript) -> DemoActivity:
    organiser = county.organisers[script.branch]
    host = county if script.branch < 0 else county.branches[script.branch]
    towns = [town.name for town in county.towns]
    body = build_draft(script, county.first_day, host.organisation_id, county.size, towns)
    if script.scenario == "team":
        body["team_ids"] = [county.team_ids[script.branch]]
    return DemoActivity(script, actions.publish(organiser, body), organiser)


def sign_up_all(county: DemoCounty) -> None:
    """Sign up for the oversubscribed activities concurrently, then for the rest in random order."""
    for activity in county.activities:
        if activity.script.scenario == "oversubscribed":
            sign_ups = _choose_sign_ups(county, activity)
            county.phases.map("抢报 rush", sign_ups, partial(_sign_up, county))
    remaining = [
        sign_up
        for activity in county.activities
        if activity.script.scenario != "oversubscribed"
        for sign_up in _choose_sign_ups(county, activity)
    ]
    county.random.shuffle(remaining)
    county.phases.map("报名 sign up", remaining, partial(_sign_up, county))


def _choose_sign_ups(county: DemoCounty, activity: DemoActivity) -> list[SignUpRequest]:
    script = activity.script
    eligible = [volunteer for volunteer in county.volunteers if volunteer is not activity.organiser]
    if script.scenario == "team":
        eligible = [volunteer for volunteer in eligible if volunteer.branch == script.branch]
    applicants = county.random.sample(
        eligible, min(len(eligible), sign_ups_per_shift(script, county.size))
    )
    sign_ups = []
    for shift in activity.shifts:
        roles = shift["roles"]
        for volunteer in applicants:
            role = roles[volunteer.branch % len(roles)] if script.scenario == LAUNCH else roles[0]
            twice = county.random.randrange(10**9) % _DUPLICATE_EVERY == 0
            sign_ups.append(SignUpRequest(volunteer, shift["shift_id"], role["role_id"], twice))
    return sign_ups


def _sign_up(county: DemoCounty, sign_up: SignUpRequest) -> None:
    """Submit a sign-up. Rejections for age, team or qualification are expected."""
    path = f"shifts/{sign_up.shift_id}/sign-ups"
    volunteer = sign_up.volunteer
    send = partial(volunteer.send, "POST", path, {"role_id": sign_up.role_id})
    if sign_up.is_sent_twice:
        county.log.send_twice(f"{path} {volunteer.volunteer_id}", lambda: send().data)
    else:
        send()


def select_applicants(county: DemoCounty) -> None:
    """Have organisers accept applicants while places last, and decline the rest."""
    decisions = [
        (activity.organiser, row["sign_up_id"], position < shift["roles"][0]["places"])
        for activity in county.activities
        if activity.script.scenario == "choose"
        for shift in activity.shifts
        for position, row in enumerate(activity.roster(shift, "applied"))
    ]

    def decide(organiser: Volunteer, sign_up_id: str, has_place: bool) -> None:
        if has_place:
            organiser.post(f"sign-ups/{sign_up_id}/accept")
        else:
            organiser.post(f"sign-ups/{sign_up_id}/decline", {"reason": "名额已满"})

    county.phases.map("通过 accept", decisions, lambda decision: decide(*decision))


def cancel_some_sign_ups(county: DemoCounty) -> None:
    """Cancel some sign-ups before the deadline, which promotes people from the waitlist."""
    leaving = []
    for activity in county.activities:
        for shift in activity.shifts:
            rows = activity.roster(shift, "accepted")
            if activity.script.scenario == "oversubscribed":
                leaving += rows[: max(1, len(rows) // 4)]
            elif activity.script.scenario not in ("camp", LAUNCH):
                leaving += rows[::_CANCEL_EVERY]

    def withdraw(row: JsonDict) -> None:
        county.by_id[row["volunteer_id"]].post(f"sign-ups/{row['sign_up_id']}/withdraw")

    county.phases.map("取消报名 cancel sign-ups", leaving, withdraw)


def change_and_cancel(county: DemoCounty) -> None:
    """Move one activity to a later time and another location, and cancel a second one."""
    for activity in county.activities:
        if activity.script.scenario == "changed":
            _reschedule(activity)
        elif activity.script.scenario == "cancelled":
            activity.data = actions.transition_activity(
                activity.organiser, activity.data, "cancel", {"reason": "暴雨红色预警"}
            )
            activity.cancelled = True
            _wait_for_sign_ups(activity, lambda rows: not rows)


def _reschedule(activity: DemoActivity) -> None:
    path = f"activities/{activity.data['activity_id']}"
    current = activity.organiser.get(path)
    shifts = [
        {
            "shift_id": shift["shift_id"],
            **{name: _an_hour_later(shift[name]) for name in ("start", "end")},
            "roles": [{name: role[name] for name in _ROLE_FIELDS} for role in shift["roles"]],
        }
        for shift in current["shifts"]
    ]
    body = {"shifts": shifts, "address": "镇文化礼堂"}
    activity.data = activity.organiser.patch(path, body, {"If-Match": f'"{current["revision"]}"'})
    start = activity.shifts[0]["start"]
    _wait_for_sign_ups(activity, lambda rows: all(row["start"] == start for row in rows))


def _an_hour_later(moment: str) -> str:
    return (datetime.fromisoformat(moment) + timedelta(hours=1)).isoformat()


def _wait_for_sign_ups(activity: DemoActivity, condition: Callable[[list[JsonDict]], bool]) -> None:
    """Wait until every shift's accepted sign-ups satisfy the condition."""
    wait_for(
        lambda: all(condition(activity.roster(shift, "accepted")) for shift in activity.shifts),
        f"the sign-ups of “{activity.script.title}” to update",
        seconds=LONG_TIMEOUT_SECONDS,
    )
