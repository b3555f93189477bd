"""Data stored by an earlier release opens completely.

``old`` is the current code, started on a backup from each earlier release, which the start
migrates. ``old.get(path, role)`` makes a request as that role's initial account; the last of
``ROLES`` is the anonymous visitor. A journal is an hours ledger entry, and a replica is one
service's copy of another's records. ``Crawler`` requests a service's routes and pages and reports
the failures.
"""

from collections.abc import Iterator
from operator import attrgetter
from typing import Any

import pytest

from deploy.county.waiting import wait_for
from deploy.verify.idle import verify_when_idle
from deploy.verify.verifier import Evidence
from shared.contracts.catalogue import SERVICES
from tests.releases.crawl import Crawler
from tests.releases.earlier import EARLIER, released_interfaces
from tests.releases.erasure import check_download_and_erasure
from tests.releases.installation import ROLES, Installation, open_release

pytestmark = pytest.mark.timeout(600)


@pytest.fixture(scope="module", params=EARLIER, ids=attrgetter("name"))
def old(request: Any, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Installation]:
    with open_release(request.param, tmp_path_factory.mktemp("old")) as certificates:
        yield certificates


def test_all_hours_survive_the_upgrade(old: Installation) -> None:
    verdict, _ = verify_when_idle(old.databases, old.stack.run.amqp_uri, Evidence(), patience=20)
    assert verdict.findings == []
    assert old.databases.hours["journals"].count_documents({}) > 100


def test_new_handlers_receive_past_events(old: Installation) -> None:
    """Rosters show credits from before their service consumed credit events."""
    rows = old.databases.activities["sign_ups"]

    def credits_on_rosters() -> set[str]:
        steps = [{"$unwind": "$intervals"}, {"$match": {"intervals.credited": {"$exists": True}}}]
        return {row["intervals"]["attendance_id"] for row in rows.aggregate(steps)}

    on_rosters = {"kind": "credit", "checked_in_by": {"$ne": "visit"}}
    credited = {*old.databases.hours["journals"].distinct("attendance_id", on_rosters)}
    wait_for(lambda: credited <= credits_on_rosters(), "the credits to reach the rosters")


def test_existing_volunteers_can_be_reached_by_sms(old: Installation) -> None:
    """Their phone events were published before notifications subscribed to them."""
    phones = old.databases.notifications["phones"]
    everybody = old.databases.volunteers["people"].count_documents({})
    wait_for(lambda: phones.count_documents({}) == everybody > 10, "everybody's phone")


def test_the_activities_services_copies_of_people_gain_the_sex_field(old: Installation) -> None:
    people = old.databases.activities["people"]
    wait_for(lambda: not people.find_one({"sex": {"$exists": False}}), "every volunteer's sex")


def test_existing_coordinators_can_open_the_rights_desk_set_up_without_a_key_warning(old):
    holders = old.databases.volunteers["people"].distinct("_id", {"grants.role": "coordinator"})
    replicas = old.databases.of("registers")["people"]
    assert holders
    assert replicas.distinct("_id", {"roles.role": "coordinator"}) == holders
    page = old.get("/desk/members", "coordinator")
    assert page.ok
    assert "CASE_KEYS" not in page.text


def test_existing_users_can_sign_in(old: Installation) -> None:
    for role in ROLES[:-1]:
        me = old.get("/api/v1/volunteers/me", role).json()
        assert me["name"] == next(person.name for person in old.people if person.role == role)


def test_existing_certificates_verify(old: Installation) -> None:
    certificates = [*old.databases.hours["certificates"].find()]
    assert certificates
    for certificate in certificates:
        answer = old.get(
            f"/api/v1/certificates/{certificate['_id']}/check?c={certificate['code']}"
        ).json()
        ended = certificate["revoked"] or certificate["superseded_at"]
        assert (answer["state"] == "stands") is not bool(ended)
        assert answer["certificate"]["minutes"] == certificate["minutes"]


@pytest.mark.parametrize("service", SERVICES)
def test_every_route_and_page_works_on_the_old_data(old: Installation, service: str) -> None:
    crawler = Crawler(old, service)
    assert [*crawler.routes(), *crawler.pages()] == []


def test_registers_records_survive_the_upgrade(old, request):
    """The first release had no registers service; every later one has a record of each kind."""
    has_registers = "registers" in released_interfaces(request.node.callspec.params["old"])["http"]
    for kind in ("tasks", "projects", "places", "calls", "applications", "expenses", "reported"):
        records = old.get(f"/api/v1/{kind}", "coordinator").json()["items"]
        assert len(records) == old.databases.registers[kind].count_documents({}), kind
        assert bool(records) == has_registers, kind


def test_a_volunteer_downloads_their_data_and_is_erased_everywhere(old):
    """This test changes the data, so it comes last."""
    check_download_and_erasure(old)
