"""The guide inside the product."""

import tomllib
from urllib.parse import unquote

import pytest

from shared.office.guide.pages import public_names
from shared.office.guide.rendering import Edition, render
from shared.office.guide.sources import CONTENTS, DOCS, page_names, sections_of
from shared.office.guide.topics import TOPICS, help_href
from shared.pages.menu import MENU
from tests.support.pages import parse_html


def test_every_menu_page_has_a_section_in_both_languages():
    hrefs = [page.href for section in MENU for tab in section.tabs for page in tab.pages]
    hrefs += [section.home for section in MENU if section.home]
    assert [href for href in hrefs if not help_href(href, "/office/guide", "zh")] == []
    for topic in TOPICS.values():
        english = [section.heading for section in sections_of(topic.page, "en")]
        assert topic.heading in ("", *english), topic
        assert len(sections_of(topic.page, "zh")) == len(english), topic


@pytest.mark.parametrize(("language", "anchor"), [("en", "pairings"), ("zh", "结对")])
def test_the_menu_entry_opens_the_section_for_the_page(browser_as, language, anchor):
    response = browser_as("coordinator", language).get("/office/guide?page=/desk/pairings/123")
    assert unquote(response.location) == f"/office/guide/families#{anchor}"
    page = response.follow().html
    assert page.select_one(f"article h2#{anchor}")
    assert page.select_one(f".guide-contents a[href='#{anchor}']")


@pytest.mark.parametrize(
    ("path", "job"),
    [
        ("/organise/new", "publish-an-activity"),
        ("/organise/123", "decide-applications"),
        ("/organise/123/close", "end-an-activity"),
        ("/organise/shifts/123/invite", "fill-a-shift"),
        ("/desk/requests/123", "rights-desk"),
    ],
)
def test_the_menu_entry_opens_the_steps_and_picture_of_the_job(browser_as, path, job):
    page = browser_as("coordinator", "zh").get("/office/guide", {"page": path}).follow().html
    assert page.select("article > ol > li")
    assert page.select_one("article > p > img")["src"] == f"/guide/pictures/how-to/{job}.zh.png"


@pytest.mark.parametrize("language", ["en", "zh"])
def test_the_contents_list_every_page_once(browser_as, language):
    links = browser_as("organiser", language).get("/office/guide").html.select(".guide-groups a")
    listed = [link["href"].removeprefix("/office/guide/") for link in links]
    assert sorted([CONTENTS, *listed]) == sorted(page_names())


def test_an_unknown_page_opens_the_contents(browser_as):
    page = browser_as("organiser").get("/office/guide", {"page": "https://example.org/"})
    assert page.html.h1.text == "User guide"


@pytest.mark.parametrize("language", ["en", "zh"])
def test_no_link_or_picture_of_the_guide_is_dead(browser_as, language):
    edition, browser = Edition("/office/guide", page_names(), True), browser_as(None)
    pages = {name: parse_html(render(name, language, edition)) for name in page_names()}
    for name, page in pages.items():
        assert not page.select("[style], script"), name
        assert "**" not in "".join(item.text for item in page.select("ol")), name
        assert "docs/operate" not in page.text, name
        for link in page.select("a:not([href^=http])"):
            path, _, anchor = unquote(link["href"]).partition("#")
            target = (path.removeprefix("/office/guide").strip("/") or CONTENTS) if path else name
            is_top = anchor in ("", sections_of(target, language)[0].anchor)
            assert is_top or pages[target].find(id=anchor), (name, link["href"])
        for picture in page.select("img"):
            assert browser.get(picture["src"]).content_type.startswith("image/")


def test_a_visitor_reads_only_the_volunteers_pages(browser_as):
    browser = browser_as(None)
    for name in public_names():
        page = browser.get(f"/guide/{name}").html
        assert not page.select(".office-menu")
        paths = {link["href"].partition("#")[0] for link in page.select("main > div a[href^='/']")}
        assert paths <= {f"/guide/{other}" for other in public_names()}
    browser.get("/guide/help-requests", status=404)
    browser.get("/guide/rights-desk", status=404)
    browser.get("/guide/pictures/..%2Fguide/help-requests.md", status=404)
    assert "/sign-in" in browser.get("/office/guide/help-requests").location


@pytest.mark.parametrize("folder", ["docs/guide", "docs/pictures"])
def test_the_wheel_and_the_image_contain_the_guide(folder):
    root = DOCS.parent
    build = tomllib.loads((root / "pyproject.toml").read_text())["tool"]["hatch"]["build"]
    assert folder in build["only-include"]
    assert f"!{folder}\n" in (root / ".dockerignore").read_text()
    assert f"COPY {folder} {folder}\n" in (root / "deploy/docker/Dockerfile").read_text()
