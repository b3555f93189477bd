"""Helpers that test_agreements.py shares with other test files."""

from tests.integration.activities.samples import (
    shift_fields,
    shift_id_of,
)


def call(service, activity, method, path="", body=None, by=None):
    url = f"/activities/{activity['activity_id']}/agreement{path}"
    return service.request(method, url, body, by=by or service.organiser_headers())


def publish(service):
    activity = service.publish_activity(shifts=[shift_fields(service, places=5)])
    assert call(service, activity, "PUT", body={"text": "第一版"}).status_code == 200
    return activity


def join(service, activity, by, **body):
    return service.request("POST", f"/shifts/{shift_id_of(activity)}/sign-ups", body, by=by)


def pending(service, activity):
    path = f"/rosters?activity_id={activity['activity_id']}"
    rows = service.request("GET", path, by=service.organiser_headers()).json["items"]
    return {row["volunteer_id"] for row in rows if "agreement_pending" in row["marks"]}
