"""Office page to set an organisation's certificate signatories and to revoke certificates."""

from typing import Any

from flask import Response, request

from services.hours.http.certificate_schemas import IssuerBody, RevokeBody
from services.hours.operations.certificates.revoke_certificate import revoke_certificate
from services.hours.operations.certificates.set_signatories import set_signatories
from services.hours.pages.office.common import OfficeContext
from shared.pages import EditForm, Form, Pages, done, show, t
from shared.web import allow, current
from shared.web.revisions import lock_for_edit
from shared.web.schemas import Id, Text

HREF = "/office/hours/certificates"
_FIELDS = ("name", "responsible", "handler", "contact")


class SignatoryForm(IssuerBody):
    """The signatories and contact printed on an organisation's certificates."""

    organisation_id = Id(required=True)


class RevocationForm(RevokeBody):
    """The certificate to revoke and the reason."""

    number = Text(required=True, max=40)


def pages(context: OfficeContext) -> Pages:
    """Build the page with the signatory and revocation forms."""
    routes = Pages("office_papers", __name__, url_prefix=HREF)

    @routes.route("", methods=["GET", "POST"])
    @allow("coordinator")
    def manage_certificates() -> Response:
        """Show and process the signatory and revocation forms."""
        requested_id = request.args.get("organisation_id")
        units, organisation_id = context.select_organisation(current(), "coordinator", requested_id)
        lock_for_edit(organisation_id)
        issuer, inherited_from = _load_signatories(organisation_id, context)
        forms = {
            "issuer": EditForm({**issuer, "organisation_id": organisation_id}, name="issuer"),
            "revoke": Form({"number": request.args.get("number", "")[:40]}, name="revoke"),
        }
        if _submit_forms(forms, context):
            return done(f"{HREF}?organisation_id={organisation_id}", "已保存。", "Saved.")
        return show(
            "hours/office/certificates.html",
            title=t("服务证明", "Certificates"),
            forms=forms,
            units=units,
            inherited=inherited_from,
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
    issuer, revoke = forms["issuer"], forms["revoke"]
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
