"""Events are packed into outbox entries and message batches, and unpacked again.

An outbox entry holds events inside the record that caused them until they are published. A "data
fault" is a ValueError, which blames the message and not the infrastructure.
"""

import json
import zlib

import pytest
from hypothesis import given
from hypothesis import strategies as st

from deploy.admin import refill
from shared.contracts import envelope
from shared.contracts.envelope import (
    EVENTS_PER_MESSAGE,
    Event,
    compress_batch,
    decode_body,
    parse_body,
    serialise_batch,
)
from shared.messaging.publisher import encode
from shared.storage import outbox
from shared.storage.outbox import build_messages, pack_events, unpack_events

EVENTS = st.lists(
    st.fixed_dictionaries(
        {"id": st.text(), "type": st.sampled_from(["a.b", "a.c"]), "data": st.text()}
    ),
    max_size=250,
)


def by_type(events: list[Event]) -> list[Event]:
    return sorted(events, key=lambda event: str(event["type"]))


@given(EVENTS, st.integers(1, 250))
def test_packed_events_unpack_in_order(events: list[Event], events_per_record: int) -> None:
    records = [
        {"outbox": pack_events(events[start : start + events_per_record])}
        for start in range(0, len(events), events_per_record)
    ]
    assert by_type(unpack_events(pack_events(events))) == by_type(events)
    decoded = [(batch, json.loads(decode_body(batch["body"]))) for batch in build_messages(records)]
    assert all(
        0 < batch["count"] == len(batch_events) <= EVENTS_PER_MESSAGE
        for batch, batch_events in decoded
    )
    assert all(
        event["type"] == batch["type"] for batch, batch_events in decoded for event in batch_events
    )
    # Single-event entries follow multi-event ones. Order is kept within each group.
    published = by_type([event for _, batch_events in decoded for event in batch_events])
    assert sorted(published, key=str) == sorted(events, key=str)
    assert [batch["_id"] for batch, _ in decoded] == [
        batch["_id"] for batch in build_messages(records)
    ]


def test_single_events_are_batched_together() -> None:
    records = [
        {"outbox": pack_events([{"id": str(n), "type": "a.b", "data": {}}])} for n in range(250)
    ]
    assert [batch["count"] for batch in build_messages(records)] == [100, 100, 50]


def test_compressed_and_plain_bodies_are_decoded() -> None:
    events = [{"id": "一", "data": "单 于"}]
    for body in (encode(events), serialise_batch(events), serialise_batch(events).decode()):
        assert parse_body(body) == events
    many = events * 100
    assert len(encode(many)) < len(serialise_batch(many)) / 5


@pytest.mark.parametrize(
    "body", [b"x", b"xyz", compress_batch(b"[1,2,3]")[:-3], zlib.compress(b"\xff\xfe"), b"\xff\xfe"]
)
def test_an_undecodable_body_is_a_data_fault(body: bytes) -> None:
    with pytest.raises(ValueError):
        decode_body(body)


def test_a_decompression_bomb_is_refused(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(envelope, "_MAX_BODY_BYTES", 1_000)
    assert decode_body(compress_batch(b"x" * 1_000))
    with pytest.raises(ValueError, match="too long"):
        decode_body(compress_batch(b"x" * 1_001))


@pytest.mark.parametrize(
    "body", [b"", b"{", b"[NaN]", b"[" * 100_000, compress_batch(b'["\\ud800"]')]
)
def test_invalid_json_is_a_data_fault(body: bytes) -> None:
    with pytest.raises(ValueError):
        parse_body(body)


@pytest.mark.parametrize("events_per_record", [1, 20])
def test_large_events_are_spread_over_messages_that_a_consumer_can_read(
    events_per_record: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The sizes are a thousandth of the real ones: each event is as large as a few requests."""
    monkeypatch.setattr(envelope, "_MAX_BODY_BYTES", envelope._MAX_BODY_BYTES // 1000)
    for module in (outbox, refill):
        monkeypatch.setattr(module, "BYTES_PER_MESSAGE", envelope.BYTES_PER_MESSAGE // 1000)
    events = [{"id": str(number), "type": "a.b", "data": "x" * 3500} for number in range(100)]
    records = [
        {"outbox": pack_events(events[start : start + events_per_record])}
        for start in range(0, len(events), events_per_record)
    ]
    read = [event for message in build_messages(records) for event in parse_body(message["body"])]
    assert sorted(read, key=lambda event: int(event["id"])) == events
    refilled = refill._rebatch(iter(build_messages(records)))
    assert [event for _, _, body in refilled for event in parse_body(body)] == read
