"""Open browser sessions for the sample office's users, and watch them for errors."""

import re
from collections import defaultdict
from collections.abc import Iterator
from contextlib import AbstractContextManager, ExitStack, contextmanager
from typing import Any

from playwright.sync_api import Browser, BrowserContext, Cookie, Error, Page, expect

from deploy.county.waiting import wait_for
from tests.browser.profiles import HEIGHTS, PHONE, BrowserProfile
from tests.browser.sample_office import Person, SampleOffice
from tests.browser.tabs import PageErrors, Tab, collect_errors
from tests.support.pages import fields_of, parse_html

_TIMEOUT = 20_000  # milliseconds: the machine may be loaded
_JOB_TIMEOUT = 60_000
# A page that refreshes itself can cancel the test's own navigation.
_INTERRUPTED = re.compile("ERR_ABORTED|interrupted by another navigation")
expect.set_options(timeout=10_000)


class Browsers:
    """Opens pages for the sample office's users. Each user signs in once, with the sign-in form."""

    def __init__(self, browser: Browser, office: SampleOffice) -> None:
        self.browser, self.office = browser, office
        self._cookies: dict[str, list[Cookie]] = {}
        self._spare_tabs: defaultdict[tuple[str, bool], list[Tab]] = defaultdict(list)

    @contextmanager
    def open_as(
        self,
        who: Person | str = "",
        *,
        width: int = PHONE,
        language: str = "zh",
        script: bool = True,
        is_new: bool = False,
    ) -> Iterator[Page]:
        """Yield a page for ``who``: a person, a role in the office, or "" for an anonymous visitor.

        The page is a cleared ``Tab`` that other tests have used. Ask for one that ``is_new`` to
        begin with an empty cache, to take a screenshot, or to listen to the page's events.

        On exit, assert that no script failed, the content security policy blocked nothing, and no
        other site was contacted.
        """
        open_page = self._open_new_page if is_new else self._borrow_tab
        with open_page(who, BrowserProfile(width, language, script)) as (page, errors):
            yield page
        assert errors.take() == []

    def open_in_profile(
        self, profile: BrowserProfile, who: Person | str = "", *, is_new: bool = False
    ) -> AbstractContextManager[Page]:
        """Open a page for ``who`` with the given browser profile."""
        width, language, script = profile
        return self.open_as(who, width=width, language=language, script=script, is_new=is_new)

    @contextmanager
    def _open_new_page(
        self, who: Person | str, profile: BrowserProfile
    ) -> Iterator[tuple[Page, PageErrors]]:
        with self.signed_in_context(who, *profile) as context:
            page = context.new_page()
            yield page, collect_errors(page, self.office.url)

    @contextmanager
    def _borrow_tab(
        self, who: Person | str, profile: BrowserProfile
    ) -> Iterator[tuple[Page, PageErrors]]:
        width, language, script = profile
        spare = self._spare_tabs[language, script]
        tab = spare.pop() if spare else Tab(self.context(None, language, script), self.office.url)
        context = tab.page.context
        with ExitStack() as unless_cleared:
            unless_cleared.callback(context.close)
            tab.set_width(width)
            context.add_cookies(self._cookies_of(who))
            set_preferences(context, self.office.url, language)
            yield tab.page, tab.errors
            if tab.can_be_cleared():
                tab.clear()
                spare.append(tab)
                unless_cleared.pop_all()

    def signed_in_context(
        self, who: Person | str, *profile_options: Any, **more: Any
    ) -> BrowserContext:
        """Return a browser context in which ``who``, if given, is signed in."""
        context = self.context(*profile_options, **more)
        context.add_cookies(self._cookies_of(who))
        return context

    def context(
        self, width: int | None = PHONE, language: str = "zh", script: bool = True, **more: Any
    ) -> BrowserContext:
        """Return a new, empty browser context. Without a width, it is for a ``Tab``."""
        if width is None:
            more["no_viewport"] = True
        else:
            more["viewport"] = {"width": width, "height": HEIGHTS[width]}
        context = self.browser.new_context(
            base_url=self.office.url,
            locale={"zh": "zh-CN", "en": "en-GB"}[language],
            timezone_id="Asia/Shanghai",
            java_script_enabled=script,
            reduced_motion="reduce",
            **more,
        )
        context.set_default_timeout(_TIMEOUT)
        set_preferences(context, self.office.url, language)
        return context

    def _cookies_of(self, who: Person | str) -> list[Cookie]:
        """Return the cookies that keep ``who`` signed in, or none for an anonymous visitor."""
        if not who:
            return []
        person = self.office.people[who] if isinstance(who, str) else who
        if person.phone not in self._cookies:
            with self.context() as context:
                _send_sign_in_form(context, person)
                cookies = context.cookies()
            # Each test sets its own language and text size.
            self._cookies[person.phone] = [
                cookie for cookie in cookies if cookie["name"] not in ("language", "size")
            ]
        return self._cookies[person.phone]


def _send_sign_in_form(context: BrowserContext, person: Person) -> None:
    """Sign in without drawing the pages. test_scenario_my_data.py types into the form."""
    accept = {"Accept": "text/html"}
    page = parse_html(context.request.get("/sign-in?next=/me", headers=accept).text())
    form = dict(fields_of(page.select_one("main form")))
    form |= {"phone": person.phone, "password": person.password, "by": "password"}
    response = context.request.post("/sign-in?next=/me", form=form, headers=accept)
    assert person.number in parse_html(response.text()).main.text


def set_preferences(
    context: BrowserContext, url: str, language: str, *, large: bool = False
) -> None:
    """Set the language and text size cookies, as the links in the top bar do."""
    size = "large" if large else "normal"
    context.add_cookies(
        [
            {"name": name, "value": value, "url": url, "httpOnly": True, "sameSite": "Lax"}
            for name, value in (("language", language), ("size", size))
        ]
    )


def reload_until(page: Page, path: str, text: str, *, seconds: float = 20) -> None:
    """Reload ``path`` until it shows ``text``, which may come from another service's event."""

    def says() -> bool:
        try:
            page.goto(path)
        except Error as error:
            if not _INTERRUPTED.search(error.message):
                raise
            return False
        return text in page.locator("main").inner_text()

    wait_for(says, f"{text!r} on {path}", seconds=seconds)


def wait_for_job(page: Page, result: str) -> None:
    """Let a page with a progress bar refresh itself until it shows the selector ``result``."""
    page.locator(f"main:not(:has(progress)) {result}").first.wait_for(timeout=_JOB_TIMEOUT)
    page.wait_for_load_state()


def choose_from_menu(page: Page, href: str) -> None:
    """Follow a link of the menu in the header of volunteer pages."""
    page.locator(".site-menu summary").click()
    page.locator(f".site-menu a[href='{href}']").click()


def search(page: Page, query: str) -> None:
    """Search the activity list, which shows twenty at a time."""
    page.locator("#f-q").fill(query)
    page.locator("main form[role=search] button").first.click()
    expect(page.locator("#f-q")).to_have_value(query)
