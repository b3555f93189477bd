"""Choose the branch that a page of local settings shows."""

from typing import NamedTuple

from flask import request

from shared.replicas.branches import Branch, get_administered, list_administered
from shared.storage.mongo import Db
from shared.web import current


class BranchChoice(NamedTuple):
    """The caller's branches. ``chosen`` is None if the top organisation has none."""

    branches: list[Branch]
    chosen: Branch | None


def choose_branch(database: Db) -> BranchChoice:
    """Read ``?organisation_id=``, which only a GET may leave out. Raises NotABranch, OutOfScope."""
    branches = list_administered(database, current())
    key = request.args.get("organisation_id", "")
    if key or request.method == "POST":
        return BranchChoice(branches, get_administered(database, key, current()))
    return BranchChoice(branches, branches[0] if branches else None)
