"""Shared primitives: ids, scopes, cursors, contracts and messages.

A ``Grant`` is a role over an organisation path and all below it. A contract is the schema of an
event type. ``find_event_error(handler, event)`` returns why the handler cannot accept the event, or
None. ``_fast_check`` is a shortcut that spares valid data the full validation.
"""

import pytest
from hypothesis import given
from hypothesis import strategies as st
from marshmallow import Schema, fields

from shared.context import command_key
from shared.contracts.catalogue import (
    CONTRACTS,
    SERVICES,
    SUBSCRIPTIONS,
    find_event_error,
    has_subscribers,
)
from shared.contracts.envelope import Contract, ContractError, Instant, new_event
from shared.contracts.fast_validation import compile_validator
from shared.ids import command_id, id_from, new_id
from shared.security.auth import Grant, Identity, OutOfScope
from shared.storage import paging
from shared.web.messages import TITLES, translate
from tests.unit.shared.primitives_helpers import NOW, STAR, star_event


def test_new_ids_increase_and_derived_ids_are_stable() -> None:
    ids = [new_id() for _ in range(100)]
    assert ids == sorted(ids)
    assert id_from("a", "b") == id_from("a", "b") != id_from("ab")


def test_an_idempotency_key_gives_the_same_id() -> None:
    token = command_key.set("k")
    try:
        assert command_id() == command_id()
    finally:
        command_key.reset(token)
    assert command_id() != command_id()


def test_scope_is_a_subtree_and_roles_include_lower_ones() -> None:
    coordinator = Identity("v", "1", (Grant("coordinator", "/a/b/"), Grant("sorcerer", "/")))
    assert coordinator.reaches("organiser", "/a/b/c/")
    assert not coordinator.reaches("organiser", "/a/bb/")
    assert not coordinator.has("administrator")
    with pytest.raises(OutOfScope):
        coordinator.must_reach("coordinator", "/a/")


@given(
    st.lists(
        st.one_of(st.text(), st.integers(-(2**53), 2**53), st.none(), st.booleans(), st.just(NOW)),
        max_size=4,
    )
)
def test_cursors_round_trip(values: list[object]) -> None:
    assert paging.decode(paging.encode(values), len(values)) == values


@given(st.text())
def test_foreign_cursors_are_refused_or_harmless(cursor: str) -> None:
    try:
        values = paging.decode(cursor)
    except paging.CursorInvalid:
        return
    assert not any(isinstance(value, dict | list) for value in values)


def test_a_contract_is_enforced_on_publishing_and_consuming() -> None:
    event = star_event()
    assert find_event_error("notifications.tell_volunteer", event) is None
    with pytest.raises(ContractError):
        new_event(CONTRACTS["hours.star_reached"], "v", {}, event_id="x", at=NOW, request_id="")
    for change in (
        {"id": None},
        {"type": "hours.unheard_of"},
        {"type": "volunteers.team_changed"},
        {"dataversion": 99},
        {"data": []},
        {"data": {**STAR, "minutes": 2.5}},
    ):
        assert find_event_error("notifications.tell_volunteer", {**event, **change})
    assert find_event_error("notifications.tell_volunteer", "text")


def test_every_contract_has_an_owner_and_the_catalogue_is_complete() -> None:
    assert all(isinstance(kind, Contract) for kind in CONTRACTS.values())
    assert {name.split(".")[0] for name in SUBSCRIPTIONS} == set(SERVICES)
    assert has_subscribers("hours.star_reached")
    assert not has_subscribers("activities.activity_forgotten")


def test_every_title_and_framework_message_has_a_chinese_translation() -> None:
    assert TITLES["en"].keys() == TITLES["zh"].keys()
    for message in (
        "Missing data for required field.",
        "Must be greater than or equal to 1 and less than or equal to 100.",
        "Must be one of: a, b.",
        "Length must be between 1 and 20.",
    ):
        assert translate(message, "zh") != message == translate(message, "en")


ODD = st.one_of(
    st.none(),
    st.booleans(),
    st.integers(),
    st.floats(),
    st.text(),
    st.just("2026-11-21T01:00:00+00:00"),
    st.just("2026-11-21T01:00:00"),
    st.just("code"),
    st.lists(st.one_of(st.text(), st.integers()), max_size=2),
    st.dictionaries(st.text(max_size=3), st.integers(), max_size=2),
)


@given(st.data())
def test_fast_validation_accepts_nothing_that_marshmallow_refuses(data: st.DataObject) -> None:
    contract = data.draw(st.sampled_from(list(CONTRACTS.values())))
    names = data.draw(st.sets(st.sampled_from(sorted(contract.fields))))
    values = {name: data.draw(ODD) for name in sorted(contract.fields) if name not in names}
    if contract._fast_check(values):
        assert contract.validate(values) == {}


@pytest.mark.parametrize(
    ("field", "good", "bad"),
    [
        (fields.Dict(keys=fields.String(), values=fields.String()), {"a": "b"}, {"a": 1}),
        (fields.Dict(keys=fields.String()), {"a": [1]}, {1: "a"}),
        (fields.Dict(), {}, []),
        (fields.Integer(), 540, True),
    ],
)
def test_fast_validation_knows_mappings_and_integers(field, good, bad) -> None:
    is_valid = compile_validator(Schema.from_dict({"value": field})(), Instant)
    assert (is_valid({"value": good}), is_valid({"value": bad})) == (True, False)


def test_fast_validation_accepts_an_ordinary_attendance() -> None:
    moment = "2026-11-21T01:00:00+00:00"
    testimony = {"start": moment, "end": moment, "witness_ids": ["x"]}
    contract = CONTRACTS["activities.attendance_recorded"]
    data: dict[str, object] = dict.fromkeys(contract.fields, "x")
    data |= dict.fromkeys(("shift_start", "shift_end", "check_in_at", "check_out_at"), moment)
    data |= {"checked_in_by": "qr", "checked_out_by": "code", "void": False, "revision": 1}
    data |= {"distance": 12, "identified": True, "gives": "service", "team_ids": ["x"]}
    data |= {"reassignments": 1, "also_recorded_by": ["x"], "has_overtime": True}
    data |= {"witness_ids": ["x"], "earlier_testimonies": [testimony]}
    assert contract._fast_check({**data, "recorded_by": None})
    assert contract._fast_check({key: data[key] for key in data.keys() - {"device", "distance"}})
    assert not contract._fast_check({**data, "device": 5})
    assert not contract._fast_check({**data, "distance": None})
    assert not contract._fast_check({**data, "revision": 1.0})
