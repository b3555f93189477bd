"""Build queued archive packages: a year's records as PDF and JSON files, with a catalogue.

Each record (item) is stored as it is finished, so an interrupted build resumes.

An item has a *file number* such as J001-WS·2026-D30-ZYF-0007: fonds, year, retention class, series
and sequence. A *part* lists the stored files of one item under that number; the part named "" lists
the catalogue and checksums. A *notice* warns of something that the package lacks.
"""

import gc
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from dataclasses import asdict
from pathlib import PurePath

from cryptography.exceptions import InvalidTag
from gridfs.errors import GridFSError
from pymongo.errors import PyMongoError

from shared.annual_archives.bag import TAG_MANIFEST, tag_files
from shared.annual_archives.catalogue import CatalogueRow, catalogue_files, to_json, transfer_form
from shared.annual_archives.items import (
    RETENTION_CLASSES,
    Content,
    Enclosure,
    Entry,
    Scope,
    Source,
    facts,
)
from shared.annual_archives.numbers import assign_numbers, format_number
from shared.annual_archives.pdf import ArchivePdf
from shared.observability.logs import logger
from shared.security.auth import Grant, Identity
from shared.storage.archives import (
    KEEP_FOR,
    ArchiveStore,
    BagFile,
    BuildCancelled,
    Notice,
    Package,
    Part,
)
from shared.time.clock import Clock

MAX_ATTEMPTS = 5
_NOTICES_SHOWN = 50


def build_packages(store: ArchiveStore, source: Source, clock: Clock) -> None:
    """Build every queued package, and delete the files that are no longer needed."""
    store.clean_up(clock())
    while package := store.start_next():
        if package["attempts"] >= MAX_ATTEMPTS:
            store.withdraw(package["_id"], "failed")
        else:
            with suppress(BuildCancelled):
                _Build(package, store, clock).run(source)
        store.clean_up(clock())


class _Build:
    """One attempt to build a package."""

    def __init__(self, package: Package, store: ArchiveStore, clock: Clock) -> None:
        self._package = package
        self._store = store
        self._clock = clock

    def run(self, source: Source) -> None:
        """Give the year's records numbers, store those not stored yet, and add the catalogue."""
        package = self._package
        store = self._store
        entries, notices = self._list_entries(source)
        # A file number is never reused. It stays in the catalogue when its record is no longer
        # listed, unless that record was restricted.
        numbers = {
            format_number(package["fonds"], number): number
            for number in assign_numbers(package, entries.values(), store)
            if number["key"] in entries or not number["restricted"]
        }
        store.update(package, {"total": len(numbers)})
        parts = {part["name"]: part for part in store.parts(package)}  # from an interrupted attempt
        current_names = {name for name, number in numbers.items() if number["key"] in entries}
        if not current_names.issuperset(parts):
            # A stored item was voided during the interruption, so the build starts again.
            store.update(package, {"run": package["run"] + 1, "done": 0})
            return
        rows = []
        for done, (name, number) in enumerate(numbers.items(), 1):
            entry = entries.get(number["key"])
            row = _catalogue_row(name, number["retention"], entry)
            if entry and entry.load:
                if name not in parts:
                    parts[name] = self._write_item(row, entry.load)
                    store.add_part(package, parts[name], {"done": done})
                row = _with_files(row, parts[name])
                notices += [_about(row, notice) for notice in parts[name]["notices"]]
            rows.append(row)
        self._finish(rows, [file for part in parts.values() for file in part["files"]], notices)

    def _list_entries(self, source: Source) -> tuple[dict[str, Entry], list[Notice]]:
        """List the year's records by key, with the grants of the person who requested them."""
        package = self._package
        requester = Identity(
            package["by"], "", tuple(Grant(**grant) for grant in package["grants"])
        )
        by_month = package.get("duties") == "monthly"
        listed = [*source(Scope(package["organisation_id"], package["year"], requester, by_month))]
        entries = {entry.key: entry for entry in listed if isinstance(entry, Entry)}
        notices = [notice for notice in listed if not isinstance(notice, Entry)]
        return entries, notices

    def _write_item(self, row: CatalogueRow, load: Callable[[], Content]) -> Part:
        """Store an item's files. One unreadable record must not cost the rest of the year."""
        try:
            content = load()
            part = self._write_files(row, content)
        except PyMongoError:
            raise
        except Exception as error:
            logger().error("archive item failed", number=row.number, reason=error)
            notice = Notice(
                zh="记录无法读取，未能归档，请联系系统管理员。",
                en="The record could not be read and was left out. Contact an administrator.",
            )
            return Part(name=row.number, files=[], pages=0, notices=[notice])
        if content.photos:
            gc.collect()  # a finished PDF holds them in reference cycles
        return part

    def _write_files(self, row: CatalogueRow, content: Content) -> Part:
        stem = f"data/{RETENTION_CLASSES[row.retention][0]}/{row.number}"
        attached = []
        names = {}
        notices = []
        for index, attachment in enumerate(content.attachments, 1):
            if data := _read(attachment):
                suffix = PurePath(attachment.label).suffix.lower()
                attached += self._save({f"{stem}-附件{index}{suffix}": data})
                names[f"附件{index}"] = attachment.label
            else:
                notices.append(_damaged(f"附件{index}", f"Attachment {index}"))
        sections = [
            section
            for section in (*content.sections, facts("附件", names))
            if section.text or section.rows
        ]
        pdf = ArchivePdf(row.title, row.number, sections)
        photos = []
        for index, photo in enumerate(content.photos, 1):
            is_intact = pdf.photo(_read(photo), f"照片{index} {photo.label}")
            photos.append({"caption": photo.label, "damaged": not is_intact})
            if not is_intact:
                notices.append(_damaged(f"照片{index}", f"Photo {index}"))
        if notices:
            pdf.heading("备考")
            pdf.paragraph("\n".join(notice["zh"] for notice in notices))
        record = {
            **{key: getattr(row, key) for key in ("number", "retention", "title", "author", "day")},
            "sections": [*map(asdict, sections)],
            "photos": photos,
            "data": content.data,
        }
        files = self._save({f"{stem}.pdf": pdf.bytes(), f"{stem}.json": to_json(record)})
        return Part(name=row.number, files=files + attached, pages=pdf.page, notices=notices)

    def _finish(
        self, rows: Sequence[CatalogueRow], items: list[BagFile], notices: list[Notice]
    ) -> None:
        """Add the catalogue, checksums and transfer form, and mark the package as ready."""
        package = self._package
        files = self._save(catalogue_files(package, rows, notices))
        files += self._save(tag_files(package, items + files))
        [digest] = [file["sha256"] for file in files if file["path"] == TAG_MANIFEST]
        size = sum(file["size"] for file in items + files)
        if more := len(notices[_NOTICES_SHOWN:]):
            rest = Notice(
                zh=f"另有{more}条，见归档文件目录。", en=f"The catalogue lists {more} more."
            )
            notices = [*notices[:_NOTICES_SHOWN], rest]
        form = transfer_form({**package, "digest": digest, "size": size, "notices": notices}, rows)
        values = {
            "state": "ready",
            "done": len(rows),
            "digest": digest,
            "size": size,
            "notices": notices,
            "transfer_form": form,
            "expires_at": self._clock() + KEEP_FOR,
        }
        self._store.add_part(package, Part(name="", files=files, pages=0, notices=[]), values)

    def _save(self, contents: Mapping[str, bytes]) -> list[BagFile]:
        return self._store.save_files(contents, self._clock())


def _read(enclosure: Enclosure) -> bytes:
    try:
        return enclosure.read()
    except (GridFSError, InvalidTag):
        return b""


def _catalogue_row(number: str, retention: str, entry: Entry | None) -> CatalogueRow:
    if entry is None:
        return CatalogueRow(number, retention, remark="记录已作废、重新办理或转出，档号保留")
    row = CatalogueRow(number, retention, entry.reference, title=entry.title)
    if entry.load is None:
        return row._replace(remark="内容由承办岗位另行保管")
    return row._replace(author=entry.author, day=entry.day)


def _with_files(row: CatalogueRow, part: Part) -> CatalogueRow:
    return row._replace(
        pages=part["pages"],
        files=[file["path"].removeprefix("data/") for file in part["files"]],
        remark="有缺漏，见备考" if part["notices"] else "",
    )


def _damaged(zh: str, en: str) -> Notice:
    return Notice(
        zh=f"{zh}已损坏或丢失，未能收入，其余内容已归档。",
        en=f"{en} is damaged or missing and was left out. The rest of the item is archived.",
    )


def _about(row: CatalogueRow, notice: Notice) -> Notice:
    """Prefix a warning with the file number and title of its item."""
    item = f"{row.number} {row.title}"
    return Notice(zh=f"{item}：{notice['zh']}", en=f"{item}: {notice['en']}")
