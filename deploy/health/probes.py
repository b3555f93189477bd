"""The registry of checks that ``kindhours doctor`` prints and ``kindhours watch`` records."""

import os
import shutil
import ssl
from collections.abc import Callable
from dataclasses import dataclass
from datetime import datetime, timedelta
from functools import partial
from pathlib import Path
from urllib.parse import urlsplit

import pymongo
from cryptography import x509

from deploy.backup import check as backup_check
from deploy.health import support
from deploy.local.discovery import STATE
from services.notifications.store.delivery_faults import has_failed_deliveries
from shared.health import store
from shared.health.checks import Check, Status, worst_first
from shared.office_calendar import Calendar
from shared.pages import Both
from shared.storage import kernel
from shared.storage.mongo import Db
from shared.watch.states import state_of
from shared.watch.store import load_snapshot

TIMEOUT_SECONDS = 5
_GB = 1024**3
_DISK_FAILING, _DISK_WARNING = 2 * _GB, 5 * _GB
_CERTIFICATE_FAILING, _CERTIFICATE_WARNING = timedelta(days=3), timedelta(days=14)
_HOLIDAYS_NOTICE = timedelta(days=21)
_STATUSES: dict[str, Status] = {"success": "ok", "warning": "warning", "danger": "failing"}


@dataclass(frozen=True, slots=True)
class Installation:
    """The databases, time and data folder that the checks examine."""

    database_of: Callable[[str], Db]
    now: datetime
    folder: Path = STATE


Finding = tuple[Status, Both]


@dataclass(frozen=True, slots=True)
class Probe:
    """A check. ``examine`` returns None if it does not apply, and may raise if it cannot run."""

    name: str
    title: Both
    examine: Callable[[Installation], Finding | None]


def _service(service: str, site: Installation) -> Finding:
    database = site.database_of(service)
    undelivered = service == "notifications" and has_failed_deliveries(database, site.now)
    state = state_of(
        load_snapshot(database), kernel.live_workers(database), site.now, undelivered=undelivered
    )
    return _STATUSES[state.light], state.text


def _disk(site: Installation) -> Finding:
    folder = next(path for path in (site.folder, *site.folder.parents) if path.exists())
    free = shutil.disk_usage(folder).free
    size = f"{free / _GB:.1f} GB"
    if free >= _DISK_WARNING:
        return "ok", Both(f"剩余 {size}。", f"{size} free.")
    return "failing" if free < _DISK_FAILING else "warning", Both(
        f"仅剩 {size}。请将旧备份移到别处或扩容磁盘，否则通知将无法发出。",
        f"Only {size} free. Move old backups elsewhere or enlarge the disk, or messages will stop.",
    )


def _certificate(site: Installation) -> Finding | None:
    url = urlsplit(os.environ.get("PUBLIC_URL", ""))
    if url.scheme != "https" or not url.hostname:
        return None
    host = url.hostname
    if os.environ.get("HTTPS_MODE"):  # behind NAT, a server cannot reach its own public address
        host = os.environ.get("HTTP_ADDRESS", "").strip("[]") or "127.0.0.1"
    pem = ssl.get_server_certificate((host, url.port or 443), timeout=TIMEOUT_SECONDS)
    end = x509.load_pem_x509_certificate(pem.encode()).not_valid_after_utc
    zh, en = f"有效期至 {end:%Y-%m-%d}。", f"The expiry date is {end:%Y-%m-%d}."
    if end - site.now > _CERTIFICATE_WARNING:
        return "ok", Both(zh, en)
    return "failing" if end - site.now < _CERTIFICATE_FAILING else "warning", Both(
        f"{zh}请更换证书；如为自动续期，请检查域名解析及 80、443 端口。",
        f"{en} Replace the certificate or, if it renews automatically, check the domain and "
        "ports 80 and 443.",
    )


def _holidays(site: Installation) -> Finding:
    days = Calendar(site.database_of("hours")).days()
    years = days.unscheduled_years(site.now.date(), (site.now + _HOLIDAYS_NOTICE).date())
    if not years:
        return "ok", Both("已有放假安排。", "The holiday schedule is installed.")
    return "warning", Both(
        f"缺少 {years[0]} 年的放假安排，办理期限可能算错。请升级系统，或在“工作日历”中录入。",
        f"The holiday schedule for {years[0]} is not installed, so deadlines may be wrong. "
        "Upgrade, or enter the holidays under Working days.",
    )


_SERVICES = {
    "volunteers": Both("志愿者", "Volunteers"),
    "activities": Both("活动", "Activities"),
    "hours": Both("服务时长", "Hours"),
    "notifications": Both("消息", "Messages"),
    "registers": Both("台账", "Registers"),
}
PROBES = [
    *(Probe(name, title, partial(_service, name)) for name, title in _SERVICES.items()),
    Probe("disk", Both("磁盘空间", "Disk space"), _disk),
    Probe(
        "backup",
        backup_check.TITLE,
        lambda site: backup_check.examine(site.database_of(store.SERVICE), site.now),
    ),
    Probe("certificate", Both("HTTPS 证书", "HTTPS certificate"), _certificate),
    Probe("holidays", Both("节假日", "Holidays"), _holidays),
    Probe(
        "servers",
        Both("服务器软件", "Server versions"),
        lambda site: support.examine(site.folder, site.now.date()),
    ),
]


def run_checks(site: Installation) -> list[Check]:
    """Run every probe and add the results that other programs recorded, worst first."""
    checks = [check for probe in PROBES if (check := _run(probe, site))]
    probed = {probe.name for probe in PROBES}
    try:
        with pymongo.timeout(TIMEOUT_SECONDS):
            recorded = store.load(site.database_of(store.SERVICE), site.now)
    except Exception as error:
        recorded = [Check("database", Both("数据库", "Database"), "failing", _not_run(error))]
    return worst_first([*checks, *(check for check in recorded if check.name not in probed)])


def _run(probe: Probe, site: Installation) -> Check | None:
    try:
        with pymongo.timeout(TIMEOUT_SECONDS):
            finding = probe.examine(site)
    except Exception as error:
        finding = "unknown", _not_run(error)
    return Check(probe.name, probe.title, *finding) if finding else None


def _not_run(error: Exception) -> Both:
    """Name only the error's type, as its text may contain an address with a password."""
    cause = type(error).__name__
    return Both(
        f"未能检查（{cause}）。请启动或重启系统；如仍未恢复，请查看日志。",
        f"Could not be checked ({cause}). Start or restart Kindhours; then read its logs.",
    )
