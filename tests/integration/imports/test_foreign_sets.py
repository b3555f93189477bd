"""Imports of real third-party exports, with the mappings in docs/examples/imports.

The data sets are not in the repository. These tests are skipped where they are missing.

The ``volunteers`` and ``activities`` fixtures are a coordinator's clients for those two imports.
``counts(job)`` is (state, accepted rows, duplicate rows, refused rows). A job with an invalid row
ends as "refused" and writes nothing, unless ``accept_valid`` is set. A mapping is a TOML file that
turns another system's columns into ours. Its ``past = "archive"`` imports past activities as closed
records.
"""

from collections import Counter
from pathlib import Path

import pytest

from tests.integration.imports.conftest import ImportClient
from tests.integration.imports.lists import counts
from tests.support.tables import read_table

pytestmark = [pytest.mark.slow, pytest.mark.optional]

ROOT = Path(__file__).parents[3]
DATA = ROOT.parent / "shared" / "data"
MAPPINGS = ROOT / "docs" / "examples" / "imports"


def read(name: str) -> bytes:
    if not (DATA / name).exists():
        pytest.skip(f"the foreign data set is not here: {DATA / name}")
    return (DATA / name).read_bytes()


def mapping(name: str) -> str:
    return (MAPPINGS / f"{name}.toml").read_text(encoding="utf-8")


def reasons(job: dict[str, list[dict[str, str]]]) -> dict[tuple[str, str], int]:
    """Count the job's problems by (column, first sentence of the English reason)."""
    tally: dict[tuple[str, str], int] = {}
    for problem in job["problems"]:
        key = (
            problem["column"],
            problem["en"].removeprefix("This value was not recognised. ").split(".")[0],
        )
        tally[key] = tally.get(key, 0) + 1
    return tally


def test_teamkinetic_volunteers_are_imported(volunteers: ImportClient) -> None:
    data, mapping_source = (
        read("teamkinetic-demo/Volunteer-data.csv"),
        mapping("teamkinetic-volunteers"),
    )
    assert counts(volunteers.run_import(data, mapping_source)) == ("refused", 397, 0, 37)
    job = volunteers.run_import(data, mapping_source, accept_valid="true")
    assert counts(job) == ("done", 397, 0, 37)
    assert reasons(job) == {
        ("MOBILE", "Enter a valid mobile number, or a landline number with its area code"): 30,
        ("GENDER", "Enter Female/Male"): 1,
        ("EMAIL", "Enter an email address"): 6,
    }
    assert counts(volunteers.run_import(data, mapping_source, accept_valid="true")) == (
        "done",
        0,
        397,
        37,
    )
    people = volunteers.store.people.collection
    assert people.count_documents({"identity.kind": "unverified"}) == 397
    # 21 rows have no gender. One also has a bad mobile number; the others are saved as incomplete.
    assert people.count_documents({"sex": {"$in": ["", None]}}) == 20


@pytest.mark.parametrize(
    ("file", "mapping_source", "accepted", "refused", "skipped", "records"),
    [
        ("teamkinetic-demo/Session-data.csv", "teamkinetic-sessions", 61, 0, 8, 3),
        ("teamkinetic-demo/Opportunity-data.csv", "teamkinetic-opportunities", 3, 0, 0, 3),
        ("nyc-service-2011/opportunities.csv", "nyc-service-2011", 617, 48, 0, 617),
    ],
)
def test_past_activities_are_imported_as_an_archive(
    activities: ImportClient,
    file: str,
    mapping_source: str,
    accepted: int,
    refused: int,
    skipped: int,
    records: int,
) -> None:
    data = read(file)
    job = activities.run_import(data, mapping(mapping_source), accept_valid="true")
    assert (*counts(job), job["skipped"]) == ("done", accepted, 0, refused, skipped)
    rows = activities.store.activities.rows
    assert rows.count_documents({"status": "closed"}) == records == rows.count_documents({})
    assert set(reasons(job)) <= {("category_desc", "This is required")}
    again = activities.run_import(data, mapping(mapping_source), accept_valid="true")
    assert counts(again) == ("done", 0, accepted, refused)
    assert rows.count_documents({}) == records


def test_past_activities_are_refused_without_the_archive_option(activities: ImportClient) -> None:
    data = read("nyc-service-2011/opportunities.csv")
    mapping_source = mapping("nyc-service-2011").replace('past = "archive"', "")
    job = activities.run_import(data, mapping_source, accept_valid="true")
    assert counts(job) == ("done", 0, 0, 665)
    sheet = read_table("x", activities.get(f"{job['id']}/problems").data)
    tally = Counter(row.cells["Reason"] for row in sheet.rows)
    assert sorted(tally.values()) == [48, 617]
    assert "Only future activities" in tally.most_common(1)[0][0]


def test_address_location_and_time_zone_are_mapped(activities: ImportClient) -> None:
    data = read("nyc-service-2011/opportunities.csv")
    activities.run_import(data, mapping("nyc-service-2011"), accept_valid="true")
    activity = activities.store.activities.rows.find_one({"imported.id": "5017"})
    assert activity["address"] == "37 Avenue"
    assert [round(degrees, 2) for degrees in activity["point"]["coordinates"]] == [-73.98, 40.73]
    assert activity["starts_at"].isoformat() == "2011-01-22T05:00:00+00:00"  # midnight in New York
