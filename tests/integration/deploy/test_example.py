"""The example data of a first start is complete or absent, and can be removed.

The example is the fictional county that a first `kindhours run` creates, with a guided tour. Its
manifest file records whether it was finished. ``ExampleLifecycle.prepare`` runs before a start and
returns extra settings for the services. ``Tourist`` is an HTTP client for the pages.

The tests that take ``folder`` share one installation and run in order: a killed start, a full start
after which a user adds records and a help request, a crawl, a refused removal, and a removal.
"""

import json
import signal
import time
from collections.abc import Callable, Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import ExitStack, contextmanager
from datetime import date, datetime
from functools import partial
from pathlib import Path
from random import Random
from typing import Any

import psutil
import pytest
import requests
from pymongo import MongoClient

from deploy.county.client import Client
from deploy.county.people import identity_number
from deploy.data_folder import contents
from deploy.example import county, manifest_file, programme, saved_records
from deploy.example.early_history import early_activities
from deploy.example.families import FAMILIES
from deploy.example.lifecycle import ExampleLifecycle
from deploy.example.own_work import list_own_work
from deploy.example.talks import TALKS, annual_events
from deploy.example.user_records import KEPT, people_with_hours
from deploy.first_people import ACCOUNTS
from deploy.verify.idle import verify_when_idle
from deploy.verify.readers import open_databases
from deploy.verify.verifier import Evidence
from shared.contracts.catalogue import SERVICES
from tests.integration.deploy.example_helpers import read_until, run_command
from tests.integration.deploy.first_visit import check_first_visit
from tests.integration.deploy.languages import check_languages
from tests.integration.deploy.tour import Tourist, check_leaving_and_cards, offers_tour, take_tour

pytestmark = [pytest.mark.system, pytest.mark.timeout(600)]
SPRING_FESTIVAL = date(2026, 2, 17)
AT_START = f"--at={SPRING_FESTIVAL}T10:00"
OURS = ("新桥村妇联", "黄素云")  # an organisation and a person that somebody adds
OUR_ACTIVITY = "Lantern day"
Plain = dict[str, Any]


@pytest.fixture(scope="module")
def folder(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return tmp_path_factory.mktemp("example")


@pytest.fixture(scope="module")
def running() -> Iterator[ExitStack]:
    """Keep the example running from one test to the next."""
    with ExitStack() as stack:
        yield stack


def output_of(folder: Path, *words: str) -> str:
    return run_command(folder, *words).communicate()[0]


def until(happened: Callable[[], object], seconds: float = 240) -> None:
    deadline = time.monotonic() + seconds
    while not happened():
        assert time.monotonic() < deadline, "it did not happen in time"
        time.sleep(0.05)


@contextmanager
def data(folder: Path) -> Iterator[MongoClient[Plain]]:
    with MongoClient(json.loads((folder / "run.json").read_text())["mongo_uri"]) as client:
        yield client


def add_user_records(folder: Path) -> None:
    """Add records as a user would, with the printed sign-ins."""
    client = Client(json.loads((folder / "run.json").read_text())["url"], connections=1)
    password = json.loads((folder / "secrets.json").read_text())["FIRST_administrator"]
    token = client.send_ok(
        "POST", "/api/v1/sessions", {"phone": ACCOUNTS[0].phone, "password": password}
    )["access_token"]
    rows = client.get("/api/v1/organisations?limit=100", token)["items"]
    [town] = [row["organisation_id"] for row in rows if row["name"] == county.STONE]
    body: Plain = {"name": OURS[0], "level": "village", "parent_id": town}
    village = client.send_ok("POST", "/api/v1/organisations", body, token=token)["organisation_id"]
    born = date(1980, 2, 2)
    number = identity_number(county.DISTRICT, born, "female", Random(7))
    body = {
        "name": OURS[1],
        "sex": "female",
        "birth_date": born.isoformat(),
        "identity": {"kind": "resident_card", "number": number},
        "residence_code": county.DISTRICT,
        "phone": "13900001111",
        "password": "Blau-Himmel-77x",
        "organisation_id": village,
        "consent_version": client.get("/api/v1/volunteers/terms")["consent_version"],
    }
    client.send_ok("POST", "/api/v1/volunteers", body)


def add_user_activity(folder: Path) -> None:
    client = Client(json.loads((folder / "run.json").read_text())["url"], connections=1)
    password = json.loads((folder / "secrets.json").read_text())["FIRST_coordinator"]
    token = client.send_ok(
        "POST", "/api/v1/sessions", {"phone": ACCOUNTS[1].phone, "password": password}
    )["access_token"]
    shift = {"start": "2026-03-03T01:00:00Z", "end": "2026-03-03T03:00:00Z"}
    body = {
        "title": OUR_ACTIVITY,
        "kind": "culture",
        "organisation_id": client.get("/api/v1/volunteers/me", token)["organisation_id"],
        "shifts": [{**shift, "roles": [{"name": "helper", "places": 20}]}],
    }
    client.send_ok("POST", "/api/v1/activities", body, token=token)


def visit_too_early(folder: Path) -> Future[requests.Response]:
    """Check the progress page, and return the pending answer to an API request."""
    url = json.loads((folder / "run.json").read_text())["url"]
    for method, path in (("GET", "/"), ("POST", "/help"), ("GET", "/hours/readyz")):
        response = requests.request(method, url + path, timeout=30)
        assert (response.status_code, response.headers["Retry-After"]) == (503, "2")
        assert ("<progress" in response.text) == ("readyz" not in path)
    pool = ThreadPoolExecutor(1)
    password = json.loads((folder / "secrets.json").read_text())["FIRST_coordinator"]
    body = {"phone": ACCOUNTS[1].phone, "password": password}
    answer = pool.submit(requests.post, f"{url}/api/v1/sessions", json=body, timeout=500)
    pool.shutdown(wait=False)
    return answer


def test_a_killed_start_leaves_no_process_and_no_partial_example(folder: Path) -> None:
    with run_command(folder, "run", AT_START) as run:
        read_until(run, "Open http://127.0.0.1:")
        read_until(run, "creating example data")
        with data(folder) as client:
            until(lambda: client.kindhours_activities.sign_ups.find_one())
        everybody = psutil.Process(run.pid).children(recursive=True)
        assert len(everybody) > 12
        run.kill()
        until(
            lambda: (
                not any(person.is_running() and person.status() != "zombie" for person in everybody)
            )
        )
    assert manifest_file.read(folder) == manifest_file.ExampleManifest()


def test_the_example_is_complete_and_has_no_duplicates_although_workers_are_killed(
    folder: Path, running: ExitStack
) -> None:
    run = running.enter_context(run_command(folder, "run", AT_START))
    running.callback(run.send_signal, signal.SIGINT)
    read_until(run, "creating example data")
    early_sign_in = visit_too_early(folder)
    with data(folder) as client:
        until(lambda: client.kindhours_hours.journals.find_one())
        workers = [
            child
            for child in psutil.Process(run.pid).children(recursive=True)
            if " ".join(child.cmdline()).strip()
            in ("kindhours hours.worker", "kindhours activities.worker")
        ]
        assert len(workers) == 2
        for worker in workers:
            worker.kill()
        read_until(run, county.CADRE_PHONE)
        read_until(run, "Start the tour")
        expires_at = datetime.fromisoformat(early_sign_in.result().json()["expires_at"])
        assert expires_at.date() == SPRING_FESTIVAL  # not a day of the history
        replica_set = client.admin.command("replSetGetConfig")["config"]
        assert replica_set["writeConcernMajorityJournalDefault"]
        activities = [*client.kindhours_activities.activities.find({"duty_id": None})]
        logged = len(TALKS) + len(annual_events(SPRING_FESTIVAL))
        listed = (*early_activities(SPRING_FESTIVAL), *programme.PAST, *programme.UPCOMING)
        others = 7 + len(programme.REPEATED)  # two courses, two clubs, two duties and a draft
        assert len(activities) == len(listed) + logged + others
        assert client.kindhours_activities.duties.count_documents({}) == 1
        unlinked = client.kindhours_activities.activities.find({"belongs_to.0": {"$exists": False}})
        assert [row["title"] for row in unlinked] == []
        assert client.kindhours_registers.families.count_documents({}) == len(FAMILIES)
        people = client.kindhours_volunteers.people.count_documents({})
        assert people == len(county.RESIDENTS) + len(ACCOUNTS) + 2  # county.FORMER
    run_file = json.loads((folder / "run.json").read_text())
    check_first_visit(run_file["url"], report_year=2025)


def test_only_a_local_visitor_can_take_repeat_and_leave_the_tour(folder: Path) -> None:
    run_file = json.loads((folder / "run.json").read_text())
    assert "is credited with" in take_tour(run_file["url"], "en")
    assert "已计入她的服务时长" in take_tour(run_file["url"], "zh")
    check_leaving_and_cards(run_file["url"])
    assert offers_tour(run_file["url"])
    for header in ("X-Forwarded-For", "X-Real-IP", "X-Forwarded-Proto", "Forwarded", "Via"):
        assert not offers_tour(run_file["url"], **{header: "127.0.0.1", "X-Direct-Loopback": "1"})


def test_the_example_verifies_after_the_tours_and_is_not_removed_while_it_runs(
    folder: Path,
) -> None:
    run_file = json.loads((folder / "run.json").read_text())
    databases = open_databases(run_file["mongo_uri"])
    with databases.hours.client:
        verdict, _ = verify_when_idle(databases, run_file["amqp_uri"], Evidence())
        for database in (databases.activities, databases.registers):
            until(partial(database.archives.find_one, {"digest": {"$ne": None}}))
            assert database.archive_numbers.find_one()
            assert not database.archive_parts.find_one({"files": []})
    assert verdict.exact, verdict
    with data(folder) as client:
        assert list_own_work(client, manifest_file.read(folder), ignoring=KEPT) == []
    assert not (folder / "backups").exists()
    add_user_records(folder)
    until(lambda: [*folder.glob("backups/*.kindhours")])
    assert "stop it first" in output_of(folder, "example", "remove")


def test_pages_and_papers_are_in_one_language(folder: Path) -> None:
    """The example was started without a Chinese locale, which stands for EXAMPLE_LANGUAGE=en."""
    check_languages(json.loads((folder / "run.json").read_text())["url"], OURS)


def test_a_help_request_closes_the_tour_at_once(folder: Path, running: ExitStack) -> None:
    url = json.loads((folder / "run.json").read_text())["url"]
    with running:
        add_user_activity(folder)
        assert offers_tour(url)
        visitor = Tourist(url, "en")
        visitor.open("/help", {"story": "他打我", "command": "first"})
        assert "Nobody will answer" in visitor.page.main.text
        assert not offers_tour(url)


def test_removal_is_refused_because_a_visitor_asked_for_help(folder: Path) -> None:
    assert "after it was created (help requests: 1)" in output_of(folder, "example", "remove")
    assert not saved_records.is_pending(folder)


def test_removal_is_refused_and_lists_the_users_activity(folder: Path) -> None:
    refusal = output_of(folder, "example", "remove", "--discard-trial-cases")
    assert f"activities: 1 ({OUR_ACTIVITY})" in refusal
    assert not saved_records.is_pending(folder)


def test_removal_sets_the_example_aside_and_keeps_user_records(folder: Path) -> None:
    removed = output_of(
        folder, "example", "remove", "--discard-trial-cases", "--discard-trial-work"
    )
    assert "organisations 6, people 5, teams 0" in removed
    with run_command(folder, "run", AT_START) as run:
        read_until(run, "Earlier data is set aside in")
        read_until(run, "Ctrl-C")
        with data(folder) as client:
            names = client.kindhours_hours.organisations.distinct("name")
            assert {OURS[0], county.STONE} < {*names}
            assert county.WILLOW not in names
            assert not client.kindhours_volunteers.site.find_one({"contact": county.CONTACT})
            until(lambda: client.kindhours_hours.people.find_one({"name": OURS[1]}))
            assert client.kindhours_hours.people.count_documents({}) == len(ACCOUNTS) + 1
            assert not client.kindhours_activities.activities.find_one()
        visitor = Tourist(json.loads((folder / "run.json").read_text())["url"], "en")
        assert not offers_tour(visitor.url)
        visitor.open("/help")
        assert "Nobody will answer" not in visitor.page.main.text
        run.send_signal(signal.SIGINT)
    assert not [*folder.glob("tour*")]
    [earlier] = folder.glob("set-aside/*")
    with contents.open_stopped(earlier) as client:
        assert client.kindhours_activities.activities.find_one({"title": OUR_ACTIVITY})
    assert "this installation has no example data" in output_of(folder, "example", "remove")


def test_an_installation_with_data_gets_no_example(tmp_path: Path) -> None:
    existing_data = tmp_path / "mongo" / "data"
    existing_data.mkdir(parents=True)
    assert ExampleLifecycle(tmp_path, wanted=True).prepare() == {}
    assert [*tmp_path.iterdir()] == [existing_data.parent]


def test_the_folders_example_says_nothing_about_external_databases(tmp_path, monkeypatch):
    manifest_file.write(tmp_path, manifest_file.ExampleManifest(made=True))
    monkeypatch.setenv("MONGO_URI", "set")
    assert ExampleLifecycle(tmp_path, wanted=False).prepare() == {}


@pytest.mark.parametrize("setting", ["PUBLIC_URL", "TRUSTED_PROXIES", "MONGO_URI"])
def test_an_example_configured_for_real_use_has_no_tour(tmp_path, monkeypatch, setting):
    assert "KINDHOURS_TOUR_FILE" in ExampleLifecycle(tmp_path, wanted=True).prepare()
    monkeypatch.setenv(setting, "set")
    assert "KINDHOURS_TOUR_FILE" not in ExampleLifecycle(tmp_path, wanted=True).prepare()


def test_every_start_of_the_example_is_marked_as_one_even_on_a_public_url(tmp_path, monkeypatch):
    monkeypatch.setenv("PUBLIC_URL", "set")
    assert ExampleLifecycle(tmp_path, wanted=True).prepare()["KINDHOURS_IS_EXAMPLE"]
    (tmp_path / "mongo").mkdir()
    manifest_file.write(tmp_path, manifest_file.ExampleManifest(made=True))
    assert ExampleLifecycle(tmp_path, wanted=False).prepare()["KINDHOURS_IS_EXAMPLE"]


@pytest.mark.parametrize("language", ["zh", "en"])
def test_a_new_example_is_stored_in_chinese_and_an_earlier_one_as_it_was(tmp_path, language):
    lifecycle = ExampleLifecycle(tmp_path, wanted=True, language=language)
    assert lifecycle.prepare()["KINDHOURS_EXAMPLE_STORED_IN"] == "zh"
    (tmp_path / "mongo").mkdir()
    manifest_file.write(tmp_path, manifest_file.ExampleManifest(made=True, language="en"))
    assert lifecycle.prepare()["KINDHOURS_EXAMPLE_STORED_IN"] == "en"


def test_declining_the_example_after_an_interrupted_start_gives_an_empty_installation(
    tmp_path: Path,
) -> None:
    assert ExampleLifecycle(tmp_path, wanted=True).prepare()
    (tmp_path / "mongo" / "data").mkdir(parents=True)
    assert ExampleLifecycle(tmp_path, wanted=False).prepare() == {}
    assert not (tmp_path / "mongo").exists()
    assert manifest_file.read(tmp_path) is None


def test_real_volunteers_are_counted_and_example_volunteers_are_not(mongo_uri: str) -> None:
    """Count real people who have served: "left", "is here" and "imported".

    Each row is (volunteer, finished attendances, open check-in). "made up" belongs to the example,
    and "signed" has only signed up.
    """
    names = {key: f"left_{key}" for key in SERVICES}
    databases = open_databases(mongo_uri, names)
    rows = [("made up", [1], None), ("left", [1], None), ("is here", [], {}), ("signed", [], None)]
    databases.activities["sign_ups"].insert_many(
        [{"volunteer_id": who, "intervals": had, "open": now} for who, had, now in rows]
    )
    databases.hours["journals"].insert_many(
        [{"volunteer_id": key, "kind": "credit"} for key in ("left", "imported")]
    )
    try:
        assert people_with_hours(databases, {"people": ["made up"]}) == 3
    finally:
        for name in names.values():
            databases.hours.client.drop_database(name)
