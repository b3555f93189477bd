"""Manually entered figures: who may read how many people asked a village for help.

A manual figure ("reported" in the API) is a number copied from paper. The facts "visits" and
"legal_aid" count people who sought help and are confidential; "consoled" counts recipients of gifts
and is not. USER_ID enters the figure as the village's coordinator, and OTHER_USER_ID reads it as
the town's.
"""

from typing import Any

import pytest
from flask import Flask

from tests.integration.registers.case_forms.custom_fields_helpers import REPORTED
from tests.integration.registers.office_records import (
    OTHER_USER_ID,
    USER_ID,
    Api,
    api,
    organisation_tree,
)
from tests.unit.registers.sample_events import TOWN_PATH, VILLAGE_PATH

__all__ = ["api", "organisation_tree"]
IN_VILLAGE, IN_TOWN = [("coordinator", VILLAGE_PATH)], [("coordinator", TOWN_PATH)]


@pytest.mark.parametrize(
    ("fact", "rows_seen_by_town"), [("visits", 0), ("legal_aid", 0), ("consoled", 1)]
)
def test_town_cannot_read_a_villages_help_figures_unless_it_entered_them(
    app: Flask, visitor: Any, api: Api, bearer: Any, fact: str, rows_seen_by_town: int
) -> None:
    """In a village, so small a number identifies the people."""
    created = api("POST", "reported", {**REPORTED, "fact": fact, "number": 2}, IN_VILLAGE)
    assert created.status_code == 201, created.text
    reported_id = created.json["reported_id"]
    assert len(api("GET", "reported", None, IN_VILLAGE).json["items"]) == 1
    town_browser = visitor(app, OTHER_USER_ID, IN_TOWN)
    assert len(town_browser.get("/desk/reported").html.select("main tbody tr")) == rows_seen_by_town
    assert town_browser.get(f"/desk/reported/{reported_id}", status="*").status_code == (
        200 if rows_seen_by_town else 404
    )
    assert visitor(app, USER_ID, IN_TOWN).get(f"/desk/reported/{reported_id}"), (
        "the author still reads it"
    )
