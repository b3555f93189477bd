"""Helpers that test_added_lessons.py shares with other test files."""

from typing import Any

from tests.integration.activities.courses.builders import (
    LEARNER_ROLE,
)
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import (
    shift_fields,
)

ROLE_FIELDS = ("role_id", "name", "places", "gives")


def add_lessons(
    service: ActivitiesService, course: dict[str, Any], *hours: float
) -> dict[str, Any]:
    """Add lessons that start in ``hours``; return the activity and the preview's head count."""
    course = service.request(
        "GET", f"/activities/{course['activity_id']}", by=service.organiser_headers()
    ).json
    existing = [
        {name: shift[name] for name in ("shift_id", "start", "end")}
        | {"roles": [{name: role[name] for name in ROLE_FIELDS} for role in shift["roles"]]}
        for shift in course["shifts"]
        if shift["cancelled"] is None
    ]
    fresh = [shift_fields(service, offset, roles=[LEARNER_ROLE]) for offset in hours]
    path, if_match = (
        f"/activities/{course['activity_id']}/effects",
        {"If-Match": f'"{course["revision"]}"'},
    )
    body = {"shifts": [*existing, *fresh]}
    foreseen = service.request("POST", path, body, by=service.organiser_headers(), **if_match).json
    changed = service.edit_activity(course, **body)
    assert changed.status_code == 200, changed.json
    return {**changed.json, "notified": foreseen["people"]}
