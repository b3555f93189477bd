"""Demo steps between sign-up and the activity: selection, cancellations and rescheduling."""

from collections.abc import Callable
from datetime import datetime, timedelta

from deploy.demo.programme import LAUNCH
from deploy.demo.sign_ups import ACTIVITIES, roster, transition_activity
from deploy.demo.state import DemoActivity, DemoState
from deploy.demo.waiting import LONG_TIMEOUT_SECONDS, wait_for
from shared.json_types import JsonDict

_CANCEL_EVERY = 25
_ROLE_FIELDS = ("role_id", "name", "places")


def select_applicants(stage: DemoState) -> None:
    """Have organisers accept applicants while places last, and decline the rest."""
    calls = [
        (staged, row, place < shift["roles"][0]["places"])
        for staged in stage.activities
        if staged.planned.special == "choose"
        for shift in staged.shifts
        for place, row in enumerate(roster(stage, staged, shift["shift_id"], "applied"))
    ]

    def decide(call: tuple[DemoActivity, JsonDict, bool]) -> None:
        staged, row, accept = call
        path = f"/api/v1/sign-ups/{row['sign_up_id']}/{'accept' if accept else 'decline'}"
        body = None if accept else {"reason": "名额已满"}
        stage.client.send_ok("POST", path, body, token=staged.organiser.token, key=path)

    stage.phases.all("录取 accept", calls, decide)


def cancel_some_sign_ups(stage: DemoState) -> None:
    """Cancel some sign-ups before the deadline, which promotes people from the waitlist."""
    leaving = []
    for staged in stage.activities:
        for shift in staged.shifts:
            rows = roster(stage, staged, shift["shift_id"], "accepted")
            if staged.planned.special == "oversubscribed":
                leaving += rows[: max(1, len(rows) // 4)]
            elif staged.planned.special not in ("camp", LAUNCH):
                leaving += rows[::_CANCEL_EVERY]

    def withdraw(row: JsonDict) -> None:
        path = f"/api/v1/sign-ups/{row['sign_up_id']}/withdraw"
        token = stage.by_id[row["volunteer_id"]].token
        stage.client.send_ok("POST", path, token=token, key=path)

    stage.phases.all("取消报名 cancel sign-ups", leaving, withdraw)


def change_and_cancel(stage: DemoState) -> None:
    """Move one activity to a later time and another location, and cancel a second one."""
    for staged in stage.activities:
        if staged.planned.special == "changed":
            _reschedule(stage, staged)
            _wait_for_sign_ups(stage, staged, _all_start_at(staged.shifts[0]["start"]))
        elif staged.planned.special == "cancelled":
            body, token = {"reason": "暴雨红色预警"}, staged.organiser.token
            staged.data = transition_activity(stage, staged.activity_id, "cancel", token, body)
            staged.cancelled = True
            _wait_for_sign_ups(stage, staged, lambda rows: not rows)


def _reschedule(stage: DemoState, staged: DemoActivity) -> None:
    path, token = f"{ACTIVITIES}/{staged.activity_id}", staged.organiser.token
    activity = stage.client.get(path, token)
    shifts = [
        {
            "shift_id": shift["shift_id"],
            **{name: _an_hour_later(shift[name]) for name in ("start", "end")},
            "roles": [{name: role[name] for name in _ROLE_FIELDS} for role in shift["roles"]],
        }
        for shift in activity["shifts"]
    ]
    body, headers = (
        {"shifts": shifts, "address": "镇文化礼堂"},
        {"If-Match": f'"{activity["revision"]}"'},
    )
    staged.data = stage.client.send_ok("PATCH", path, body, token=token, key=path, headers=headers)


def _all_start_at(start: str) -> Callable[[list[JsonDict]], bool]:
    return lambda rows: all(row["start"] == start for row in rows)


def _an_hour_later(moment: str) -> str:
    return (datetime.fromisoformat(moment) + timedelta(hours=1)).isoformat()


def _wait_for_sign_ups(
    stage: DemoState, staged: DemoActivity, condition: Callable[[list[JsonDict]], bool]
) -> None:
    """Wait until every shift's accepted sign-ups satisfy the condition."""
    wait_for(
        lambda: all(
            condition(roster(stage, staged, shift["shift_id"], "accepted"))
            for shift in staged.shifts
        ),
        f"the sign-ups of “{staged.planned.title}” to update",
        seconds=LONG_TIMEOUT_SECONDS,
    )
