"""Staff reads of a person's hours are published for that person's access log."""

from shared.storage.outbox import unpack_events
from tests.integration.hours.matrix import ELSEWHERE, HER, OTHER
from tests.integration.hours.pages.conftest import COORDINATOR


def logged(desk):
    rows = desk.bank.store.database["reads"].find()
    return [event["data"] for row in rows for event in unpack_events(row["outbox"])]


def test_each_way_to_a_persons_hours_is_logged_once_a_minute(desk, api, bearer):
    journal_id = desk.serve()
    paths = [
        rule.rule.replace("<string:volunteer_id>", HER)
        for rule in desk.app.url_map.iter_rules()
        if "GET" in rule.methods and rule.arguments == {"volunteer_id"}
    ]
    assert len(paths) >= 6
    paths += [f"/hours/{journal_id}", f"/office/hours/lines/{journal_id}"]
    paths += [f"/api/v1/honours?volunteer_id={HER}"]
    for count, path in enumerate(paths, 1):
        desk.bank.clock.advance(minutes=1)
        for _ in range(2):
            desk.open(OTHER, COORDINATOR).get(path, headers=bearer(OTHER, COORDINATOR), status=200)
        assert logged(desk) == [{"reader_id": OTHER, "volunteer_ids": [HER]}] * count, path


def test_own_and_refused_reads_are_not_logged(desk):
    desk.open().get(f"/hours/{desk.serve()}", status=200)
    desk.open(OTHER, [("coordinator", f"/{ELSEWHERE}/")]).get(f"/hours/people/{HER}", status=403)
    assert logged(desk) == []
