"""A phone folds rows, headers and selection bars, and everything in them stays within reach."""

from datetime import timedelta

import pytest
from playwright.sync_api import expect

from deploy.county.waiting import wait_for
from tests.browser.office_steps import open_more
from tests.browser.profiles import DESKTOP
from tests.support.moments import START

ROSTER = "/office/rosters?sort=start"
TWO_LINES_PX = 72


def test_a_roster_row_has_two_lines_and_unfolds_by_keyboard(browsers, office):
    with browsers.open_as("coordinator") as page:
        page.goto(f"{ROSTER}&activity_id={office.known['activity_id']}")  # not other tests' rows
        row = page.locator("#roster tr:has(.default-state)").first
        phone = row.locator("[data-label=电话]")
        assert row.bounding_box()["height"] <= TWO_LINES_PX
        expect(row.get_by_text("已通过")).to_be_hidden()
        assert phone.bounding_box()["width"] == 1, "only screen readers get it"
        row.get_by_role("button", name="展开此行").press("Enter")
        expect(row.get_by_text("已通过")).to_be_visible()
        assert phone.bounding_box()["width"] > 100


def test_a_crowded_row_keeps_its_phone_number_whole(browsers, office):
    start = office.clock.now() - timedelta(days=2)
    held = {
        "title": "普法宣传",
        "kind": "普法",
        "organisation_id": office.organiser.organisation_id,
    }
    times = {"start": start.isoformat(), "end": (start + timedelta(hours=1)).isoformat()}
    activity = office.post("activities/held", held | times, office.organiser)
    shift_id = activity["shifts"][0]["shift_id"]
    line = {"shift_id": shift_id, "volunteer_id": office.register_volunteer().volunteer_id}
    office.settle()
    body = {"lines": [line], "reason": "签到表遗失"}
    batch_id = office.post("attendances/batches", body, office.organiser)["batch_id"]
    batches = office.live_system.county.databases.hours["back_entry_batches"]
    wait_for(lambda: batches.find_one(batch_id), "the batch")
    path = f"back-entries/batches/{batch_id}"
    proof = {"proof_sha256": office.get(path, office.coordinator)["proof_sha256"]}
    office.post(f"{path}/approve", proof, office.coordinator)
    wait_for(lambda: office.get(f"rosters?shift_id={shift_id}", office.organiser)["items"], "a row")

    with browsers.open_as("organiser", language="en") as page:
        page.goto(f"/organise/{activity['activity_id']}?tab=people")
        phone = page.locator("#f-people td:has([href^='tel:'])")
        assert phone.evaluate("(cell) => cell.scrollWidth - cell.clientWidth") == 0


@pytest.mark.parametrize(("media", "script"), [("print", True), ("screen", False)])
def test_a_row_shows_its_values_on_paper_and_without_javascript(browsers, media, script):
    with browsers.open_as("coordinator", script=script, is_new=True) as page:
        page.goto(ROSTER)
        page.emulate_media(media=media)
        assert page.locator("#roster [data-label=电话]").first.bounding_box()["width"] > 20
        expect(page.locator(".unfold:visible")).to_have_count(0)


def test_a_header_has_one_action_until_the_screen_is_wide(browsers):
    with browsers.open_as("coordinator", is_new=True) as page:
        page.goto("/office/grants")
        actions = page.locator(".page-actions > .btn")
        expect(actions).to_have_text(["授予角色"])
        expect(open_more(page).get_by_role("link")).to_have_text(["交接我的工作", "邀请同事"])
        page.set_viewport_size({"width": DESKTOP, "height": 900})
        expect(actions).to_have_text(["交接我的工作", "邀请同事", "授予角色"])
        expect(page.locator(".page-actions .more")).to_have_count(0)


@pytest.mark.parametrize("language", ["zh", "en"])
@pytest.mark.parametrize("path", ["/office/people", f"/office/reports?period={START.year}"])
def test_a_selection_bar_takes_one_line(browsers, path, language):
    with browsers.open_as("coordinator", language=language) as page:
        page.goto(path)
        page.locator("tbody .select input").first.check()
        assert page.locator(".bulk").bounding_box()["height"] <= TWO_LINES_PX
        page.locator(".bulk summary").click()
        expect(page.locator(".bulk [formaction*=star-certificates]")).to_be_visible()
