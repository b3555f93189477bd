"""The current code on an earlier release's data, as the tests use it."""

import json
from abc import ABC, abstractmethod
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass
from datetime import datetime
from functools import cached_property
from pathlib import Path
from typing import Any

from pymongo import MongoClient

from deploy.backup.contents import DocumentBatch, Manifest, read
from deploy.backup.encryption import decrypt_blocks
from deploy.backup.loader import load
from deploy.county.waiting import wait_for
from deploy.demo.rehearsal_clock import RehearsalClock
from deploy.local.banner import SignIn
from deploy.verify.readers import open_databases
from deploy.verify.verifier import Evidence
from shared.settings import parse_keys
from tests.releases.earlier import released_set

ROLES = ("administrator", "coordinator", "organiser", "volunteer", "")
"""The roles of the initial accounts; "" is an anonymous visitor."""


@dataclass(frozen=True, slots=True)
class Reply:
    """An HTTP response. A redirect counts as ``ok``."""

    status_code: int
    content_type: str
    content: bytes

    @property
    def ok(self) -> bool:
        return self.status_code < 400

    @property
    def text(self) -> str:
        return self.content.decode()

    def json(self) -> Any:
        return json.loads(self.content)


class Installation(ABC):
    """An upgraded installation. ``people`` are its initial accounts, with their old passwords."""

    def __init__(self, release: Path, mongo_uri: str, amqp_uri: str, people: list[SignIn]) -> None:
        self.release, self.amqp_uri, self.people = release, amqp_uri, people
        self.databases = open_databases(mongo_uri)
        self._tokens: dict[str, str] = {}

    @abstractmethod
    def _send(self, method: str, path: str, headers: Mapping[str, str], body: Any) -> Reply: ...

    @abstractmethod
    def list_findings(self, evidence: Evidence) -> list[Any]:
        """Return the findings of ``kindhours verify`` once all events are processed."""

    def wait_for(self, condition: Callable[[], object], what: str) -> None:
        """Let the workers go on until the condition holds."""
        wait_for(lambda: bool(condition()), what)

    @cached_property
    def volunteer_id(self) -> str:
        """The id of the initial volunteer."""
        return str(self.get("/api/v1/volunteers/me", "volunteer").json()["volunteer_id"])

    def token(self, role: str) -> str:
        """Sign in once with this role and return the token."""
        if role not in self._tokens:
            person = next(person for person in self.people if person.role == role)
            session = self.call("POST", "sessions", phone=person.phone, password=person.password)
            self._tokens[role] = session["access_token"]
        return self._tokens[role]

    def get(self, path: str, role: str = "") -> Reply:
        """Request an API route or a page with a role, or anonymously with ""."""
        return self.send("GET", path, self.token(role) if role else "")

    def send(self, method: str, path: str, token: str = "", body: Any = None) -> Reply:
        """Send a request with a token, which is also the session cookie of a GET."""
        headers = {"Authorization": f"Bearer {token}"} if token else {}
        if token and method == "GET":
            headers["Cookie"] = f"session={token}"
        return self._send(method, path, headers, body)

    def call(self, method: str, route: str, access_token: str = "", /, **body: Any) -> Any:
        """Call an API route that must succeed, and return its response."""
        reply = self.send(method, f"/api/v1/{route}", access_token, body or None)
        assert reply.ok, reply.text
        return reply.json()


def load_release(release: Path, mongo_uri: str) -> None:
    """Restore the release's backup, without migrating it."""
    keys = parse_keys(released_set(release)["secrets"]["BACKUP_KEYS"])
    with MongoClient(mongo_uri) as client, (release / "data.kindhours").open("rb") as file:
        manifest, parts = read(decrypt_blocks(file, keys))
        load(client, manifest, _index_before(parts, manifest, client), lambda *_: None)


def _index_before(
    parts: Iterator[DocumentBatch], manifest: Manifest, client: MongoClient[Any]
) -> Iterator[DocumentBatch]:
    """Create the backup's indexes when the loader asks for its first batch, and yield the batches.

    The collections are still empty then, so MongoDB needs no index build, whose fixed cost would
    be most of the time of restoring so little data.
    """
    for collection in manifest.collections:
        if indexes := [index for index in collection["indexes"] if index["name"] != "_id_"]:
            database = client[collection["database"]]
            database.command("createIndexes", collection["name"], indexes=indexes)
    yield from parts


def prepare_folder(release: Path, folder: Path) -> dict[str, str]:
    """Save the release's secrets and clock time, and return the services' extra settings."""
    about = released_set(release)
    (folder / "secrets.json").write_text(json.dumps(about["secrets"]))
    clock = RehearsalClock(folder / "clock.json", datetime.fromisoformat(about["now"]))
    return {"KINDHOURS_CLOCK_FILE": str(clock.path), "PASSWORD_PROFILE": "quick"}
