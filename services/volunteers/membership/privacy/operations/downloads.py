"""Collect a copy of a person's data (Personal Information Protection Law, article 45).

Each service answers the request with an event. Its part is encrypted with the request's public key;
the private key stays in the stored ``DataRequest``.
"""

import re
from datetime import timedelta
from typing import Any

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.core.accounts.operations.phone_owners import require_owner
from services.volunteers.core.people.domain import erasure
from services.volunteers.core.people.domain.erasure import AccountDeleted
from services.volunteers.core.people.store.text_filter import load_text_filter
from services.volunteers.membership.privacy.store import DataRequest, with_duplicates
from shared.contracts.catalogue import SERVICES
from shared.contracts.volunteer_background import BACKGROUND_NAMES
from shared.contracts.volunteers_privacy import DownloadRequested
from shared.ids import command_id
from shared.people.text_cleaner import list_office_ids, list_texts, rewrite_texts
from shared.privacy import download
from shared.privacy.download import Section
from shared.security.auth import Identity, NotVouched
from shared.storage.outbox import outbox_entry
from shared.storage.repeats import is_retry
from shared.time.clock import system_clock

RETENTION = timedelta(days=7)
_PROFILES = "volunteers.people"
# Replicas keep the values under ``background``, and a merge repeats them under ``inherited``.
_BACKGROUND_KEYS = {*BACKGROUND_NAMES, "background", "inherited"}
_ID_OR_HASH = re.compile(r"[!-~]*[0-9a-f]{24}[!-~]*")  # also within a path or a key


def request_download(*, actor: Identity, context: Context) -> DataRequest:
    """Ask every service for the caller's data, replacing an earlier copy. Raises TooManyTries."""
    require_owner(actor, context)
    store = context.store
    at = context.clock()
    volunteer_id = actor.volunteer_id
    request_id = command_id()
    store.throttles.count("data download", volunteer_id, at=at)

    def work(session: ClientSession) -> DataRequest:
        person = store.people.get(volunteer_id, session)
        if person.get("closed") == "erased":
            raise AccountDeleted()
        if is_retry(person) and (
            stored := store.data_requests.find(volunteer_id, "download", session)
        ):
            return stored
        records = with_duplicates(store.people, person, session)
        request: DataRequest = {
            "_id": request_id,
            "kind": "download",
            "record_ids": [record["_id"] for record in records],
            "by": volunteer_id,
            "at": at,
            "private_key": download.new_private_key(),
            # MongoDB deletes the request then. It goes by the machine's clock, not the context's.
            "gone_at": system_clock() + RETENTION,
            "replies": {},
            "completed_at": None,
        }
        data = {
            "request_id": request_id,
            "volunteer_id": volunteer_id,
            "record_ids": request["record_ids"],
            "public_key": download.public_key_of(request["private_key"]),
        }
        event = outbox_entry(DownloadRequested, volunteer_id, data, at=at)
        store.people.append_event(volunteer_id, event, session)
        store.data_requests.add(request, session)
        return request

    return store.transaction(work)


def own_sections(actor: Identity, context: Context) -> list[Section]:
    """Return the caller's finished download. Raises NoDownload, NotVouched."""
    require_owner(actor, context)
    # Staff helped to set the password or phone, so the caller may not be the owner.
    if actor.provisional:
        raise NotVouched
    request = context.store.data_requests.find(actor.volunteer_id, "download")
    if not request or not request["completed_at"] or request["by"] != actor.volunteer_id:
        raise erasure.NoDownload()
    contents = (request["replies"][service]["content"] for service in SERVICES)
    key = request["private_key"]
    sections = [section for content in contents for section in download.decrypt(content, key)]
    if actor.limited:  # a relative may hold her phone
        sections = _without_background(sections)
    return _hide_others(sections, actor, context)


def _without_background(value: Any) -> Any:
    """Return a copy without her workplace and the rest, in whichever record they are."""
    if isinstance(value, list):
        return [_without_background(item) for item in value]
    if isinstance(value, dict):
        return {
            key: _without_background(item)
            for key, item in value.items()
            if key not in _BACKGROUND_KEYS
        }
    return value


def _hide_others(sections: list[Section], actor: Identity, context: Context) -> list[Section]:
    """Filter what staff typed into her records, such as an activity's title, as her pages do.

    Her profile stays whole, and so does a value that is just her or her child's name or phone.
    Longer texts do not spare these, because anybody can register under another woman's name.
    """
    people = context.store.people
    person = people.get(actor.volunteer_id)
    family = [person, *people.find_many(people.find_child_ids(person), "name", "phone")]
    own = {value for member in family for value in (member["name"], member.get("phone"))}
    values = list_texts(sections, ["records"]) - own
    texts = {text for text in values if not _ID_OR_HASH.fullmatch(text)}
    left_off = context.store.left_off_names.load()
    office_ids = list_office_ids(sections)
    clean = load_text_filter(texts, office_ids, context.today, people, left_off).for_participants
    cleaned = {text: clean(text) for text in texts}
    return [
        section
        if section["name"] == _PROFILES
        else rewrite_texts(section, lambda text: cleaned.get(text, text), ["records"])
        for section in sections
    ]
