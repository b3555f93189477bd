"""Users who sign in and send requests to the HTTP API."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from functools import cached_property
from threading import Lock
from typing import Any

from deploy.county.client import Client, Response
from shared.json_types import JsonDict

_ROOT = "/api/v1/"
_NEVER = datetime.min.replace(tzinfo=UTC)
_EXPIRY_MARGIN = timedelta(minutes=2)


@dataclass
class Api:
    """An installation's API. ``now`` is its time."""

    client: Client
    now: Callable[[], datetime] = lambda: datetime.now(UTC)

    @property
    def visitor(self) -> "User":
        """A user without an account."""
        return User(self, "", "")

    @cached_property
    def consent_version(self) -> str:
        """The version of the terms to which a new volunteer agrees."""
        return str(self.visitor.get("volunteers/terms")["consent_version"])


class User:
    """A thread-safe API session, which signs in and refreshes its token when needed.

    Paths are relative to ``/api/v1/``. A command's idempotency key derives from its user and
    content, so a duplicate gets the first response unless ``keyed`` is false. Every request except
    ``send`` raises RequestFailed if it is refused.
    """

    def __init__(self, api: Api, phone: str, password: str) -> None:
        self.api = api
        self.phone = phone
        self.password = password
        self.volunteer_id = ""  # known after registration or sign-in
        self._token = ""
        self._refresh_token = ""
        self._valid_until = _NEVER
        self._lock = Lock()

    def get(self, path: str) -> JsonDict:
        return self.api.client.get(_ROOT + path, self.token())

    def post(self, path: str, body: Any = None, *, keyed: bool = True) -> JsonDict:
        return self.send("POST", path, body, keyed=keyed).checked(f"POST {_ROOT}{path}")

    def put(self, path: str, body: Any = None, *, keyed: bool = True) -> JsonDict:
        return self.send("PUT", path, body, keyed=keyed).checked(f"PUT {_ROOT}{path}")

    def patch(self, path: str, body: Any, headers: Mapping[str, str] | None = None) -> JsonDict:
        return self.send("PATCH", path, body, headers=headers).checked(f"PATCH {_ROOT}{path}")

    def upload(self, path: str, file: tuple[str, bytes, str], **fields: str) -> JsonDict:
        """Upload a file (name, content, media type) with a form's fields."""
        key = f"{self.phone} {path} {file} {fields}"
        return self.api.client.upload(_ROOT + path, file, token=self.token(), key=key, **fields)

    def send(
        self,
        method: str,
        path: str,
        body: Any = None,
        *,
        keyed: bool = True,
        headers: Mapping[str, str] | None = None,
    ) -> Response:
        """Send a request and return its response, even if that is a refusal."""
        key = f"{self.phone} {method} {path} {body}" if keyed else None
        return self.api.client.send(
            method, _ROOT + path, body, token=self.token(), key=key, headers=headers
        )

    def token(self) -> str:
        """Return a valid access token; a visitor's is empty."""
        with self._lock:
            if self.phone and self.api.now() >= self._valid_until:
                session = self._refresh() or self._sign_in()
                self.volunteer_id = session["volunteer_id"]
                self._refresh_token = session["refresh_token"]
                self.use_token(
                    session["access_token"], datetime.fromisoformat(session["expires_at"])
                )
            return self._token

    def use_token(self, token: str, expires_at: datetime) -> None:
        """Send this access token until shortly before it expires."""
        self._token = token
        self._valid_until = expires_at - _EXPIRY_MARGIN

    def expire_token(self) -> None:
        """Force a token refresh, so that the next request carries a newly granted role."""
        with self._lock:
            self._valid_until = _NEVER

    def _refresh(self) -> JsonDict | None:
        """Refresh the session (a tenth of the cost of a sign-in). Returns None if it ended."""
        if not self._refresh_token:
            return None
        body = {"refresh_token": self._refresh_token}
        response = self.api.visitor.send("POST", "sessions/refresh", body)
        return response.data if response.ok else None

    def _sign_in(self) -> JsonDict:
        credentials = {"phone": self.phone, "password": self.password}
        return self.api.visitor.post("sessions", credentials, keyed=False)
