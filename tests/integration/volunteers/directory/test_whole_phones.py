"""The directory's export with whole phone numbers."""

from tests.integration.volunteers.browsing import browser_as, form_with
from tests.integration.volunteers.claimants import add_listed
from tests.support.tables import read_table


def read_phones(data):
    return {row.cells["姓名"]: row.cells["电话"] for row in read_table("a.xlsx", data).rows}


def list_logged(service, key):
    return service.store.accesses.find_actions(key, ["list_export", "phone_export"])


def test_whole_numbers_are_asked_for_logged_and_never_a_hidden_womans(service):
    shown = add_listed(service, "孙桂香", "13911110001")
    hidden = add_listed(service, "钱秀梅", "13911110002")
    add_listed(service, "钱小雨", "13911110002")
    choice = {"is_left_off": True}
    service.call("PUT", f"/volunteers/{hidden}/name-choice", "coordinator", json=choice)
    query = f"organisation_id={service.organisation_id('东一村')}"
    browser = browser_as(service, "coordinator")

    linked = browser.get(f"/office/people/export.xlsx?{query}&whole_phones=yes")
    assert read_phones(linked.body)["孙桂香"] == "139****0001"
    assert list_logged(service, shown) == {"list_export"}

    by_page = form_with(browser.get(f"/office/people?{query}"), "whole_phones").submit()
    by_api = service.call("GET", f"/volunteers/export?{query}&whole_phones=true", "coordinator")
    expected = {"孙桂香": "13911110001", "钱秀梅": "", "钱小雨": ""}
    assert read_phones(by_page.body) == read_phones(by_api.data) == expected
    assert list_logged(service, shown) == {"list_export", "phone_export"}
    assert list_logged(service, hidden) == {"list_export"}


def test_no_export_says_where_a_hidden_woman_works(service):
    shown = add_listed(service, "孙桂香", "13911110001")
    hidden = add_listed(service, "钱秀梅", "13911110002")
    for key in (shown, hidden):
        values = {"workplace": "镇卫生院"}
        service.call("PATCH", f"/volunteers/{key}/background", "coordinator", json=values)
    choice = {"is_left_off": True}
    service.call("PUT", f"/volunteers/{hidden}/name-choice", "coordinator", json=choice)

    for query in ("", "whole_phones=true"):
        data = service.call("GET", f"/volunteers/export?{query}", "coordinator").data
        rows = read_table("a.xlsx", data).rows
        workplaces = {row.cells["姓名"]: row.cells["工作单位"] for row in rows}
        assert (workplaces["孙桂香"], workplaces["钱秀梅"]) == ("镇卫生院", "")
