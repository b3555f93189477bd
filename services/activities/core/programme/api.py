"""An activity's revision as ETag and If-Match, for the routes of other features."""

from typing import Any

from flask import request

from services.activities.core.programme import views as programme_views
from services.activities.core.programme.domain.records import Activity
from services.activities.store import Store
from shared.refusal import Invalid
from shared.web.revisions import etag


class IfMatchMissing(Invalid):
    zh = "修改时请在 If-Match 中带上读取时的 ETag。"
    en = "Send the current ETag in the If-Match header."


def created_response(activity: Activity, store: Store) -> Any:
    """Build the 201 response for a new activity."""
    body = programme_views.serialise_activity(activity, store)
    location = {"Location": f"/api/v1/activities/{body['activity_id']}"}
    return body, 201, etag(body) | location


def optional_revision() -> int | None:
    """Return the revision in If-Match, or None if the header is absent."""
    return required_revision() if "If-Match" in request.headers else None


def required_revision() -> int:
    """Return the revision in If-Match. Raises IfMatchMissing."""
    revision = request.headers.get("If-Match", "").strip().removeprefix("W/").strip('"')
    if not (revision.isascii() and revision.isdigit() and len(revision) < 10):
        raise IfMatchMissing(field="If-Match")
    return int(revision)
