"""The search page. ``results`` plays nginx's part, which tests/browser/test_search.py covers."""

import re
from urllib.parse import urlencode

import pytest

from shared.office.menu_search import FORMER_NAMES
from shared.office.search import Query, hit
from shared.pages.gathering import contribute
from shared.pages.navigation import locate

NO_HITS = {"volunteers": [], "activities": [], "hours": [], "registers": []}


def results(browser, word, groups=NO_HITS):
    """Return the results as parsed HTML, given the groups of each service that responds."""
    page = browser.get("/office/search", {"word": word})
    [path, query] = re.search(r'"(/parts/gathered/hits)\?([^&]*&[^&]*)', page.text).groups()
    parts = {service: contribute(data).get_data(as_text=True) for service, data in groups.items()}
    body = f"{query}&{urlencode(parts)}".encode()
    form = "application/x-www-form-urlencoded"
    url = f"http://kindhours.test{path}"
    return browser.request(url, method="GET", body=body, content_type=form).html


def links(html, kind):
    return [link["href"] for link in html.select(f".hits-{kind} a")]


def test_the_page_tells_no_match_from_a_stopped_service(browser_as):
    browser = browser_as("coordinator")
    assert "Nothing matches" in results(browser, "zzzz").text
    gap = results(browser, "zzzz", {"volunteers": [], "hours": [], "registers": []}).text
    assert "“Activities” service is not responding" in gap
    assert "Nothing matches" not in gap


def test_the_page_says_what_it_does_not_search(browser_as):
    note = results(browser_as("coordinator"), "周秀英").select_one("#not-searched")
    assert "finds them only by number" in note.text
    assert note.a["href"] == "/desk/families"
    assert results(browser_as("organiser"), "周秀英").select_one("#not-searched").a is None


def test_an_exact_number_comes_first_and_long_groups_link_to_the_rest(browser_as):
    query = Query("0012")
    groups = NO_HITS | {
        "volunteers": query.group("people", [hit("<b>", "/person")] * 6)
        + query.group("organisations", [hit("村", "/village", is_exact=True)])
    }
    html = results(browser_as("coordinator"), "0012", groups)
    assert [heading.text for heading in html.select("h2")] == ["Organisations", "Volunteers"]
    assert links(html, "people") == ["/office/people?q=0012", *["/person"] * 5]
    assert html.find("b") is None


@pytest.mark.parametrize(
    ("word", "href"),
    [
        ("ＴＯＤＯ", "/office"),
        ("工作台", "/office"),
        ("mergers", "/office/transfers/successions"),
        ("花名册", "/office/rosters"),
        ("值班表", "/office/schedule"),
        ("补录时长", "/office/back-entries"),
        ("签到表", "/office/schedule/duties?open=sign-in-sheet"),
        ("补录", "/organise/held"),
        ("换班", "/office/schedule/duties?open=rota"),
        ("上月缺席", "/office/rosters?preset=no_shows"),
        ("打印花名册", "/office/rosters"),
    ],
)
def test_a_page_is_found_by_its_present_and_former_names(browser_as, word, href):
    assert links(results(browser_as("coordinator"), word), "pages")[0] == href


def test_a_coordinator_finds_the_week_named_with_its_section(browser_as):
    assert "排班 · 周" in results(browser_as("coordinator", "zh"), "值班表").text


def test_a_stray_letter_among_symbols_finds_no_page(browser_as):
    assert links(results(browser_as("coordinator"), "%_<b>*😀"), "pages") == []


def test_an_organiser_finds_no_page_of_coordinators(browser_as):
    assert links(results(browser_as("coordinator"), "Duplicates"), "pages")
    assert links(results(browser_as("organiser"), "Duplicates"), "pages") == []


def test_former_names_belong_to_pages_of_the_menu():
    assert [href for href in FORMER_NAMES if locate(href).page.href != href] == []


def test_a_guide_section_is_found_in_the_readers_language(browser_as):
    html = results(browser_as("organiser", "zh"), "shortcuts")
    assert "/office/guide/search#快捷键" in links(html, "guide")


def test_a_search_word_cannot_add_a_directive(browser_as):
    browser = browser_as("coordinator")
    plain = browser.get("/office/search", {"word": "a"}).text
    hostile = browser.get("/office/search", {"word": '" --><!--# echo var="x" -->$host'}).text
    directives = re.findall("<!--#.*?-->", hostile)
    assert len(directives) == plain.count("<!--#")
    assert "$host" not in "".join(directives)
