"""Registers of volunteer teams and of honours.

A register is a table of an organisation's activities, venues or other records for a period, which
offices print or export.
"""

from services.registers.domain.figures import Figure
from services.registers.domain.headings import Column
from services.registers.http.registers.register import DAY, MAX_ROWS, UNIT, Register, Row
from services.registers.views.figures import FigureScope
from shared.pages import t

_LEVELS = {
    "village": ("村级", "Village"),
    "town": ("镇级", "Town"),
    "county": ("县级", "County"),
    "city": ("市级", "City"),
    "province": ("省级", "Province"),
    "nation": ("国家级", "National"),
}


def _team_rows(scope: FigureScope) -> list[Row]:
    """Return the teams that exist on the last day of the period."""
    rows = scope.page(Figure(filters={"what": "team"}, timing="standing"), None, MAX_ROWS)["items"]
    copies = scope.context.store.copies
    teams = copies.teams(row["id"] for row in rows)
    people = copies.people({key for team in teams.values() for key in team["leader_ids"]})
    return [
        {
            **row,
            "title": teams[row["id"]]["name"],
            "leaders": t("、", ", ").join(
                people[key]["name"] for key in teams[row["id"]]["leader_ids"] if key in people
            ),
        }
        for row in rows
        if row["id"] in teams
    ]


def _honour_rows(scope: FigureScope) -> list[Row]:
    rows = scope.page(Figure(filters={"what": "honour"}), None, MAX_ROWS)["items"]
    people = scope.context.store.copies.people({row["volunteer_id"] for row in rows})
    honours = scope.context.store.honours.get_many(row["id"] for row in rows)
    return [
        {
            **row,
            **honours.get(row["id"], {}),
            "name": people.get(row["volunteer_id"], {}).get("name", ""),
            "level": t(*_LEVELS[row["level"]]) if row.get("level") else "",
        }
        for row in rows
    ]


TEAMS = Register(
    ("志愿服务队台账", "Volunteer teams"),
    (
        Column("title", "队伍名称", "Team", ("名称", "服务队", "服务队名称")),
        UNIT,
        Column("leaders", "负责人", "Leaders", ("队长", "联系人")),
        DAY._replace(
            zh="成立日期", en="Date founded", exported="Since", synonyms=("成立时间", "日期")
        ),
    ),
    _team_rows,
)
HONOURS = Register(
    ("荣誉台账", "Honours"),
    (
        DAY._replace(
            zh="授予日期", en="Date awarded", synonyms=("日期", "时间", "获奖时间", "表彰时间")
        ),
        Column("name", "姓名", "Name", ("获奖人", "志愿者")),
        Column("title", "荣誉名称", "Honour", ("荣誉", "名称", "奖项")),
        Column("level", "级别", "Level"),
        Column("unit", "授予单位", "Awarded by", ("颁奖单位", "表彰单位"), exported="Given by"),
        UNIT,
    ),
    _honour_rows,
)
