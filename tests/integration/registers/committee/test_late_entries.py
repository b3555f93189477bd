"""A leaving or a change of term that is entered after later duties. Today is 28 September 2026."""

from datetime import timedelta

from tests.integration.registers.committee import committee_helpers
from tests.integration.registers.committee.committee_helpers import SIXTH_TERM, form_with
from tests.integration.registers.desks import COUNTY, VILLAGE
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


def edit(office, path, **body):
    response = office.village.call("PUT", path, office.village.county, json=body)
    assert response.status_code == 200, response.json


def read_posts(office, *days):
    return [office.get(f"committee?day={day}")["items"][0]["post"] for day in days]


def test_a_new_post_leaves_last_years_roster_and_register(office, clock):
    path = f"committee-members/{office.add('王秀兰')}"
    clock.now += timedelta(days=1)
    days = ("2025-12-31", "2026-06-01", "2026-09-29")

    edit(office, path, name="王秀兰", post="chair")
    assert read_posts(office, *days) == ["member", "member", "chair"]
    [row] = office.get(f"registers/committee?organisation_id={COUNTY}&year=2025")["items"]
    assert row["post"] in ("执委", "Committee member")

    edit(office, path, name="王秀兰", post="chair", post_since="2026-03-01")
    edit(office, path, name="王秀兰", post="chair", workplace="县妇联")
    assert read_posts(office, *days) == ["member", "chair", "chair"]
    edit(office, path, name="王秀兰", post="chair", post_since="2021-06-01")
    assert read_posts(office, *days) == ["chair"] * 3


def test_a_delegate_counts_as_a_member_from_her_post_and_a_fresh_mistake_is_corrected(office):
    path = f"committee-members/{office.add('王秀兰', post=None, is_delegate=True)}"

    edit(office, path, name="王秀兰", is_delegate=True, post="chair", post_since="2026-03-01")
    edit(office, path, name="王秀兰", is_delegate=True, post="member")

    assert read_posts(office, "2025-12-31", "2026-03-01") == [None, "member"]
    assert [office.counted("member", day) for day in ("2025-12-31", "2026-03-01")] == [0, 1]


def test_an_earlier_term_is_added_corrected_and_voided_after_the_current_one(office):
    fourth = {"ordinal": 4, "starts": "2016-05-01", "ends": "2021-04-30"}
    too_late = fourth | {"starts": "2021-07-01", "ends": "2026-06-30"}
    assert office.refusal("committee-terms", organisation_id=COUNTY, **too_late) == "terms-overlap"
    term_id = office.post("committee-terms", organisation_id=COUNTY, **fourth)["committee_term_id"]
    office.add("李桂芳", term_id=term_id)
    office.add("王秀兰")

    assert [office.in_office(day) for day in ("2021-05-31", "2021-06-01")] == [
        ["李桂芳"],
        ["王秀兰"],
    ]
    assert office.village.browser(office.village.county).get(f"/desk/committee-terms/{term_id}")
    assert office.refusal(f"committee-terms/{term_id}/reopen") == "terms-overlap"
    edit(office, f"committee-terms/{term_id}", **fourth | {"starts": "2016-03-01"})
    assert office.in_office("2016-03-01") == ["李桂芳"]
    office.post(f"committee-terms/{term_id}/void")
    assert office.in_office("2016-03-01") == []


def test_last_years_register_keeps_her_workplace_until_it_is_corrected(office, clock):
    member_id = office.add("王秀兰", workplace="县医院", village_ids=[VILLAGE])
    clock.now += timedelta(days=1)

    def read_after_edit(**values):
        body = {"name": "王秀兰", "post": "member", **values}
        path = f"committee-members/{member_id}"
        assert office.village.call("PUT", path, office.village.county, json=body).status_code == 200
        [row] = office.get(f"registers/committee?organisation_id={COUNTY}&year=2025")["items"]
        return row["workplace"], bool(row["villages"]), row["post"]

    workplace, has_village, post = read_after_edit(workplace="县一中")
    assert (workplace, has_village) == ("县医院", True)
    corrected = read_after_edit(workplace="县二中", post="chair", changed_on="2021")
    assert corrected[:2] == ("县二中", True)
    assert corrected[2] != post


def test_the_form_asks_when_a_later_addition_took_office(office, clock):
    def add(name, **values):
        browser = office.village.browser(office.village.county)
        page = browser.get(f"/desk/committee-members/new?term_id={office.term_id}")
        form = form_with("name", page)
        for field, value in {"name": name, "post": "member", **values}.items():
            form[field] = value
        return form.submit(status="*")

    add("王秀兰")
    add("李桂芳")
    clock.now += timedelta(days=1)
    refusal = add("张梅")
    assert refusal.status_code == 422
    assert "post_since" not in form_with("name", refusal).fields
    add("张梅", entry="co_opted", joined_on="2026-09-01")
    add("赵红", is_elected=True)
    assert office.in_office("2025-12-31") == ["王秀兰", "李桂芳", "赵红"]
    assert "张梅" in office.in_office()
