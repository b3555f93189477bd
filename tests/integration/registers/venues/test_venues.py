"""Venue pages: current activities, past sessions, coordinates and the QR code for the door.

Venues are "places" in URLs. ``api(method, path, body, grants)`` calls as USER_ID, by default an
organiser of the village (see office_records.py). ``visitor(app, user_id, grants)`` opens a
signed-in browser; grants are (role, organisation path). ``visitor(app)`` is signed out.
"""

from datetime import timedelta
from typing import Any
from urllib.parse import parse_qs, urlsplit

import pytest
from flask import Flask

from shared.pages.maps import map_url
from shared.parsing.coordinates import to_gcj02
from tests.integration.registers.conftest import Deliver
from tests.integration.registers.office_records import PLACE, USER_ID, Api, api, organisation_tree
from tests.support.settable_clock import SettableClock
from tests.unit.registers import sample_events
from tests.unit.registers.sample_events import TOWN_PATH, VILLAGE_PATH

__all__ = ["api", "organisation_tree"]
HOUR = timedelta(hours=1)
TALK = {"guests": 120, "goods": {}, "fen": 0}


def test_public_page_lists_the_venues_current_and_coming_activities(
    app: Flask, visitor: Any, api: Api, deliver: Deliver, clock: SettableClock
) -> None:
    """Past and cancelled activities and those at other venues are left out."""
    key, now = api("POST", "places", PLACE).json["place_id"], clock()
    at_venue = {"place_id": key}
    deliver(
        [
            sample_events.activity("now", now - HOUR, title="正在教剪纸", **at_venue),
            sample_events.activity("next", now + 24 * HOUR, title="明天下棋", **at_venue),
            sample_events.activity("over", now - 24 * HOUR, title="昨天的", **at_venue),
            sample_events.activity(
                "off", now + HOUR, title="取消的", status="cancelled", **at_venue
            ),
            sample_events.activity("else", now + HOUR, title="别处的"),
        ]
    )
    browser = visitor(app, USER_ID, [("organiser", VILLAGE_PATH)])
    sign = browser.get(f"/desk/places/{key}").click("打印")
    assert sign.html.select_one(".door img")["src"].startswith("data:image/svg+xml")
    page = visitor(app).get("/places").click(PLACE["title"])
    assert page.request.path == f"/places/{key}"
    titles = [element.text for element in page.html.select(".item-title")]
    assert titles == ["正在教剪纸", "明天下棋"]
    assert [badge.text for badge in page.html.select(".item .badge")] == ["正在进行"]
    point = {"latitude": 29.4501, "longitude": 119.8902}
    assert page.html.find("a", string="地图")["href"] == map_url(PLACE["address"], point)


def test_venue_counts_sessions_held_there_by_any_organisation(
    app: Flask, visitor: Any, api: Api, deliver: Deliver, clock: SettableClock
) -> None:
    key, before = api("POST", "places", PLACE).json["place_id"], clock() - 24 * HOUR
    by_town = sample_events.activity(
        "talk", before, place_id=key, organisation_path=TOWN_PATH, results=TALK
    )
    upcoming = sample_events.activity("next", clock() + 24 * HOUR, place_id=key)
    deliver([by_town, upcoming])
    browser = visitor(app, USER_ID, [("organiser", VILLAGE_PATH)], language="en")
    page = browser.get(f"/desk/places/{key}").html
    assert [figure.text.strip() for figure in page.select(".stat-value")][:2] == ["1", "120"]
    listed = browser.get("/desk/places").html.select_one(
        "td[data-label='Sessions in the past year']"
    )
    assert listed.text.strip() == "1"
    for path, count in ((TOWN_PATH, 1), (VILLAGE_PATH, 0)):  # only the town may open its activity
        page = visitor(app, USER_ID, [("coordinator", path)]).get(f"/desk/places/{key}").html
        assert len(page.select("#history a[href^='/organise/']")) == count
    assert "Activities scheduled until" in browser.get(f"/desk/places/{key}").text
    [row] = api("GET", "registers/places").json["items"]
    assert (row["sessions"], row["people"]) == (1, 120)


def test_unknown_venue_gives_404(app: Flask, visitor: Any) -> None:
    assert visitor(app).get("/places/nowhere", expect_errors=True).status_code == 404


def test_new_coordinates_need_their_map_source_and_are_converted(
    app: Flask, visitor: Any, api: Api
) -> None:
    baidu = {**PLACE, "point": "116.416627,39.922700"}
    place_id = api("POST", "places", PLACE).json["place_id"]
    page = visitor(app, USER_ID, [("coordinator", VILLAGE_PATH)]).get(
        f"/desk/places/{place_id}/change"
    )
    [form] = {form for form in page.forms.values() if "point" in form.fields}
    form["point"] = baidu["point"]
    assert form.submit(status=422).html.find(id="e-map")
    form["map"] = "bd09"
    form.submit(status=303)
    del baidu["organisation_id"]
    assert api("PUT", f"places/{place_id}", baidu).json["map"] == "bd09"
    link = visitor(app).get(f"/places/{place_id}").html.find("a", string="地图")["href"]
    longitude, latitude = parse_qs(urlsplit(link).query)["position"][0].split(",")
    expected = to_gcj02(39.915, 116.404)  # the map's own system
    assert (float(latitude), float(longitude)) == pytest.approx(expected, abs=1e-5)


def test_busy_venue_lists_all_its_activities_soonest_first(
    app: Flask, visitor: Any, api: Api, deliver: Deliver, clock: SettableClock
) -> None:
    key = api("POST", "places", PLACE).json["place_id"]
    now = clock()
    later = [sample_events.activity(f"day {n}", now + 48 * HOUR, place_id=key) for n in range(50)]
    deliver(later)
    deliver([sample_events.activity("soon", now + HOUR, title="下棋", place_id=key)])
    titles = visitor(app).get(f"/places/{key}").html.select(".item-title")
    assert (titles[0].text, len(titles)) == ("下棋", 51)
