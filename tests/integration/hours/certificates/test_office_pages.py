"""Office pages for setting signatories and revoking certificates.

Signatories are the responsible person, the handler and the contact printed on an organisation's
certificates. ``office_site.open(who, grants)`` returns a signed-in browser, by default of a
county coordinator. TOWN belongs to that COUNTY (县) and ELSEWHERE does not. SECOND is another
staff member.
"""

from datetime import timedelta

from services.hours.benefits.certificates.domain.certificate import NUMBER
from shared.contracts.volunteers import VolunteerRegistered
from shared.ids import id_from
from tests.integration.hours.access_matrix.callers import COUNTY, ELSEWHERE, PATH, TOWN, VOLUNTEER
from tests.integration.hours.office_of_one_helpers import REASON, appoint
from tests.integration.hours.office_site import (
    ADMINISTRATOR,
    SECOND,
    OfficeSite,
    find_form,
    flash_message,
    submit,
)
from tests.integration.hours.service import HoursService, person
from tests.unit.hours.attendances import attendance

SETTINGS_PAGE = "/office/hours/certificates"


def test_signatories_are_inherited_from_the_parent_organisation(office_site: OfficeSite) -> None:
    browser = office_site.open()
    form = find_form(browser.get(SETTINGS_PAGE, {"organisation_id": COUNTY}), "responsible")
    page = submit(form, responsible="陈月华", handler="", contact="人民路 12 号")
    assert page.html.select_one("#e-handler")
    page = submit(find_form(page, "responsible"), handler="李敏")
    assert flash_message(page) == "Saved."
    town = browser.get(SETTINGS_PAGE, {"organisation_id": TOWN})
    assert "县" in town.html.select_one(".alert-info").text
    assert find_form(town, "responsible")["responsible"].value == "陈月华"


def test_revoking_an_unknown_certificate_returns_404(office_site: OfficeSite) -> None:
    browser = office_site.open()
    browser.get(SETTINGS_PAGE)
    fields = {"csrf": browser.cookies["csrf"], "form": "revoke", "number": "X-1", "reason": "误发"}
    page = browser.post(SETTINGS_PAGE, fields, status=404)
    assert find_form(page, "number")["number"].value == "X-1"


def test_signatories_outside_the_callers_scope_are_hidden(office_site: OfficeSite) -> None:
    at = {name: {"organisation_id": name} for name in (TOWN, ELSEWHERE)}
    for name, place in at.items():
        form = find_form(
            office_site.open(SECOND, ADMINISTRATOR).get(SETTINGS_PAGE, place), "responsible"
        )
        submit(form, responsible=f"陈{name[0]}", handler="李敏", contact="人民路 12 号")
    own_page = office_site.open().get(SETTINGS_PAGE, at[TOWN])
    assert find_form(own_page, "responsible")["responsible"].value == f"陈{TOWN[0]}"
    refused = office_site.open().get(SETTINGS_PAGE, at[ELSEWHERE], status=403)
    assert f"陈{ELSEWHERE[0]}" not in refused.text
    assert not refused.html.select("main form")


def test_coordinator_sets_signatories_from_the_print_page_and_submitting_twice_issues_once(
    office_site: OfficeSite, service: HoursService
) -> None:
    service.credit(attendance(volunteer_id=VOLUNTEER, organisation_id=TOWN, organisation_path=PATH))
    browser = office_site.open()
    page = browser.get(f"{SETTINGS_PAGE}/print", {"volunteer_ids": VOLUNTEER})
    form = find_form(page.click("Set the signatories"), "responsible")
    page = submit(form, responsible="陈月华", handler="李敏", contact="人民路 12 号")
    form = find_form(page, "volunteer_ids")
    submit(form)
    result = submit(form)
    assert flash_message(result) == "1 certificate issued."
    assert service.database["certificates"].count_documents({}) == 1
    assert result.click("Download PDF").content_type == "application/pdf"


def test_certificates_issued_in_a_closed_tab_are_found_again_and_not_issued_twice(
    office_site: OfficeSite, service: HoursService
) -> None:
    office_site.credit_attendance()
    browser = office_site.open()
    form = find_form(browser.get(SETTINGS_PAGE), "responsible")
    submit(form, responsible="陈月华", handler="李敏", contact="人民路 12 号")

    def issue(**typed: str) -> str:
        page = browser.get(f"{SETTINGS_PAGE}/print", {"volunteer_ids": VOLUNTEER})
        return submit(find_form(page, "volunteer_ids"), **typed).request.path

    first = issue()
    assert issue() == first
    assert service.database["certificates"].count_documents({}) == 1
    [link] = browser.get(f"{SETTINGS_PAGE}/print").html.select("#latest a")
    assert (link.text, link["href"]) == ("1 certificate: 王秀英", first)
    assert not office_site.open(SECOND).get(f"{SETTINGS_PAGE}/print").html.select("#latest")

    submit(find_form(browser.get(SETTINGS_PAGE), "reason"), reason="单位名称有误")
    after_revoking = issue()
    assert len({first, after_revoking, issue(language="en")}) == 3


def test_a_certificate_keeps_its_number_that_day_whoever_is_printed_with_it(
    office_site: OfficeSite, service: HoursService
) -> None:
    names = ("安春兰", "白夏荷", "常秋菊", "丁冬梅")
    an, bai, chang, without_hours = ids = [id_from(name) for name in names]
    for index, (key, name) in enumerate(zip(ids, names, strict=True)):
        service.replicate(VolunteerRegistered, person(key, PATH, name=name, number=f"V1{index}"))
    home = {"organisation_id": TOWN, "organisation_path": PATH}
    for key in (an, bai, chang):
        service.credit(attendance(name=key, volunteer_id=key, **home))
    browser = office_site.open()
    form = find_form(browser.get(SETTINGS_PAGE), "responsible")
    submit(form, responsible="陈月华", handler="李敏", contact="人民路 12 号")

    def issue(*holder_ids: str) -> list[str]:
        page = browser.get(f"{SETTINGS_PAGE}/print", {"volunteer_ids": ",".join(holder_ids)})
        result = submit(find_form(page, "volunteer_ids"))
        assert result.click("Download PDF").content_type == "application/pdf"
        return NUMBER.findall(result.html.select_one("#issued").text)

    def list_latest() -> set[str]:
        return {a.text for a in browser.get(f"{SETTINGS_PAGE}/print").html.select("#latest a")}

    first, second = issue(an, bai, without_hours)
    assert issue(an, bai) == [first, second]
    third, kept = issue(chang, bai)
    assert kept == second
    assert issue(an, bai, chang) == [first, second, third]
    assert service.database["certificates"].count_documents({}) == 3

    service.clock.now += timedelta(minutes=1)
    service.credit(attendance(name="another", day=-1, volunteer_id=bai, **home))
    kept, renewed = issue(an, bai)
    assert kept == first
    assert renewed != second
    assert "2 certificates: 安春兰, 白夏荷" in list_latest()

    service.database["people"].update_one({"_id": bai}, {"$set": {"organisation_path": "/other/"}})
    assert "2 certificates: 安春兰…" in list_latest()
    assert "白夏荷" not in "".join(list_latest())


def test_coordinator_sees_what_a_period_leaves_out_before_it_is_certified(
    office_site: OfficeSite, service: HoursService
) -> None:
    service.credit(attendance(volunteer_id=VOLUNTEER, organisation_id=TOWN, organisation_path=PATH))
    browser = office_site.open()
    form = find_form(browser.get(SETTINGS_PAGE), "responsible")
    submit(form, responsible="陈月华", handler="李敏", contact="人民路 12 号")
    page = browser.get(f"{SETTINGS_PAGE}/print", {"volunteer_ids": VOLUNTEER})
    page = page.click("Last ten years")
    form = find_form(page, "volunteer_ids")
    assert form["from"].value.endswith("-01-01")
    assert "Leaves out" not in page
    page = submit(form, to=form["from"].value)
    page.mustcontain("Nothing is issued yet", "Leaves out")
    page = submit(find_form(page, "volunteer_ids"))
    assert "Nothing is issued yet" not in page


def test_first_signatories_form_offers_the_contact_of_the_site(
    office_site: OfficeSite, service: HoursService
) -> None:
    service.database["site"].update_one({"_id": "site"}, {"$set": {"contact": "8800"}}, upsert=True)
    form = find_form(office_site.open().get(SETTINGS_PAGE), "responsible")
    assert (form["responsible"].value, form["contact"].value) == ("", "8800")
    assert flash_message(submit(form, responsible="陈月华", handler="李敏")) == "Saved."


def test_coordinator_revokes_her_own_certificate_only_without_a_colleague(
    office_site: OfficeSite, service: HoursService
) -> None:
    office_site.credit_attendance()
    appoint(office_site, SECOND)
    colleague = office_site.open(SECOND)
    form = find_form(colleague.get(SETTINGS_PAGE), "responsible")
    submit(form, responsible="陈月华", handler="李敏", contact="人民路 12 号")
    page = colleague.get(f"{SETTINGS_PAGE}/print", {"volunteer_ids": VOLUNTEER})
    page = submit(find_form(page, "volunteer_ids"))
    assert flash_message(page) == "1 certificate issued."
    appoint(office_site, VOLUNTEER)
    page = office_site.open(VOLUNTEER).get(SETTINGS_PAGE)
    assert page.html.select("#issued tbody form")
    page = submit(find_form(page, "reason"), reason="单位名称有误")
    assert "Ask another coordinator" in page
    assert not page.html.select("[name=alone_reason]")
    service.database["people"].delete_one({"_id": SECOND})  # as if never appointed
    page = submit(find_form(page, "reason"), reason="单位名称有误")
    page = submit(find_form(page, "alone_reason"), **REASON)
    assert flash_message(page) == "Certificate revoked."


def test_print_page_asks_who_signs_now_and_the_issued_certificate_stays(
    office_site: OfficeSite, service: HoursService
) -> None:
    service.credit(attendance(volunteer_id=VOLUNTEER, organisation_id=TOWN, organisation_path=PATH))
    appoint(office_site, SECOND)
    service.database["people"].update_one({"_id": SECOND}, {"$set": {"name": "李敏"}})
    browser = office_site.open()
    form = find_form(browser.get(SETTINGS_PAGE), "responsible")
    submit(form, responsible="陈月华", handler="李敏", contact="人民路 12 号")
    print_url = f"{SETTINGS_PAGE}/print?volunteer_ids={VOLUNTEER}"
    submit(find_form(browser.get(print_url), "volunteer_ids"))
    service.database["people"].update_one({"_id": SECOND}, {"$set": {"roles": []}})

    page = submit(find_form(browser.get(print_url), "volunteer_ids"))
    page.mustcontain("Who signs now?", "must enter who signs now")
    form = find_form(page.click("Set the signatories"), "responsible")
    page = submit(form, handler="何静")
    submit(find_form(page, "volunteer_ids"))
    issuers = [row["issuer"] for row in service.database["certificates"].find()]
    assert sorted(row["handler"] for row in issuers) == ["何静", "李敏"]
    assert {row["responsible"] for row in issuers} == {"陈月华"}
