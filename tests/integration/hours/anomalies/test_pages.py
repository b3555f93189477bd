"""Office pages for reviewing findings and freezing wallets.

A finding is a suspicious pattern of credited hours that a scan reports for staff to review. A
frozen wallet cannot spend its time credits. ``office_site.open(who, grants)`` returns a
signed-in browser, by default of a county coordinator. FILER recorded the suspicious hours;
SECOND is another staff member. "Vaaa" is VOLUNTEER's volunteer number.
"""

from typing import Any

import pytest

from services.hours.oversight.anomalies.domain.detectors import Thresholds
from services.hours.oversight.anomalies.operations import detect
from tests.integration.hours.access_matrix.callers import VOLUNTEER
from tests.integration.hours.office_api import FILER
from tests.integration.hours.office_site import (
    ADMINISTRATOR,
    SECOND,
    OfficeSite,
    find_form,
    flash_message,
    submit,
)
from tests.unit.hours.attendances import at


@pytest.fixture
def finding(office_site: OfficeSite) -> str:
    """Return the URL of a finding about night hours that FILER recorded for VOLUNTEER."""
    office_site.credit_attendance(
        "21:00", "25:00", shift=("21:00", "25:00"), recorded_by=FILER, name="night"
    )
    office_site.service.clock.now = at("26:00")
    assert detect(context=office_site.service.context, limits=Thresholds())
    [row] = office_site.service.database["findings"].find({"kind": "at_night"})
    return f"/office/findings/{row['_id']}"


def frozen(office_site: OfficeSite) -> list[Any]:
    return list(office_site.service.database["freezes"].find({"lifted": None}))


def test_finding_page_shows_the_explanation_and_evidence(
    office_site: OfficeSite, finding: str
) -> None:
    page = office_site.open().get("/office/findings").click(href=finding)
    assert "minutes recorded at night" in page.text
    assert page.html.select_one(f"a[href='/office/people/{VOLUNTEER}']")
    assert page.html.select_one(f"a[href='/office/people/{FILER}']")
    assert "敬老院陪伴" in page.text
    chinese = office_site.open(language="zh").get(finding)
    assert "请核实时间是否属实" in chinese.text


def test_finding_names_the_api_key_that_recorded_the_hours(office_site: OfficeSite) -> None:
    night = ("21:00", "25:00")
    office_site.credit_attendance(*night, shift=night, recorded_by=FILER, api_key="Town website")
    office_site.service.clock.now = at("26:00")
    detect(context=office_site.service.context, limits=Thresholds())
    [row] = office_site.service.database["findings"].find({"kind": "at_night"})
    assert "(API: Town website)" in office_site.open().get(f"/office/findings/{row['_id']}").text


@pytest.mark.parametrize("url", ["/office/findings", "/office/hours"])
def test_one_button_in_a_list_dismisses_it(office_site: OfficeSite, finding: str, url: str) -> None:
    forms = office_site.open().get(url).forms.values()
    response = next(form for form in forms if form.action.startswith(finding)).submit(status=303)
    assert response.location == url
    assert office_site.service.database["findings"].distinct("status") == ["dismissed"]
    assert frozen(office_site) == []


@pytest.mark.parametrize("note", ["", "夜间值守，有签到表"])
def test_its_page_dismisses_it_with_or_without_a_note(
    office_site: OfficeSite, finding: str, note: str
) -> None:
    forms = office_site.open().get(finding).forms.values()
    form = next(form for form in forms if "form" in form.fields and form["form"].value == "dismiss")
    assert flash_message(submit(form, reason=note)).startswith("Decision saved.")
    assert office_site.service.database["findings"].distinct("decision.reason") == [note]


def test_freeze_must_be_lifted_by_a_second_person(office_site: OfficeSite, finding: str) -> None:
    form = find_form(office_site.open().get(finding), "volunteer_ids")
    assert not form["volunteer_ids"].checked
    page = submit(form, reason="正在核实")
    assert page.status_int == 422
    assert "Choose at least one person" in page.text
    assert frozen(office_site) == []
    form = find_form(page, "volunteer_ids")
    assert form["reason"].value == "正在核实"
    form["volunteer_ids"] = True
    assert flash_message(submit(form)) == "Decision saved. There is nothing else to review."
    assert [item["volunteer_id"] for item in frozen(office_site)] == [VOLUNTEER]
    href = f"/office/hours/freezes/{VOLUNTEER}"
    own_page = office_site.open().get("/office/hours/freezes").click(href=href)
    assert "You cannot make this decision" in own_page.text
    assert not own_page.html.select("textarea")
    page = office_site.open(SECOND).get(href)
    assert (
        flash_message(submit(find_form(page, "reason"), reason="已核实"))
        == "Status updated. The record has been kept."
    )
    assert frozen(office_site) == []


def test_its_subjects_do_not_see_a_finding(office_site: OfficeSite, finding: str) -> None:
    for who in (VOLUNTEER, FILER):
        browser = office_site.open(who)
        browser.get(finding, status=403)
        for url in ("/office/findings", "/office/hours"):
            assert finding not in browser.get(url).text


def test_a_wallet_is_frozen_by_number(office_site: OfficeSite) -> None:
    page = office_site.open().get("/office/hours/freezes").click("Freeze a wallet")
    page = submit(find_form(page, "volunteer_id"), volunteer_id="V000", reason="正在核实")
    assert "No one was found for" in page.html.select_one("#e-volunteer_id").text
    page = submit(find_form(page, "volunteer_id"), volunteer_id="Vaaa")
    assert flash_message(page) == "Record saved."
    new = office_site.open().get("/office/hours/freezes/new?volunteer_id=Vaaa")
    assert "Vaaa is " in new.text
    outsider = office_site.open(SECOND, [("coordinator", f"/{'e' * 24}/")])
    assert "Vaaa is " not in outsider.get("/office/hours/freezes/new?volunteer_id=Vaaa").text
    again = submit(find_form(new, "volunteer_id"), reason="再次")
    assert again.status_int == 409
    assert "正在核实" in again.text


def test_hours_served_in_another_office_link_only_to_pages_that_each_office_may_open(
    office_site: OfficeSite, finding: str
) -> None:
    form = find_form(office_site.open().get("/office/hours/freezes/new"), "volunteer_id")
    submit(form, volunteer_id="Vaaa", reason="正在核实")
    [journal] = office_site.service.journals()
    profile, line = f"/office/people/{VOLUNTEER}", f"/office/hours/lines/{journal['_id']}"
    of_the_host = (finding, line, f"/office/hours/freezes/{VOLUNTEER}")
    of_her_office = (f"/hours/people/{VOLUNTEER}", f"/hours/{journal['_id']}")

    def find_links(target: str, urls: tuple[str, ...], browser: Any) -> list[bool]:
        return [f'href="{target}"' in browser.get(url).text for url in urls]

    assert find_links(profile, of_the_host, office_site.open()) == [True] * 3
    assert find_links(line, of_her_office, office_site.open()) == [True] * 2
    elsewhere = f"/{'e' * 24}/"
    moved = {"$set": {"organisation_path": elsewhere}}
    office_site.service.database["people"].update_one({"_id": VOLUNTEER}, moved)
    her_office = office_site.open(SECOND, [("coordinator", elsewhere)])
    assert find_links(profile, of_the_host, office_site.open()) == [False] * 3
    assert find_links(line, of_her_office, her_office) == [False] * 2


def test_only_an_administrator_can_request_a_scan(office_site: OfficeSite) -> None:
    page = office_site.open(SECOND, ADMINISTRATOR).get("/office/findings")
    form = next(form for form in page.forms.values() if form.action.endswith("/look"))
    assert "within a minute" in flash_message(submit(form))
    assert "Scan now" not in office_site.open().get("/office/findings").text
