"""Build and save a sign-up record."""

from datetime import datetime

from pymongo.client_session import ClientSession

from services.activities.domain import eligibility, payloads
from services.activities.domain.records import Activity, Role, Shift, SignUp
from services.activities.settings import ActivitySettings
from services.activities.store import Store
from services.activities.store.sign_ups import Change
from shared.ids import id_from
from shared.refusal import Changed
from shared.storage.mongo import Document
from shared.storage.outbox import OutboxEntry


def build_sign_up(
    by: str | None,
    activity: Activity,
    shift: Shift,
    role: Role,
    person: Document,
    old: SignUp | None,
    now: datetime,
    settings: ActivitySettings,
) -> SignUp:
    """Build a sign-up without its status, keeping any attendance from the earlier one."""
    return {
        "_id": id_from(shift["shift_id"], person["_id"]),
        **payloads.fields_from_activity(activity, shift, role, settings.window),
        **payloads.fields_from_volunteer(person),
        "remind_at": settings.remind_at(shift["start"], activity["withdrawal_minutes"]),
        "marks": eligibility.initial_flags(
            shift, person, settings.zone, settings.accompanied_below_age
        ),
        "unmet": [],
        "signed_up_at": now,
        "signed_up_by": by or person["_id"],
        "bound_at": now,
        "reason": None,
        "ended": None,
        "open": old["open"] if old else None,
        "intervals": old["intervals"] if old else [],
    }


def save_sign_up(
    row: SignUp,
    old: SignUp | None,
    event: OutboxEntry | None,
    *,
    store: Store,
    session: ClientSession,
) -> SignUp:
    """Insert the sign-up, or overwrite the earlier one, together with its optional event."""
    events = [event] if event else []
    if old is None:
        store.sign_ups.insert({**row, "revision": len(events)}, events, session)
    elif not store.sign_ups.save(Change(old, row, events), session):
        raise Changed()
    return {**row, "revision": (old["revision"] if old else 0) + len(events)}
