"""Filter options and shortcuts for the roster page."""

from datetime import date, timedelta

from services.activities.domain.roster_rows import STATUS_LABELS
from services.activities.views.roster_choices import Choices
from shared.pages import Both, t
from shared.pages.words import day, when

Options = list[tuple[str, str]]
PRESENCES = {
    "in": Both("正在现场", "On site now"),
    "came": Both("已到场", "Attended"),
    "absent": Both("未签到", "Not checked in"),
}
SORTS = {
    "name": Both("按姓名", "By name"),
    "start": Both("按场次时间，先早后晚", "By shift, earliest first"),
    "-start": Both("按场次时间，先晚后早", "By shift, latest first"),
    "status": Both("按状态", "By status"),
    "check_in": Both("按签到时间，先早后晚", "By check-in, earliest first"),
    "-check_in": Both("按签到时间，先晚后早", "By check-in, latest first"),
}


def filter_options(choices: Choices) -> dict[str, Options]:
    """Return (value, label) options for each filter, indenting organisations by depth."""
    min_depth = min((unit["path"].count("/") for unit in choices.organisations), default=0)
    return {
        "organisations": [
            (unit["_id"], "　" * (unit["path"].count("/") - min_depth) + unit["name"])
            for unit in choices.organisations
        ],
        "teams": [(team["_id"], team["name"]) for team in choices.teams],
        "activities": [
            (activity["_id"], f"{activity['title']} · {day(activity['starts_at'])}")
            for activity in choices.activities
        ],
        "shifts": [(shift["shift_id"], when(shift["start"])) for shift in choices.shifts],
        "presences": [(value, str(text)) for value, text in PRESENCES.items()],
        "statuses": [(value, t(*texts)) for value, texts in STATUS_LABELS.items()],
        "sorts": [(value, str(text)) for value, text in SORTS.items()],
    }


def quick_filters(today: date) -> list[tuple[str, str]]:
    """Return (label, query string) shortcuts for common searches."""
    month_start = today.replace(day=1)
    last_month_end = month_start - timedelta(days=1)
    return [
        (t("今天的名单", "Today"), f"from={today}&to={today}"),
        (t("本月到场", "Attended this month"), f"from={month_start}&to={today}&presence=came"),
        (
            t("上月到场", "Attended last month"),
            f"from={last_month_end.replace(day=1)}&to={last_month_end}&presence=came",
        ),
        (t("待审核", "Pending applications"), "status=applied"),
    ]
