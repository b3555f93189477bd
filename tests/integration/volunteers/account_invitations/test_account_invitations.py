"""A coordinator invites a listed woman to set a password on her own record.

``add_listed`` imports 李桂英 of 东一村, in the county of the account "coordinator".
"""

from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from typing import Any, NamedTuple

import pytest

from services.volunteers.membership.account_invitations.domain import AccountInvitationInvalid
from services.volunteers.membership.account_invitations.operations import accept_invitation
from services.volunteers.membership.reorganisation.operations import (
    follow_moves,
    merge_organisation,
)
from services.volunteers.store.format import STEPS
from services.volunteers.store.migrations import publish_unclaimed, publish_undated_and_former_staff
from shared.storage.outbox import unpack_events
from tests.integration.volunteers.browsing import browser_as, field_errors, form_posting_to
from tests.integration.volunteers.claimants import add_listed
from tests.integration.volunteers.conftest import Response, VolunteersService
from tests.support.migrations import check_migration
from tests.unit.volunteers.samples import PASSWORD

PHONE = "13712345678"


class Invited(NamedTuple):
    volunteer_id: str
    token: str
    pin: str

    @property
    def path(self) -> str:
        return f"/volunteers/{self.volunteer_id}"

    @property
    def wrong_pin(self) -> str:
        return "0001" if self.pin == "0000" else "0000"


def invite(service: VolunteersService, volunteer_id: str = "") -> Invited:
    volunteer_id = volunteer_id or add_listed(service, phone=PHONE, born="1970")
    response = service.call("POST", f"/volunteers/{volunteer_id}/invitation", "coordinator")
    assert response.status_code == 201, response.text
    return Invited(volunteer_id, response.json["url"].partition("token=")[2], response.json["pin"])


def accept(service: VolunteersService, invited: Invited, **changes: str) -> Response:
    body = {"token": invited.token, "pin": invited.pin, "new_password": PASSWORD} | changes
    return service.call("POST", "/volunteers/invitations/accept", json=body)


def status_of(service: VolunteersService, invited: Invited) -> str:
    return str(service.call("GET", f"{invited.path}/invitation", "root").json["status"])


def as_root(service: VolunteersService, method: str, path: str, **body: Any) -> Any:
    response = service.call(method, path, "root", json=body)
    assert response.status_code < 300, response.text
    return response.get_json(silent=True)


def published_as_unclaimed(service: VolunteersService, invited: Invited) -> bool:
    states = [event["data"] for event in service.events(_id=invited.volunteer_id)]
    return bool(max(states, key=lambda state: state.get("revision", 0))["unclaimed"])


def test_invitation_opens_her_own_record_once_and_provisionally(service: VolunteersService) -> None:
    invited = invite(service)
    number = service.store.people.get(invited.volunteer_id)["number"]
    assert published_as_unclaimed(service, invited)

    response = accept(service, invited)

    assert response.json == {"volunteer_id": invited.volunteer_id, "number": number}
    assert not published_as_unclaimed(service, invited)
    assert accept(service, invited, new_password="another long phrase").status_code == 403
    headers = service.sign_in(number)
    edit = service.call("PATCH", "/volunteers/me", headers=headers, json={"phone": "13700000001"})
    assert edit.json["type"].endswith("not-vouched")
    assert service.call("POST", f"{invited.path}/vouch", "coordinator").status_code == 403
    log = service.store.accesses.collection.find({"about": invited.volunteer_id})
    inviter_id = service.person("coordinator")["_id"]
    assert {(row["what"], row["by"]) for row in log} == {
        ("invitation", inviter_id),
        ("invitation_used", inviter_id),
    }
    assert invited.token not in str(service.store.people.collection.find_one(invited.volunteer_id))


def test_link_is_useless_without_the_pin_and_five_guesses_end_it(
    service: VolunteersService,
) -> None:
    invited = invite(service)
    before = service.store.people.get(invited.volunteer_id)
    for _ in range(4):  # a password with her phone must not show that the guess at it was right
        guess = accept(service, invited, pin=invited.wrong_pin, new_password=f"a{PHONE}")
        assert guess.json["type"].endswith("pin-wrong")
    assert accept(service, invited, new_password="short").status_code == 422
    assert status_of(service, invited) == "open"

    accept(service, invited, pin=invited.wrong_pin)

    assert accept(service, invited).status_code == 403
    assert status_of(service, invited) == "locked"
    assert service.store.people.get(invited.volunteer_id) == before
    assert accept(service, invite(service, invited.volunteer_id)).status_code == 200


def test_one_of_two_simultaneous_uses_succeeds(service: VolunteersService) -> None:
    invited = invite(service)

    def use(password: str) -> bool:
        try:
            accept_invitation(invited.token, invited.pin, password, context=service.context)
        except AccountInvitationInvalid:
            return False
        return True

    with ThreadPoolExecutor(2) as pool:
        assert sorted(pool.map(use, (PASSWORD, "another long phrase"))) == [False, True]


def merge_with_namesake(service: VolunteersService, invited: Invited, *, is_kept: bool) -> None:
    ids = [add_listed(service, born="1970"), invited.volunteer_id]
    duplicate_id, survivor_id = ids if is_kept else ids[::-1]
    as_root(
        service,
        "POST",
        f"/volunteers/{duplicate_id}/merge",
        into=survivor_id,
        reason="同名",
        phone_checked=True,
    )


def lead_team(service: VolunteersService, volunteer_id: str) -> None:
    team = {"name": "晨光服务队", "organisation_id": service.organisation_id("东一村")}
    as_root(service, "POST", "/teams", leader_ids=[volunteer_id], **team)


def die_by_mistake(service: VolunteersService, invited: Invited) -> None:
    as_root(service, "POST", f"{invited.path}/death")
    as_root(service, "DELETE", f"{invited.path}/death")


def erase(service: VolunteersService, invited: Invited) -> None:
    number = service.store.people.get(invited.volunteer_id)["number"]
    as_root(service, "POST", f"{invited.path}/erasure", number=number, received="in_person")


def dismiss_inviter(service: VolunteersService, _: Invited) -> None:
    inviter_id, county_id = service.person("coordinator")["_id"], service.organisation_id("东区")
    as_root(service, "DELETE", f"/grants/{inviter_id}/coordinator/{county_id}")


ENDINGS: dict[str, Callable[[VolunteersService, Invited], object]] = {
    "expiry": lambda service, _: service.clock.advance(days=7),
    "withdrawal": lambda service, her: as_root(service, "DELETE", f"{her.path}/invitation"),
    "a newer invitation": lambda service, her: invite(service, her.volunteer_id),
    "a new phone": lambda service, her: as_root(service, "PATCH", her.path, phone="13700000001"),
    "a move": lambda service, her: as_root(
        service, "PATCH", her.path, organisation_id=service.organisation_id("西一镇")
    ),
    "a power": lambda service, her: lead_team(service, her.volunteer_id),
    "a merge of her record": lambda service, her: merge_with_namesake(service, her, is_kept=False),
    "a merge into her record": lambda service, her: merge_with_namesake(service, her, is_kept=True),
    "a death, even if undone": die_by_mistake,
    "erasure": erase,
    "the inviter's dismissal": dismiss_inviter,
    "the inviter's signing out everywhere": lambda service, _: service.call(
        "DELETE", "/sessions", "coordinator"
    ),
}


@pytest.mark.parametrize("ending", ENDINGS)
def test_invitation_ends(service: VolunteersService, ending: str) -> None:
    invited = invite(service)
    ENDINGS[ending](service, invited)
    assert accept(service, invited).json["type"].endswith("account-invitation-invalid")
    assert service.store.people.get(invited.volunteer_id)["password_hash"] is None


def test_invitation_outlasts_a_village_merger_within_the_inviters_area(
    service: VolunteersService,
) -> None:
    invited, town_id = invite(service), service.organisation_id("东一镇")
    village = {"name": "东二村", "level": "village", "parent_id": town_id}
    successor_id = as_root(service, "POST", "/organisations", **village)["organisation_id"]
    change = {"organisation_id": service.organisation_id("东一村"), "successor_id": successor_id}
    merge_organisation(change | {"revision": 1}, context=service.context)
    follow_moves(context=service.context)
    assert service.store.people.get(invited.volunteer_id)["organisation_id"] == successor_id
    assert accept(service, invited).status_code == 200


def test_only_an_ordinary_adult_without_an_account_is_invited(service: VolunteersService) -> None:
    leader_id = add_listed(service, born="1970")
    lead_team(service, leader_id)
    teenager_id = add_listed(service)
    born = f"{service.context.today.year - 17}-01-01"
    service.store.people.collection.update_one({"_id": teenager_id}, {"$set": {"birth_date": born}})
    refusals = {
        service.person("volunteer")["_id"]: "has-account",
        add_listed(service): "adulthood-unknown",
        teenager_id: "code-in-person-needed",
        leader_id: "code-in-person-needed",
    }
    for volunteer_id, problem in refusals.items():
        response = service.call("POST", f"/volunteers/{volunteer_id}/invitation", "coordinator")
        assert response.json["type"].endswith(problem)
        assert "invitation" not in service.store.people.get(volunteer_id)


def test_used_invitation_can_be_withdrawn_until_she_is_confirmed(
    service: VolunteersService,
) -> None:
    invited = invite(service)
    headers = service.sign_in(accept(service, invited).json["number"])
    service.clock.advance(seconds=5)

    as_root(service, "DELETE", f"{invited.path}/invitation")

    assert service.call("GET", "/volunteers/me", headers=headers).status_code == 401
    sign_in = service.call("POST", "/sessions", json={"phone": PHONE, "password": PASSWORD})
    assert sign_in.status_code == 401
    assert accept(service, invited).status_code == 403
    assert published_as_unclaimed(service, invited)

    assert accept(service, invite(service, invited.volunteer_id)).status_code == 200
    as_root(service, "POST", f"{invited.path}/vouch")
    refused = service.call("DELETE", f"{invited.path}/invitation", "coordinator")
    assert refused.json["type"].endswith("account-confirmed")
    assert service.store.people.get(invited.volunteer_id)["password_hash"]


def test_pages_lead_from_the_office_to_her_own_account(service: VolunteersService) -> None:
    record = service.store.people.get(add_listed(service, born="1970"))
    office, url = browser_as(service, "coordinator"), f"/office/people/{record['_id']}/invitation"
    assert office.get(f"/office/people/{record['_id']}?tab=account").html.find("a", href=url)

    page = office.get(f"{url}?then=/office/schedule").forms["invite"].submit()

    pin = page.html.select_one("#pin").text
    texts = [page.html.select_one(f"#text-{language}").text for language in ("zh", "en")]
    [link] = {text.splitlines()[-1] for text in texts}
    assert all("李桂英" in text and pin not in text.removesuffix(link) for text in texts)
    assert page.html.select_one('a.btn-primary[href="/office/schedule"]')
    her_browser, path = browser_as(service, None), link.removeprefix("http://kindhours.test")
    page = her_browser.get(path)
    assert "李桂英" not in page.text
    assert page.headers["Referrer-Policy"] == "strict-origin"
    form = page.forms["accept"]
    form["pin"], form["new_password"], form["password_again"] = "x", PASSWORD, PASSWORD
    page = form.submit(status=422)
    assert "还可以试4次" in field_errors(page)["pin"]
    form = page.forms["accept"]
    form["pin"], form["new_password"], form["password_again"] = pin, PASSWORD, PASSWORD
    form.submit(status=303)
    assert record["number"] in her_browser.get("/me").text
    assert "已使用" in browser_as(service, None).get(path, status=403).text

    page = form_posting_to(office.get(url), f"{url}/withdraw").submit().follow()
    assert "已撤回" in page.html.select_one("#latest").text


def test_page_points_to_what_should_be_done_first(service: VolunteersService) -> None:
    ageless_id, claimed_id = add_listed(service, name="周兰花"), add_listed(service, born="1980")
    service.register("东一村", name="李桂英")
    office = browser_as(service, "coordinator")
    page = office.get(f"/office/people/{ageless_id}/invitation")
    assert page.html.select_one("#obstacle a")["href"].startswith("/office/people/adults?then=")
    assert "invite" not in page.forms
    assert office.get(f"/office/people/{claimed_id}/invitation").html.select_one("#open-claim")


def test_migration_publishes_who_has_no_account(service: VolunteersService, make_database) -> None:
    listed_id = add_listed(service)
    ids = (listed_id, service.person("volunteer")["_id"])
    stored = [service.store.people.get(key) for key in ids]
    [step] = [step for step in STEPS if step.work is publish_unclaimed]
    migrated = check_migration(make_database("volunteers"), step, {"people": stored})["people"]
    [event] = [event for row in migrated for event in unpack_events(row.get("outbox", ()))]
    assert (event["data"]["volunteer_id"], event["data"]["unclaimed"]) == (listed_id, True)


def test_migration_publishes_who_may_be_a_child(service: VolunteersService, make_database) -> None:
    undated_id = add_listed(service)
    ids = (undated_id, add_listed(service, "王秀兰", born="1970-01-01"))
    stored = [service.store.people.get(key) for key in ids]
    [step] = [step for step in STEPS if step.work is publish_undated_and_former_staff]
    migrated = check_migration(make_database("volunteers"), step, {"people": stored})["people"]
    [event] = [event for row in migrated for event in unpack_events(row.get("outbox", ()))]
    assert (event["data"]["volunteer_id"], event["data"]["listed"]) == (undated_id, True)
