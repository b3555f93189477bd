"""A listed woman keeps her volunteer number when her record is merged into her account.

``add_listed`` imports 李桂英 of 东一村. She registers a day later, unless a test says otherwise.
"""

from services.volunteers.core.records.domain.types import Volunteer
from tests.integration.volunteers.browsing import browser_as
from tests.integration.volunteers.claimants import add_listed, codes_sent_to, enter_on_site
from tests.integration.volunteers.conftest import VolunteersService
from tests.unit.volunteers.samples import PASSWORD

PHONE = "13712345678"


def listed(service: VolunteersService, phone: str | None = None) -> Volunteer:
    service.clock.advance(days=1)
    return service.store.people.get(add_listed(service, phone=phone))


def registered(service: VolunteersService, name: str = "李桂英") -> Volunteer:
    service.clock.advance(days=1)
    created = service.register("东一村", name=name, phone=PHONE).get_json()
    return service.store.people.get(created["volunteer_id"])


def merge(service: VolunteersService, duplicate: Volunteer, survivor: Volunteer) -> None:
    service.clock.advance(seconds=5)
    body = {
        "into": survivor["_id"],
        "reason": "当面核对",
        "documents_checked": True,
        "phone_checked": True,
    }
    path = f"/volunteers/{duplicate['_id']}/merge"
    assert service.call("POST", path, "coordinator", json=body).status_code == 200


def undo(service: VolunteersService, duplicate: Volunteer) -> None:
    service.clock.advance(seconds=5)
    path, body = f"/volunteers/{duplicate['_id']}/unmerge", {"reason": "同名"}
    assert service.call("POST", path, "coordinator", json=body).status_code == 200


def numbers_of(service: VolunteersService, *people: Volunteer) -> list[str]:
    return [service.store.people.get(person["_id"])["number"] for person in people]


def opened_by(service: VolunteersService, number: str) -> str | None:
    """Return the id of the account to which this number signs in."""
    response = service.call("POST", "/sessions", json={"phone": number, "password": PASSWORD})
    return response.get_json().get("volunteer_id")


def found_by(service: VolunteersService, number: str) -> list[str]:
    page = service.call("GET", f"/volunteers?number={number}", "coordinator").get_json()
    return [row["volunteer_id"] for row in page["items"]]


def test_claim_keeps_the_listed_number_until_it_is_undone(service: VolunteersService) -> None:
    record, account = listed(service, PHONE), registered(service)
    both, route = [record["number"], account["number"]], "/volunteers/me/claim-code"
    [claim] = service.call("GET", "/volunteers/claims", "coordinator").get_json()["items"]
    headers = service.sign_in(PHONE)
    service.call("POST", route, headers=headers)
    [code] = codes_sent_to(service, record["_id"])

    claimed = service.call("PUT", route, headers=headers, json={"code": code}).get_json()

    assert claimed == {"numbers": [record["number"]]}
    headers = service.sign_in(PHONE)
    assert service.call("GET", "/volunteers/me", headers=headers).json["number"] == record["number"]
    assert [opened_by(service, number) for number in both] == [account["_id"]] * 2
    assert [found_by(service, number) for number in both] == [[account["_id"]]] * 2
    assert service.store.import_lookups.numbers_taken(both) == set(both)
    merged = service.call("GET", f"/volunteers/{record['_id']}", "coordinator").get_json()
    assert merged["number"] == record["number"]

    service.clock.advance(seconds=5)
    service.call(
        "POST", f"/volunteers/claims/{claim['claim_id']}/undo", "coordinator", json={"reason": "x"}
    )

    assert numbers_of(service, record, account) == both
    assert service.call("GET", "/volunteers/me", headers=headers).status_code == 401
    assert [opened_by(service, number) for number in both] == [None, account["_id"]]
    events = [row for row in service.events() if row["type"] == "volunteers.number_changed"]
    assert [(row["data"]["number"], row["data"]["is_undone"]) for row in events] == [
        (record["number"], False),
        (account["number"], True),
    ]


def test_merge_page_names_the_number_that_stays(service: VolunteersService) -> None:
    record, account = listed(service), registered(service)
    url = f"/office/people/{record['_id']}/merge?into={account['_id']}"
    page = browser_as(service, "coordinator").get(url)
    assert record["number"] in page.html.select_one("#kept-number").text


def test_account_keeps_its_number_unless_she_was_listed_first(service: VolunteersService) -> None:
    walk_in = service.store.people.get(enter_on_site(service))
    first_account, account = registered(service), registered(service)
    listed_later = listed(service)
    for duplicate in (walk_in, first_account, listed_later):
        merge(service, duplicate, account)
        assert numbers_of(service, account) == [account["number"]]


def test_merge_of_two_listed_records_keeps_the_chosen_number(service: VolunteersService) -> None:
    older, chosen, account = listed(service), listed(service), registered(service)
    merge(service, older, chosen)
    assert numbers_of(service, chosen) == [chosen["number"]]
    merge(service, chosen, account)
    assert numbers_of(service, account) == [chosen["number"]]


def test_first_listed_number_stays_through_further_merges(service: VolunteersService) -> None:
    oldest, first = listed(service), listed(service)
    account, newer_account = registered(service), registered(service)
    people = (oldest, first, account, newer_account)
    merge(service, first, account)
    merge(service, oldest, account)
    merge(service, account, newer_account)
    assert numbers_of(service, newer_account) == [first["number"]]

    undo(service, account)
    assert numbers_of(service, account, newer_account) == [first["number"], newer_account["number"]]
    undo(service, first)
    assert numbers_of(service, account, first) == [oldest["number"], first["number"]]
    undo(service, oldest)
    assert numbers_of(service, *people) == [person["number"] for person in people]


def test_both_numbers_stay_taken_after_an_erasure(service: VolunteersService) -> None:
    record, account = listed(service), registered(service)
    both = [record["number"], account["number"]]
    merge(service, record, account)
    body = {"number": account["number"], "received": "in_person"}
    erasure = service.call("POST", f"/volunteers/{account['_id']}/erasure", "root", json=body)
    assert erasure.status_code < 300
    assert service.store.import_lookups.numbers_taken(both) == set(both)
    assert [opened_by(service, number) for number in both] == [None, None]


def test_each_number_names_the_record_that_it_was_issued_to(service: VolunteersService) -> None:
    record, account = listed(service), registered(service, "李贵英")
    merge(service, record, account)
    for person in (record, account):
        named_id = service.store.people.named_id(
            account["_id"], person["number"], service.context.today
        )
        assert named_id == person["_id"]
