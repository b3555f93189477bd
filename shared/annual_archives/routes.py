"""The API of one service's archive packages."""

from flask import Response
from flask_smorest import Blueprint

from shared.annual_archives.schemas import ArchivePackage, ArchivePackages, NewArchive
from shared.annual_archives.service import ArchiveRequest, Archives
from shared.annual_archives.web import PDF, ZIP, form_response, package_response
from shared.json_types import JsonDict
from shared.storage.archives import Package
from shared.storage.paging import CursorPage
from shared.web import allow, current, sends
from shared.web.schemas import CursorArgs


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
    @sends(routes, ZIP)
    def download_archive(archive_id: str) -> Response:
        """Download a package as a zipped BagIt bag. This is logged."""
        return package_response(archives, archives.get(archive_id, current()))

    @routes.get("/<string:archive_id>/transfer-form.pdf")
    @allow("coordinator")
    @sends(routes, PDF)
    def download_transfer_form(archive_id: str) -> Response:
        """Download the transfer form, which holds the package's digest."""
        return form_response(archives, archives.get(archive_id, current()))

    return routes
