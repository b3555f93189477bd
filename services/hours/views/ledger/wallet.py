"""Read the time-credit balances of volunteers, teams and organisations.

Time credits (``currency`` in code) are spendable minutes earned by volunteering.
"""

from datetime import date
from operator import itemgetter
from typing import Any

from services.hours.domain.ledger.currency import (
    expired_wallet,
    pool_wallet,
    shop_wallet,
    team_wallet,
    volunteer_wallet,
)
from services.hours.domain.ledger.refusals import NoSuchTeam, NotAMember
from services.hours.domain.refusals import NoSuchOrganisation
from services.hours.store import Store
from shared.auth import Identity
from shared.storage.mongo import Document

_SUMS = ("minutes", "earned", "received", "spent")


def read_wallet(volunteer_id: str, today: date, *, store: Store) -> dict[str, Any]:
    """Return a volunteer's wallet, the rules that apply to it and their teams' wallets.

    ``minutes`` = earned + received - spent, and is negative if spent earnings were reversed.
    ``frozen`` is the reason for a freeze, or None. ``cap_minutes`` is None if there is no cap.
    """
    person = store.copies.person(volunteer_id) or {"organisation_path": "/", "team_ids": []}
    rules = store.rules.book().rules_for(person["organisation_path"], today)
    return {
        "volunteer_id": volunteer_id,
        **_serialise_wallet(store.wallets.find(volunteer_wallet(volunteer_id))),
        "cap_minutes": rules.cap_minutes or None,
        "redeem_from": rules.redeem_from,
        "teams": _team_wallets(person["team_ids"], volunteer_id, store),
    }


def read_team_wallet(team_id: str, by: Identity, *, store: Store) -> dict[str, Any]:
    """Return a team's wallet, for its members and its organisation's coordinators.

    Raises NoSuchTeam, NotAMember.
    """
    team = must_reach_team(team_id, by, store=store)
    return _serialise_team_wallet(team, store.wallets.find(team_wallet(team_id)), by.volunteer_id)


def must_reach_team(team_id: str, by: Identity, *, store: Store) -> Document:
    """Return the team if the caller is a member or coordinator. Raises NoSuchTeam, NotAMember."""
    team = store.copies.team(team_id)
    if team is None:
        raise NoSuchTeam
    person = store.copies.person(by.volunteer_id) or {"team_ids": []}
    if team_id not in person["team_ids"] and not by.reaches(
        "coordinator", team["organisation_path"]
    ):
        raise NotAMember
    return team


def organisation_wallets(organisation_id: str, by: Identity, *, store: Store) -> dict[str, Any]:
    """Return the minutes donated (pool), paid for rewards (shop) and expired.

    Raises NoSuchOrganisation, OutOfScope.
    """
    organisation = store.copies.organisation(organisation_id)
    if organisation is None:
        raise NoSuchOrganisation
    by.must_reach("organiser", organisation["path"])
    names = {
        "pool": pool_wallet(organisation_id),
        "shop": shop_wallet(organisation_id),
        "expired": expired_wallet(organisation_id),
    }
    wallets = store.wallets.get_many(names.values())
    balances = {key: wallets.get(name, {}).get("minutes", 0) for key, name in names.items()}
    return {"organisation_id": organisation_id, **balances}


def _team_wallets(team_ids: list[str], volunteer_id: str, store: Store) -> list[dict[str, Any]]:
    teams = sorted(store.copies.teams(team_ids).values(), key=itemgetter("name"))
    wallets = store.wallets.get_many([team_wallet(team["_id"]) for team in teams]) if teams else {}
    return [
        _serialise_team_wallet(team, wallets.get(team_wallet(team["_id"]), {}), volunteer_id)
        for team in teams
    ]


def _serialise_team_wallet(team: Document, wallet: Document, volunteer_id: str) -> dict[str, Any]:
    return {
        "team_id": team["_id"],
        "name": team["name"],
        "leads": volunteer_id in team["leader_ids"],
        **_serialise_wallet(wallet),
    }


def _serialise_wallet(wallet: Document) -> dict[str, Any]:
    frozen = wallet.get("frozen")
    return {
        **{name: wallet.get(name, 0) for name in _SUMS},
        "frozen": frozen and frozen["reason"],
    }
