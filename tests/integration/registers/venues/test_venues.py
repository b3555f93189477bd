"""A place for everybody: what is on, where it is, and the code at its door."""

from datetime import timedelta
from typing import Any

from flask import Flask

from tests.conftest import SettableClock
from tests.integration.registers.conftest import Deliver
from tests.integration.registers.office_records import HER, PLACE, Ask, ask, tree
from tests.unit.registers import sample_events
from tests.unit.registers.sample_events import ABOVE, PATH

__all__ = ["ask", "tree"]
HOUR = timedelta(hours=1)
TALK = {"guests": 120, "goods": {}, "fen": 0}


def test_who_scans_the_code_sees_what_is_on(
    app: Flask, visitor: Any, ask: Ask, deliver: Deliver, clock: SettableClock
) -> None:
    """Nothing that is over, cancelled or elsewhere."""
    key, now = ask("POST", "places", PLACE).json["place_id"], clock()
    at = {"place_id": key}
    deliver(
        [
            sample_events.activity("now", now - HOUR, title="正在教剪纸", **at),
            sample_events.activity("next", now + 24 * HOUR, title="明天下棋", **at),
            sample_events.activity("over", now - 24 * HOUR, title="昨天的", **at),
            sample_events.activity("off", now + HOUR, title="取消的", status="cancelled", **at),
            sample_events.activity("else", now + HOUR, title="别处的"),
        ]
    )
    mine = visitor(app, HER, [("organiser", PATH)])
    sign = mine.get(f"/desk/places/{key}").click("打印")
    assert sign.html.select_one(".door img")["src"].startswith("data:image/svg+xml")
    page = visitor(app).get("/places").click(PLACE["title"])
    assert page.request.path == f"/places/{key}"
    titles = [one.text for one in page.html.select(".stack strong")]
    assert titles == ["正在教剪纸", "正在进行", "明天下棋"]
    assert "geo:29.4501,119.8902" in page.text


def test_it_says_what_was_held_there_whoever_held_it(
    app: Flask, visitor: Any, ask: Ask, deliver: Deliver, clock: SettableClock
) -> None:
    key, before = ask("POST", "places", PLACE).json["place_id"], clock() - 24 * HOUR
    above = sample_events.activity(
        "talk", before, place_id=key, organisation_path=ABOVE, results=TALK
    )
    ahead = sample_events.activity("next", clock() + 24 * HOUR, place_id=key)
    deliver([above, ahead])
    mine = visitor(app, HER, [("organiser", PATH)], language="en")
    facts = [one.text for one in mine.get(f"/desk/places/{key}").html.select("dl")[1].select("dd")]
    assert facts[:2] == ["1", "120"]
    assert "Scheduled until" in mine.get(f"/desk/places/{key}").text
    [row] = ask("GET", "registers/places").json["items"]
    assert (row["sessions"], row["people"]) == (1, 120)


def test_a_place_that_is_not_there(app: Flask, visitor: Any) -> None:
    assert visitor(app).get("/places/nowhere", expect_errors=True).status_code == 404


def test_the_form_asks_for_the_map_and_the_place_is_converted(
    app: Flask, visitor: Any, ask: Ask
) -> None:
    baidu = {**PLACE, "point": "116.416627,39.922700"}
    key = ask("POST", "places", PLACE).json["place_id"]
    page = visitor(app, HER, [("coordinator", PATH)]).get(f"/desk/places/{key}/change")
    [form] = {form for form in page.forms.values() if "point" in form.fields}
    form["point"] = baidu["point"]
    assert form.submit(status=422).html.find(id="e-map")
    form["map"] = "bd09"
    form.submit(status=303)
    del baidu["organisation_id"]
    assert ask("PUT", f"places/{key}", baidu).json["map"] == "bd09"
    link = visitor(app).get(f"/places/{key}").html.select_one("a[href^=geo]")["href"]
    assert [round(float(degrees), 5) for degrees in link[4:].split(",")] == [39.915, 116.404]
