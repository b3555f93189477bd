"""Requests for a data download or an erasure, and the form of the replies."""

from marshmallow import fields

from shared.contracts.envelope import Contract, integer, text


class DataRequest(Contract):
    """A request about one person's data, to which every other service replies once."""

    request_id = text()
    volunteer_id = text()
    record_ids = fields.List(
        fields.String(),
        required=True,
        metadata={"description": "The volunteer_id and those of duplicates merged into it."},
    )


class DownloadRequested(DataRequest):
    """A volunteer requested a copy of their data."""

    type = "volunteers.download_requested"
    public_key = text(metadata={"description": "Curve25519, base64; encrypts the replies."})


class ErasureRequested(DataRequest):
    """An account was deleted, and its personal data must be erased."""

    type = "volunteers.erasure_requested"
    revision = integer()
    contacts = fields.List(
        fields.String(),
        required=True,
        metadata={"description": "Phone and email to remove from free text. Erased last."},
    )
    names = fields.List(
        fields.String(),
        metadata={"description": "Names to remove from the reports of imports. Erased last."},
    )
    public_key = fields.String(
        metadata={"description": "Curve25519, base64; encrypts the nicknames in a reply."}
    )
    own_records_only = fields.Boolean(
        required=True,
        metadata={"description": "The contacts are unverified: leave other people's text alone."},
    )


class DataReply(Contract):
    """One service's reply to a data request."""

    request_id = text()
    content = fields.String(
        metadata={
            "description": "Encrypted, base64: the data of a download, or the nicknames to erase."
        }
    )
    retained = fields.Integer(
        strict=True, metadata={"description": "Erasure: the service record entries that stay."}
    )
