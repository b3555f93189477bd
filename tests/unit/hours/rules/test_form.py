"""Parsing the rules form."""

import pytest

from services.hours.core.rules.domain.refusals import RuleInvalid
from services.hours.core.rules.domain.validation import validate_rules
from services.hours.core.rules.pages.form import parse_rule_form


def test_weights_are_parsed_one_kind_per_line() -> None:
    form_values = {"values.weights": "elderly = 150\n\n 环保 ： 80 %\n night care 200"}
    resolved = parse_rule_form(form_values, ["weights"])
    assert resolved == {"weights": {"elderly": 150, "环保": 80, "night care": 200}}


def test_a_run_of_spaces_in_an_activity_kind_counts_as_one_space() -> None:
    """The parser collapses spaces first, since its pattern would backtrack over a long run."""
    line = "night" + " " * 3000 + "care = 200"
    assert parse_rule_form({"values.weights": line}, ["weights"]) == {
        "weights": {"night care": 200}
    }


def test_a_long_line_without_a_weight_is_kept_as_text_and_refused() -> None:
    line = "x" + " " * 3000 + "!"
    values = parse_rule_form({"values.weights": line}, ["weights"])
    assert values == {"weights": line}
    with pytest.raises(RuleInvalid):
        validate_rules(values)


def test_an_activity_kind_is_refused_beyond_fifty_characters() -> None:
    at_limit = parse_rule_form({"values.weights": "x" * 50 + " = 150"}, ["weights"])
    assert validate_rules(at_limit) == {"weights": {"x" * 50: 150}}
    too_long = parse_rule_form({"values.weights": "x" * 51 + " = 150"}, ["weights"])
    with pytest.raises(RuleInvalid):
        validate_rules(too_long)


@pytest.mark.parametrize("key", ["day_limit", "day_limit_parent", "break_after"])
@pytest.mark.parametrize("text", ["10", "10小时", "600分钟"])
def test_a_rule_that_is_shown_in_hours_is_entered_in_hours(key: str, text: str) -> None:
    assert parse_rule_form({f"values.{key}": text}, [key]) == {key: 600}
