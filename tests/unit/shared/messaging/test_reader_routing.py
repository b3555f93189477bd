"""The events and fields that leave the installation through an event reader's queue."""

from shared.contracts.activity_fields import VISIT_ACTIVITY_ID
from shared.contracts.catalogue import CONTRACTS
from shared.contracts.envelope import parse_body
from shared.messaging.publisher import encode
from shared.messaging.reader_routing import EVENT_TYPES, address_to_readers

# Before adding a field, check it against "What a reader sees" in docs/api/rabbitmq.md.
SHARED_FIELDS = {
    *("journal_id", "attendance_id", "attendance_revision", "activity_id", "shift_id"),
    *("volunteer_id", "merged_from", "merged_ids", "organisation_id", "organisation_path"),
    *("check_in_at", "check_out_at", "day", "minutes", "minutes_before", "void"),
    *("activity_title", "kind", "explanation", "reason", "replaces", "summarised", "has_overtime"),
    *("successor_id", "day_limit", "is_back_entry"),
}


def test_a_reader_receives_only_the_fields_that_are_meant_to_be_shared() -> None:
    assert {name for kind in EVENT_TYPES for name in CONTRACTS[kind].fields} == SHARED_FIELDS


def test_visits_are_published_in_order_but_not_to_readers() -> None:
    shift = {"data": {"activity_id": "a" * 24}}
    visit = {"data": {"activity_id": VISIT_ACTIVITY_ID}}
    to_readers = {"BCC": ["readers.hours.hours_credited"]}
    messages = address_to_readers("hours.hours_credited", encode([shift, shift, visit, shift]))
    assert [(parse_body(body), headers) for body, headers in messages] == [
        ([shift, shift], to_readers),
        ([visit], {}),
        ([shift], to_readers),
    ]


def test_other_events_and_damaged_batches_reach_only_the_services() -> None:
    assert address_to_readers("hours.star_reached", b"[]") == [(b"[]", {})]
    assert address_to_readers("hours.hours_credited", b"x-cut") == [(b"x-cut", {})]
