"""Stop a predecessor's phone number from being given out with the work that she has passed on."""

from collections.abc import Mapping, Sequence
from functools import partial
from typing import Any, cast

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.programme.domain.records import Activity, ActivityChanges
from services.activities.core.programme.store.writer import Announcement
from shared.people.mentions import Person, is_mentioned, replace_contact
from shared.people.text_cleaner import rewrite_texts
from shared.storage.mongo import Document

_TEXT_FIELDS = ("description", "risks", "bring", "address")


def pass_on_activity(
    activity: Activity,
    predecessor: Person,
    successor: Person,
    context: Context,
    session: ClientSession,
) -> None:
    """Put the successor in charge, and in the texts that have the predecessor's number."""
    changes = cast(ActivityChanges, _rewrite(activity, _TEXT_FIELDS, predecessor, successor))
    if activity["person_in_charge_id"] != successor["_id"]:
        changes["person_in_charge_id"] = successor["_id"]
    if is_mentioned(activity.get("contact") or "", predecessor):
        changes["contact"] = None  # without one, the number of the person in charge is shown
    if not changes:
        return
    store = context.store
    announcement = Announcement.of_changes(*changes)
    saved = store.activities.apply(activity, changes, context.clock(), announcement, session)
    if saved["status"] == "published":  # conflicts with a concurrent sign-up
        store.places.set_places(saved, saved["revision"], session)


def pass_on_duties(
    predecessor: Person,
    successor: Person,
    paths: Sequence[str],
    context: Context,
    session: ClientSession,
) -> None:
    """Do the same for the days that these subtrees' duties get from now on."""
    duties = context.store.duties
    for duty in duties.list_in_charge(predecessor["_id"], paths, session):
        texts = _rewrite(duty, (*_TEXT_FIELDS, "earlier"), predecessor, successor)
        duties.hand_over(duty["_id"], successor["_id"], texts, session)


def _rewrite(
    record: Mapping[str, Any], fields: Sequence[str], predecessor: Person, successor: Person
) -> Document:
    """Return those of the fields that change."""
    replace = partial(replace_contact, person=predecessor, successor=successor)
    before = {name: record[name] for name in fields if name in record}
    after = rewrite_texts(before, replace, _TEXT_FIELDS)
    return {name: value for name, value in after.items() if value != before[name]}
