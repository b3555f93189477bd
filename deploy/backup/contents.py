"""The format of a backup's blocks: compressed BSON, which preserves documents byte for byte.

first block   the Manifest
data blocks   a header {of: "kindhours_hours.journals"}, then documents of that collection
last block    {documents: int}, the total document count
"""

import zlib
from collections.abc import Iterator, Mapping
from dataclasses import asdict, dataclass, field
from datetime import datetime
from typing import Any

import bson
from bson.codec_options import CodecOptions
from bson.raw_bson import RawBSONDocument

from deploy.backup.encryption import Unreadable

Document = dict[str, Any]
_DECODED: CodecOptions[Document] = CodecOptions(tz_aware=True)
_RAW = CodecOptions(document_class=RawBSONDocument)
_COMPRESSION_LEVEL = 1
_LENGTH_BYTES = 4


@dataclass(frozen=True, slots=True)
class Manifest:
    """A backup's metadata.

    at           time of the snapshot, UTC
    collections  [{database, name, options, indexes}], as MongoDB lists them
    bytes        approximate uncompressed size
    secrets      key name and version -> fingerprint, for each key the data needs
    formats      database -> its format version
    """

    at: datetime
    collections: list[Document]
    bytes: int
    secrets: dict[str, str]
    formats: Mapping[str, int] = field(default_factory=dict)


@dataclass(frozen=True, slots=True)
class DocumentBatch:
    """A batch of raw BSON documents from the collection ``of`` (``database.name``)."""

    of: str
    data: bytes

    def documents(self) -> list[RawBSONDocument]:
        return bson.decode_all(self.data, _RAW)


def encode_manifest(manifest: Manifest) -> bytes:
    return zlib.compress(bson.encode(asdict(manifest)), _COMPRESSION_LEVEL)


def encode_batch(part: DocumentBatch) -> bytes:
    return zlib.compress(bson.encode({"of": part.of}) + part.data, _COMPRESSION_LEVEL)


def encode_trailer(documents: int) -> bytes:
    return zlib.compress(bson.encode({"documents": documents}), _COMPRESSION_LEVEL)


def count_documents(data: bytes) -> int:
    """Count the concatenated BSON documents in ``data``."""
    total = offset = 0
    while offset < len(data):
        offset += int.from_bytes(data[offset : offset + _LENGTH_BYTES], "little")
        total += 1
    return total


def read(blocks: Iterator[bytes]) -> tuple[Manifest, Iterator[DocumentBatch]]:
    """Return the manifest and a lazy iterator of batches.

    Raises Unreadable, including when documents are missing.
    """
    manifest = Manifest(**bson.decode(zlib.decompress(next(blocks)), _DECODED))
    return manifest, _read_batches(blocks)


def _read_batches(blocks: Iterator[bytes]) -> Iterator[DocumentBatch]:
    document_count = 0
    for block in blocks:
        data = zlib.decompress(block)
        length = int.from_bytes(data[:_LENGTH_BYTES], "little")
        head = bson.decode(data[:length], _DECODED)
        if "documents" in head:
            if head["documents"] != document_count:
                raise Unreadable(
                    f"this backup has {document_count} of {head['documents']} documents"
                )
            continue
        part = DocumentBatch(head["of"], data[length:])
        document_count += count_documents(part.data)
        yield part
