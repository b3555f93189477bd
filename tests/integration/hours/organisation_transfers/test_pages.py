"""Pages for record transfers and successions.

A transfer changes which organisation certifies one volunteer's hours. A succession ("merger" on
the page) does so for all records of an organisation. ``office_site.open(who, grants)`` returns a
signed-in browser, by default of a county coordinator. SECOND is another staff member. TOWN (镇)
is under COUNTY, and ELSEWHERE (外县) is another county. ``#e-<field>`` selects a field's error
message.
"""

from services.hours.oversight.organisation_transfers.cases.transfers import TRANSFERS
from shared.cases import CaseRepository
from shared.security.auth import Identity
from tests.integration.hours.access_matrix.callers import COUNTY, ELSEWHERE, TOWN, VOLUNTEER
from tests.integration.hours.office_site import (
    ADMINISTRATOR,
    SECOND,
    OfficeSite,
    find_form,
    flash_message,
    submit,
)

SUCCESSIONS = "/office/transfers/successions"


def transfer(office_site: OfficeSite) -> str:
    """File a transfer from the other county to the town; return its page's URL."""
    by = Identity(VOLUNTEER, "Vaaa")
    service = office_site.service
    row = CaseRepository(TRANSFERS, service.context).create(
        {"from_id": ELSEWHERE, "to_id": TOWN}, by=by
    )
    return f"/office/transfers/{row['_id']}"


def test_coordinator_accepts_a_transfer(office_site: OfficeSite) -> None:
    path = transfer(office_site)
    page = office_site.open().get("/office/transfers").click(href=path)
    assert "外县" in page.text
    assert "镇" in page.text
    assert not page.html.select("[name=verdict][checked]")
    page = submit(find_form(page, "verdict"), verdict="accepted", reason="")
    assert page.html.select_one("#e-reason")
    page = submit(find_form(page, "verdict"), verdict="accepted", reason="欢迎")
    assert flash_message(page) == "Decision saved. There are no more pending items."
    assert office_site.service.store.custody.custodian(VOLUNTEER, ELSEWHERE) == TOWN


def test_coordinator_cannot_decide_own_transfer(office_site: OfficeSite) -> None:
    path = transfer(office_site)
    page = office_site.open(VOLUNTEER).get(path)
    assert "You cannot make this decision" in page.text
    assert not page.html.select("textarea")


def test_an_administrator_names_a_successor(office_site: OfficeSite) -> None:
    assert "Add merger" not in office_site.open().get(SUCCESSIONS).text
    page = office_site.open(SECOND, ADMINISTRATOR).get(SUCCESSIONS).click("Add merger")
    form = find_form(page, "reason")
    page = submit(form, from_organisation_id=TOWN, to_organisation_id=TOWN, reason="合并")
    assert page.status_int in (409, 422)
    assert page.html.select_one("#e-to_organisation_id")
    page = submit(find_form(page, "reason"), to_organisation_id=COUNTY)
    assert flash_message(page) == "Record saved."
    assert "合并" in page.html.select_one("dl").text
    submit(find_form(page, "reason"), reason="选错了")
    assert office_site.service.store.custody.successors() == {}


def test_a_volunteer_requests_the_return_of_a_record(office_site: OfficeSite) -> None:
    office_site.credit_attendance()
    way = {"from_id": TOWN, "to_id": COUNTY}
    row = CaseRepository(TRANSFERS, office_site.service.context).create(
        way, by=Identity(VOLUNTEER, "Vaaa")
    )
    page = office_site.open().get(f"/office/transfers/{row['_id']}")
    lead = page.html.select_one("#lead")
    assert " → " in lead.select_one(".item-title").text
    assert lead.select_one("strong").text == "2 h 28 min"
    office_site.service.database["custody"].update_one({}, {"$set": {"status": "accepted"}})
    page = submit(
        find_form(office_site.open(VOLUNTEER).get("/hours/transfer"), "to_organisation_id")
    )
    assert "Request transfer back" not in page.text
    assert office_site.service.database["custody"].find_one({"status": "asked"})["to_id"] == TOWN
