"""Locate the browser used by the tests and for the manual's screenshots."""

import ctypes
import os
import shutil
import sys
from pathlib import Path

import click

# The headless shell comes first: drawing windows would be a fifth of the tests' work.
_NAMES = ("chromium-headless-shell", "chromium", "chromium-browser", "google-chrome")


class BrowserMissing(click.ClickException):
    """No usable browser; the message says how to get one."""


def find_chromium() -> str:
    """Return the path of a Chromium on the PATH or downloaded by Playwright."""
    cache = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache")
    downloads = Path(os.environ.get("PLAYWRIGHT_BROWSERS_PATH") or cache / "ms-playwright")
    downloaded = sorted(map(str, downloads.glob("chromium-*/chrome-linux*/chrome")), reverse=True)
    program = next(filter(None, map(shutil.which, [*_NAMES, *downloaded])), None)
    if program is None:
        raise BrowserMissing(
            "Chromium is not installed. Get it with `sudo apt-get install chromium`, "
            "or without root with `.venv/bin/playwright install chromium`."
        )
    try:
        ctypes.CDLL("libatomic.so.1")
    except OSError:
        raise BrowserMissing(
            "Playwright needs libatomic. Get it with `sudo apt-get install libatomic1`."
        ) from None
    return program


if __name__ == "__main__":
    try:
        print(find_chromium())
    except BrowserMissing as missing:
        sys.exit(missing.message)
