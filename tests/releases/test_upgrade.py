"""The whole system starts on the latest data that needs migrating, as it does for an operator.

test_data*.py check every release's data in detail. These tests add what needs separate processes:
the start itself, nginx, and workers that are killed.
"""

from collections.abc import Iterator, Mapping
from functools import partial
from importlib import import_module
from pathlib import Path
from typing import Any

import pytest
import requests
from pymongo import MongoClient

from deploy.backup import before_migration
from deploy.backup.contents import read
from deploy.backup.encryption import decrypt_blocks
from deploy.local import upgrade_backup
from deploy.local.first_people import ensure_initial_accounts
from deploy.local.nginx import RELAXED_RATE_LIMITS
from deploy.local.stack import Stack
from deploy.verify.idle import verify_when_idle
from deploy.verify.verifier import Evidence
from shared.contracts.catalogue import SERVICES
from shared.messaging.dead_letter_reader import LEASE
from shared.settings import parse_keys
from shared.storage import leases
from tests.faults.injection import kill
from tests.releases.credentials import SHIFT_TITLE
from tests.releases.earlier import EARLIER, released_formats, released_set
from tests.releases.erasure import check_download_and_erasure
from tests.releases.installation import Installation, Reply, load_release, prepare_folder

pytestmark = [pytest.mark.system, pytest.mark.timeout(600)]


class Running(Installation):
    def __init__(self, release: Path, stack: Stack) -> None:
        people = ensure_initial_accounts(stack)
        super().__init__(release, stack.run.mongo_uri, stack.run.amqp_uri, people)
        self.stack = stack

    def _send(self, method: str, path: str, headers: Mapping[str, str], body: Any) -> Reply:
        response = requests.request(
            method,
            self.stack.url + path,
            headers=headers,
            json=body,
            allow_redirects=False,
            timeout=30,
        )
        kind = response.headers.get("Content-Type", "")
        return Reply(response.status_code, kind, response.content)

    def list_findings(self, evidence: Evidence) -> list[Any]:
        return verify_when_idle(self.databases, self.amqp_uri, evidence, patience=20)[0].findings


def find_release_to_migrate() -> Path:
    """Return the latest release with older formats. One that was just recorded has today's."""
    current = {
        f"kindhours_{service}": import_module(f"services.{service}.store.format").FORMAT.version
        for service in SERVICES
    }
    return next(release for release in reversed(EARLIER) if released_formats(release) != current)


@pytest.fixture(scope="module")
def old(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Running]:
    """The start itself migrates the data."""
    release = find_release_to_migrate()
    folder = tmp_path_factory.mktemp("old")
    settings = prepare_folder(release, folder) | RELAXED_RATE_LIMITS
    restore = partial(load_release, release)
    formats_at_notice = []

    def note_formats() -> None:
        with MongoClient[Any](stack.run.mongo_uri) as client:
            formats_at_notice.append(before_migration._read_formats(client))

    stack = Stack(
        folder,
        environment=settings,
        before_services=restore,
        backs_up=True,
        before_migrating=note_formats,
    )
    with stack:
        assert formats_at_notice == [released_formats(release)]
        yield Running(release, stack)


def test_all_hours_survive_the_start(old: Running) -> None:
    assert old.list_findings(Evidence()) == []
    assert old.databases.hours["journals"].count_documents({}) > 100


def test_the_start_backed_up_the_data_as_it_was(old: Running) -> None:
    pending = upgrade_backup.read_pending(old.stack.folder / upgrade_backup.FOLDER)
    keys = parse_keys(released_set(old.release)["secrets"]["BACKUP_KEYS"])
    with Path(pending["backup"]).open("rb") as file:
        written, _ = read(decrypt_blocks(file, keys))
    assert written.formats == released_formats(old.release) == pending["formats"]


def test_an_existing_calendar_link_and_kiosk_code_work(old: Running) -> None:
    held = released_set(old.release)["credentials"]
    assert SHIFT_TITLE in old.get(held["calendar_link"]).text
    scan = old.call("POST", "kiosks/scans", token=held["kiosk_token"], code=held["kiosk_code"])
    assert scan["action"] == "in"


def test_an_erasure_finishes_although_two_workers_are_killed(old: Running) -> None:
    """They are killed as soon as one has begun to erase. The supervisor restarts them."""

    def kill_workers(volunteer_id: str) -> None:
        answered = {"volunteer_id": volunteer_id, "answers": {"$exists": True}}
        sign_ups = old.databases.activities["sign_ups"]
        old.wait_for(lambda: not sign_ups.find_one(answered), "the first step")
        for service in ("activities", "volunteers"):
            kill(f"{service}.worker").strike(old.stack)
            # If it was reading the dead letters, skip the two minutes until its lease expires.
            old.databases.of(service)[leases.COLLECTION].delete_one({"_id": LEASE})

    check_download_and_erasure(old, while_erasing=kill_workers)
