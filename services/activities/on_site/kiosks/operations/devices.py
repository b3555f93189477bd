"""Add, pair, list and revoke kiosks.

A kiosk names only its venue. Its status and staff therefore follow the venue through a move, a
village merger or a closure.

Pairing codes and tokens are stored only as hashes. A pairing code is derived from the kiosk's id
and the current secret, ``code_keys[0]``, so it can be shown again.
"""

from collections.abc import Sequence
from datetime import datetime
from typing import NamedTuple, TypedDict

from services.activities.context import Context
from services.activities.core.programme.domain.case_links import PLACE, check_case
from services.activities.core.replicas.domain import CaseReplica
from services.activities.on_site.kiosks import domain
from services.activities.on_site.kiosks.domain import Kiosk, KioskStatus
from services.activities.on_site.kiosks.operations.throttle import count_guess
from shared.context import command_key
from shared.ids import command_id, id_from
from shared.security.auth import Identity


class KioskView(TypedDict):
    """A kiosk as staff see it. Only the person who added it sees the pairing code."""

    kiosk_id: str
    name: str
    place_id: str
    venue: str
    status: KioskStatus
    pairing_code: str | None
    pairing_expires_at: datetime
    created_at: datetime
    created_by_name: str | None
    paired_at: datetime | None
    last_used_at: datetime | None
    revoked_at: datetime | None
    revoked_by_name: str | None


class Device(NamedTuple):
    """An authenticated kiosk, with its venue's name."""

    kiosk: Kiosk
    venue: str


def list_venues(by: Identity, *, context: Context) -> list[CaseReplica]:
    """Return the venues at which the caller may add a kiosk."""
    # A limit of 0 loads all. The result also has the venues of organisations above the caller's.
    venues = context.store.replicas.open_cases(PLACE, by.paths("organiser"), below=True)
    return [venue for venue in venues if by.reaches("organiser", venue["organisation_path"])]


def add_kiosk(place_id: str, name: str, by: Identity, *, context: Context) -> KioskView:
    """Add a kiosk that waits to be paired. Raises UnknownCase, OutOfScope."""
    store = context.store
    kiosk_id = command_id()
    if venue := store.replicas.case(place_id):
        by.must_reach("organiser", venue["organisation_path"])
    check_case(venue, [PLACE], by.paths("organiser"), lineage=(), field="place_id")
    key = context.settings.code_keys[0]
    store.kiosks.insert_if_missing(
        {
            "_id": kiosk_id,
            "place_id": place_id,
            "name": name,
            "created_by": by.volunteer_id,
            "created_at": context.clock(),
            "pairing_hash": domain.hash_digits(key, domain.derive_pairing_code(key, kiosk_id)),
        }
    )
    return _serialise([_get_in_scope(kiosk_id, by, context)], by, context)[0]


def list_kiosks(by: Identity, *, context: Context) -> list[KioskView]:
    """Return the kiosks at the venues in the caller's scope, the newest first."""
    store = context.store
    venues = store.replicas.cases(store.kiosks.list_venue_ids())
    own = [key for key, row in venues.items() if by.reaches("organiser", row["organisation_path"])]
    return _serialise(store.kiosks.list_at(own), by, context)


def list_own_kiosks(by: Identity, *, context: Context) -> list[KioskView]:
    """Return the paired kiosks that the caller added and may still revoke."""
    if not by.has("organiser"):
        return []
    added = context.store.kiosks.list_added_by(by.volunteer_id)
    venues = context.store.replicas.cases({kiosk["place_id"] for kiosk in added})
    own = [key for key, row in venues.items() if by.reaches("organiser", row["organisation_path"])]
    return _serialise([kiosk for kiosk in added if kiosk["place_id"] in own], by, context)


def revoke_kiosk(kiosk_id: str, by: Identity, *, context: Context) -> KioskView:
    """End a kiosk's token or pairing code for good. Raises NoSuchKiosk, OutOfScope."""
    _get_in_scope(kiosk_id, by, context)
    context.store.kiosks.revoke(kiosk_id, by.volunteer_id, context.clock())
    return _serialise([_get_in_scope(kiosk_id, by, context)], by, context)[0]


def pair_kiosk(pairing_code: str, address: str, *, context: Context) -> str:
    """Exchange a pairing code for the token, once. Raises PairingCodeWrong, TooManyWrongCodes.

    ``address`` is the client's network, by which wrong codes are counted.
    """
    kiosks = context.store.kiosks
    now = context.clock()
    key = context.settings.code_keys[0]
    kiosk = kiosks.get_by_pairing_hash(domain.hash_digits(key, pairing_code))
    if kiosk and now >= kiosk["created_at"] + domain.PAIRING_LIFETIME:
        kiosk = None
    # The token is random, except that a request with the same idempotency key gets the same one.
    token = domain.derive_token(key, kiosk["_id"] if kiosk else "", command_key.get())
    token_hash = domain.hash_token(token)
    if kiosk and kiosk.get("token_hash") == token_hash:  # a retry
        return token
    # The attempt counts towards the limit only if this block raises.
    with count_guess(id_from("pairing", address), context):
        if kiosk is None or not kiosks.pair(kiosk["_id"], token_hash, now):
            raise domain.PairingCodeWrong(field="pairing_code")
    return token


def authenticate_kiosk(token: str, *, context: Context) -> Device:
    """Return the token's kiosk. Raises KioskNotPaired, KioskPaused."""
    kiosk = context.store.kiosks.get_by_token_hash(domain.hash_token(token))
    if kiosk is None:
        raise domain.KioskNotPaired
    venue = context.store.replicas.case(kiosk["place_id"])
    if venue is None or venue["status"] != "open":
        raise domain.KioskPaused
    return Device(kiosk, venue["title"])


def _get_in_scope(kiosk_id: str, by: Identity, context: Context) -> Kiosk:
    kiosk = context.store.kiosks.get(kiosk_id)
    venue = context.store.replicas.case(kiosk["place_id"]) if kiosk else None
    if kiosk is None or venue is None:
        raise domain.NoSuchKiosk
    by.must_reach("organiser", venue["organisation_path"])
    return kiosk


def _serialise(kiosks: Sequence[Kiosk], by: Identity, context: Context) -> list[KioskView]:
    store = context.store
    now = context.clock()
    key = context.settings.code_keys[0]
    venues = store.replicas.cases({kiosk["place_id"] for kiosk in kiosks})
    staff = store.people.get_many(
        {person for row in kiosks for person in (row["created_by"], row.get("revoked_by", ""))}
    )
    names = {volunteer_id: person["name"] for volunteer_id, person in staff.items()}

    def serialise(kiosk: Kiosk) -> KioskView:
        venue = venues[kiosk["place_id"]]
        status = domain.get_status(kiosk, now, is_venue_open=venue["status"] == "open")
        shows_code = status == "waiting" and kiosk["created_by"] == by.volunteer_id
        return {
            "kiosk_id": kiosk["_id"],
            "name": kiosk["name"],
            "place_id": kiosk["place_id"],
            "venue": venue["title"],
            "status": status,
            "pairing_code": domain.derive_pairing_code(key, kiosk["_id"]) if shows_code else None,
            "pairing_expires_at": kiosk["created_at"] + domain.PAIRING_LIFETIME,
            "created_at": kiosk["created_at"],
            "created_by_name": names.get(kiosk["created_by"]),
            "paired_at": kiosk.get("paired_at"),
            "last_used_at": kiosk.get("last_used_at"),
            "revoked_at": kiosk.get("revoked_at"),
            "revoked_by_name": names.get(kiosk.get("revoked_by", "")),
        }

    return [serialise(kiosk) for kiosk in kiosks]
