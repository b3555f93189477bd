"""Dividing the site's daily limit of SMS codes."""

import pytest

from services.volunteers.core.sms_budget.domain import TOTAL, SmsBudget, is_stranger


@pytest.mark.parametrize(
    ("fixed", "shares"),
    [
        ({}, {"a": 33, "b": 33, "common": 34}),
        ({"a": 80}, {"a": 80, "b": 10, "common": 10}),
        ({"unit": 40}, {"unit": 40, "a": 20, "b": 20, "common": 20}),
        ({"a": 90, "b": 45}, {"a": 66, "b": 33, "common": 1}),  # after a revoked merger
    ],
)
def test_shares_add_up_to_the_limit(fixed, shares):
    assert SmsBudget(100, fixed, ["a", "b"]).shares == shares


@pytest.mark.parametrize("county_ids", [[], ["a"]])
def test_a_single_county_has_one_limit_for_all(county_ids):
    assert SmsBudget(100, {}, county_ids).limits("a", is_stranger=True) == {TOTAL: 100}


@pytest.mark.parametrize("typed_by", [None, "self", "mother", "coordinator"])
def test_only_staff_or_a_code_can_stand_for_a_number(typed_by):
    person = {"_id": "self", "grants": [], "guardian_links": [{"guardian_id": "mother"}]}
    person["reached_by"] = {"sms": typed_by}
    assert is_stranger(person) == (typed_by != "coordinator")
    assert not is_stranger(person | {"phone_proved_at": "some time"})
