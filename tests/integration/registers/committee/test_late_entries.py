"""A leaving or a change of term that is entered after later duties. Today is 28 September 2026."""

from tests.integration.registers.committee import committee_helpers
from tests.integration.registers.committee.committee_helpers import SIXTH_TERM
from tests.integration.registers.desks import COUNTY
from tests.integration.registers.families import conftest as families

office = committee_helpers.office
village = families.village


def visits_by_term(office):
    rows = office.get(f"registers/committee?organisation_id={COUNTY}&year=2026")["items"]
    return {row["term"]: row["visit"] for row in rows}


def test_a_leaving_before_her_duty_is_refused_with_its_day(office):
    member_id = office.add("王秀兰")
    office.record(member_id, "2026-09-10")
    body = {"day": "2026-09-01", "reason": "工作调动"}
    path = f"committee-members/{member_id}/leave"
    refusal = office.village.call("POST", path, office.village.county, json=body).json
    assert refusal["type"] == "/problems/duties-outside-office"
    assert "王秀兰" in refusal["detail"]
    assert office.in_office() == ["王秀兰"]


def test_later_duties_pass_into_the_new_term_and_return_with_its_undo(office):
    member_id = office.add("王秀兰")
    for day in ("2026-08-10", "2026-09-10", "2026-09-11"):
        office.record(member_id, day)
    handover = f"{office.term}/handover"
    assert office.refusal(handover, **SIXTH_TERM) == "duties-outside-office"
    office.post(handover, **SIXTH_TERM, continuing=[{"member_id": member_id}])
    assert sorted(visits_by_term(office).values()) == [1, 2]
    office.post(f"{office.term}/reopen")
    assert [*visits_by_term(office).values()] == [3]


def test_an_ended_term_counts_a_replacement_instead_of_the_leaver(office):
    leaver_id = office.add("王秀兰")
    office.post(f"committee-members/{leaver_id}/leave", day="2025-03-01", reason="工作调动")
    office.add("李桂芳", entry="substitute", joined_on="2025-03-02")
    office.post(f"{office.term}/end", day="2026-09-01")
    browser = office.village.browser(office.village.county)
    assert "执委1人" in browser.get(f"/desk/committee?term_id={office.term_id}").text
    lead = browser.get(f"/desk/{office.term}").html.select_one("#lead").text
    assert "李桂芳" in lead
    assert "王秀兰" not in lead
