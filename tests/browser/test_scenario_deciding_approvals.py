"""A coordinator finds pending approvals in their lists and decides them.

A back-entry is attendance entered after the event. A long day (``LONG``, its URL segment) exceeds
the daily limit of eight hours; the excess counts only once approved. An objection disputes hours on
public notice. A finding is a suspicious record flagged by the automatic detectors. ``journal_id``
identifies a ledger entry.

``office`` is the running sample installation, reached through its API;
``office.register_volunteer()`` registers a volunteer. ``office.call`` checks sign-ups in or out by
the organiser's roll call. ``office.known`` has the ids of its sample records.
``browsers.open_in_profile(profile, user)`` opens a page signed in as that user, with the profile's
screen width, language and JavaScript setting. ``profile.translate(zh, en)`` picks the text in that
language.
"""

import re
from dataclasses import dataclass
from datetime import timedelta

import pytest
from playwright.sync_api import Page, expect

from deploy.county.waiting import wait_for
from tests.browser import page_checks
from tests.browser.browser_sessions import Browsers
from tests.browser.office_steps import (
    choose_filter,
    expect_confirmation,
    open_office,
    open_office_page,
    submit_form,
)
from tests.browser.profiles import BrowserProfile, profiles_using
from tests.browser.sample_history import in_notice, picture
from tests.browser.sample_office import Person, Plain, SampleOffice
from tests.support.pages import parse_html

REASON = "已逐项核对，情况属实。"
LONG = "approvals"
PAGE_ROWS = 50


@dataclass(frozen=True, slots=True)
class PendingItems:
    """One volunteer's pending items. The objection and the finding concern ``journal_id``."""

    volunteer: Person
    journal_id: str
    back_entry_id: str
    objection_id: str
    finding_id: str


@pytest.fixture(scope="module")
def pending_items(
    office: SampleOffice, request: pytest.FixtureRequest
) -> dict[BrowserProfile, PendingItems]:
    """Create the items for all profiles at once, so that the clock and detectors run once."""
    held = {
        profile: _attended(office, profile) for profile in profiles_using("pending_items", request)
    }
    office.advance_clock(minutes=65)  # longer than the only hour that is not night
    for activity, rows, _ in held.values():
        office.call(activity, "out", rows)
    lines = {
        profile: _notice_entry(office, volunteer) for profile, (_, _, volunteer) in held.items()
    }
    entries = {
        profile: _back_entry(office, volunteer) for profile, (_, _, volunteer) in held.items()
    }
    office.live_system.stack.run_module("hours", "tests.browser.run_detectors")
    findings = office.get("findings?limit=200", office.coordinator)["items"]
    return {
        profile: PendingItems(
            volunteer,
            lines[profile],
            entries[profile],
            _objection(office, lines[profile]),
            next(finding["finding_id"] for finding in findings if _about(finding, activity)),
        )
        for profile, (activity, _, volunteer) in held.items()
    }


def _attended(office: SampleOffice, profile: BrowserProfile) -> tuple[Plain, list[Plain], Person]:
    """Check a volunteer in without checking them out."""
    volunteer = office.register_volunteer()
    activity = office.publish(
        f"河道巡查 {profile}", begins=timedelta(minutes=10), lasts=timedelta(hours=2)
    )
    rows = office.sign_up(activity, volunteer)
    office.call(activity, "in", rows)
    return activity, rows, volunteer


def _notice_entry(office: SampleOffice, volunteer: Person) -> str:
    """Return the volunteer's hours once they are on public notice."""
    statement = "hours/me/statement"
    wait_for(lambda: bool(office.get(statement, volunteer)["items"]), "her hours")
    line = str(office.get(statement, volunteer)["items"][0]["journal_id"])
    wait_for(lambda: in_notice(office, line), "the public notice")
    return line


def _objection(office: SampleOffice, journal_id: str) -> str:
    body = {"journal_id": journal_id, "reason": "那天巡查没有见到她"}
    return str(office.post("objections", body, office.people["late"])["objection_id"])


def _back_entry(office: SampleOffice, volunteer: Person) -> str:
    """Request a nine-hour back-entry with proof, which exceeds the daily limit."""
    over = office.get(f"activities/{office.known['over_id']}", office.organiser)["shifts"][0]
    entry = {
        "shift_id": over["shift_id"],
        "volunteer_id": volunteer.volunteer_id,
        "check_in_at": over["start"],
        "check_out_at": over["end"],
        "reason": "全天陪伴，忘记签到",
    }
    back_entry_id = str(office.post("back-entries", entry, office.organiser)["back_entry_id"])
    proof = ("proof.png", picture(), "image/png")
    path = f"/api/v1/back-entries/{back_entry_id}/proof"
    office.client.upload(path, proof, token=office.organiser.token, key=f"proof {back_entry_id}")
    return back_entry_id


def _about(finding: Plain, activity: Plain) -> bool:
    return bool(activity["title"] in finding["explanation"]["zh"])


def list_pending(page: Page, kind: str) -> list[str]:
    """Open the list of a kind, which starts with the pending items, and return their addresses."""
    page.goto(f"/office/{kind}")
    links = parse_html(page.content()).select(f"main tbody a[href^='/office/{kind}/']")
    return [link["href"] for link in links]


def open_item(page: Page, kind: str, key: str) -> None:
    """Open an item from the list of its kind."""
    page.goto(f"/office/{kind}")
    page.locator(f"main tbody a[href^='/office/{kind}/{key}']").click()
    assert page_checks.layout(page) == []


def assert_decided(page: Page, kind: str, before: list[str]) -> None:
    """Assert that the decision is confirmed, and that exactly one item has left the list.

    A full page stays as long as before, because an item moves up from the next.
    """
    expect_confirmation(page)
    after = list_pending(page, kind)
    assert len(set(before) - set(after)) == 1
    if len(before) < PAGE_ROWS:
        assert len(after) == len(before) - 1


def attendances(page: Page, volunteer: Person) -> int:
    """Open the volunteer's record and return its count of attendances."""
    page.goto(f"/office/people/{volunteer.volunteer_id}")
    figure = page.locator(".stat", has_text=re.compile("服务次数|Attendances"))
    return int(figure.locator(".stat-value").inner_text())


def test_a_back_entry_and_resulting_long_day_need_separate_approvers(
    browsers: Browsers,
    office: SampleOffice,
    pending_items: dict[BrowserProfile, PendingItems],
    profile: BrowserProfile,
) -> None:
    """One person files it, a second approves it and a third approves the long day.

    The volunteer's record counts the attendance at once.
    """
    profile_items = pending_items[profile]
    with browsers.open_in_profile(profile, "organiser") as page:
        page.goto(f"/office/back-entries/{profile_items.back_entry_id}")
        assert page.locator("main .btn-success").count() == 0
    with browsers.open_in_profile(profile, "coordinator") as page:
        page.goto("/")
        open_office(page)
        assert page_checks.layout(page) == []
        late, counted, long = (
            list_pending(page, "back-entries"),
            attendances(page, profile_items.volunteer),
            list_pending(page, LONG),
        )
        open_item(page, "back-entries", f"batches/{profile_items.back_entry_id}")
        expect(page.locator("main")).to_contain_text("全天陪伴，忘记签到")
        expect(page.locator("#proof img")).to_be_visible()
        page.locator("main .btn-success").click()
        assert_decided(page, "back-entries", late)
        wait_for(lambda: minutes_of(office, profile_items.volunteer) == 480, "eight of the hours")
        # The ninth hour is not in this coordinator's list, because she approved the back-entry.
        assert (attendances(page, profile_items.volunteer), list_pending(page, LONG)) == (
            counted + 1,
            long,
        )
    with browsers.open_in_profile(profile, "administrator") as page:
        page.goto("/")
        open_office(page)
        long = list_pending(page, LONG)
        open_item(page, LONG, profile_items.volunteer.volunteer_id)
        page.locator("[name=reason]").fill(REASON)
        submit_form(page.locator("main form[method=post]"))
        assert_decided(page, LONG, long)
    wait_for(lambda: minutes_of(office, profile_items.volunteer) == 540, "all nine hours")


def minutes_of(office: SampleOffice, volunteer: Person) -> int:
    """Return the counted minutes of the back-entered shift."""
    items = office.get("hours/me/statement", volunteer)["items"]
    return sum(item["minutes"] for item in items if item["activity_title"] == "敬老院陪伴")


def test_a_coordinator_decides_an_objection_and_a_finding(
    browsers: Browsers,
    office: SampleOffice,
    pending_items: dict[BrowserProfile, PendingItems],
    profile: BrowserProfile,
) -> None:
    profile_items = pending_items[profile]
    with browsers.open_in_profile(profile, "coordinator") as page:
        page.goto("/")
        open_office(page)
        objections = list_pending(page, "objections")
        open_item(page, "objections", profile_items.objection_id)
        expect(page.locator("main")).to_contain_text("那天巡查没有见到她")
        page.locator("[name=verdict][value=dismissed]").check()
        page.locator("[name=reason]").fill(REASON)
        submit_form(page.locator("main form[method=post]"))
        assert_decided(page, "objections", objections)
        findings = list_pending(page, "findings")
        open_item(page, "findings", profile_items.finding_id)
        evidence = page.locator(f"main a[href='/office/hours/lines/{profile_items.journal_id}']")
        expect(evidence).to_be_visible()
        dismiss = page.locator("main form", has=page.locator("[value=dismiss]"))
        dismiss.locator("[name=reason]").fill(REASON)
        submit_form(dismiss)
        assert_decided(page, "findings", findings)
    settled = office.get("findings?status=dismissed&limit=50", office.coordinator)["items"]
    assert profile_items.finding_id in [item["finding_id"] for item in settled]


def test_coordinator_filters_the_annual_totals_by_organisation_and_year(
    browsers: Browsers, office: SampleOffice, profile: BrowserProfile
) -> None:
    """The totals show hours and attendances by person, month and kind."""
    today = office.clock.now() + timedelta(hours=8)
    month = profile.translate(f"{today.year}年{today.month}月", f"{today:%b}")
    with browsers.open_in_profile(profile, "coordinator") as page:
        open_office_page(page, "/office/reports")
        with page.expect_navigation():
            page.locator("#show-year a").click()
        for table, about in (("#months", month), ("#kinds", "助老")):
            page.locator(f"{table} summary").click()
            cells = page.locator(f"{table} .data-table tr", has_text=about).locator("td").all()
            hours = cells[0]
            attended = cells[-2 if table == "#kinds" else -1]
            expect(hours).to_contain_text(re.compile("[1-9]"))
            expect(attended).to_contain_text(re.compile("[1-9]"))
        expect(page.locator(".total-line .number").nth(1)).to_contain_text(re.compile("[1-9]"))
        bar = page.locator("table.bars tr", has_text="助老").locator("rect")
        assert float(bar.get_attribute("width") or 0) > 0
        town = page.locator("#f-organisation_id option", has_text="青禾镇妇联").first
        choose_filter(page.locator("#f-organisation_id"), value=town.get_attribute("value"))
        expect(page.locator("#scope")).to_have_text(f"青禾镇妇联 · {today.year}")
        choose_filter(page.locator("#f-year"), value=str(today.year - 1))
        expect(page.locator("#scope")).to_have_text(f"青禾镇妇联 · {today.year - 1}")
        assert page.locator("table.bars").count() == 0, "nothing was done in the year before"
