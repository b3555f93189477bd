"""The registers of activities, courses, volunteer teams and honours.

``read_figure_rows`` lists the records behind a statistic, newest first. The type "presence" is a
volunteer's attendance, and the timing "standing" selects what exists on the period's last day.
"""

from collections import Counter
from collections.abc import Mapping
from operator import itemgetter
from typing import Any

from services.registers.core.figures.domain.figures import DUTIES, Figure
from services.registers.core.figures.domain.office_rows import leaders_on
from services.registers.core.figures.domain.rows import day_of
from services.registers.core.figures.views.figure_rows import list_figure_rows, read_figure_rows
from services.registers.core.figures.views.figures import FigureScope
from services.registers.core.figures.views.timelines import count_learners
from services.registers.reporting.logbooks.cases.definition import (
    DAY,
    MAX_ROWS,
    UNIT,
    Register,
    Row,
)
from services.registers.reporting.logbooks.domain import Column
from shared.pages import t
from shared.storage.mongo import Document

_SESSIONS = Figure(filters={"what": "session"})
_COURSES = Figure(filters={"what": "course"})
_TEAMS = Figure(filters={"what": "team"}, timing="standing")
_HONOURS = Figure(filters={"what": "honour"})
_AWARDS = Figure(filters={"what": "award"})
_TITLE = Column("title", "活动名称", "Activity", synonyms=("名称", "主题", "活动主题", "活动内容"))
_PEOPLE_REACHED = ("受益人数", "受益群众", "受益群众（人次）")
_NO_RESULTS: Row = {"people": None, "fen": 0, "yuan": None, "goods": "", "goods_by_name": {}}

_LEVELS = {
    "village": ("村级", "Village"),
    "town": ("镇级", "Town"),
    "county": ("县级", "County"),
    "city": ("市级", "City"),
    "province": ("省级", "Province"),
    "nation": ("国家级", "National"),
}


def _yuan(fen: int) -> float:
    """Convert fen (0.01 yuan) to yuan, as an integer if the amount is whole."""
    return fen / 100 if fen % 100 else fen // 100


def _format_goods(name: str, number: int) -> str:
    """Join a name and its quantity, with × if the name has digits of its own.

    >>> _format_goods("大米", 20), _format_goods("口罩N95", 50)
    ('大米20', '口罩N95×50')
    """
    return f"{name}×{number}" if any(map(str.isdigit, name)) else f"{name}{number}"


def _activity_id(item: Mapping[str, Any]) -> str:
    """Return the id of the activity that a listed record belongs to, or else the record's own."""
    return str(item.get("activity_id", item["id"]))


def describe_results(people: int, fen: int, goods: Mapping[str, int]) -> Row:
    """Return the cells of an activity's results, and the amounts from which they are written.

    An activity stores 0 for a result that nobody stated, so that cell is blank.
    """
    separator = t("、", ", ")
    return {
        "people": people or None,
        "fen": fen,
        "yuan": _yuan(fen) or None,
        "goods_by_name": goods,
        # Downloads keep the form 大米20, and the page shows 大米 20.
        "goods": separator.join(_format_goods(*entry) for entry in goods.items()),
        "goods_on_page": separator.join(f"{name} {number}" for name, number in goods.items()),
    }


def _activity_rows(scope: FigureScope) -> list[Row]:
    """Return one row per activity and day, merging that day's sessions."""
    store = scope.context.store
    rows: dict[tuple[str, str], dict[str, object]] = {}
    items = read_figure_rows(scope, _SESSIONS, None, MAX_ROWS)["items"]
    attendances = store.lines.attendance_by_day(
        "presence", {item["activity_id"] for item in items if "activity_id" in item}
    )
    activities = store.activities.get_many({_activity_id(item) for item in items})
    imported = _imported_head_counts(activities, scope)
    attended_ids = {activity_id for activity_id, _ in attendances}
    for item in items:
        key = (_activity_id(item), item["day"])
        row = rows.setdefault(key, {**item, "sessions": 0, **_NO_RESULTS})
        activity = activities.get(_activity_id(item), {})
        row["series_id"] = activity.get("series_id")
        row["is_duty"] = DUTIES in activity.get("belongings", ())
        volunteers = max(attendances.get(key, 0), imported[key])  # the same people
        # Without any attendance, nobody has recorded who served.
        row["volunteers"] = volunteers if volunteers or key[0] in attended_ids else None
        row["address"] = activity.get("address", "")
        row["has_head_count"] = bool(imported[key])
        # ``Register.is_truncated`` sums ``merged`` to see whether MAX_ROWS sessions were read.
        row["sessions"] = row["merged"] = int(str(row["sessions"])) + 1
        # An activity's results are all on its last session, so they are copied, not summed.
        results = (item.get("people", 0), item.get("fen", 0), item.get("goods", {}))
        if any(results):
            row |= describe_results(*results)
    return [*rows.values()]


def _imported_head_counts(
    activities: Mapping[str, Document], scope: FigureScope
) -> Counter[tuple[str, str]]:
    """Sum the volunteers that imported registers give, by activity and day."""
    counts: Counter[tuple[str, str]] = Counter()
    for activity_id, activity in activities.items():
        for session in activity.get("head_counts", ()):
            # ``held_in`` is "2025-03" or "2025" if only the month or year is known. The session is
            # dated the same way.
            day = activity.get("held_in") or day_of(session["start"], scope.context.zone)
            counts[activity_id, day] += session["count"]
    return counts


def _course_rows(scope: FigureScope) -> list[Row]:
    items = read_figure_rows(scope, _COURSES, None, MAX_ROWS)["items"]
    course_ids = {_activity_id(item) for item in items}
    learners = count_learners(course_ids, scope)
    return [{**item, "learners": learners.get(_activity_id(item)) or None} for item in items]


ACTIVITIES = Register(
    ("活动台账", "Activities held"),
    (
        DAY,
        _TITLE,
        Column(
            "kind", "类别", "Category", synonyms=("活动类别", "类型", "活动类型"), exported="Kind"
        ),
        UNIT,
        Column("sessions", "场次", "Sessions"),
        Column(
            "volunteers",
            "志愿者人次",
            "Volunteers",
            synonyms=("志愿者人数", "参与志愿者"),
            source="checked_in",
        ),
        Column(
            "people",
            "受益人次",
            "People reached",
            synonyms=("参加人数", "参与人数", "人数", "服务人次", *_PEOPLE_REACHED),
            source="counted",
        ),
        Column(
            "goods",
            "发放物资",
            "Goods distributed",
            synonyms=("物资", "发放资料"),
            source="counted",
            exported="Handed out",
        ),
        Column(
            "yuan",
            "发放金额（元）",
            "Aid distributed (yuan)",
            synonyms=("金额", "资金", "款物"),
            source="counted",
            exported="Given (yuan)",
        ),
    ),
    _activity_rows,
    summed=("sessions", "volunteers", "people", "yuan"),
    count_records=lambda scope: scope.compute(_SESSIONS),
    template_columns=(Column("address", "地点", "Location", synonyms=("活动地点", "开展地点")),),
)
COURSES = Register(
    ("培训台账", "Courses"),
    (
        DAY,
        _TITLE._replace(zh="培训名称", en="Course", synonyms=("名称", "培训内容", "培训主题")),
        UNIT,
        Column(
            "learners",
            "参训人次",
            "Learners",
            synonyms=("参训人数", "培训人数", "人数"),
            source="attended",
        ),
    ),
    _course_rows,
    summed=("learners",),
    count_records=lambda scope: scope.compute(_COURSES),
)


def _team_rows(scope: FigureScope) -> list[Row]:
    """Return the teams that exist on the last day of the period, with their leaders then."""
    rows = read_figure_rows(scope, _TEAMS, None, MAX_ROWS)["items"]
    replicas = scope.context.store.replicas
    teams = replicas.teams(row["id"] for row in rows)
    leaders = {key: team["leader_ids"] for key, team in teams.items()}
    if (day := scope.period.last) < scope.context.today.isoformat():
        histories = scope.context.store.lines.get_histories(teams)
        leaders = {key: leaders_on(history, day) for key, history in histories.items()}
    people = replicas.people({key for ids in leaders.values() for key in ids})
    return [
        {
            **row,
            "title": teams[row["id"]]["name"],
            "leaders": t("、", ", ").join(
                people[key]["name"] for key in leaders[row["id"]] if key in people
            ),
        }
        for row in rows
        if row["id"] in teams
    ]


def _honour_rows(scope: FigureScope) -> list[Row]:
    rows = [*_volunteer_honour_rows(scope), *_winner_rows(scope)]
    return sorted(rows, key=itemgetter("day"), reverse=True)[:MAX_ROWS]


def _winner_rows(scope: FigureScope) -> list[Row]:
    """Return the winners of award rounds who have no service record to hold their honour.

    Only coordinators, who may read the nomination, get the name of one who withdrew her consent.
    """
    if not scope.sums.has_recorded(_AWARDS):
        return []
    items, _ = list_figure_rows(scope, _AWARDS, None, MAX_ROWS)
    by_nomination = {item["id"].removesuffix("-award"): item for item in items}
    is_coordinator = scope.by.reaches("coordinator", scope.organisation["path"])
    return [
        {
            **by_nomination[winner["_id"]],
            "day": winner["awarded_on"],
            "name": winner["name"] if winner["has_consent"] or is_coordinator else "",
            "title": winner["honour"],
            "unit": winner["awarded_by"],
            "level": t(*_LEVELS[winner["level"]]),
        }
        for winner in scope.context.store.awards.list_without_account(by_nomination)
    ]


def _volunteer_honour_rows(scope: FigureScope) -> list[Row]:
    rows = read_figure_rows(scope, _HONOURS, None, MAX_ROWS)["items"]
    people = scope.context.store.replicas.people({row["volunteer_id"] for row in rows})
    honours = scope.context.store.honours.get_many(row["id"] for row in rows)
    return [
        {
            **row,
            **honours.get(row["id"], {}),
            # The row of an honour that was given after its year has only that year as its day.
            "day": honours.get(row["id"], {}).get("date") or row["day"],
            "name": people.get(row["volunteer_id"], {}).get("name", ""),
            "level": t(*_LEVELS[row["level"]]) if row.get("level") else "",
        }
        for row in rows
    ]


TEAMS = Register(
    ("志愿服务队台账", "Volunteer teams"),
    (
        Column("title", "队伍名称", "Team", synonyms=("名称", "服务队", "服务队名称")),
        UNIT,
        Column("leaders", "负责人", "Leaders", synonyms=("队长", "联系人")),
        DAY._replace(
            zh="成立日期", en="Date founded", exported="Since", synonyms=("成立时间", "日期")
        ),
    ),
    _team_rows,
    count_records=lambda scope: scope.compute(_TEAMS),
)
HONOURS = Register(
    ("荣誉台账", "Honours"),
    (
        DAY._replace(
            zh="授予日期", en="Date awarded", synonyms=("日期", "时间", "获奖时间", "表彰时间")
        ),
        Column("name", "姓名", "Name", synonyms=("获奖人", "志愿者")),
        Column("title", "荣誉名称", "Honour", synonyms=("荣誉", "名称", "奖项")),
        Column("level", "级别", "Level"),
        Column(
            "unit", "授予单位", "Awarded by", synonyms=("颁奖单位", "表彰单位"), exported="Given by"
        ),
        UNIT,
    ),
    _honour_rows,
    count_records=lambda scope: (scope.compute(_HONOURS) or 0) + len(_winner_rows(scope)),
)
