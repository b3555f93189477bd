"""Add a live day after the demo's season: a running activity, upcoming ones and open requests.

The season leaves nothing pending, but page benchmarks need work in progress.
"""

from collections.abc import Sequence
from datetime import datetime, timedelta
from itertools import islice
from typing import NamedTuple

from deploy.county import actions
from deploy.county.clock import midnight
from deploy.county.users import User
from deploy.county.waiting import wait_for
from deploy.demo.state import DemoCounty
from shared.json_types import JsonDict

_CORRECTIONS = 2
_CHECKED_IN = 7
_SIGNED_UP = 16


class Listing(NamedTuple):
    """An activity with one shift, ``day`` days after the live day."""

    title: str
    kind: str
    address: str
    bring: str
    day: int
    hour: float
    hours: float


_UPCOMING = (
    Listing("环湖清洁日", "环境保护", "东湖公园南门", "手套、饮用水", 1, 8.5, 2.5),
    Listing("敬老院陪伴与理发", "助老", "城东敬老院", "理发工具（有的话）", 2, 14.0, 2.0),
    Listing("儿童绘本共读", "关爱儿童", "东门社区儿童之家", "", 3, 9.0, 2.0),
    Listing("反家暴法律讲堂", "法律援助", "镇便民服务中心", "", 4, 19.0, 1.5),
    Listing("健康义诊引导", "助老", "溪南县人民医院", "健康证", 6, 8.0, 4.0),
    Listing("广场舞展演志愿服务", "文化体育", "文化广场", "红马甲", 8, 18.5, 2.5),
)
_KIND_WITH_SELECTION = "法律援助"
_CURRENT = Listing(
    "文明劝导：节日市集", "大型活动", "溪南县体育场东门", "红马甲、饮用水", 0, 8.5, 3
)


class LiveDay(NamedTuple):
    """Access tokens by role, and the record IDs used in page paths, by name."""

    tokens: dict[str, str]
    ids: dict[str, str]


def create_live_day(county: DemoCounty) -> LiveDay:
    """Create an ordinary morning's activities, sign-ups, check-ins and correction requests."""
    organiser = county.organisers[-1]
    others = county.participants
    _close_activities(county)
    volunteer = max(others, key=lambda user: int(user.get("hours/me")["minutes"]))
    others.remove(volunteer)
    day = midnight(county.clock.now().astimezone(county.today.tzinfo)) + timedelta(days=1)
    county.clock.move_to(day + timedelta(hours=8))
    upcoming = [_publish(county, listing, day) for listing in _UPCOMING]
    for number, activity in enumerate(upcoming):
        featured = [volunteer] if number in (0, 2) else []
        for user in (*featured, *others[number : number + 6 + number]):
            actions.sign_up(user, activity["shifts"][0])
    current = _publish(county, _CURRENT, day)
    [shift] = current["shifts"]
    sign_up_id, *other_ids = (
        actions.sign_up(user, shift)["sign_up_id"] for user in (volunteer, *others[:_SIGNED_UP])
    )
    county.clock.move_to(actions.times_of(shift)[0] - timedelta(minutes=20))
    actions.roll_call(organiser, shift, "in", other_ids[:_CHECKED_IN])
    _request_corrections(county, others)
    ids = {"now": current["activity_id"], "shift": shift["shift_id"]}
    ids |= {"coming": upcoming[0]["activity_id"], "sign_up": sign_up_id}
    ids |= {"short_shift": shift["shift_id"], "volunteer": volunteer.volunteer_id}
    users = {"volunteer": volunteer, "organiser": organiser, "coordinator": county.coordinator}
    return LiveDay({role: user.token() for role, user in users.items()}, ids)


def _close_activities(county: DemoCounty) -> None:
    """Close the season's activities and approve its extra hours, so that nothing is overdue."""
    for activity in county.held_activities:
        actions.transition_activity(activity.organiser, activity.data, "close")
    for day in county.coordinator.get("approvals")["items"]:
        body = {"decision": "approve", "reason": "与值班表一致"}
        county.coordinator.post(f"approvals/{day['volunteer_id']}/{day['date']}", body)


def _publish(county: DemoCounty, listing: Listing, live_day: datetime) -> JsonDict:
    start = live_day + timedelta(days=listing.day, hours=listing.hour)
    body = {
        "title": listing.title,
        "kind": listing.kind,
        "description": f"{listing.title}。请提前十五分钟到场，听从负责人安排，结束后记得签退。",
        "risks": "户外活动注意防晒防滑；身体不适请及时告知负责人。",
        "bring": listing.bring,
        "address": listing.address,
        "organisation_id": county.organisation_id,
        "mode": "organiser_chooses" if listing.kind == _KIND_WITH_SELECTION else "first_come",
        "shifts": [actions.build_shift(start, listing.hours, [{"name": "志愿者", "places": 24}])],
    }
    return actions.publish(county.organisers[-1], body)


def _request_corrections(county: DemoCounty, volunteers: Sequence[User]) -> None:
    """Submit a few correction requests and leave them pending."""
    candidates = (
        (volunteer, credit)
        for volunteer in volunteers
        for credit in [row for row in actions.list_credits(volunteer) if row["minutes"] > 60][:1]
    )
    requests = [actions.request_correction(*pair) for pair in islice(candidates, _CORRECTIONS)]
    corrections = county.databases.hours["corrections"]
    wait_for(
        lambda: corrections.count_documents({"status": "filed"}) >= len(requests),
        "the requests for correction",
    )
