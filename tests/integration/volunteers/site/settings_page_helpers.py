"""Helpers that test_settings_page.py shares with other test files."""

import io
from typing import Any

from PIL import Image

from tests.integration.volunteers.browsing import browser_as, form_with
from tests.integration.volunteers.conftest import VolunteersService

_GPS_TAG = 0x8825  # the EXIF block with a photo's location


def settings_form(service: VolunteersService) -> Any:
    return form_with(browser_as(service, "root").get("/office/settings"), "welcome")


def picture(side: int, kind: str = "JPEG") -> bytes:
    buffer = io.BytesIO()
    exif = Image.Exif()
    exif.get_ifd(_GPS_TAG)[1] = "N"
    Image.new("RGB", (side, side // 2), "#93306b").save(buffer, kind, exif=exif)
    return buffer.getvalue()


def menu_links(service: VolunteersService) -> list[str]:
    """Return the menu's entries and the tabs, without those under More."""
    page = browser_as(service, "coordinator").get("/office/teams")
    links = page.html.select(".office-menu li a, .tabs a")
    return [link.text.strip() for link in links if not link.find_parent("details")]
