"""The office page that lists and revokes certificates, and sets their signatories."""

from typing import Any

from flask import Response, request

from services.hours.benefits.certificates.domain.signatories import FIELDS, Saving
from services.hours.benefits.certificates.operations.issuers import set_signatories
from services.hours.benefits.certificates.operations.revocation import revoke_certificate
from services.hours.benefits.certificates.schemas import IssuerBody, RevokeBody
from services.hours.benefits.certificates.store.signatories import (
    Signatories,
    find_signatories,
    load_staff,
)
from services.hours.benefits.certificates.views.issued import list_issued
from services.hours.core.page_components.pages.display import cursor
from services.hours.core.page_components.pages.office import OfficeContext
from shared.pages import EditForm, Form, Pages, done, show, t
from shared.parsing.personal_numbers import has_mobile_number
from shared.people.mentions import is_mentioned
from shared.people.shared_names import is_left_off
from shared.replicas.branches import branch_id_of
from shared.replicas.site import load_site
from shared.web import allow, current
from shared.web.revisions import lock_for_edit
from shared.web.schemas import Id, Text

OFFICE_HREF = "/office/hours/certificates"
# The issuer's printed name, its two signatories (the person responsible and the person handling)
# and its contact details.
_FIELDS = ("name", *FIELDS)


class SignatoryForm(IssuerBody):
    """The signatories and contact printed on an organisation's certificates."""

    organisation_id = Id(required=True)


class RevocationForm(RevokeBody):
    """The certificate to revoke and the reason."""

    number = Text(required=True, max=40)


def office_pages(context: OfficeContext) -> Pages:
    """Build the page that finds and revokes certificates and sets the signatories."""
    routes = Pages("office_papers", __name__, url_prefix=OFFICE_HREF)

    @routes.route("", methods=["GET", "POST"])
    @allow("coordinator")
    def manage_certificates() -> Response:
        """List the issued certificates. A refused revocation lists only its own."""
        requested_id = request.args.get("organisation_id")
        units, organisation_id = context.select_organisation(current(), "coordinator", requested_id)
        lock_for_edit(organisation_id)
        signatories = _load_signatories(organisation_id, context)
        issuer = _fill_form(signatories, organisation_id, context)
        has_departed = bool(signatories and signatories.outdated_fields)
        forms = {
            "issuer": EditForm({**issuer, "organisation_id": organisation_id}, name="issuer"),
            "revoke": Form(name="revoke"),
        }
        term = request.values.get("number", "").strip()[:40]
        if _submit_forms(forms, context):
            if forms["revoke"].sent:
                revoked = f"{OFFICE_HREF}?number={forms['revoke'].result['_id']}"
                return done(revoked, "证明已撤销。", "Certificate revoked.")
            return done(
                f"{OFFICE_HREF}?organisation_id={organisation_id}", "签发人已保存。", "Saved."
            )
        return show(
            "certificates/office.html",
            title=t("服务证明", "Certificates"),
            forms=forms,
            filters=Form({"number": term, "organisation_id": organisation_id}, name="filters"),
            units=units,
            organisation=dict(units).get(organisation_id, "").strip(),
            **list_issued(organisation_id, term, cursor(), by=current(), context=context),
            inherited=_name_ancestor(signatories, organisation_id, context),
            needs_signatories=signatories is None or has_departed,
            has_departed=has_departed,
            is_from_departed=bool(signatories and signatories.is_from_departed),
            where=organisation_id,
            status=max(form.status for form in forms.values()),
        )

    return routes


def _load_signatories(organisation_id: str, context: OfficeContext) -> Signatories | None:
    """Return the organisation's own or inherited signatories. Raises OutOfScope."""
    organisation = context.store.replicas.organisation(organisation_id)
    if organisation is None:
        return None
    current().must_reach("coordinator", organisation["path"])
    return find_signatories(organisation["path"], context.store)


def _name_ancestor(
    signatories: Signatories | None, organisation_id: str, context: OfficeContext
) -> str | None:
    """Return the name of the organisation from which the signatories are inherited, if any."""
    if signatories is None or signatories.profile["_id"] == organisation_id:
        return None
    ancestor = context.store.replicas.organisation(signatories.profile["_id"]) or {}
    return str(ancestor.get("name", ""))


def _fill_form(
    signatories: Signatories | None, organisation_id: str, context: OfficeContext
) -> dict[str, str]:
    """Return the saved values, with a suggestion or a blank for each that is missing or has left.

    The suggestions are the caller as the issuing officer, and the site's contact details.
    """
    saved = signatories.profile if signatories else {}
    values = {name: saved.get(name) or "" for name in _FIELDS}
    missing = signatories.outdated_fields if signatories else FIELDS
    if not missing:
        return values
    store = context.store
    caller = store.replicas.person(current().volunteer_id) or {}
    handler = caller.get("name") or current().name
    if caller and is_left_off(caller, store.left_off_names.ids()):
        handler = ""  # every certificate prints it
    path = (store.replicas.organisation(organisation_id) or {}).get("path", "")
    contact = load_site(store.database, branch_id_of(path)).contact
    former_staff = load_staff(path, Saving(at=None, by=None), store).departed
    if any(is_mentioned(contact, person) for person in former_staff):
        contact = ""
    elif signatories and has_mobile_number(contact):
        contact = ""  # it may be a number that the departed signatory's profile no longer has
    suggestions = {"responsible": "", "handler": handler, "contact": contact}
    return values | {name: suggestions[name] for name in missing}


def _submit_forms(forms: dict[str, Form], context: OfficeContext) -> bool:
    issuer = forms["issuer"]
    revoke = forms["revoke"]
    kwargs: dict[str, Any] = {"by": current(), "context": context}

    def save_signatories() -> Any:
        body = issuer.load(SignatoryForm())
        return set_signatories(body.pop("organisation_id"), body, **kwargs)

    def apply_revocation() -> Any:
        body = revoke.load(RevocationForm())
        return revoke_certificate(body["number"], body["reason"], **kwargs)

    if issuer.sent:
        return issuer.attempt(save_signatories)
    return revoke.sent and revoke.attempt(apply_revocation)
