"""Filters that a user has saved under a name, for rosters and the volunteer directory."""

from collections.abc import Mapping
from typing import TypedDict, cast

from pymongo import ASCENDING, IndexModel
from pymongo.collection import Collection

from shared.ids import id_from
from shared.refusal import Conflict
from shared.storage.mongo import Db

MAX_VIEWS = 30
INDEXES = [IndexModel([("owner", ASCENDING), ("name", ASCENDING)])]


class SavedView(TypedDict):
    _id: str
    owner: str  # the only user who can see it
    name: str
    words: dict[str, str]  # the filters as URL query parameters; parsed on each use


class TooManyViews(Conflict):
    zh = "最多保存{most}个常用查询，请先删除不用的。"
    en = "You can save up to {most} views. Delete one you no longer need."


class SavedViews:
    """A repository of saved views. Ids derive from ``namespace``, the owner and the name."""

    def __init__(self, database: Db, collection: str, namespace: str) -> None:
        self._rows = cast(Collection[SavedView], database[collection])
        self._namespace = namespace

    def list_for_owner(self, owner: str) -> list[SavedView]:
        """Return a user's saved views, sorted by name."""
        return list(self._rows.find({"owner": owner}).sort("name", ASCENDING))

    def save(self, owner: str, name: str, filters: Mapping[str, str]) -> SavedView:
        """Save the filters, replacing any view of the same name. Raises TooManyViews."""
        if self._rows.count_documents({"owner": owner, "name": {"$ne": name}}) >= MAX_VIEWS:
            raise TooManyViews(field="name", most=MAX_VIEWS)
        key = id_from(self._namespace, owner, name)
        view = SavedView(_id=key, owner=owner, name=name, words=dict(filters))
        self._rows.replace_one({"_id": key}, view, upsert=True)
        return view

    def delete(self, owner: str, view_id: str) -> None:
        """Delete one of the owner's views, if it exists."""
        self._rows.delete_one({"_id": view_id, "owner": owner})
