"""Encrypt the values of confidential cases and compute their blind indexes.

Each case has its own data key, so destroying the key erases that case and nothing else. Rotating
CASE_KEYS re-encrypts only the data keys.
"""

import unicodedata
from collections.abc import Iterable
from datetime import UTC
from functools import cached_property
from typing import Any

import bson
import orjson
from pymongo.client_session import ClientSession

from shared.cases.context import CaseContext, Record
from shared.cases.refusals import CaseLocked, EncryptionNotConfigured
from shared.security import keyring
from shared.storage.data_keys import DataKeys
from shared.storage.mongo import Document

_INDEX_KEY = "cases/blind-index"
_BSON_OPTIONS: bson.CodecOptions[Any] = bson.CodecOptions(tz_aware=True, tzinfo=UTC)


class CaseCipher:
    """The keys of one collection, cached for one operation. Raises EncryptionNotConfigured.

    A ciphertext is bound to its case and to a ``purpose``, and fails to decrypt anywhere else.
    """

    def __init__(
        self, collection: str, context: CaseContext, session: ClientSession | None
    ) -> None:
        self._collection = collection
        self._context = context
        self._session = session
        self._keys: dict[str, bytes] = {}

    def create_key(self, case_id: str) -> None:
        name = self._name(case_id)
        self._keys[name] = self._data_keys.get_or_create(name, self._session)

    def destroy_key(self, case_id: str) -> None:
        self._data_keys.destroy(self._name(case_id), self._session)

    def load_keys(self, case_ids: Iterable[str]) -> None:
        """Load the keys of several cases in one query."""
        if names := {*map(self._name, case_ids)} - self._keys.keys():
            self._keys |= self._data_keys.get_many(names, self._session)

    def encrypt(self, case_id: str, purpose: str, values: Record) -> bytes:
        label = f"{self._name(case_id)}/{purpose}"
        return keyring.encrypt(self._key(case_id), bson.encode(values), label)

    def decrypt(self, case_id: str, purpose: str, data: bytes) -> Document:
        label = f"{self._name(case_id)}/{purpose}"
        return dict(bson.decode(keyring.decrypt(self._key(case_id), data, label), _BSON_OPTIONS))

    def blind_hash(self, index: str, text: str) -> str:
        """Hash text for an index, ignoring case, character width and spaces."""
        normalised = "".join(unicodedata.normalize("NFKC", text).casefold().split())
        return self.fingerprint("index", index, normalised)

    def fingerprint(self, *parts: object) -> str:
        """Return a keyed hash, against which guesses cannot be tested without CASE_KEYS."""
        text = orjson.dumps(parts, repr, orjson.OPT_SORT_KEYS).decode()
        return keyring.keyed_hash(self._index_key, text)

    @cached_property
    def _index_key(self) -> bytes:
        # Outside the transaction, so that concurrent writes do not conflict on this one document.
        stored = self._data_keys.get_many([_INDEX_KEY])
        return stored.get(_INDEX_KEY) or self._data_keys.get_or_create(_INDEX_KEY)

    @property
    def _data_keys(self) -> DataKeys:
        data_keys: DataKeys | None = getattr(self._context.store, "data_keys", None)
        if data_keys is None or not data_keys.available:
            raise EncryptionNotConfigured
        return data_keys

    def _key(self, case_id: str) -> bytes:
        self.load_keys([case_id])
        if key := self._keys.get(self._name(case_id)):
            return key
        raise CaseLocked

    def _name(self, case_id: str) -> str:
        return f"cases/{self._collection}/{case_id}"
