"""The progress of data requests, the downloaded files and what a deleted account retains."""

import io
from collections.abc import Collection, Iterator, Mapping
from contextlib import suppress
from datetime import datetime
from typing import TypedDict
from zoneinfo import ZoneInfo

from services.volunteers.core.people.domain import erasure
from services.volunteers.core.records.domain.types import Volunteer
from services.volunteers.membership.privacy.store import DataRequest
from services.volunteers.store import Store
from shared.contracts.catalogue import SERVICES
from shared.contracts.volunteer_background import get_background, word_background
from shared.contracts.volunteer_fields import FIELDS
from shared.fields import Words
from shared.privacy.download import Section
from shared.spreadsheets.writing import fill_sheet, workbook

OTHER_DATA: Words = ("其他系统数据", "Other stored data")


class Progress(TypedDict):
    state: str  # "none", "running" or "complete"
    requested_at: datetime | None
    completed_at: datetime | None
    waiting_for: list[str]


def progress(request: DataRequest | None) -> Progress:
    if request is None:
        return {"state": "none", "requested_at": None, "completed_at": None, "waiting_for": []}
    return {
        "state": "complete" if request["completed_at"] else "running",
        "requested_at": request["at"],
        "completed_at": request["completed_at"],
        "waiting_for": [service for service in SERVICES if service not in request["replies"]],
    }


def archived_identity(person: Volunteer, store: Store) -> erasure.ArchivedIdentity | None:
    """Return the owner of a deleted account, if its service record needs one."""
    if person.get("closed") != "erased":
        return None
    return erasure.read_archive(store.vault.decrypt(person["identity"], person["_id"]))


def to_workbook(sections: list[Section], language: str, zone: ZoneInfo) -> bytes:
    """Write one sheet per section, with times in the office's time zone.

    Ids and other fields that have no everyday name share the last column.
    """
    out = io.BytesIO()
    with workbook(out) as book:
        for number, section in enumerate(sections, 1):
            rows = [dict(_cells(record, "", zone)) for record in section["records"]]
            rows = [row | word_background(get_background(row), language) for row in rows]
            paths = dict.fromkeys(path for row in rows for path in row)
            named = {path: heading for path in paths if (heading := heading_of(path, language))}
            title = f"{number} {section['zh'] if language == 'zh' else section['en']}"
            headings = [*named.values(), OTHER_DATA[language != "zh"]]
            fill_sheet(book, title, headings, (_line(row, named) for row in rows))
    return out.getvalue()


def _line(row: Mapping[str, object], columns: Collection[str]) -> list[object]:
    others = (
        f"{path}: {value}"
        for path, value in row.items()
        if path not in columns and value not in (None, "")
    )
    return [*map(row.get, columns), "; ".join(others)]


def _cells(value: object, path: str, zone: ZoneInfo) -> Iterator[tuple[str, object]]:
    """Flatten a record into (dotted path, cell value) pairs."""
    if isinstance(value, list) and not any(isinstance(item, dict) for item in value):
        yield path, ", ".join(map(str, value))
    elif isinstance(value, dict | list):
        children = value.items() if isinstance(value, dict) else enumerate(value, 1)
        for key, item in children:
            yield from _cells(item, f"{path}.{key}" if path else str(key), zone)
    else:
        with suppress(ValueError, OverflowError):
            if (moment := datetime.fromisoformat(str(value))).tzinfo:
                value = moment.astimezone(zone).replace(tzinfo=None)
        yield path, value


_TERMS: dict[str, Words] = {
    **{field.name: (field.zh, field.en[:1].upper() + field.en[1:]) for field in FIELDS},
    # People
    "number": ("编号", "Number"),
    "name": ("姓名或名称", "Name"),
    "pinyin": ("姓名拼音", "Name in pinyin"),
    "sex": ("性别", "Gender"),
    "birth_date": ("出生日期", "Date of birth"),
    "phone": ("手机号", "Phone"),
    "email": ("邮箱", "Email"),
    "sms": ("短信", "SMS"),
    "language": ("语言", "Language"),
    "residence_code": ("居住地区划代码", "Area code of residence"),
    "guardian": ("监护人", "Guardian"),
    "claim_asked_at": ("申请认领时间", "Asked to claim a record"),
    "phone_proved_at": ("手机号验证时间", "Phone verified"),
    "from_list": ("由名单导入", "Imported from a list"),
    "listed": ("已列入名单", "On the office's list"),
    "entry_confirmed": ("现场登记已确认", "On-site entry confirmed"),
    "stated_age": ("监护人填写的年龄", "Age given by a guardian"),
    "years": ("周岁", "Age in years"),
    "on": ("日期", "Date"),
    "is_own_word": ("监护人自行填写", "Stated by the guardian"),
    "adult": ("已确认成年", "Stated to be an adult"),
    "identified": ("已实名", "Identity recorded"),
    "qualifications": ("资格", "Qualifications"),
    "qualification": ("资格", "Qualification"),
    "earned": ("已获资格", "Qualification earned"),
    "availability": ("可服务时间", "Availability"),
    "accepts_invitations": ("接受邀请", "Accepts invitations"),
    "name_choice": ("名单上的姓名", "Name on shared lists"),
    "is_left_off": ("不列姓名", "Left off"),
    "wants_email": ("接收邮件", "Receives email"),
    "reached_by": ("通知方式", "Notified by"),
    "consents": ("同意记录", "Consent"),
    "version": ("版本", "Version"),
    "grants": ("权限", "Role held"),
    "role_history": ("权限变更", "Role change"),
    "device": ("设备", "Device"),
    "went_well": ("登录成功", "Successful"),
    # Activities and hours
    "activity_title": ("活动", "Activity"),
    "activity_kind": ("活动类别", "Kind of activity"),
    "title": ("名称", "Title"),
    "kind": ("类别", "Kind"),
    "role": ("岗位", "Role"),
    "address": ("地址", "Address"),
    "start": ("开始时间", "Start"),
    "end": ("结束时间", "End"),
    "shift_start": ("班次开始时间", "Start of shift"),
    "shift_end": ("班次结束时间", "End of shift"),
    "signed_up_at": ("报名时间", "Signed up"),
    "answers": ("报名问答", "Answer"),
    "intervals": ("出勤", "Attendance"),
    "check_in_at": ("签到时间", "Checked in"),
    "check_out_at": ("签退时间", "Checked out"),
    "checked_in_by": ("签到方式", "Check-in method"),
    "checked_out_by": ("签退方式", "Check-out method"),
    "lessons": ("课次", "Lessons"),
    "attended": ("出勤课次", "Lessons attended"),
    "minutes": ("分钟", "Minutes"),
    "lines.1.minutes": ("分钟", "Minutes"),
    "service": ("累计服务", "Total service"),
    "rows": ("导入记录", "Imported row"),
    "source": ("来源", "Source"),
    "honorary": ("荣誉时长", "Honorary hours"),
    "check": ("核查", "Check"),
    "finding": ("核查意见", "Finding"),
    "decision": ("决定", "Decision"),
    "unit": ("授予或举办单位", "Awarding body or provider"),
    "level": ("级别", "Level"),
    "star": ("星级", "Stars"),
    "content": ("内容", "Content"),
    # Awards, desks and visits
    "workplace": ("工作单位及职务", "Workplace and position"),
    "ethnicity": ("民族", "Ethnicity"),
    "political_status": ("政治面貌", "Political status"),
    "education": ("学历", "Education"),
    "career": ("简历", "Career"),
    "deeds": ("主要事迹", "Achievements"),
    "earlier_honours": ("曾获荣誉", "Earlier honours"),
    "trainings": ("培训", "Training"),
    "training_minutes": ("培训分钟", "Minutes of training"),
    "has_consent": ("同意公示", "Consents to publication"),
    "notice_from": ("公示开始日期", "On notice from"),
    "awarded_on": ("授予日期", "Date awarded"),
    "set_contact": ("权益岗联系方式", "Desk contact"),
    "hours": ("值班时间", "Staffed hours"),
    "every_days": ("走访间隔（天）", "Days between visits"),
    "last_seen": ("最近见面日期", "Last seen"),
    "outcome": ("结果", "Outcome"),
    "checked_on": ("查询日期", "Date checked"),
    # Any record
    **dict.fromkeys(("date", "day"), ("日期", "Date")),
    **dict.fromkeys(("began_at", "started_at"), ("开始时间", "Start")),
    **dict.fromkeys(("until", "expires_at"), ("有效期至", "Valid until")),
    "ended_at": ("结束时间", "End"),
    "at": ("时间", "Time"),
    "registered_on": ("注册日期", "Registered on"),
    "created_at": ("创建时间", "Created"),
    "filed_at": ("提交时间", "Submitted"),
    "read_at": ("阅读时间", "Read"),
    "status": ("状态", "Status"),
    "void": ("已作废", "Void"),
    "reason": ("原因", "Reason"),
    "text": ("内容", "Text"),
    "texts.zh.title": ("中文标题", "Chinese title"),
    "texts.en.title": ("英文标题", "English title"),
    "texts.zh.body": ("中文内容", "Chinese text"),
    "texts.en.body": ("英文内容", "English text"),
}


def heading_of(path: str, language: str) -> str | None:
    """Return the heading for a dotted path, or None if a part of it has no everyday name."""
    words = []
    parts = [path] if path in _TERMS else path.split(".")
    for part in parts:
        if part in _TERMS:
            words.append(_TERMS[part][language != "zh"])
        elif part.isdecimal() and words:  # a position in a list
            words[-1] += f" {part}"
        else:
            return None
    return " · ".join(words)


def minutes_after_death(person: Volunteer, store: Store) -> int:
    """Sum the credited minutes that are dated after the volunteer's recorded death."""
    died_on = person.get("died_on")
    return store.service_records.minutes_after(person["_id"], died_on) if died_on else 0
