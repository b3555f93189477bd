"""A list shares its reads and writes, its preview equals its effect, and a retry completes it."""

from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from threading import Barrier, BrokenBarrierError
from typing import Any

import pytest

from services.activities.core.attendance.domain.roll_call import RollCallEntry
from services.activities.core.attendance.operations.roll_call import Roll, call_roll
from services.activities.core.sign_ups.store import access_log
from services.activities.on_site.add_people.operations import admission
from services.activities.on_site.add_people.operations.entry import EnterPeople, enter_people
from services.activities.on_site.add_people.operations.lines import LineOutcome, PersonLine
from services.activities.store import Store
from shared.context import command_key
from shared.contracts.volunteers import VolunteerChanged
from shared.ids import id_from
from shared.security.auth import Grant, Identity
from shared.storage import read_cache
from shared.storage.mongo import Busy
from tests.integration.activities.courses.builders import LEARNER_ROLE
from tests.integration.activities.crashes import Killed, crash_after
from tests.integration.activities.group_notes import NAMES, phone_of
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import (
    COUNTY,
    PATHS,
    shift_fields,
    shift_id_of,
    volunteer_state,
)
from tests.integration.activities.scenario import OTHER_ORGANISER, in_parallel
from tests.support.contexts import make_context
from tests.support.database_commands import Commands, record_commands

BY = Identity(OTHER_ORGANISER, "KH0B", (Grant("coordinator", PATHS[COUNTY]),))
FEW = range(2)
MANY = range(2, 22)
Record = Callable[[EnterPeople], tuple[list[LineOutcome], Commands]]


@pytest.fixture
def record(service: ActivitiesService, mongo_uri: str, monkeypatch: pytest.MonkeyPatch) -> Record:
    """A function that enters people as a request does, and also returns the database's commands."""
    monkeypatch.setattr(read_cache, "SCOPE_SECONDS", 3_600)

    def enter_and_record(message: EnterPeople) -> tuple[list[LineOutcome], Commands]:
        name = service.store.database.name
        with record_commands(mongo_uri, name, "activities") as (database, commands):
            context = make_context(Store(database), service.clock, service.activity_settings)
            with read_cache.cached_reads():
                return enter_people(message, context=context), commands

    return enter_and_record


@pytest.fixture
def small_groups(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(admission, "SIGN_UPS_PER_TRANSACTION", 3, raising=False)


@pytest.fixture
def with_command_id() -> Iterator[None]:
    token = command_key.set(id_from("command", "paste"))
    yield
    command_key.reset(token)


def id_of(index: int) -> str:
    return id_from("listed", str(index))


def put_known(service: ActivitiesService, indexes: Sequence[int], **fields: Any) -> None:
    states = [volunteer_state(id_of(index), name=NAMES[index], **fields) for index in indexes]
    service.deliver(VolunteerChanged, *states)


def publish(service: ActivitiesService, places: int = 50, hours: float = 49, **fields: Any) -> str:
    shifts = [shift_fields(service, hours, places=places)]
    return shift_id_of(service.publish_activity(shifts=shifts, **fields))


def known(index: int) -> PersonLine:
    return PersonLine(NAMES[index])


def stranger(index: int) -> PersonLine:
    return PersonLine(f"{NAMES[index]} {phone_of(index)}", is_adult=True)


def request(shift_id: str, lines: Sequence[PersonLine], **fields: Any) -> EnterPeople:
    return EnterPeople(shift_id, lines, BY, "接龙", **fields)


def summarise(outcomes: Sequence[LineOutcome]) -> list[str]:
    return [row.refusal.problem_type if row.refusal else row.status for row in outcomes]


def count_taken(service: ActivitiesService, shift_id: str) -> int:
    return sum(row["taken"] for row in service.store.places.rows.find({"shift_id": shift_id}))


def assert_same_commands(
    record: Record, build: Callable[[range], EnterPeople], expected: str = "done"
) -> None:
    record(replace(build(FEW), dry_run=True))  # fills the process's cache of organisations
    for dry_run in (True, False):
        counts = []
        for indexes in (FEW, MANY):
            outcomes, commands = record(replace(build(indexes), dry_run=dry_run))
            assert set(summarise(outcomes)) == {expected}
            counts.append(Counter(commands.names))
        assert counts[1] <= counts[0]


@pytest.mark.parametrize("here", [False, True], ids=["in advance", "on site"])
@pytest.mark.parametrize(
    "build_line",
    [
        known,
        lambda index: PersonLine(volunteer_id=id_of(index), is_literal=True),
        lambda index: PersonLine(f"KH{id_of(index)[-8:]}"),
        lambda index: PersonLine(f"昵称{NAMES[index][1:]}呀", volunteer_id=id_of(index)),
        lambda index: stranger(40 + index),
        lambda index: replace(stranger(40 + index), new=True, key=f"list {index}"),
    ],
    ids=["names", "ids", "numbers", "answered nicknames", "strangers", "answered as new"],
)
def test_a_longer_list_takes_no_more_commands(
    service: ActivitiesService, record: Record, build_line: Callable[[int], PersonLine], here: bool
) -> None:
    shift_id = publish(service)
    put_known(service, [*FEW, *MANY])
    service.clock.now = service.from_now(hours=49)
    record(request(shift_id, [stranger(99)], here=here))  # an empty roster saves a query

    assert_same_commands(record, lambda at: request(shift_id, [*map(build_line, at)], here=here))

    rows = service.sign_ups()
    assert len(rows) == count_taken(service, shift_id) == 1 + len(FEW) + len(MANY)
    assert {bool(row["open"]) for row in rows} == {here}


@pytest.mark.parametrize("problem", ["times-overlap", "qualification-missing"])
def test_more_refusals_take_no_more_commands(
    service: ActivitiesService, record: Record, problem: str
) -> None:
    put_known(service, [*FEW, *MANY])
    record(request(publish(service), [*map(known, [*FEW, *MANY])]))
    needed = ["急救"] if problem == "qualification-missing" else []
    shift_id = publish(service, qualifications=needed)

    assert_same_commands(record, lambda at: request(shift_id, [*map(known, at)]), problem)


def test_more_learners_take_no_more_commands(service: ActivitiesService, record: Record) -> None:
    roles = [LEARNER_ROLE | {"places": 50}]
    lessons = [shift_fields(service, hours, roles=roles) for hours in (49, 73, 97)]
    shift_id = shift_id_of(service.publish_activity(shifts=lessons))
    put_known(service, [*FEW, *MANY])

    assert_same_commands(record, lambda at: request(shift_id, [*map(known, at)]))

    assert len(service.sign_ups()) == 3 * (len(FEW) + len(MANY))


@pytest.mark.usefixtures("small_groups")
def test_no_transaction_saves_more_than_its_share(
    service: ActivitiesService, record: Record
) -> None:
    _, commands = record(request(publish(service), [*map(stranger, range(8))]))

    inserts = [row for row in commands.sent if row.get("insert") == "sign_ups"]
    assert [len(row["documents"]) for row in inserts] == [3, 3, 2]
    assert commands.names.count("commitTransaction") == 3


@pytest.mark.usefixtures("small_groups")
def test_a_preview_only_logs_the_look_up_and_equals_the_effect(
    service: ActivitiesService, record: Record
) -> None:
    shift_id = publish(service, places=5)
    mother, busy, waiting, late, child, lone_child = range(6)
    put_known(service, [mother, busy, waiting, late])
    born = f"{service.clock.now.year - 8}-01-01"
    put_known(service, [child], birth_date=born, guardian_ids=[id_of(mother)])
    put_known(service, [lone_child], birth_date=born, guardian_ids=[id_of(late)])
    assert service.sign_up(publish(service), id_of(busy)).status_code == 201
    places = service.store.places.rows
    places.update_one({"shift_id": shift_id}, {"$set": {"places": 0}})
    assert service.sign_up(shift_id, id_of(waiting)).get_json()["status"] == "waitlisted"
    places.update_one({"shift_id": shift_id}, {"$set": {"places": 5}})
    by_id = PersonLine(volunteer_id=id_of(mother))
    lines = [known(child), stranger(40), known(busy), known(waiting), known(lone_child)]
    lines += [known(mother), by_id, stranger(40), stranger(41)]
    expected = ["done", "done", "times-overlap", "done", "shift-full"]
    expected += ["done", "repeated", "repeated", "done"]

    previewed, commands = record(request(shift_id, lines, dry_run=True))
    saved, _ = record(request(shift_id, lines))

    assert not any("txnNumber" in row and "autocommit" in row for row in commands.sent)
    reads = ("find", "distinct", "aggregate", "getMore", "hello", "endSessions")
    writes = [next(iter(row.items())) for row in commands.sent if next(iter(row)) not in reads]
    assert writes == [("insert", access_log.COLLECTION)]
    assert summarise(previewed) == summarise(saved) == expected
    counter = places.find_one({"shift_id": shift_id})
    assert (counter["taken"], counter["waiting"]) == (5, 0)
    girl = service.store.sign_ups.get_for_shift(shift_id, id_of(child))
    assert girl["guardian_id"] == id_of(mother)


@pytest.mark.parametrize(
    ("hours", "expected"),
    [(49, ["done", "repeated", "done"]), (40, ["too-early"] * 3)],
    ids=["on site", "too early"],
)
def test_a_preview_of_check_ins_equals_their_effect(
    service: ActivitiesService, record: Record, hours: int, expected: list[str]
) -> None:
    shift_id = publish(service)
    listed, present, unlisted = range(3)
    put_known(service, range(3))
    record(request(shift_id, [known(listed), known(present)]))
    service.clock.now = service.from_now(hours=hours)
    record(request(shift_id, [known(present)], here=True))
    message = request(shift_id, [known(listed), known(present), known(unlisted)], here=True)

    previewed, _ = record(replace(message, dry_run=True))
    saved, _ = record(message)

    assert summarise(previewed) == summarise(saved) == expected


def test_more_walk_ins_take_no_more_commands(service: ActivitiesService, mongo_uri: str) -> None:
    shift_id = publish(service)
    put_known(service, range(30))
    busy_indexes = range(22, 30)
    clashing = request(publish(service), [*map(known, busy_indexes)])
    enter_people(clashing, context=service.context)
    service.clock.now = service.from_now(hours=49)
    counts = []

    for indexes in ([*FEW, 22], [*MANY, *busy_indexes]):
        calls = [RollCallEntry("in", volunteer_id=id_of(at), walk_in=True) for at in indexes]
        name = service.store.database.name
        with record_commands(mongo_uri, name, "activities") as (database, commands):
            context = make_context(Store(database), service.clock, service.activity_settings)
            with read_cache.cached_reads():
                outcomes = call_roll(Roll(shift_id, calls, BY), context=context)
        expected = ["times-overlap" if at in busy_indexes else "done" for at in indexes]
        assert summarise(outcomes) == expected
        counts.append(len(commands.names))

    assert counts[1] < counts[0] + 5  # a cache may have expired
    assert count_taken(service, shift_id) == len(FEW) + len(MANY)


@pytest.mark.usefixtures("small_groups", "with_command_id")
@pytest.mark.parametrize(("owner", "step"), [(Store, "transaction"), (admission, "outbox_entry")])
def test_a_retry_after_a_kill_gives_the_answer_of_an_uninterrupted_request(
    service: ActivitiesService, monkeypatch: pytest.MonkeyPatch, owner: Any, step: str
) -> None:
    """The kill comes after the second group, or inside its transaction."""
    shift_id = publish(service, places=8)
    put_known(service, range(6))
    service.clock.now = service.from_now(hours=49)
    enter_people(request(shift_id, [known(5)]), context=service.context)
    again = PersonLine(volunteer_id=id_of(0))
    lines = [known(0), stranger(40), known(1), stranger(41), again, known(2), stranger(42)]
    message = request(shift_id, [*lines, known(3), stranger(43)], here=True)
    with monkeypatch.context() as patch:
        crash_after(patch, owner, step, 2)
        with pytest.raises(Killed):
            enter_people(message, context=service.context)
    assert 1 < len(service.sign_ups()) < 8

    answers = [enter_people(message, context=service.context) for _ in range(2)]

    expected = ["done"] * 4 + ["repeated"] + ["done"] * 3 + ["shift-full"]
    assert summarise(answers[0]) == summarise(answers[1]) == expected
    assert [row.is_new for row in answers[0]] == [row.is_new for row in answers[1]]
    rows = service.sign_ups()
    assert len(rows) == count_taken(service, shift_id) == 8
    assert sum(bool(row["open"]) for row in rows) == 7
    events = Counter(event["type"] for event in service.publish_events())
    assert (events["activities.name_entered"], events["activities.sign_up_accepted"]) == (3, 8)
    assert service.store.people.rows.count_documents({"name": {"$in": NAMES[40:]}}) == 3


@pytest.mark.usefixtures("small_groups")
def test_the_answer_names_the_lines_for_which_the_system_was_too_busy(
    service: ActivitiesService, monkeypatch: pytest.MonkeyPatch
) -> None:
    message = request(publish(service), [*map(stranger, range(5))])
    transaction = Store.transaction

    def only_once(*arguments: Any, **named: Any) -> Any:
        if service.sign_ups():
            raise Busy(seconds=2)
        return transaction(*arguments, **named)

    monkeypatch.setattr(Store, "transaction", only_once)

    outcomes = enter_people(message, context=service.context)

    assert summarise(outcomes) == ["done"] * 3 + ["busy"] * 2
    assert len(service.sign_ups()) == 3


@pytest.mark.usefixtures("small_groups")
def test_lists_that_are_saved_at_once_neither_overbook_nor_register_anybody_twice(
    service: ActivitiesService,
) -> None:
    shift_id = publish(service, places=10)

    def enter_in_own_process(turn: int) -> list[LineOutcome]:
        store = Store(service.store.database)  # with locks of its own
        lines = [*map(stranger, range(4 * turn, 4 * turn + 9))]
        context = make_context(store, service.clock, service.activity_settings)
        return enter_people(request(shift_id, lines), context=context)

    answers = in_parallel(enter_in_own_process, 3)

    names = [row["name"] for row in service.sign_ups()]
    assert len(names) == len(set(names)) == count_taken(service, shift_id) == 10
    assert sum(summarise(answer).count("done") for answer in answers) == 10
    assert service.store.people.rows.count_documents({"name": {"$in": NAMES}}) == 10


def test_a_stranger_entered_for_two_activities_at_once_is_registered_once(
    service: ActivitiesService, monkeypatch: pytest.MonkeyPatch
) -> None:
    shift_ids = [publish(service, hours=hours) for hours in (49, 73)]
    both_have_searched = Barrier(2, timeout=1)
    search = admission.PersonFinder.find_registered_meanwhile

    def search_and_wait(finder: Any, person_ids: Any) -> set[str]:
        found = search(finder, person_ids)
        with suppress(BrokenBarrierError):  # the lock keeps the other request from searching
            both_have_searched.wait()
        return found

    def enter_in_own_process(turn: int) -> list[LineOutcome]:
        store = Store(service.store.database)
        context = make_context(store, service.clock, service.activity_settings)
        return enter_people(request(shift_ids[turn], [stranger(0)]), context=context)

    monkeypatch.setattr(admission.PersonFinder, "find_registered_meanwhile", search_and_wait)
    answers = in_parallel(enter_in_own_process, 2)

    assert [summarise(answer) for answer in answers] == [["done"], ["done"]]
    [woman] = service.store.people.rows.find({"name": NAMES[0]})
    assert [row["volunteer_id"] for row in service.sign_ups()] == [woman["_id"]] * 2
    assert service.store.remembered_names.rows.count_documents({}) == 0
