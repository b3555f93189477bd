"""Open browser sessions for the sample office's users, and watch them for errors."""

from collections.abc import Iterator
from contextlib import AbstractContextManager, contextmanager
from dataclasses import dataclass, field
from typing import Any
from urllib.parse import urlsplit

from playwright.sync_api import Browser, BrowserContext, Page, StorageState, expect

from deploy.county.waiting import wait_for
from tests.browser.profiles import DESKTOP, PHONE, BrowserProfile
from tests.browser.sample_office import Person, SampleOffice
from tests.pages import fields_of, parse_html

_HEIGHT = {PHONE: 844, DESKTOP: 900}
_TIMEOUT = 20_000  # milliseconds: the machine may be loaded
expect.set_options(timeout=10_000)


@dataclass(slots=True)
class PageErrors:
    """Script errors, console errors and requests to other sites."""

    lines: list[str] = field(default_factory=list)

    def take(self) -> list[str]:
        """Return and clear the errors collected so far."""
        lines, self.lines = self.lines, []
        return lines


class Browsers:
    """Opens pages for the sample office's users. Each user signs in once, with the sign-in form."""

    def __init__(self, browser: Browser, office: SampleOffice) -> None:
        self.browser, self.office = browser, office
        self._signed: dict[str, StorageState] = {}

    @contextmanager
    def open_as(
        self,
        who: Person | str = "",
        *,
        width: int = PHONE,
        language: str = "zh",
        script: bool = True,
        **more: Any,
    ) -> Iterator[Page]:
        """Yield a page for ``who``: a person, a role in the office, or "" for an anonymous visitor.

        On exit, assert that no script failed, the content security policy blocked nothing, and no
        other site was contacted.
        """
        context = self.signed_in_context(who, width, language, script, **more)
        page = context.new_page()
        errors = collect_errors(page, self.office.url)
        try:
            yield page
        finally:
            context.close()
        assert errors.take() == []

    def open_in_profile(
        self, profile: BrowserProfile, who: Person | str = "", **more: Any
    ) -> AbstractContextManager[Page]:
        """Open a page for ``who`` with the given browser profile."""
        width, language, script = profile
        return self.open_as(who, width=width, language=language, script=script, **more)

    def signed_in_context(
        self, who: Person | str, *profile_options: Any, **more: Any
    ) -> BrowserContext:
        """Return a browser context in which ``who``, if given, is signed in."""
        person = self.office.people[who] if isinstance(who, str) and who else who
        if isinstance(person, Person):
            more["storage_state"] = self._state(person)
        return self.context(*profile_options, **more)

    def context(
        self, width: int = PHONE, language: str = "zh", script: bool = True, **more: Any
    ) -> BrowserContext:
        """Return a new, empty browser context."""
        context = self.browser.new_context(
            base_url=self.office.url,
            viewport={"width": width, "height": _HEIGHT[width]},
            locale={"zh": "zh-CN", "en": "en-GB"}[language],
            timezone_id="Asia/Shanghai",
            java_script_enabled=script,
            reduced_motion="reduce",
            **more,
        )
        context.set_default_timeout(_TIMEOUT)
        set_preferences(context, self.office.url, language)
        return context

    def _state(self, person: Person) -> StorageState:
        if person.phone not in self._signed:
            context = self.context()
            _send_sign_in_form(context, person)
            state = context.storage_state()
            # Each test sets its own language and text size.
            cookies = [
                cookie for cookie in state["cookies"] if cookie["name"] not in ("language", "size")
            ]
            self._signed[person.phone] = {**state, "cookies": cookies}
            context.close()
        return self._signed[person.phone]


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


def collect_errors(page: Page, url: str) -> PageErrors:
    """Collect the page's errors and its requests to other sites."""
    errors, host = PageErrors(), urlsplit(url).netloc

    def on_request(address: str) -> None:
        where = urlsplit(address)
        if where.scheme in ("http", "https", "ws", "wss") and where.netloc != host:
            errors.lines.append(f"another site: {address[:80]}")

    def on_console(kind: str, text: str) -> None:
        # Chromium logs a refused form's 4xx status as a page error.
        if kind == "error" and "Failed to load resource" not in text:
            errors.lines.append(f"console: {text[:160]}")

    page.on("request", lambda request: on_request(request.url))
    page.on("console", lambda message: on_console(message.type, message.text))
    page.on("pageerror", lambda error: errors.lines.append(f"script: {error}"[:160]))
    return errors


def reload_until(page: Page, path: str, text: str, *, seconds: float = 20) -> None:
    """Reload ``path`` until it shows ``text``, which may come from another service's event."""

    def says() -> bool:
        page.goto(path)
        return text in page.locator("main").inner_text()

    wait_for(says, f"{text!r} on {path}", seconds=seconds)


def choose_from_menu(page: Page, href: str) -> None:
    """Follow a link of the menu in the header of volunteer pages."""
    page.locator(".site-menu summary").click()
    page.locator(f".site-menu a[href='{href}']").click()


def search(page: Page, query: str) -> None:
    """Search the activity list, which shows twenty at a time."""
    page.locator("#f-q").fill(query)
    page.locator("main form[role=search] button").first.click()
    expect(page.locator("#f-q")).to_have_value(query)
