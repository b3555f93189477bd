"""The generic page checks detect the faults of a deliberately broken page.

Each check returns a list of problem descriptions. ``page_checks.chinese`` reports untranslated
text, except the user content passed to it. ``_FAULTS`` maps the start of an expected keyboard
problem to HTML that causes it, and ``_GOOD`` is a page without any.
"""

from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Page

from tests.browser import focus, page_checks
from tests.browser.novelty import Novelty

_COMPONENTS_SCRIPT = Path(__file__).parents[2] / "shared/pages/static/components.js"
_BROKEN_PAGE = """<!doctype html><html lang="fr"><head><title>?</title>
<style>.wide { width: 900px } button { padding: 0; font-size: 12px } p { color: #ccc }</style>
</head><body><main><h1>One</h1><h1>Two</h1><div class="wide">wide</div>
<button>x</button><p>hard to read</p><p>报名</p><p>王小梅</p>
<input type="checkbox"><i title="提示">i</i>
<details><span><summary>More</summary></span></details>
</main></body></html>"""


def test_every_fault_of_a_broken_page_is_reported(chromium: Browser) -> None:
    page = chromium.new_page(viewport={"width": 390, "height": 800})
    page.set_content(_BROKEN_PAGE)
    problems = [*page_checks.layout(page), *page_checks.frame(page, "en"), *page_checks.axe(page)]
    problems += [*page_checks.chinese(page, ["王小梅"]), *page_checks.headers({})]
    text = "\n".join(problems)
    for fault in (
        "scrolls sideways: 90",
        "target ",
        "lang=fr",
        "2 h1",
        "title: '?'",
        "1 details without a summary",
        "axe color-contrast",
        "axe label",
        "Chinese: '报名'",
        "Chinese: 'title=提示'",
        "policy: ''",
        "may be framed",
        "kinds may be guessed",
    ):
        assert fault in text, (fault, text)
    assert "Chinese: '王小梅'" not in text
    page.close()


def test_splitting_a_dotted_line_leaves_a_fold_its_label(chromium: Browser) -> None:
    page = chromium.new_page()
    page.set_content(
        '<p class="muted">Sat 2 Jan · Ye Shufen</p>'
        '<details class="muted"><summary>References</summary>Rules 1 · Entry 2</details>'
    )
    page.add_script_tag(path=_COMPONENTS_SCRIPT)
    assert page.locator("p > .part").count() == 2
    assert page.locator("details > summary").count() == 1
    page.close()


@pytest.mark.parametrize(
    "faulty",
    [
        '<p style="color: #aaa">text</p>',
        '<div style="background: #555"><p>text</p></div>',
        '<div style="opacity: .5"><p>text</p></div>',
        '<h2 style="font-size: 12px">text</h2>',
    ],
)
def test_contrast_is_measured_again_when_the_look_changes(chromium: Browser, faulty: str) -> None:
    head = "<style>p { color: #666 } h2 { color: #888; font-size: 30px }</style>"
    contents = iter(["<h2>text</h2><div><p>text</p></div>", faulty, faulty])

    def respond(route):
        route.fulfill(content_type="text/html", body=head + next(contents))

    with chromium.new_page() as page:
        page.route("**/*", respond)
        for is_faulty in (False, True, True):
            page.goto("http://kindhours.test/")
            assert ("axe color-contrast" in "".join(page_checks.axe(page))) is is_faulty


def test_an_office_page_that_bypasses_the_components_is_reported(page: Page) -> None:
    page.set_content(
        """<html class="in-office"><main><div class="page-actions">
        <a class="btn-primary">a</a><a class="btn-primary">b</a></div>
        <dl class="facts"></dl><table class="table-cards" id="list"></table>
        <div class="conflict"><table class="table-cards"></table></div>
        <p>电话：None</p><p>{{ name }}</p><p>[an error occurred]</p></main></html>"""
    )
    assert page_checks.office_look(page) == [
        'not a component: <dl class="facts"></dl>',
        'not a component: <table class="table-cards" id="list"></table>',
        "2 primary actions",
        "raw text: 电话：None",
        "raw text: {{ name }}",
        "raw text: [an error occurred]",
    ]


_HEAD = """<!doctype html><html lang="en"><head><title>t</title>
<style>:focus-visible, input:focus-within { outline: 3px solid #1a57b0; outline-offset: 2px }
.none:focus-visible { outline: none } .faint:focus-visible { outline-color: #ccd }
.shadow:focus-visible { outline: none; box-shadow: 0 0 0 3px #1a57b0 }
.narrow { overflow: hidden; padding: 0 } .narrow a { display: block }
.bar, .low { position: fixed; bottom: 0; left: 0; right: 0; height: 60px; background: #fff }
.tall { height: 3000px }
.hand { cursor: pointer } .visually-hidden { position: absolute; width: 1px; height: 1px }
</style></head><body>"""
_GOOD = f"""{_HEAD}<form><button class="visually-hidden" tabindex="-1" aria-hidden="true"></button>
<a href="#x">x</a><a class="shadow" href="#y">y</a><input type="date"><input type="datetime-local">
<label class="hand">a <input type="radio" name="one"></label><input type="radio" name="one">
<input type="radio" name="two"><input type="radio" name="two" checked><button disabled>no</button>
<details class="ask-once"><summary class="hand">more</summary><textarea></textarea></details>
<select><option>1</option></select><input type="file"><input type="search"><p hidden>
<a href="#z">z</a></p></form>
<ul id="list"><li><button data-do="x" type="button">b</button></li></ul>
<div class="tall" role="region" tabindex="0" aria-label="A long table">rows</div>
<script>document.getElementById('list').addEventListener('click', () => 0)</script>"""
_FAULTS = {
    'nobody sees the focus on: <a class="none"': '<a class="none" href="#a">a</a>',
    'nobody sees the focus on: <a class="faint"': '<a class="faint" href="#a">a</a>',
    'its mark is cut off: <a href="#cut"': '<p class="narrow"><a href="#cut">a</a></p>',
    "hidden when it has the focus: <a": '<a class="low" href="#a">a</a><p class="bar">bar</p>',
    "Tab does not reach: <button tabindex": '<button tabindex="-1">b</button>',
    'Tab does not reach: <a href="#far"': "<a href='#n'>n</a> " * 150
    + '<a href="#far" tabindex="-1">far</a>',
    'nobody sees the focus on: <a href="#late"': "<a href='#n'>n</a> " * 150
    + '<a href="#late" class="none">late</a>',
    'out of the order of the page: <a href="#first"': '<a href="#2" tabindex="2">2</a>',
    'the focus is held by: <input id="held"': '<input id="held"><a href="#after">after</a>'
    "<script>held.addEventListener('keydown', (event) => event.preventDefault())</script>",
    "acts on a click only: <div role": '<div role="button">b</div>',
    "acts on a click only: <span data-do": '<span data-do="send">b</span>',
    "acts on a click only: <i onclick": '<i onclick="0">b</i>',
    'acts on a click only: <b class="hand"': '<b class="hand">b</b>',
    'acts on a click only: <p id="heard"': '<p id="heard">b</p>'
    "<script>heard.addEventListener('click', () => 0)</script>",
}


@pytest.fixture(scope="module")
def page(chromium: Browser) -> Iterator[Page]:
    context = chromium.new_context(viewport={"width": 1280, "height": 800})
    focus.track_click_handlers(context)
    page = context.new_page()
    yield page
    context.close()


def _by_keyboard(page: Page, content: str) -> list[str]:
    page.goto("about:blank")
    page.set_content(content)
    return focus.keyboard_problems(page)


def test_a_keyboard_accessible_page_has_no_problems(page: Page) -> None:
    assert _by_keyboard(page, _GOOD) == []


@pytest.mark.parametrize("fault", _FAULTS)
def test_a_control_that_needs_a_mouse_is_reported(page: Page, fault: str) -> None:
    problems = _by_keyboard(page, f'{_HEAD}<a href="#first">first</a>{_FAULTS[fault]}')
    assert [line for line in problems if line.startswith(fault)], problems
    assert len(problems) == 1, problems


_FORM = """<main><h1>Family</h1><h2>Head</h2><a href="#a">Back</a>
<p><label for="a">Name</label><input id="a"></p><p><label for="b">Age</label><input id="b"></p>"""


def test_a_page_is_new_once_per_template_and_always_without_one(page: Page) -> None:
    novelty = Novelty()
    page.set_content(_FORM)
    assert novelty.is_new(page, ["form.html"])
    page.set_content(_FORM.replace("Family", "Venue").replace('"b"', '"c"'))
    assert not novelty.is_new(page, ["form.html"])
    assert novelty.is_new(page, ["other.html"])
    assert novelty.is_new(page, [])
    assert novelty.is_new(page, [])


@pytest.mark.parametrize(
    ("good", "faulty"),
    [
        ('for="b"', 'for="c"'),
        (">Age<", "><"),
        (">Back<", "><"),
        ("h2>", "h3>"),
        ('href="#a"', 'href="#a" tabindex="-1"'),
        ('href="#a"', 'href="#a" class="faint"'),
    ],
)
def test_a_page_is_new_if_its_data_changes_the_markup(page: Page, good: str, faulty: str) -> None:
    novelty = Novelty()
    page.set_content(_FORM)
    novelty.is_new(page, ["form.html"])
    page.set_content(_FORM.replace(good, faulty))
    assert novelty.is_new(page, ["form.html"])


def test_a_click_returns_when_the_next_page_has_its_styles(chromium: Browser) -> None:
    def respond(route):
        if route.request.url.endswith(".css"):
            page.wait_for_timeout(500)
            route.fulfill(content_type="text/css", body="a { color: red }")
        else:
            html = '<link rel="stylesheet" href="/slow.css"><a href="/next">Next</a>'
            route.fulfill(content_type="text/html", body=html)

    with chromium.new_page() as page:
        page.route("**/*", respond)
        page.goto("http://kindhours.test/")
        page.locator("a").click()
        assert page.evaluate("[location.pathname, document.styleSheets.length]") == ["/next", 1]
