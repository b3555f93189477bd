"""The people whose names are left off shared lists.

The volunteers service owns each person's choice, and her events carry it. A service keeps the
choice before it stores her name, so that nothing can show her in between.

Most services know only a person's present name, and none after her erasure. So the activities
service publishes a list of these people with digests of the names to hide. A digest confirms a name
that a text contains, so the digests are published and stored encrypted.

A name that may be a word is *scoped*: its digests say in which organisations and activities it
means her.
"""

import re
from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Set
from dataclasses import dataclass
from hashlib import sha256
from operator import itemgetter
from typing import Any, NotRequired, TypedDict

from pymongo.client_session import ClientSession

from shared.language.pinyin import list_pinyin_spellings
from shared.language.variants import list_variant_spellings
from shared.parsing.name_keys import fold_text
from shared.parsing.personal_numbers import find_possible_phones, to_digits
from shared.replicas import sealed_digests
from shared.replicas.replica import State, TypedReplica
from shared.security.common_keys import get_ring
from shared.storage.mongo import Db

COLLECTION = "left_off_names"
LIST_ID = "left_off_names"
LIST_FIELDS = ("volunteer_ids", sealed_digests.FIELD, *sealed_digests.PLAIN_FIELDS)
_DIGEST_LENGTH = 16
_LATIN = "latin"
_PHONE = "phone"
_SCOPE = "@"
# Hundreds of mobile numbers share a digest this short, so trying them all does not find hers.
_PHONE_DIGEST_LENGTH = 6
_LATIN_RUN = re.compile("[!-~]+")
_MIN_PINYIN_LENGTH = 7  # a shorter spelling is often an English word: 李可 is "like"
_MIN_ERASED_LENGTH = 3


class KeptChoice(TypedDict):
    """The latest choice for one profile. The highest revision holds, and at a tie leaving off."""

    revision: int
    is_left_off: bool
    is_own: NotRequired[bool]  # she left it off herself, and no staff confirmed that


class LeftOffList(TypedDict, total=False):
    choices: dict[str, KeptChoice]  # by volunteer id; not part of the published list
    volunteer_ids: list[str]
    sealed_digests: list[sealed_digests.Sealed]
    revision: int


def _digest(folded: str) -> str:
    """Begin with the name's length and script, so that a search tries only those that occur."""
    script = _LATIN if folded.isascii() else ""
    return f"{len(folded)}{script}:{sha256(folded.encode()).hexdigest()[:_DIGEST_LENGTH]}"


def _fold_all(texts: Iterable[str]) -> set[str]:
    return {spelling for text in set(texts) for spelling in list_variant_spellings(fold_text(text))}


def digest_names(names: Iterable[str]) -> list[str]:
    written = _fold_all(names)
    return sorted({*map(_digest, written), *digest_pinyin(written)})


def digest_scoped_names(names: Iterable[str], scope_ids: Collection[str]) -> list[str]:
    """Digest names that mean her only in the texts of these organisations and activities."""
    return sorted(f"{_digest(name)}{_SCOPE}{key}" for name in _fold_all(names) for key in scope_ids)


def digest_pinyin(names: Iterable[str]) -> list[str]:
    pinyin = {
        spelling
        for name in names
        for spelling in list_pinyin_spellings(name)
        if len(spelling) >= _MIN_PINYIN_LENGTH
    }
    return sorted(map(_digest, pinyin))


def _digest_phone(digits: str) -> str:
    return f"{_PHONE}:{sha256(digits.encode()).hexdigest()[:_PHONE_DIGEST_LENGTH]}"


def digest_phones(phones: Iterable[str]) -> list[str]:
    return sorted(map(_digest_phone, to_digits(phones)))


def _find_digested(texts: Iterable[str], digests: Set[str]) -> set[str]:
    if not digests:
        return set()
    folded = _fold_all(texts)
    latin_runs = {run for text in folded for run in _LATIN_RUN.findall(text)}
    candidates: set[str] = set()
    for prefix in {digest.partition(":")[0] for digest in digests} - {_PHONE}:
        length = int(prefix.removesuffix(_LATIN))
        searched = latin_runs if prefix.endswith(_LATIN) else folded
        for text in searched:
            starts = range(len(text) - length + 1)
            candidates.update(text[start : start + length] for start in starts)
    return {name for name in candidates if _digest(name) in digests}


def list_ids(row: Mapping[str, Any]) -> frozenset[str]:
    """Return who is left off according to a stored list."""
    chosen_ids = {key for key, choice in row.get("choices", {}).items() if choice["is_left_off"]}
    return frozenset({*row.get("volunteer_ids", ()), *chosen_ids})


def list_own_ids(row: Mapping[str, Any]) -> frozenset[str]:
    return frozenset(key for key, choice in row.get("choices", {}).items() if choice.get("is_own"))


@dataclass(frozen=True, slots=True)
class LeftOff:
    """The list as it was read once."""

    ids: frozenset[str]
    name_digests: frozenset[str]
    erased_digests: frozenset[str]
    own_ids: frozenset[str] = frozenset()
    """Those who chose it themselves; see ``KnownPeople.is_unconfirmed``."""

    @classmethod
    def from_row(cls, row: Mapping[str, Any]) -> "LeftOff":
        digests = sealed_digests.open_digests(row, get_ring()).digests
        return cls(list_ids(row), digests.present, digests.erased, list_own_ids(row))

    def find_names(self, texts: Iterable[str]) -> set[str]:
        """Return the names with a digest that occur in the texts."""
        return _find_digested(texts, self.name_digests | self.erased_digests)

    def find_scoped_names(self, texts: Iterable[str]) -> dict[str, set[str]]:
        """Return the names of ``digest_scoped_names`` that occur in the texts, with their ids."""
        scopes = defaultdict(set)
        for entry in self.name_digests | self.erased_digests:
            digest, _, scope_id = entry.partition(_SCOPE)
            if scope_id:
                scopes[digest].add(scope_id)
        return {name: scopes[_digest(name)] for name in _find_digested(texts, scopes.keys())}

    def find_phones(self, texts: Iterable[str]) -> set[str]:
        """Return these people's present and earlier numbers that occur in the texts."""
        digests = self.name_digests | self.erased_digests
        phones = find_possible_phones(texts) if digests else ()
        return {phone for phone in phones if _digest_phone(phone) in digests}

    def find_in_activity_texts(self, texts: Iterable[str]) -> set[str]:
        """Likewise for the texts that an erasure rewrites, without the short erased names.

        Nobody can put an erased name back on the lists, so 高山 would blank 高山村 for ever.
        """
        return {
            name
            for name in self.find_names(texts)
            if len(name) >= _MIN_ERASED_LENGTH or _digest(name) in self.name_digests
        }


class LeftOffNames(TypedReplica[LeftOffList]):
    """The one document that holds the choices and the last published list."""

    def __init__(self, database: Db) -> None:
        super().__init__(database, COLLECTION, "list_id", LIST_FIELDS)

    def keep_choices(self, states: Iterable[State], session: ClientSession | None = None) -> None:
        """Store the choices in these states of volunteers, which may be out of order."""
        latest = {}
        for state in sorted(states, key=itemgetter("revision")):
            if choice := state.get("name_choice"):
                # MongoDB compares documents field by field, in this order.
                kept = KeptChoice(revision=choice["revision"], is_left_off=choice["is_left_off"])
                if choice.get("is_own"):
                    kept["is_own"] = True
                latest[f"choices.{state['volunteer_id']}"] = kept
        if latest:
            update = {"$max": latest, "$setOnInsert": {"volunteer_ids": []}}
            self.rows.update_one({"_id": LIST_ID}, update, upsert=True, session=session)

    def load(self) -> LeftOff:
        return LeftOff.from_row(self.get(LIST_ID) or {})

    def ids(self) -> frozenset[str]:
        return list_ids(self.get(LIST_ID) or {})
