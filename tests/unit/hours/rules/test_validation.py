"""Validation of rule values."""

from typing import Any

import pytest

from services.hours.core.rules.domain.book import RULE_NAMES
from services.hours.core.rules.domain.refusals import RuleInvalid, RulesEmpty, RuleUnknown
from services.hours.core.rules.domain.validation import CHOICES, INTEGER_RANGES, validate_rules
from services.hours.core.rules.domain.values import Rules


def test_every_rule_accepts_its_default_and_null() -> None:
    defaults = {key: getattr(Rules(), key) for key in RULE_NAMES}
    assert validate_rules(defaults) == {**defaults, "stars": list(defaults["stars"])}
    assert validate_rules(dict.fromkeys(RULE_NAMES)) == dict.fromkeys(RULE_NAMES)
    assert set(INTEGER_RANGES) | set(CHOICES) | {"stars", "weights"} == set(RULE_NAMES)


@pytest.mark.parametrize(
    ("key", "value"),
    [
        ("grace_before", -1),
        ("grace_before", 2.5),
        ("grace_before", True),
        ("grace_before", "15"),
        ("grace_after", 1441),
        ("step", 0),
        ("minimum_share", 101),
        ("day_limit", 10**30),
        ("rounding", "up"),
        ("rounding", ["down"]),
        ("stars_on_application", 1),
        ("back_entry_allowed", "yes"),
        ("stars", []),
        ("stars", [600, 600]),
        ("stars", [600, 300]),
        ("stars", [60.5]),
        ("stars", "600"),
        ("weights", {"elderly": -5}),
        ("weights", {"elderly": 1.5}),
        ("weights", {"$where": 100}),
        ("weights", {"": 100}),
        ("weights", [["elderly", 150]]),
    ],
)
def test_invalid_value_is_refused_with_the_rule_name(key: str, value: Any) -> None:
    with pytest.raises(RuleInvalid) as refused:
        validate_rules({"notice_days": 3, key: value})
    assert refused.value.field == f"values.{key}"
    assert refused.value.text("zh").startswith("填写有误")


def test_an_unknown_rule_is_named() -> None:
    with pytest.raises(RuleUnknown, match="pay_per_hour"):
        validate_rules({"pay_per_hour": 5})


def test_empty_change_is_refused() -> None:
    with pytest.raises(RulesEmpty):
        validate_rules({})


def test_parent_limit_cannot_be_below_the_daily_limit() -> None:
    with pytest.raises(RuleInvalid, match="no less than the daily limit"):
        validate_rules({"day_limit": 600, "day_limit_parent": 540})
