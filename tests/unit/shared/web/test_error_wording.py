"""An error's punctuation, lists and dates are written in the caller's language."""

import pytest
from flask import Flask
from werkzeug.exceptions import UnprocessableEntity

from shared.conditions import lifetime_conditions, status_conditions
from shared.refusal import Conflict, NotFound, write_date
from shared.web.problems import on_http, on_refusal

PERSON = {"number": "V1", "name": "王兰", "status": "suspended", "died_on": "2026-05-02"}


@pytest.fixture
def in_english():
    with Flask(__name__).test_request_context(headers={"Accept-Language": "en"}):
        yield


def test_field_errors_are_joined_as_english_sentences(in_english):
    error = UnprocessableEntity()
    error.data = {"messages": {"json": {"to": ["Unknown field."], "day": ["Invalid input type."]}}}
    assert on_http(error).json["detail"] == "to: Unknown field. day: Must be a JSON object."


def test_a_missing_record_is_not_called_a_page(in_english):
    assert on_refusal(NotFound()).json["title"] == "Not found."


def test_a_list_gets_the_separator_of_each_language():
    class Missing(Conflict):
        zh = en = "{names}"

    error = Missing(names=["A", "B"])
    assert (error.text("zh"), error.text("en")) == ("A、B", "A, B")


def test_a_refusal_writes_the_date_in_each_language():
    [unmet] = lifetime_conditions(PERSON, "2026-05-03")
    assert unmet.reason.text("zh").startswith("志愿者V1已于2026年5月2日去世")
    assert unmet.reason.text("en").startswith("Volunteer V1 died on 2 May 2026.")


def test_a_date_that_does_not_exist_is_quoted_as_it_is():
    assert write_date("2026-02-30", "en") == "2026-02-30"


def test_a_caller_who_knows_only_a_number_learns_no_name_from_a_refusal():
    [unmet] = status_conditions(PERSON)
    assert unmet.reason.text("en") == "Volunteer V1 is suspended."
