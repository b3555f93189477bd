"""Find the certifying organisation (民发〔2015〕149号), set its signatories and re-encrypt keys."""

from collections.abc import Mapping, Sequence
from typing import Any

from services.hours.benefits.certificates.domain.certificate import Issuer
from services.hours.benefits.certificates.domain.refusals import (
    IssuerNotReplicated,
    IssuerUnprepared,
    SignatoryDeparted,
)
from services.hours.benefits.certificates.domain.signatories import Saving, link_staff
from services.hours.benefits.certificates.store.signatories import (
    find_signatories,
    ids_to_root,
    load_staff,
)
from services.hours.context import Context
from services.hours.core.replicas.domain import NoSuchOrganisation
from services.hours.oversight.organisation_transfers.domain import find_custodian
from services.hours.store import Store
from shared.replicas.records import OrganisationReplica
from shared.security.auth import Identity
from shared.storage.repeats import command_id_field, is_retry


class IssuerFinder:
    """Finds who certifies these volunteers' records, reading each organisation once."""

    def __init__(self, volunteer_ids: Sequence[str], store: Store) -> None:
        self._store = store
        self._transfers = store.custody.transfers(volunteer_ids)
        self._successors = store.custody.successors()
        self._by_custodian: dict[str, Issuer] = {}

    def find(self, organisation_id: str, volunteer_id: str) -> Issuer:
        """Return the issuer for an organisation's record, after any transfers and mergers.

        Raises IssuerNotReplicated, IssuerUnprepared and SignatoryDeparted.
        """
        key = find_custodian(organisation_id, self._transfers[volunteer_id], self._successors)
        if key not in self._by_custodian:
            organisation = find_certifier(key, store=self._store)
            self._by_custodian[key] = with_signatories(organisation, store=self._store)
        return self._by_custodian[key]


def find_certifier(custodian_id: str, *, store: Store) -> OrganisationReplica:
    """Return the custodian of a record or, if it has closed, its nearest active ancestor.

    Raises IssuerNotReplicated if the organisation has not been replicated yet.
    """
    recorder = store.replicas.organisation(custodian_id)
    if recorder is None:
        raise IssuerNotReplicated
    candidate_ids = ids_to_root(recorder["path"])
    organisations = store.certificates.names.organisations(candidate_ids)
    for candidate_id in candidate_ids:
        if candidate_id in organisations and organisations[candidate_id]["status"] == "active":
            return organisations[candidate_id]
    return recorder


def with_signatories(organisation: OrganisationReplica, *, store: Store) -> Issuer:
    """Return the issuer with its own signatories, or else those of its nearest ancestor.

    Raises IssuerUnprepared if none are set, and SignatoryDeparted.
    """
    signatories = find_signatories(organisation["path"], store)
    if signatories is None:
        raise IssuerUnprepared(name=organisation["name"])
    if signatories.outdated_fields:
        raise SignatoryDeparted(name=organisation["name"])
    profile = signatories.profile
    own = profile["_id"] == organisation["_id"]
    return Issuer(
        organisation["_id"],
        (own and profile["name"]) or organisation["name"],
        profile["responsible"],
        profile["handler"],
        profile["contact"],
    )


def set_signatories(
    organisation_id: str, profile: Mapping[str, Any], *, by: Identity, context: Context
) -> dict[str, Any]:
    """Replace {name, responsible, handler, contact}; descendants without their own inherit it.

    Raises NoSuchOrganisation, OutOfScope.
    """
    organisation = context.store.replicas.organisation(organisation_id)
    if organisation is None:
        raise NoSuchOrganisation
    by.must_reach("coordinator", organisation["path"])
    existing = context.store.certificates.issuers.nearest([organisation_id])
    if existing and is_retry(existing):
        return existing
    at = context.clock()
    staff = load_staff(organisation["path"], Saving(at, by=None), context.store)
    row = {
        "_id": organisation_id,
        **profile,
        "staff_ids": link_staff(profile, staff),
        "by": by.volunteer_id,
        "at": at,
        **command_id_field(),
    }
    context.store.certificates.issuers.put(organisation_id, row)
    return row


def renew_signing_keys(*, store: Store) -> int:
    """Re-encrypt signing keys and back-entry proofs with the newest master key.

    Return the number re-encrypted; 0 means that older master keys can be removed.

    Safe to rerun. Raises KeyMissing if a required master key is not configured.
    """
    return store.keys.reencrypt() + store.proofs.renew_keys()
