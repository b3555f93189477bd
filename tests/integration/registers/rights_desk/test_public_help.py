"""The public page /help, in a browser without JavaScript.

Anyone may send a help request there without signing in. She gets a receipt number, with which she
looks up its progress and sends additions. ``browser`` is that anonymous person. ``keep_from`` names
people who must not see the request, and ``command`` is a form's idempotency key. MARKER stands for
confidential text.

A desk is an organisation's team for confidential cases. In ``city`` (city.py), ``town``,
``county``, ``colleague`` (also of the county) and ``city`` are desk members, and ``director`` is a
village organiser on no desk. ``city.notified()`` names those sent a danger alert (or the given
event) since the last call, and ``city.wait(minutes)`` advances the clock and runs the deadline job.
"""

from datetime import timedelta

import pytest
from pymongo.errors import AutoReconnect

from services.registers.store import Store
from shared.cases import CaseRepository
from tests.integration.registers.desks import CITY, COUNTY, KEYS, OTHER_TOWN, TOWN, add_member
from tests.integration.registers.rights_desk.city import MARKER, City, credentials
from tests.support.pages import open_browser

IP_ADDRESS = "192.0.2.7"


@pytest.fixture
def store(store):
    return Store(store.database, KEYS)


@pytest.fixture
def city(store, clock):
    return City(store, clock)


@pytest.fixture
def browser(app, city):
    browser = open_browser(app, language="en")
    browser.extra_environ["REMOTE_ADDR"] = IP_ADDRESS
    return browser


def send(browser, status=200, **values):
    """Post a request, or another form of /help, and expect ``status``."""
    return browser.post("/help", {"story": MARKER, **values}, status=status)


def receipt_of(page):
    return page.html.find("p", id="receipt").text


def look_up(browser, receipt, status=200):
    return browser.post("/help", {"form": "lookup", "receipt": receipt}, status=status)


def newest(city):
    """Return the latest request as the county's desk member reads it."""
    return city.requests.get(city.requests.find_one({}, by=city.county)["_id"], by=city.county)


def test_a_request_with_only_a_story_reaches_the_county_once_and_anonymously(app, city, visitor):
    browser = visitor(app, *credentials(city.director))
    browser.get("/help").mustcontain("因病、因残不能照顾自己的人", no="民事行为能力")
    page = browser.get("/help?lang=en")
    form = page.forms["request"]
    form["story"] = MARKER
    first, second = form.submit(), form.submit()
    assert receipt_of(first) == receipt_of(second)
    assert not any("Set-Cookie" in response.headers for response in (page, first))
    case = newest(city)
    assert (case["by"], case["organisation_id"], case["safe_contact"]) == ("public", COUNTY, "none")
    assert city.requests.count(by=city.county) == 1
    form["story"] = "another person at the same phone"
    assert receipt_of(form.submit()) != receipt_of(first)


def test_receipt_shows_only_status_and_released_replies(browser, city):
    texts = dict.fromkeys(("name", "address", "contact_note", "keep_from"), MARKER)
    receipt, key = receipt_of(send(browser, **texts)), newest(city)["_id"]
    for name, values in {
        "accept": {"category": "divorce"},
        "note": {"text": MARKER},
        "reply": {"text": "Come on <b>Monday</b>"},
        "refer": {"body": MARKER, "basis": "consent", "text": MARKER},
    }.items():
        city.requests.apply(key, name, values, by=city.county)
    full_width = receipt.translate(str.maketrans("0123456789 ", "０１２３４５６７８９－"))
    form = look_up(browser, full_width).forms["addition"]
    form["text"] = MARKER
    page = form.submit()
    form.submit()
    page.mustcontain(
        "In progress",
        "&lt;b&gt;Monday",
        "is saved",
        no=[MARKER, "Divorce", "Referred", "County", "2026-0001", key],
    )
    assert len(city.requests.history(key, by=city.county, transitions=["add"])["items"]) == 1
    assert newest(city)["next_due"] == newest(city)["deadlines"]["addition"]["due"]
    assert not any(map(city.stores, (MARKER, receipt.replace(" ", ""), IP_ADDRESS)))
    city.requests.apply(key, "revoke_receipt", {"reason": "found"}, by=city.county)
    look_up(browser, receipt, 404)


def test_danger_in_an_addition_alerts_again(browser, city):
    receipt = receipt_of(send(browser, dangers="violence", keep_from="colleague"))
    assert city.notified() == ["county"]
    city.requests.apply(newest(city)["_id"], "acknowledge", by=city.county)
    for _ in range(2):
        send(browser, form="addition", receipt=receipt, text="again", dangers="minor")
    assert city.notified() == ["county"]
    assert newest(city)["deadlines"]["police_report"]["met_at"] is None
    city.wait(30)
    assert city.notified() == ["city", "county"]


def test_a_request_does_not_close_over_an_unread_addition(app, browser, city, visitor):
    receipt, key = receipt_of(send(browser, dangers="violence")), newest(city)["_id"]
    plan = {"options": ["shelter"], "decision": "undecided", "text": "By receipt"}
    for name, values in {"accept": {"category": "divorce"}, "safety_plan": plan}.items():
        city.requests.apply(key, name, values, by=city.county)
    send(browser, form="addition", receipt=receipt, text="I want to die", dangers="suicide")
    city.requests.apply(key, "safety_plan", plan, by=city.county)
    city.requests.apply(key, "answer", {"outcome": "advice", "text": "Done"}, by=city.county)
    desk, page = visitor(app, *credentials(city.county), language="en"), f"/desk/requests/{key}"
    follow_up = desk.get(f"{page}/follow_up")
    shown_on_phones = follow_up.html.select("#record-summary .case-lead > :first-child")
    assert any("Do not make contact" in row.text for row in shown_on_phones)
    form = follow_up.forms[0]
    form["satisfaction"] = "satisfied"
    form.submit(status=409).mustcontain("sent an addition")
    assert "I want to die" in desk.get(page).html.select_one("#additions.alert-danger").text
    city.requests.apply(key, "read_addition", by=city.county)
    assert "I want to die" in desk.get(page).html.select_one("#additions").text
    form.submit(status=303)


def test_a_new_kind_of_danger_alerts_at_once_without_delaying_escalation(browser, city):
    """The city is alerted 30 minutes after the first alert, whatever is added meanwhile."""
    receipt = receipt_of(send(browser, dangers="violence"))
    city.notified()
    city.wait(20)
    for alerted in (["colleague", "county"], []):
        send(browser, form="addition", receipt=receipt, text="again", dangers="suicide")
        assert city.notified() == alerted
    city.wait(10)
    assert "city" in city.notified()


def test_a_new_kind_of_danger_needs_a_new_safety_plan(browser, city):
    receipt, key = receipt_of(send(browser, dangers="violence")), newest(city)["_id"]
    plan = {"options": ["shelter"], "decision": "undecided", "text": "By receipt"}
    city.requests.apply(key, "safety_plan", plan, by=city.county)
    for danger, is_met in (("violence", True), ("suicide", False)):
        send(browser, form="addition", receipt=receipt, text="again", dangers=danger)
        assert bool(newest(city)["deadlines"]["safety_plan"]["met_at"]) is is_met


def test_addition_to_a_finished_request_is_refused_with_its_text(browser, city):
    form = look_up(browser, receipt_of(send(browser))).forms["addition"]
    city.requests.apply(newest(city)["_id"], "mark_spam", by=city.county)
    form["text"] = MARKER
    form.submit(status=409).mustcontain("was not sent", MARKER, no=["Spam"])


@pytest.mark.parametrize(
    "values",
    [
        {"phone": "12"},
        {"safe_contact": "call"},
        {"story": MARKER * 2000},
        {"organisation_id": TOWN},
    ],
)
def test_error_keeps_the_text_but_a_later_reload_does_not(browser, city, clock, values):
    assert MARKER in send(browser, 422, command="c", **values).forms["request"]["story"].value
    clock.now += timedelta(minutes=1)
    assert MARKER not in send(browser, 422, command="c", **values)
    assert city.database.help_requests.count_documents({}) == 0


@pytest.mark.parametrize("kind", ["receipt", "refusal", "lookup", "addition"])
def test_resending_a_form_whose_result_was_displayed_gives_an_empty_form(browser, city, kind):
    """An abuser who presses Back and resends the form must see nothing.

    A result counts as displayed once the browser has loaded the style sheet that it links to. Until
    then, resending is a retry.
    """
    receipt = receipt_of(send(browser))
    values = {
        "receipt": {"story": MARKER},
        "refusal": {"story": MARKER, "phone": "12"},
        "lookup": {"form": "lookup", "receipt": receipt},
        "addition": {"form": "addition", "receipt": receipt, "text": MARKER, "dangers": "unknown"},
    }[kind] | {"command": "c"}
    lost, page = (browser.post("/help", values, status="*") for _ in range(2))
    assert lost.status_code == page.status_code != 303
    browser.get(page.html.select_one("link[href^='/help/']")["href"])
    count = city.requests.count(by=city.county)
    empty = browser.post("/help", values, status=303).follow()
    empty.mustcontain("<textarea", no=[MARKER, receipt, 'class="fs-2'])
    assert city.requests.count(by=city.county) == count
    assert receipt_of(send(browser, command="c", story="another person at the same phone"))


def test_the_style_sheet_stores_nothing_for_an_invented_url(browser, city):
    """A result page links to this style sheet, whose loading records that it was displayed."""
    for query in ("", "?shown=", "?shown=a.b", "?shown=%E5%AF%86.x"):
        assert "Set-Cookie" in browser.get(f"/help/empty.css{query}").headers
    assert city.database.throttles.count_documents({}) == 0


def test_flood_is_queued_and_alerts_once_in_ten_minutes(browser, city):
    """Beyond 20 requests an hour from one IP address, the rest wait in "triage" to be admitted."""
    receipts = {receipt_of(send(browser)) for _ in range(20)}
    receipts |= {receipt_of(send(browser, dangers="violence")) for _ in range(3)}
    assert len(receipts) == 23
    assert city.requests.count({"status": "triage"}, by=city.county) == 3
    assert city.notified() == ["colleague", "county"]
    city.wait(10)
    send(browser, dangers="violence")
    assert city.notified() == ["colleague", "county"]
    assert city.requests.apply(newest(city)["_id"], "admit", by=city.county)["status"] == "open"
    city.wait(50)  # past the 30 minutes to escalation, and into a new hour
    assert city.notified() == ["city", "colleague", "county"]
    send(browser)
    assert newest(city)["status"] == "open"


def test_only_wrong_receipts_are_throttled(browser, clock):
    """Ten wrong receipts in ten minutes block an IP address. A receipt has 16 digits."""
    receipt = receipt_of(send(browser))
    look_up(browser, "123", 422)
    for _ in range(10):
        look_up(browser, receipt)
        look_up(browser, "0" * 16, 404)
    look_up(browser, receipt, 429).mustcontain("tel:110")
    clock.now += timedelta(minutes=10)
    look_up(browser, receipt)


def test_without_a_desk_there_are_only_telephone_numbers(browser, city):
    assert "/help" in browser.get("/registers/parts/public-links")
    city.database.desk_members.update_many({}, {"$set": {"status": "ended"}})
    browser.get("/help").mustcontain("tel:110", "tel:12338", no=['name="story"'])
    send(browser, 409).mustcontain("Not saved", MARKER)
    city.database.desk_members.delete_many({})
    browser.get("/help").mustcontain(no=["<form"])
    assert "/help" not in browser.get("/registers/parts/public-links")


def test_reply_stays_within_reach_while_no_desk_is_staffed(browser, city):
    receipt, key = receipt_of(send(browser)), newest(city)["_id"]
    city.requests.apply(key, "reply", {"text": "Come on Monday"}, by=city.county)
    city.database.desk_members.update_many({}, {"$set": {"status": "ended"}})
    assert "/help" in browser.get("/registers/parts/public-links")
    form = browser.get("/help").forms["lookup"]
    form["receipt"] = receipt
    page = form.submit()
    page.mustcontain("Come on Monday", no=["could not confirm"])
    form = page.forms["addition"]
    form["text"] = MARKER
    city.wait(1)
    form.submit().mustcontain("is saved", "could not confirm")


def test_correcting_a_reply_withdraws_it_without_showing_the_correction(browser, city):
    receipt, key = receipt_of(send(browser)), newest(city)["_id"]
    for text in ("Come on Monday", "Bring your ID"):
        city.requests.apply(key, "reply", {"text": text}, by=city.county)
    wrong = city.requests.history(key, by=city.county, transitions=["reply"])["items"][-1]
    city.requests.correct(key, wrong.sequence, MARKER, by=city.county)
    look_up(browser, receipt).mustcontain("was withdrawn", "Bring your ID", no=["Monday", MARKER])


def test_status_doubts_only_a_message_that_staff_have_not_dealt_with(browser, city):
    receipt, key = receipt_of(send(browser)), newest(city)["_id"]

    def is_in_doubt(step=None, **values):
        if step:
            city.requests.apply(key, step, values, by=city.county)
        city.wait(3)
        return "may not have seen" in look_up(browser, receipt)

    def add():
        send(browser, form="addition", receipt=receipt, text=MARKER)
        return is_in_doubt()

    assert is_in_doubt()
    assert not is_in_doubt("accept", category="divorce")
    assert add()
    assert not is_in_doubt("reply", text="Come on Monday")
    assert add()
    assert not is_in_doubt("read_addition")


def test_with_several_counties_the_visitor_chooses_or_the_city_receives(browser, city):
    city.database.organisations.update_one(
        {"_id": OTHER_TOWN}, {"$set": {"level": "county", "path": f"/{CITY}/{OTHER_TOWN}/"}}
    )
    add_member(city.database, "neighbour", OTHER_TOWN)
    options = browser.get("/help").forms["request"]["organisation_id"].options
    assert {option[0] for option in options} == {"", CITY, COUNTY, OTHER_TOWN}
    send(browser, organisation_id="")
    send(browser, organisation_id=OTHER_TOWN)
    assert {*city.database.help_requests.distinct("organisation_id")} == {CITY, OTHER_TOWN}


def test_lost_database_reply_keeps_the_text_and_the_retry_makes_one_case(
    browser, city, monkeypatch
):
    create = CaseRepository.create

    def create_then_fail(*args, **kwargs):
        create(*args, **kwargs)
        raise AutoReconnect

    form = browser.get("/help").forms["request"]
    form["story"] = MARKER
    monkeypatch.setattr(CaseRepository, "create", create_then_fail)
    page = form.submit(status=503)
    page.mustcontain("may not have reached us", "tel:110", "quick-exit", MARKER)
    look_up(browser, receipt_of(page.forms["request"].submit()))
    assert city.requests.count(by=city.county) == 1


def test_form_from_another_site_is_refused(browser, city):
    browser.post(
        "/help", {"story": MARKER}, {"Origin": "https://elsewhere.test"}, status=403
    ).mustcontain("tel:110")
    assert city.requests.count(by=city.county) == 0
