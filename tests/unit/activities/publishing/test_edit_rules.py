"""The edits that a published activity allows, and their effect on each sign-up.

``at(n)`` is n hours from now. ``activity()`` is published, with shift "1" from hour 49 to 51 and
role "2" of three places; ``counters`` gives that role's sign-up counts. ``row(1, 2)`` is the
accepted sign-up "r" from hour 1 to 2, and TARGET holds its values after the edit. ``busy`` lists
the times for which the volunteer is booked, as (start hour, end hour, sign-up id). A shift's
``cancelled`` is the reason for cancelling it.
"""

from typing import Any

import pytest

from services.activities.core.programme.domain import lifecycle, validation
from services.activities.core.publishing.domain import edit_rules
from services.activities.core.sign_ups.domain import edit_effects, rules
from shared.refusal import Refusal
from tests.unit.activities.activity_records import NOW, activity, at, shift
from tests.unit.activities.sign_ups.rules_helpers import row

OTHER = {"name": "别的", "places": 9}
NEW_IDS = iter(f"new{n}" for n in range(1000))


def merge_edit(old: dict[str, Any], **fields: Any) -> dict[str, Any]:
    return edit_rules.merge(old, fields, lambda: next(NEW_IDS))


def counters(taken: int = 0, waiting: int = 0, applied: int = 0) -> dict[str, Any]:
    return {"1:2": {"places": 3, "taken": taken, "waiting": waiting, "applied": applied}}


def first_shift(old: dict[str, Any], **overrides: Any) -> dict[str, Any]:
    """Return the activity's first shift as in an edit request, with overrides."""
    shift = old["shifts"][0]
    return {name: shift[name] for name in ("shift_id", "start", "end", "roles")} | overrides


def places(number: int) -> list[dict[str, Any]]:
    return [{"role_id": "2", "name": "志愿者", "places": number}]


@pytest.mark.parametrize(
    ("fields", "expected"),
    [
        ({"title": "新"}, ["title"]),
        ({"title": "敬老"}, []),
        ({"address": "公园", "risks": "路滑"}, ["risks", "address"]),
    ],
)
def test_check_returns_the_changed_field_names(fields: dict[str, Any], expected: list[str]) -> None:
    old = activity()
    assert edit_rules.check_change(old, merge_edit(old, **fields), counters(), NOW) == expected


@pytest.mark.parametrize(
    ("change", "count", "refusal", "field"),
    [
        (
            {"roles": places(1)},
            counters(taken=2),
            edit_rules.PlacesTaken,
            "shifts.0.roles.0.places",
        ),
        ({"roles": places(2)}, counters(taken=2), None, None),
        ({"roles": [OTHER]}, counters(applied=1), edit_rules.ShiftInUse, "shifts"),
        ({"roles": [OTHER]}, counters(), None, None),
        ({"start": at(-1)}, counters(), lifecycle.InThePast, "shifts.0.start"),
        ({"start": at(48), "end": at(52)}, counters(taken=3), None, None),
    ],
)
def test_shift_edits_respect_existing_sign_ups_and_the_clock(
    change: dict[str, Any], count: dict[str, Any], refusal: type[Refusal] | None, field: str | None
) -> None:
    old = activity()
    new = merge_edit(old, shifts=[first_shift(old, **change)])
    if refusal is None:
        assert edit_rules.check_change(old, new, count, NOW) == ["shifts"]
        return
    with pytest.raises(refusal) as refused:
        edit_rules.check_change(old, new, count, NOW)
    assert refused.value.field == field


def test_running_shift_can_be_extended_but_its_start_cannot_move() -> None:
    old = activity()
    during = at(50)
    longer = merge_edit(old, shifts=[first_shift(old, end=at(53))])
    assert edit_rules.check_change(old, longer, counters(3), during) == ["shifts"]
    with pytest.raises(lifecycle.InThePast):
        edit_rules.check_change(
            old, merge_edit(old, shifts=[first_shift(old, start=at(50.5))]), {}, during
        )
    with pytest.raises(lifecycle.InThePast):
        edit_rules.check_change(
            old, merge_edit(old, shifts=[first_shift(old, end=at(49.5))]), {}, during
        )


def test_edit_keeps_cancelled_shifts() -> None:
    old = activity(shift(cancelled="雨"), shift(60, 61))
    new = merge_edit(
        old,
        shifts=[
            first_shift(old),
            first_shift(old, shift_id=old["shifts"][1]["shift_id"], roles=[]),
        ],
    )
    assert [shift["cancelled"] for shift in new["shifts"]] == ["雨", None]
    assert new["starts_at"] == at(49)


def test_unknown_and_duplicate_ids_are_refused() -> None:
    old = activity()
    with pytest.raises(edit_rules.UnknownShift):
        merge_edit(old, shifts=[first_shift(old, shift_id="foreign")])
    with pytest.raises(edit_rules.UnknownShift):
        merge_edit(
            old, shifts=[first_shift(old, roles=[{"role_id": "foreign", "name": "a", "places": 1}])]
        )
    twice = merge_edit(old, shifts=[first_shift(old), first_shift(old)])
    with pytest.raises(validation.ShiftTwice):
        validation.validate_activity(twice, 24, 100)


def test_cancelled_or_finished_shift_cannot_be_cancelled() -> None:
    published = activity()
    after_cancellation = lifecycle.with_shift_cancelled(published, "1", "雨", NOW)
    assert validation.span(after_cancellation) == {"starts_at": None, "ends_at": None}
    with pytest.raises(lifecycle.AlreadyOver):
        lifecycle.with_shift_cancelled({**published, "shifts": after_cancellation}, "1", "雨", NOW)
    with pytest.raises(lifecycle.AlreadyOver):
        lifecycle.with_shift_cancelled(published, "1", "雨", at(51))


TARGET = {
    "activity_title": "讲座",
    "address": "广场",
    "role": "引导",
    "start": at(5),
    "end": at(6),
    "withdrawal_minutes": 60,
    "status": "accepted",
}


@pytest.mark.parametrize(
    ("sign_up", "busy", "cancelled", "fate"),
    [
        (row(1, 2), [(5, 6, "r")], None, edit_effects.UPDATED),
        (row(1, 2), [(1, 2, "r")], None, edit_effects.RETRY_LATER),
        (row(1, 2), [(5, 6, "r"), (5.5, 7, "x")], None, edit_effects.UPDATED),
        (row(1, 2), [(5, 6, "r"), (6, 7, "x")], None, edit_effects.UPDATED),
        (row(1, 2, open={"at": at(1)}), [(5, 6, "r"), (5.5, 7, "x")], None, edit_effects.UPDATED),
        (row(1, 2, status="waitlisted"), [(5.5, 7, "x")], None, edit_effects.UPDATED),
        (row(1, 2), [(1, 2, "r")], "雨", edit_effects.CANCELLED),
        (row(1, 2, open={"at": at(1)}), [(5, 6, "r")], "雨", edit_effects.CANCELLED),
        (row(1, 2, status="cancelled"), [], None, edit_effects.RESTORED),
    ],
)
def test_edit_updates_cancels_or_restores_a_sign_up(
    sign_up: dict[str, Any], busy: list[Any], cancelled: str | None, fate: str
) -> None:
    entries: list[Any] = []
    for start, end, name in busy:
        entries = rules.add_busy_time(entries, row(start, end, name), NOW)
    stored_shift = {"shift_id": sign_up["shift_id"], "end": at(6), "cancelled": cancelled}
    now = {"status": "published", "shifts": [stored_shift]}
    assert edit_effects.decide_outcome(sign_up, now, TARGET, {"busy": entries}) == fate


def test_cancellation_spares_a_shift_that_had_already_ended() -> None:
    sign_up = row(1, 2)
    for since, fate in ((at(3), edit_effects.CANCELLED), (at(6), edit_effects.UPDATED)):
        shift_ = {"shift_id": sign_up["shift_id"], "end": at(6), "cancelled": None}
        off = {"status": "cancelled", "reason": "雨", "cancelled_at": since, "shifts": [shift_]}
        assert edit_effects.decide_outcome(sign_up, off, TARGET, None) == fate


def test_volunteer_is_notified_only_of_changes_that_affect_them() -> None:
    sign_up = TARGET | {"address": "公园", "start": at(4)}
    assert edit_effects.changes_to_notify(sign_up, TARGET) == ["address", "start"]
    assert edit_effects.changes_to_notify(TARGET, TARGET) == []
    assert edit_effects.changes_to_notify(TARGET, TARGET | {"withdrawal_minutes": 90}) == [
        "withdrawal_minutes"
    ]
    assert edit_effects.changes_to_notify(TARGET, TARGET | {"withdrawal_minutes": 30}) == []
