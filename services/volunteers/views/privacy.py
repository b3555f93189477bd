"""The progress of data requests, the downloaded files and what a deleted account retains."""

import io
from collections.abc import Iterator
from contextlib import suppress
from datetime import datetime
from typing import TypedDict
from zoneinfo import ZoneInfo

from services.volunteers.domain import privacy
from services.volunteers.domain.records import Volunteer
from services.volunteers.store import Store
from services.volunteers.store.data_requests import DataRequest
from shared.auth import Identity, NotVouched
from shared.contracts.catalogue import SERVICES
from shared.privacy import download
from shared.privacy.download import Section
from shared.tables.writing import fill_sheet, workbook

# These columns come first. The others keep their stored names.
_HEADINGS = {
    "number": ("编号", "Number"),
    "name": ("姓名或名称", "Name"),
    "sex": ("性别", "Gender"),
    "birth_date": ("出生日期", "Date of birth"),
    "phone": ("手机号", "Phone"),
    "email": ("邮箱", "Email"),
    "skills": ("特长", "Skills"),
    "qualifications": ("资格", "Qualifications"),
    "activity_title": ("活动", "Activity"),
    "title": ("名称", "Title"),
    "role": ("岗位", "Role"),
    "address": ("地址", "Address"),
    "start": ("开始时间", "Start"),
    "end": ("结束时间", "End"),
    "check_in_at": ("签到时间", "Checked in"),
    "check_out_at": ("签退时间", "Checked out"),
    "minutes": ("分钟", "Minutes"),
    "lines.1.minutes": ("分钟", "Minutes"),
    "date": ("日期", "Date"),
    "at": ("时间", "Time"),
    "status": ("状态", "Status"),
    "reason": ("原因", "Reason"),
    "text": ("内容", "Text"),
    "device": ("设备", "Device"),
    "texts.zh.body": ("中文内容", "Chinese text"),
    "texts.en.body": ("英文内容", "English text"),
}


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


def archived_identity(person: Volunteer, store: Store) -> privacy.ArchivedIdentity | None:
    """Return the owner of a deleted account, if its service record needs one."""
    if person.get("closed") != "erased":
        return None
    return privacy.read_archive(store.vault.decrypt(person["identity"], person["_id"]))


def own_sections(actor: Identity, store: Store) -> list[Section]:
    """Return the caller's finished download. Raises NoDownload, NotVouched."""
    if actor.provisional:
        raise NotVouched
    request = store.data_requests.find(actor.volunteer_id, "download")
    if not request or not request["completed_at"] or request["by"] != actor.volunteer_id:
        raise privacy.NoDownload()
    contents = (request["replies"][service]["content"] for service in SERVICES)
    key = request["private_key"]
    return [section for content in contents for section in download.decrypt(content, key)]


def to_workbook(sections: list[Section], language: str, zone: ZoneInfo) -> bytes:
    """Write one sheet per section, with times in the office's time zone."""
    out = io.BytesIO()
    with workbook(out) as book:
        for number, section in enumerate(sections, 1):
            rows = [dict(_cells(record, "", zone)) for record in section["records"]]
            paths = dict.fromkeys(path for row in rows for path in row)
            columns = sorted(paths, key=lambda path: path not in _HEADINGS)
            headings = [_HEADINGS.get(path, (path, path))[language != "zh"] for path in columns]
            title = f"{number} {section['zh'] if language == 'zh' else section['en']}"
            fill_sheet(book, title, headings, ([row.get(path) for path in columns] for row in rows))
    return out.getvalue()


def _cells(value: object, path: str, zone: ZoneInfo) -> Iterator[tuple[str, object]]:
    """Flatten a record into (dotted path, cell value) pairs."""
    if isinstance(value, list) and not any(isinstance(item, dict) for item in value):
        yield path, ", ".join(map(str, value))
    elif isinstance(value, dict | list):
        for key, item in value.items() if isinstance(value, dict) else enumerate(value, 1):
            yield from _cells(item, f"{path}.{key}" if path else str(key), zone)
    else:
        with suppress(ValueError, OverflowError):
            if (moment := datetime.fromisoformat(str(value))).tzinfo:
                value = moment.astimezone(zone).replace(tzinfo=None)
        yield path, value
