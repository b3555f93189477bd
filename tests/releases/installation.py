"""Start the current code on an earlier release's data, as an operator would."""

import json
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from datetime import datetime
from functools import cached_property
from pathlib import Path
from typing import Any

import requests
from pymongo import MongoClient

from deploy.backup.contents import read
from deploy.backup.encryption import decrypt_blocks
from deploy.backup.loader import load
from deploy.demo.rehearsal_clock import RehearsalClock
from deploy.local.banner import SignIn
from deploy.local.first_people import ensure_initial_accounts
from deploy.local.nginx import RELAXED_RATE_LIMITS
from deploy.local.stack import Stack
from deploy.verify.readers import Databases, open_databases
from shared.settings import parse_keys

ROLES = ("administrator", "coordinator", "organiser", "volunteer", "")
"""Whose eyes there are; "" is the public."""


@dataclass
class Installation:
    """The running installation. ``people`` are its initial accounts, with their old passwords."""

    stack: Stack
    databases: Databases
    _tokens: dict[str, str] = field(default_factory=dict)

    @cached_property
    def people(self) -> list[SignIn]:
        return ensure_initial_accounts(self.stack)

    @cached_property
    def volunteer_id(self) -> str:
        """The id of the initial volunteer."""
        volunteer_id: str = self.get("/api/v1/volunteers/me", "volunteer").json()["volunteer_id"]
        return volunteer_id

    def token(self, role: str) -> str:
        """Sign in once with this role and return the token."""
        if role not in self._tokens:
            person = next(person for person in self.people if person.role == role)
            body = {"phone": person.phone, "password": person.password}
            answer = requests.post(f"{self.stack.url}/api/v1/sessions", json=body, timeout=30)
            assert answer.status_code == 201, answer.text
            self._tokens[role] = answer.json()["access_token"]
        return self._tokens[role]

    def get(self, path: str, role: str = "") -> requests.Response:
        """Request an API route or a page with a role, or anonymously with ""."""
        token = self.token(role) if role else ""
        return requests.get(
            self.stack.url + path,
            headers={"Authorization": f"Bearer {token}"} if token else {},
            cookies={"session": token} if token else {},
            allow_redirects=False,
            timeout=30,
        )


@contextmanager
def open_release(release: Path, folder: Path) -> Iterator[Installation]:
    """Start on the data of ``release`` in ``folder``. The start itself migrates it."""
    about: dict[str, Any] = json.loads((release / "set.json").read_text())
    (folder / "secrets.json").write_text(json.dumps(about["secrets"]))
    clock = RehearsalClock(folder / "clock.json", datetime.fromisoformat(about["now"]))

    def fill(mongo_uri: str) -> None:
        keys = parse_keys(about["secrets"]["BACKUP_KEYS"])
        with MongoClient(mongo_uri) as client, (release / "data.kindhours").open("rb") as file:
            manifest, parts = read(decrypt_blocks(file, keys))
            load(client, manifest, parts, lambda *_: None)

    settings = {"KINDHOURS_CLOCK_FILE": str(clock.path), "PASSWORD_PROFILE": "quick"}
    settings |= RELAXED_RATE_LIMITS
    with Stack(folder, environment=settings, before_services=fill) as stack:
        yield Installation(stack, open_databases(stack.run.mongo_uri))
