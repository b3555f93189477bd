"""The migration from one document of left-off names to one for each person.

The choices move at once. The digests are encrypted, and do not say whose they are, so they stay on
the whole list until the activities worker has published each person's own.
"""

from pymongo import UpdateOne

from shared.replicas.left_off_names import COLLECTION, WHOLE_LIST_ID
from shared.replicas.sealed_digests import Digests, seal
from shared.storage.format import Migration, Progress
from shared.storage.mongo import Db, Document

SAYS = "each left-off name has its own record"
PLAIN_FIELDS = ("name_digests", "erased_digests")
"""Where release 0.8 stored and published the digests, unencrypted."""


def left_off_migration(version: int) -> Migration:
    """Build the migration of a service that copies the lists."""
    return Migration(version, SAYS, split_choices)


def split_choices(database: Db, _: Progress) -> None:
    """Give each choice a document, and the whole list's digests their present shape."""
    rows = database[COLLECTION]
    whole = rows.find_one({"_id": WHOLE_LIST_ID})
    if whole is None:
        return
    writes = [
        UpdateOne({"_id": key}, {"$max": {"choice": choice}}, upsert=True)
        for key, choice in whole.get("choices", {}).items()
    ]
    if writes:
        rows.bulk_write(writes)
    change: Document = {"$unset": dict.fromkeys(("choices", *PLAIN_FIELDS), "")}
    plain = Digests(*(frozenset(whole.get(name, ())) for name in PLAIN_FIELDS))
    if any(plain):
        change["$push"] = {"sealed_digests": seal(plain, ring=None)}
    rows.update_one({"_id": WHOLE_LIST_ID}, change)
