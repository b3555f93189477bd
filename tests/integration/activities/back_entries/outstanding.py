"""Read what a table says about the hours that it still lacks."""

from tests.support.gathering import gather


def read_warning(town, url, by=None, **options):
    browser = town.browser(by)
    return " ".join(gather(browser, browser.get(url), "outstanding", **options).text.split())
