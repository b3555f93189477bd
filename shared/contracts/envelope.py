"""The event envelope: CloudEvents 1.0, structured JSON.

A message holds several events of one type as a CloudEvents batch (a JSON array), compressed with
zlib to about a seventh of its size.
"""

import zlib
from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import UTC, datetime
from typing import Any, ClassVar

import orjson
from marshmallow import EXCLUDE, Schema, ValidationError, fields

from shared.contracts.event import Event as Event
from shared.contracts.fast_validation import compile_validator

CONTENT_TYPE = "application/cloudevents-batch+json"
EVENTS_PER_MESSAGE = 100
BYTES_PER_MESSAGE = 8 * 2**20  # uncompressed; half of what MongoDB stores as one record
CONTENT_ENCODING = "deflate"
ZLIB_PREFIX = b"x"  # first byte of a zlib stream; JSON never starts with it
_MAX_BODY_BYTES = 64 * 2**20


class ContractError(ValueError):
    """Raised when an event violates its contract. The message names the field and the reason."""


class Contract(Schema):
    """The schema of an event type's data. Subclasses set ``type`` and ``version``.

    Unknown fields are ignored, so a publisher can add a field before its consumers know it.
    """

    class Meta:
        unknown = EXCLUDE

    type: ClassVar[str]
    version: ClassVar[int] = 1

    def __init__(self) -> None:
        super().__init__()
        self._fast_check = compile_validator(self, Instant)

    def fault(self, data: Any) -> str | None:
        """Return the validation errors of ``data`` as text, or None if it is valid."""
        if self._fast_check(data):
            return None
        errors = self.validate(data) if isinstance(data, dict) else "not an object"
        return str(errors) if errors else None


class ContractsByType(Mapping[str, Contract]):
    """Contracts that are built on first use. Most processes need few of them, or none."""

    def __init__(self, kinds: Iterable[type[Contract]]) -> None:
        self._kinds = {kind.type: kind for kind in kinds}
        self._built: dict[str, Contract] = {}

    def __getitem__(self, event_type: str) -> Contract:
        if event_type not in self._built:
            self._built[event_type] = self._kinds[event_type]()
        return self._built[event_type]

    def __iter__(self) -> Iterator[str]:
        return iter(self._kinds)

    def __len__(self) -> int:
        return len(self._kinds)


class Instant(fields.Field[str]):
    """An RFC 3339 timestamp with a UTC offset, validated but left as a string."""

    def _deserialize(self, value: Any, attr: Any, data: Any, **kwargs: Any) -> str:
        try:
            moment = datetime.fromisoformat(value)
        except (TypeError, ValueError):
            raise ValidationError("Not an RFC 3339 timestamp.") from None
        if moment.tzinfo is None:
            raise ValidationError("The timestamp needs a UTC offset.")
        return str(value)


def text(**options: Any) -> fields.String:
    """Return a required string field of any length. Input is limited where it enters."""
    return fields.String(required=True, **options)


def integer(**options: Any) -> fields.Integer:
    """Return a required integer field that rejects 2.5 and "3"."""
    return fields.Integer(required=True, strict=True, **options)


def merge_origin() -> fields.String:
    """Return the optional field that lets a message follow its record when a merge is undone."""
    return fields.String(
        metadata={"description": "After a merge, the volunteer it was first recorded for."}
    )


def previous_path() -> fields.String:
    """Return the optional field of the event with which a record leaves an organisation."""
    return fields.String(metadata={"description": "Set if the organisation has just changed."})


def format_instant(moment: datetime) -> str:
    """Format as RFC 3339 in UTC with milliseconds, the precision MongoDB stores."""
    return moment.astimezone(UTC).isoformat(timespec="milliseconds")


def serialise_batch(events: Sequence[Event]) -> bytes:
    """Serialise events of one type as a CloudEvents batch: a JSON array in UTF-8."""
    return orjson.dumps(events)


def compress_batch(batch: bytes) -> bytes:
    return zlib.compress(batch, 1)


def parse_body(body: bytes | str) -> Any:
    """Parse a compressed or plain message body.

    Raises ValueError if it is not JSON, or is nested too deeply to be serialised as a dead letter.
    """
    payload = orjson.loads(decode_body(body))
    try:
        orjson.dumps(payload)
    except orjson.JSONEncodeError as error:
        raise ValueError(f"nests too deep: {error}") from None
    return payload


def decode_body(body: bytes | str) -> str:
    """Decode a compressed or plain body. Raises ValueError if it is corrupt or too long."""
    if isinstance(body, str):
        return body
    if body.startswith(ZLIB_PREFIX):
        decompressor = zlib.decompressobj()
        try:
            body = decompressor.decompress(body, _MAX_BODY_BYTES)
        except zlib.error as error:
            raise ValueError(str(error)) from None
        if not decompressor.eof:
            raise ValueError("truncated or too long")
    return body.decode()


def new_event(
    contract: Contract,
    subject: str,
    data: Mapping[str, Any],
    *,
    event_id: str,
    at: datetime,
    request_id: str,
) -> Event:
    """Validate ``data`` against its contract and wrap it in an envelope.

    Raises ContractError, which indicates a bug in the publisher.
    """
    if errors := contract.fault(data):
        raise ContractError(f"{contract.type}: {errors}")
    return {
        "id": event_id,
        "source": "/" + contract.type.split(".", 1)[0],
        "type": contract.type,
        "specversion": "1.0",
        "time": format_instant(at),
        "subject": subject,
        "dataversion": contract.version,
        "requestid": request_id,
        "data": dict(data),
    }
