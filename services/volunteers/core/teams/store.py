"""The ``teams`` collection. Membership is stored on each volunteer's record."""

import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from datetime import datetime
from typing import cast

from pymongo import ASCENDING, IndexModel
from pymongo.client_session import ClientSession
from pymongo.collection import Collection
from pymongo.errors import DuplicateKeyError

from services.volunteers.core.organisations.domain.tree import split_path
from services.volunteers.core.organisations.store.queries import (
    WITHOUT_OUTBOX,
    save,
    with_event,
    within,
)
from services.volunteers.core.records.domain.types import Organisation, Team, TeamChanges
from services.volunteers.core.teams.domain import TeamExists, event_payload
from shared.contracts.volunteers import TeamChanged
from shared.refusal import NotFound
from shared.storage import paging
from shared.storage.mongo import Db
from shared.storage.outbox import OutboxEntry, outbox_entry, outbox_index
from shared.storage.scans import scan
from shared.storage.subtrees import in_subtrees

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
    IndexModel(["organisation_path", "name"], name="search"),
    IndexModel("has_lost_leader", sparse=True),
    outbox_index(),
]
_BY_NAME = paging.Keyset(ASCENDING, {"name": paging.unchecked, "_id": paging.unchecked})


class UnknownTeam(NotFound):
    zh = "该服务队不存在。"
    en = "Team not found."


class Teams:
    """The team repository. ``before_appointing`` gets the ids of a team's new leaders."""

    def __init__(
        self,
        database: Db,
        before_appointing: Callable[[set[str], datetime, ClientSession | None], None] | None = None,
    ) -> None:
        self.collection = cast(Collection[Team], database[COLLECTION])
        self._before_appointing = before_appointing

    def _announce_leaders(
        self, leader_ids: set[str], at: datetime, session: ClientSession | None
    ) -> None:
        if leader_ids and self._before_appointing:
            self._before_appointing(leader_ids, at, session)

    def get(self, team_id: str, session: ClientSession | None = None) -> Team:
        """Return the team without its outbox. Raises UnknownTeam."""
        team = self.find(team_id, session)
        if team is None:
            raise UnknownTeam()
        return team

    def find(self, team_id: str, session: ClientSession | None = None) -> Team | None:
        """Return the team without its outbox, or None."""
        return self.collection.find_one({"_id": team_id}, WITHOUT_OUTBOX, session=session)

    def find_many(self, ids: Iterable[str]) -> dict[str, Team]:
        """Return the teams by id, including dissolved ones."""
        rows = self.collection.find({"_id": {"$in": list(ids)}}, WITHOUT_OUTBOX)
        return {row["_id"]: row for row in rows}

    def find_active(self, ids: Iterable[str]) -> list[Team]:
        """Return those of the teams that are not dissolved, by name."""
        query = {"_id": {"$in": list(ids)}, "status": "active"}
        return list(self.collection.find(query, WITHOUT_OUTBOX).sort("name"))

    def find_dissolved_ids(self, ids: Iterable[str]) -> list[str]:
        """Return the ids of those of the teams that are dissolved."""
        return self.collection.distinct("_id", {"_id": {"$in": list(ids)}, "status": "dissolved"})

    def led_by(self, volunteer_id: str, session: ClientSession | None = None) -> list[Team]:
        """Return the teams that a volunteer leads."""
        return list(
            self.collection.find({"leader_ids": volunteer_id}, WITHOUT_OUTBOX, session=session)
        )

    def list_needing_leader(self, paths: Sequence[str], merged_ids: Sequence[str]) -> list[Team]:
        """Return the active teams that lost their last leader, or have one who is now merged."""
        reasons = [{"has_lost_leader": True}, {"leader_ids": {"$in": list(merged_ids)}}]
        query = {"$and": [within(paths), {"status": "active", "$or": reasons}]}
        return list(self.collection.find(query, WITHOUT_OUTBOX))

    def find_by_name(self, name: str, scope: str) -> list[Team]:
        """Return the active teams with this name under ``scope``."""
        query = {**in_subtrees("organisation_path", [scope]), "name": name, "status": "active"}
        return list(self.collection.find(query, WITHOUT_OUTBOX))

    def find_renamed(self, name: str, scope: str) -> list[Team]:
        """Return the active teams under ``scope`` to whose name a merger has added a suffix."""
        query = {
            **in_subtrees("organisation_path", [scope]),
            "name": {"$regex": f"^{re.escape(name)}（.+）$"},
            "handover": {"$ne": None},
            "status": "active",
        }
        return list(self.collection.find(query, WITHOUT_OUTBOX))

    def list_active(self, paths: Sequence[str]) -> list[Team]:
        """Return the id, name and path of every active team within ``paths``, by name."""
        query = {"$and": [within(paths), {"status": "active"}]}
        return list(self.collection.find(query, ["name", "organisation_path"]).sort("name"))

    def list_page(
        self,
        paths: Sequence[str],
        *,
        under: Organisation | None,
        status: str | None,
        cursor: str | None,
        limit: int,
    ) -> tuple[list[Team], str | None]:
        """Return a page of teams by name and the next cursor. Raises CursorInvalid."""
        conditions = [within(paths)]
        if under:
            conditions.append({"ancestors": under["_id"]})
        if status:
            conditions.append({"status": status})
        return _BY_NAME.find(self.collection, {"$and": conditions}, cursor, limit, WITHOUT_OUTBOX)

    def names(self, ids: Iterable[str]) -> dict[str, str]:
        """Map team IDs to names, skipping dissolved teams."""
        query = {"_id": {"$in": list(ids)}, "status": "active"}
        return {row["_id"]: row["name"] for row in self.collection.find(query, {"name": 1})}

    def iter_in_subtree(self, path: str) -> Iterator[Team]:
        """Yield the teams whose stored path is at or below ``path``."""
        return scan(self.collection, in_subtrees("organisation_path", [path]), WITHOUT_OUTBOX)

    def insert(self, team: Team, at: datetime, session: ClientSession | None = None) -> None:
        """Add a team with its event. Raises TeamExists."""
        self._announce_leaders(set(team["leader_ids"]), at, session)
        record: Team = {**team, "ancestors": split_path(team["organisation_path"])}
        event = outbox_entry(TeamChanged, team["_id"], event_payload(team), at=at)
        try:
            self.collection.insert_one(with_event(record, event), session=session)
        except DuplicateKeyError:
            raise TeamExists(field="name") from None

    def append_events(
        self, team_id: str, events: Sequence[OutboxEntry], session: ClientSession
    ) -> None:
        """Publish events about the team's members with the caller's transaction."""
        if events:
            update = {"$push": {"outbox": {"$each": list(events)}}}
            self.collection.update_one({"_id": team_id}, update, session=session)

    def change(
        self,
        team: Team,
        changes: TeamChanges,
        *,
        at: datetime,
        session: ClientSession | None = None,
    ) -> Team:
        """Save changes with team_changed in one write. Raises TeamExists, Changed."""
        if "organisation_path" in changes:
            changes = {**changes, "ancestors": split_path(changes["organisation_path"])}
        if changes.get("leader_ids", team["leader_ids"]) != team["leader_ids"]:
            self._announce_leaders({*changes["leader_ids"]} - {*team["leader_ids"]}, at, session)
            changes = {**changes, "has_lost_leader": not changes["leader_ids"]}
        after: Team = {**team, **changes, "revision": team["revision"] + 1}
        event = outbox_entry(TeamChanged, team["_id"], event_payload(after), at=at)
        try:
            return save(self.collection, team, changes, [event], session)
        except DuplicateKeyError:
            raise TeamExists(field="name") from None
