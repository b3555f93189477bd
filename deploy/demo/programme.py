"""The demo's 33 activities, some of which exercise a special scenario."""

from dataclasses import dataclass
from datetime import datetime, timedelta

from deploy.county.actions import build_shift
from shared.json_types import JsonDict

LAUNCH = "launch"
QUALIFICATION = "急救员证"
POINT = (29.45, 119.89)


@dataclass(frozen=True, slots=True)
class ActivityScript:
    """An activity in the demo's programme.

    day       days after the start of the season
    branch    index of the organising town or workplace; -1 for the county
    share     places per hundred volunteers
    shifts    (start hour, duration in hours); start hours beyond 24 fall on later days
    scenario  the special case it exercises, if any
    """

    title: str
    kind: str
    day: int
    branch: int
    share: float
    shifts: tuple[tuple[float, float], ...]
    scenario: str = ""
    demand: float = 0.8
    """The ratio of sign-ups to places."""


_MORNING = (9.0, 2.5)
_AFTERNOON = (14.0, 3.0)
_EVENING = (19.0, 2.0)
_DAY = (8.5, 8.0)
_CAMP = tuple((24.0 * day + 8.5, 8.0) for day in range(14))

PROGRAMME: tuple[ActivityScript, ...] = (
    ActivityScript(
        "“巾帼志愿红”年度启动仪式", "大型活动", 10, -1, 101, ((8.5, 2.0),), LAUNCH, 0.99
    ),
    ActivityScript("春季义务植树", "环境保护", 17, 0, 6, (_MORNING,)),
    ActivityScript("高龄老人入户探访", "助老", 24, 1, 3, (_AFTERNOON,), "roll"),
    ActivityScript("反家暴法律讲堂", "法律援助", 31, 2, 2, (_EVENING,), "choose", 1.6),
    ActivityScript("儿童绘本共读", "关爱儿童", 38, 3, 1, (_MORNING,), "oversubscribed", 3.0),
    ActivityScript("环湖健步走", "文化体育", 45, -1, 12, ((7.5, 3.0),), "location"),
    ActivityScript("社区环境清洁日", "环境保护", 52, 4, 5, (_MORNING, _AFTERNOON), "two_shifts"),
    ActivityScript("端午包粽送温暖", "助老", 59, 5, 3, (_MORNING,)),
    ActivityScript("高考爱心送考", "大型活动", 66, -1, 4, ((6.5, 5.0), (13.5, 4.0)), "two_shifts"),
    ActivityScript("女童保护宣讲", "关爱儿童", 73, 6, 2, (_AFTERNOON,)),
    ActivityScript("防汛值守夜巡", "防汛抗旱", 80, 7, 2, ((22.0, 8.0),), "night"),
    ActivityScript("广场舞展演志愿服务", "文化体育", 87, 8, 3, (_EVENING,)),
    ActivityScript("暑期爱心托管班", "关爱儿童", 94, -1, 0.5, _CAMP, "camp", 1.0),
    ActivityScript("家庭教育咨询", "关爱儿童", 110, 9, 1.5, (_DAY,), "pairs"),
    ActivityScript("健康义诊", "助老", 115, 12, 2, (_MORNING,), "qualified", 1.2),
    ActivityScript("垃圾分类劝导", "环境保护", 120, 10, 4, (_EVENING,)),
    ActivityScript("留守儿童心愿行动", "关爱儿童", 126, 11, 3, (_DAY,)),
    ActivityScript("七夕相亲角服务", "文化体育", 132, 0, 2, (_EVENING,), "cancelled"),
    ActivityScript("法律援助进乡村", "法律援助", 138, 1, 2, (_DAY,), "pairs"),
    ActivityScript("烈士陵园清扫", "环境保护", 144, 2, 3, (_MORNING,), "roll"),
    ActivityScript("困境妇女慰问", "助老", 150, 3, 1.5, (_AFTERNOON,), "choose", 1.4),
    ActivityScript("美丽庭院评比", "环境保护", 156, 4, 3, (_DAY,)),
    ActivityScript("中秋社区联欢", "文化体育", 162, 5, 4, (_EVENING,)),
    ActivityScript("来料加工技能培训", "技能培训", 168, 6, 2, (_DAY,), "team", 1.0),
    ActivityScript(
        "国庆景区文明引导", "大型活动", 174, -1, 10, ((8.0, 4.0), (12.0, 4.0)), "two_shifts"
    ),
    ActivityScript("重阳敬老宴", "助老", 182, 7, 3, (_MORNING,), "changed"),
    ActivityScript("家风家训展讲解", "文化体育", 190, 8, 2, (_DAY,), "pairs"),
    ActivityScript("两癌筛查引导", "助老", 198, 9, 3, (_MORNING,)),
    ActivityScript("消防安全入户宣传", "大型活动", 206, 10, 4, (_AFTERNOON,)),
    ActivityScript("冬衣捐赠整理", "助老", 214, 11, 3, (_MORNING,), "roll"),
    ActivityScript("反诈宣传", "法律援助", 222, 0, 4, (_EVENING,)),
    ActivityScript("新春写春联", "文化体育", 232, 1, 3, (_MORNING,), "oversubscribed", 2.0),
    ActivityScript("年度志愿者表彰大会", "大型活动", 240, -1, 12, ((14.0, 2.0),), "location"),
)
MIN_PLACES_FOR_LOCATION = 100


def places_per_shift(script: ActivityScript, volunteers: int) -> int:
    """Return the number of places per shift."""
    places = max(4, round(script.share * volunteers / 100))
    return max(places, MIN_PLACES_FOR_LOCATION) if script.scenario == "location" else places


def sign_ups_per_shift(script: ActivityScript, volunteers: int) -> int:
    """Return the number of sign-ups per shift."""
    demand = max(4, round(script.share * volunteers / 100)) * script.demand
    return min(volunteers, max(3, round(demand)))


def build_draft(
    script: ActivityScript,
    first_day: datetime,
    organisation_id: str,
    volunteers: int,
    towns: list[str],
) -> JsonDict:
    """Build the request body for a draft activity.

    ``first_day`` is midnight on the season's first day; ``towns`` name the launch event's roles.
    """
    places = places_per_shift(script, volunteers)
    roles = [{"name": "志愿者", "places": places}]
    if script.scenario == LAUNCH:
        each = -(-places // len(towns)) + 2
        roles = [{"name": f"{town}方队", "places": each} for town in towns]
    midnight = first_day + timedelta(days=script.day)
    body: JsonDict = {
        "title": script.title,
        "kind": script.kind,
        "description": f"{script.title}：服务群众，奉献爱心。请提前十五分钟到场，听从负责人安排。",
        "risks": "户外活动注意防晒防滑；身体不适请及时告知负责人。",
        "address": "溪南县体育场" if script.branch < 0 else "镇便民服务中心",
        "organisation_id": organisation_id,
        "shifts": [
            build_shift(midnight + timedelta(hours=hour), hours, roles)
            for hour, hours in script.shifts
        ],
    }
    return body | _scenario_fields(script)


def _scenario_fields(script: ActivityScript) -> JsonDict:
    if script.scenario == "choose":
        return {"mode": "organiser_chooses"}
    if script.scenario == "location":
        return {
            "point": {"latitude": POINT[0], "longitude": POINT[1]},
            "check_in": {"location": True, "radius": 300},
        }
    if script.scenario == "qualified":
        return {"qualifications": [QUALIFICATION]}
    if script.scenario == "night":
        return {"minimum_age": 18, "maximum_age": 65}
    return {}
