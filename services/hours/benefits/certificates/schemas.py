"""The input that both the pages and the API accept."""

from marshmallow import fields, validate

from shared.web.schemas import Id, Input, Prose

FINGERPRINT = {
    "description": "A preview's fingerprint. If the certificates would differ, none is issued."
}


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
    fingerprint = Id(load_default=None, metadata=FINGERPRINT)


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
