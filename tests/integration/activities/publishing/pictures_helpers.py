"""Helpers that test_pictures.py shares with other test files."""

import io
from typing import Any

from PIL import Image

from tests.integration.activities.harness import ActivitiesService

CAMERA_MODEL = 0x0110


def photo(colour: str = "red") -> bytes:
    file, exif = io.BytesIO(), Image.Exif()
    exif[CAMERA_MODEL] = "her phone"
    Image.new("RGB", (1600, 900), colour).save(file, "JPEG", exif=exif)
    return file.getvalue()


def upload(service: ActivitiesService, activity_id: str, colour: str = "red", key: str = "") -> Any:
    headers = service.organiser_headers() | ({"Idempotency-Key": key} if key else {})
    data = {"picture": (io.BytesIO(photo(colour)), "a.jpg")}
    url = f"/api/v1/activities/{activity_id}/picture"
    return service.client.post(url, data=data, headers=headers)
