"""Add a live day after the demo's season: a running activity, upcoming ones and open requests.

The season leaves nothing pending, but screenshots and page benchmarks need work in progress.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any

from deploy.demo.hour_adjustments import list_credits
from deploy.demo.sign_ups import ACTIVITIES, transition_activity
from deploy.demo.state import Actor, DemoState
from deploy.demo.waiting import wait_for
from shared.json_types import JsonDict

_MINUTE = timedelta(minutes=1)
_CORRECTIONS = 2
_CHECKED_IN, _SIGNED = 7, 16
# Title, kind, place, what to bring; days ahead, hour, hours.
_COMING = (
    ("环湖清洁日", "环境保护", "东湖公园南门", "手套、饮用水", 1, 8.5, 2.5),
    ("敬老院陪伴与理发", "助老", "城东敬老院", "理发工具（有的话）", 2, 14.0, 2.0),
    ("儿童绘本共读", "关爱儿童", "东门社区儿童之家", "", 3, 9.0, 2.0),
    ("反家暴法律讲堂", "法律援助", "镇便民服务中心", "", 4, 19.0, 1.5),
    ("健康义诊引导", "助老", "溪南县人民医院", "健康证", 6, 8.0, 4.0),
    ("广场舞展演志愿服务", "文化体育", "文化广场", "红马甲", 8, 18.5, 2.5),
)
_CHOSEN = "法律援助"
_NOW = ("文明劝导：节日市集", "大型活动", "溪南县体育场东门", "红马甲、饮用水")


@dataclass(frozen=True, slots=True)
class Today:
    """Access tokens by role, and the record IDs used in page paths, by name."""

    tokens: dict[str, str]
    ids: dict[str, str]


def create_live_day(stage: DemoState) -> Today:
    """Create an ordinary morning's activities, sign-ups, check-ins and correction requests."""
    organiser = stage.organisers[-1]
    _close(stage)
    crowd = [actor for actor in stage.actors if actor not in stage.organisers]
    volunteer = max(crowd, key=lambda actor: _minutes(stage, actor))
    others = [actor for actor in crowd if actor is not volunteer]
    midnight = stage.clock.now().astimezone(stage.first_day.tzinfo)
    midnight = midnight.replace(hour=0, minute=0, second=0, microsecond=0) + timedelta(days=1)
    stage.clock.move_to(midnight + timedelta(hours=8))
    coming = [_announce(stage, organiser, midnight, row) for row in _COMING]
    for number, activity in enumerate(coming):
        featured = [volunteer] if number in (0, 2) else []
        _sign_up(stage, activity, [*featured, *others[number : number + 6 + number]])
    now = _begin_now(stage, organiser)
    rows = _sign_up(stage, now, [volunteer, *others[:_SIGNED]])
    stage.clock.move_to(_start(now) - 20 * _MINUTE)
    _call_in(stage, organiser, now, rows[1 : 1 + _CHECKED_IN])
    _request_corrections(stage, others)
    ids = {"now": now["activity_id"], "shift": now["shifts"][0]["shift_id"]}
    ids |= {"coming": coming[0]["activity_id"], "sign_up": rows[0]["sign_up_id"]}
    people = {"volunteer": volunteer.token, "organiser": organiser.token}
    return Today(people | {"coordinator": stage.coordinator}, ids)


def _close(stage: DemoState) -> None:
    """Close the season's activities and approve its extra hours, so that nothing is overdue."""
    for staged in stage.activities:
        if not staged.cancelled:
            transition_activity(stage, staged.activity_id, "close", staged.organiser.token)
    path = "/api/v1/approvals"
    for day in stage.client.get(path, stage.coordinator)["items"]:
        body = {"decision": "approve", "reason": "与排班表一致"}
        day_path = f"{path}/{day['volunteer_id']}/{day['date']}"
        stage.client.send_ok("POST", day_path, body, token=stage.coordinator, key=day_path)


def _minutes(stage: DemoState, actor: Actor) -> int:
    return int(stage.client.get("/api/v1/hours/me", actor.token)["minutes"])


def _announce(
    stage: DemoState, organiser: Actor, midnight: datetime, row: Sequence[Any]
) -> JsonDict:
    *details, days, hour, hours = row
    start = midnight + timedelta(days=days, hours=hour)
    return _publish(stage, organiser, details, start, start + timedelta(hours=hours))


def _begin_now(stage: DemoState, organiser: Actor) -> JsonDict:
    start = stage.clock.now() + 30 * _MINUTE
    return _publish(stage, organiser, _NOW, start, start + 180 * _MINUTE)


def _publish(
    stage: DemoState, organiser: Actor, details: Sequence[str], start: datetime, end: datetime
) -> JsonDict:
    title, kind, address, bring = details
    body = {
        "title": title,
        "kind": kind,
        "description": f"{title}。请提前十五分钟到场，听从负责人安排，结束后记得签退。",
        "risks": "户外活动注意防晒防滑；身体不适请及时告知负责人。",
        "bring": bring,
        "address": address,
        "organisation_id": stage.county_id,
        "mode": "organiser_chooses" if kind == _CHOSEN else "first_come",
        "shifts": [
            {
                "start": start.isoformat(),
                "end": end.isoformat(),
                "roles": [{"name": "志愿者", "places": 24}],
            }
        ],
    }
    draft = stage.client.send_ok(
        "POST", ACTIVITIES, body, token=organiser.token, key=f"day {title}"
    )
    return transition_activity(stage, draft["activity_id"], "publish", organiser.token)


def _sign_up(stage: DemoState, activity: JsonDict, people: Sequence[Actor]) -> list[JsonDict]:
    path = f"/api/v1/shifts/{activity['shifts'][0]['shift_id']}/sign-ups"
    return [stage.client.send_ok("POST", path, {}, token=actor.token) for actor in people]


def _call_in(
    stage: DemoState, organiser: Actor, activity: JsonDict, rows: Sequence[JsonDict]
) -> None:
    path = f"/api/v1/shifts/{activity['shifts'][0]['shift_id']}/roll-call"
    calls = [{"sign_up_id": row["sign_up_id"], "action": "in"} for row in rows]
    stage.client.send_ok("POST", path, {"rows": calls}, token=organiser.token)


def _start(activity: JsonDict) -> datetime:
    return datetime.fromisoformat(activity["shifts"][0]["start"])


def _request_corrections(stage: DemoState, people: Sequence[Actor]) -> None:
    """Submit a few correction requests and leave them pending."""
    submitted = 0
    for actor in people:
        long = [entry for entry in list_credits(stage, actor) if entry["minutes"] > 60][:1]
        for entry in long:
            left = datetime.fromisoformat(entry["check_out_at"]) - 20 * _MINUTE
            body = {
                "journal_id": entry["journal_id"],
                "check_in_at": entry["check_in_at"],
                "check_out_at": left.isoformat(),
                "text": "我提前二十分钟离开了，请更正。",
            }
            stage.client.send_ok("POST", "/api/v1/corrections", body, token=actor.token)
            submitted += 1
        if submitted == _CORRECTIONS:
            break
    wait_for(lambda: _count_pending(stage) >= submitted, "the requests for correction")


def _count_pending(stage: DemoState) -> int:
    return stage.databases.hours["corrections"].count_documents({"status": "filed"})
