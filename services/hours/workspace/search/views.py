"""Find a certificate by its number."""

from services.hours.benefits.certificates.domain.certificate import parse_number
from services.hours.context import Context
from shared.office.search import Group, Query, hit
from shared.pages import t
from shared.pages.words import on_day
from shared.security.auth import Identity


def find(query: Query, user: Identity, *, context: Context) -> list[Group]:
    """Return the certificate with this number if the user coordinates its holder."""
    number = parse_number(query.word) if query.includes("certificates") else None
    certificate = context.store.certificates.issued.find(number) if number else None
    holder = context.store.replicas.person(certificate["volunteer_id"]) if certificate else None
    if not (certificate and holder and user.reaches("coordinator", holder["organisation_path"])):
        return []
    match = hit(
        certificate["_id"],
        f"/office/hours/certificates?number={number}",
        certificate["person"]["name"],
        on_day(certificate["issued_on"]),
        status=t("已撤销", "Revoked") if certificate.get("revoked") else "",
        is_exact=True,
    )
    return query.group("certificates", [match])
