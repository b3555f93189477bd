"""One service's part of the Archives page: its list of packages, and their downloads."""

from collections.abc import Callable, Mapping
from typing import NamedTuple

from flask import Response, request

from shared.annual_archives.service import Archives
from shared.annual_archives.web import form_response, package_response
from shared.pages import Bilingual, Pages, done, fragment
from shared.pages.downloads import is_wechat
from shared.refusal import TooLarge
from shared.web import allow, current

URL = "/desk/archives"
_PAGE_SIZE = 5
_MAX_WECHAT_BYTES = 30_000_000  # a download link is made in memory


class PackageStatus(NamedTuple):
    """The badge of a package's state and, if it cannot be downloaded, the reason."""

    label: Bilingual
    tone: str = "secondary"
    reason: Bilingual | None = None


_STATUSES = {
    "building": PackageStatus(Bilingual("生成中", "In progress"), "info"),
    "ready": PackageStatus(Bilingual("已生成", "Ready"), "success"),
    "failed": PackageStatus(
        Bilingual("生成失败", "Failed"),
        "danger",
        Bilingual(
            "多次尝试后仍未生成。请重新生成，或联系系统管理员。",
            "The package failed after several attempts. "
            "Create it again or contact an administrator.",
        ),
    ),
    "expired": PackageStatus(
        Bilingual("已过期", "Expired"),
        reason=Bilingual(
            "档案包已过下载期限。如仍需要，请重新生成，档号不变。",
            "The download has expired. You can create it again with the same file numbers.",
        ),
    ),
    "replaced": PackageStatus(
        Bilingual("已取代", "Replaced"),
        reason=Bilingual("已由新生成的档案包取代。", "Replaced by a newer package."),
    ),
    "erased": PackageStatus(
        Bilingual("已删除", "Deleted"),
        reason=Bilingual(
            "档案包可能含有已被删除的个人信息，因此已一并删除。请重新生成，档号不变。",
            "Deleted because someone’s personal data was erased. "
            "You can create it again with the same file numbers.",
        ),
    ),
    "deleted": PackageStatus(Bilingual("已删除", "Deleted")),
}


class TooLargeForWechat(TooLarge):
    zh = "档案包较大，无法在微信中下载。请用电脑浏览器登录后下载。"
    en = "This package is too large to download in WeChat. Sign in with a browser on a computer."


def package_pages(
    archives: Archives, service: str, find_person: Callable[[str], Mapping[str, object] | None]
) -> Pages:
    routes = Pages("archive_packages", __name__, url_prefix=f"/{service}")

    @routes.get("/parts/archives")
    @allow("coordinator")
    def list_packages() -> Response:
        page = archives.page(current(), request.args.get("cursor") or None, _PAGE_SIZE)
        return fragment(
            "archives/packages.html",
            page=page,
            people={package["by"]: find_person(package["by"]) or {} for package in page["items"]},
            service=service,
            statuses=_STATUSES,
            watch=request.args.get("watch") == "1",
        )

    @routes.get("/archives/<string:archive_id>/package.zip")
    @allow("coordinator")
    def download_package(archive_id: str) -> Response:
        package = archives.get(archive_id, current())
        if is_wechat() and package["size"] > _MAX_WECHAT_BYTES:
            raise TooLargeForWechat
        return package_response(archives, package)

    @routes.get("/archives/<string:archive_id>/transfer-form.pdf")
    @allow("coordinator")
    def download_transfer_form(archive_id: str) -> Response:
        return form_response(archives, archives.get(archive_id, current()))

    @routes.post("/archives/<string:archive_id>/delete")
    @allow("coordinator")
    def delete_package(archive_id: str) -> Response:
        archives.delete(archive_id, current())
        return done(
            URL, "档案包已删除，原始记录不受影响。", "Package deleted. Your records are unchanged."
        )

    return routes
