"""List a user's active sessions and recent sign-in attempts."""

from datetime import datetime
from typing import Any, TypedDict

from services.volunteers.accounts.domain import device_name
from services.volunteers.store import Store
from shared.security.auth import Identity


class SessionRow(TypedDict):
    session_id: str
    device: str
    method: str  # "password", "sms" or "wechat"
    began_at: datetime
    used_at: datetime
    current: bool


def list_sessions(user: Identity, store: Store, at: datetime) -> list[SessionRow]:
    """Return the user's sessions, most recently used first. ``current`` marks the caller's."""
    return [
        {
            "session_id": session["_id"],
            "device": device_name(session.get("device", "")),
            "method": session.get("method", "password"),
            "began_at": session["began_at"],
            "used_at": session["rotated_at"],
            "current": session["_id"] == user.session_id,
        }
        for session in store.sessions.list_for_volunteer(user.volunteer_id, at)
    ]


def list_sign_in_attempts(user: Identity, store: Store) -> list[dict[str, Any]]:
    """Return the user's last ten sign-in attempts."""
    return [
        {"at": entry["at"], "device": device_name(entry["device"]), "went_well": entry["went_well"]}
        for entry in store.sign_ins.latest(user.volunteer_id, 10)
    ]
