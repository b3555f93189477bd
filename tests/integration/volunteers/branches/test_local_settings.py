"""The counties 东区 and 西区 have their own site settings and SMS codes.

"root" administers the city and "administrator" 东区. "stranger" lives in 西区, the others in 东区.
"""

from base64 import b64encode
from concurrent.futures import ThreadPoolExecutor

import pytest

from services.volunteers.membership.reorganisation.operations import (
    follow_moves,
    merge_organisation,
)
from shared.replicas.site import create_replica, letterhead, load_site
from tests.integration.volunteers.accounts.sms_sign_in_helpers import request_code, sent_codes
from tests.integration.volunteers.browsing import browser_as, field_errors, form_with
from tests.integration.volunteers.site.settings_page_helpers import (
    menu_links,
    picture,
    settings_form,
)

PAGE = "/office/settings/local"


def change(service, by="administrator", county="东区", **body):
    return service.call("PATCH", f"/branches/{service.organisation_id(county)}", by, json=body)


def change_city(service, **values):
    service.store.site.change(service.store.site.get(), values, service.clock())


def open_form(service, role="administrator"):
    url = f"{PAGE}?organisation_id={service.organisation_id('东区')}"
    return form_with(browser_as(service, role).get(url), "welcome")


def footer(service, role):
    return browser_as(service, role).get("/about").html.select_one("footer p").text


def count_sent(service, *phones):
    """Ask for a code to each phone or account. The response never tells whether one is sent."""
    before = len(sent_codes(service))
    for phone in phones:
        service.clock.advance(minutes=20)
        number = phone if phone.isdigit() else service.person(phone)["phone"]
        assert request_code(service, number).status_code == 204
    return len(sent_codes(service)) - before


def test_a_county_has_its_own_site_until_it_inherits_again(service):
    change_city(service, contact="市12338")
    assert PAGE in browser_as(service, "administrator").get("/office/settings/all").text
    form = open_form(service)
    form["name"], form["contact"] = "<东区妇联>", "区12338"
    form.submit(status=303)
    for role in ("volunteer", "organiser"):
        assert "<东区妇联>" in footer(service, role)
    for role in ("stranger", "root", None):
        assert "市12338" in footer(service, role)
    assert "区12338" in browser_as(service, None).get("/about").html.find(id="local-contacts").text
    form = open_form(service)
    form["contact"] = ""
    form.submit(status=303)
    assert "<东区妇联> · 市12338" in " ".join(footer(service, "volunteer").split())


def test_a_county_hides_other_areas_or_none_or_the_citys(service):
    everything = set(menu_links(service))
    change_city(service, hidden_areas=["families"])
    for areas, shows_all, hidden in (
        (["training"], False, {"培训"}),
        ([], True, set()),
        ([], False, {"关爱"}),
    ):
        form = open_form(service)
        form["hidden_areas"], form["shows_all_areas"] = areas, shows_all
        form.submit(status=303)
        assert everything - set(menu_links(service)) == hidden


def test_replicas_get_the_countys_letterhead_in_any_order(service):
    change_city(service, name_en="The City", colour="blue")
    change(service, name="东区妇联", colour="plum", logo=b64encode(picture(80)).decode())
    version = change(service, colour=None).json["effective"]["logo_version"]
    database, east = service.store.database, service.organisation_id("东区")
    events = service.events("site")
    database["site"].delete_many({})
    create_replica(database).keep(event["data"] for event in reversed(events))
    assert load_site(database, east).colour == "blue"
    head = letterhead(database, "en", east)
    assert head.name == "东区妇联"
    assert head.logo == browser_as(service, None).get(f"/assets/{version}/logo.png").body
    assert letterhead(database, "en", service.organisation_id("西区")).logo is None


@pytest.mark.parametrize(
    ("by", "county", "body", "status"),
    [
        ("administrator", "西区", {}, 403),
        ("administrator", "东区", {"sms_code_limit": 900}, 403),
        ("administrator", "东区", {"sms_code_limit": None}, 403),
        ("root", "东一镇", {}, 404),
        ("root", "试点市", {}, 404),
        ("root", "西区", {"sms_code_limit": 990}, 422),
        ("root", "东区", {"logo": "图"}, 422),
        ("root", "东区", {"filing": "1"}, 422),
    ],
)
def test_a_refused_change_writes_nothing(service, by, county, body, status):
    change(service, "root", sms_code_limit=10)
    before = service.store.site.get_all()
    assert change(service, by, county, name="新名称", **body).status_code == status
    assert service.store.site.get_all() == before


def test_two_administrators_do_not_overwrite_each_other(service):
    city, county = open_form(service, "root"), open_form(service)
    city["sms_code_limit"], county["name"] = "600", "东区妇联"
    city.submit(status=303)
    stale = open_form(service, "root")
    county.submit(status=303)
    stale.submit(status=412)
    [row] = service.call("GET", "/branches", "administrator").json["items"]
    assert (row["own"]["name"], row["sms_codes_a_day"]) == ("东区妇联", 600)
    form = settings_form(service)
    form["sms_code_limit"] = "600"
    assert set(field_errors(form.submit(status=422))) == {"sms_code_limit"}


def test_a_county_uses_up_only_its_own_codes_and_its_administrators_are_told(service):
    def is_told(role):
        return "sms_code_limit" in service.call("GET", "/today/volunteers", role).text

    change_city(service, sms_code_limit=6)
    assert count_sent(service, *["organiser", "coordinator"] * 3) == 2
    assert [*map(is_told, ("root", "administrator", "coordinator"))] == [True, True, False]
    assert count_sent(service, "stranger", "root") == 2
    change_city(service, sms_code_limit=60)
    assert not is_told("administrator")
    assert count_sent(service, "organiser") == 1


def test_strangers_cannot_use_up_a_countys_codes_even_by_registering(service):
    change(service, "root", sms_code_limit=4)
    phones = [f"1381234567{digit}" for digit in range(4)]
    assert count_sent(service, *phones) == 0
    for phone in phones:
        assert service.register(phone=phone).status_code == 201
    assert count_sent(service, *phones) == 2
    assert count_sent(service, "organiser", "coordinator", "organiser") == 2


def test_a_reset_code_goes_by_email_once_the_share_is_used(service):
    change(service, "root", sms_code_limit=1)
    count_sent(service, "organiser")
    service.register(phone="13812345670", email="mei@example.org")
    service.call("POST", "/volunteers/forgotten-password", json={"phone": "13812345670"})
    assert service.events()[-1]["data"]["by"] == "email"


def test_simultaneous_requests_keep_to_the_share(service):
    change(service, "root", sms_code_limit=3)
    counts, day = service.store.sms_counts, service.context.today
    people = [service.person("organiser")]
    with ThreadPoolExecutor(8) as threads:
        assert sum(threads.map(lambda _: counts.spend(people, day, service.clock()), range(8))) == 3
    assert set(counts.load_spending(day).counts.values()) == {3}


def test_a_merged_county_uses_its_successors_settings_until_that_is_revoked(service):
    east, west = map(service.organisation_id, ("东区", "西区"))
    change(service, name="东区妇联")
    change(service, "root", "西区", name="西区妇联", sms_code_limit=7)
    for revision, successor, name, share in ((1, east, "东区妇联", None), (2, None, "西区妇联", 7)):
        data = {"organisation_id": west, "successor_id": successor, "revision": revision}
        merge_organisation(data, context=service.context)
        follow_moves(context=service.context)
        assert name in footer(service, "stranger")
        assert service.store.sms_counts.load_budget().shares.get(west) == share
