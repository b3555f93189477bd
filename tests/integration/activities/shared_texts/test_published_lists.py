"""Each left-off woman's names travel alone, however many women and activities there are."""

from random import Random

import pytest

from services.activities.core.replicas.store.left_off_names import DIGESTS_PER_LIST
from services.activities.jobs import jobs
from shared.contracts.activities_names import LeftOffNamesChanged
from shared.contracts.envelope import serialise_batch
from shared.contracts.volunteers import VolunteerRegistered
from shared.ids import new_id
from shared.security import common_keys
from tests.integration.activities.samples import volunteer_state
from tests.integration.activities.shared_texts.lists import (
    LEFT_OFF,
    NAMED_AGAIN,
    Copy,
    make_names,
    take_lists,
)
from tests.integration.activities.shared_texts.office import link_in_list
from tests.support.contexts import INDEX_KEYS
from tests.support.database_commands import count_examined


@pytest.fixture
def copy(make_database):
    return Copy(make_database("hours"))


@pytest.fixture
def follow(service):
    """The job that follows changes, after its first comparison of everybody."""
    work = next(job.work for job in jobs(service.context) if job.name == "publish_left_off_names")
    work()
    return work


def leave_off(service, names):
    states = [
        volunteer_state(new_id(), name=name, phone=f"+861390575{n:04}", name_choice=LEFT_OFF)
        for n, name in enumerate(names)
    ]
    service.deliver(VolunteerRegistered, *states)
    return [state["volunteer_id"] for state in states]


def invite(service, volunteer_id, number):
    rows = [
        {"_id": new_id(), "volunteer_id": volunteer_id, "activity_id": new_id()}
        for _ in range(number)
    ]
    service.store.database["invitations"].insert_many(rows)
    return {row["activity_id"] for row in rows}


@pytest.mark.parametrize("number", [30, pytest.param(500, marks=pytest.mark.slow)])
def test_the_next_name_costs_the_same_however_many_are_left_off(service, copy, number):
    first, second, last, *others = make_names(number + 3)

    def measure(name):
        cost = count_examined(service.store.database, lambda: leave_off(service, [name]))
        [event] = take_lists(service)
        copy.receive([event])
        return cost.documents, len(serialise_batch([event]))

    measure(first)
    among_few = measure(second)
    leave_off(service, others)
    copy.receive(take_lists(service))

    assert measure(last) == pytest.approx(among_few, rel=0.1)
    everybody = {first, second, last, *others}
    assert copy.find_hidden(everybody) == everybody
    assert len(copy.ids()) == len(everybody)


def test_thousands_of_activities_fit_and_one_more_publishes_one_list(service, copy, follow):
    [her] = leave_off(service, ["缪小燕"])
    link_in_list(service, "小燕", her)
    activity_ids = {service.sign_ups()[0]["activity_id"], *invite(service, her, 3_000)}
    follow()
    events = take_lists(service)
    assert max(len(serialise_batch([event])) for event in events) < 100 * DIGESTS_PER_LIST
    copy.receive(reversed(events))
    assert copy.load().find_scoped_names(["小燕带队"]) == {"小燕": activity_ids}

    activity_ids |= invite(service, her, 1)
    follow()
    [event] = take_lists(service)
    copy.receive([event])
    assert copy.load().find_scoped_names(["小燕带队"]) == {"小燕": activity_ids}

    service.put_volunteer(her, name="缪小燕", revision=2, name_choice=NAMED_AGAIN)
    copy.receive(take_lists(service))
    assert not copy.load().name_digests
    assert not copy.ids()


def test_a_deleted_nickname_is_no_longer_hidden(service, follow):
    [her] = leave_off(service, ["陈丽华"])
    link_in_list(service, "岁月如歌", her)
    follow()
    assert service.store.left_off_names.load().find_names(["岁月如歌"])
    service.store.remembered_names.rows.delete_many({})
    follow()
    assert not service.store.left_off_names.load().find_names(["岁月如歌"])


def test_late_and_repeated_lists_change_nothing_and_spare_a_namesake(service, office, copy):
    named, namesake, erased, renamed = leave_off(service, ["王丽华", "王丽华", "陈丽华", "范美玲"])
    service.put_volunteer(named, name="王丽华", revision=2, name_choice=NAMED_AGAIN)
    service.put_volunteer(renamed, name="范玲玲", revision=2)
    service.put_volunteer(renamed, name="范玲玲", revision=3, name_choice=NAMED_AGAIN)
    office.erase(erased)
    service.store.left_off_names.publish_all(service.clock())
    service.publish_events()
    events = [row for row in service.published if row["type"] == LeftOffNamesChanged.type] * 2
    Random(1).shuffle(events)

    for event in events:
        copy.receive([event])

    assert copy.find_hidden(["王丽华", "陈丽华", "范美玲", "范玲玲"]) == {"王丽华", "陈丽华"}
    assert copy.ids() == {namesake, erased}
    assert copy.load() == service.store.left_off_names.load()


def test_a_merge_hides_both_names_and_its_undo_only_hers(service, copy):
    [her] = leave_off(service, ["陈丽华"])
    kept = service.put_volunteer(name="陈莉华")
    merge = {"merged_into": kept, "merge_chain": [kept], "merge_targets": [kept]}
    service.put_volunteer(her, name="陈丽华", status="left", revision=2, **merge)
    service.put_volunteer(kept, name="陈莉华", merged_ids=[her], revision=2)
    copy.receive(take_lists(service))
    assert copy.find_hidden(["陈丽华", "陈莉华"]) == {"陈丽华", "陈莉华"}

    service.put_volunteer(kept, name="陈莉华", merged_ids=[], revision=3)
    service.put_volunteer(her, name="陈丽华", revision=3, merged_into=None, merge_chain=[])
    copy.receive(take_lists(service))
    assert copy.find_hidden(["陈丽华", "陈莉华"]) == {"陈丽华"}


def test_a_rotation_renews_every_list(service, copy):
    names = make_names(60)
    leave_off(service, names)
    new_key = {2: b"n" * 32}
    ring = common_keys.derive_ring({**INDEX_KEYS, **new_key})
    while service.store.left_off_names.renew(ring, service.clock()):
        pass
    copy.receive(take_lists(service))
    common_keys.use_keys(new_key)
    try:
        assert copy.find_hidden(names) == set(names)
    finally:
        common_keys.use_keys(INDEX_KEYS)
