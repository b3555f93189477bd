"""Replace an erased volunteer's names with "a volunteer" in the texts that may be shared.

Afterwards only a left-off name is known, by its digests. A name is not unique, however, and
the replacement cannot be undone. ``_ErasedPerson.is_meant_by`` decides which texts are about her.
``_ErasedSpelling`` does the same for each nickname or misspelling that an office has linked to her.
"""

import re
from collections.abc import Collection
from functools import partial
from typing import Any, cast

from services.activities.context import Context
from services.activities.core.news.domain import TEXT_FIELDS
from services.activities.core.programme.domain.records import Activity, ActivityChanges
from services.activities.core.programme.domain.typed_texts import (
    SIGN_UP_TEXTS,
    TEXT_HOLDERS,
    rewrite_texts,
)
from services.activities.core.programme.store.search import title_search_keys
from services.activities.core.programme.store.writer import Announcement
from services.activities.core.replicas.domain import is_distinctive, names_of, spelling_key
from services.activities.core.replicas.store.known_people import has_attended
from services.activities.core.replicas.store.left_off_digests import (
    digest_unconfirmed,
    list_activity_ids,
)
from services.activities.core.shared_texts.domain import (
    Spelling,
    means_owner,
)
from shared.people.known_people import build_erasure_censor
from shared.people.profiles import merged_profile_ids
from shared.people.shared_names import is_left_off, may_be_named
from shared.people.shared_text import name_pattern
from shared.privacy.erasure import LocalNames
from shared.privacy.redaction import Redactor
from shared.refusal import NotYet
from shared.replicas.left_off_names import digest_names, digest_scoped_names
from shared.storage.mongo import Document
from shared.time.births import age_of
from shared.time.dates import ADULT_AGE

_ACTIVITY_TEXTS = ("summary", "contact", *TEXT_HOLDERS)
_BULLETIN_TEXTS = ("headline", "contributor", "summaries", "captions")
# Other services follow only these; a draft has no events, and a cancellation is the last one.
_ANNOUNCED = ("published", "ended", "closed")


class _ErasedPerson:
    """The names of an erased volunteer, and the evidence that a text with one of them means her."""

    def __init__(self, names: Collection[str], request: Redactor, context: Context) -> None:
        store = context.store
        self._store = store
        self.names = names
        self.ids = set(request.record_ids)
        profiles = store.people.get_many(self.ids).values()
        self.name = re.compile("|".join(map(name_pattern, names)), re.IGNORECASE)
        others = store.typed_texts.list_similarly_named(self.name, self.ids)
        known_people = store.mentions.known_people
        namesakes = [person for person in others if self.name.fullmatch(person["name"])]
        self._namesakes = list(filter(known_people.includes, namesakes))
        self.unshared_names = set(names) - {person["name"] for person in self._namesakes}
        self.censor = known_people.build_censor((), others, names)
        self._paths = [profile["organisation_path"] for profile in profiles]

        kept = store.people.require(request.record_ids[0])
        left_off = store.left_off_names.load()
        self.left_off_ids = left_off.ids
        is_unconfirmed = known_people.is_unconfirmed(kept, names, left_off.own_ids)
        was_left_off = is_left_off(kept, left_off.ids) and not is_unconfirmed
        self.was_left_off = was_left_off
        self.was_unconfirmed = is_unconfirmed
        self.profile = kept
        self.named_in_ids: set[str] = set()
        """The activities of her organisations in whose texts ``is_meant_by`` met her name."""
        self._was_hidden_anywhere = was_left_off or age_of(kept, context.today).is_under(ADULT_AGE)
        # Anybody can register under any name and delete the account. That must not edit the news.
        self._is_known_to_office = (
            not request.own_records_only or was_left_off or has_attended(self.ids, store.database)
        )
        was_hidden = not may_be_named(kept, self.left_off_ids, context.today)
        self.leaves_titles = was_hidden and self._is_known_to_office

    def is_meant_by(self, activity_ids: Collection[str], path: str) -> bool:
        """Return whether her name means her in a text about these activities, written at ``path``.

        It does if she is connected with one of them, and otherwise does not if a namesake is. If
        neither is, a name that bulletins hid is replaced everywhere. Any other name is replaced in
        her own organisation and those above it, unless the text's office has a namesake. Only a
        namesake whom the office knows counts.
        """
        is_her_office = any(own.startswith(path) for own in self._paths)
        if is_her_office:
            self.named_in_ids.update(activity_ids)
        connected_ids = {
            link.volunteer_id for link in self._store.mentions.list_links(activity_ids)
        }
        if connected_ids & self.ids:
            return True
        has_namesake = any(connected_ids & merged_profile_ids(row) for row in self._namesakes)
        if has_namesake or not self._is_known_to_office:
            return False
        if self._was_hidden_anywhere:
            return True
        namesake_paths = (row["organisation_path"] for row in self._namesakes)
        return is_her_office and not any(other.startswith(path) for other in namesake_paths)


class _ErasedSpelling:
    """A spelling that was linked to her, and the evidence that a text with it means her.

    ``spellings`` are everybody's. Her *rivals* are the others who have this spelling or name.
    """

    def __init__(
        self, text: str, spellings: Collection[Spelling], person: _ErasedPerson, context: Context
    ) -> None:
        store = context.store
        self._store = store
        self._ids = person.ids
        self.name = re.compile(name_pattern(text), re.IGNORECASE)
        self.leaves_titles = person.leaves_titles

        similar = [row for row in spellings if self.name.search(row.text)]
        hers = [row for row in similar if row.volunteer_id in self._ids]
        self._hers = [row for row in hers if self.name.fullmatch(row.text)]
        others = [row for row in similar if row not in hers]
        others += [
            Spelling(row["name"], key, row["organisation_path"])
            for row in store.typed_texts.list_similarly_named(self.name, self._ids)
            if store.mentions.known_people.includes(row) or is_left_off(row, person.left_off_ids)
            for key in merged_profile_ids(row)
        ]
        self._rivals = [row for row in others if self.name.fullmatch(row.text)]
        # A longer name stays whole: bulletins could not hide 顾小燕 once it had lost its 小燕.
        longer = {*person.names, *(row.text for row in others if row not in self._rivals)}
        self.censor = build_erasure_censor([text], longer)
        self.is_hers_alone = is_distinctive(text) and not others

    def is_meant_by(self, activity_ids: Collection[str], path: str) -> bool:
        """Return whether the spelling means her in a text about these activities, at ``path``."""
        connected_ids = {
            link.volunteer_id for link in self._store.mentions.list_links(activity_ids)
        }
        if connected_ids & self._ids:  # one of her profiles stands for all
            connected_ids |= self._ids
        return any(means_owner(row, self._rivals, connected_ids, path) for row in self._hers)


_Erased = _ErasedPerson | _ErasedSpelling


def _remove_from(value: Any, person: _Erased) -> Any:
    """Return a text, or a list or dictionary of texts, without her names or her spelling."""
    if isinstance(value, dict):
        return {key: _remove_from(text, person) for key, text in value.items()}
    if isinstance(value, list):
        return [_remove_from(text, person) for text in value]
    return person.censor.hide_names(value)


def erase_names(request: Redactor, *, context: Context) -> LocalNames:
    """Rewrite the texts that name her, and return her names and spellings.

    Safe to rerun. Raises NotYet after a concurrent edit.
    """
    profiles = context.store.people.get_many(request.record_ids).values()
    names = {*request.names, *(name for profile in profiles for name in names_of(profile))}
    if not names:  # a request without names, such as a replayed one
        return LocalNames()
    person = _ErasedPerson(names, request, context)
    texts = context.store.typed_texts
    spellings = texts.list_spellings()
    name_keys = set(map(spelling_key, names))
    hers = {
        row.text for row in spellings if row.volunteer_id in person.ids and row.key not in name_keys
    }
    # 阳光黄小燕 goes before her name, which would break it up. 小燕姐 goes after her name, or it
    # would leave the surname of 黄小燕姐.
    before: list[_Erased] = []
    after: list[_Erased] = []
    nicknames = []
    for text in sorted(hers, key=len, reverse=True):
        spelling = _ErasedSpelling(text, spellings, person, context)
        group = before if person.name.search(text) else after
        group.append(spelling)
        if spelling.is_hers_alone:
            nicknames.append(text)
    for erased in (*before, person, *after):
        _erase_from_texts(erased, request, context)
    if person.was_left_off or person.was_unconfirmed:
        _keep_hidden(person, hers, context)
    activities = texts.list_recorded_activities(request.record_ids)
    revisions = {row["_id"]: row.get("summary_revision", 0) for row in activities}
    context.store.people.note_cleaned_summaries(request.record_ids, revisions)
    ambiguous = (names - person.unshared_names) | hers
    return LocalNames(person.unshared_names, ambiguous, nicknames)


def _keep_hidden(person: _ErasedPerson, spellings: Collection[str], context: Context) -> None:
    """Leave digests on her published lists, so that the texts that stay hide her as they did."""
    activity_ids = list_activity_ids(context.store.database, person.ids)
    digests = digest_names(filter(is_distinctive, spellings))
    digests += digest_scoped_names(spellings, activity_ids)
    if person.was_unconfirmed:
        activity_ids |= person.named_in_ids
        digests += digest_unconfirmed(person.names, person.profile, activity_ids)
    else:
        digests += digest_names(person.names)
    add_erased = context.store.left_off_names.add_erased
    context.store.transaction(partial(add_erased, person.ids, digests, context.clock()))


def _erase_from_texts(person: _Erased, request: Redactor, context: Context) -> None:
    texts = context.store.typed_texts
    # The copies go first, so that nobody is told that her role or the address has changed.
    if person.leaves_titles:
        _erase_from_sign_ups(person, context)
        _erase_from_duties(person, context)
    for row in texts.find_matching("activities", _ACTIVITY_TEXTS, person.name):
        if person.is_meant_by([row["_id"]], row["organisation_path"]):
            _erase_from_activity(cast(Activity, row), person, request, context)
    _erase_from_field("photos", "about", person, context)
    _erase_from_field("messages", "text", person, context)
    _erase_from_field("invitations", "note", person, context)
    _erase_from_bulletins(person, context)
    _erase_from_news(person, context)


def _erase_from_activity(
    activity: Activity, person: _Erased, request: Redactor, context: Context
) -> None:
    """Save the activity with an event, so that the work report's excerpt follows.

    An agreement keeps its version and an option its id, so acceptances and answers stay valid.
    """
    stored: dict[str, Any] = dict(activity)
    after = dict(stored)
    # The other texts are changed only if the public page would otherwise begin to show her name.
    if person.leaves_titles:
        after.update(rewrite_texts(activity, person.censor.hide_names, with_options=True))
        if stored.get("contact"):
            after["contact"] = _remove_from(stored["contact"], person)
    if stored.get("summary"):
        after["summary"] = _remove_from(stored["summary"], person)
    if after == stored:
        return
    # The event may reach a service that has finished its erasure, so it must not have her phone.
    if request.has_contact(str(stored)):
        fields = [name for name in _ACTIVITY_TEXTS if stored.get(name)]
        after = request.redact({name: after[name] for name in fields})
    changes = {name: value for name, value in after.items() if value != stored[name]}
    announcement = Announcement.of_changes(*changes) if activity["status"] in _ANNOUNCED else None
    if "title" in changes:
        changes["search"] = title_search_keys(changes["title"])
    if "summary" in changes:
        changes["summary_revision"] = activity["revision"] + 1
    save = context.store.activities.save
    if not save(activity, cast(ActivityChanges, changes), context.clock(), announcement):
        raise NotYet


def _erase_from_duties(person: _Erased, context: Context) -> None:
    """Rewrite the settings from which a standing duty's further days are created."""
    texts = context.store.typed_texts
    hide = person.censor.hide_names
    fields = [*TEXT_HOLDERS, "contact", "earlier", "closures"]
    for duty in texts.find_matching("duties", fields, person.name):
        if not person.is_meant_by(texts.list_day_ids(duty["_id"]), duty["organisation_path"]):
            continue
        after: Document = dict(rewrite_texts(cast(Activity, duty), hide))
        if duty.get("contact"):
            after["contact"] = hide(duty["contact"])
        after["earlier"] = [
            period | {"settings": rewrite_texts(period["settings"], hide)}
            for period in duty.get("earlier", ())
        ]
        after["closures"] = [
            closure | {"reason": hide(closure["reason"])} for closure in duty.get("closures", ())
        ]
        changes = {name: after[name] for name in duty if after[name] != duty[name]}
        texts.rewrite("duties", duty, changes)


def _erase_from_sign_ups(person: _Erased, context: Context) -> None:
    """Rewrite the sign-ups' copies of their activities' texts, also on those that have ended."""
    texts = context.store.typed_texts
    is_meant: dict[str, bool] = {}
    for row in texts.find_matching("sign_ups", [*SIGN_UP_TEXTS, "answers"], person.name):
        activity_id = row["activity_id"]
        if activity_id not in is_meant:
            is_meant[activity_id] = person.is_meant_by([activity_id], row["organisation_path"])
        if not is_meant[activity_id]:
            continue
        changes = _rewrite_copies(row, person)
        if row.get("originals"):  # what the undo of a merge brings back
            changes["originals"] = [
                original | _rewrite_copies(original, person) for original in row["originals"]
            ]
        title = changes["activity_title"]
        context.store.people.retitle_busy_time(row["volunteer_id"], row["_id"], title)
        texts.rewrite("sign_ups", row, changes)


def _rewrite_copies(row: Document, person: _Erased) -> Document:
    """Return a sign-up's copied texts. An answer repeats its question and the chosen option."""
    hide = person.censor.hide_names
    changes: Document = {name: hide(row[name]) for name in SIGN_UP_TEXTS if row.get(name)}
    if row.get("answers"):
        changes["answers"] = [
            answer | {"question": hide(answer["question"]), "answer": hide(answer["answer"])}
            for answer in row["answers"]
        ]
    return changes


def _erase_from_field(collection: str, field: str, person: _Erased, context: Context) -> None:
    """Rewrite one text of the documents that belong to an activity, such as a photo's caption."""
    texts = context.store.typed_texts
    for row in texts.find_matching(collection, [field], person.name):
        activity = context.store.activities.get(row["activity_id"])
        if activity and person.is_meant_by([activity["_id"]], activity["organisation_path"]):
            texts.rewrite(collection, row, {field: _remove_from(row[field], person)})


def _erase_from_bulletins(person: _Erased, context: Context) -> None:
    texts = context.store.typed_texts
    for bulletin in texts.find_matching("bulletins", ["choices"], person.name):
        if person.is_meant_by(bulletin["activity_ids"], bulletin["organisation_path"]):
            choices = bulletin["choices"]
            typed = {name: choices[name] for name in _BULLETIN_TEXTS if name in choices}
            texts.rewrite("bulletins", bulletin, {"choices": choices | _remove_from(typed, person)})


def _erase_from_news(person: _Erased, context: Context) -> None:
    texts = context.store.typed_texts
    for item in texts.find_matching("news", TEXT_FIELDS, person.name):
        if person.is_meant_by(item.get("activity_ids", []), item["organisation_path"]):
            texts.rewrite(
                "news", item, {name: _remove_from(item[name], person) for name in TEXT_FIELDS}
            )
