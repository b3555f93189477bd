"""Count records by key version, and re-encrypt them with the newest keys."""

from collections import Counter
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from deploy.verify.readers import Db, Document
from services.activities.core.replicas.store.left_off_names import PublishedLeftOffNames
from services.hours.benefits.certificates.operations.issuers import renew_signing_keys
from services.hours.store import Store as HoursStore
from services.notifications.settings import NotificationSettings
from services.notifications.store import Store as NotificationsStore
from services.notifications.webhooks.store import ENDPOINTS
from services.registers.store import Store as RegistersStore
from services.volunteers.core.accounts.operations.key_renewal import renew_identity_keys
from services.volunteers.settings import VolunteerSettings
from services.volunteers.store import Store as VolunteersStore
from shared.contracts.catalogue import SERVICES
from shared.imports import jobs
from shared.imports.store import reviews
from shared.replicas import left_off_names, sealed_digests
from shared.security.common_keys import derive_ring
from shared.settings import Keys
from shared.storage import data_keys
from shared.time.clock import system_clock

DatabaseOf = Callable[[str], Db]


@dataclass(frozen=True, slots=True)
class KeyUsage:
    """Record counts for a key: the ``total``, and ``under`` each version.

    A record can have blind indexes of several versions.
    """

    total: int
    under: Mapping[int, int]

    def left(self, keys: Keys) -> int:
        """Count the records that do not use the newest key yet."""
        return self.total - self.under.get(max(keys), 0)

    def __add__(self, other: "KeyUsage") -> "KeyUsage":
        return KeyUsage(self.total + other.total, Counter(self.under) + Counter(other.under))


def count_key_usage(database_of: DatabaseOf) -> dict[str, KeyUsage]:
    """Return the record counts for each key setting."""
    volunteers = database_of("volunteers")
    hours = database_of("hours")
    notifications = database_of("notifications")
    people = volunteers["people"]
    # A blind index starts with "<version>:", and a person can have several.
    versions = {"$map": {"input": "$identity.indexes", "in": {"$split": ["$$this", ":"]}}}
    one_row_per_index = [{"$project": {"index": versions}}, {"$unwind": "$index"}]
    return {
        "IDENTITY_KEYS": (
            _count_all(people, "$identity.key_version")
            + _count_optional(volunteers[data_keys.COLLECTION], "version")
            + _count_optional(people, "second_factor.key_version")
            + _count_optional(people, "second_factor_offered.key_version")
        ),
        "BLIND_INDEX_KEYS": sum(
            (_count_left_off_lists(database_of(service)) for service in SERVICES),
            _count_all(people, {"$toInt": {"$first": "$index"}}, one_row_per_index),
        ),
        "HOURS_KEYS_MASTER": (
            _count_all(hours["signing_keys"], "$version")
            + _count_optional(hours["proofs.files"], "metadata.sealed.version")
        ),
        "SENDING_KEYS": (
            _count_optional(notifications["sending"], "version")
            + _count_optional(notifications[ENDPOINTS], "version")
        ),
        "CASE_KEYS": _count_optional(database_of("registers")[data_keys.COLLECTION], "version"),
    }


def _count_all(rows: Any, version: Any, first_stages: Sequence[Any] = ()) -> KeyUsage:
    """Count every document by the key version that the expression ``version`` gives."""
    total = rows.count_documents({})
    return KeyUsage(total, _counts_by_version(rows.aggregate([*first_stages, _group_by(version)])))


def _count_left_off_lists(database: Db) -> KeyUsage:
    """Count a service's copy of the left-off names. Only a list's first entry is re-encrypted."""
    rows = database[left_off_names.COLLECTION].find({}, [sealed_digests.FIELD])
    sealed = [part for row in rows for part in row.get(sealed_digests.FIELD, [])[:1]]
    versions = [part["key_version"] for part in sealed]
    return KeyUsage(len(sealed), Counter(version for version in versions if version is not None))


def _count_optional(rows: Any, version: str) -> KeyUsage:
    """Count by key version the documents that have an optional encrypted field."""
    query = {version: {"$exists": True}}
    groups = rows.aggregate([{"$match": query}, _group_by(f"${version}")])
    return KeyUsage(rows.count_documents(query), _counts_by_version(groups))


def has_pending_import(database_of: DatabaseOf, service: str = "volunteers") -> bool:
    """Check for a stored import file. These last a day at most and are never re-encrypted."""
    database = database_of(service)
    has_file = database[jobs.COLLECTION].find_one({"file": {"$ne": None}}, ["_id"])
    return bool(has_file or database[reviews.COLLECTION].find_one({}, ["_id"]))


def reencrypt_all(database_of: DatabaseOf, keys: Mapping[str, Keys]) -> Iterator[int]:
    """Re-encrypt and re-index all records with the newest keys, yielding each batch's size.

    Safe to interrupt, and to run while the workers do the same in the background.
    """
    own = VolunteerSettings("", keys["IDENTITY_KEYS"], keys["BLIND_INDEX_KEYS"])
    volunteers = VolunteersStore(database_of("volunteers"), own)
    hours = HoursStore(database_of("hours"), keys["HOURS_KEYS_MASTER"])
    registers = RegistersStore(database_of("registers"), keys.get("CASE_KEYS"))
    notifications = NotificationsStore(
        database_of("notifications"), NotificationSettings(keys=keys["SENDING_KEYS"])
    )
    left_off = PublishedLeftOffNames(database_of("activities"))
    common_ring = derive_ring(keys["BLIND_INDEX_KEYS"])
    while done := (
        renew_identity_keys(store=volunteers)
        + renew_signing_keys(store=hours)
        + notifications.renew_secrets()
        + registers.data_keys.renew()
        + left_off.renew(common_ring, system_clock())
    ):
        yield done


def _group_by(version: Any) -> Document:
    return {"$group": {"_id": version, "count": {"$sum": 1}}}


def _counts_by_version(groups: Any) -> dict[int, int]:
    return {int(group["_id"]): int(group["count"]) for group in groups}
