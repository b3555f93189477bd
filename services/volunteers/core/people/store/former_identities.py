"""Recognise a person who returns under a new account, so that safeguards follow the person.

A deleted account keeps keyed hashes of its ID document and of its name with its phone number. An
account whose ID document is replaced keeps the hash of the earlier one. The hashes never leave this
database: a matching account publishes only the earlier account's id.

The hashing key is a data key under IDENTITY_KEYS. A rotation re-encrypts it without changing it,
because the hashed details may no longer exist.
"""

from collections.abc import Callable, Iterable, Sequence
from typing import cast

from services.volunteers.core.organisations.store.queries import WITHOUT_OUTBOX
from services.volunteers.core.people.domain.documents import IdentityDocument
from services.volunteers.core.people.store.encryption import Vault
from services.volunteers.core.people.store.people import COLLECTION
from services.volunteers.core.records.domain.types import Volunteer
from shared.security.keyring import keyed_hash
from shared.storage.data_keys import DataKeys
from shared.storage.mongo import Db
from shared.storage.names import normalise_name
from shared.storage.read_cache import cacheable

UNHASHED = "unhashed"
"""Stands for the hashes of an account that was deleted without them, until a job adds them."""
_KEY = "people/former-identities"


class FormerIdentities:
    """The ``former_identities`` of the ``people`` collection."""

    def __init__(self, database: Db, vault: Vault, data_keys: DataKeys) -> None:
        self._people = database[COLLECTION]
        self._vault = vault
        self._data_keys = data_keys

    def after_deletion(self, person: Volunteer) -> list[str]:
        """Return the hashes that the account keeps once it is deleted."""
        return self._add_hashes(person, self._identifiers(person))

    def after_deletions(self, people: Sequence[Volunteer]) -> dict[str, list[str]]:
        """Return ``after_deletion`` of several new records by id, reading the key once."""
        key = self._data_keys.get_or_create(_KEY)
        return {
            person["_id"]: sorted(keyed_hash(key, text) for text in self._identifiers(person))
            for person in people
        }

    def after_replacing_document(self, person: Volunteer) -> list[str]:
        """Return the hashes that the account keeps once it has another ID document."""
        return self._add_hashes(person, [self._document_key(person)])

    def with_former_accounts(self, people: Sequence[Volunteer]) -> list[Volunteer]:
        """Return the records with ``former_account_ids`` extended, without saving them.

        An account is added if its stored hashes include the record's present ID document, or its
        name with its phone. Two queries serve all the records.
        """
        key = self._data_keys.get_many([_KEY]).get(_KEY)
        if key is None:
            return [*people]
        hashes = [{keyed_hash(key, text) for text in self._identifiers(row)} for row in people]
        query = {"former_identities": {"$in": [*set().union(*hashes)]}}
        matches = self._people.find(query, ["former_identities"]).to_list()
        return [
            link_accounts(
                person,
                (row["_id"] for row in matches if own.intersection(row["former_identities"])),
            )
            for person, own in zip(people, hashes, strict=True)
        ]

    def with_documents(self, person: Volunteer, documents: Iterable[IdentityDocument]) -> list[str]:
        """Return the account's hashes plus those of other documents that identified its owner."""
        return self._add_hashes(person, [document.key() for document in documents])

    def load_finder(self) -> Callable[[str], Volunteer | None]:
        """Load all hashes, and return a function that finds an identifier's former account.

        The identifier is a document's ``key()`` or a ``contact_identifier``. The account has only
        ``_id``, ``closed`` and its hashes; if several match, a deleted one wins. People whom the
        undo of an import removed are left out, since a file may add them again.
        """
        key = self._data_keys.get_many([_KEY]).get(_KEY)
        query = {"former_identities": {"$exists": True}, "undone": {"$ne": True}}
        rows = self._people.find(query, ["former_identities", "closed"])
        holders = {
            digest: cast(Volunteer, row)
            for row in sorted(rows, key=lambda row: row.get("closed") == "erased")
            for digest in row["former_identities"]
        }
        return lambda text: holders.get(keyed_hash(key, text)) if key and holders else None

    def list_unhashed(self) -> list[Volunteer]:
        rows = self._people.find({"former_identities": UNHASHED}, WITHOUT_OUTBOX)
        return cast(list[Volunteer], rows.to_list())

    def add_documents(self, person: Volunteer, documents: Iterable[IdentityDocument]) -> None:
        """Store the hashes of an unhashed account, which stays listed until ``record_hashed``."""
        hashes = self.with_documents(person, documents)
        self._people.update_one(
            {"_id": person["_id"]}, {"$addToSet": {"former_identities": {"$each": hashes}}}
        )

    def record_hashed(self, person: Volunteer) -> None:
        self._people.update_one({"_id": person["_id"]}, {"$pull": {"former_identities": UNHASHED}})

    @cacheable
    def _load_key(self) -> bytes:
        return self._data_keys.get_many([_KEY]).get(_KEY) or self._data_keys.get_or_create(_KEY)

    def _add_hashes(self, person: Volunteer, identifiers: Iterable[str]) -> list[str]:
        key = self._load_key()
        new = (keyed_hash(key, text) for text in identifiers)
        return sorted({*person.get("former_identities", ()), *new})

    def _identifiers(self, person: Volunteer) -> list[str]:
        contact = [contact_identifier(person["name"], person["phone"])] if person["phone"] else []
        return [self._document_key(person), *contact]

    def _document_key(self, person: Volunteer) -> str:
        return self._vault.decrypt(person["identity"], person["_id"]).key()


def contact_identifier(name: str, phone: str) -> str:
    return f"contact|{normalise_name(name)}|{phone}"


def link_accounts(person: Volunteer, account_ids: Iterable[str]) -> Volunteer:
    """Return the record with these among its former accounts."""
    ids = sorted({*person.get("former_account_ids", ()), *account_ids} - {person["_id"]})
    return {**person, "former_account_ids": ids} if ids else person
