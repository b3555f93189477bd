"""The hour rule ``identity_required`` as published by the hours service, and whose hours wait.

Someone without an ID number is credited once a coordinator has put her on the office's list, unless
the host organisation requires an ID first.
"""

from collections.abc import Mapping
from typing import Any, Literal, TypedDict

from shared.replicas.replica import TypedReplica
from shared.storage.mongo import Db

COLLECTION = "identity_rule"
RULE_ID = "identity_required"

HoldReason = Literal["unconfirmed", "identity_required", "own_witness", "own_approval"]


class RuleState(TypedDict):
    """The rule's values on the current day."""

    default: bool
    organisations: dict[str, bool]  # only those that set a value of their own


UNSET = RuleState(default=False, organisations={})


class IdentityRule(TypedReplica[RuleState]):
    """The one document that holds the last published state."""

    def __init__(self, database: Db) -> None:
        super().__init__(database, COLLECTION, "rule_id", ("default", "organisations"))

    def state(self) -> RuleState:
        stored = self.get(RULE_ID) or UNSET
        return RuleState(default=stored["default"], organisations=stored["organisations"])


def is_required(state: RuleState, path: str) -> bool:
    """Return the value of the nearest organisation on the path that sets one, or the default."""
    values = state["organisations"]
    own = (values[key] for key in reversed(path.split("/")) if key in values)
    return next(own, state["default"])


def hold_reason(person: Mapping[str, Any], *, is_id_required: bool) -> HoldReason | None:
    """Return why a volunteer's hours are held, given her replica, or None if they are credited."""
    if person.get("identified", True):
        return None
    if is_id_required:
        return "identity_required"
    return None if person.get("listed") else "unconfirmed"
