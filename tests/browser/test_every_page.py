"""Check every page of every service on phone and desktop, in both languages and text sizes.

``pages_of`` lists a service's pages, each with its route (``rule``), a real ``path`` and the user
who may open it (``who``). Each of ``page_checks`` returns a list of problems: ``layout`` for
overflow and small touch targets, ``frame`` for the language, title and main heading, ``headers``
for security headers, ``chinese`` for untranslated text, ``office_look`` for office pages that
bypass the components, and ``axe`` for accessibility. In messages, "desk" means the desktop width.
``component_checks`` finds misused components, and ``component_exceptions`` lists the pages that may
differ.

Axe and the keyboard walk take most of the time, so they run once per template, and again only for
a page with markup that no earlier page had (``Novelty``). All other checks run on every page.

``office`` is the running sample installation, reached through its API. ``browsers.open_as(user)``
opens a page signed in as that user.
"""

from collections.abc import Callable, Iterable, Iterator
from functools import partial
from typing import Any

import pytest
from playwright.sync_api import Response

from shared.contracts.catalogue import SERVICES
from tests.browser import focus, page_checks
from tests.browser.browser_sessions import Browsers, set_preferences
from tests.browser.component_checks import Finding, find_faults
from tests.browser.component_exceptions import EXCEPTIONS, list_problems
from tests.browser.link_checks import find_refused_links
from tests.browser.novelty import Novelty
from tests.browser.page_templates import templates_of
from tests.browser.page_urls import PageUrl, pages_of, renew
from tests.browser.profiles import DESKTOP, PHONE
from tests.browser.sample_history import TABLES
from tests.browser.sample_office import Person, SampleOffice
from tests.browser.tabs import Tab

_LARGE = "document.documentElement.classList.toggle('large', {})"
_USERS = (
    *("visitor", "volunteer", "organiser", "coordinator", "administrator"),
    *("town coordinator", "town administrator"),
)


class Crawler:
    """Keeps one tab open for each role, and remembers what they have shown."""

    def __init__(self, browsers: Browsers) -> None:
        self.novelty = Novelty()
        self._browsers = browsers
        self._tabs: dict[str, Tab] = {}

    def tab_of(self, who: str) -> Tab:
        if who not in self._tabs:
            context = self._browsers.signed_in_context(who, None)
            focus.track_click_handlers(context)
            self._tabs[who] = Tab(context, self._browsers.office.url)
        return self._tabs[who]

    def close(self) -> None:
        for tab in self._tabs.values():
            tab.page.context.close()


@pytest.fixture(scope="module")
def crawler(browsers: Browsers) -> Any:
    page_crawler = Crawler(browsers)
    yield page_crawler
    page_crawler.close()


@pytest.fixture(scope="module")
def user_content(office: SampleOffice) -> list[str]:
    """Return the text that users entered, which is never translated, longest first."""
    texts: set[str] = set()
    databases = office.live_system.county.databases
    for service in ("volunteers", "activities", "hours", "registers"):
        database = databases.of(service)
        for name in database.list_collection_names():
            for record in database[name].find(limit=200):
                texts.update(_texts(record))
    texts.add("中文")  # what the language calls itself
    texts.add("2026年5月4日")  # the sample of a date format that a template can ask for
    for table in TABLES.values():
        texts.update(cell for cell in table.replace("\n", ",").split(",") if cell)
    return sorted(texts, key=len, reverse=True)


def _texts(value: Any) -> Iterable[str]:
    if isinstance(value, str):
        if page_checks.is_chinese(value):
            yield value
    elif isinstance(value, dict):
        for key, item in value.items():
            # A system text in both languages, which is not user content.
            if key != "zh":
                yield from _texts(item)
    elif isinstance(value, list | tuple):
        for item in value:
            yield from _texts(item)


@pytest.mark.timeout(900)
@pytest.mark.parametrize("service", SERVICES)
def test_every_page_passes_the_layout_language_and_accessibility_checks(
    service: str, office: SampleOffice, crawler: Crawler, user_content: list[str]
) -> None:
    """Chinese: both widths and text sizes, with axe on the phone in large text.

    English: both widths, with axe and the keyboard check on the desktop. The menus are
    open for the phone check.
    """
    problems: list[str] = []
    addresses = list(pages_of(office, service))
    templates = templates_of(office, service, addresses)
    for listed in addresses:
        address = renew(listed, office)
        tab = crawler.tab_of(address.who)
        is_new = partial(crawler.novelty.is_new, tab.page, templates[listed.path])
        findings: list[Finding] = []
        page_problems = [
            *_in_chinese(tab, address, office, is_new, findings),
            *_in_english(tab, address, office, is_new, user_content, findings),
            *tab.errors.take(),
        ]
        page_problems += list_problems(address.rule, findings)
        problems += [f"{address.path} [{address.rule}] {line}" for line in page_problems]
    assert not problems, "\n" + "\n".join(problems)


def test_every_exception_names_a_page_of_the_crawl(office: SampleOffice) -> None:
    crawled = {page.rule for service in SERVICES for page in pages_of(office, service)}
    assert EXCEPTIONS.keys() - crawled == set()


@pytest.fixture
def user(request: pytest.FixtureRequest, office: SampleOffice) -> Iterator[Person | str]:
    """The user with this role. A town's own staff have their role only during the test."""
    role = request.param.removeprefix("town ")
    if role == request.param:
        yield "" if role == "visitor" else role
        return
    person, administrator = office.register_volunteer(), office.people["administrator"]
    grant = {
        "volunteer_id": person.volunteer_id,
        "role": role,
        "organisation_id": person.organisation_id,
    }
    office.post("grants", grant, administrator)
    yield person
    path = "/api/v1/grants/{volunteer_id}/{role}/{organisation_id}".format(**grant)
    office.client.send_ok("DELETE", path, token=administrator.token)


@pytest.mark.timeout(900)
@pytest.mark.parametrize("user", _USERS, indirect=True)
def test_no_link_leads_to_a_refusal(user: Person | str, browsers: Browsers) -> None:
    with browsers.signed_in_context(user) as context:
        problems = find_refused_links(context.request, ["/", "/office"])
    assert not problems, "\n" + "\n".join(problems)


def _open(tab: Tab, address: PageUrl, language: str, width: int, office: SampleOffice) -> list[str]:
    page = tab.page
    set_preferences(page.context, office.url, language)
    tab.set_width(width)
    answer: Response | None = page.goto(address.path, wait_until="load")
    assert answer is not None
    assert page.evaluate("innerWidth") == width
    if answer.status != 200:
        return [f"answers {answer.status}"]
    return [*page_checks.headers(answer.headers), *page_checks.frame(page, language)]


def _in_chinese(
    tab: Tab,
    address: PageUrl,
    office: SampleOffice,
    is_new: Callable[[], bool],
    findings: list[Finding],
) -> list[str]:
    """Return the page's problems, and add those of its components to ``findings``."""
    page = tab.page
    problems = _open(tab, address, "zh", PHONE, office)
    findings += find_faults(page)
    problems += [f"(phone) {line}" for line in page_checks.layout(page)]
    page.evaluate(_LARGE.format("true"))
    problems += [f"(phone, large) {line}" for line in page_checks.layout(page)]
    if is_new():
        problems += [f"(phone, large) {line}" for line in page_checks.axe(page)]
    tab.set_width(DESKTOP)
    problems += [f"(desk, large) {line}" for line in page_checks.layout(page)]
    page.evaluate(_LARGE.format("false"))
    findings += find_faults(page)
    problems += page_checks.office_look(page)
    return problems + [f"(desk) {line}" for line in page_checks.layout(page)]


def _in_english(
    tab: Tab,
    address: PageUrl,
    office: SampleOffice,
    is_new: Callable[[], bool],
    user_content: list[str],
    findings: list[Finding],
) -> list[str]:
    """Return the page's problems, and add those of its components to ``findings``."""
    page = tab.page
    problems = _open(tab, address, "en", PHONE, office)
    findings += find_faults(page)
    tab.set_width(DESKTOP)
    problems += page_checks.chinese(page, user_content)
    problems += [f"(desk) {line}" for line in page_checks.layout(page)]
    if is_new():
        page_checks.mark_checked_links(page)
        problems += [f"(desk) {line}" for line in page_checks.axe(page)]
        problems += [f"(by keyboard) {line}" for line in focus.keyboard_problems(page)]
    else:
        focus.open_menus(page)
    tab.set_width(PHONE)
    return [f"(en) {line}" for line in [*problems, *page_checks.layout(page)]]


def test_language_and_text_size_persist_between_pages(browsers: Browsers) -> None:
    """Both are chosen with the links in the top bar."""
    with browsers.open_as("volunteer", language="zh") as page:
        page.context.clear_cookies(name="language")
        page.context.clear_cookies(name="size")
        page.goto("/")
        page.get_by_role("link", name="长辈版", exact=True).first.click()
        page.locator(".site-menu summary").click()
        page.get_by_role("link", name="English").first.click()
        page.get_by_role("link", name="Me", exact=True).click()
        root = page.locator("html")
        assert root.get_attribute("lang") == "en"
        assert "large" in (root.get_attribute("class") or "")
        assert page.evaluate("parseFloat(getComputedStyle(document.body).fontSize)") >= 20


def test_missing_and_forbidden_pages_explain_the_error(browsers: Browsers) -> None:
    with browsers.open_as("volunteer") as page:
        for path, status in (("/activities/000000000000000000000000", 404), ("/office", 403)):
            answer = page.goto(path)
            assert answer is not None
            assert answer.status == status
            assert page_checks.frame(page, "zh") == []
            assert page_checks.axe(page) == []


def test_nginx_error_pages_pass_the_same_checks(browsers: Browsers) -> None:
    """They have both languages, because nginx does not know the reader's."""
    for width in (PHONE, DESKTOP):
        with browsers.open_as(width=width) as page:
            page.goto("/?size=large")
            answer = page.goto("/there/is/no/such/page")
            assert answer is not None
            assert answer.status == 404
            page_problems = [*page_checks.headers(answer.headers), *page_checks.frame(page, "zh")]
            assert [*page_problems, *page_checks.axe(page), *page_checks.layout(page)] == []
            assert page.evaluate("parseFloat(getComputedStyle(document.body).fontSize)") >= 20
