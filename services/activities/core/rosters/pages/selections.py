"""The roster's ready-made selections, and the name of a selection's file.

A preset's address, such as ``/office/rosters?preset=no_shows``, holds no dates and so stays valid.
"""

from datetime import date, timedelta
from typing import Any, NamedTuple

from services.activities.core.sign_ups.domain.roster_rows import STATUS_GROUP_LABELS
from services.activities.core.sign_ups.operations.roster_access import find_own_volunteer
from services.activities.store import Store
from shared.pages import Bilingual
from shared.time.periods import last_day
from shared.web import current
from shared.web.files import FileName

PRESENCES = {
    "in": Bilingual("在现场", "On site now"),
    "came": Bilingual("已到场", "Attended"),
    "absent": Bilingual("未签到", "Not checked in"),
    "unconfirmed": Bilingual("考勤待确认", "To be confirmed"),
}


class Preset(NamedTuple):
    label: Bilingual
    filters: dict[str, Any]


def list_presets(today: date) -> dict[str, Preset]:
    """Return the presets by the name that their address gives."""
    tomorrow = str(today + timedelta(days=1))
    month_end = today.replace(day=1) - timedelta(days=1)
    last_month = {"from": str(month_end.replace(day=1)), "to": str(month_end), "sort": "start"}
    return {
        "no_shows": Preset(
            Bilingual("上月缺席", "Last month's no-shows"), last_month | {"status": ["no_show"]}
        ),
        "tomorrow": Preset(
            Bilingual("明天的名单", "Tomorrow's people"),
            {"from": tomorrow, "to": tomorrow, "sort": "start", "status": ["accepted"]},
        ),
        "last_month": Preset(
            Bilingual("上月到场", "Attended last month"), last_month | {"presence": "came"}
        ),
    }


def name_export(filters: dict[str, Any], today: date, extension: str, store: Store) -> FileName:
    """Name a roster's file by its valid filters, such as 花名册-青禾镇-2026年12月-缺席.

    The name stays in the browser's list of downloads, so a person appears only by her number.
    Without a period, the name ends with the day of the export.
    """
    zh = ["花名册", *_name_scopes(filters, store)]
    en = ["roster"]
    if person := find_own_volunteer(filters.get("volunteer_id"), current(), store):
        zh.append(f"编号{person['number']}")
        en.append(f"volunteer-{person['number']}")
    elif "volunteer_id" in filters:
        zh.append("个人记录")
        en.append("one-volunteer")
    if period := _name_period(filters.get("from", ""), filters.get("to", "")):
        zh.append(period.zh)
        en.append(period.en)
    labels = [Bilingual(*STATUS_GROUP_LABELS[status]) for status in filters.get("status", ())]
    if filters.get("presence") in PRESENCES:
        labels.append(PRESENCES[filters["presence"]])
    if "q" in filters or "phone_tail" in filters:
        labels.append(Bilingual("查找结果", "search"))
    if not period:
        labels.append(Bilingual(f"{today}导出", f"exported {today}"))
    zh += [label.zh for label in labels]
    en += [label.en.lower().replace(" ", "-") for label in labels]
    return FileName("-".join(zh), f"{'-'.join(en)}.{extension}")


def _name_scopes(filters: dict[str, Any], store: Store) -> list[str]:
    """Return the names of the chosen organisation, team and activity."""
    names = []
    if organisation := store.replicas.organisation(filters.get("organisation_id", "")):
        names.append(organisation["name"])
    if "team_id" in filters:
        names += [team["name"] for team in store.replicas.teams([filters["team_id"]]).values()]
    activity = None
    if "shift_id" in filters:
        activity = store.activities.get_by_shift(filters["shift_id"])
    elif "activity_id" in filters:
        activity = store.activities.get(filters["activity_id"])
    if activity and activity["status"] != "draft":  # a team's leader may not see a draft
        names.append(activity["title"])
    return names


def _name_period(first: str, last: str) -> Bilingual | None:
    """Name a period by its ISO days, of which either may be "".

    >>> _name_period("2026-12-01", "2026-12-31").zh
    '2026年12月'
    """
    if not (first or last):
        return None
    if not first:
        return Bilingual(f"截至{last}", f"until-{last}")
    if not last:
        return Bilingual(f"{first}起", f"from-{first}")
    if first == last:
        return Bilingual(first, first)
    start = date.fromisoformat(first)
    month = start.isoformat()[:7]
    if start.day == 1 and date.fromisoformat(last) == last_day(month):
        return Bilingual(f"{start.year}年{start.month}月", month)
    return Bilingual(f"{first}至{last}", f"{first}-to-{last}")
