"""The people whose names are left off shared lists.

The volunteers service owns each person's choice, and her events carry it. A service keeps the
choice before it stores her name, so that nothing can show her in between.

Most services know only a person's present name, and none after her erasure. So the activities
service publishes for each of these people a *list* of the digests to hide. A digest confirms a name
that a text contains, so the digests are published and stored encrypted.

Each list is one document, whose id is her profile's. That document also holds her choice. If she
has more digests than fit, further lists have the ids "<her id>/1", "<her id>/2" and so on.

A name that may be a word is *scoped*: its digests say in which organisations and activities it
means her.
"""

import re
from collections import defaultdict
from collections.abc import Collection, Iterable, Set
from dataclasses import dataclass
from functools import cached_property, lru_cache
from hashlib import sha256
from operator import itemgetter
from typing import NotRequired, TypedDict, cast

from pymongo import UpdateOne
from pymongo.client_session import ClientSession

from shared.language.pinyin import list_pinyin_spellings
from shared.language.variants import list_variant_spellings
from shared.parsing.name_keys import fold_text
from shared.parsing.personal_numbers import find_possible_phones, to_digits
from shared.replicas.replica import State, TypedReplica
from shared.replicas.sealed_digests import Sealed, open_digests
from shared.security.common_keys import get_ring
from shared.security.keyring import KeyRing
from shared.storage import joint_reads
from shared.storage.mongo import Db
from shared.storage.read_cache import cacheable

COLLECTION = "left_off_names"
WHOLE_LIST_ID = "left_off_names"
"""The list of everybody that an upgrade finds. It counts until their own lists have arrived."""
_LIST_FIELDS = ("volunteer_ids", "sealed_digests", "replaced_by")
_HIDES_ANYTHING = {
    "$or": [
        {"choice.is_left_off": True},
        {"volunteer_ids.0": {"$exists": True}},
        {"sealed_digests.0": {"$exists": True}},
    ]
}
_HIDING_FIELDS = {"choice": 1, "volunteer_ids": 1, "sealed_digests": 1}
IN_FORCE = joint_reads.find(COLLECTION, _HIDES_ANYTHING, _HIDING_FIELDS)
"""The lists that hide anything, to read in one round trip with other records."""
_BATCH_SIZE = 10_000  # by default, the first reply ends after 101 documents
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
    _id: str
    choice: KeptChoice  # not published
    volunteer_ids: list[str]
    sealed_digests: list[Sealed]
    replaced_by: list[str]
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


class _DigestSet:
    """Digests of names, which are found in texts."""

    def __init__(self, digests: Set[str]) -> None:
        self._digests = digests
        self._prefixes = {digest.partition(":")[0] for digest in digests} - {_PHONE}

    def find_in(self, texts: Iterable[str]) -> set[str]:
        if not self._prefixes:
            return set()
        folded = _fold_all(texts)
        latin_runs = {run for text in folded for run in _LATIN_RUN.findall(text)}
        candidates: set[str] = set()
        for prefix in self._prefixes:
            length = int(prefix.removesuffix(_LATIN))
            searched = latin_runs if prefix.endswith(_LATIN) else folded
            for text in searched:
                starts = range(len(text) - length + 1)
                candidates.update(text[start : start + length] for start in starts)
        return {name for name in candidates if _digest(name) in self._digests}


@dataclass(frozen=True)
class LeftOff:
    """All lists, as they were read once."""

    ids: frozenset[str]
    name_digests: frozenset[str]
    erased_digests: frozenset[str]
    own_ids: frozenset[str] = frozenset()
    """Those who chose it themselves; see ``KnownPeople.is_unconfirmed``."""

    @cached_property
    def _digests(self) -> frozenset[str]:
        return self.name_digests | self.erased_digests

    @cached_property
    def _names(self) -> _DigestSet:
        return _DigestSet({entry for entry in self._digests if _SCOPE not in entry})

    @cached_property
    def _scopes(self) -> dict[str, set[str]]:
        """Return the ids of the organisations and activities, by the digest of a scoped name."""
        scopes = defaultdict(set)
        for entry in self._digests:
            digest, _, scope_id = entry.partition(_SCOPE)
            if scope_id:
                scopes[digest].add(scope_id)
        return dict(scopes)

    @cached_property
    def _scoped_names(self) -> _DigestSet:
        return _DigestSet(self._scopes.keys())

    def find_names(self, texts: Iterable[str]) -> set[str]:
        """Return the names with a digest that occur in the texts."""
        return self._names.find_in(texts)

    def find_scoped_names(self, texts: Iterable[str]) -> dict[str, set[str]]:
        """Return the names of ``digest_scoped_names`` that occur in the texts, with their ids."""
        names = self._scoped_names.find_in(texts)
        return {name: set(self._scopes[_digest(name)]) for name in names}

    def find_phones(self, texts: Iterable[str]) -> set[str]:
        """Return these people's present and earlier numbers that occur in the texts."""
        phones = find_possible_phones(texts) if self._digests else ()
        return {phone for phone in phones if _digest_phone(phone) in self._digests}

    def find_in_activity_texts(self, texts: Iterable[str]) -> set[str]:
        """Likewise for the texts that an erasure rewrites, without the short erased names.

        Nobody can put an erased name back on the lists, so 高山 would blank 高山村 for ever.
        """
        return {
            name
            for name in self.find_names(texts)
            if len(name) >= _MIN_ERASED_LENGTH or _digest(name) in self.name_digests
        }


@lru_cache(maxsize=8)
def _open_lists(
    ids: frozenset[str],
    own_ids: frozenset[str],
    contents: tuple[tuple[int | None, str], ...],
    ring: KeyRing,
) -> LeftOff:
    """Decrypt the lists. The cache does so once after each change, and not for every page."""
    stored = (Sealed(key_version=version, content=content) for version, content in contents)
    digests = open_digests(stored, ring).digests
    return LeftOff(ids, digests.present, digests.erased, own_ids)


def _list_ids(rows: Collection[LeftOffList]) -> frozenset[str]:
    chosen_ids = (row["_id"] for row in rows if "choice" in row and row["choice"]["is_left_off"])
    return frozenset(chosen_ids).union(*(row.get("volunteer_ids", ()) for row in rows))


def build_left_off(rows: Collection[LeftOffList]) -> LeftOff:
    """Combine the lists that ``IN_FORCE`` reads."""
    own_ids = frozenset(row["_id"] for row in rows if "is_own" in row.get("choice", ()))
    contents = tuple(
        (sealed["key_version"], sealed["content"])
        for row in rows
        for sealed in row.get("sealed_digests", ())
    )
    return _open_lists(_list_ids(rows), own_ids, contents, get_ring())


class LeftOffNames(TypedReplica[LeftOffList]):
    """The choices and the published lists."""

    def __init__(self, database: Db) -> None:
        super().__init__(database, COLLECTION, "list_id", _LIST_FIELDS)

    def keep(self, states: Iterable[State]) -> None:
        """Store published lists, which may be out of order."""
        super().keep(states)
        self._end_whole_list()

    def _end_whole_list(self) -> None:
        """Empty the list of everybody, once that uncovers nobody."""
        whole = self.get(WHOLE_LIST_ID)
        if whole is None or "replaced_by" not in whole:
            return
        arrived = {"_id": {"$in": whole["replaced_by"]}, "revision": {"$exists": True}}
        if self.rows.count_documents(arrived) == len(whole["replaced_by"]):
            emptied: LeftOffList = {"volunteer_ids": [], "sealed_digests": []}
            change = {"$set": emptied, "$unset": {"replaced_by": ""}}
            self.rows.update_one({"_id": WHOLE_LIST_ID}, change)

    def keep_choices(self, states: Iterable[State], session: ClientSession | None = None) -> None:
        """Store the choices in these states of volunteers, which may be out of order."""
        latest = {}
        for state in sorted(states, key=itemgetter("revision")):
            if choice := state.get("name_choice"):
                # MongoDB compares documents field by field, in this order.
                kept = KeptChoice(revision=choice["revision"], is_left_off=choice["is_left_off"])
                if choice.get("is_own"):
                    kept["is_own"] = True
                latest[state["volunteer_id"]] = kept
        writes = [
            UpdateOne({"_id": key}, {"$max": {"choice": kept}}, upsert=True)
            for key, kept in latest.items()
        ]
        if writes:
            self.rows.bulk_write(writes, session=session)

    def load(self) -> LeftOff:
        return build_left_off(self._list_in_force())

    @cacheable
    def ids(self) -> frozenset[str]:
        return _list_ids(self._list_in_force())

    def _list_in_force(self) -> list[LeftOffList]:
        """Return the documents that hide anything. The read cache keeps them until one changes."""
        rows = self.rows.find(_HIDES_ANYTHING, _HIDING_FIELDS, batch_size=_BATCH_SIZE)
        return cast("list[LeftOffList]", list(rows))
