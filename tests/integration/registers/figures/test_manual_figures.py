"""Figures that are reported, and who reads how many asked a village for help."""

from typing import Any

import pytest
from flask import Flask

from tests.integration.registers.forms.test_custom_fields import REPORTED
from tests.integration.registers.office_records import HER, OTHER, Ask, ask, tree
from tests.unit.registers.sample_events import ABOVE, PATH

__all__ = ["ask", "tree"]
VILLAGE_ONE, TOWN_ONE = [("coordinator", PATH)], [("coordinator", ABOVE)]


@pytest.mark.parametrize(("fact", "above"), [("visits", 0), ("legal_aid", 0), ("consoled", 1)])
def test_levels_above_are_not_told_of_few(
    app: Flask, visitor: Any, ask: Ask, bearer: Any, fact: str, above: int
) -> None:
    """Two who asked a village for help are two whom everybody there knows."""
    made = ask("POST", "reported", {**REPORTED, "fact": fact, "number": 2}, VILLAGE_ONE)
    assert made.status_code == 201, made.text
    key = made.json["reported_id"]
    assert len(ask("GET", "reported", None, VILLAGE_ONE).json["items"]) == 1
    hers = visitor(app, OTHER, TOWN_ONE)
    assert len(hers.get("/desk/reported").html.select("ul.rows li")) == above
    assert hers.get(f"/desk/reported/{key}", status="*").status_code == (200 if above else 404)
    assert visitor(app, HER, TOWN_ONE).get(f"/desk/reported/{key}"), "she reported it herself"
