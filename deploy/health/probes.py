"""The registry of checks that ``kindhours doctor`` prints and ``kindhours watch`` records.

A status is "ok", "warning", "failing", or "unknown" if the probe raised an error. To add a check,
write a function that returns a status with its text, and list it in ``PROBES``.
"""

import os
import shutil
from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime, timedelta
from functools import partial
from pathlib import Path
from urllib.parse import urlsplit

import pymongo
from click import ClickException
from cryptography import x509

from deploy.backup import check as backup_check
from deploy.backup import set_aside
from deploy.backup.restored_senders import HELD
from deploy.health import reader_queues, request_logs, support, way_out, web_services
from deploy.health.alerter import Alerter
from deploy.health.broker import BrokerProbe
from deploy.local.discovery import STATE
from deploy.verify import status as data_check
from services.notifications.channels.domain.wechat_errors import port_warning
from services.notifications.channels.store.configuration import is_wechat_set_up
from services.notifications.channels.store.deliveries import has_failed_deliveries
from services.volunteers.core.people.store.powers import list_desk_seats
from shared.baseline import read_baseline
from shared.health import clock, services, store
from shared.health.checks import RESTORE, SET_ASIDE, TIMEOUT_SECONDS, Check, Status, worst_first
from shared.health.states import BROKER_UNREACHABLE, UNDELIVERED
from shared.outgoing import sockets
from shared.outgoing.settings import proxy_for
from shared.pages import Bilingual
from shared.replicas.office_calendar import Calendar
from shared.settings import environment
from shared.storage import restore_hold
from shared.storage.clock_guard import find_hold
from shared.storage.mongo import Db

_GB = 1024**3
_DISK_FAILING = 2 * _GB
_DISK_WARNING = 5 * _GB
_CERTIFICATE_FAILING = timedelta(days=3)
_CERTIFICATE_WARNING = timedelta(days=14)
_HOLIDAYS_NOTICE = timedelta(days=21)


@dataclass(frozen=True, slots=True)
class Installation:
    """The servers, time and data folder that the checks examine. Only ``watch`` sends alerts."""

    database_of: Callable[[str], Db]
    now: datetime
    folder: Path = STATE
    broker: BrokerProbe | None = None
    alerter: Alerter | None = None
    nginx_url: str | None = None


Finding = tuple[Status, Bilingual]


@dataclass(frozen=True, slots=True)
class Probe:
    """A check. ``examine`` returns None if it does not apply, and may raise if it cannot run."""

    name: str
    title: Bilingual
    examine: Callable[[Installation], Finding | None]
    needs_database: bool = False
    is_for_operator: bool = False
    """Whether only ``doctor`` and the metrics show it, because the office cannot act on it."""


def _service(service: str, site: Installation) -> Finding:
    check = services.check_service(service, site.database_of(service), site.now)
    return check.status, check.text


def _deliveries(site: Installation) -> Finding:
    if has_failed_deliveries(site.database_of("notifications"), site.now):
        return "failing", UNDELIVERED.text
    return "ok", Bilingual("未发现发送失败。", "No failures found.")


def _restore(site: Installation) -> Finding | None:
    """Fail while this is a restored installation that nobody has confirmed as live.

    The failure also keeps it from requesting the live installation's ``HEARTBEAT_URL``.
    """
    if not restore_hold.is_held(site.database_of(restore_hold.OWNER)):
        return None
    return "failing", HELD


def _broker(site: Installation) -> Finding | None:
    if site.broker is None:
        return None
    try:
        is_blocked = site.broker.is_blocked()
        has_reader_missed_events = not is_blocked and site.broker.has_reader_dead_letters()
    except Exception:
        return "failing", BROKER_UNREACHABLE.text
    if has_reader_missed_events:
        return "warning", Bilingual(
            "有程序未能接收时长入账事件，这些事件保留七天。请修复该程序或删除其只读账号，"
            "再运行 kindhours event-readers resend。",
            "A program did not take some events about credited hours, which are kept for seven "
            "days. Repair it or remove its reader, then run kindhours event-readers resend.",
        )
    if not is_blocked:
        return "ok", Bilingual("可以接收消息。", "It accepts messages.")
    return "failing", Bilingual(
        "服务器磁盘或内存不足，消息队列已暂停接收，通知和紧急提醒都会延误。请清理磁盘或释放内存，之后将自动补发。",
        "It is blocked because the server is short of disk space or memory, which delays "
        "notifications and danger alerts. Free some, and they will be sent automatically.",
    )


def _event_readers(site: Installation) -> Finding | None:
    if site.broker is None:
        return None
    try:
        if site.broker.is_blocked():
            return None
    except Exception:  # the broker's own check reports it
        return None
    database = site.database_of(store.SERVICE)
    names = reader_queues.find_stalled(database, site.broker.inspect_queue, site.now)
    if not names:
        return None
    return "warning", Bilingual(
        f"只读账号 {'、'.join(names)} 的事件一直没有被取走。请启动或修复对接程序；"
        "程序退回消息时，应使用 basic.reject，不要用 basic.nack。",
        f"Events wait for {', '.join(names)}, and the queue does not move. Start or repair the "
        "program. To return a message, it must use basic.reject, not basic.nack.",
    )


def _free_bytes(site: Installation) -> Iterator[int]:
    """Yield the free space for data and backups. The database may be on another machine."""
    for folder in (site.folder, Path(os.environ.get("BACKUP_FOLDER") or site.folder).absolute()):
        existing = next(path for path in (folder, *folder.parents) if os.access(path, os.F_OK))
        yield shutil.disk_usage(existing).free
    with suppress(Exception):  # the database check reports an outage
        sizes = site.database_of(store.SERVICE).command("dbStats")
        yield int(sizes["fsTotalSize"] - sizes["fsUsedSize"])


def _disk(site: Installation) -> Finding:
    free = min(_free_bytes(site))
    size = f"{free / _GB:.1f} GB"
    if free >= _DISK_WARNING:
        return "ok", Bilingual(f"剩余 {size}。", f"{size} free.")
    return "failing" if free < _DISK_FAILING else "warning", Bilingual(
        f"仅剩 {size}。请将旧备份移到别处或扩容磁盘，否则通知将无法发出。",
        f"Only {size} free. Move old backups elsewhere or enlarge the disk, or messages will stop.",
    )


def _certificate(site: Installation) -> Finding | None:
    url = urlsplit(os.environ.get("PUBLIC_URL", ""))
    if url.scheme != "https" or not url.hostname:
        return None
    host = url.hostname
    # With HTTPS_MODE, this installation serves the certificate itself, and not a proxy in front.
    # Failing to connect is then an error, which ``_run`` reports as "unknown".
    is_own = bool(os.environ.get("HTTPS_MODE"))
    if is_own:  # behind NAT, a server cannot reach its own public address
        host = os.environ.get("HTTP_ADDRESS", "").strip("[]") or "127.0.0.1"
    port = url.port or 443
    try:
        proxy = None if is_own else proxy_for(host, port)
        with sockets.connect(host, port, TIMEOUT_SECONDS, proxy) as stream:
            certificate = sockets.served_certificate(stream, url.hostname)
    except OSError:
        if is_own:
            raise
        return "warning", Bilingual(
            "服务器无法访问 PUBLIC_URL，未能检查证书。请在浏览器中打开网站，查看证书有效期。",
            "The server cannot reach PUBLIC_URL to check it. Open the site in a browser and look "
            "at the certificate's expiry date.",
        )
    end = x509.load_der_x509_certificate(certificate).not_valid_after_utc
    zh = f"有效期至 {end:%Y-%m-%d}。"
    en = f"The expiry date is {end:%Y-%m-%d}."
    if end - site.now > _CERTIFICATE_WARNING:
        return "ok", Bilingual(zh, en)
    return "failing" if end - site.now < _CERTIFICATE_FAILING else "warning", Bilingual(
        f"{zh}请更换证书；如为自动续期，请检查域名解析及 80、443 端口。",
        f"{en} Replace the certificate or, if it renews automatically, check the domain and "
        "ports 80 and 443.",
    )


def _wechat(site: Installation) -> Finding | None:
    url = os.environ.get("PUBLIC_URL")
    warning = port_warning(url) if url else None
    if warning and is_wechat_set_up(site.database_of("notifications")):
        return "warning", Bilingual(*warning)
    return None


def _desks(site: Installation) -> Finding | None:
    """Count the rights desk members who lack the two-step verification that the baseline requires.

    They cannot open help requests. The check fails if a desk has nobody who can.
    """
    seats = list_desk_seats(site.database_of("volunteers")) if read_baseline(environment()) else []
    if not (members := len({seat.volunteer_id for seat in seats if not seat.has_second_factor})):
        return None
    open_ids = {seat.organisation_id for seat in seats if seat.has_second_factor}
    desks = len({seat.organisation_id for seat in seats} - open_ids)
    return "failing" if desks else "warning", Bilingual(
        f"{members} 名成员未开启两步验证，无法查看求助；{desks} 个权益岗因此无人能办理。"
        "请妇联干部按“今日”中的名单提醒开启。",
        f"Members who cannot open help requests until they set up two-step verification: "
        f"{members}. Desks with nobody else: {desks}. Coordinators see whom to ask on Today.",
    )


def _clock(site: Installation) -> Finding:
    check = clock.check_clock(
        find_hold(site.database_of(name), site.now) for name in services.TITLES
    )
    return check.status, check.text


def _holidays(site: Installation) -> Finding:
    days = Calendar(site.database_of("hours")).days()
    years = days.unscheduled_years(site.now.date(), (site.now + _HOLIDAYS_NOTICE).date())
    if not years:
        return "ok", Bilingual("已有放假安排。", "The holiday schedule is installed.")
    return "warning", Bilingual(
        f"缺少 {years[0]} 年的放假安排，办理期限可能算错。请升级系统，或在“工作日历”中录入。",
        f"The holiday schedule for {years[0]} is not installed, so deadlines may be wrong. "
        "Upgrade, or enter the holidays under Working days.",
    )


PROBES = [
    *(
        Probe(name, title, partial(_service, name), needs_database=True)
        for name, title in services.TITLES.items()
    ),
    Probe("web", web_services.TITLE, lambda site: web_services.examine(site.nginx_url)),
    Probe(RESTORE, Bilingual("恢复后待确认", "Restored copy"), _restore, needs_database=True),
    Probe("broker", Bilingual("消息队列", "Message broker"), _broker),
    Probe(
        "readers", Bilingual("事件只读账号", "Event readers"), _event_readers, needs_database=True
    ),
    Probe("deliveries", Bilingual("短信和邮件", "SMS and email"), _deliveries, needs_database=True),
    Probe("desks", Bilingual("权益岗", "Rights desks"), _desks, needs_database=True),
    Probe("disk", Bilingual("磁盘空间", "Disk space"), _disk),
    Probe(SET_ASIDE, set_aside.TITLE, lambda site: set_aside.examine(site.folder, site.now)),
    Probe("logs", request_logs.TITLE, lambda site: request_logs.examine(site.folder)),
    Probe(
        "backup",
        backup_check.TITLE,
        lambda site: backup_check.examine(site.database_of(store.SERVICE), site.now),
        needs_database=True,
    ),
    Probe(
        "data",
        data_check.TITLE,
        lambda site: data_check.examine(site.database_of(store.SERVICE)),
        needs_database=True,
    ),
    Probe("certificate", Bilingual("HTTPS 证书", "HTTPS certificate"), _certificate),
    Probe("proxy", way_out.TITLE, lambda _: way_out.examine()),
    Probe("wechat", Bilingual("微信", "WeChat"), _wechat, needs_database=True),
    Probe(clock.NAME, clock.TITLE, _clock, needs_database=True),
    Probe("holidays", Bilingual("节假日", "Holidays"), _holidays, needs_database=True),
    Probe(
        "servers",
        Bilingual("服务器软件", "Server versions"),
        lambda site: support.examine(
            support.installed_versions(site.folder), site.now.date(), support.find_remedy()
        ),
        is_for_operator=True,
    ),
]


def run_checks(site: Installation) -> list[Check]:
    """Run every probe and add the results that other programs recorded, worst first."""
    probes = PROBES
    try:
        with pymongo.timeout(TIMEOUT_SECONDS):
            recorded = store.load_report(site.database_of(store.SERVICE), site.now).checks
    except Exception as error:
        recorded = [database_fault(error)]
        probes = [probe for probe in PROBES if not probe.needs_database]
    checks = [check for probe in probes if (check := _run(probe, site))]
    # Drop the recorded result of every probe, even of one that was skipped or does not apply now.
    probed = {probe.name for probe in PROBES}
    return worst_first([*checks, *(check for check in recorded if check.name not in probed)])


def database_fault(error: Exception) -> Check:
    """Report an unusable database, naming only the error's type."""
    cause = "stopped" if isinstance(error, ClickException) else type(error).__name__
    text = Bilingual(
        f"数据库无法使用（{cause}），网站不能正常工作，备份等项目也无法检查。"
        "请检查磁盘空间，然后启动或重启爱心计时。",
        f"It cannot be used ({cause}), so the site does not work, and the backups and services "
        "cannot be checked. Check the disk space, then start or restart Kindhours.",
    )
    return Check("database", Bilingual("数据库", "Database"), "failing", text)


def _run(probe: Probe, site: Installation) -> Check | None:
    try:
        with pymongo.timeout(TIMEOUT_SECONDS):
            finding = probe.examine(site)
    except Exception as error:
        finding = "unknown", _not_run(error)
    return Check(probe.name, probe.title, *finding) if finding else None


def _not_run(error: Exception) -> Bilingual:
    """Name only the error's type, as its text may contain an address with a password."""
    cause = type(error).__name__
    return Bilingual(
        f"未能检查（{cause}）。请启动或重启系统；如仍未恢复，请查看日志。",
        f"Could not be checked ({cause}). Start or restart Kindhours; then read its logs.",
    )
