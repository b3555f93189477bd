"""An error's punctuation, lists, dates and people are written in the caller's language."""

import pytest
from flask import Flask
from werkzeug.exceptions import UnprocessableEntity

from shared.conditions import lifetime_conditions, status_conditions
from shared.refusal import Conflict, NotFound, is_key_calling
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


def test_a_refusal_names_the_volunteer_and_writes_the_date_but_logs_no_name():
    [unmet] = lifetime_conditions(PERSON, "2026-05-03")
    assert unmet.reason.text("zh").startswith("志愿者王兰（V1）已于2026年5月2日去世")
    assert unmet.reason.text("en").startswith("Volunteer 王兰 (V1) died on 2 May 2026.")
    assert "王兰" not in str(unmet.reason)


def test_an_api_key_learns_no_name_from_a_refusal():
    token = is_key_calling.set(True)
    try:
        [unmet] = status_conditions(PERSON)
    finally:
        is_key_calling.reset(token)
    assert unmet.reason.text("en") == "Volunteer V1 is suspended."
