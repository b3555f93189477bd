"""Upload a list to any import, and upload it again to check that this adds nothing."""

import csv
from dataclasses import dataclass, replace
from io import BytesIO, StringIO

from tests.simulation.cast import Organisation, Person
from tests.simulation.county import County, Refused, Thing
from tests.simulation.feature import Turn
from tests.simulation.violations import Violation
from tests.support.import_answers import import_agreeing

_COLLECTIONS = {
    "activities": ("activities", "activities"),
    "volunteers": ("volunteers", "people"),
    "qualifications": ("volunteers", "people"),
    "organisations": ("volunteers", "organisations"),
    "teams": ("volunteers", "teams"),
    "places": ("registers", "places"),
}


@dataclass(frozen=True)
class Upload:
    """A file for the import ``kind``: a ``workbook``, or else ``rows`` of cells by heading."""

    kind: str
    organisation: Organisation
    rows: list[dict[str, str]]
    workbook: bytes = b""

    def _file(self) -> tuple[BytesIO, str]:
        if self.workbook:
            return BytesIO(self.workbook), "list.xlsx"
        text = StringIO()
        writer = csv.DictWriter(text, self.rows[0])
        writer.writeheader()
        writer.writerows(self.rows)
        return BytesIO(text.getvalue().encode()), "list.csv"

    def start(
        self, county: County, actor: Person, mapping: bytes | None = None, **flags: bool
    ) -> str:
        """Upload the file, wait for its job, and return the job's path."""
        form = {"organisation_id": self.organisation.id} | {
            k: str(v).lower() for k, v in flags.items()
        }
        form["file"] = self._file()
        if mapping:
            form["mapping"] = BytesIO(mapping), "choices.json"
        if self.kind == "hours":
            form["source"] = "导出的记录"
        route = f"POST imports/{self.kind}"
        if not (reply := county.send(actor, route, data=form)).ok:
            raise Refused(route, reply)
        county.bus.settle()
        return f"imports/{self.kind}/{reply.data['id']}"

    def send(self, county: County, actor: Person, *, preview: bool = False) -> dict:
        """Import the file as it is proposed, through a preview if asked, and return the job."""

        def check(mapping: bytes | None) -> dict:
            return county.call(actor, f"GET {self.start(county, actor, mapping, preview=preview)}")

        job = import_agreeing(check)
        if not preview:
            return job
        path = self._retype_first_cell(county, actor, f"imports/{self.kind}/{job['id']}")
        county.call(actor, f"POST {path}/decision")
        county.bus.settle()
        return county.call(actor, f"GET {path}")

    def _retype_first_cell(self, county: County, actor: Person, path: str) -> str:
        """Repair a preview without changing its content, and return the new preview's path."""
        before, text = county.call(actor, f"GET {path}"), next(iter(self.rows[0].values()))
        job = county.call(actor, f"POST {path}/choices", choices={"cells": {"A2": str(text)}})
        county.bus.settle()
        path = f"imports/{self.kind}/{job['id']}"
        if county.call(actor, f"GET {path}")["accepted"] != before["accepted"]:
            county.report(Violation("Not lost", "retyping a cell changes an import's result"))
        return path


def _records(county: County, kind: str) -> set[str]:
    service, collection = _COLLECTIONS[kind]
    return set(county.db.of(service)[collection].distinct("_id"))


def upload_first(
    county: County, turn: Turn, actor: Person, upload: Upload, about: str
) -> tuple[dict, list[str]]:
    """Upload a new file, and return its job and the ids of the records that it created."""
    preview = turn.chance("preview", 0.3)
    turn.say(f"{actor} imports {about} into {upload.organisation} (file {county.step_number})")
    county.bus.settle()  # or a late walk-in would count as imported
    before = _records(county, upload.kind)
    job = upload.send(county, actor, preview=preview)
    created = sorted(_records(county, upload.kind) - before)
    if created:
        county.add("file", job["id"], upload=upload, created=created, writes=len(county.writes))
    return job, created


def upload_again(county: County, turn: Turn, *kinds: str) -> None:
    """Upload an earlier file of one of these kinds, and check that it creates no record.

    The file of a merged organisation goes to its successor.
    """
    files = [row for row in county.things("file") if row.facts["upload"].kind in kinds]
    file = turn.pick("file", files)
    first = file.facts["upload"]
    home = county.organisation(county.current_organisation(first.organisation.id)["_id"])
    role = "administrator" if first.kind == "organisations" else "coordinator"
    actor = turn.pick("actor", county.staff(role, home.id))
    turn.say(f"{actor} uploads {file} again, into {home}")
    county.bus.settle()
    before = _records(county, first.kind)
    replace(first, organisation=home).send(county, actor)
    added = _records(county, first.kind) - before
    if first.kind == "activities":
        added -= set(file.facts["created"])  # deleting a draft undoes its import
    if added and not _is_edited(county, file):
        where = "" if home.id == first.organisation.id else " into a successor"
        kind = f"uploading {first.kind} again{where} adds a record"
        county.report(Violation("Round trip", kind))


def _is_edited(county: County, file: Thing) -> bool:
    """Check whether somebody has since changed what identifies one of the file's records."""
    kind, created = file.facts["upload"].kind, file.facts["created"]
    erased = {"_id": {"$in": created}, "closed": "erased"}
    edits = ("'identity'",) if kind == "volunteers" else (f"PATCH {kind}/", " places/")
    return bool(county.db.volunteers["people"].find_one(erased)) or any(
        any(edit in text for edit in edits) and any(key in text for key in created)
        for text in county.writes[file.facts["writes"] :]
        if not (kind == "organisations" and "'parent_id'" in text)  # a moved one is recognised
    )
