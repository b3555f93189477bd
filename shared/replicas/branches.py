"""Branches: the organisations directly under the top one, such as a city's counties.

A branch's own settings are stored under its id and apply to every path through it. So a move or a
merger rewrites none of them: a merged branch lies under its successor, and its settings are unused
until the merger is revoked. In the path "/city/county/town/", which holds ids, "county" is the
branch.
"""

from collections.abc import Iterable
from typing import NamedTuple

from shared.refusal import NotFound
from shared.security.auth import Identity, OutOfScope
from shared.storage.mongo import Db, Document
from shared.storage.subtrees import at_depth

_BRANCHES: Document = {**at_depth("path", 2), "merger": None, "successor_id": None}
_FIELDS = ("name", "level", "path")


class NotABranch(NotFound):
    zh = "这个组织不能单独设置。请选择最上级组织的直属下级，且不能是已被合并的。"
    en = "Only an unmerged organisation directly under the top one has local settings."


class Branch(NamedTuple):
    id: str
    name: str
    level: str
    path: str


def branch_id_of(path: str) -> str:
    """Return the id of the branch that contains ``path``, or "" for the top organisation."""
    ids = path.strip("/").split("/")
    return ids[1] if len(ids) > 1 else ""


def is_branch_path(path: str) -> bool:
    return path.strip("/").count("/") == 1


def common_branch_id(paths: Iterable[str]) -> str:
    """Return the id of the branch that contains all these paths, or "" if none does."""
    ids = set(map(branch_id_of, paths))
    return ids.pop() if len(ids) == 1 else ""


def viewer_branch_id(user: Identity) -> str:
    """Return the branch whose site a user sees: that of the user's roles, or else of the home."""
    paths = user.paths("organiser")
    return common_branch_id(paths) if paths else user.home_branch_id


def list_branches(database: Db) -> list[Branch]:
    return [*map(_read, database["organisations"].find(_BRANCHES, _FIELDS).sort("path"))]


def list_administered(database: Db, by: Identity) -> list[Branch]:
    """List the caller's branches. Raises OutOfScope for an administrator of lower levels only."""
    branches = [row for row in list_branches(database) if by.reaches("administrator", row.path)]
    if not branches and all(map(branch_id_of, by.paths("administrator"))):
        raise OutOfScope
    return branches


def get_administered(database: Db, branch_id: str, by: Identity) -> Branch:
    """Return a branch whose settings the caller may change. Raises NotABranch, OutOfScope."""
    row = database["organisations"].find_one({"_id": branch_id, **_BRANCHES}, _FIELDS)
    if row is None:
        raise NotABranch
    by.must_reach("administrator", row["path"])
    return _read(row)


def _read(row: Document) -> Branch:
    return Branch(row["_id"], row["name"], row["level"], row["path"])
