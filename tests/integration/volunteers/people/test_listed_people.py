"""A coordinator confirms on-site entries, states that people are adults and adds ID numbers.

``service`` is the volunteers service. Its account "coordinator" manages the county 东区.
"""

from typing import Any

from tests.integration.volunteers.browsing import browser_as, form_posting_to, form_with
from tests.integration.volunteers.claimants import add_listed, enter_on_site
from tests.integration.volunteers.conftest import VolunteersService
from tests.unit.volunteers.samples import card


def published(service: VolunteersService, key: str) -> dict[str, Any]:
    return service.events(_id=key)[-1]["data"]


def task_kinds(service: VolunteersService) -> list[str]:
    tasks = service.call("GET", "/today/volunteers", "coordinator").get_json()["items"]
    return [task["kind"] for task in tasks]


def test_one_tap_on_today_lists_someone_whom_an_organiser_entered(
    service: VolunteersService,
) -> None:
    key = enter_on_site(service)
    assert "listed" not in published(service, key)
    browser = browser_as(service, "coordinator")
    assert "周小红" in browser.get("/office/people/confirm-entries").text
    assert "id_check" in task_kinds(service)
    form = form_with(browser.get(f"/office/people/{key}"), "volunteer_id")
    assert "现场登记已确认" in form.submit(status=303).follow().text
    state = published(service, key)
    assert (state["listed"], state["identified"]) == (True, False)
    assert "id_check" not in task_kinds(service)


def test_someone_whom_a_coordinator_enters_is_listed_at_once(service: VolunteersService) -> None:
    assert published(service, enter_on_site(service, by="coordinator"))["listed"] is True


def test_adults_are_stated_in_bulk_and_the_statement_can_be_undone(
    service: VolunteersService,
) -> None:
    keys = [add_listed(service, name) for name in ("李桂英", "王秀英")]
    add_listed(service, "陈玉梅", born="1970")
    page = browser_as(service, "coordinator").get("/office/people/adults")
    assert "陈玉梅" not in page.text
    result = form_with(page, "volunteer_id").submit(status=303).follow()
    assert [published(service, key)["adult"] for key in keys] == [True, True]
    assert service.store.people.get(keys[0])["adult"]["by"] == service.person("coordinator")["_id"]
    assert "unknown_age" not in task_kinds(service)
    form_posting_to(result, "/office/people/adults/withdraw").submit(status=303)
    assert [published(service, key)["adult"] for key in keys] == [False, False]


def test_the_statement_leads_back_to_the_page_that_asked(service: VolunteersService) -> None:
    add_listed(service)
    page = browser_as(service, "coordinator").get("/office/people/adults?then=/office/schedule")
    assert form_with(page, "volunteer_id").submit(status=303).location == "/office/schedule"


def test_a_birth_date_on_record_refuses_the_whole_statement(service: VolunteersService) -> None:
    child = add_listed(service, "王小雨", born=str(service.context.today.year - 16))
    body = {"volunteer_ids": [key := add_listed(service), child]}
    response = service.call("POST", "/volunteers/adult-statements", "coordinator", json=body)
    assert response.status_code == 409
    assert "adult" not in service.store.people.get(key)


def test_the_table_saves_good_id_numbers_and_names_what_is_wrong_with_others(
    service: VolunteersService,
) -> None:
    good, swapped, mistyped, blank = (
        add_listed(service, name, born="1970") for name in ("甲一", "乙二", "丙三", "丁四")
    )
    numbers = {
        good: card(birth="19700512", sex="female"),
        swapped: card(birth="19820101", sex="female"),
        mistyped: "12345",
    }
    page = browser_as(service, "coordinator").get("/office/people/id-numbers")
    form = form_with(page, f"number_{good}")
    for key, number in numbers.items():
        form[f"number_{key}"] = number
    result = form.submit(status=422)
    result.mustcontain("已保存 1 人", "是否填错了行", no=[numbers[good], numbers[swapped]])
    refused = {field["name"] for field in result.html.select("input.is-invalid")}
    assert refused == {f"number_{swapped}", f"number_{mistyped}"}
    incomplete = [service.store.people.get(key)["by_name_only"] for key in (*numbers, blank)]
    assert incomplete == [False, True, True, True]
