"""Parsing the rules form."""

from time import process_time

from services.hours.rules.pages.form import parse_rule_form


def test_weights_are_parsed_one_kind_per_line() -> None:
    form_values = {"values.weights": "elderly = 150\n\n 环保 ： 80 %\n night care 200"}
    resolved = parse_rule_form(form_values, ["weights"])
    assert resolved == {"weights": {"elderly": 150, "环保": 80, "night care": 200}}


def test_malformed_line_is_parsed_quickly() -> None:
    line = "x" + " " * 3000 + "!"
    began = process_time()
    assert parse_rule_form({"values.weights": line}, ["weights"]) == {"weights": line}
    assert process_time() - began < 1
