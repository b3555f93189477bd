"""``Idempotency-Key`` support: a retried command runs once and replays its first response.

Reusing a key with another body gives 422, and retrying while the first request runs gives 409. A
retry after a crash finds the earlier work: new records derive their id from the key
(``shared.ids.command_id``), and updated records store the command id.
"""

import hashlib
import hmac
import json
from collections.abc import Callable
from datetime import datetime, timedelta
from typing import Any
from urllib.parse import urlsplit

from flask import Response, current_app, g, request
from pymongo.errors import DuplicateKeyError

from shared.context import command_key
from shared.ids import id_from
from shared.refusal import Conflict, Invalid
from shared.settings import Settings
from shared.storage.kernel import RESPONSES as COLLECTION
from shared.storage.mongo import Db

# An attempt without a response after this long is presumed dead; a phone waits no longer. If it is
# still running, the record's id or state lets only one of the two attempts succeed.
_RESERVATION_TIMEOUT = timedelta(seconds=15)
_STORED_HEADERS = ("Location", "ETag")
_MAX_KEY_LENGTH = 200


class KeyReused(Invalid):
    zh = "Idempotency-Key 已用于另一个请求，请换一个。"
    en = "This Idempotency-Key was used for another request. Use a new one."


class KeyTooLong(Invalid):
    zh = "Idempotency-Key 最多 200 个字符。"
    en = "The Idempotency-Key must be 200 characters or fewer."


class StillRunning(Conflict):
    zh = "同一请求正在处理，请稍后查询。"
    en = "The first request with this key is still running. Try again in a moment."
    retry_seconds = 1


def run_once(key: str, view: Callable[[], Any]) -> Any:
    """Run ``view``, or replay the stored response if the caller has sent ``key`` before."""
    scoped_key = _scope_key(key)
    kernel = current_app.extensions["kindhours"]
    fingerprint = _fingerprint(kernel.settings)
    earlier = _reserve_key(kernel.database, scoped_key, fingerprint, kernel.clock())
    if earlier is not None:
        return _replay_response(earlier, fingerprint)
    response = run_with_command_id(key, lambda: _run(view))
    _store_response(kernel.database, scoped_key, response)
    return response


def run_with_command_id(key: str, view: Callable[[], Any]) -> Any:
    """Run ``view`` with the command id set, storing neither fingerprint nor response.

    A stored hash of a body with a password or ID number would allow guessing attacks. Such
    operations must handle retries themselves.
    """
    token = command_key.set(id_from("command", _scope_key(key)))
    try:
        return view()
    finally:
        command_key.reset(token)


def derive_command_id(caller_id: str, path: str, key: str) -> str:
    """Derive the command id from the caller, the path and the key."""
    return id_from("command", f"{caller_id}:{path}:{key}")


def _scope_key(key: str) -> str:
    """Scope the key to the caller and the path. Raises KeyTooLong."""
    if len(key) > _MAX_KEY_LENGTH:
        raise KeyTooLong(field="Idempotency-Key")
    identity = g.get("identity")
    if identity and identity.key:  # a key must not replay the responses to its creator
        return f"{identity.key.key_id}:{request.path}:{key}"
    return f"{identity.volunteer_id if identity else 'public'}:{request.path}:{key}"


def _fingerprint(settings: Settings) -> str:
    """Return the request's keyed hash.

    An ID number in the body could be guessed from a plain hash. The key is the service's database
    password, which all its processes have and no backup holds; failing that, the token key. The
    multipart boundary is ignored, as it changes on each retry.
    """
    boundary = request.mimetype_params.get("boundary", "").encode()
    body = request.get_data(cache=True).replace(boundary, b"")
    parts = (request.method.encode(), request.full_path.encode(), body)
    plain = hashlib.sha256(b"\x1f".join(parts))
    credentials = settings.mongo_uri.rpartition("@")[0]
    secret = urlsplit(f"{credentials}@").password or settings.token_public_key
    return hmac.digest(secret.encode(), plain.digest(), "sha256").hex()


def _reserve_key(
    database: Db, scoped_key: str, fingerprint: str, now: datetime
) -> dict[str, Any] | None:
    """Reserve the key and return None, or return the record of an earlier request with it."""
    reservation = {"_id": scoped_key, "fingerprint": fingerprint, "at": now, "answer": None}
    try:
        database[COLLECTION].insert_one(reservation)
        return None
    except DuplicateKeyError:
        pass
    taken_over = database[COLLECTION].find_one_and_update(
        {
            "_id": scoped_key,
            "fingerprint": fingerprint,
            "answer": None,
            "at": {"$lt": now - _RESERVATION_TIMEOUT},
        },
        {"$set": {"at": now}},
    )
    if taken_over:
        return None
    return database[COLLECTION].find_one({"_id": scoped_key}) or reservation


def _replay_response(earlier: dict[str, Any], fingerprint: str) -> Response:
    if earlier["fingerprint"] != fingerprint:
        raise KeyReused(field="Idempotency-Key")
    stored = earlier["answer"]
    if stored is None:
        raise StillRunning
    response = Response(
        stored["body"], status=stored["status"], headers=json.loads(stored["headers"])
    )
    response.headers["Idempotent-Replayed"] = "true"
    return response


def _run(view: Callable[[], Any]) -> Response:
    """Run the view, converting exceptions to error responses."""
    try:
        return current_app.make_response(view())
    except Exception as error:
        return current_app.make_response(current_app.handle_user_exception(error))


def _store_response(database: Db, scoped_key: str, response: Response) -> None:
    """Store the response. After a 401, 429 or 5xx, release the key instead."""
    if response.status_code >= 500 or response.status_code in (401, 429):
        database[COLLECTION].delete_one({"_id": scoped_key, "answer": None})
        return
    headers = {key: response.headers[key] for key in _STORED_HEADERS if key in response.headers}
    headers["Content-Type"] = response.headers.get("Content-Type", "application/json")
    stored = {
        "status": response.status_code,
        "body": response.get_data(),
        "headers": json.dumps(headers),
    }
    database[COLLECTION].update_one(
        {"_id": scoped_key, "answer": None}, {"$set": {"answer": stored}}
    )
