"""The activities service's part of the Annual archives page, which the registers service shows."""

from typing import cast

from flask import Response

from services.activities.context import Context
from shared.annual_archives.pages import URL, package_pages
from shared.annual_archives.schemas import NewArchive
from shared.annual_archives.service import ArchiveRequest, Archives
from shared.pages import Form, Pages, done
from shared.web import allow, current


def pages(context: Context) -> Pages:
    archives = Archives("activities", context)
    routes = package_pages(archives, "activities", context.store.people.get)

    @routes.post("/archives/start")
    @allow("coordinator")
    def start_package() -> Response:
        """Queue the activities package. The registers service has already checked this form."""
        values = Form().load(NewArchive()) | {"correct_fonds": True}
        archives.create(cast(ArchiveRequest, values), current())
        return done(f"{URL}?watch=1", "已开始生成档案包。", "The packages are being created.")

    return routes
