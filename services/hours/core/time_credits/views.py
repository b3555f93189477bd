"""Read wallet balances and statements, and look up a gift's recipient for the sender to confirm.

A wallet holds time credits, counted in minutes. Its id names its owner, as in "volunteer:<id>" or
"team:<id>". A journal is one ledger transaction between wallets. "Order 685" is the Regulations on
Voluntary Service (志愿服务条例).
"""

from collections.abc import Collection, Mapping, Sequence
from datetime import date, tzinfo
from operator import itemgetter
from typing import Any, NamedTuple

from services.hours.context import Context
from services.hours.core.ledger.domain.journal_types import Journal
from services.hours.core.ledger.views import clean_records
from services.hours.core.replicas.domain import NoSuchOrganisation
from services.hours.core.time_credits.domain.explanations import (
    counterparty_wallets,
    explain,
    headline,
    wallet_change,
)
from services.hours.core.time_credits.domain.journals import (
    TimeCreditJournal,
    expired_wallet,
    pool_wallet,
    shop_wallet,
    team_wallet,
    volunteer_wallet,
)
from services.hours.core.time_credits.domain.refusals import (
    NoSuchReceiver,
    NoSuchTeam,
    NotAMember,
    ToOneself,
)
from services.hours.store import Store
from shared.people.text_cleaner import list_office_ids
from shared.refusal import NotYet
from shared.replicas.records import TeamReplica
from shared.security.auth import Identity
from shared.storage.mongo import Document

_SUMS = ("minutes", "earned", "received", "spent")

# "cap" is the automatic donation of the part of an earning that exceeds the wallet's limit.
_EARNING_KINDS = ("earn", "earn_reversal", "cap")

_MASK = "＊＊"


def read_wallet(volunteer_id: str, today: date, *, store: Store) -> dict[str, Any]:
    """Return a volunteer's wallet, the rules that apply to it and their teams' wallets.

    ``minutes`` = earned + received - spent, and is negative if spent earnings were reversed.
    ``frozen`` is the reason for a freeze, or None. ``cap_minutes`` is None if there is no cap.

    ``redeem_from`` is the total service, in minutes, needed before rewards can be redeemed.
    """
    # A volunteer who has not been replicated yet still sees her wallet, without any teams.
    person = store.replicas.person(volunteer_id) or {"organisation_path": "/", "team_ids": []}
    rules = store.rules.book().rules_for(person["organisation_path"], today)
    wallet = _serialise_wallet(store.wallets.find(volunteer_wallet(volunteer_id)))
    if reason := wallet["frozen"]:
        wallet["frozen"] = store.build_filter([reason], set(), today).for_participants(reason)
    return {
        "volunteer_id": volunteer_id,
        **wallet,
        "cap_minutes": rules.cap_minutes or None,
        "redeem_from": rules.redeem_from,
        "teams": _team_wallets(person["team_ids"], volunteer_id, today, store),
    }


def read_team_wallet(team_id: str, by: Identity, today: date, *, store: Store) -> dict[str, Any]:
    """Return a team's wallet, for its members and its organisation's coordinators.

    Raises NoSuchTeam, NotAMember.
    """
    return describe_team_wallet(must_reach_team(team_id, by, store=store), by, today, store=store)


def describe_team_wallet(
    team: TeamReplica, by: Identity, today: date, *, store: Store
) -> dict[str, Any]:
    """Return the wallet of a team that the caller may reach."""
    [shown] = _clean_teams([team], today, store)
    wallet = store.wallets.find(team_wallet(team["_id"]))
    return _serialise_team_wallet(shown, wallet, by.volunteer_id)


def _clean_teams(teams: Collection[TeamReplica], today: date, store: Store) -> list[TeamReplica]:
    """Hide protected names in the names of teams, which often have their founder's."""
    names = [team["name"] for team in teams]
    clean = store.build_filter(names, list_office_ids([*teams]), today).for_public
    return [{**team, "name": clean(team["name"])} for team in teams]


def must_reach_team(team_id: str, by: Identity, *, store: Store) -> TeamReplica:
    """Return the team if the caller is a member or coordinator. Raises NoSuchTeam, NotAMember."""
    team = store.replicas.team(team_id)
    if team is None:
        raise NoSuchTeam
    person = store.replicas.person(by.volunteer_id) or {"team_ids": []}
    if team_id not in person["team_ids"] and not by.reaches(
        "coordinator", team["organisation_path"]
    ):
        raise NotAMember
    return team


def organisation_wallets(organisation_id: str, by: Identity, *, store: Store) -> dict[str, Any]:
    """Return the minutes donated (pool), paid for rewards (shop) and expired.

    Raises NoSuchOrganisation, OutOfScope.
    """
    organisation = store.replicas.organisation(organisation_id)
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


def _team_wallets(
    team_ids: list[str], volunteer_id: str, today: date, store: Store
) -> list[dict[str, Any]]:
    teams = sorted(store.replicas.teams(team_ids).values(), key=itemgetter("name"))
    if not teams:
        return []
    teams = _clean_teams(teams, today, store)
    wallets = store.wallets.get_many([team_wallet(team["_id"]) for team in teams])
    return [
        _serialise_team_wallet(team, wallets.get(team_wallet(team["_id"]), {}), volunteer_id)
        for team in teams
    ]


def _serialise_team_wallet(
    team: TeamReplica, wallet: Document, volunteer_id: str
) -> dict[str, Any]:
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


def wallet_statement(
    wallet: str, cursor: str | None, limit: int, *, context: Context, language: str
) -> dict[str, Any]:
    """Return a page of the statement, newest first. Raises CursorInvalid."""
    page, next_cursor = context.store.time_credit_journals.statement(wallet, cursor, limit)
    lines = serialise_wallet_entries(page, wallet, context=context, language=language)
    return {"items": lines, "next_cursor": next_cursor}


def serialise_wallet_entries(
    journals: Sequence[TimeCreditJournal], wallet: str, *, context: Context, language: str
) -> list[dict[str, Any]]:
    """Serialise journals for the owner of ``wallet``; ``minutes`` is negative for a debit.

    Other volunteers are identified only by number (order 685, article 20).
    """
    # For earnings, ``refers`` names the journal in the hours ledger that records the service.
    services = context.store.journals.services(
        [
            journal["refers"]
            for journal in journals
            if journal["refers"] and journal["kind"] in _EARNING_KINDS
        ]
    )
    services = dict(zip(services, clean_records([*services.values()], context), strict=True))
    names = _owner_names(
        {name for journal in journals for name in counterparty_wallets(journal, wallet)},
        context.today,
        context.store,
    )
    entries = []
    for journal in journals:
        details = _explanation_details(journal, wallet, services, names, context.zone)
        entries.append(
            {
                "journal_id": journal["_id"],
                "kind": journal["kind"],
                "minutes": wallet_change(journal, wallet),
                "explanation": explain(journal, wallet, details, language),
                "headline": headline(journal, wallet, details, language),
                "served_on": details.get("day"),
                "reason": journal["reason"],
                "refers": journal["refers"],
                "at": journal["at"],
            }
        )
    return entries


def _explanation_details(
    journal: TimeCreditJournal,
    wallet: str,
    services: Mapping[str, Journal],
    names: Mapping[str, str],
    zone: tzinfo,
) -> dict[str, str]:
    """Return the placeholder values for a journal's description.

    ``services`` has hours entries by id, and ``names`` has owners' names by wallet id. Only
    imported hours have a ``source``, and that key selects the wording for imports.
    """
    details = {}
    service = services.get(journal["refers"] or "")
    if service and (source := service.get("source")):
        details["source"] = str(source)
    elif service:
        details["title"] = service["activity_title"]
        details["day"] = f"{service['check_in_at'].astimezone(zone):%Y-%m-%d}"
    counterparties = [
        names[name] for name in counterparty_wallets(journal, wallet) if name in names
    ]
    if counterparties:
        details["other"] = counterparties[0]
    return details


def _owner_names(wallets: set[str], today: date, store: Store) -> dict[str, str]:
    """Return the display name of each wallet's owner."""
    by_kind: dict[str, list[str]] = {}
    for wallet in wallets:
        kind, _, key = wallet.partition(":")
        by_kind.setdefault(kind, []).append(key)
    names: dict[str, str] = {}
    if people := by_kind.get("volunteer"):
        owners = store.replicas.people(people).values()
        names |= {f"volunteer:{owner['_id']}": owner["number"] for owner in owners}
    if teams := by_kind.get("team"):
        team_rows = _clean_teams(store.replicas.teams(teams).values(), today, store)
        names |= {f"team:{team['_id']}": team["name"] for team in team_rows}
    if pools := by_kind.get("pool"):
        offices = store.replicas.organisations(pools).values()
        names |= {f"pool:{office['_id']}": office["name"] for office in offices}
    return names


class Receiver(NamedTuple):
    """A recipient's display name and, for a volunteer, their number."""

    name: str
    number: str = ""


def receiver_by_number(number: str, by: Identity, *, store: Store) -> Receiver:
    """Return the volunteer with all but the first character of their name masked.

    That reveals a mistyped number without identifying anyone (order 685, article 20). Raises
    NoSuchReceiver, ToOneself.
    """
    volunteer = store.replicas.numbered(number)
    if volunteer is None or volunteer["status"] != "active":
        raise NoSuchReceiver(field="number")
    if volunteer["_id"] == by.volunteer_id:
        raise ToOneself(field="number")
    return Receiver(f"{volunteer['name'][:1]}{_MASK}", volunteer["number"])


def receiver_of_donation(
    team_id: str | None, by: Identity, today: date, *, store: Store
) -> Receiver:
    """Return the caller's team or organisation.

    Raises NotYet (the caller's data has not been replicated), NoSuchTeam, NotAMember.
    """
    person = store.replicas.person(by.volunteer_id)
    if person is None:
        raise NotYet
    if team_id is None:
        organisation = store.replicas.organisation(person["organisation_id"])
        if organisation is None:
            raise NotYet
        return Receiver(organisation["name"])
    team = store.replicas.team(team_id)
    if team is None or team["status"] != "active":
        raise NoSuchTeam(field="team_id")
    if team_id not in person["team_ids"]:
        raise NotAMember(field="team_id")
    [shown] = _clean_teams([team], today, store)
    return Receiver(shown["name"])
