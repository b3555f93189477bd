"""Helpers that test_requests.py shares with other test files."""

from tests.integration.activities.agreements.agreements_helpers import call

TEENAGER = "2011-03-01"


def asked(service):
    events = service.publish_events()
    for _ in range(2):
        service.consume(events)
    events += service.publish_events()
    return sorted(row["data"]["volunteer_id"] for row in events if "agreement" in row["type"])


def accept(service, activity, person, guardian=None, version=1):
    by = service.bearer(guardian, child_ids=[person]) if guardian else person
    body = {"agreement_version": version, "volunteer_ids": [person]}
    assert call(service, activity, "POST", "/acceptances", body, by).status_code == 200
