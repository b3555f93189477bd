"""Add and remove the photos of a work report's annex. The report keeps its own copy of each."""

from hashlib import sha256

from pymongo.client_session import ClientSession

from services.registers.domain.refusals import ReportFull
from services.registers.operations.reports.write_report import (
    EditableReport,
    require_editor,
    write_report,
)
from shared.cases.attachments import CaseFiles, File
from shared.ids import id_from
from shared.pictures import resize_photo
from shared.storage.mongo import Document

MAX_PHOTOS = 12
_LONGEST_SIDE = 1400


def add_photo(report: EditableReport, upload: bytes, caption: str) -> Document:
    """Add a photo, or set its caption if the report has it already.

    Raises OutOfScope, ReportSent, ReportFull and the errors of ``resize_photo``.
    """
    require_editor(report)
    image, _ = resize_photo(upload, _LONGEST_SIDE)
    files = CaseFiles(report.context)
    photo_id = id_from(report.record["_id"], sha256(upload).hexdigest())

    def change(record: Document, session: ClientSession) -> None:
        for photo in record["photos"]:
            if photo["photo_id"] == photo_id:
                photo["caption"] = caption
                return
        if len(record["photos"]) >= MAX_PHOTOS:
            raise ReportFull(most=MAX_PHOTOS)
        record["photos"].append({"photo_id": photo_id, "caption": caption, "file": stored["photo"]})
        files.link(stored["photo"], session)

    with files.upload({"photo": File("photo.jpg", image)}) as stored:
        return write_report(report, change)


def remove_photo(report: EditableReport, photo_id: str) -> Document:
    """Remove a photo if the report has it. Raises OutOfScope, ReportSent."""
    before = report.record["photos"]

    def change(record: Document, _: ClientSession) -> None:
        record["photos"] = [photo for photo in record["photos"] if photo["photo_id"] != photo_id]

    record = write_report(report, change)
    for photo in before:
        if photo["photo_id"] == photo_id and photo not in record["photos"]:
            CaseFiles(report.context).delete(photo["file"])
    return record
