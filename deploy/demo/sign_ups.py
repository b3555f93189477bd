"""Demo steps that publish the activities and sign volunteers up."""

from typing import NamedTuple

from deploy.demo.programme import (
    LAUNCH,
    PROGRAMME,
    PlannedActivity,
    build_draft,
    sign_ups_per_shift,
)
from deploy.demo.state import Actor, DemoActivity, DemoState
from deploy.demo.waiting import wait_for
from deploy.verify.idle import are_replicas_current
from shared.json_types import JsonDict

ACTIVITIES = "/api/v1/activities"
_DUPLICATE_EVERY = 30


class PlannedSignUp(NamedTuple):
    """A volunteer's planned sign-up for a role in a shift."""

    number: int
    actor: Actor
    shift_id: str
    role_id: str


def publish_programme(stage: DemoState) -> None:
    """Draft and publish each activity as its town's organiser."""
    wait_for(
        lambda: are_replicas_current(stage.databases),
        "the replicas of volunteers and organisations",
    )
    stage.activities = stage.phases.all(
        "活动发布 publish", PROGRAMME, lambda planned: _publish(stage, planned)
    )


def _publish(stage: DemoState, planned: PlannedActivity) -> DemoActivity:
    places = [*stage.towns, stage.unit]
    county = planned.town < 0
    organiser = stage.organisers[-1] if county else stage.organisers[planned.town]
    unit = stage.county_id if county else places[planned.town]["organisation_id"]
    towns = [str(town["short"]) for town in stage.towns]
    body = build_draft(planned, stage.first_day, unit, stage.volunteers, towns)
    if planned.special == "team":
        body["team_ids"] = [stage.teams[planned.town]["team_id"]]
    draft = stage.client.send_ok(
        "POST", ACTIVITIES, body, token=organiser.token, key=f"draft {planned.title}"
    )
    data = transition_activity(stage, draft["activity_id"], "publish", organiser.token)
    return DemoActivity(planned, data, organiser)


def transition_activity(
    stage: DemoState, activity_id: str, step: str, token: str, body: JsonDict | None = None
) -> JsonDict:
    """Publish or cancel an activity and return its new state."""
    path = f"{ACTIVITIES}/{activity_id}/{step}"
    return stage.client.send_ok("POST", path, body, token=token, key=path)


def sign_up_all(stage: DemoState) -> None:
    """Sign up for the oversubscribed activities concurrently, then for the rest in random order."""
    for staged in stage.activities:
        if staged.planned.special == "oversubscribed":
            sign_ups = _plan_sign_ups(stage, staged)
            stage.phases.all("抢报 rush", sign_ups, lambda sign_up: _sign_up(stage, sign_up))
    remaining = [
        sign_up
        for staged in stage.activities
        if staged.planned.special != "oversubscribed"
        for sign_up in _plan_sign_ups(stage, staged)
    ]
    stage.random.shuffle(remaining)
    stage.phases.all("报名 sign up", remaining, lambda sign_up: _sign_up(stage, sign_up))


def _plan_sign_ups(stage: DemoState, staged: DemoActivity) -> list[PlannedSignUp]:
    planned = staged.planned
    eligible = [actor for actor in stage.actors if actor is not staged.organiser]
    if planned.special == "team":
        eligible = [actor for actor in eligible if actor.town == planned.town]
    crowd = stage.random.sample(
        eligible, min(len(eligible), sign_ups_per_shift(planned, stage.volunteers))
    )
    sign_ups = []
    for shift in staged.shifts:
        roles = shift["roles"]
        for actor in crowd:
            role = roles[actor.town % len(roles)] if planned.special == LAUNCH else roles[0]
            number = stage.random.randrange(10**9)
            sign_ups.append(PlannedSignUp(number, actor, shift["shift_id"], role["role_id"]))
    return sign_ups


def _sign_up(stage: DemoState, sign_up: PlannedSignUp) -> None:
    """Submit a sign-up. Rejections for age, team or qualification are expected."""
    path, body = f"/api/v1/shifts/{sign_up.shift_id}/sign-ups", {"role_id": sign_up.role_id}
    key = f"{sign_up.shift_id} {sign_up.actor.volunteer_id}"
    first = stage.client.send("POST", path, body, token=sign_up.actor.token, key=key)
    if sign_up.number % _DUPLICATE_EVERY == 0:
        again = stage.client.send("POST", path, body, token=sign_up.actor.token, key=key)
        stage.log.compare(f"sign-up {key}", first.data, again.data)


def roster(stage: DemoState, staged: DemoActivity, shift_id: str, status: str) -> list[JsonDict]:
    """Return a shift's roster rows with the given status, read as its organiser."""
    path = f"/api/v1/rosters?shift_id={shift_id}&status={status}&limit=200"
    rows: list[JsonDict] = []
    cursor = ""
    while True:
        page = stage.client.get(path + cursor, staged.organiser.token)
        rows += page["items"]
        if page["next_cursor"] is None:
            return rows
        cursor = f"&cursor={page['next_cursor']}"
