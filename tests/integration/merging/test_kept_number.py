"""The other services follow the number that an account takes from its owner's listed record.

See test_following_merges.py for ``system``.
"""

import io

from services.hours.workspace.import_export.cases import import_records
from services.volunteers.imports.earlier_hours.operations.crediting import import_hours
from tests.integration.volunteers.claimants import add_listed


def test_listed_number_reaches_rosters_and_certificates_and_returns_in_an_undo(system):
    record = add_listed(system.volunteers, born="1970")
    system.deliver()
    system.serve((record, 0, 2))
    [account] = system.register(1)
    shift = system.serve((account, 0, 1))
    system.deliver()
    listed_number, own_number = (
        system.volunteers.store.people.get(key)["number"] for key in (record, account)
    )
    earlier = system.certify(account)

    system.merge(record, account)
    system.deliver(seed=1)

    day = str(system.contexts["hours"].today)
    period = {"from": day, "to": day}  # without any hours of the listed record
    [later] = system.call("hours", "POST /certificates", account, **period)["items"]
    issued = system.db.hours["certificates"]
    printed = [issued.find_one(row["number"])["person"]["number"] for row in (earlier, later)]
    assert printed == [own_number, listed_number]
    assert system.states(earlier, later) == ["stands", "stands"]
    assert system.sign_up(shift, account)["number"] == listed_number
    for number in (listed_number, own_number):
        assert system.contexts["hours"].store.replicas.numbered(number)["_id"] == account
    message = system.db.notifications["messages"].find_one({"kind": "number_changed"})
    assert message["volunteer_id"] == account
    assert listed_number in message["texts"]["zh"]["title"]
    assert system.verify() == []

    system.undo(record)
    system.deliver(seed=2)

    assert system.sign_up(shift, account)["number"] == own_number
    assert system.states(earlier, later) == ["stands", "superseded"]


def upload(system, kind, *lines, **form):
    form["file"] = (io.BytesIO("\n".join(lines).encode()), f"{kind}.csv")
    client = system.clients["volunteers" if kind == "hours" else "hours"]
    headers = system.headers("administrator")
    form["organisation_id"] = system.town
    return client.post(f"/api/v1/imports/{kind}", data=form, headers=headers).json


def test_what_is_imported_under_the_listed_number_returns_with_it_in_an_undo(system):
    record = add_listed(system.volunteers, name="李贵英", born="1970")
    number = system.volunteers.store.people.get(record)["number"]
    system.clock.advance(days=1)
    [account] = system.register(1)
    system.merge(record, account)
    system.deliver()

    rows = ("志愿者编号,姓名,服务日期,服务时长", f"{number},李贵英,2019-03-05,3")
    job = upload(system, "hours", *rows, source="2019年台账")
    import_hours(context=system.volunteers.context)
    system.call("volunteers", f"POST /imports/hours/{job['id']}/approve")
    import_hours(context=system.volunteers.context)
    rows = ("志愿者编号,荣誉名称,授予日期,授予单位", f"{number},优秀志愿者,2019-05-03,区妇联")
    upload(system, "honours", *rows)
    import_records(context=system.contexts["hours"])
    system.deliver()
    honours = system.db.hours["honours"]
    assert system.minutes(record, account) == [0, 180]
    assert honours.count_documents({"volunteer_id": account}) == 1

    system.undo(record)
    system.deliver()

    assert system.minutes(record, account) == [180, 0]
    assert honours.count_documents({"volunteer_id": record}) == 1
