"""The ``teams`` collection. Membership is stored on each volunteer's record."""

from collections.abc import Iterator
from datetime import datetime
from typing import Any

from pymongo import ASCENDING, IndexModel
from pymongo.client_session import ClientSession
from pymongo.errors import DuplicateKeyError

from services.volunteers.domain.organisations import split_path
from services.volunteers.domain.teams import TeamExists, event_payload
from services.volunteers.store.records import WITHOUT_OUTBOX, save, starts_with
from shared.contracts.volunteers import TeamChanged
from shared.refusal import NotFound
from shared.storage.mongo import Db, Document
from shared.storage.outbox import fact, outbox_index

COLLECTION = "teams"
INDEXES = [
    IndexModel(
        [("organisation_id", ASCENDING), ("name", ASCENDING)],
        name="name_in_organisation",
        unique=True,
        partialFilterExpression={"status": "active"},
    ),
    IndexModel([("ancestors", ASCENDING), ("name", ASCENDING), ("_id", ASCENDING)]),
    IndexModel([("organisation_path", ASCENDING)]),
    IndexModel([("leader_ids", ASCENDING)], name="leaders"),
    outbox_index(),
]


class UnknownTeam(NotFound):
    """Raised when there is no such team."""

    zh = "该服务队不存在。"
    en = "Team not found."


class Teams:
    """The team repository."""

    def __init__(self, database: Db) -> None:
        self.collection = database[COLLECTION]

    def get(self, team_id: str, session: ClientSession | None = None) -> Document:
        """Return the team without its outbox. Raises UnknownTeam."""
        team = self.find(team_id, session)
        if team is None:
            raise UnknownTeam()
        return team

    def find(self, team_id: str, session: ClientSession | None = None) -> Document | None:
        """Return the team without its outbox, or None."""
        return self.collection.find_one({"_id": team_id}, WITHOUT_OUTBOX, session=session)

    def led_by(self, volunteer_id: str, session: ClientSession | None = None) -> list[Document]:
        """Return the teams that a volunteer leads."""
        return list(
            self.collection.find({"leader_ids": volunteer_id}, WITHOUT_OUTBOX, session=session)
        )

    def find_by_name(self, name: str, scope: str) -> list[Document]:
        """Return the active teams with this name under ``scope``."""
        query = {"organisation_path": starts_with(scope), "name": name, "status": "active"}
        return list(self.collection.find(query, WITHOUT_OUTBOX))

    def iter_in_subtree(self, path: str) -> Iterator[Document]:
        """Yield the teams whose stored path is at or below ``path``."""
        yield from self.collection.find({"organisation_path": starts_with(path)}, WITHOUT_OUTBOX)

    def insert(self, team: Document, at: datetime, session: ClientSession | None = None) -> None:
        """Add a team with its event. Raises TeamExists."""
        record = {**team, "ancestors": split_path(team["organisation_path"])}
        event = fact(TeamChanged, team["_id"], event_payload(team), at=at)
        try:
            self.collection.insert_one({**record, "outbox": [event]}, session=session)
        except DuplicateKeyError:
            raise TeamExists(field="name") from None

    def change(
        self,
        team: Document,
        changes: dict[str, Any],
        *,
        at: datetime,
        session: ClientSession | None = None,
    ) -> Document:
        """Save changes with team_changed in one write. Raises TeamExists, Changed."""
        if "organisation_path" in changes:
            changes = {**changes, "ancestors": split_path(changes["organisation_path"])}
        after = {**team, **changes, "revision": team["revision"] + 1}
        event = fact(TeamChanged, team["_id"], event_payload(after), at=at)
        try:
            return save(self.collection, team, changes, [event], session)
        except DuplicateKeyError:
            raise TeamExists(field="name") from None
