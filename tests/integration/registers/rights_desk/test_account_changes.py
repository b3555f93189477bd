"""Access to help requests when people are merged, appointed later, or ask for their data.

A desk is an organisation's team for confidential cases. ``desk`` is a town's, led by ``head``:
``receive()`` records a request, ``invite`` opens it to an adviser, and ``merge(duplicate,
survivor)`` delivers the events of an account merge. ``add_member`` adds a person to the desk,
``add_person`` does not. ``cases.count(by=person)`` is how many requests the person can see.
"""

from types import SimpleNamespace

import pytest

from services.registers.casework.rights_desk.cases.help_requests.requests import HELP_REQUESTS
from services.registers.casework.rights_desk.cases.members import DESK_MEMBERS
from services.registers.casework.rights_desk.domain.errors import AdviserNotEligible
from services.registers.consumers import handlers
from services.registers.settings import RegistersSettings
from services.registers.store import OUTBOXES, Store
from services.registers.store.inventory import INVENTORY
from shared.cases import CaseRepository
from shared.contracts.volunteers import VolunteerChanged
from shared.messaging.batch import process_events
from shared.privacy.download import collect
from shared.privacy.erasure import ServiceData, erase
from shared.privacy.redaction import Redactor
from tests.integration.registers.desks import KEYS, TOWN, add_member, add_organisations, add_person
from tests.support.contexts import make_context
from tests.unit.registers.sample_events import event


@pytest.fixture
def desk(store, clock):
    database = store.database
    add_organisations(database)
    context = make_context(Store(database, KEYS), clock, RegistersSettings())
    cases, head = CaseRepository(HELP_REQUESTS, context), add_member(database, "head", TOWN)

    def receive(**values):
        return cases.create({"channel": "phone", "category": "divorce", **values}, by=head)["_id"]

    def invite(case_id, adviser):
        values = {
            "adviser_id": adviser.volunteer_id,
            "until": str(context.today),
            "basis": "consent",
        }
        cases.apply(case_id, "invite", values, by=head)

    def replicate(person, **changes):
        row = database.people.find_one_and_update(
            {"_id": person.volunteer_id}, {"$inc": {"revision": 1}}, return_document=True
        )
        data = {
            name: row[name]
            for name in ("name", "organisation_id", "organisation_path", "roles", "status")
        }
        data |= {"volunteer_id": row["_id"], "revision": row["revision"] + 1, **changes}
        name = "registers.keep_volunteer"
        process_events(name, handlers(context)[name], [event(VolunteerChanged, **data)])

    def merge(duplicate, survivor, *, undo=False):
        chain = [] if undo else [survivor.volunteer_id]
        replicate(survivor, merged_ids=[] if undo else [duplicate.volunteer_id], merge_targets=[])
        replicate(
            duplicate,
            status="active" if undo else "left",
            merged_into=next(iter(chain), None),
            merge_chain=chain,
            merge_targets=[survivor.volunteer_id],
        )

    return SimpleNamespace(
        context=context, cases=cases, head=head, receive=receive, invite=invite, merge=merge
    )


def test_an_exclusion_follows_a_merge_and_its_undo(desk, store):
    duplicate, member = (
        add_person(store.database, "old", TOWN),
        add_member(store.database, "new", TOWN),
    )
    desk.receive()
    desk.receive(excluded_people=[{"person_id": duplicate.volunteer_id}])
    desk.merge(duplicate, member)
    assert desk.cases.count(by=member) == 1
    desk.merge(duplicate, member, undo=True)
    assert desk.cases.count(by=member) == 2


@pytest.mark.parametrize("add_reader", [add_person, add_member])
def test_merging_a_reader_into_another_account_opens_nothing(desk, store, add_reader):
    reader = add_reader(store.database, "reader", TOWN)
    friend = add_person(store.database, "friend", TOWN, "coordinator")
    desk.invite(desk.receive(), reader)
    desk.merge(reader, friend)
    assert (desk.cases.count(by=reader), desk.cases.count(by=friend)) == (0, 0)
    seat = store.database.desk_members.find_one({"volunteer_id": desk.head.volunteer_id})
    assert len(seat["outbox"]) == 1, "the desk is notified"
    desk.merge(reader, friend, undo=True)
    assert (desk.cases.count(by=reader), desk.cases.count(by=friend)) == (1, 0)


def test_a_person_excluded_by_name_gains_no_access_by_joining_later(desk, store):
    named, other = desk.receive(keep_from="我丈夫王 建国"), desk.receive(keep_from="我的邻居")
    accused = add_person(store.database, "王建国", TOWN, "coordinator")
    with pytest.raises(AdviserNotEligible):
        desk.invite(named, accused)
    seats = CaseRepository(DESK_MEMBERS, desk.context)
    values = {"volunteer_id": accused.volunteer_id, "organisation_id": TOWN}
    seats.apply(seats.create(values, by=desk.head)["_id"], "confirm", by=desk.head)
    assert [case["_id"] for case in desk.cases.page(by=accused)["items"]] == [other]


def test_download_and_erasure_neither_reveal_nor_change_a_case(desk, store):
    database, phone = store.database, "13800000421"
    ids = [add_member(database, "accused", TOWN).volunteer_id]

    def download_and_erase():
        data = ServiceData("registers", database, INVENTORY, OUTBOXES, "")
        return collect("registers", database, INVENTORY, ids), erase(data, Redactor(ids, [phone]))

    without_case = download_and_erase()
    case_id = desk.receive(story=f"他的电话是{phone}")
    desk.cases.apply(case_id, "exclude", {"person_id": ids[0], "reason": phone}, by=desk.head)
    case, history = desk.cases.get(case_id, by=desk.head), desk.cases.history(case_id, by=desk.head)
    assert download_and_erase() == without_case
    assert desk.cases.get(case_id, by=desk.head) == case
    assert desk.cases.history(case_id, by=desk.head) == history
