"""Request and response schemas for certificates. Minutes are integers; dates are local."""

from marshmallow import Schema, fields, validate

from services.hours.http.schemas import ImportedHours
from shared.web.schemas import CursorArgs, Id, Input, Instant, Prose


class CertificateBody(Input):
    """A certificate request for an inclusive period of up to ten years. Omit ``activity_ids`` to
    include all activities. With imported hours, the period may be longer, and an import's id
    selects them.
    """

    first = fields.Date(required=True, data_key="from")
    last = fields.Date(required=True, data_key="to")
    language = fields.String(load_default="zh", validate=validate.OneOf(("zh", "en")))
    activity_ids = fields.List(
        Id(), load_default=None, allow_none=True, validate=validate.Length(min=1, max=500)
    )
    organisation_id = Id(load_default=None, allow_none=True)
    show_sex = fields.Boolean(load_default=True, truthy={True}, falsy={False})


class CertificatesArgs(CursorArgs):
    """Pagination of the caller's certificates."""


class CheckArgs(Input):
    """Verification parameters. ``c`` is the code printed on the certificate."""

    code = fields.String(required=True, data_key="c", validate=validate.Length(min=1, max=64))


class RevokeBody(Input):
    """The reason for revoking a certificate, shown to the volunteer."""

    reason = Prose(required=True, min=2, max=500)


class IssuerBody(Input):
    """An organisation's signatories (民发〔2015〕149号). ``name`` is the name on its official seal,
    if different.
    """

    name = Prose(load_default=None, allow_none=True, min=2, max=100)
    responsible = Prose(required=True, min=1, max=60)
    handler = Prose(required=True, min=1, max=60)
    contact = Prose(required=True, min=3, max=200)


class IssuerAnswer(Schema):
    """An organisation's saved signatories and contact details."""

    organisation_id = fields.String(attribute="_id")
    name = fields.String(allow_none=True)
    responsible = fields.String()
    handler = fields.String()
    contact = fields.String()
    by = fields.String()
    at = Instant()


class Signatories(Schema):
    """The issuer's name, responsible person, handling officer and contact, as printed."""

    name = fields.String()
    responsible = fields.String()
    handler = fields.String()
    contact = fields.String()


class CertificateAnswer(Schema):
    """A certificate summary. ``since`` is when it was superseded or revoked."""

    number = fields.String()
    state = fields.String(metadata={"description": "stands (valid), superseded or revoked"})
    since = Instant(allow_none=True)
    reason = fields.String(allow_none=True)
    code = fields.String()
    check_url = fields.String(
        metadata={"description": ("Anyone with this URL can view the certificate.")}
    )
    language = fields.String()
    first = fields.String(data_key="from", attribute="from")
    last = fields.String(data_key="to", attribute="to")
    issued_on = fields.String()
    at = Instant()
    issuer_id = fields.String()
    issuer = fields.Nested(Signatories())
    minutes = fields.Integer()
    back_minutes = fields.Integer(metadata={"description": "Minutes that are back-entries."})
    imported_minutes = fields.Integer(metadata={"description": "The imported part, if any."})
    left_out = fields.Integer(metadata={"description": "Entries omitted because of an objection."})
    key_id = fields.String()


class CertificatesMade(Schema):
    """The certificates issued, one per certifying organisation."""

    items = fields.List(fields.Nested(CertificateAnswer()))


class CertificatesAnswer(CertificatesMade):
    """A page of certificates."""

    next_cursor = fields.String(allow_none=True)


class Person(Schema):
    """The certificate's holder."""

    name = fields.String()
    sex = fields.String(allow_none=True)
    number = fields.String()


class Service(Schema):
    """A service entry. ``spans`` lists the credited intervals as [[start, end], …]."""

    date = fields.String()
    spans = fields.List(fields.List(Instant()))
    title = fields.String()
    role = fields.String()
    place = fields.String(allow_none=True)
    in_charge = fields.String(allow_none=True)
    unit = fields.String()
    minutes = fields.Integer()
    back_entry = fields.Boolean()
    in_notice = fields.Boolean(metadata={"description": "Still on public notice when issued."})


class PrintedFacts(Schema):
    """The details printed on a certificate, with no other personal data."""

    number = fields.String(attribute="_id")
    language = fields.String()
    first = fields.String(data_key="from", attribute="from")
    last = fields.String(data_key="to", attribute="to")
    issued_on = fields.String()
    person = fields.Nested(Person())
    issuer = fields.Nested(Signatories())
    services = fields.List(fields.Nested(Service()))
    minutes = fields.Integer()
    back_minutes = fields.Integer()
    imported_minutes = fields.Integer(metadata={"description": "The imported part, if any."})
    imported = fields.List(fields.Nested(ImportedHours()))
    left_out = fields.Integer()
    key_id = fields.String()


class CheckAnswer(Schema):
    """The result of verifying a certificate."""

    state = fields.String(
        metadata={"description": ("stands (valid), superseded, revoked or unknown")}
    )
    since = Instant(allow_none=True)
    certificate = fields.Nested(PrintedFacts(), allow_none=True)


class KeyAnswer(Schema):
    """An organisation's public signing key."""

    key_id = fields.String()
    organisation_id = fields.String()
    name = fields.String(allow_none=True)
    pem = fields.String(metadata={"description": "The public key, for offline verification."})
