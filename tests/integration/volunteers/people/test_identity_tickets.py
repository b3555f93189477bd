"""ID numbers leave the volunteers service only in a ticket, by one of two rules."""

from datetime import timedelta

import pytest

from shared.ids import new_id
from shared.security.identity_tickets import (
    MAX_PEOPLE,
    RELEASE_URL,
    IdentityNumber,
    IdentityTicketInvalid,
    read_ticket,
    sign_ticket,
)
from shared.security.tokens import verify
from shared.web.middleware import MAX_BODY_BYTES
from tests.integration.volunteers.browsing import browser_as, form_with
from tests.integration.volunteers.claimants import add_listed
from tests.support.piles import pile_up

REASON = "向区妇联报送12月时长"


def number_of(service, role):
    person = service.person(role)
    return service.store.vault.decrypt(person["identity"], person["_id"]).number


def identity_of(service, role):
    token = service.signed_in(role)["Authorization"].removeprefix("Bearer ")
    return verify(token, public_key(service), service.clock())


def public_key(service):
    return service.app.extensions["kindhours"].settings.token_public_key


def read(service, ticket, role="administrator", purpose="handover", later=0):
    at = service.clock() + timedelta(minutes=later)
    by = identity_of(service, role)
    return read_ticket(ticket, purpose=purpose, by=by, public_keys=public_key(service), at=at)


def ask(service, role, ids, **fields):
    body = {"purpose": "handover", "volunteer_ids": ids, **fields}
    headers = {"Idempotency-Key": new_id()}
    return service.call("POST", "/volunteers/identity-tickets", role, json=body, headers=headers)


def ask_for_own(service, number):
    ids = [service.person("volunteer")["_id"]]
    return ask(service, "volunteer", ids, purpose="certificate", identity_number=number)


def open_step(service, role, **fields):
    browser = browser_as(service, role)
    csrf = browser.get("/me").html.select_one("meta[name=csrf]")["content"]
    return browser.post(RELEASE_URL, {"csrf": csrf, "next": "/file", "carry": "x", **fields})


def test_an_administrator_gets_her_own_peoples_numbers_and_it_is_logged(service):
    own = service.person("volunteer")["_id"]
    stranger = service.person("stranger")["_id"]
    listed = add_listed(service)
    unknown = new_id()

    answer = ask(service, "administrator", [own, stranger, listed, unknown], reason=REASON).json

    expected = IdentityNumber("resident_card", number_of(service, "volunteer"))
    assert read(service, answer["identity_ticket"]) == {own: expected}
    assert answer["without_number_ids"] == [listed]
    assert answer["out_of_scope_ids"] == [stranger, unknown]
    database = service.store.database
    assert database["accesses"].find_one({"what": "handover_identity"})["about"] == [own]
    log = browser_as(service, "administrator").get("/volunteers/parts/move-outs").text
    assert all(text in log for text in (REASON, "东一镇", "用于报送时长"))
    stored = [list(database[name].find()) for name in database.list_collection_names()]
    assert answer["identity_ticket"] not in repr(stored)


@pytest.mark.parametrize(
    ("role", "fields", "status"),
    [
        ("administrator", {}, 422),
        ("administrator", {"reason": "   报送   "}, 422),
        ("coordinator", {"reason": REASON}, 403),
        ("volunteer", {"reason": REASON}, 403),
        ("volunteer", {"purpose": "certificate", "reason": REASON}, 403),
    ],
)
def test_a_refused_request_logs_nothing(service, role, fields, status):
    response = ask(service, role, [service.person("volunteer")["_id"]], **fields)

    assert response.status_code == status
    assert service.store.database["move_outs"].count_documents({}) == 0


def test_a_deleted_account_gives_no_number(service):
    person = service.person("volunteer")
    body = {"number": person["number"], "received": "in_person"}
    erased = service.call("POST", f"/volunteers/{person['_id']}/erasure", "root", json=body)
    assert erased.status_code < 300

    answer = ask(service, "administrator", [person["_id"]], reason=REASON).json

    assert read(service, answer["identity_ticket"]) == {}


def test_a_ticket_works_only_for_its_caller_and_purpose_for_ten_minutes(service):
    ids = [service.person("volunteer")["_id"]]
    ticket = ask(service, "administrator", ids, reason=REASON).json["identity_ticket"]
    access_token = service.signed_in("administrator")["Authorization"].removeprefix("Bearer ")

    assert read(service, ticket, later=9)
    for misuse in ({"role": "root"}, {"purpose": "certificate"}, {"later": 10}):
        with pytest.raises(IdentityTicketInvalid):
            read(service, ticket, **misuse)
    for text in ("", "票.据.号", ticket.replace(".", ".A", 1), access_token):
        with pytest.raises(IdentityTicketInvalid):
            read(service, text)
    as_session = service.call(
        "GET", "/volunteers/me", headers={"Authorization": f"Bearer {ticket}"}
    )
    assert as_session.status_code == 401


def test_the_largest_ticket_fits_into_a_request(service):
    document = IdentityNumber("resident_card", number_of(service, "volunteer"))
    ticket = sign_ticket(
        {new_id(): document for _ in range(MAX_PEOPLE)},
        purpose="handover",
        by=identity_of(service, "root"),
        private_key=service.settings.token_private_key,
        at=service.clock(),
    )

    assert len(ticket) < MAX_BODY_BYTES * 0.9


def test_a_volunteer_must_know_her_number_and_has_five_tries_a_day(service):
    number = number_of(service, "volunteer")
    spaced = f" {number[:6]} {number[6:].lower()}"

    ticket = ask_for_own(service, spaced).json["identity_ticket"]
    guesses = [ask_for_own(service, number_of(service, "root")).status_code for _ in range(5)]

    [document] = read(service, ticket, "volunteer", "certificate").values()
    assert document.number == number
    assert guesses == [422] * 5
    assert ask_for_own(service, number).status_code == 429


def test_knowing_another_persons_number_gives_no_ticket(service):
    ids = [service.person("stranger")["_id"]]
    number = number_of(service, "stranger")

    response = ask(service, "volunteer", ids, purpose="certificate", identity_number=number)

    assert response.status_code == 403


def test_the_page_asks_for_the_reason_and_names_who_has_no_number(service):
    ids = [service.person("volunteer")["_id"], add_listed(service, "李桂英")]
    page = open_step(service, "administrator", purpose="handover", volunteer_ids=" ".join(ids))

    form = form_with(page, "reason")
    form["reason"] = REASON
    page = form.submit()

    download = form_with(page, "identity_ticket")
    assert "李桂英" in page.text
    assert (download.action, download["carry"].value) == ("/file", "x")
    assert list(read(service, download["identity_ticket"].value)) == ids[:1]


def test_the_page_asks_a_volunteer_again_and_posts_to_no_other_site(service):
    own = service.person("volunteer")["_id"]
    page = open_step(
        service, "volunteer", purpose="certificate", volunteer_ids=own, next="//example.org/"
    )

    form = form_with(page, "identity_number")
    form["identity_number"] = "330106"
    form = form_with(form.submit(status=422), "identity_number")
    form["identity_number"] = number_of(service, "volunteer")

    assert form_with(form.submit(), "identity_ticket").action == "/"


def test_later_exports_do_not_push_one_out_of_the_log(service):
    ask(service, "administrator", [service.person("volunteer")["_id"]], reason=REASON)
    exports = service.store.database["move_outs"]
    pile_up(exports, {}, 10, lambda number: {"_id": f"{'f' * 23}{number}", "reason": "later"})
    browser = browser_as(service, "administrator")
    latest = browser.get("/volunteers/parts/move-outs")
    assert REASON not in latest.text
    link = latest.html.select_one("a[href*=cursor]")["href"]
    query = link.partition("?")[2]
    assert f"/volunteers/parts/move-outs?{query}" in browser.get(link).text
    assert REASON in browser.get(f"/volunteers/parts/move-outs?{query}").text


def test_page_of_the_export_log_does_not_pass_for_the_whole_log(service):
    ask(service, "administrator", [service.person("volunteer")["_id"]], reason=REASON)
    exports = service.store.database["move_outs"]
    pile_up(
        exports, {}, 24, lambda number: {"_id": f"{'f' * 22}{number:02}", "identity_numbers": False}
    )
    browser = browser_as(service, "administrator")

    latest = browser.get("/volunteers/parts/move-outs").html
    assert "9" not in latest.select_one("summary").text

    link = latest.select_one("a[href*=cursor]")["href"]
    earlier = browser.get(f"/volunteers/parts/move-outs?{link.partition('?')[2]}").html
    assert not earlier.select("details")
    assert earlier.text.count("导出于") == 10
    assert browser.get(link).html.select_one("#earlier-exports a")["href"] == "/office/move-out"
    assert not browser.get("/office/move-out").html.select("#earlier-exports")
