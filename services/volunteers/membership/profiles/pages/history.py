"""The entries on the History tab of a volunteer's record."""

from datetime import datetime
from typing import NamedTuple

from services.volunteers.context import Context
from services.volunteers.core.people.pages import labels
from services.volunteers.core.people.views import Profile
from services.volunteers.core.records.domain.types import Volunteer
from services.volunteers.membership.duplicates.views import merge_history
from shared.language.stored_texts import localise
from shared.pages import Bilingual, t
from shared.web.problems import language

_MERGE_STEPS = {
    "merged": Bilingual("并入", "Merged into"),
    "absorbed": Bilingual("合并了重复档案", "Merged with duplicate"),
    "undone": Bilingual("撤销合并", "Separated from"),
}


class HistoryEntry(NamedTuple):
    at: datetime
    symbol: str
    title: str
    notes: tuple[str | None, ...] = ()
    href: str = ""


def handled_by(name: str | None) -> str:
    return t("经办：", "by ") + (name or t("系统", "the system"))


def list_changes(profile: Profile) -> list[HistoryEntry]:
    entries = [HistoryEntry(profile["created_at"], "person-plus", t("注册", "Registered"))]
    for consent in profile["consents"]:
        version = consent["version"]
        title = t(
            f"同意个人信息处理说明第{version}版", f"Accepted the privacy notice, version {version}"
        )
        note = (
            t("由妇联干部代为登记", "entered by a coordinator") if consent["entered_by"] else None
        )
        entries.append(HistoryEntry(consent["at"], "shield-check", title, (note,)))
    for change in profile["standings"]:
        title = str(labels.STATUS_CHANGES[change["step"]])
        entries.append(HistoryEntry(change["at"], "toggles", title, (change["reason"],)))
    return entries


def list_merges(volunteer: Volunteer, context: Context) -> list[HistoryEntry]:
    return [
        HistoryEntry(
            step["at"],
            "intersect",
            f"{_MERGE_STEPS[step['step']]} {step['other_number']}",
            (handled_by(step["by_name"]), localise(step["reason"], language())),
            f"/office/people/{step['other_id']}",
        )
        for step in merge_history(volunteer, context.store)
    ]
