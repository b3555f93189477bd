"""Browser tabs that are cheap to draw, and that one test can leave to the next.

A new browser context starts a process, which loads the fonts and compiles the style sheets and
Playwright's scripts again. That is a third of a short test's work, so ``Tab.clear`` lets a tab be
used again. It keeps only what a returning visitor has too: the cached styles and scripts.
"""

from dataclasses import dataclass, field
from urllib.parse import urlsplit

from playwright.sync_api import BrowserContext, Page

from tests.browser.profiles import HEIGHTS


@dataclass(slots=True)
class PageErrors:
    """Script errors, console errors and requests to other sites."""

    lines: list[str] = field(default_factory=list)

    def take(self) -> list[str]:
        """Return and clear the errors collected so far."""
        lines, self.lines = self.lines, []
        return lines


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


class Tab:
    """The only page of a context that has no viewport of its own, and the page's errors."""

    def __init__(self, context: BrowserContext, url: str) -> None:
        self.page = context.new_page()
        self.errors = collect_errors(self.page, url)
        self._url = url
        self._devtools = context.new_cdp_session(self.page)

    def set_width(self, width: int) -> None:
        """Lay pages out for this width. Chromium draws only the corner that its window shows."""
        screen = {"width": width, "height": HEIGHTS[width], "deviceScaleFactor": 1, "mobile": False}
        self._devtools.send(
            "Emulation.setDeviceMetricsOverride", screen | {"dontSetVisibleSize": True}
        )

    def can_be_cleared(self) -> bool:
        """Return whether the tab is still alone, on our site, and of the size that we gave it."""
        page = self.page
        is_alone = page.context.pages == [page]
        return is_alone and page.url.startswith(self._url) and page.viewport_size is None

    def clear(self) -> None:
        """Forget the user: cookies, stored data, service workers, history and emulations."""
        page = self.page
        page.evaluate("sessionStorage.clear()")
        page.goto("about:blank")
        page.unroute_all()
        page.emulate_media(media="null")
        page.context.set_offline(False)
        page.context.clear_cookies()
        everything = {"origin": self._url, "storageTypes": "all"}
        self._devtools.send("Storage.clearDataForOrigin", everything)
        self._devtools.send("Page.resetNavigationHistory")
