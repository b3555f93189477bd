"""Office pages for simulating rules and applying the result.

A simulation ("trial" in URLs) shows how other rules would change past hours.
``office_site.open(who, grants)`` returns a signed-in browser, by default of a county
coordinator. SECOND is another coordinator. ``office_site.credit_attendance(check_in, check_out)``
credits VOLUNTEER (王秀英) at a 09:00 to 11:30 shift. ``grace_before`` and ``grace_after`` are the
minutes that count around a shift. ``#e-<field>`` selects a field's error message.
"""

from typing import Any

from services.hours.oversight.rule_simulations.operations.recount import recount_by_rules
from services.hours.oversight.rule_simulations.operations.requests import PROPAGATION_DELAY
from tests.integration.hours.access_matrix.callers import TOWN, VOLUNTEER
from tests.integration.hours.office_site import SECOND, OfficeSite, find_form, flash_message, submit
from tests.support.tables import read_table


def work(office_site: OfficeSite) -> None:
    """Run the simulation worker until it is idle."""
    service = office_site.service
    while recount_by_rules(context=service.context):
        pass


def begin(office_site: OfficeSite, **values: str) -> Any:
    """Start a simulation of 1 to 3 May and return the resulting page."""
    page = office_site.open().get(f"/office/rules/trials/new?organisation_id={TOWN}")
    form = find_form(page, "from", "to")
    for name, value in {"from": "2026-05-01", "to": "2026-05-03", **values}.items():
        form[name] = value
    return submit(form)


def test_simulation_shows_progress_and_then_each_volunteers_change(office_site: OfficeSite) -> None:
    office_site.credit_attendance("08:50", "11:30")
    page = begin(office_site, **{"values.grace_before": "0"})
    assert page.headers["Refresh"] == "3"
    assert page.html.select_one("progress")
    assert not page.html.select("main textarea"), "nothing to apply yet"
    work(office_site)
    page = office_site.open().get(page.request.path)
    assert "Refresh" not in page.headers
    [row] = page.html.select("table tbody tr")
    assert "王秀英" in row.text
    assert "-10 min" in row.text
    assert [element.text for element in page.html.select(".stat-value > span")] == [
        "1",
        "None",
        "−10 min",
    ]
    assert office_site.service.minutes(VOLUNTEER) == 160, "nothing was changed"
    table = page.click("Download CSV")
    assert len(read_table("t.csv", table.body).rows) == 1
    listed = office_site.open().get(f"/office/rules/trials?organisation_id={TOWN}")
    assert listed.html.select_one(f"a[href='{page.request.path}']")


def test_second_coordinator_applies_the_simulation(office_site: OfficeSite) -> None:
    office_site.credit_attendance("08:50", "11:30")
    path = begin(office_site, **{"values.grace_before": "0"}).request.path
    work(office_site)
    own_page = office_site.open().get(path)
    assert "A second person must approve it" in own_page.html.select_one("[role=note]").text
    assert not own_page.html.select("main textarea")
    page = office_site.open(SECOND).get(path)
    page = submit(find_form(page, "reason"), reason="")
    assert page.html.select_one("#e-reason")
    page = submit(find_form(page, "reason"), reason="按新办法重新计算")
    assert flash_message(page) == "Applying the rules. Hours are being recalculated."
    assert page.headers["Refresh"] == "3"
    office_site.service.clock.now += PROPAGATION_DELAY
    work(office_site)
    assert office_site.service.minutes(VOLUNTEER) == 150
    page = office_site.open().get(path)
    assert "按新办法重新计算" in page.text
    assert "Applied" in page.text


def test_coordinator_who_would_gain_cannot_apply(office_site: OfficeSite) -> None:
    office_site.credit_attendance("09:00", "11:50", volunteer_id=SECOND, name="hers")
    path = begin(office_site, **{"values.grace_after": "20"}).request.path
    work(office_site)
    page = office_site.open(SECOND).get(path)
    assert "would increase your own hours" in page.text
    assert not page.html.select("main textarea")


def test_errors_appear_beside_their_fields_and_input_is_kept(office_site: OfficeSite) -> None:
    page = begin(office_site)
    assert page.html.select_one("#trouble a[href='#f-values']")
    page = begin(office_site, **{"values.step": "0"})
    assert page.html.select_one("#e-values\\.step")
    page = begin(office_site, **{"values.step": "15", "to": "2026-04-01"})
    assert page.html.select_one("#e-to")
    assert find_form(page, "from")["values.step"].value == "15"
    assert office_site.service.database["trials"].count_documents({}) == 0
