"""Erase values with their history and files, and tell a volunteer what a row says about her.

A mention (in ``_people``) records that a column linked a volunteer, with her name at the time. A
row is about her if it is named after her. ``record_ids`` are the ids of all her profiles.
``_digests`` are hashes of a row's values, by which imports recognise it. ``COUNTED`` columns are
those that statistics need: sums and the counting date.
"""

from collections.abc import Collection, Sequence
from functools import partial
from typing import cast

from bson import ObjectId
from pymongo import ReplaceOne
from pymongo.client_session import ClientSession

from services.registers.core.figures.store.register_sums import SUMS
from services.registers.records.custom_registers.domain.definitions import (
    COUNTED,
    Register,
    heading_of,
)
from services.registers.records.custom_registers.domain.past import Edit
from services.registers.records.custom_registers.domain.rows import (
    current_mentions,
    digest_of,
    is_about,
)
from services.registers.records.custom_registers.store.registers import (
    REGISTERS,
    ROWS,
    CustomRegisters,
)
from shared.cases.indexes import ATTACHMENTS, FILES, HISTORY, HISTORY_LENGTH
from shared.privacy.redaction import REDACTED
from shared.storage.attachments import Attachments
from shared.storage.mongo import Db, Document, transaction
from shared.storage.scans import scan
from shared.storage.subtrees import in_subtrees

_BATCH_SIZE = 200


def erase_values(
    database: Db, row: Document, keys: Collection[str], session: ClientSession
) -> None:
    """Remove these columns from a row, which the caller saves, and from its history and files."""
    for key in keys:
        row.pop(key, None)
    # An import ignores these columns, so that an older export cannot bring the values back.
    row["_erased"] = sorted({*row.get("_erased", ()), *keys})
    row["_people"] = [mention for mention in row["_people"] if mention["key"] not in keys]
    for file_id, file in [*row.get(ATTACHMENTS, {}).items()]:
        if file["column"] in keys:
            del row[ATTACHMENTS][file_id]
            Attachments(database, FILES, None).delete(ObjectId(file_id), session)
    _erase_history(database, row, keys, session)


def _erase_history(
    database: Db, row: Document, keys: Collection[str], session: ClientSession
) -> None:
    # An erased earlier value becomes unknown. Dropping it would show a later one in its place.
    if "edits" in row:
        row["edits"] = [_blank_values(edit, keys) for edit in row["edits"]]
    if keys and row[HISTORY_LENGTH]:
        names = {f"{side}.{key}": "" for side in ("values", "previous") for key in keys}
        # A history entry's id starts with this prefix. ``in_subtrees`` is just a prefix match here.
        entries = in_subtrees("_id", [f"{ROWS}/{row['_id']}/"])
        database[HISTORY].update_many(entries, {"$unset": names}, session=session)


def _blank_values(edit: Edit, keys: Collection[str]) -> Edit:
    previous = edit["previous"]
    blanked = previous and {key: None if key in keys else previous[key] for key in previous}
    return edit | {"previous": blanked}


def erase_deleted_columns(database: Db) -> None:
    """Erase the values of the columns whose deletion was confirmed. Safe to interrupt."""

    def erase_batch(ids: list[str], keys: list[str], session: ClientSession) -> None:
        rows = [*database[ROWS].find({"_id": {"$in": ids}}, session=session)]
        for row in rows:
            erase_values(database, row, keys, session)
        writes = [ReplaceOne({"_id": row["_id"]}, row) for row in rows]
        database[ROWS].bulk_write(writes, session=session)

    # "$gt": "" matches a list with at least one key.
    for register in [*database[REGISTERS].find({"deleted_keys": {"$gt": ""}})]:
        own = {"register_id": register["_id"]}
        keys = register["deleted_keys"]
        ids = database[ROWS].distinct("_id", own)
        for start in range(0, len(ids), _BATCH_SIZE):
            transaction(database, partial(erase_batch, ids[start : start + _BATCH_SIZE], keys))
        database[SUMS].update_many(own, {"$unset": {f"amounts.{key}": "" for key in keys}})
        erased = {"$pullAll": {"deleted_keys": keys}}
        database[REGISTERS].update_one({"_id": register["_id"]}, erased)


def erase_volunteer(database: Db, record_ids: Sequence[str]) -> None:
    """Remove a volunteer's link and name from rows. A row about her keeps only COUNTED columns."""
    store = CustomRegisters(database)

    def erase(row_id: str, session: ClientSession) -> None:
        [before] = store.find_rows({"_id": row_id}, session=session)
        register = store.get(before["register_id"], session)
        row = dict(before)
        kinds = {column["key"]: column["kind"] for column in register["columns"]}
        uncounted = [key for key in kinds if kinds[key] not in COUNTED]
        mentions = current_mentions(row, record_ids)
        erased = uncounted if is_about(row, mentions) else [item["key"] for item in mentions]
        row["title"] = "" if register["title_key"] in erased else row["title"]
        erase_values(database, row, erased, session)
        # Earlier values of any such column may name her, even if the row no longer links her.
        _erase_history(database, row, uncounted, session)
        texts = ("title", *(key for key in kinds if kinds[key] in ("text", "choice")))
        for mention in mentions:
            for key in filter(row.get, texts):
                row[key] = row[key].replace(mention["name"], REDACTED)
        row["_people"] = [item for item in row["_people"] if item["volunteer_id"] not in record_ids]
        # Drop the earlier digest, which could confirm a guess at an erased value.
        row["_digests"] = [digest_of(register, row)]
        store.count_change(register, [before], [row], session)
        database[ROWS].replace_one({"_id": row_id}, row, session=session)

    for row_id in database[ROWS].distinct("_id", {"_people.volunteer_id": {"$in": record_ids}}):
        transaction(database, partial(erase, row_id))


def renew_digest(database: Db, row_id: str, session: ClientSession | None = None) -> None:
    """Keep only the current digest. An earlier one could confirm a guess at an erased value."""
    store = CustomRegisters(database)
    [row] = store.find_rows({"_id": row_id}, session=session)
    digests = [digest_of(store.get(row["register_id"], session), row)]
    database[ROWS].update_one({"_id": row_id}, {"$set": {"_digests": digests}}, session=session)


def renew_outdated_digests(database: Db) -> None:
    """Renew the digests of rows that were changed without them, as erasures once did."""
    for register in database[REGISTERS].find():
        for row in scan(database[ROWS], {"register_id": register["_id"]}):
            if digest_of(cast(Register, register), row) not in row["_digests"]:
                renew_digest(database, row["_id"])


def describe_for_download(database: Db, row: Document, record_ids: Sequence[str]) -> Document:
    """Describe a row for a volunteer's download of her personal data.

    Include the columns that link her and, if the row is about her, its other values.
    """
    register = CustomRegisters(database).get(row["register_id"])
    mentions = current_mentions(row, record_ids)
    values = {mention["key"]: mention["name"] for mention in mentions}
    if is_about(row, mentions):
        for column in register["columns"]:
            if (value := row.get(column["key"])) and column["kind"] != "volunteer":
                values[column["key"]] = value["name"] if column["kind"] == "file" else value
    headings = {column["key"]: heading_of(column) for column in register["columns"]}
    return {
        **{name: row[name] for name in ("_id", "at", "status")},
        "title": register["title"],
        "values": [f"{headings[key]}: {values[key]}" for key in headings if key in values],
    }
