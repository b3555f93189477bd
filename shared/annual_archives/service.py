"""Create, list, download and delete archive packages, checking the caller's permissions.

A package is a ZIP of one organisation's records for one year, for handing to a public archive. The
fonds number (全宗号) is the code by which that archive identifies the organisation. Many
towns and villages have none, and theirs is "".

A *series* is a category of records, and ``retention`` maps each to how long the archive keeps it. A
worker builds the queued packages. A *slot* has one build at a time, and a finished package replaces
the earlier ones of its slot.
"""

from collections.abc import Iterator
from dataclasses import asdict
from typing import Any, Literal, TypedDict

from shared.annual_archives.bag import stream_zip
from shared.annual_archives.items import SERIES
from shared.context import Context
from shared.ids import command_id
from shared.refusal import Conflict, Invalid, NotFound
from shared.replicas.volunteers import Replicas
from shared.security.auth import Identity
from shared.storage.archives import ArchiveStore, Package
from shared.storage.paging import CursorPage


class NoSuchArchive(NotFound):
    zh = "没有这个档案包。"
    en = "Archive package not found."


class ArchiveUnavailable(Conflict):
    zh = "档案包尚未生成完毕，或已不在服务器上。请到“年度归档”查看进度或重新生成。"
    en = "This package is unfinished or no longer stored. Check its status, or create it again."


class ArchiveYearNotBegun(Invalid):
    zh = "{year}年尚未开始，不能归档。"
    en = "{year} has not begun, so it cannot be archived."


class ArchiveInProgress(Conflict):
    zh = "该年度的档案包正在按其他设置生成。请等待完成，或先取消。"
    en = "This year is being archived with other settings. Wait for it to finish, or cancel it."


class FondsDiffers(Invalid):
    zh = "本单位上次归档使用的全宗号是{fonds}。如确需更正，请勾选“更正全宗号”。"
    en = "This organisation was last archived as {fonds}. Use that, or confirm the correction."


class FondsTaken(Invalid):
    zh = (
        "全宗号{fonds}是上级组织的，本单位的记录已随上级归档。"
        "如需单独归档，请填本单位的全宗号，没有的请留空。"
    )
    en = (
        "The fonds number {fonds} belongs to an organisation above yours, whose packages include "
        "your records. To archive separately, enter your own number or leave it empty."
    )


class ArchiveRequest(TypedDict):
    organisation_id: str
    year: int
    fonds: str
    correct_fonds: bool
    retention: dict[str, str]
    duties: str


class Archives:
    """The packages of one ``kind``.

    An office package depends on the cases that its creator may read, so nobody else sees it.
    """

    def __init__(self, kind: Literal["office", "activities"], context: Context[Any, Any]) -> None:
        self.kind = kind
        self.context = context
        self._is_private = kind == "office"

    @property
    def store(self) -> ArchiveStore:
        return ArchiveStore(self.context.store.database)

    @property
    def _replicas(self) -> Replicas:
        replicas: Replicas = self.context.store.replicas
        return replicas

    def create(self, request: ArchiveRequest, by: Identity) -> Package:
        """Queue a package, or return the same one if it is already being built."""
        organisation = self._replicas.organisation(request["organisation_id"])
        if organisation is None:
            raise NotFound(field="organisation_id")
        by.must_reach("coordinator", organisation["path"])
        if (year := request["year"]) > self.context.today.year:
            raise ArchiveYearNotBegun(field="year", year=year)
        self._check_fonds(request, organisation["path"])
        retention = self.last_settings(organisation["_id"])[1] | request["retention"]
        package = self.store.queue(
            Package(
                _id=command_id(),
                slot=f"{organisation['_id']}/{year}/{by.volunteer_id if self._is_private else ''}",
                kind=self.kind,
                organisation_id=organisation["_id"],
                organisation=organisation["name"],
                year=year,
                fonds=request["fonds"],
                retention=retention,
                duties=request["duties"],
                by=by.volunteer_id,
                grants=[*map(asdict, by.grants)],
                at=self.context.clock(),
                state="building",
                run=0,
                attempts=0,
                done=0,
                total=0,
                size=0,
                digest=None,
                notices=[],
                expires_at=None,
                has_files=True,
                downloads=[],
            )
        )
        # If the slot was busy, ``queue`` returned the running build instead of the new one.
        settings = (package["fonds"], package["retention"], package.get("duties", "daily"))
        if settings != (request["fonds"], retention, request["duties"]):
            raise ArchiveInProgress
        return package

    def last_settings(self, organisation_id: str) -> tuple[str, dict[str, str]]:
        """Return the organisation's fonds number, if it has one yet, and its retention classes."""
        suggested = {name: series.retention for name, series in SERIES.items()}
        latest = self.store.latest(organisation_id)
        return (latest["fonds"], suggested | latest["retention"]) if latest else ("", suggested)

    def _check_fonds(self, request: ArchiveRequest, path: str) -> None:
        """Refuse an unconfirmed change of number, or an ancestor's. ``path`` is "/root/…/own/"."""
        *above, own = (self.last_settings(key)[0] for key in path.strip("/").split("/"))
        if request["fonds"] == own:
            return
        if own and not request["correct_fonds"]:
            raise FondsDiffers(field="fonds", fonds=own)
        if request["fonds"] and request["fonds"] in above:
            raise FondsTaken(field="fonds", fonds=request["fonds"])

    def page(self, by: Identity, cursor: str | None, limit: int) -> CursorPage[Package]:
        in_scope = [row["_id"] for row in self._replicas.within(by.paths("coordinator"))]
        creator = by.volunteer_id if self._is_private else None
        return self.store.page(in_scope, creator, cursor, limit)

    def get(self, archive_id: str, by: Identity) -> Package:
        """Return an archive package to a coordinator who has its organisation in scope.

        A private package is returned only to the person who requested it. Raises NoSuchArchive,
        OutOfScope.
        """
        package = self.store.get(archive_id)
        if package is None or (self._is_private and package["by"] != by.volunteer_id):
            raise NoSuchArchive
        organisation = self._replicas.known_organisation(package["organisation_id"])
        by.must_reach("coordinator", organisation["path"])
        return package

    def delete(self, archive_id: str, by: Identity) -> None:
        """Cancel a build or delete a package's files. Its numbers and transfer form stay."""
        self.store.withdraw(self.get(archive_id, by)["_id"], "deleted")

    def stream(self, package: Package, by: Identity) -> Iterator[bytes]:
        """Log the download of a package from ``get``, and return its ZIP in pieces."""
        store = self.store
        now = self.context.clock()
        files = [file for part in store.parts(package) for file in part["files"]]
        is_whole = sum(file["size"] for file in files) == package["size"]
        if not (is_whole and package["expires_at"] and now < package["expires_at"]):
            raise ArchiveUnavailable
        store.log_download(package["_id"], {"by": by.volunteer_id, "at": now})
        return stream_zip(package, ((file["path"], store.read_file(file)) for file in files))

    def transfer_form(self, package: Package) -> bytes:
        if form := self.store.transfer_form(package["_id"]):
            return form
        raise ArchiveUnavailable
