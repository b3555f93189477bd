"""An activity's form offers every choice, and keeps the stored ones that are no longer on offer."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

import pytest
from playwright.sync_api import Browser, Page, Route, expect

from tests.integration.activities.browsers import organiser_browser
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import COUNTY, PATHS, TOWN, activity_fields, problem_type

_MANY = 520  # more than any list once held


def add_many(service: ActivitiesService) -> dict[str, set[str]]:
    """Give the town villages, each with a team and a venue, and return their ids by form field."""
    ids = {name: [f"{name}{number:022x}" for number in range(_MANY)] for name in ("a1", "a2", "a3")}
    villages, teams, venues = [], [], []
    for number, (village, team, venue) in enumerate(zip(*ids.values(), strict=True)):
        path, active = f"{PATHS[TOWN]}{village}/", {"status": "active", "revision": 1}
        owner = {"organisation_id": village, "organisation_path": path}
        villages.append({"_id": village, "name": f"第{number}村妇联", "path": path, **active})
        teams.append({"_id": team, "name": "巾帼服务队", "leader_ids": [], **owner, **active})
        venues.append(
            {"_id": venue, "title": "妇女之家", "kind": "place", "status": "open", **owner}
        )
    for name, rows in (("organisations", villages), ("teams", teams), ("cases", venues)):
        service.store.database[name].insert_many(rows)
    fields = ("organisation_id", "team_ids", "place_id")
    return {field: set(keys) for field, keys in zip(fields, ids.values(), strict=True)}


def add_draft(service: ActivitiesService, **fields: Any) -> str:
    body, headers = activity_fields(service, **fields), service.organiser_headers()
    return service.request("POST", "/activities", body, by=headers).json["activity_id"]


def test_long_lists_are_whole_and_searched_and_tell_namesakes_apart(
    service: ActivitiesService,
) -> None:
    ids = add_many(service)
    page = organiser_browser(service).get("/organise/new").html
    for field, expected in ids.items():
        control = page.select_one(f"#f-{field}")
        assert expected <= {row["value"] for row in control.select("option, input")}
        assert "cun村" in control.select_one("script[src$='choices.js']")["data-readings"]
    assert "妇女之家（第519村妇联）" in page.select_one("#f-place_id").text
    assert "巾帼服务队（第519村妇联）" in page.select_one("#f-team_ids").text


@contextmanager
def open_new_form(service: ActivitiesService, chromium: Browser) -> Iterator[Page]:
    """Yield the form for a new activity in a browser, unfolded."""
    client = organiser_browser(service)

    def serve(route: Route) -> None:
        response = client.get(route.request.url, expect_errors=True)
        route.fulfill(
            status=response.status_int, content_type=response.content_type, body=response.body
        )

    with chromium.new_page() as page:
        page.route("**/*", serve)
        page.goto("http://kindhours.test/organise/new")
        page.evaluate("document.querySelectorAll('details').forEach(fold => fold.open = true)")
        yield page


@pytest.mark.system
def test_a_venue_fills_in_the_location_but_replaces_none_that_was_typed(
    service: ActivitiesService, chromium: Browser
) -> None:
    owner = {"organisation_id": TOWN, "organisation_path": PATHS[TOWN]}
    venue = {"kind": "place", "status": "open", **owner}
    first, second = "a" * 24, "b" * 24
    service.store.database["cases"].insert_many(
        [
            {"_id": first, "title": "妇女之家", "address": "河西路1号", **venue},
            {"_id": second, "title": "儿童之家", "address": "河东路2号", **venue},
        ]
    )
    with open_new_form(service, chromium) as page:
        for key, address in ((first, "河西路1号"), (second, "河东路2号")):
            page.select_option("#f-place_id", key)
            expect(page.locator("#f-address")).to_have_value(address)
        page.fill("#f-address", "村东头大樟树下")
        page.select_option("#f-place_id", first)
        expect(page.locator("#f-address")).to_have_value("村东头大樟树下")


@pytest.mark.system
def test_a_browser_finds_an_option_by_name_or_pinyin(
    service: ActivitiesService, chromium: Browser
) -> None:
    add_many(service)
    with open_new_form(service, chromium) as page:
        for query, name in (
            ("di519cun", "第519村妇联"),
            ("d518c", "第518村妇联"),
            ("第7村", "第7村妇联"),
        ):
            page.click("#f-organisation_id")
            page.fill("dialog input", query)
            page.keyboard.press("Enter")
            expect(page.locator("#f-organisation_id :checked")).to_have_text(name)
        page.fill("#f-team_ids [type=search]", "第519村")
        page.locator("#f-team_ids [type=checkbox]:visible").check()
        page.fill("#f-team_ids [type=search]", "第518村")
        expect(page.locator("#f-team_ids [type=checkbox]:visible")).to_have_count(2)


def test_short_lists_get_no_search(service: ActivitiesService) -> None:
    page = organiser_browser(service).get("/organise/new")
    assert TOWN in page.text
    assert "choices.js" not in page.text


def test_a_closed_host_stays_selected_under_its_name_and_is_saved(
    service: ActivitiesService,
) -> None:
    activity_id = add_draft(service, organisation_id=TOWN)
    service.put_organisation(TOWN, name="青禾镇妇联", status="closed", revision=2)
    page = organiser_browser(service).get(f"/organise/{activity_id}/edit")
    assert page.html.select_one("#f-organisation_id [selected]").text == "青禾镇妇联"
    form = page.forms["sheet"]
    form["title"] = "敬老理发"
    form.submit("do", value="draft", status=303)
    saved = service.store.activities.get(activity_id)
    assert (saved["title"], saved["organisation_id"]) == ("敬老理发", TOWN)


def test_a_dissolved_team_stays_ticked_and_is_saved_but_not_copied(
    service: ActivitiesService,
) -> None:
    team_id = "a2" * 12
    service.put_team(team_id)
    activity_id = add_draft(service, team_ids=[team_id])
    service.put_team(team_id, status="dissolved", revision=2)
    page = organiser_browser(service).get(f"/organise/{activity_id}/edit")
    assert "巾帼志愿服务队（已解散）" in page.html.select_one("#f-team_ids").text
    page.forms["sheet"].submit("do", value="draft", status=303)
    assert service.store.activities.get(activity_id)["team_ids"] == [team_id]
    headers = service.organiser_headers()
    copy = service.request("POST", f"/activities/{activity_id}/copy", by=headers)
    assert problem_type(copy) == "unknown-team"


def test_a_copy_asks_for_its_host_if_that_has_closed(service: ActivitiesService) -> None:
    activity_id = service.publish_activity(organisation_id=TOWN)["activity_id"]
    service.put_organisation(TOWN, status="closed", revision=2)
    form = organiser_browser(service).get(f"/organise/new?from={activity_id}").forms["sheet"]
    assert form["organisation_id"].value == ""
    assert "organisation_id" in form.submit("do", value="publish", status=422).text


def test_an_edit_keeps_each_of_several_plan_items(service: ActivitiesService) -> None:
    owner = {"organisation_id": COUNTY, "organisation_path": PATHS[COUNTY]}
    items = [service.put_case(key * 12, "task", title=key, **owner) for key in ("d1", "d2")]
    activity_id = add_draft(service, belongs_to=items)
    form = organiser_browser(service).get(f"/organise/{activity_id}/edit").forms["sheet"]
    form.submit("do", value="draft", status=303)
    assert service.store.activities.get(activity_id)["belongs_to"] == items
