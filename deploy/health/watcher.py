"""The periodic tasks of ``kindhours watch``."""

import os
import time
from collections.abc import Callable, Mapping
from datetime import timedelta

import pymongo
from pymongo.errors import PyMongoError

from deploy.backup import status as backup_status
from deploy.backup.schedule import Schedule
from deploy.backup.sealing import seal
from deploy.health import web_services
from deploy.health.probes import PROBES, Installation, database_fault, run_checks
from deploy.keys import secret_store
from deploy.verify.schedule import CheckSchedule
from services.volunteers.workspace.secrets_file.store import Offer, load_offer, save_offer
from shared.contracts.catalogue import SERVICES
from shared.health import store, stored_secrets
from shared.health.checks import CONTACT, TIMEOUT_SECONDS, WATCH, Check, export_metrics
from shared.health.services import check_service
from shared.health.states import UNRESPONSIVE
from shared.observability.logs import logger
from shared.outgoing.faults import find_fault
from shared.pages import Bilingual
from shared.storage import restore_hold
from shared.storage.mongo import Db
from shared.time.clock import system_clock

ROUND_SECONDS = 60
_START_SECONDS = 20
_DOWNLOAD_GRACE = timedelta(days=1)  # for an administrator who confirmed too early
_BACKUPS = Schedule()
_DATA_CHECKS = CheckSchedule()
_RUNNING = Check(
    WATCH, store.WATCH_TITLE, "ok", Bilingual("每分钟一次。", "They run every minute.")
)


def wait_for_workers(
    database_of: Callable[[str], Db], sleep: Callable[[float], None] = time.sleep
) -> None:
    """Give the workers, which start together with this process, a short time to report.

    Otherwise the first round could record a fault, which staff would see until the next round.
    """
    for _ in range(_START_SECONDS):
        try:
            with pymongo.timeout(TIMEOUT_SECONDS):
                now = system_clock()
                checks = [check_service(name, database_of(name), now) for name in SERVICES]
        except Exception:  # the first round reports it
            return
        if all(check.text != UNRESPONSIVE.text for check in checks):
            return
        sleep(1)


def wait_for_web_services(nginx_url: str) -> None:
    """Give nginx and the web processes the same time to start."""
    deadline = time.monotonic() + _START_SECONDS
    while web_services.list_silent(nginx_url) and time.monotonic() < deadline:
        time.sleep(1)


def check_health(site: Installation) -> None:
    """Run and record the checks. Report faults, or else request ``HEARTBEAT_URL``."""
    checks = {check.name: check for check in run_checks(site)} | {WATCH: _RUNNING}
    # CONTACT says whether administrators can be reached. The alerter works it out again below.
    checks.pop(CONTACT, None)
    # None removes a stored result: the probe gave none, or only the operator is to see it.
    probed = {name: checks.get(name) for name in (*(probe.name for probe in PROBES), WATCH)}
    probed |= {probe.name: None for probe in PROBES if probe.is_for_operator}
    if "database" not in checks and (fault := _record(site, probed)):
        checks[fault.name] = fault
    faults = [check for check in checks.values() if check.is_fault]
    export_metrics(checks.values())
    try:
        if site.alerter and (contact := site.alerter.report(faults, site.now)):
            export_metrics([*checks.values(), contact])
            _record(site, {CONTACT: contact})
    finally:
        if faults:
            logger().error("health checks are failing", checks=[check.name for check in faults])
        elif url := os.environ.get("HEARTBEAT_URL"):
            _send_heartbeat(url)


def _send_heartbeat(url: str) -> None:
    from shared.outgoing import http  # imported on first use: it takes 5 MB

    with http.session() as client, client.get(url, timeout=TIMEOUT_SECONDS, stream=True) as reply:
        reply.raise_for_status()


def _record(site: Installation, results: Mapping[str, Check | None]) -> Check | None:
    """Store results, where None removes one. Return the fault if the database refuses."""
    try:
        with pymongo.timeout(TIMEOUT_SECONDS):
            database = site.database_of(store.SERVICE)
            for name, check in results.items():
                if check:
                    store.record(database, check, site.now, store.VALID_FOR)
                else:
                    store.forget(database, name)
    except PyMongoError as error:
        return database_fault(error)
    return None


def back_up(site: Installation) -> None:
    """Start the nightly backup if it is due.

    Until the set-up creates the first account, a backup would be empty, and would pass for the
    office's until the next night. So none is made, and any that was made is not counted.
    """
    with pymongo.timeout(TIMEOUT_SECONDS):
        if site.database_of("volunteers")["people"].find_one({}, ["_id"]) is None:
            backup_status.forget(site.database_of(store.SERVICE))
            return
        is_held = restore_hold.is_held(site.database_of(restore_hold.OWNER))
        _BACKUPS.advance(site.database_of(store.SERVICE), site.now, is_held=is_held)


def check_data(site: Installation) -> None:
    """Start the data check if it is due."""
    with pymongo.timeout(TIMEOUT_SECONDS):
        _DATA_CHECKS.advance(site.database_of(store.SERVICE), site.now)


def remind_of_secrets(site: Installation) -> None:
    """Remind the administrators to store the secrets away from the server.

    The "offer" is an encrypted file of the secrets for an administrator to download. It is
    withdrawn a day after an administrator confirms storing it, or at once if the operator does.
    """
    secrets = secret_store.load_secrets()
    digest = secret_store.digest(secrets)
    with pymongo.timeout(TIMEOUT_SECONDS):
        health = site.database_of(store.SERVICE)
        accounts = site.database_of("volunteers")
        stored_secrets.remind(health, digest, site.now)
        confirmation = stored_secrets.load(health)
        earlier = load_offer(accounts)
    confirmed_at = confirmation["at"]
    is_closed = confirmation["by"] == stored_secrets.OPERATOR or (
        confirmed_at is not None and site.now - confirmed_at >= _DOWNLOAD_GRACE
    )
    content = None
    if "BACKUP_KEYS" in secrets and not is_closed:
        unchanged = earlier["content"] if earlier and earlier["digest"] == digest else None
        content = unchanged or seal(secrets)
    with pymongo.timeout(TIMEOUT_SECONDS):
        save_offer(accounts, Offer(digest=digest, content=content, confirmed_at=confirmed_at))


TASKS: list[Callable[[Installation], None]] = [back_up, check_data, remind_of_secrets, check_health]
"""Each runs once a round and must return quickly: long work belongs in a child process."""


def run_round(site: Installation) -> None:
    """Run every task, even if an earlier one fails."""
    for task in TASKS:
        try:
            task(site)
        except Exception as error:
            reason = str(find_fault(error) or type(error).__name__)
            logger().error("task failed", task=task.__name__, reason=reason)
