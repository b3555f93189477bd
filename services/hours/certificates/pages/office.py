"""The office page that lists and revokes certificates, and sets their signatories."""

from typing import Any

from flask import Response, request

from services.hours.certificates.operations.issuers import set_signatories
from services.hours.certificates.operations.revocation import revoke_certificate
from services.hours.certificates.schemas import IssuerBody, RevokeBody
from services.hours.certificates.views.issued import list_issued
from services.hours.page_components.pages.display import cursor
from services.hours.page_components.pages.office import OfficeContext
from shared.pages import EditForm, Form, Pages, done, show, t
from shared.people.shared_names import is_left_off
from shared.replicas.branches import branch_id_of
from shared.replicas.site import load_site
from shared.web import allow, current
from shared.web.revisions import lock_for_edit
from shared.web.schemas import Id, Text

OFFICE_HREF = "/office/hours/certificates"
# The issuer's printed name, its two signatories (the person responsible and the person handling)
# and its contact details.
_FIELDS = ("name", "responsible", "handler", "contact")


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
        issuer, inherited_from = _load_signatories(organisation_id, context)
        # If none are set here or above, suggest the caller and the site's contact in the form.
        if needs_signatories := not issuer["responsible"]:
            caller = context.store.copies.person(current().volunteer_id) or {}
            path = (context.store.copies.organisation(organisation_id) or {}).get("path", "")
            contact = load_site(context.store.database, branch_id_of(path)).contact
            handler = caller.get("name") or current().name
            if caller and is_left_off(caller, context.store.left_off_names.ids()):
                handler = ""  # every certificate prints it
            issuer |= {"handler": handler, "contact": contact}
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
            inherited=inherited_from,
            needs_signatories=needs_signatories,
            where=organisation_id,
            status=max(form.status for form in forms.values()),
        )

    return routes


def _load_signatories(
    organisation_id: str, context: OfficeContext
) -> tuple[dict[str, Any], str | None]:
    """Return the signatories and the name of the ancestor they are inherited from, if any.

    Raises OutOfScope.
    """
    organisation = context.store.copies.organisation(organisation_id)
    if organisation is None:
        return dict.fromkeys(_FIELDS, ""), None
    current().must_reach("coordinator", organisation["path"])
    ids = [part for part in reversed(organisation["path"].split("/")) if part]
    row = context.store.certificates.issuers.nearest(ids) or {}
    values = {name: row.get(name) or "" for name in _FIELDS}
    if not row or row["_id"] == organisation_id:
        return values, None
    ancestor = context.store.copies.organisation(row["_id"]) or {}
    return values, str(ancestor.get("name", ""))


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
