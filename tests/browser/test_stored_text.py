"""Text typed into a form is shown as text everywhere.

``office`` is the running sample installation, reached through its API. ``browsers.open_as(user)``
opens a page signed in as that user.
"""

from datetime import timedelta
from urllib.parse import urlencode

from tests.browser.browser_sessions import Browsers
from tests.browser.sample_office import SampleOffice


def test_a_stored_script_is_shown_as_text(browsers: Browsers, office: SampleOffice) -> None:
    evil = "<script>document.title='gone'</script><img src=x onerror=alert(1)>\"'&"
    more = {"description": evil, "risks": evil, "address": evil, "bring": evil}
    start = office.clock.now() + timedelta(minutes=2)  # the first on the front page
    activity_id = office.draft(evil[:90], start, start + timedelta(hours=1), **more)
    office.post(f"activities/{activity_id}/publish", None, office.organiser)
    with browsers.open_as("organiser") as page:
        search_url = f"/activities?{urlencode({'q': evil[:20]})}"
        for path in ("/", search_url, f"/activities/{activity_id}", f"/organise/{activity_id}"):
            page.goto(path)
            assert "<script>document.title" in page.locator("main").inner_text(), path
            assert page.title() != "gone"
    office.post(f"activities/{activity_id}/cancel", {"reason": "试验"}, office.organiser)
