"""Each component check finds its fault in a small page, and accepts the corrected page."""

from collections.abc import Iterator
from threading import Thread

import pytest
from flask import Flask
from playwright.sync_api import Browser, Page
from werkzeug.serving import make_server

from tests.browser.component_checks import Finding, find_faults
from tests.browser.component_exceptions import list_problems
from tests.browser.link_checks import find_refused_links
from tests.browser.profiles import DESKTOP, HEIGHTS, PHONE

_SAVE = '<button class="btn btn-primary">Save</button>'
_CODE = '<a class="btn" href="https://kindhours.test/code">Code</a>'
_FORGOT = '<a href="https://kindhours.test/forgotten">Forgot your password?</a>'
_TABS = '<nav class="tab-bar" style="position: fixed; bottom: 0">Tabs</nav>'
_FOUR_LINES = "<div>one</div><div>two</div><div>three</div><div>four</div>"
_THREE_LINES = "<div>one <small>beside</small></div><div>two</div><div>three</div>"


def field(label: str, attributes: str = "") -> str:
    return f'<form method="post"><label>{label}<input {attributes}></label></form>'


def more(items: str = "") -> str:
    return f'<details class="more"><summary class="btn">More</summary>{items}</details>'


def header(controls: str) -> str:
    return f'<div class="page-actions">{controls}</div>'


def items(*rows: str) -> str:
    return f'<ul class="items">{"".join(f"<li>{row}</li>" for row in rows)}</ul>'


# The check, the faulty markup and the corrected markup.
_CASES = {
    "number alone": (
        "person",
        field("志愿者编号"),
        field("手机号或志愿者编号", "autocomplete=username"),
    ),
    "number in the hint": (
        "person",
        field("Who", "aria-describedby=hint") + '<p id="hint">Her volunteer number</p>',
        field("Certificate number"),
    ),
    "no picker in a generated form": ("person", field("志愿者（姓名或编号）"), field("姓名")),
    "no picker": ("person", field("姓名或志愿者编号"), field("姓名或志愿者编号", "role=combobox")),
    "two primary buttons": (
        "primary",
        _SAVE + _SAVE.replace("Save", "Add"),
        f"{_SAVE}<details><summary>Add</summary>{_SAVE}</details>{items(_SAVE, _SAVE)}",
    ),
    "tall item": ("rows", items(_FOUR_LINES), items(_THREE_LINES)),
    "tall table row": (
        "rows",
        f"<table><tr><td>{_FOUR_LINES}</td></tr></table>",
        f"<table><tr><td>{_THREE_LINES}</td><td>{_THREE_LINES}</td></tr></table>",
    ),
    "wrapped text": (
        "rows",
        items("word " * 80),
        items(f'<div style="height: 2lh; overflow: hidden">{"word " * 80}</div>'),
    ),
    "folded text": (
        "rows",
        items(f"<details open><summary>Name</summary>{_FOUR_LINES}</details>"),
        items(f"<details><summary>Name</summary>text{_FOUR_LINES}</details>"),
    ),
    "two actions": ("header", header(_CODE + _SAVE), header(more(_CODE) + _SAVE)),
    "two menus": ("header", header(more()) + more(), header(more()) + items(more(), more())),
    "one target, two labels": ("repeat", _CODE + _CODE.replace("Code", "Show it"), _CODE),
    "button in the header and a row": ("repeat", _CODE + items(_CODE), items(_CODE, _CODE)),
    "link twice": ("repeat", _FORGOT + _FORGOT, f"<nav>{_FORGOT}</nav>{_FORGOT}"),
    "button twice": ("repeat", '<button class="btn">Save</button>' * 2, _SAVE),
    "footer above the tabs": (
        "footer",
        f'{_TABS}<footer><a href="/about">About</a></footer>',
        f'{_TABS}<footer><a href="https://filing.test/">ICP 1</a></footer>',
    ),
}


@pytest.fixture(scope="module")
def page(chromium: Browser) -> Iterator[Page]:
    with chromium.new_context() as context:
        yield context.new_page()


def list_failed_checks(page: Page, markup: str, width: int = PHONE) -> set[str]:
    page.set_viewport_size({"width": width, "height": HEIGHTS[width]})
    page.set_content(f"<!doctype html><main>{markup}</main>")
    return {finding.check for finding in find_faults(page)}


@pytest.mark.parametrize(("check", "faulty", "corrected"), _CASES.values(), ids=_CASES)
def test_a_check_tells_a_fault_from_its_correction(
    page: Page, check: str, faulty: str, corrected: str
) -> None:
    assert check in list_failed_checks(page, faulty)
    assert list_failed_checks(page, corrected) == set()


def test_a_wide_page_may_have_tall_rows_and_two_actions(page: Page) -> None:
    assert list_failed_checks(page, header(_CODE + _SAVE) + items(_FOUR_LINES), DESKTOP) == set()


@pytest.fixture
def site_url() -> Iterator[str]:
    """A site whose page /start leads to a refusing notice and, through /open, to a 403."""
    links = '<a href="/open">Open</a><a href="/late">Late</a><a href="tel:12338">Call</a>'
    links += '<p hidden><a href="/unsent">Unsent</a></p><a href="webcal://127.0.0.1/">Add</a>'
    menu = more('<a href="/closed?year=1">Closed</a><a href="/closed?year=2">Closed</a>')
    pages = {
        "start": (links, 200),
        "open": (f'<p class="alert alert-warning notice">A shift is open.</p>{menu}', 200),
        "late": ('<p class="alert alert-warning notice" role="status">Too late.</p>', 200),
    }
    app = Flask(__name__)
    app.add_url_rule("/<name>", "show", lambda name: pages.get(name, ("Forbidden", 403)))
    server = make_server("127.0.0.1", 0, app, threaded=True)
    Thread(target=server.serve_forever, daemon=True).start()
    yield f"http://127.0.0.1:{server.port}"
    server.shutdown()


def test_a_refused_link_is_reported_once_even_in_a_closed_menu(page: Page, site_url: str) -> None:
    assert find_refused_links(page.request, [f"{site_url}/start", f"{site_url}/unlinked"]) == [
        "/start: Late (/late) answers 200",
        "/open: Closed (/closed) answers 403",
    ]


def test_an_exception_covers_one_check_of_one_page_while_it_fails() -> None:
    exceptions = {"/paper": {"rows": "It is printed."}}
    tall = Finding("rows", "5 lines")
    assert list_problems("/paper", [tall], exceptions) == []
    assert list_problems("/list", [tall, tall], exceptions) == ["rows: 5 lines"]
    assert list_problems("/paper", [Finding("repeat", "Save")], exceptions) == [
        "repeat: Save",
        "rows: passes, so remove its exception",
    ]
