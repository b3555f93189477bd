"""Five people entered, the sheet printed, signed and typed back in."""

from datetime import timedelta
from io import BytesIO

from playwright.sync_api import Page, expect
from pypdf import PdfReader

from tests.browser.browser_sessions import Visits
from tests.browser.organiser_steps import go_on_site, held, seen_well
from tests.browser.profiles import PHONE, Way
from tests.browser.sample_office import Scene


def test_five_people_on_paper(visits: Visits, scene: Scene, way: Way) -> None:
    """By phone and number, and two without phone or papers, by name; all five were there."""
    title = f"纸上 {way}"
    known = [scene.newcomer() for _ in range(3)]
    start = scene.clock.now() + timedelta(minutes=10)
    roles = [{"name": "队员", "places": 9}]
    shift = {"start": start.isoformat(), "end": (start + timedelta(hours=2)).isoformat()}
    activity, _, _ = held(scene, title, scene.newcomer(), shifts=[shift | {"roles": roles}])
    shift_id = activity["shifts"][0]["shift_id"]
    sure = f"王{'甲乙'[way.width > PHONE]}{'子丑'[way.language == 'en']}{'桂兰'[way.script]}"
    with visits.by(way, "organiser") as page:
        go_on_site(page, title)
        page.locator(f"main a[href='/onsite/{shift_id}/enter']").click()
        seen_well(page)
        lines = [f"{known[0].name} {known[0].phone}", known[1].phone, known[2].number]
        lines += [f"{sure} 女 62岁", f"陈{sure}"]
        page.locator("#f-people").fill("\n".join(lines))
        here = page.locator("input[name=here]")
        if here.count():
            here.uncheck()
        page.locator("#people button[type=submit]").click()
        expect(page.locator("#rows fieldset")).to_have_count(5)
        seen_well(page)
        page.locator("#rows button[type=submit]").click()
        _say_more(page, f"陈{sure} 女 70岁")
        _print(page, shift_id, [*(one.name for one in known), sure, f"陈{sure}"])
        scene.pass_by(hours=3)
        page.goto(f"/onsite/{shift_id}/paper")
        seen_well(page)
        boxes = page.locator("input[name=signed]")
        expect(boxes).to_have_count(6)
        for at in range(6):
            boxes.nth(at).check(force=True)
        page.locator("#sheet button[type=submit]").click()
        expect(page.locator(".alert-success")).to_contain_text("6")
        expect(page.locator("input[name=signed]")).to_have_count(0)


def _say_more(page: Page, line: str) -> None:
    """Of one too little was said: the page asks for the rest."""
    rows = page.locator("#rows fieldset")
    expect(rows).to_have_count(1)
    expect(page.locator(".alert-success li")).to_have_count(4)
    seen_well(page)
    rows.locator("input.form-control").fill(line)
    page.locator("#rows button[type=submit]").click()
    expect(page.locator(".alert-success li")).to_have_count(1)


def _print(page: Page, shift_id: str, names: list[str]) -> None:
    """From the browser, and as a PDF."""
    page.goto(f"/onsite/{shift_id}/sheet")
    seen_well(page)
    for name in names:
        expect(page.locator("table.signing").first).to_contain_text(name)
    paper = page.request.get(str(page.locator("main a[href$='.pdf']").get_attribute("href")))
    assert paper.headers["content-type"] == "application/pdf", (paper.status, paper.text()[:2000])
    text = "".join(one.extract_text() for one in PdfReader(BytesIO(paper.body())).pages)
    assert all(name in text for name in names), text
