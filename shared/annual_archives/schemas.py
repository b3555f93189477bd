"""The requests and responses of a service's archive packages."""

import re
import unicodedata
from typing import Any, get_args

from marshmallow import Schema, fields, validate

from shared.annual_archives.items import RETENTION_CLASSES, SERIES
from shared.refusal import Invalid
from shared.storage.archives import State
from shared.web.schemas import DutyListing, Id, Input, Instant, Text, WholeNumber, YesNo


class FondsUnreadable(Invalid):
    zh = "全宗号由档案馆给定，为1至10位字母或数字，如J001。没有的请留空。"
    en = (
        "Enter the fonds number that your archive gave you: 1 to 10 letters or digits, like J001. "
        "Leave it empty if you have none."
    )


class Fonds(Text):
    def _deserialize(self, value: Any, attr: Any, data: Any, **kwargs: Any) -> str:
        text = unicodedata.normalize("NFKC", super()._deserialize(value, attr, data, **kwargs))
        if not re.fullmatch(r"[A-Za-z0-9]{0,10}", text):
            raise FondsUnreadable(field="fonds")
        return text.upper()


_RetentionSchedule = Input.from_dict(
    {name: fields.String(validate=validate.OneOf([*RETENTION_CLASSES])) for name in SERIES},
    name="RetentionSchedule",
)


class NewArchive(Input):
    """A year to archive. ``retention`` applies to items that have no file number yet."""

    organisation_id = Id(required=True)
    year = WholeNumber(required=True, min=2000, max=2099, unit="年|年度")
    fonds = Fonds(load_default="", min=0, metadata={"description": "Empty if it has none."})
    correct_fonds = YesNo(load_default=False)
    retention = fields.Nested(_RetentionSchedule, load_default=dict)
    duties = DutyListing()


class ArchiveNotice(Schema):
    zh = fields.String(required=True)
    en = fields.String(required=True)


class ArchiveDownload(Schema):
    by = fields.String(required=True)
    at = Instant(required=True)


class ArchivePackage(Schema):
    """A package. ``digest`` is the SHA-256 of its tag manifest; ``notices`` say what it lacks."""

    archive_id = fields.String(required=True, attribute="_id")
    kind = fields.String(required=True)
    organisation_id = fields.String(required=True)
    year = fields.Integer(required=True)
    fonds = fields.String(required=True)
    retention = fields.Dict(keys=fields.String(), values=fields.String(), required=True)
    duties = fields.String(required=True, dump_default="daily")
    state = fields.String(required=True, validate=validate.OneOf(get_args(State)))
    done = fields.Integer(required=True)
    total = fields.Integer(required=True)
    size = fields.Integer(required=True)
    digest = fields.String(required=True, allow_none=True)
    notices = fields.List(fields.Nested(ArchiveNotice()), required=True)
    by = fields.String(required=True)
    at = Instant(required=True)
    expires_at = Instant(required=True, allow_none=True)
    downloads = fields.List(fields.Nested(ArchiveDownload()), required=True)


class ArchivePackages(Schema):
    items = fields.List(fields.Nested(ArchivePackage()), required=True)
    next_cursor = fields.String(required=True, allow_none=True)
