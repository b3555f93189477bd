"""Each declared field of an activity is on the form and a page, in the API and in Move out.

tests/integration/shared/test_adding_a_field.py follows newly declared fields through all of them.
"""

import re

import pytest

from services.activities.core.programme.domain.payloads import PUBLISHED_FIELDS
from services.activities.core.programme.schemas import ActivityAnswer, ActivityFields
from services.activities.workspace.import_export.operations.columns import COLUMNS
from shared.contracts.activities import ActivityPublished
from shared.contracts.activity_fields import DETAIL_FIELDS, FIELDS_BY_NAME
from shared.fields import DetailField
from tests.architecture.sources import find

NAMES = set(FIELDS_BY_NAME)
LAID_OUT_BY_HAND = NAMES - {field.name for field in DETAIL_FIELDS}
ADVICE = "Declare the field as a DetailField, or add it by hand: see docs/develop/features.md."


def list_words(*patterns: str) -> set[str]:
    paths = find(*(f"services/activities/**/{pattern}" for pattern in patterns))
    return {word for path in paths for word in re.findall(r"\w+", path.read_text("utf-8"))}


def test_the_form_has_every_field() -> None:
    words = list_words("publishing/templates/form*.html", "publishing/pages/related_work.py")
    assert LAID_OUT_BY_HAND - words == set(), ADVICE


def test_a_page_shows_every_field() -> None:
    shown = list_words("browsing/templates/activity*.html", "programme/templates/details.html")
    shown_by_views = {
        *("organisation_id", "person_in_charge_id", "place_id", "team_ids", "belongs_to"),
        *("title", "address", "point", "check_in"),
    }
    assert LAID_OUT_BY_HAND - shown - shown_by_views == set(), ADVICE


def test_the_api_accepts_and_returns_every_field() -> None:
    assert set(ActivityFields().fields) == NAMES
    assert NAMES - set(ActivityAnswer().fields) == {"person_in_charge_id"}  # in person_in_charge


def test_move_out_has_a_column_for_every_field() -> None:
    columns = {column.name.removeprefix("setting_") for column in COLUMNS}
    in_other_columns = {"organisation_id", "point", "check_in", "course", "shifts"}
    left_behind = {"belongs_to"}  # plan items get new ids in another installation
    assert NAMES - columns == in_other_columns | left_behind, ADVICE


def test_a_field_in_events_cannot_be_written_without_an_event() -> None:
    in_events = NAMES & set(ActivityPublished().fields)
    assert {field.name for field in DETAIL_FIELDS if field.in_events} <= in_events
    assert in_events <= PUBLISHED_FIELDS


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ({"kind": "person"}, "the kind must be"),
        ({"required": True}, "required field"),
        ({"on_roster": True}, "only a public text"),
        ({"on_roster": True, "is_public": True, "kind": "number"}, "only a public text"),
    ],
)
def test_a_declaration_that_would_need_code_is_refused(options, message) -> None:
    with pytest.raises(ValueError, match=message):
        DetailField(name="note", zh="备注", en="note", **options)
