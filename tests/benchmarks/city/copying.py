"""Repeat an organisation's records under new ids, by substitution in their raw BSON.

MongoDB runs without replication meanwhile, and builds the indexes afterwards. A record's copies
are stored next to it, so that no organisation's records lie together.
"""

import re
import time
from collections.abc import Callable, Iterator, Mapping, Sequence, Set
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from functools import cache
from importlib import import_module
from itertools import islice
from pathlib import Path

import bson
from bson.raw_bson import DEFAULT_RAW_BSON_OPTIONS, RawBSONDocument
from pymongo import MongoClient
from pymongo.collection import Collection

from deploy.local import keys, mongo, ports
from deploy.local.processes import wait_until
from services.activities.core.programme.store.search_index import scope_of
from services.volunteers.core.records.domain.formats import check_digit
from shared.ids import id_from
from shared.storage.indexes import sync_indexes
from shared.storage.mongo import Document

_TOKEN = re.compile(rb"([0-9a-f]{12,24})")
_ID_LENGTH, _PHONE_LENGTH, _NUMBER_LENGTH = 24, 13, 12
_ID_VALUE = 13
"""Where a document's ``_id`` begins, after the four bytes of its length."""
_PATHS = {
    "volunteers.organisations": "path",
    "volunteers.people": "organisation_path",
    "registers.lines": "path",
}
_SUMMED = ("series", "held_sums")
"""Collections in which the organisations above hold the sums of those below."""
_BATCH, _THREADS = 5_000, 3
_scope_of = cache(scope_of)


def shifted(token: str, offset: int) -> str:
    """Return what an id, a phone with its country code or a volunteer number is in a copy."""
    if len(token) == _ID_LENGTH:
        return f"{(int(token, 16) + (offset << 56)) % 2**96:024x}"
    if len(token) == _PHONE_LENGTH and token.isdigit():
        return f"{int(token) + offset * 10_000:013}"
    if len(token) == _NUMBER_LENGTH and token.isdigit() and token[0] != "0":  # not a block's
        body = f"{int(token[:-1]) + offset:011}"
        return body + check_digit(body)
    return token


class Substitution(dict[bytes, bytes]):
    """One copy's tokens, by the original's. Offsets range from 1 to 255."""

    def __init__(self, offset: int, shared: Set[str], sign_ups: Sequence[Document]) -> None:
        super().__init__((key.encode(), key.encode()) for key in shared)
        self.offset = offset
        for row in sign_ups:  # their ids, which the fact rows share, derive from two others
            parts = (self[row[name].encode()].decode() for name in ("shift_id", "volunteer_id"))
            self[row["_id"].encode()] = id_from(*parts).encode()

    def __missing__(self, token: bytes) -> bytes:
        self[token] = result = shifted(token.decode(), self.offset).encode()
        return result


def substitute(raw: bytes, substitutions: Sequence[Substitution]) -> list[bytes]:
    """Return a document's copies, or none if they share it."""
    parts, copies = _TOKEN.split(raw), []
    tokens = parts[1::2]
    for substitution in substitutions:
        parts[1::2] = map(substitution.__getitem__, tokens)
        copies.append(b"".join(parts))
    end = _ID_VALUE + int.from_bytes(raw[_ID_VALUE - 4 : _ID_VALUE], "little")
    return copies if copies[0][:end] != raw[:end] else []


def repeat_organisation(
    data: Path, level: str, offsets: Mapping[str, range], say: Callable[[str], object]
) -> None:
    """Copy a stopped installation's only town or county. ``offsets`` are by service.collection."""
    with _run_standalone(data) as client, ThreadPoolExecutor(_THREADS) as pool:

        def collection(name: str) -> Collection[Document]:
            service, _, own = name.partition(".")
            return client[f"kindhours_{service}"][own]

        def repeat(name: str) -> None:
            started, rows = time.monotonic(), collection(name)
            _rewrite(rows, level, [substitutions[offset] for offset in offsets[name]])
            if (seconds := time.monotonic() - started) > 2:
                say(f"{name}: {rows.estimated_document_count():,} records in {seconds:.0f} s")

        [unit] = collection("volunteers.organisations").find({"level": level})
        outside = {"$not": re.compile(unit["_id"])}
        shared = {
            key
            for name, field in _PATHS.items()
            for key in collection(name).distinct("_id", {field: outside})
        }
        for kind in collection("activities.activities").distinct("kind"):  # sums name it in hex
            shared |= {token.decode() for token in _TOKEN.findall(kind.encode().hex().encode())}
        sign_ups = list(collection("activities.sign_ups").find({}, ["shift_id", "volunteer_id"]))
        every = max(offsets.values(), key=len)
        substitutions = {offset: Substitution(offset, shared, sign_ups) for offset in every}
        list(pool.map(repeat, offsets))


def _rewrite(rows: Collection[Document], level: str, substitutions: list[Substitution]) -> None:
    originals = [bytes(row.raw) for row in rows.with_options(DEFAULT_RAW_BSON_OPTIONS).find()]
    if not originals:
        raise RuntimeError(f"{rows.full_name} has nothing to copy")
    rows.drop()
    records = (new for raw in originals for new in _repeat(rows.name, raw, level, substitutions))
    while batch := list(map(RawBSONDocument, islice(records, _BATCH))):
        rows.insert_many(batch, ordered=False)
    service = rows.database.name.removeprefix("kindhours_")
    declared = import_module(f"services.{service}.store.format").FORMAT.indexes
    sync_indexes(rows.database, {rows.name: declared.get(rows.name, ())})


def _repeat(name: str, raw: bytes, level: str, substitutions: list[Substitution]) -> list[bytes]:
    """Return a record and its copies, with the fields that substitution cannot give."""
    copies = substitute(raw, substitutions)
    if name in _SUMMED and not copies:
        return [bson.encode(_multiply(bson.decode(raw), len(substitutions) + 1))]
    if name not in ("organisations", "search_entries"):
        return [raw, *copies]
    rows = [bson.decode(copy) for copy in copies]
    for number, row in enumerate(rows, 2):
        if name == "search_entries":
            row["scope"] = _scope_of(row["organisation_path"])
        elif row["path"].count("/") == {"county": 3, "town": 4}[level]:
            row["name"] = f"第{number}{'县' if level == 'county' else '镇'}妇联"
        if "code" in row:
            row["code"] = None
    return [raw, *map(bson.encode, rows)]


def _multiply(sums: Document, factor: int) -> Document:
    nested = {key: _multiply(part, factor) for key, part in sums.items() if isinstance(part, dict)}
    return sums | nested | {key: n * factor for key, n in sums.items() if isinstance(n, int)}


@contextmanager
def _run_standalone(data: Path) -> Iterator[MongoClient[Document]]:
    folder, port, secrets = data / "mongo", ports.free_port(), keys.load_or_generate(data)
    server = mongo.process(folder, data / "logs" / "mongod.log", port, cache="4", expire=False)
    command = [word for word in server.command if word not in ("--replSet", mongo.REPLICA_SET)]
    sort_memory = ("--setParameter", "maxIndexBuildMemoryUsageMegabytes=3000")
    server.command, server.patience = [*command, "--auth", *sort_memory], 300
    server.start()
    try:
        wait_until(lambda: ports.accepts(port, "127.0.0.1"), server)
        with MongoClient[Document](
            "127.0.0.1", port, username="root", password=secrets["MONGO_ROOT"]
        ) as client:
            yield client
    finally:
        server.end()
        ports.release([port])
