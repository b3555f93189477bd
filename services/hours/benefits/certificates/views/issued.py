"""List and search the certificates that a coordinator's organisations have issued."""

from collections.abc import Sequence
from typing import NamedTuple

from services.hours.benefits.certificates.domain.certificate import (
    Certificate,
    certificate_state,
    parse_number,
)
from services.hours.benefits.certificates.domain.lines import stated_period
from services.hours.context import Context
from shared.people.directory import Directory
from shared.refusal import Invalid
from shared.security.auth import Identity
from shared.storage import paging
from shared.storage.mongo import Document

_PAGE_SIZE = 20


class IssuedRow(NamedTuple):
    """A certificate without its verification code, which only its holder passes on."""

    number: str
    volunteer_id: str
    holder: str | None
    served: list[str]
    issued_on: str
    minutes: int
    issuer: str
    state: str
    reason: str | None
    can_open_holder: bool
    can_revoke: bool


def list_issued(
    organisation_id: str, term: str, cursor: str | None, *, by: Identity, context: Context
) -> paging.CursorPage[IssuedRow]:
    """Return a page of the certificates of an organisation and those below it, newest first.

    A ``term``, which is a certificate's number or names its holder, is searched for in all the
    caller's organisations. Raises CursorInvalid.
    """
    replicas = context.store.replicas
    paths = by.paths("coordinator")
    if not term and (organisation := replicas.organisation(organisation_id)):
        by.must_reach("coordinator", organisation["path"])
        paths = [organisation["path"]]
    page, next_cursor = context.store.certificates.issued.list_for_issuers(
        [row["_id"] for row in replicas.within(paths)],
        (parse_number(term), _find_holders(term, paths, context)) if term else None,
        cursor,
        _PAGE_SIZE,
    )
    holders = replicas.people({row["volunteer_id"] for row in page})
    return {
        "items": [_issued_row(row, holders.get(row["volunteer_id"]), by) for row in page],
        "next_cursor": next_cursor,
    }


def _find_holders(term: str, paths: Sequence[str], context: Context) -> list[str]:
    people = context.store.replicas.kept["people"].rows
    directory = Directory(people, paths, context.today, include_former=True)
    try:
        match = directory.match_text(term, "number")
        holders = [match.person] if match.person else list(match.candidates)
    except Invalid:  # the text names no person
        holders = []
    return [holder["_id"] for holder in holders]


def _issued_row(certificate: Certificate, holder: Document | None, by: Identity) -> IssuedRow:
    revoked = certificate["revoked"]
    return IssuedRow(
        number=certificate["_id"],
        volunteer_id=certificate["volunteer_id"],
        holder=holder["name"] if holder else None,
        served=stated_period(certificate),
        issued_on=certificate["issued_on"],
        minutes=certificate["minutes"],
        issuer=certificate["issuer"]["name"],
        state=certificate_state(certificate, None),
        reason=revoked["reason"] if revoked else None,
        can_open_holder=bool(holder and by.reaches("coordinator", holder["organisation_path"])),
        # Also the caller's own: revoking it checks whether she may decide alone.
        can_revoke=not revoked,
    )
