"""Helpers that test_defaults.py shares with other test files."""

from shared.imports.choices import Choices
from shared.imports.extraction import extract_table
from shared.imports.mapping import add_choices
from shared.imports.organisations import OrganisationNames
from tests.unit.shared.imports.likely_answers_helpers import (
    FOR_REVIEW,
)
from tests.unit.volunteers.earlier_hours.built_hours_helpers import csv

TREE = [
    {"_id": path[-2], "path": path, "name": name, "code": None, "status": "active"}
    for path, name in (("/t/", "青山镇"), ("/t/a/", "青禾村妇联"), ("/t/b/", "红星村妇联"))
]


def review(importer, table, *choices):
    mapping, places = add_choices(None, Choices.combine(choices)), OrganisationNames(TREE, "t")
    options = {"interpret": importer[1], "places": places, **FOR_REVIEW}
    result = extract_table(importer[0], mapping, ("a", csv(table)), **options)
    return result, [tick for card in result.proposals for tick in card.ticks]
