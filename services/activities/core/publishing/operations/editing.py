"""Edit an activity, or undo its last edit or cancellation.

Once an activity is published, edits must respect existing sign-ups.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.programme.domain import lifecycle, natures, series_edits, validation
from services.activities.core.programme.domain.courses import lessons
from services.activities.core.programme.domain.records import (
    Activity,
    ActivityChanges,
    select_fields,
)
from services.activities.core.programme.operations import get_activity_in_scope
from services.activities.core.programme.store.search import title_search_keys
from services.activities.core.programme.store.writer import Announcement
from services.activities.core.publishing.domain import edit_rules
from services.activities.core.publishing.operations.drafts import (
    as_point,
    check_references,
    organisation_path,
    with_venue_details,
)
from services.activities.core.publishing.operations.organisation_closure import (
    check_organisation_open,
)
from services.activities.core.sign_ups.domain import rules
from services.activities.store import Store
from shared.contracts.activity_fields import DETAIL_FIELDS, FIELDS_BY_NAME
from shared.ids import new_id
from shared.refusal import Changed
from shared.security.auth import Identity
from shared.storage.repeats import is_retry


@dataclass(frozen=True, slots=True)
class ChangeActivity:
    """An edit: the ``fields`` to change and the expected ``revision``, for optimistic locking."""

    activity_id: str
    revision: int
    fields: Mapping[str, Any]
    by: Identity


def change_activity(message: ChangeActivity, *, context: Context) -> Activity:
    """Save the edit and return the activity. An event handler then updates the sign-ups.

    Raises Changed, NoSuchActivity, OutOfScope, WrongStatus and validation errors.
    """
    return context.store.transaction(lambda session: apply_change(message, context, session))


def apply_change(
    message: ChangeActivity, context: Context, session: ClientSession, *, whole_series: bool = False
) -> Activity:
    """Change an activity in an open transaction. Refusals are raised before any write.

    ``whole_series`` says that the caller also edits the other weeks of a weekly series. Without it,
    the edited values become this week's ``exceptions``, which later edits of the series skip.
    """
    now = context.clock()
    settings = context.settings
    old = get_activity_in_scope(message.activity_id, message.by, context.store, session)
    if is_retry(old):
        return old
    new = validate_edit(old, message, context)
    if "exceptions" in old:
        new["exceptions"] = series_edits.exceptions_after(old, new, whole_series=whole_series)
    if old["status"] == "draft":
        changes = _changed_fields(old, new)
        announcement = None
    else:
        changes, announcement = _apply_published_edit(old, new, context.store, now, session)
    if not changes:
        return old
    if old["status"] == "published":
        changes |= lifecycle.undo_snapshot(old, changes, now, settings.take_back_minutes)
    if whole_series:  # a retry of the command needs the old values to edit the later weeks
        edited = changes.keys() & old.keys() & {*FIELDS_BY_NAME, "starts_at"}
        changes["before_series_edit"] = select_fields(old, edited)
    return context.store.activities.apply(old, changes, now, announcement, session)


def validate_edit(old: Activity, message: ChangeActivity, context: Context) -> Activity:
    """Return the activity as it would be saved. Raises Changed, WrongStatus and field refusals."""
    if old["revision"] != message.revision:
        raise Changed()
    lifecycle.check_status(old, "draft", "published")
    new = merge_edit(old, message, context.store)
    new |= edit_rules.move_sign_up_window(old, new, context.clock())
    check_organisation_open(new, context)
    validation.validate_activity(
        new, context.settings.longest_shift_hours, context.settings.location_people
    )
    return new


def merge_edit(old: Activity, message: ChangeActivity, store: Store) -> Activity:
    """Return ``old`` with the edit applied, checking any records that it refers to."""
    fields = with_venue_details(message.fields, old, store)
    # Leaving a field blank does not change an activity that predates the field.
    for field in (FIELDS_BY_NAME["co_hosts"], *DETAIL_FIELDS):
        if field.name not in old and fields.get(field.name) == field.blank:
            fields.pop(field.name, None)
    if "point" in fields:
        fields["point"] = as_point(fields["point"])
    if fields.get("organisation_id", old["organisation_id"]) != old["organisation_id"]:
        path = organisation_path(fields["organisation_id"], message.by, store)
        message.by.must_reach("organiser", path)
        fields |= {"organisation_path": path, "handed_over_from": None}
    if "title" in fields:
        fields["search"] = title_search_keys(fields["title"])
    new = edit_rules.merge(old, fields, new_id)
    if "nature" in fields or lessons(new):
        new["nature"] = natures.decide_nature(new, fields.get("nature"))
    if {"person_in_charge_id", "team_ids", "belongs_to", "place_id"} & set(fields):
        check_references(new, message.by, store, before=old)
    return new


def _apply_published_edit(
    old: Activity, new: Activity, store: Store, now: datetime, session: ClientSession
) -> tuple[ActivityChanges, Announcement | None]:
    """Update a published activity's capacity counters; return the changes and announcement."""
    counters = store.places.get_for_activity(old["_id"], session)
    names = edit_rules.check_change(old, new, counters, now)
    changes = _changed_fields(old, new)
    if not changes:
        return {}, None
    store.places.set_places(new, old["revision"] + 1, session)
    store.places.remove(edit_rules.removed_counter_ids(new, counters), session)
    return changes, Announcement.of_changes(*names)


def _changed_fields(old: Activity, new: Activity) -> ActivityChanges:
    return select_fields(new, (name for name, value in new.items() if old.get(name) != value))


@dataclass(frozen=True, slots=True)
class UndoLastEdit:
    activity_id: str
    by: Identity


def undo_last_edit(message: UndoLastEdit, *, context: Context) -> Activity:
    """Restore and return the activity.

    Places are reserved immediately; an event handler then restores the sign-ups. Raises
    NothingToTakeBack if no edit can be undone, ShiftInUse or PlacesTaken if the earlier shifts
    cannot hold the current sign-ups, Changed on a concurrent edit, and NoSuchActivity, OutOfScope.
    """

    def work(session: ClientSession) -> Activity:
        now = context.clock()
        activity = get_activity_in_scope(message.activity_id, message.by, context.store, session)
        if is_retry(activity):
            return activity
        before = lifecycle.fields_before(activity, now, context.settings.take_back_minutes)
        counters = context.store.places.get_for_activity(activity["_id"], session)
        booked_shift_ids = {
            counter["shift_id"]
            for counter in counters.values()
            if rules.count_active_sign_ups(counter)
        }
        fields = lifecycle.cancel_added_shifts(before, activity, booked_shift_ids, now)
        changes: ActivityChanges = {**fields, "before": None, "undone_by": message.by.volunteer_id}
        restored: Activity = {**activity, **changes}
        check_organisation_open(restored, context)
        edit_rules.check_places(restored, counters)
        names = [name for name in ("status", *FIELDS_BY_NAME) if name in fields]
        announcement = Announcement.of_changes(*names)
        restored = context.store.activities.apply(activity, changes, now, announcement, session)
        context.store.places.set_places(restored, restored["revision"], session)
        context.store.places.remove(edit_rules.removed_counter_ids(restored, counters), session)
        context.store.sign_up_sync.recount([restored], session)
        return restored

    return context.store.transaction(work)
