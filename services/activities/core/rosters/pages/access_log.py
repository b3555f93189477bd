"""The page that shows a coordinator who has read which roster."""

from typing import Any

from flask import Response, request

from services.activities.core.rosters.schemas import LooksArgs
from services.activities.core.rosters.views import (
    list_access_log,
)
from services.activities.store import Store
from shared.pages import Bilingual, show, t
from shared.pages.words import on_day
from shared.web import current

# The labels for an access-log entry's ``form``, which features all over this service write.
_LOGGED_ACTIONS = {
    "page": Bilingual("在线查看", "Viewed"),
    "csv": Bilingual("导出 CSV", "Exported as CSV"),
    "xlsx": Bilingual("导出 Excel", "Exported as XLSX"),
    "paper": Bilingual("打印", "Opened for printing"),
    "offline": Bilingual("下载用于离线点名", "Downloaded for an offline roll call"),
    "walk_in": Bilingual("现场登记时查找", "Searched for a walk-in"),
    "search": Bilingual("排班时查找", "Searched for people for a duty"),
    "emergency": Bilingual("查看紧急联系人", "Viewed emergency contacts"),
    "kiosk_code": Bilingual("查看或打印签到号", "Opened a kiosk code"),
    "new_kiosk_code": Bilingual("生成或更换签到号", "Issued a kiosk code"),
}


def render_access_log(store: Store) -> Response:
    given = {key: request.args.get(key) for key in ("cursor", "only_unmasked")}
    args = LooksArgs().load({key: value for key, value in given.items() if value})
    entries = list_access_log(current(), store=store, **args)
    return show(
        "rosters/access_log.html",
        title=t("花名册访问记录", "Roster access log"),
        entries=entries,
        subjects=_name_rosters([entry["filter"] for entry in entries["items"]], store),
        only_unmasked=args["only_unmasked"],
        actions=_LOGGED_ACTIONS,
    )


def _name_rosters(logged: list[dict[str, Any]], store: Store) -> list[str]:
    """Say which list each of these logged filters opened."""
    ids = [filters.get("activity_id") or filters.get("shift_id") or "" for filters in logged]
    titles = store.activities.find_titles(ids, current().paths("coordinator"))
    return [titles.get(key) or _name_roster(row) for key, row in zip(ids, logged, strict=True)]


def _name_roster(filters: dict[str, Any]) -> str:
    """Name a logged list that has no activity title, from the keys that its feature logged.

    ``code_of`` is the number of a volunteer whose kiosk code was opened, and ``month`` is a duty's
    month as YYYY-MM.
    """
    if number := filters.get("code_of"):
        return t(f"志愿者（编号{number}）", f"Volunteer no. {number}")
    if month := filters.get("month"):
        return t(f"{on_day(month)}值班表", f"Duty sheet for {on_day(month)}")
    if filters.get("list") == "duty_sheet":
        return t("值班表", "Duty sheet")
    if filters.get("list") == "day_schedule":
        return t("每日排班", "Day's schedule")
    if "volunteer_id" in filters:
        return t("一位志愿者的报名和考勤", "One volunteer's shifts")
    return t("服务队花名册", "Team roster") if "team_id" in filters else t("花名册", "Roster")
