"""The main scenarios work with the keyboard only, and the focus is always visible.

``tab_to`` presses Tab until an element has the focus; ``enter`` then presses Enter, and ``write``
types. ``skip_navigation`` uses the skip link.

``office`` is the running sample installation, reached through its API;
``office.register_volunteer()`` registers a volunteer. ``office.call`` checks sign-ups in or out by
the organiser's roll call. ``browsers.open_in_profile(profile, user)`` opens a page signed in as
that user (a visitor if none is given), with the profile's screen width, language and JavaScript
setting. ``profile.translate(zh, en)`` picks the text in that language.
"""

from datetime import date, timedelta
from random import Random
from typing import Any

from playwright.sync_api import FileChooser, Page, expect

from deploy.county.people import identity_number
from deploy.county.waiting import wait_for
from tests.browser.browser_sessions import Browsers
from tests.browser.keyboard_user import enter, enter_and_navigate, skip_navigation, tab_to, write
from tests.browser.profiles import ALL_PROFILES, DESKTOP, PHONE, BrowserProfile
from tests.browser.sample_office import PASSWORD, Plain, SampleOffice


def publish_starting_soon(
    office: SampleOffice, title: str, people: int = 1
) -> tuple[Plain, list[Any], list[Plain]]:
    """Publish an activity that starts in ten minutes. Return (it, new volunteers, sign-ups)."""
    activity = office.publish(title, begins=timedelta(minutes=10), lasts=timedelta(hours=2))
    volunteers = [office.register_volunteer() for _ in range(people)]
    return activity, volunteers, office.sign_up(activity, *volunteers)


def test_a_volunteer_signs_up_and_checks_in_by_digits(
    browsers: Browsers, office: SampleOffice, profile: BrowserProfile
) -> None:
    """Also signs in, chooses large text and cancels a sign-up."""
    person, title = office.register_volunteer(), f"键盘也能报名 {profile}"
    activity = office.publish(title, begins=timedelta(minutes=10), lasts=timedelta(hours=1))
    other = office.publish(f"退出 {profile}", begins=timedelta(days=3), lasts=timedelta(hours=1))
    [row] = office.sign_up(other, person)
    with browsers.open_in_profile(profile) as page:
        page.goto("/")
        enter_and_navigate(page, "a[href^='/sign-in']")
        write(page, "#f-phone", person.phone)
        write(page, "#f-password", person.password)
        page.keyboard.press("Enter")
        expect(page.locator("a[href='/my/shifts']").first).to_be_visible()
        enter_and_navigate(page, ".top a[href*='size=large']")
        expect(page.locator("html.large")).to_be_visible()
        skip_navigation(page)
        write(page, "#f-q", title)
        with page.expect_navigation():
            page.keyboard.press("Enter")
        skip_navigation(page)
        enter_and_navigate(page, "main a", title)
        skip_navigation(page)
        enter_and_navigate(page, "main form button")
        expect(page.locator("main .badge").first).to_have_text(
            profile.translate("已通过", "Accepted")
        )
        enter_and_navigate(page, ".action-bar a[href='/c']")
        skip_navigation(page)
        write(page, "#f-digits", office.code(activity["shifts"][0]["shift_id"])["digits"])
        page.keyboard.press("Enter")
        expect(page.locator("h1")).to_have_text(profile.translate("您已签到", "You are checked in"))
        page.goto(f"/my/shifts/{row['sign_up_id']}")
        skip_navigation(page)
        enter(page, ".ask-once > summary")
        enter_and_navigate(page, ".ask-once [type=submit]")
        expect(page.locator("main .badge").first).to_have_text(
            profile.translate("已取消报名", "Sign-up cancelled")
        )


def test_an_organiser_takes_roll_online_and_offline(
    browsers: Browsers, office: SampleOffice, profile: BrowserProfile
) -> None:
    """Covers undoing a tap, the offline queue and the check-in screen."""
    activity, (volunteer, _), rows = publish_starting_soon(office, f"键盘点名 {profile}", 2)
    line, shift_id = f"#p-{rows[0]['sign_up_id']}", activity["shifts"][0]["shift_id"]
    with browsers.open_in_profile(profile, "organiser") as page:
        page.goto(f"/onsite/{shift_id}")
        skip_navigation(page)
        write(page, "#f-text", volunteer.number)
        enter_and_navigate(page, "#box button")
        expect(page.locator(".day-row")).to_have_count(1)
        for state in ("here", "absent", "here"):
            enter(page, f"{line} button.tick")
            expect(page.locator(line)).to_have_attribute("data-state", state)
            if profile.script:  # without it, the new page starts at the row
                expect(page.locator(f"{line} button.tick")).to_be_focused()
        if profile.script:
            _without_network(page, shift_id, rows[1]["sign_up_id"])
            _screen(page, shift_id)


def _without_network(page: Page, shift_id: str, sign_up_id: str) -> None:
    """Queue a tap, undo it, queue it again and sync, then remove the list from the phone."""
    page.goto(f"/onsite/{shift_id}")
    skip_navigation(page)
    expect(page.locator("[data-page]")).not_to_be_empty()
    page.context.set_offline(True)
    expect(page.locator("[data-trouble]")).to_be_visible()
    line = f"#p-{sign_up_id}"
    tab_to(page, f"{line} button.tick")
    for waiting in (1, 0, 1):
        page.keyboard.press("Enter")
        expect(page.locator(f"{line}.kept")).to_have_count(waiting)
        expect(page.locator(f"{line} button.tick")).to_be_focused()
    page.context.set_offline(False)
    expect(page.locator(line)).to_have_attribute("data-state", "here")
    expect(page.locator(f"{line} button.tick")).to_be_focused()
    tab_to(page, ".ask-once > summary")
    box = page.locator("#copy .ask-once[open]")
    for key, opened in (("Space", 1), ("Space", 0), ("Enter", 1), ("Escape", 0), ("Enter", 1)):
        page.keyboard.press(key)
        expect(box).to_have_count(opened)
    enter(page, "[data-do=forget]")
    expect(page.locator("[data-do=prepare]")).to_be_focused()


def _screen(page: Page, shift_id: str) -> None:
    """Enter and leave full screen on the check-in screen, then go back."""
    page.goto(f"/onsite/{shift_id}/screen")
    tab_to(page, "[data-full]")
    for full in (1, 0):
        page.keyboard.press("Enter")
        expect(page.locator("#screen:fullscreen")).to_have_count(full)
    enter_and_navigate(page, f"a[href='/onsite/{shift_id}']")


def test_the_visitor_registers(
    browsers: Browsers, office: SampleOffice, profile: BrowserProfile
) -> None:
    born = date(1959, 5, 4) + timedelta(days=ALL_PROFILES.index(profile))
    with browsers.open_in_profile(profile) as page:
        page.goto("/register")
        skip_navigation(page)
        write(page, "#f-name", "钱秀英")
        number = identity_number("330603", born, "female", Random(born.day))
        write(page, "[name='identity.number']", number)
        tab_to(page, "summary")
        for opened in (1, 0):
            page.keyboard.press("Space")
            expect(page.locator("details[open]")).to_have_count(opened)
        enter_and_navigate(page, "main .action-bar .btn-primary")
        write(page, "#f-phone", f"1395757{born.toordinal() % 10_000:04d}")
        tab_to(page, "#f-organisation_id")
        page.keyboard.press("ArrowDown")
        enter_and_navigate(page, "main .action-bar .btn-primary")
        for field in ("password", "password_again"):
            write(page, f"#f-{field}", PASSWORD)
        tab_to(page, "#f-consent_version")
        page.keyboard.press("Space")
        enter_and_navigate(page, "main .action-bar .btn-primary")
        assert "/register" not in page.url, page.locator("main").inner_text()[:300]


def _pictures() -> list[Any]:
    """Return two files that claim to be PNG images but are not."""
    names = ("a.png", "b.png")
    return [{"name": name, "mimeType": "image/png", "buffer": b"%PDF"} for name in names]


def test_an_organiser_closes_a_shift_and_sees_refused_photos(
    browsers: Browsers, office: SampleOffice
) -> None:
    """Enter ends the activity and opens the file dialog, and the focus returns to the button."""
    activity, _, rows = publish_starting_soon(office, "键盘收尾")
    office.call(activity, "in", rows)
    office.advance_clock(hours=2, minutes=20)
    dialogs: list[FileChooser] = []
    with browsers.open_as("organiser", width=DESKTOP, is_new=True) as page:
        page.on("filechooser", lambda one: dialogs.append(one))  # must listen before it opens
        page.goto(f"/organise/{activity['activity_id']}/close")
        skip_navigation(page)
        tab_to(page, "button[value=end]")
        with page.expect_navigation():
            page.keyboard.press("Enter")
        expect(page.locator("#end-form")).to_have_count(0)
        page.goto(f"/organise/{activity['activity_id']}/summary")
        skip_navigation(page)
        tab_to(page, "#f-photo")
        page.keyboard.press("Enter")
        wait_for(lambda: page.wait_for_timeout(50) or dialogs, "the dialog for files")
        dialogs[0].set_files(_pictures())
        enter(page, "#photo-form button")
        expect(page.locator("#photo-progress .wrong")).to_contain_text("b.png")
        expect(page.locator("#photo-form button")).to_be_focused()


def test_a_coordinator_decides_a_transfer_and_exports_records(
    browsers: Browsers, office: SampleOffice
) -> None:
    """Covers arrow keys in a select, date fields and a download."""
    ends = (office.organiser.organisation_id, office.coordinator.organisation_id)
    body = dict(zip(("from_organisation_id", "to_organisation_id"), ends, strict=True))
    transfer = office.post("transfers", body, office.register_volunteer())
    with browsers.open_as("coordinator", width=DESKTOP, language="en") as page:
        page.goto(f"/office/transfers/{transfer['transfer_id']}")
        skip_navigation(page)
        tab_to(page, "#f-verdict-1")
        page.keyboard.press("ArrowDown")
        expect(page.locator("#f-verdict-2")).to_be_checked()
        write(page, "#f-reason", "It is too far away.")
        enter_and_navigate(page, "main form button[type=submit]")
        expect(page.get_by_role("status")).to_contain_text("Decision saved")
        page.goto(f"/office/transfers/{transfer['transfer_id']}")
        expect(page.locator("main")).to_contain_text("It is too far away.")
        page.goto("/office/reports/export")
        skip_navigation(page)
        tab_to(page, "#f-from")
        before = page.locator("#f-from").input_value()
        page.keyboard.press("ArrowUp")
        assert page.locator("#f-from").input_value() != before
        page.keyboard.press("ArrowDown")
        tab_to(page, "[name=format]")
        page.keyboard.press("ArrowDown")
        tab_to(page, "#export-form button")
        with page.expect_download() as download:
            page.keyboard.press("Enter")
        assert download.value.suggested_filename.endswith(".zip")


def test_enter_in_the_rejection_reason_accepts_nobody(
    browsers: Browsers, office: SampleOffice
) -> None:
    """Also adds a role with the activity form's button."""
    chosen = office.publish(
        "键盘审核", begins=timedelta(days=9), lasts=timedelta(hours=1), mode="organiser_chooses"
    )
    [row] = office.sign_up(chosen, office.register_volunteer())
    with browsers.open_as("organiser", width=DESKTOP) as page:
        page.goto(f"/organise/{chosen['activity_id']}")
        skip_navigation(page)
        tab_to(page, "[name=people]")
        page.keyboard.press("Space")
        tab_to(page, "#people .ask-once > summary", back=True)
        page.keyboard.press("Enter")
        write(page, "#f-reason", "名额已满")
        page.keyboard.press("Enter")
        enter_and_navigate(page, "#decide button[value=decline]")
        sign_up = office.get(f"sign-ups/{row['sign_up_id']}", office.organiser)
        assert sign_up["status"] == "declined"
        page.goto(f"/organise/{chosen['activity_id']}/edit")
        skip_navigation(page)
        enter(page, "#settings-more > summary")
        enter(page, "[data-turn][value^=add_role]")
        expect(page.locator(".role")).to_have_count(2)
        expect(page.locator("#shifts")).to_be_focused()


def test_the_error_summary_has_the_focus_and_links_to_the_field(browsers: Browsers) -> None:
    with browsers.open_as(width=PHONE) as page:
        page.goto("/sign-in")
        write(page, "#f-phone", "13900000009")
        write(page, "#f-password", "not right at all")
        page.keyboard.press("Enter")
        expect(page.locator("#trouble")).to_be_focused()
        page.goto("/register")
        page.locator("main form").evaluate("(form) => { form.noValidate = true }")
        write(page, "#f-name", "钱")
        enter_and_navigate(page, "main form button[type=submit]")
        expect(page.locator("#trouble")).to_be_focused()
        enter(page, "#trouble a[href='#f-identity.number']")
        expect(page.locator("[id='f-identity.number']")).to_be_focused()


def test_a_held_key_submits_once(browsers: Browsers, office: SampleOffice) -> None:
    activity, _, rows = publish_starting_soon(office, "按住不放")
    with browsers.open_as("organiser", width=DESKTOP) as page:
        page.goto(f"/onsite/{activity['shifts'][0]['shift_id']}")
        skip_navigation(page)
        line = f"#p-{rows[0]['sign_up_id']}"
        tab_to(page, f"{line} button")
        page.keyboard.down("Enter")
        expect(page.locator(f"{line} .tick.here")).to_be_visible()
        page.keyboard.down("Enter")  # the key repeats, and the focus is now on the undo button
        page.keyboard.up("Enter")
        expect(page.locator(f"{line} button:focus")).to_have_count(1)
        page.reload()
        expect(page.locator(f"{line} .tick.here")).to_be_visible()
