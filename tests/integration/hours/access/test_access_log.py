"""Staff reads of a person's hours are published for that person's access log.

``site.open(who, grants)`` returns a signed-in browser, by default of VOLUNTEER without roles.
``site.credit_attendance()`` credits VOLUNTEER with 148 minutes on 3 May 2026 and returns the ledger
entry's id. OTHER is the staff member who reads. ``logged`` returns the data of the access events.
"""

from shared.storage.outbox import unpack_events
from tests.integration.hours.access_matrix.callers import ELSEWHERE, OTHER, VOLUNTEER
from tests.integration.hours.volunteer_site import COORDINATOR


def logged(site):
    rows = site.service.store.database["reads"].find()
    return [event["data"] for row in rows for event in unpack_events(row["outbox"])]


def test_each_way_to_a_persons_hours_is_logged_once_a_minute(site, api, bearer):
    journal_id = site.credit_attendance()
    paths = [
        rule.rule.replace("<string:volunteer_id>", VOLUNTEER)
        for rule in site.app.url_map.iter_rules()
        if "GET" in rule.methods and rule.arguments == {"volunteer_id"}
    ]
    # A hand-over's list has the office's saved signatories and templates, and none of her hours.
    paths.remove(f"/hours/parts/work/{VOLUNTEER}")
    assert len(paths) >= 6
    paths += [f"/hours/{journal_id}", f"/office/hours/lines/{journal_id}"]
    paths += [f"/api/v1/honours?volunteer_id={VOLUNTEER}"]
    for count, path in enumerate(paths, 1):
        site.service.clock.advance(minutes=1)
        for _ in range(2):
            site.open(OTHER, COORDINATOR).get(path, headers=bearer(OTHER, COORDINATOR), status=200)
        assert logged(site) == [{"reader_id": OTHER, "volunteer_ids": [VOLUNTEER]}] * count, path


def test_own_and_refused_reads_are_not_logged(site):
    site.open().get(f"/hours/{site.credit_attendance()}", status=200)
    site.open(OTHER, [("coordinator", f"/{ELSEWHERE}/")]).get(
        f"/hours/people/{VOLUNTEER}", status=403
    )
    assert logged(site) == []
