"""Leave a name off shared lists, or end that.

A merged volunteer is left off if any of her profiles is. A choice is saved on all of them, because
nobody can tell whose it was if the merge is undone.
"""

from collections.abc import Mapping, Sequence
from datetime import datetime
from functools import partial
from typing import Any

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.core.people.domain.erasure import AccountDeleted
from services.volunteers.core.people.domain.known import is_own_choice
from services.volunteers.core.people.domain.payloads import event_payload
from services.volunteers.core.people.operations import get_holder
from services.volunteers.core.records.domain.types import NameChoice, Volunteer
from services.volunteers.store import Store
from shared.contracts.volunteers import NameRestored
from shared.security.auth import Identity
from shared.storage.outbox import outbox_entry
from shared.storage.repeats import is_retry


def has_name_left_off(
    person: Volunteer, store: Store, session: ClientSession | None = None
) -> bool:
    return any(map(_is_chosen, _list_profiles(person, store, session)))


def open_choice(volunteer_id: str, *, actor: Identity, context: Context) -> Volunteer:
    """Load a profile for its choice, and log that. Raises UnknownVolunteer, OutOfScope."""
    person = _get_authorised(volunteer_id, actor, context.store, None)
    context.store.accesses.record(actor.volunteer_id, [person["_id"]], "details", context.clock())
    return person


def choose(volunteer_id: str, *, is_left_off: bool, actor: Identity, context: Context) -> None:
    """Save her own or a coordinator's choice.

    Raises as ``open_choice``, and AccountDeleted.
    """

    def work(session: ClientSession) -> None:
        person = _get_authorised(volunteer_id, actor, context.store, session)
        if person.get("closed") == "erased":
            raise AccountDeleted()
        if is_retry(person):
            return
        if not is_left_off and has_name_left_off(person, context.store, session):
            actor.require_password_sign_in()  # whoever holds her phone could also read the message
        save_choice(person, is_left_off, actor.volunteer_id, context, session)

    context.store.transaction(work)


def save_choice(
    person: Volunteer, is_left_off: bool, by: str, context: Context, session: ClientSession
) -> None:
    """Save an authorised choice on each profile that differs. Staff also confirm her own."""
    for profile in _list_profiles(person, context.store, session):
        is_confirmation = is_own_choice(profile) and by != profile["_id"]
        if is_confirmation or _is_chosen(profile) != is_left_off:
            choice = _build_next(profile, is_left_off, by, context.clock())
            _save(profile["_id"], choice, context, session)


def accept_sheet_choices(requests: Sequence[Mapping[str, Any]], *, context: Context) -> None:
    """Save the choices that were made on duty sheets, unless a later one is stored."""
    for request in requests:
        context.store.transaction(partial(_accept, request, context))


def restore_ended(
    profile_ids: Sequence[str], since: datetime, by: str, context: Context, session: ClientSession
) -> None:
    """Leave off again whoever was named during a merge, since another woman may have decided it."""
    for key in profile_ids:
        profile = context.store.people.get(key, session)
        choice = profile.get("name_choice")
        if choice and not choice["is_left_off"] and choice["at"] >= since:
            _save(key, _build_next(profile, True, by, context.clock()), context, session)


def _accept(request: Mapping[str, Any], context: Context, session: ClientSession) -> None:
    person = context.store.people.get(request["volunteer_id"], session)
    is_later = (request["revision"], request["is_left_off"]) > (
        _get_revision(person),
        _is_chosen(person),
    )
    if is_later and person.get("closed") != "erased":
        choice = NameChoice(
            is_left_off=request["is_left_off"],
            revision=request["revision"],
            by=request["by"],
            at=context.clock(),
        )
        _save(person["_id"], choice, context, session)


def _save(profile_id: str, choice: NameChoice, context: Context, session: ClientSession) -> None:
    """Write one profile's choice, and tell its owner if she is no longer left off."""
    store = context.store
    at = choice["at"]
    profile = store.people.get(profile_id, session)
    saved = store.people.change(
        profile, {"name_choice": choice}, told="details", at=at, session=session
    )
    store.left_off_names.keep_choices([event_payload(saved)], session)
    if choice["by"]:
        store.accesses.record(choice["by"], [profile_id], "change", at, session)
    if _is_chosen(profile) and not has_name_left_off(saved, store, session):
        holder_id = saved.get("merged_into") or profile_id
        event = outbox_entry(NameRestored, holder_id, {"volunteer_id": holder_id}, at=at)
        store.people.append_event(holder_id, event, session)


def _get_authorised(
    volunteer_id: str, actor: Identity, store: Store, session: ClientSession | None
) -> Volunteer:
    """Return the profile, or the one that it is merged into."""
    person = get_holder(store.people.get(volunteer_id, session), store, session)
    if actor.volunteer_id != person["_id"]:
        actor.must_reach("coordinator", person["organisation_path"])
    return person


def _list_profiles(
    person: Volunteer, store: Store, session: ClientSession | None
) -> list[Volunteer]:
    holder = get_holder(person, store, session)
    return [holder, *(store.people.get(key, session) for key in holder.get("merged_ids", ()))]


def _build_next(profile: Volunteer, is_left_off: bool, by: str, at: datetime) -> NameChoice:
    return NameChoice(is_left_off=is_left_off, revision=_get_revision(profile) + 1, by=by, at=at)


def _get_revision(profile: Volunteer) -> int:
    return profile["name_choice"]["revision"] if "name_choice" in profile else 0


def _is_chosen(profile: Volunteer) -> bool:
    return "name_choice" in profile and profile["name_choice"]["is_left_off"]
