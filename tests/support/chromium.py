"""Launch Chromium for the browser tests."""

import os
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest
from playwright.sync_api import Browser, Locator, sync_playwright

from deploy.local.chromium import BrowserMissing, find_chromium

# Chromium takes half of a browser test's processor time. None of these features changes a page.
_UNUSED_FEATURES = (
    *("WebUIOmniboxPopup", "WebUIOmniboxAimPopup"),  # the address bar's suggestions
    "RenderDocument",  # a new frame for each navigation
    "SpareRendererForSitePerProcess",  # a process in reserve for each context
    "PaintHolding",  # the previous page's picture during a navigation
)
_ARGUMENTS = (
    "--disable-dev-shm-usage",
    *("--disable-gpu", "--disable-software-rasterizer"),  # draw directly, without an emulated GPU
    "--in-process-gpu",
    "--window-size=100,100",  # of a context without a viewport; see tests/browser/tabs.py
    # A page is gone before optimising its scripts, or collecting their garbage, would pay off.
    "--js-flags=--no-turbofan --no-maglev --single-threaded-gc --min-semi-space-size=16",
    f"--disable-features={','.join(_UNUSED_FEATURES)}",
)


def launch_options() -> dict[str, Any]:
    """Return the launch options. A missing browser fails the test with instructions."""
    try:
        program = find_chromium()
    except BrowserMissing as missing:
        pytest.fail(missing.message, pytrace=False)
    as_root = ["--no-sandbox"] if os.geteuid() == 0 else []
    return {"executable_path": program, "args": [*as_root, *_ARGUMENTS]}


def _then_wait_for_load(action: Callable[..., None]) -> Callable[..., None]:
    """Playwright returns from an action as soon as the next page begins to arrive. On a busy
    machine, a test would then read half a page, or use it without its styles and scripts."""

    def act(locator: Locator, *args: Any, **kwargs: Any) -> None:
        action(locator, *args, **kwargs)
        locator.page.wait_for_load_state()

    return act


@contextmanager
def opened_chromium() -> Iterator[Browser]:
    """Yield a running browser."""
    options = launch_options()
    with sync_playwright() as playwright, pytest.MonkeyPatch.context() as patch:
        for name in ("click", "press"):
            patch.setattr(Locator, name, _then_wait_for_load(getattr(Locator, name)))
        browser = playwright.chromium.launch(**options)
        yield browser
        browser.close()


@contextmanager
def with_camera(browser: Browser, film: Path) -> Iterator[Browser]:
    """Yield a second browser whose fake camera plays ``film``, with access always granted.

    ``film`` is an MJPEG file, which is read again each time a page opens the camera.
    """
    options = launch_options()
    options["args"] += [
        "--use-fake-ui-for-media-stream",
        "--use-fake-device-for-media-stream",
        f"--use-file-for-fake-video-capture={film}",
    ]
    camera_browser = browser.browser_type.launch(**options)
    yield camera_browser
    camera_browser.close()
