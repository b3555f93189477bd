"""The person picker, the buttons for a few choices, and the main button on a phone."""

from urllib.parse import parse_qs

from playwright.sync_api import Page, expect

from tests.browser import page_checks
from tests.browser.browser_sessions import Browsers
from tests.browser.sample_office import SampleOffice

EVALUATION = "/office/records/evaluations/new"


def _send_unsaved(page: Page) -> dict[str, list[str]]:
    """Send the form without its required activity, so that it is refused. Return what was sent."""
    page.locator("main form").evaluate("(form) => { form.noValidate = true; }")
    with page.expect_navigation(), page.expect_request(lambda sent: sent.method == "POST") as post:
        page.get_by_role("button", name="保存服务评价").click()
    return parse_qs(post.value.post_data or "")


def test_a_person_and_a_score_are_chosen_by_keyboard(
    browsers: Browsers, office: SampleOffice
) -> None:
    person = office.people["volunteer"]
    with browsers.open_as("coordinator") as page:
        page.goto(EVALUATION)
        box = page.get_by_role("combobox", name="志愿者")
        box.fill(person.name[1:])
        expect(page.get_by_role("listbox").get_by_role("option").first).to_contain_text(person.name)
        assert page_checks.axe(page) == []
        page.keyboard.press("ArrowDown")
        page.keyboard.press("Enter")
        expect(box).to_have_value(person.name)
        page.get_by_role("radio", name="4", exact=True).focus()
        page.keyboard.press("ArrowRight")
        sent = _send_unsaved(page)
        assert (sent["volunteer_id"], sent["score"]) == ([person.number], ["5"])

        expect(box).to_have_value(person.name)
        box.fill("别人")
        assert _send_unsaved(page)["volunteer_id"] == ["别人"]


def test_without_javascript_a_text_box_remains(browsers: Browsers, office: SampleOffice) -> None:
    with browsers.open_as("coordinator", script=False) as page:
        page.goto(f"{EVALUATION}?volunteer_id={office.people['volunteer'].number}")
        expect(page.get_by_role("textbox", name="志愿者")).to_have_value(
            office.people["volunteer"].number
        )
        expect(page.locator("main form")).to_contain_text(
            office.people["volunteer"].name, use_inner_text=True
        )


def test_the_button_of_a_long_form_is_in_view_on_a_phone(browsers: Browsers) -> None:
    with browsers.open_as("coordinator") as page:
        page.goto("/desk/families/new")
        button = page.locator("main .btn-primary")
        expect(button).to_be_in_viewport(ratio=1)
        frame, menu = button.bounding_box(), page.locator(".office-menu").bounding_box()
        assert frame
        assert menu
        assert frame["y"] + frame["height"] <= menu["y"]


def test_the_pickers_matches_are_clear_of_the_button_bar(
    browsers: Browsers, office: SampleOffice
) -> None:
    with browsers.open_as("coordinator") as page:
        page.set_viewport_size({"width": 390, "height": 500})
        page.goto("/organise/new")
        page.locator("#settings-contact > summary").click()
        box = page.locator("#f-in_charge")
        box.focus()
        box.evaluate("(box) => box.scrollIntoView({ block: 'end', behavior: 'instant' })")
        page.keyboard.insert_text(office.people["volunteer"].name)
        first = page.get_by_role("listbox").get_by_role("option").first
        expect(first).to_be_visible()
        option = first.bounding_box()
        bar = page.locator(".form-footer").bounding_box()
        assert option["y"] + option["height"] <= bar["y"]
