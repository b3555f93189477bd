"""A day of election that is corrected after the change of term. Today is 28 September 2026."""

import pytest

from tests.integration.registers.committee import committee_helpers
from tests.integration.registers.committee.committee_helpers import SIXTH_TERM
from tests.integration.registers.desks import COUNTY
from tests.integration.registers.families import conftest as families

office = committee_helpers.office
village = families.village


def visits_by_term(office):
    rows = office.get(f"registers/committee?organisation_id={COUNTY}&year=2026")["items"]
    return {row["term"]: row["visit"] for row in rows}


def correct_election(office, term, day):
    path = f"committee-terms/{term['committee_term_id']}"
    body = {**SIXTH_TERM, "starts": day}
    return office.village.call("PUT", path, office.village.county, json=body)


@pytest.mark.parametrize(("day", "visits"), [("2026-08-01", [0, 3]), ("2026-09-20", [3, 0])])
def test_a_corrected_election_day_also_ends_the_former_term_and_divides_the_duties(
    office, day, visits
):
    member_id = office.add("王秀兰")
    for duty_day in ("2026-08-10", "2026-09-10", "2026-09-11"):
        office.record(member_id, duty_day)
    continuing = [{"member_id": member_id}]
    term = office.post(f"{office.term}/handover", **SIXTH_TERM, continuing=continuing)

    assert correct_election(office, term, day).status_code == 200
    assert office.get(office.term)["done"]["day"] == day
    assert [count for _, count in sorted(visits_by_term(office).items())] == visits
    assert [office.counted("member", on) for on in ("2026-08-15", "2026-09-15")] == [1, 1]
    office.post(f"{office.term}/reopen")
    assert [*visits_by_term(office).values()] == [3]


def test_an_earlier_election_day_names_the_duties_of_those_who_did_not_continue(office):
    office.record(office.add("王秀兰"), "2026-08-10")
    term = office.post(f"{office.term}/handover", **SIXTH_TERM)

    assert "王秀兰" in correct_election(office, term, "2026-08-01").json["detail"]
    assert correct_election(office, term, "2021-01-01").status_code == 422
    assert office.get(office.term)["done"]["day"] == SIXTH_TERM["starts"]
