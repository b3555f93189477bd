"""Replicate organisations and update the paths on their records when they move in the tree."""

from collections.abc import Mapping, Sequence
from typing import Any

from services.activities.store import Store


def replicate_organisations(states: Sequence[Mapping[str, Any]], *, store: Store) -> None:
    """Store the highest revision among OrganisationChanged payloads, which may be out of order.

    The replica is flagged ``moving`` until all its records are updated, so a redelivered event
    resumes an interrupted move.
    """
    newest = {state["organisation_id"]: state for state in sorted(states, key=_revision)}
    before = store.copies.organisations(newest)
    moving = {key for key, state in newest.items() if _needs_move(before.get(key), state)}
    store.copies.kept["organisations"].keep(
        {**state, "moving": True} if key in moving else state for key, state in newest.items()
    )
    for organisation_id, organisation in store.copies.organisations(moving).items():
        store.activities.move_organisation(organisation_id, organisation["path"])
        store.copies.move_organisation(organisation_id, organisation["path"])
        store.sign_up_sync.move_organisation(organisation_id, organisation["path"])
        store.copies.finish_move(organisation)


def _revision(state: Mapping[str, Any]) -> int:
    return int(state["revision"])


def _needs_move(old: Mapping[str, Any] | None, new: Mapping[str, Any]) -> bool:
    if old is None:
        return False
    return "moving" in old or (old["revision"] < new["revision"] and old["path"] != new["path"])
