"""A restore gives back no access to cases that was ended after its backup, and loses no hold."""

from contextlib import contextmanager
from datetime import timedelta

import pytest
from pymongo.errors import AutoReconnect

from deploy.backup.later_backup import LaterBackups, store_later_endings
from services.registers import wsgi
from services.registers.casework.rights_desk.cases.help_requests.requests import HELP_REQUESTS
from services.registers.jobs import jobs
from services.registers.store.format import FORMAT
from services.registers.workspace.later_endings.store import count_pending
from shared.cases import SYSTEM, CaseRepository
from shared.cases.retention import LOCK_PERIOD
from shared.web import served
from tests.integration.registers.families.pauses_helpers import can_visit, pause, report
from tests.integration.registers.federation import federation
from tests.integration.registers.rights_desk.lasting_access_helpers import invite, pair
from tests.integration.registers.rights_desk.office import REASON, SETTINGS, office
from tests.support.databases import restore, take_snapshot
from tests.support.later_backups import SECRETS, write_backup

__all__ = ["federation", "office"]


@pytest.fixture
def going_back(federation, tmp_path):
    """Take a backup, and restore it beside a later one once the block has run."""

    @contextmanager
    def go_back(first_job="repeat_later_endings", after=timedelta()):
        database, context = federation.office.database, federation.office.context
        federation.deliver()
        snapshot, at = take_snapshot(database), context.clock()
        yield
        federation.tick()
        write_backup(database, context.clock(), tmp_path / "later.kindhours", service="registers")
        restore(database, snapshot)
        volunteers = federation.volunteers_app.store.database
        store_later_endings(volunteers, database, at, LaterBackups([tmp_path], SECRETS))
        context.clock.now += after
        if first_job:
            next(job for job in jobs(context) if job.name == first_job).work()
            assert count_pending(database) == 0

    return go_back


def test_ended_seats_invitations_and_later_exclusions_stay_so(federation, going_back):
    former, excluded = federation.add_member(), federation.add_member()
    adviser, staying = federation.register(), federation.register()
    case = federation.request()
    for key in (adviser, staying):
        invite(federation, case, key)
    seat = federation.office.database.desk_members.find_one({"volunteer_id": former})["_id"]
    people = (former, excluded, adviser, staying, federation.head)
    assert all(federation.reads(key, case) for key in people)
    with going_back():
        federation.post(federation.head, f"desk-members/{seat}/end")
        federation.post(federation.head, f"{case}/end_invitation", adviser_id=adviser)
        federation.post(federation.head, f"{case}/exclude", person_id=excluded, **REASON)
    assert [federation.reads(key, case) for key in people] == [False, False, False, True, True]


def lose_connection():
    raise AutoReconnect("the primary stepped down")


def test_a_former_member_reads_no_case_before_the_worker_starts(
    federation, going_back, settings, monkeypatch
):
    former = federation.add_member()
    case = federation.request()
    office = federation.office
    seat = office.database.desk_members.find_one({"volunteer_id": former})["_id"]
    assert federation.reads(former, case)
    with going_back(first_job=None):
        federation.post(federation.head, f"desk-members/{seat}/end")
    app = wsgi.create(settings, clock=office.context.clock, own=SETTINGS)
    monkeypatch.setattr(office, "app", served(app, FORMAT))
    with monkeypatch.context() as outage:
        outage.setattr(app.extensions["kindhours"].gate, "before_opening", lose_connection)
        response = office.call(federation.user(former), case)
        assert response.status_code == 503
    assert not federation.reads(former, case)
    assert federation.reads(federation.head, case)


def test_ended_and_reassigned_pairings_stay_closed(federation, going_back):
    former, replaced, staying, successor = (federation.register() for _ in range(4))
    paired = {key: pair(federation, volunteer_id=key) for key in (former, replaced, staying)}
    with going_back():
        federation.post(federation.head, f"{paired[former][1]}/end")
        head = federation.user(federation.head)
        federation.office.call(head, paired[replaced][1], {"volunteer_id": successor}, "PUT")
    assert [federation.reads(key, paired[key][0]) for key in paired] == [False, False, True]


def test_later_pauses_hold_and_stay_hidden_from_whoever_was_excluded(federation, going_back):
    accused, other, cleared = (federation.register() for _ in range(3))
    sister, cousin, colleague = (federation.add_member() for _ in range(3))
    family, _ = pair(federation, volunteer_id=accused)
    earlier = report(federation, "走访时言语不当", excluded_people=[{"person_id": cousin}])
    assert federation.reads(accused, family)
    with going_back():
        lost = report(federation, "走访时动手", excluded_people=[{"person_id": sister}])
        cases = [
            pause(federation, accused, incident_id=lost),
            pause(federation, other, incident_id=earlier),
        ]
        federation.post(federation.head, f"{pause(federation, cleared)}/lift", **REASON)
        pause(federation, federation.register())  # she is not in the restored data
    assert not federation.reads(accused, family)
    assert [can_visit(federation, key) for key in (accused, other, cleared)] == [False, False, True]
    readers = [
        [federation.reads(key, case) for key in (sister, cousin, colleague)] for case in cases
    ]
    assert readers == [[False, True, True], [True, False, True]]
    federation.post(federation.head, f"{cases[0]}/lift", **REASON)
    assert federation.reads(accused, family)


def test_a_later_pause_holds_although_its_desk_was_not_yet_set_up(federation, going_back):
    accused = federation.register()
    with going_back():
        town = federation.add_organisation("town", federation.county)
        member = federation.add_member(town, town)
        case = pause(federation, accused, by=member, desk_id=town)
    assert not can_visit(federation, accused)
    assert federation.reads(federation.head, case)
    page = federation.office.browser(federation.user(federation.head)).get(f"/desk/{case}")
    assert "原理由未能恢复" in page.text


@pytest.mark.parametrize(("decision", "stage"), [("hold", "held"), ("cancel", "kept")])
def test_a_case_that_was_unlocked_since_is_not_destroyed(federation, going_back, decision, stage):
    case = federation.request()
    key = case.rpartition("/")[2]
    rows = federation.office.database.help_requests
    CaseRepository(HELP_REQUESTS, federation.office.context).lock(key, by=SYSTEM)
    rows.update_one({"_id": key}, {"$set": {"_retention.stage": "locked"}})
    with going_back("enforce_retention", after=LOCK_PERIOD):
        federation.post(federation.head, f"{case}/retention", decision=decision, **REASON)
    stored = rows.find_one({"_id": key})
    assert (stored["_retention"]["stage"], stored["locked_at"]) == (stage, None)
    assert stored["_retention"]["held_by"] == (federation.head if decision == "hold" else None)
    assert federation.reads(federation.head, case)
