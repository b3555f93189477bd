"""Read an organisation's effective rules, their history and the changes awaiting confirmation."""

from datetime import date
from typing import Any

from services.hours.context import Context
from services.hours.core.access.views import COORDINATOR
from services.hours.core.replicas.views import with_organisations, with_people
from services.hours.core.rules.domain.book import NO_END_DATE, RULE_NAMES, Row
from services.hours.core.rules.domain.refusals import NoSuchRule
from services.hours.store import Store
from shared.replicas.identity_rule import RULE_ID
from shared.security.auth import Identity
from shared.sole_decisions.waivers import is_alone
from shared.storage.mongo import Document


def rules_in_force(organisation_id: str, day: date, *, store: Store) -> dict[str, Any]:
    """Return {organisation_id, date, version, items: [{key, value, source}]}.

    ``source`` is the organisation that set the value and since when, or None for a default. Raises
    NoSuchOrganisation.
    """
    organisation = store.replicas.known_organisation(organisation_id)
    path = organisation["path"]
    book = store.rules.book()
    names: dict[str, str | None] = {organisation_id: organisation["name"]}

    def source(row: Row) -> dict[str, Any]:
        owner = row.organisation_id
        if owner not in names:
            names[owner] = (store.replicas.organisation(owner) or {}).get("name")
        return {
            "organisation_id": owner,
            "name": names[owner],
            "inherited": owner != organisation_id,
            "since": row.first,
            "until": None if row.last == NO_END_DATE else row.last,
            "row_id": row.row_id,
        }

    items = []
    for key in RULE_NAMES:
        value, row = book.origin(key, path, day)
        items.append({"key": key, "value": value, "source": row and source(row)})
    version = book.rules_for(path, day).version
    return {"organisation_id": organisation_id, "date": day, "version": version, "items": items}


def rules_history(
    organisation_id: str, cursor: str | None, limit: int, *, by: Identity, store: Store
) -> dict[str, Any]:
    """Return a page of the organisation's rule changes, latest start date first.

    Raises NoSuchOrganisation, OutOfScope, CursorInvalid.
    """
    organisation = store.replicas.known_organisation(organisation_id)
    by.must_reach("coordinator", organisation["path"])
    page, next_cursor = store.rules.history(organisation_id, cursor, limit)
    return {"items": page, "next_cursor": next_cursor}


def rules_to_confirm(by: Identity, *, context: Context) -> list[Document]:
    """Return the rule changes that the caller can confirm, earliest start first."""
    store = context.store
    rows = store.rules.unconfirmed(by.paths(COORDINATOR), context.today.isoformat())
    offered = [
        row
        for row in rows
        if row["by"] != by.volunteer_id or is_alone(by, row["path"], context, for_others=True)
    ]
    return with_organisations(
        with_people(offered, "by", store=store), "organisation_id", store=store
    )


def read_rule_change(key: str, *, by: Identity, store: Store) -> Document:
    """Return a rule change with names. Raises NoSuchRule, OutOfScope."""
    row = store.rules.find(key)
    if row is None:
        raise NoSuchRule
    organisation = store.replicas.organisation(row["organisation_id"]) or row
    by.must_reach(COORDINATOR, organisation["path"])
    actors = [{"by": (row.get(name) or {}).get("by")} for name in ("confirmed", "taken_back")]
    people = with_people([{"by": row["by"]}, *actors], "by", store=store)[0]["people"]
    return {**with_organisations([row], "organisation_id", store=store)[0], "people": people}


def find_undecided_upgrade(by: Identity, *, context: Context) -> str | None:
    """Return the caller's top organisation, if it has yet to decide on requiring an ID first.

    An office for which a migration turned ``identity_required`` on is asked once whether to keep
    it.
    """
    rules = context.store.rules
    today = context.today.isoformat()
    # A top organisation's path is "/<id>/".
    tops = (path for path in by.paths(COORDINATOR) if path.count("/") == 2)
    for path in tops:
        if rules.book().defaults.identity_required and rules.is_upgrade_undecided(
            RULE_ID, path, today
        ):
            return path.strip("/")
    return None
