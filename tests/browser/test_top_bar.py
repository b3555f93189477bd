"""The top bar of every page.

``_LINES`` measures it: ``apart`` is the vertical distance in pixels between the site name and the
preference links, and ``lines`` is [rows of preference links, rows of navigation links].

``browsers.open_in_profile(profile, user)`` opens a page signed in as that user (a visitor if none
is given), with the profile's screen width, language and JavaScript setting.
"""

from tests.browser.browser_sessions import Browsers
from tests.browser.profiles import BrowserProfile

_LINES = """() => {
  const tops = (list) => new Set(
    [...document.querySelectorAll(list)].map((one) => one.getBoundingClientRect().top)).size;
  const middle = (one) => {
    const box = document.querySelector(one).getBoundingClientRect();
    return (box.top + box.bottom) / 2;
  };
  return {
    apart: Math.abs(middle('.top .brand') - middle('.top .choices')),
    lines: [tops('.top .choices li'), tops('.top nav li')],
  };
}"""


def test_the_top_bar_takes_two_lines_on_the_phone(
    browsers: Browsers, profile: BrowserProfile
) -> None:
    """The site name and preferences come first, then the navigation."""
    with browsers.open_in_profile(profile) as page:
        page.goto("/calendar")
        lines = page.evaluate(_LINES)
        assert lines["apart"] < 5, "the choices stand below the name"
        assert lines["lines"] == [1, 1]


def test_staff_see_their_name_and_the_running_activity(
    browsers: Browsers, profile: BrowserProfile
) -> None:
    with browsers.open_in_profile(profile, "organiser") as page:
        page.goto("/sign-in")
        assert page.locator("main section").first.get_attribute("id") == "on-now"
        page.goto("/")
        assert (
            page.locator(".top .user-name").inner_text() == browsers.office.people["organiser"].name
        )
        assert page.evaluate(_LINES)["apart"] < 5
