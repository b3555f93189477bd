"""Authenticate a request that carries an API key, and finish its response."""

from collections.abc import Callable
from datetime import timedelta
from typing import Any

from flask import Response, current_app, g, request

from shared.contracts.volunteers_api_keys import Effect
from shared.refusal import is_key_calling
from shared.replicas import api_keys as replica
from shared.security import api_keys
from shared.security.auth import ActingKey, Grant, Identity

_ARRIVAL = timedelta(hours=1)
"""How long after its issue an unknown key may still be on its way to this service."""
_WITHHELD = frozenset({"phone", "email", "contact"})
"""Fields that are null for a key."""


def serve_with_key(text: str, view: Callable[[], Any]) -> Response:
    """Run the view as the key, report the use, and remove contact details from the response.

    Raises ClosedToKeys, KeyInvalid, KeyNotYet, KeyRateExceeded, PermissionMissing.
    """
    route = api_keys.route_name(request.method, str(request.url_rule))
    if not (permission := api_keys.permission_for(route)):
        raise api_keys.ClosedToKeys
    kernel = current_app.extensions["kindhours"]
    presented = api_keys.parse_key(text)
    if api_keys.ENDED_HEADER in request.headers:  # the replica may not know yet
        raise api_keys.KeyInvalid
    g.identity = _authenticate(presented, permission, kernel)
    token = is_key_calling.set(True)
    try:
        response = current_app.make_response(view())
    finally:
        is_key_calling.reset(token)
    if response.status_code < 400:
        body = response.get_json()
        use = replica.Use(presented.key_id, route, request.path, _find_effect(body))
        replica.report_use(kernel.database, kernel.settings.service, use, kernel.clock())
        response.set_data(current_app.json.dumps(_withhold(body)))
    return response


def _find_effect(body: Any) -> Effect:
    """Return what a successful request did. One with an outcome per row may have saved nothing."""
    if request.method == "GET":
        return "read"
    if "rows" not in (body or {}):
        return "saved"
    if request.get_json().get("dry_run"):
        return "preview"
    return "saved" if any(row["outcome"] == "done" for row in body["rows"]) else "unchanged"


def _authenticate(presented: api_keys.PresentedKey, permission: str, kernel: Any) -> Identity:
    database = kernel.database
    now = kernel.clock()
    key = replica.count_request(database, presented, now)
    if key is None:
        is_new = abs(now - presented.issued_at) < _ARRIVAL
        if is_new and not replica.is_known(database, presented.key_id):
            raise api_keys.KeyNotYet
        raise api_keys.KeyInvalid
    if key["requests"] > api_keys.REQUESTS_PER_MINUTE:
        raise api_keys.KeyRateExceeded(seconds=60 - now.second)
    if permission not in key["permissions"]:
        raise api_keys.PermissionMissing(permission=permission)
    organisation = database["organisations"].find_one({"_id": key["organisation_id"]}, ["path"])
    if organisation is None:
        raise api_keys.KeyNotYet
    return Identity(
        key["created_by"],
        key["creator_number"],
        (Grant(api_keys.PERMISSIONS[permission].role, organisation["path"]),),
        key=ActingKey(key["_id"], key["name"], key["organisation_id"], tuple(key["permissions"])),
    )


def _withhold(value: Any) -> Any:
    if isinstance(value, dict):
        return {
            name: None if name in _WITHHELD else _withhold(item) for name, item in value.items()
        }
    return [_withhold(item) for item in value] if isinstance(value, list) else value
