"""The API of one service's archive packages."""

import re
import unicodedata
from typing import Any, get_args

from flask import Response
from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from shared.annual_archives.bag import bag_name
from shared.annual_archives.items import KIND_NAMES, RETENTION_CLASSES, SERIES
from shared.annual_archives.service import ArchiveRequest, Archives
from shared.json_types import JsonDict
from shared.refusal import Invalid
from shared.storage.archives import Package, State
from shared.storage.paging import CursorPage
from shared.web import allow, current, sends
from shared.web.files import FileName, serve_file
from shared.web.schemas import CursorArgs, Id, Input, Instant, Text, WholeNumber, YesNo

_ZIP = "application/zip"
_PDF = "application/pdf"


class FondsUnreadable(Invalid):
    zh = "全宗号由档案馆给定，为1至10位字母或数字，如J001。"
    en = "Enter the fonds number that your archive gave you: 1 to 10 letters or digits, like J001."


class Fonds(Text):
    def _deserialize(self, value: Any, attr: Any, data: Any, **kwargs: Any) -> str:
        text = unicodedata.normalize("NFKC", super()._deserialize(value, attr, data, **kwargs))
        if not re.fullmatch(r"[A-Za-z0-9]{1,10}", text):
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
    fonds = Fonds(required=True)
    correct_fonds = YesNo(load_default=False)
    retention = fields.Nested(_RetentionSchedule, load_default=dict)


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


def package_response(archives: Archives, package: Package) -> Response:
    name = FileName(f"{_title_of(package)}档案包", f"{bag_name(package)}.zip")
    response = serve_file(archives.stream(package, current()), _ZIP, name)
    response.headers["X-Accel-Buffering"] = "no"  # or nginx would copy gigabytes to its disk
    return response


def form_response(archives: Archives, package: Package) -> Response:
    name = FileName(
        f"{_title_of(package)}电子档案移交与接收登记表", f"{bag_name(package)}-transfer-form.pdf"
    )
    return serve_file(archives.transfer_form(package), _PDF, name)


def _title_of(package: Package) -> str:
    return f"{package['organisation']}{package['year']}年度{KIND_NAMES[package['kind']]}"


def blueprint(archives: Archives, prefix: str) -> Blueprint:
    routes = Blueprint("archives", __name__, url_prefix=prefix)

    @routes.get("")
    @allow("coordinator")
    @routes.arguments(CursorArgs(), location="query")
    @routes.response(200, ArchivePackages())
    def list_archives(args: JsonDict) -> CursorPage[Package]:
        """List archive packages, newest first."""
        return archives.page(current(), args["cursor"], args["limit"])

    @routes.post("")
    @allow("coordinator")
    @routes.arguments(NewArchive())
    @routes.response(202, ArchivePackage())
    def create_archive(body: ArchiveRequest) -> Package:
        """Start archiving a year of an organisation and those below it."""
        return archives.create(body, current())

    @routes.get("/<string:archive_id>")
    @allow("coordinator")
    @routes.response(200, ArchivePackage())
    def get_archive(archive_id: str) -> Package:
        """Get a package's state and progress."""
        return archives.get(archive_id, current())

    @routes.delete("/<string:archive_id>")
    @allow("coordinator")
    @routes.response(204)
    def delete_archive(archive_id: str) -> None:
        """Cancel a build or delete the stored package. File numbers and the transfer form stay."""
        archives.delete(archive_id, current())

    @routes.get("/<string:archive_id>/package.zip")
    @allow("coordinator")
    @sends(routes, _ZIP)
    def download_archive(archive_id: str) -> Response:
        """Download a package as a zipped BagIt bag. This is logged."""
        return package_response(archives, archives.get(archive_id, current()))

    @routes.get("/<string:archive_id>/transfer-form.pdf")
    @allow("coordinator")
    @sends(routes, _PDF)
    def download_transfer_form(archive_id: str) -> Response:
        """Download the transfer form, which holds the package's digest."""
        return form_response(archives, archives.get(archive_id, current()))

    return routes
