"""Find the organisation and signatories that certify a service record (民发〔2015〕149号)."""

from services.hours.domain.certificates.certificate import Issuer
from services.hours.domain.certificates.refusals import IssuerNotReplicated, IssuerUnprepared
from services.hours.store import Store
from shared.storage.mongo import Document


def find_issuer(organisation_id: str, volunteer_id: str, *, store: Store) -> Document:
    """Return the organisation that holds the record after any transfers and mergers.

    If it has closed, its nearest active ancestor certifies instead. Raises IssuerNotReplicated if
    the organisation has not been replicated yet.
    """
    custodian_id = store.custody.custodian(volunteer_id, organisation_id)
    recorder = store.copies.organisation(custodian_id)
    if recorder is None:
        raise IssuerNotReplicated
    candidate_ids = ids_to_root(recorder["path"])
    organisations = store.certificates.names.organisations(candidate_ids)
    for candidate_id in candidate_ids:
        if candidate_id in organisations and organisations[candidate_id]["status"] == "active":
            return organisations[candidate_id]
    return recorder


def with_signatories(organisation: Document, *, store: Store) -> Issuer:
    """Return the issuer with its own signatories, or else those of its nearest ancestor.

    Raises IssuerUnprepared if none are set.
    """
    profile = store.certificates.issuers.nearest(ids_to_root(organisation["path"]))
    if profile is None:
        raise IssuerUnprepared(name=organisation["name"])
    own = profile["_id"] == organisation["_id"]
    return Issuer(
        organisation["_id"],
        (own and profile["name"]) or organisation["name"],
        profile["responsible"],
        profile["handler"],
        profile["contact"],
    )


def ids_to_root(path: str) -> list[str]:
    """Return the ids in a path, nearest first: "/a/b/" gives b, a."""
    return path.strip("/").split("/")[::-1]
