"""Edit an activity. Once it is published, edits must respect existing sign-ups."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.domain import (
    changing,
    drafting,
    facts,
    lifecycle,
    series_edits,
    taking_back,
)
from services.activities.operations.publishing.draft_activity import (
    as_point,
    at_place,
    check_known,
    organisation_path,
)
from services.activities.operations.publishing.follow_closures import check_organisation_open
from services.activities.operations.publishing.publish_activity import in_scope
from services.activities.store import Store
from services.activities.store.titles import searchable
from shared.auth import Identity
from shared.contracts.activities import ActivityChanged
from shared.contracts.activity_fields import BY_NAME
from shared.ids import new_id
from shared.refusal import Changed
from shared.storage.mongo import Document
from shared.storage.outbox import fact
from shared.storage.repeats import is_repeat

NOTHING: list[Document] = []


@dataclass(frozen=True, slots=True)
class ChangeActivity:
    """An edit: the ``fields`` to change and the expected ``revision``, for optimistic locking."""

    activity_id: str
    revision: int
    fields: Mapping[str, Any]
    by: Identity


def change_activity(message: ChangeActivity, *, context: Context) -> Document:
    """Save the edit and return the activity. An event handler then updates the sign-ups.

    Raises Changed, NoSuchActivity, OutOfScope, WrongStatus and validation errors.
    """
    return context.store.transaction(lambda session: apply_change(message, context, session))


def apply_change(
    message: ChangeActivity, context: Context, session: ClientSession, *, whole_series: bool = False
) -> Document:
    """Change an activity in an open transaction. Refusals are raised before any write."""
    now, settings = context.clock(), context.settings
    old = in_scope(message.activity_id, message.by, context.store, session)
    if is_repeat(old):
        return old
    new = checked_change(old, message, context)
    if "exceptions" in old:
        new["exceptions"] = series_edits.exceptions_after(old, new, whole_series=whole_series)
    if old["status"] == "draft":
        changes, events = _difference(old, new), NOTHING
    else:
        changes, events = _public_change(old, new, context.store, now, session)
    if not changes:
        return old
    if old["status"] == "published":
        changes |= taking_back.remember(old, changes, now, settings.take_back_minutes)
    if whole_series:
        edited = changes.keys() & old.keys() & {*BY_NAME, "starts_at"}
        changes["before_series_edit"] = {name: old[name] for name in edited}
    if not context.store.activities.save(old, changes, events, session):
        raise Changed()
    return {**old, **changes, "revision": old["revision"] + 1}


def checked_change(old: Document, message: ChangeActivity, context: Context) -> Document:
    """Return the activity as it would be saved. Raises Changed, WrongStatus and field refusals."""
    if old["revision"] != message.revision:
        raise Changed()
    lifecycle.check_status(old, "draft", "published")
    new = merged(old, message, context.store)
    new |= changing.window_follows(old, new, context.clock())
    check_organisation_open(new, context)
    drafting.check(new, context.settings.longest_shift_hours, context.settings.location_people)
    return new


def merged(old: Document, message: ChangeActivity, store: Store) -> Document:
    """Return ``old`` with the edit applied, checking any records that it refers to."""
    fields = at_place(message.fields, old, store)
    if "point" in fields:
        fields["point"] = as_point(fields["point"])
    if "organisation_id" in fields:
        path = organisation_path(fields["organisation_id"], message.by, store)
        message.by.must_reach("organiser", path)
        fields["organisation_path"] = path
    if "title" in fields:
        fields["search"] = searchable(fields["title"])
    if fields.get("person_in_charge_id", old["person_in_charge_id"]) != old["person_in_charge_id"]:
        fields["in_charge_gone"] = False
    new = changing.merge(old, fields, new_id)
    if {"person_in_charge_id", "team_ids", "belongs_to", "place_id"} & set(fields):
        check_known(new, message.by, store, before=old)
    return new


def _public_change(
    old: Document, new: Document, store: Store, now: datetime, session: ClientSession
) -> tuple[Document, list[Document]]:
    """Update a published activity's capacity counters; return the changes and events to save."""
    counters = store.places.of_activity(old["_id"], session)
    names = changing.check_change(old, new, counters, now)
    changes = _difference(old, new)
    if not changes:
        return {}, []
    new = {**new, "revision": old["revision"] + 1}
    store.places.set_places(new, new["revision"], session)
    store.places.remove(changing.removed(new, counters), session)
    data = facts.activity_data(new, changes=names)
    return changes, [fact(ActivityChanged, old["_id"], data, at=now)]


def _difference(old: Document, new: Document) -> Document:
    return {name: value for name, value in new.items() if old.get(name) != value}
