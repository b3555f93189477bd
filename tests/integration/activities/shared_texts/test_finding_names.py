"""A filter starts from its text: it finds every kind of name by index, and reads nobody else."""

import pytest

from services.activities.core.shared_texts.store.filters import (
    ActivityTexts,
    clean_texts,
    load_filters,
)
from services.activities.store.format import STEPS
from shared.storage.read_cache import cached_reads
from tests.integration.activities.samples import ORGANISER, PATHS, TOWN
from tests.integration.activities.scenario import ShiftScenario
from tests.integration.activities.shared_texts.office import link_in_list
from tests.support.database_commands import count_examined, count_queries

NICKNAME = "岁月如歌"


def clean(service, text, activity_id=""):
    """Return the text as a volunteer with a place reads it."""
    texts = ActivityTexts(activity_id, PATHS[TOWN], ORGANISER, [text])
    today = service.clock.now.date()
    [text_filter] = load_filters([texts], database=service.store.database, today=today)
    return text_filter.for_participants(text)


@pytest.mark.parametrize(
    ("name", "typed", "shown"),
    [
        ("王芳", "找王　芳", "找一名志愿者"),
        ("王 芳", "找王芳", "找一名志愿者"),
        ("阿依古丽·买买提", "找阿依古丽买买提", "找一名志愿者"),
        ("Li Na", "Ask LINA", "Ask a volunteer"),
        ("Ann", "Annual fair", "Annual fair"),
    ],
)
def test_a_name_is_found_however_it_is_written(service, office, name, typed, shown):
    office.leave_off(service.put_volunteer(name=name))
    assert clean(service, typed) == shown


@pytest.mark.parametrize("phone", ["+8615123456789", "+4915123456789"])
def test_her_phone_is_found_without_her_name(service, office, phone):
    office.leave_off(service.put_volunteer(name="陈丽华", phone=phone))
    assert clean(service, "电话15123456789，司机13700001111") == "电话***，司机13700001111"


def test_a_child_who_signed_up_under_a_twice_merged_profile_is_hidden(service, office):
    scenario = ShiftScenario(service, people=1)
    [first] = scenario.people
    second = service.put_volunteer(merged_ids=[first])
    kept = service.put_volunteer(name="Lucy", birth_date=office.child_born, merged_ids=[second])
    service.store.people.rows.update_one({"_id": first}, {"$set": {"merged_into": second}})
    service.store.people.rows.update_one({"_id": second}, {"$set": {"merged_into": kept}})
    assert clean(service, "Ask Lucy", scenario.activity_id) == "Ask a volunteer"


def test_people_whom_the_text_does_not_name_are_not_read(service, office):
    scenario = ShiftScenario(service, people=30)
    office.leave_off(*scenario.people, service.put_volunteer(name="陈丽华"))
    database = service.store.database
    today = service.clock.now.date()

    @cached_reads()  # as in a request
    def clean_both_ways():
        assert clean(service, "陈丽华带队", scenario.activity_id) == "一名志愿者带队"
        cleaned = clean_texts(
            ["陈丽华带队"], [scenario.activity_id], PATHS[TOWN], database=database, today=today
        )
        assert cleaned == ["一名志愿者带队"]

    clean_both_ways()  # the process keeps the left-off lists until one changes
    assert count_examined(database, clean_both_ways).documents < len(scenario.people)
    # One query reads the left-off lists, which a request would find in the read cache.
    assert count_queries(database, lambda: clean(service, "义诊", scenario.activity_id)) == 2


def test_the_upgrade_indexes_present_and_former_names_and_spellings(service, office):
    her = service.put_volunteer(name="陈丽华")
    link_in_list(service, NICKNAME, her)
    service.put_volunteer(her, name="陈晓梅", revision=5)
    office.leave_off(her)
    service.store.people.rows.update_many({}, {"$unset": {"name_starts": ""}})
    service.store.remembered_names.rows.update_many({}, {"$unset": {"name_start": ""}})
    [step] = [step for step in STEPS if "names by index" in step.says]

    step.work(service.store.database, print)

    assert clean(service, f"陈丽华、陈晓梅、{NICKNAME}") == "一名志愿者、一名志愿者、一名志愿者"
