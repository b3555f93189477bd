"""The example's work plan, with months and targets that fit its activities on any start date.

The example is the fictional sample data that a trial installation starts with.
"""

from dataclasses import dataclass
from datetime import date, timedelta

from deploy.example import programme
from deploy.example.programme import ExampleActivity

_CARE, _RIGHTS, FAMILY = "关爱“一老一小”", "妇女权益与发展", "家庭文明建设"
_ITEMS = {  # title, chapter and weight, by the kind of activity that counts towards the item
    "关爱儿童": ("困境儿童关爱行动", _CARE, 25),
    "助老": ("邻里助老服务", _CARE, 20),
    "法律援助": ("反家暴普法宣传", _RIGHTS, 20),
    "技能培训": ("妇女技能培训", _RIGHTS, 20),
    "环境保护": ("美丽庭院创建", FAMILY, 15),
}
_NEXT_YEAR = {
    "关爱儿童": {"sessions": 50, "people": 600},
    "助老": {"sessions": 24, "volunteers": 40},
    "法律援助": {"sessions": 12, "people": 1_000},
    "技能培训": {"courses": 6, "learners": 90},
    "环境保护": {"sessions": 12},
}
_PLANNED_AHEAD = timedelta(days=60)
_MAX_GROWTH = 2  # a few days of January say little about the pace of a quarter


@dataclass(frozen=True, slots=True)
class Target:
    """A numeric goal (``wanted``) and the progress made so far (``reached``)."""

    reached: int
    wanted: int


@dataclass(frozen=True, slots=True)
class PlanItem:
    """A work plan item: the targets for one activity category (``kind``) in one year."""

    kind: str
    title: str
    chapter: str
    weight: int
    year: int
    first_month: int
    last_month: int
    targets: dict[str, Target]


def plan_items(today: date) -> list[PlanItem]:
    """Return an item for each kind of activity in each year that has one, and for next year."""
    schedule: dict[tuple[int, str], list[ExampleActivity]] = {}
    courses = (programme.COURSE, programme.NEXT_COURSE)
    for event in (
        *programme.saturdays(today),
        *programme.past(today),
        *programme.UPCOMING,
        *courses,
    ):
        if event.kind in _ITEMS:
            year = (today + timedelta(days=event.day)).year
            schedule.setdefault((year, event.kind), []).append(event)
    items = [
        _plan_item(year, kind, events, today)
        for (year, kind), events in schedule.items()
        if year <= today.year
    ]
    for kind, goals in _NEXT_YEAR.items():
        targets = {name: Target(0, goal) for name, goal in goals.items()}
        items.append(PlanItem(kind, *_ITEMS[kind], today.year + 1, 1, 12, targets))
    return items


def _plan_item(year: int, kind: str, events: list[ExampleActivity], today: date) -> PlanItem:
    first = (today + timedelta(days=min(event.day for event in events))).replace(day=1)
    last = min(today + _PLANNED_AHEAD, date(year, 12, 31))
    elapsed = min(max((today - first).days, 1) / (last - first).days, 1)

    def target(reached: int, scheduled: int, step: int = 1) -> Target:
        at_this_pace = int(reached * min(1 / elapsed, _MAX_GROWTH)) // step * step
        return Target(reached, max(at_this_pace, scheduled))

    targets = {}
    for name, gives in (("sessions", "service"), ("courses", "training")):
        if days := [event.day for event in events if event.gives == gives]:
            targets[name] = target(sum(day < 0 for day in days), len(days))
    if guests := sum(event.guests for event in events if event.title in programme.CLOSED):
        targets["people"] = target(guests, 0, step=10)
    return PlanItem(kind, *_ITEMS[kind], year, first.month, last.month, targets)
