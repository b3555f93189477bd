"""Replay the requests recorded from a release and compare the responses.

``tests/releases/<release>/decisions.json.gz`` holds, for each subject:

``now``: the time of the recording.

``data``: the release's records in every state, as {collection: [extended JSON]}.

``asked``: rows of [caller, method, path, body, status, response, events], each run on exactly those
records. A refusal's response is its type and fields; an event is [type, subject, data].
"""

import gzip
import json
from collections.abc import Iterator
from datetime import datetime
from pathlib import Path
from typing import Any

from bson import json_util
from flask.testing import FlaskClient

from services.hours.core.access.store import READS as ACCESS_LOG
from services.hours.store.format import STEPS
from shared.contracts.hours_mergers import SuccessorChanged
from shared.ids import id_from
from shared.office.back_entry_links import TRAINING_URL
from shared.pages import cookies
from shared.storage.mongo import Db
from shared.storage.outbox import unpack_events
from tests.support.databases import Snapshot, restore, take_snapshot
from tests.support.shared_apps import clear_database, find_everywhere

Plain = dict[str, Any]
COUNTY, TOWN, ELSEWHERE = "c" * 24, "d" * 24, "e" * 24
PATH = f"/{COUNTY}/{TOWN}/"
CALLERS: dict[str, tuple[str, list[tuple[str, str]]]] = {
    "she": ("a" * 24, []),
    "she as coordinator": ("a" * 24, [("coordinator", f"/{COUNTY}/")]),
    "another": ("b" * 24, []),
    "organiser": ("1" * 24, [("organiser", PATH)]),
    "another organiser": ("3" * 24, [("organiser", PATH)]),
    "coordinator": ("2" * 24, [("coordinator", f"/{COUNTY}/")]),
    "who took a step before": ("4" * 24, [("coordinator", f"/{COUNTY}/")]),
    "coordinator elsewhere": ("6" * 24, [("coordinator", f"/{ELSEWHERE}/")]),
    "administrator": ("5" * 24, [("administrator", "/")]),
}
MOVED_PAGES = {"/office/records/new/trainings": TRAINING_URL}
"""Pages that redirect to another service, which does not run in this test."""


class ReleaseReplay:
    """Replays the recorded requests of one subject."""

    def __init__(self, subject: Plain, database: Db, api: FlaskClient, bearer: Any) -> None:
        self.now = datetime.fromisoformat(subject["now"])
        self._subject, self._database = subject, database
        self._api, self._bearer = api, bearer
        self._migrated: Snapshot = {}

    def differences(self) -> Iterator[str]:
        """Describe each response that differs. A GET that lacked arguments (422) may succeed."""
        self.load()
        for who, method, path, body, *recording in self._subject["asked"]:
            actual = self.respond(who, method, path, body)
            enough = method == "GET" and (recording[0], actual[0]) == (422, 200)
            if not enough and not is_compatible(recording, actual):
                yield f"{who}: {method} {path} {body or ''}\n   was {recording}\n   is  {actual}"

    def load(self) -> None:
        """Load the release's records and migrate them, as an upgrade does."""
        clear_database(self._database)
        for name, rows in self._subject["data"].items():
            self._database[name].insert_many(json_util.loads(json.dumps(rows)))
        for step in STEPS:
            step.work(self._database, lambda *_: None)
        self._migrated = take_snapshot(self._database)

    def respond(self, who: str, method: str, path: str, body: Any) -> list[Any]:
        """Return [status, response, events], and restore the data afterwards."""
        headers = self._bearer(*CALLERS[who], "en")
        if method != "GET":
            self._database[ACCESS_LOG].delete_many({})  # events of the reads before this command
            headers |= {"Idempotency-Key": id_from("asked", json.dumps(body, sort_keys=True))}
        if not path.startswith("/api/"):
            browser = self._api.application.test_client()
            browser.set_cookie(cookies.SESSION, headers["Authorization"].removeprefix("Bearer "))
            page = browser.get(path, follow_redirects=True)
            has_moved = page.request.url.endswith(MOVED_PAGES.get(path, ()))
            return [200 if has_moved else page.status_code, None, []]
        response = self._api.open(path, method=method, json=body, headers=headers)
        if response.status_code >= 400:
            fields = sorted({error["field"] for error in response.json.get("errors", ())})
            return [response.status_code, [response.json["type"], *fields], []]
        events = []
        if method != "GET":
            events = json.loads(json.dumps(sorted(_events(self._database), key=json.dumps)))
            restore(self._database, self._migrated)
        return [response.status_code, response.json if response.is_json else response.text, events]


def is_compatible(recording: Any, actual: Any) -> bool:
    """Return whether the actual value contains everything that was recorded.

    Records may come in any order, because the release sorted some by id; first pages are therefore
    compared only by length.
    """
    if isinstance(recording, dict) and isinstance(actual, dict):
        if recording.get("next_cursor"):
            return len(recording["items"]) == len(actual["items"]) and bool(actual["next_cursor"])
        return all(
            name in actual and is_compatible(recording[name], actual[name]) for name in recording
        )
    if isinstance(recording, list) and recording and str(recording[0]).startswith("/problems/"):
        return bool(recording[0] == actual[0] and {*recording} <= {*actual})
    if isinstance(recording, list) and isinstance(actual, list):
        records = all(isinstance(item, dict) for item in recording)
        return len(recording) == len(actual) and all(
            any(is_compatible(item, other) for other in actual)
            if records
            else is_compatible(item, actual[place])
            for place, item in enumerate(recording)
        )
    return bool(recording == actual)


def _events(database: Db) -> Iterator[Any]:
    for row in find_everywhere(database, {"$match": {"outbox.id": {"$exists": True}}}):
        for event in unpack_events(row["outbox"]):
            if event["type"] != SuccessorChanged.type:  # a newer type, which no old program binds
                yield [event["type"], event["subject"], event["data"]]


def load_recordings(release: Path) -> dict[str, Plain]:
    recordings: dict[str, Plain] = json.loads(gzip.decompress(release.read_bytes()))
    return recordings
