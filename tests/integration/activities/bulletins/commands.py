"""Records and valid requests for the tests of bulletins."""

import io
from typing import Any

from PIL import Image

from shared.storage.mongo import Document
from tests.integration.activities.commands import Call
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import (
    COUNTY,
    ORGANISER,
    PATHS,
    TOWN,
    past_activity_fields,
)

BULLETINS = "/activities/bulletins"


def cadre(service: ActivitiesService) -> dict[str, str]:
    """Return the headers of the town's coordinator."""
    return service.bearer(ORGANISER, [("coordinator", PATHS[TOWN])])


def log_activity(service: ActivitiesService, **fields: Any) -> str:
    body = past_activity_fields(service, **{"organisation_id": TOWN, **fields})
    response = service.request("POST", "/activities/held", body, by=service.organiser_headers())
    assert response.status_code == 201, response.json
    return response.json["activity_id"]


def add_photo(service: ActivitiesService, activity_id: str, about: str = "") -> str:
    content = io.BytesIO()
    Image.new("RGB", (40, 30), "red").save(content, "JPEG")
    data = {"photo": (io.BytesIO(content.getvalue()), "a.jpg"), "about": about}
    url = f"/api/v1/activities/{activity_id}/photos"
    return service.client.post(url, data=data, headers=cadre(service)).json["photo_id"]


def start(service: ActivitiesService, *activity_ids: str) -> Document:
    response = service.request("POST", BULLETINS, {"activity_ids": activity_ids}, by=cadre(service))
    assert response.status_code == 200, response.json
    return response.json


def _new_path(service: ActivitiesService) -> str:
    return f"{BULLETINS}/{start(service, log_activity(service))['bulletin_id']}"


def name_co_hosts(service: ActivitiesService) -> Call:
    path = f"/activities/{log_activity(service)}/co-hosts"
    return Call(path, {"co_hosts": ["司法所"]}, cadre(service))


def start_bulletin(service: ActivitiesService) -> Call:
    body = {"activity_ids": [log_activity(service)], "organisation_id": COUNTY}
    return Call(BULLETINS, body, service.organiser_headers())


def change_bulletin(service: ActivitiesService) -> Call:
    return Call(_new_path(service), {"number": 12}, cadre(service))


def issue_bulletin(service: ActivitiesService) -> Call:
    return Call(f"{_new_path(service)}/issue", None, cadre(service))


def publish_news(service: ActivitiesService) -> Call:
    return Call(f"{_new_path(service)}/news", {}, cadre(service))


def delete_bulletin(service: ActivitiesService) -> Call:
    return Call(_new_path(service), None, cadre(service))
