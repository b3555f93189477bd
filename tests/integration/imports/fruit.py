"""A minimal importer, for testing what all imports have in common."""

import base64
from collections.abc import Sequence

from pymongo.client_session import ClientSession

from shared.imports.columns import Column, parse_code, parse_count
from shared.imports.importer import Entry, Importer, ParsedRow
from shared.refusal import Invalid
from shared.storage.mongo import Db, Document


class SpoiledFruit(Invalid):
    zh, en = "坏了", "It is spoiled."


class WorkerKilled(BaseException):
    """Simulates kill -9: no handler catches it, and nothing is cleaned up."""


class FruitImporter(Importer):
    """Imports fruit codes. With ``dies`` set, the worker is killed while writing."""

    name = "fruit"
    columns = (
        Column("code", "编号", "Code", "", "", required=True, parse=parse_code, secret=True),
        Column("count", "数量", "Count", "", "", parse=parse_count),
        Column("basket", "篮子", "Basket", "", ""),
    )

    def __init__(self, database: Db) -> None:
        self.rows = database["fruit"]
        self.dies = False

    def entry(self, rows: Sequence[ParsedRow], job: Document) -> Entry:
        if any(row.values["count"] == 13 for row in rows):
            raise SpoiledFruit(field="count")
        codes = [row.values["code"] for row in rows]
        key = "+".join(codes)
        return Entry([key], {"_id": key, "count": rows[0].values["count"]}, rows=len(rows))

    def known(self, keys: Sequence[str]) -> set[str]:
        return {row["_id"] for row in self.rows.find({"_id": {"$in": list(keys)}})}

    def write(self, records: Sequence[Document], job: Document, session: ClientSession) -> None:
        for record in records:
            self.rows.insert_one(record, session=session)
            if self.dies:
                raise WorkerKilled

    def seal(self, data: bytes, job_id: str) -> bytes:
        return base64.b85encode(job_id.encode() + data)

    def unseal(self, data: bytes, job_id: str) -> bytes:
        return base64.b85decode(data).removeprefix(job_id.encode())


def outcome(job: Document) -> tuple[str, int, int, int]:
    return job["state"], job["accepted"], job["repeated"], job["refused"]
