"""The preview of an import's reversal counts what the ledger then takes back.

Li's profile is merged into Shen's, and both services know of it.
"""

import pytest

from services.hours.oversight.corrections.operations.total_falls import measure_import_reversal
from services.hours.oversight.public_notices.operations import open_new_notices
from services.volunteers.core.directory.operations.replicate import replicate_service
from shared.contracts.hours_imports import EarlierHoursCredited, EarlierHoursReversed
from shared.security.auth import Grant, Identity
from tests.integration.hours.merges import set_merged
from tests.integration.imports import import_hours_helpers as earlier
from tests.integration.imports.conftest import VOLUNTEER_SETTINGS
from tests.integration.imports.import_hours_helpers import HEADINGS, LI, SHEN
from tests.integration.imports.lists import TOWN
from tests.support.contexts import make_context

hours_database = earlier.hours_database
service = earlier.service
services = earlier.services
TIMED = "姓名,手机号,服务日期,活动名称,开始时间,结束时间\n"
CADRE = Identity("9" * 24, "V9", (Grant("coordinator", f"/{TOWN}/"),))


def credit(services, table, **approval):
    job = services.upload(table)
    services.apply(job, **approval)
    return job


def merge(services):
    shen_id, li_id = (person["_id"] for person in services.people[:2])
    people = services.imports.store.database["people"]
    people.update_one({"_id": shen_id}, {"$set": {"merged_ids": [li_id]}})
    people.update_one({"_id": li_id}, {"$set": {"merged_into": shen_id}})
    set_merged(services.hours, li_id, shen_id, path=f"/{TOWN}/")


@pytest.fixture
def reverse(services, clock):
    """Return a function that reverses an import, and returns its preview and the minutes lost."""
    context = make_context(services.imports.store, clock, VOLUNTEER_SETTINGS)
    types = (EarlierHoursCredited.type, EarlierHoursReversed.type)

    def settle():
        open_new_notices(context=services.hours.context)
        events = [event for event in services.hours.events() if event["type"] in types]
        replicate_service(events, context=context)
        return sum(services.balances())

    def reverse(job):
        before = settle()
        fall = measure_import_reversal(job["id"], CADRE, services.hours.context)
        path = f"{services.imports.path}/{job['id']}/reverse/preview"
        preview = services.imports.client.post(path, headers=services.coordinator()).json
        services.apply(job, "reverse")
        lost = before - settle()
        assert fall.lost.total() == lost
        return preview, lost

    return reverse


def test_hours_that_a_merge_withholds_from_their_approver_are_not_lost_again(services, reverse):
    job = credit(services, f"{HEADINGS}{LI},2018,,80", by=services.people[0]["_id"])
    merge(services)
    preview, lost = reverse(job)
    assert (preview["reversed_minutes"], preview["notified"], lost) == (0, 0, 0)


def test_a_row_does_not_stay_through_an_equal_one_that_is_withheld(services, reverse):
    credit(services, f"{HEADINGS}{LI},2018,,2", by=services.people[0]["_id"])
    job = credit(services, f"{HEADINGS}{SHEN},2018,,2")
    merge(services)
    preview, lost = reverse(job)
    assert (preview["reversed_minutes"], lost) == (120, 120)


def test_a_row_stays_through_an_equal_one_that_a_colleague_approved(services, reverse):
    credit(services, f"{HEADINGS}{LI},2018,,2")
    job = credit(services, f"{HEADINGS}{SHEN},2018,,2")
    merge(services)
    preview, lost = reverse(job)
    assert (preview["reversed_minutes"], lost) == (0, 0)


@pytest.mark.parametrize(("is_one_file", "expected"), [(True, 240), (False, 120)])
def test_rows_that_differ_only_in_their_times_each_count(services, reverse, is_one_file, expected):
    morning = f"{SHEN},2025-05-03,清扫,09:00,11:00\n"
    afternoon = f"{LI},2025-05-03,清扫,14:00,16:00\n"
    job = credit(services, TIMED + morning + afternoon * is_one_file)
    if not is_one_file:
        credit(services, TIMED + afternoon)
    merge(services)
    preview, lost = reverse(job)
    assert (preview["reversed_minutes"], lost) == (expected, expected)


def test_a_row_that_passes_on_only_with_a_colleagues_approval_is_lost_meanwhile(services, reverse):
    november = f"{HEADINGS}{LI},2025-11-05,敬老,1"
    job = credit(services, november)
    credit(services, f"{november}\n{SHEN},2025-12-05,敬老,2", by=services.people[1]["_id"])
    preview, lost = reverse(job)
    assert (preview["reversed_minutes"], preview["notified"], lost) == (60, 1, 60)


@pytest.mark.parametrize(
    ("other_times", "is_other_first", "expected"),
    [
        (["10:00,13:00"], False, 60),
        (["10:00,13:00"], True, 60),
        (["08:00,12:00"], False, 0),
        (["10:00,13:00", "10:30,14:00"], False, 60),
        (["08:00,09:30", "10:30,12:00"], False, 60),
        (["11:00,13:00"], False, 120),
    ],
)
def test_minutes_that_another_imports_row_covers_are_not_lost(
    services, reverse, other_times, is_other_first, expected
):
    tables = [f"{TIMED}{LI},2025-05-03,敬老{n},{times}\n" for n, times in enumerate(other_times)]
    tables.insert(is_other_first, f"{TIMED}{LI},2025-05-03,清扫,09:00,11:00\n")
    jobs = [credit(services, table) for table in tables]
    preview, lost = reverse(jobs[is_other_first])
    assert (preview["reversed_minutes"], lost) == (expected, expected)


def test_minutes_that_a_merged_profiles_row_covers_are_not_lost(services, reverse):
    job = credit(services, f"{TIMED}{LI},2025-05-03,清扫,09:00,11:00\n")
    credit(services, f"{TIMED}{SHEN},2025-05-03,敬老,10:00,13:00\n")
    merge(services)
    preview, lost = reverse(job)
    assert (preview["reversed_minutes"], lost) == (60, 60)
