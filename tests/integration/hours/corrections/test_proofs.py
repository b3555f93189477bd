"""Proof uploads: type and size checks, access, encryption and clean-up.

A proof is the evidence for a back-entry, which records hours for a volunteer who did not check
in. ``key`` is the id of a back-entry without a proof yet. ``office_api.filer`` is the organiser
who filed it and uploads by default, ``checker`` another organiser and ``approver`` a
coordinator. ``stored_counts`` returns (files, GridFS chunks, files not linked to a record).
"""

import hashlib
from collections.abc import Iterator
from datetime import timedelta
from typing import Any

import pytest
from gridfs import GridFSBucket

from services.hours.oversight.corrections.domain.submissions import MAX_BYTES
from services.hours.oversight.corrections.operations.submissions import clear_proofs, encrypt_proofs
from services.hours.oversight.corrections.store.proofs import Proofs
from tests.integration.hours.office_api import FILER, ORGANISER, PDF, PNG, OfficeApi
from tests.integration.hours.service import SETTINGS
from tests.support.contexts import make_context
from tests.unit.shared.pictures.photos_helpers import picture

JPEG = b"\xff\xd8\xff\xe0\x00\x10JFIF" + b"a photograph" * 20
PDF_TYPE, PNG_TYPE, JPEG_TYPE = "application/pdf", "image/png", "image/jpeg"


@pytest.fixture
def key(office_api: OfficeApi) -> str:
    return str(office_api.file().json["back_entry_id"])


def stored_counts(office_api: OfficeApi) -> tuple[int, int, int]:
    """Count the stored files, chunks and pending (unlinked) files."""
    names = ("proofs.files", "proofs.chunks", "proofs.pending")
    files, parts, pending = (
        office_api.service.database[collection].count_documents({}) for collection in names
    )
    return files, parts, pending


@pytest.mark.parametrize(
    ("data", "name", "content_type", "kind"),
    [
        (PDF, "名单.pdf", PDF_TYPE, PDF_TYPE),
        (PNG, "photo.PNG", PNG_TYPE, PNG_TYPE),
        (JPEG, "photo.jpeg", "image/jpg", JPEG_TYPE),
        (JPEG, "photo.jpg", "application/octet-stream", JPEG_TYPE),
        (PDF, "without_an_ending", PDF_TYPE, PDF_TYPE),
        (PNG, "screenshot.jpg", JPEG_TYPE, PNG_TYPE),
        (JPEG, "IMG_1.heic", "image/heic", JPEG_TYPE),
        (JPEG, "photo.jfif", JPEG_TYPE, JPEG_TYPE),
        (PDF, "签到表 2027.1.3", "application/octet-stream", PDF_TYPE),
        (PDF, "list.pdf.html", "text/html", PDF_TYPE),
    ],
)
def test_proof_is_returned_unchanged_as_a_download(
    office_api: OfficeApi, key: str, data: bytes, name: str, content_type: str, kind: str
) -> None:
    response = office_api.upload_proof(key, data, name, content_type)
    assert response.status_code == 200, response.json
    expected = {"kind": kind, "bytes": len(data), "sha256": hashlib.sha256(data).hexdigest()}
    assert response.json["proof"].items() >= expected.items()
    download = office_api.request("GET", f"back-entries/{key}/proof", by=office_api.approver)
    assert (download.data, download.mimetype) == (data, kind)
    assert download.headers["Content-Disposition"].startswith(f'attachment; filename="proof-{key}.')
    assert download.headers["X-Content-Type-Options"] == "nosniff"
    assert "sandbox" in download.headers["Content-Security-Policy"]
    assert download.headers["Cache-Control"] == "no-store"
    assert stored_counts(office_api) == (1, 1, 0)


@pytest.mark.parametrize(
    ("data", "name", "content_type"),
    [
        (b"<html><script>alert(1)</script>", "list.pdf", PDF_TYPE),
        (b"MZ\x90\x00", "list.png", PNG_TYPE),
        (b"GIF89a", "photo.gif", "image/gif"),
        (b"", "list.pdf", PDF_TYPE),
        (b"%PD", "list.pdf", PDF_TYPE),
    ],
)
def test_file_that_is_no_pdf_or_photo_is_refused_whatever_its_name(
    office_api: OfficeApi, key: str, data: bytes, name: str, content_type: str
) -> None:
    response = office_api.upload_proof(key, data, name, content_type)
    assert (response.status_code, response.json["type"]) == (422, "/problems/proof-kind-wrong")
    assert response.json["errors"][0]["field"] == "file"
    assert "PDF, JPEG, PNG, HEIC or WebP" in response.json["detail"]
    assert stored_counts(office_api) == (0, 0, 0)
    assert (
        office_api.request("GET", f"back-entries/{key}", by=office_api.filer).json["proof"] is None
    )


def test_proof_size_is_limited_to_ten_megabytes(office_api: OfficeApi, key: str) -> None:
    full = PDF.ljust(MAX_BYTES, b" ")
    response = office_api.upload_proof(key, full + b" ")
    assert (response.status_code, (response.json or {})["type"]) == (
        413,
        "/problems/proof-too-large",
    )
    assert "10 MB" in response.json["detail"]
    assert stored_counts(office_api) == (0, 0, 0)
    assert office_api.upload_proof(key, full).json["proof"]["bytes"] == MAX_BYTES
    download = office_api.request("GET", f"back-entries/{key}/proof", by=office_api.filer)
    assert hashlib.sha256(download.data).digest() == hashlib.sha256(full).digest()


@pytest.mark.parametrize(("kind", "padding"), [("HEIC", 0), ("JPEG", 2 * MAX_BYTES)])
def test_a_phone_photo_is_stored_as_a_small_jpeg(office_api, key, kind, padding) -> None:
    data = picture(kind) + bytes(padding)
    proof = office_api.upload_proof(key, data, f"IMG_1.{kind}", f"image/{kind.lower()}").json[
        "proof"
    ]
    saved = office_api.request("GET", f"back-entries/{key}/proof", by=office_api.filer)
    assert (saved.mimetype, saved.data[:3]) == ("image/jpeg", b"\xff\xd8\xff")
    assert proof["sha256"] == hashlib.sha256(saved.data).hexdigest()


class HugeBody:
    """A two-gigabyte request body that counts the bytes read from it."""

    length = 2 * 1024**3

    def __init__(self) -> None:
        self.read_bytes = 0

    def read(self, size: int = -1) -> bytes:
        size = 65536 if size < 0 else size
        self.read_bytes += size
        return b"x" * size

    readline = read

    def __iter__(self) -> Iterator[bytes]:
        yield self.read(65536)


def test_two_gigabytes_are_refused_before_they_are_read(office_api: OfficeApi, key: str) -> None:
    body: Any = HugeBody()
    response = office_api.api.post(
        f"/api/v1/back-entries/{key}/proof",
        environ_overrides={"wsgi.input": body, "CONTENT_LENGTH": str(HugeBody.length)},
        content_type="multipart/form-data; boundary=x",
        headers=office_api.filer,
    )
    assert (response.status_code, (response.json or {})["type"]) == (
        413,
        "/problems/proof-too-large",
    )
    assert body.read_bytes < 1024 * 1024
    assert stored_counts(office_api) == (0, 0, 0)


def test_other_routes_keep_the_smaller_body_limit(office_api: OfficeApi) -> None:
    response = office_api.file(reason="x" * 2_000_000)
    assert response.status_code == 413


@pytest.mark.parametrize("form", [{}, {"file": "a mere text"}])
def test_upload_without_a_file_is_refused(office_api: OfficeApi, key: str, form: Any) -> None:
    response = office_api.api.post(
        f"/api/v1/back-entries/{key}/proof",
        data=form,
        content_type="multipart/form-data",
        headers=office_api.filer,
    )
    assert response.status_code == 422
    assert (response.json or {})["errors"][0]["field"] == "file"


def test_only_the_filer_uploads_and_only_staff_in_scope_download(
    office_api: OfficeApi, key: str
) -> None:
    assert office_api.upload_proof(key, by=office_api.checker).status_code == 403
    assert (
        office_api.request("GET", f"back-entries/{key}/proof", by=office_api.filer).status_code
        == 404
    )
    office_api.upload_proof(key)
    path = f"back-entries/{key}/proof"
    assert office_api.request("GET", path, by=office_api.checker).status_code == 200
    for who in (office_api.volunteer, office_api.headers_for("9" * 24, ("organiser", "/x/"))):
        assert office_api.request("GET", path, by=who).status_code == 403


def test_identical_upload_changes_nothing_and_a_new_file_replaces_the_proof(
    office_api: OfficeApi, key: str
) -> None:
    first = office_api.upload_proof(key).json
    assert office_api.upload_proof(key).json == first
    assert stored_counts(office_api) == (1, 1, 0)
    office_api.upload_proof(key, PNG, "photo.png", PNG_TYPE)
    assert stored_counts(office_api) == (2, 2, 1), "the replaced file awaits deletion"
    office_api.service.clock.advance(hours=2)
    clear_proofs(context=office_api.service.context)
    assert stored_counts(office_api) == (1, 1, 0)
    late = office_api.headers_for(FILER, *ORGANISER)
    assert office_api.request("GET", f"back-entries/{key}/proof", by=late).data == PNG


def test_files_orphaned_by_a_crash_are_deleted(office_api: OfficeApi, key: str) -> None:
    store, clock = office_api.service.store, office_api.service.clock
    metadata = {"sha256": "0" * 64, "proves": key}
    store.proofs.save(PDF, metadata, clock.now)  # crashed before linking it
    half = store.proofs.save(PDF.ljust(700_000), metadata, clock.now)
    office_api.service.database["proofs.files"].delete_one({"_id": half})  # crashed between chunks
    assert stored_counts(office_api) == (1, 4, 2)
    assert clear_proofs(context=make_context(store, clock)) == 0, (
        "recent uploads may still be linked"
    )
    clock.now += timedelta(hours=2)
    clear_proofs(context=make_context(store, clock))
    assert stored_counts(office_api) == (0, 0, 0)


def test_upload_is_deleted_if_the_back_entry_was_withdrawn_meanwhile(
    office_api: OfficeApi, key: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The back-entry is withdrawn between storing the file and linking it."""
    save_proof = Proofs.save

    def withdraw_then_save(self: Proofs, *args: Any) -> Any:
        office_api.request("POST", f"back-entries/{key}/withdraw", by=office_api.filer)
        return save_proof(self, *args)

    monkeypatch.setattr(Proofs, "save", withdraw_then_save)
    assert office_api.upload_proof(key).json["type"] == "/problems/settled"
    assert stored_counts(office_api) == (0, 0, 0)


def test_linked_proof_is_never_deleted(office_api: OfficeApi, key: str) -> None:
    office_api.upload_proof(key)
    [row] = office_api.service.database["proofs.files"].find()
    office_api.service.database["proofs.pending"].insert_one(
        {"_id": row["_id"], "at": office_api.service.clock.now}
    )
    office_api.service.clock.advance(hours=2)
    clear_proofs(context=office_api.service.context)
    assert stored_counts(office_api) == (1, 1, 0)


def test_proof_is_encrypted_and_readable_after_key_rotation(
    office_api: OfficeApi, key: str
) -> None:
    office_api.upload_proof(key, PDF, "list.pdf", PDF_TYPE)
    database = office_api.service.database
    assert PDF not in b"".join(chunk["data"] for chunk in database["proofs.chunks"].find())
    first, second = SETTINGS.master_keys, {2: b"n" * 32}
    assert Proofs(database, {**first, **second}).renew_keys() == 1
    [file] = database["proofs.files"].find()
    assert b"".join(Proofs(database, second).read(file["_id"])) == PDF


def test_unencrypted_proof_of_the_first_release_is_encrypted_later(
    office_api: OfficeApi, key: str
) -> None:
    office_api.upload_proof(key, PDF, "list.pdf", PDF_TYPE)
    store, database = office_api.service.store, office_api.service.database
    [file] = database["proofs.files"].find()
    GridFSBucket(database, "proofs").delete(file["_id"])
    plain = {name: value for name, value in file["metadata"].items() if name != "sealed"}
    GridFSBucket(database, "proofs").upload_from_stream_with_id(
        file["_id"], "x", PDF, metadata=plain
    )
    clock = office_api.service.clock
    assert (
        office_api.request("GET", f"back-entries/{key}/proof", by=office_api.approver).data == PDF
    )
    assert [encrypt_proofs(context=make_context(store, clock)) for _ in range(2)] == [1, 0]
    clock.now += timedelta(hours=2)
    clear_proofs(context=make_context(store, clock))
    assert stored_counts(office_api) == (1, 1, 0)
    assert PDF not in b"".join(chunk["data"] for chunk in database["proofs.chunks"].find())
    for path in (f"back-entries/{key}/proof", f"back-entries/batches/{key}/photos/1"):
        assert office_api.request("GET", path, by=office_api.approver).data == PDF
