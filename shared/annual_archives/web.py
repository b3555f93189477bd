"""The downloads of an archive package, which the API and the pages both send."""

from flask import Response

from shared.annual_archives.bag import bag_name
from shared.annual_archives.items import KIND_NAMES
from shared.annual_archives.service import Archives
from shared.storage.archives import Package
from shared.web import current
from shared.web.files import FileName, serve_file

ZIP = "application/zip"
PDF = "application/pdf"


def package_response(archives: Archives, package: Package) -> Response:
    name = FileName(f"{_title_of(package)}档案包", f"{bag_name(package)}.zip")
    response = serve_file(archives.stream(package, current()), ZIP, name)
    response.headers["X-Accel-Buffering"] = "no"  # or nginx would copy gigabytes to its disk
    return response


def form_response(archives: Archives, package: Package) -> Response:
    name = FileName(
        f"{_title_of(package)}电子档案移交与接收登记表", f"{bag_name(package)}-transfer-form.pdf"
    )
    return serve_file(archives.transfer_form(package), PDF, name)


def _title_of(package: Package) -> str:
    return f"{package['organisation']}{package['year']}年度{KIND_NAMES[package['kind']]}"
