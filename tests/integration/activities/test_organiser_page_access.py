"""Access to the organiser's pages for each kind of user, and malformed requests to them.

"elsewhere" administers an unrelated organisation, and "in charge" is the activity's person in
charge, without a role. "sheet" is the activity form, and the element "trouble" holds a page's error
message. In PAGES, "r" is a redirect.
"""

from collections.abc import Callable
from typing import Any
from urllib.parse import quote

import pytest

from tests.integration.activities.browsers import browser_for, main_text, organiser_browser
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import COUNTY, ORGANISER, OTHER, PATHS
from tests.support.gathering import read_card
from tests.support.samples import sample

# In PAGES, each character is the result for one of these users, in order:
# "o" is allowed, "x" is refused (403) and "-" is redirected to sign in.
USERS: dict[str, Callable[[ActivitiesService], Any]] = {
    "public": browser_for,
    "volunteer": lambda service: browser_for(service, service.put_volunteer()),
    "elsewhere": lambda service: browser_for(service, "0f" * 12, [("administrator", PATHS[OTHER])]),
    "in charge": lambda service: browser_for(service, ORGANISER),
    "organiser": organiser_browser,
    "coordinator": lambda service: browser_for(
        service, "0f" * 12, [("coordinator", PATHS[COUNTY])]
    ),
}
PAGES = {
    "/organise": "-xoooo",
    "/organise/to-close": "-xoooo",
    "/organise/past": "-ooooo",
    "/organise/new": "-xoxoo",
    "/organise/now": "-xoxoo",
    "/organise/new?from={id}": "-xxxoo",
    "/organise/{id}": "-xxooo",
    "/organise/{id}/edit": "-xxxoo",
    "/organise/{id}/void": "-xxxoo",
    "/organise/{id}/repeat": "-xxxoo",
    "/organise/{id}/message": "-xxooo",
    "/organise/{id}/rota": "-xxrrr",
    "/organise/{id}/rota.xlsx": "-xxooo",
    "/organise/{id}/questions": "-xxooo",
    "/organise/{id}/agreement": "-xxooo",
    "/organise/{id}/emergency-contacts": "-xxooo",
    "/organise/{id}/close": "-xxooo",
    "/organise/{id}/summary": "-xxooo",
    "/organise/{id}/archive": "-xxooo",
}


@pytest.mark.parametrize("page", sample(list(PAGES), "pages"))
def test_page_admits_only_the_listed_users(service: ActivitiesService, page: str) -> None:
    path = page.format(id=service.publish_activity()["activity_id"])
    actual = ""
    for make in USERS.values():
        status = make(service).get(path, expect_errors=True).status_code
        actual += {200: "o", 403: "x", 303: "-", 302: "r"}.get(status, str(status))
    assert actual == PAGES[page]


@pytest.mark.parametrize(
    "step", ["publish", "cancel", "decide", "close", "summary", "end", "end/undo", "picture/remove"]
)
def test_action_by_another_organisation_is_refused(service: ActivitiesService, step: str) -> None:
    activity_id = service.publish_activity()["activity_id"]
    other = browser_for(service, "0f" * 12, [("administrator", PATHS[OTHER])])
    csrf = other.get("/organise/new").forms["sheet"]["csrf"].value
    sent = {"csrf": csrf, "reason": "台风", "people": "0" * 24, "verdict": "accept"}
    response = other.post(f"/organise/{activity_id}/{step}", sent, expect_errors=True)
    assert response.status_code in (403, 404)
    assert service.store.activities.require(activity_id)["status"] == "published"


def test_running_shifts_card_lists_only_shifts_within_the_users_scope(
    service: ActivitiesService,
) -> None:
    [shift] = service.store.activities.require(service.publish_activity()["activity_id"])["shifts"]
    assert not read_card(organiser_browser(service), "activities", "on_now").text
    service.clock.now = shift["start"]
    for role, links in (("organiser", 1), ("coordinator", 1), ("elsewhere", 0)):
        text = str(read_card(USERS[role](service), "activities", "on_now"))
        assert text.count(f'href="/onsite/{shift["shift_id"]}"') == links
        assert text.count('href="/onsite/') == 2 * links  # the other leads to those who wait
    service.clock.now = shift["end"]
    assert not read_card(organiser_browser(service), "activities", "on_now").text


def test_form_without_a_csrf_token_is_refused(service: ActivitiesService) -> None:
    activity_id = service.publish_activity()["activity_id"]
    browser = organiser_browser(service)
    browser.get(f"/organise/{activity_id}")
    browser.post(f"/organise/{activity_id}/cancel", {"reason": "台风"}, status=403)
    assert service.store.activities.require(activity_id)["status"] == "published"


@pytest.mark.parametrize(
    ("query", "status"),
    [("status=nonsense", 422), ("shift_id=abc", 422), ("cursor=zzz", 422), ("q=" + "x" * 41, 422)],
)
def test_invalid_filter_shows_an_error(service: ActivitiesService, query: str, status: int) -> None:
    activity_id = service.publish_activity()["activity_id"]
    page = organiser_browser(service).get(f"/organise/{activity_id}?{query}", status=status)
    assert "重阳节敬老" in main_text(page)
    assert page.html.find(id="trouble")


def test_an_unknown_activity_is_not_found(service: ActivitiesService) -> None:
    for path in ("", "/edit", "/close", "/archive", "/message", "/repeat"):
        page = organiser_browser(service).get(f"/organise/{'0' * 24}{path}", status=404)
        assert "没有这个活动" in main_text(page), path
        assert not page.html.select("main form"), path


def test_cancellation_without_a_reason_is_refused(service: ActivitiesService) -> None:
    activity_id = service.publish_activity()["activity_id"]
    browser = organiser_browser(service)
    form = browser.get(f"/organise/{activity_id}/cancel").forms["confirm"]
    form["reason"] = "  "
    wrong = form.submit(status=422)
    assert wrong.html.find(id="trouble")
    assert service.store.activities.require(activity_id)["status"] == "published"


def text_fields_of_new_activity(browser: Any) -> list[tuple[str, str]]:
    fields = browser.get("/organise/new").forms["sheet"].submit_fields()
    return [(name, value) for name, value in fields if name != "picture"]


@pytest.mark.parametrize(
    ("digit", "listed"),
    [("²", "台风"), ("五", "台风"), ("٣", "没有符合条件的活动")],
    ids=["no number", "no digit", "a three: beyond the last page"],
)
def test_non_ascii_digits_cause_no_server_error(
    service: ActivitiesService, digit: str, listed: str
) -> None:
    browser = organiser_browser(service)
    form = text_fields_of_new_activity(browser)
    row = (f"shifts.{digit}.start", "2026-11-22T09:00")
    page = browser.post("/organise/new", [*form, row], status=422)
    assert page.html.find(id="trouble")
    assert row[1] not in page.text, "the unknown field is ignored"
    service.post_action(service.publish_activity(), "cancel", {"reason": "台风"})
    done = browser.get(f"/organise/past?page={quote(digit)}", status=200)
    assert listed in main_text(done)


def test_number_of_form_rows_is_limited(service: ActivitiesService) -> None:
    browser = organiser_browser(service)
    form = text_fields_of_new_activity(browser)
    rows = [(f"shifts.{number}.roles.{number}.name", "x") for number in range(1, 3000)]
    page = browser.post("/organise/new", [*form, *rows, ("do", "add_role:0")])
    assert len(page.html.select("fieldset")) < 300
