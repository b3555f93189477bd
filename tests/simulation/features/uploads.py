"""Upload a list to any import, and upload it again to check that this adds nothing."""

import csv
from dataclasses import dataclass
from io import BytesIO, StringIO

from tests.simulation.cast import Organisation, Person
from tests.simulation.county import County, Refused
from tests.simulation.feature import Turn
from tests.simulation.violations import Violation

_COLLECTIONS = {
    "volunteers": ("volunteers", "people"),
    "qualifications": ("volunteers", "people"),
    "organisations": ("volunteers", "organisations"),
    "teams": ("volunteers", "teams"),
    "places": ("registers", "places"),
}


@dataclass(frozen=True)
class Upload:
    """A file for the import ``kind``. Each row maps headings to cells."""

    kind: str
    organisation: Organisation
    rows: list[dict[str, str]]

    def send(self, county: County, actor: Person, *, preview: bool = False) -> dict:
        """Upload the file, confirm its preview if there is one, and return the finished job."""
        text = StringIO()
        writer = csv.DictWriter(text, self.rows[0])
        writer.writeheader()
        writer.writerows(self.rows)
        form = {"organisation_id": self.organisation.id, "preview": str(preview).lower()}
        form["file"] = (BytesIO(text.getvalue().encode()), "list.csv")
        route = f"POST imports/{self.kind}"
        if not (reply := county.send(actor, route, data=form)).ok:
            raise Refused(route, reply)
        path = f"imports/{self.kind}/{reply.data['id']}"
        county.bus.settle()
        if preview:
            county.call(actor, f"POST {path}/decision")
            county.bus.settle()
        return county.call(actor, f"GET {path}")


def _records(county: County, kind: str) -> set[str]:
    service, collection = _COLLECTIONS[kind]
    return set(county.db.of(service)[collection].distinct("_id"))


def upload_first(
    county: County, turn: Turn, actor: Person, upload: Upload, about: str
) -> tuple[dict, list[str]]:
    """Upload a new file, and return its job and the ids of the records that it created."""
    preview = turn.chance("preview", 0.3)
    turn.say(f"{actor} imports {about} into {upload.organisation} (file {county.step_number})")
    before = _records(county, upload.kind)
    job = upload.send(county, actor, preview=preview)
    created = sorted(_records(county, upload.kind) - before)
    if created:
        county.add("file", job["id"], upload=upload, created=created, writes=len(county.writes))
    return job, created


def upload_again(county: County, turn: Turn, *kinds: str) -> None:
    """Upload an earlier file of one of these kinds, and check that it creates no record.

    A record that was since renamed, moved, dissolved or erased may be imported as a new one.
    """
    files = [row for row in county.things("file") if row.facts["upload"].kind in kinds]
    file = turn.pick("file", files)
    upload = file.facts["upload"]
    actor = turn.pick("actor", county.staff("coordinator", upload.organisation.id))
    turn.say(f"{actor} uploads {file} again")
    county.bus.settle()
    before = _records(county, upload.kind)
    edits = [text for text in county.writes[file.facts["writes"] :] if _is_edit(text, upload.kind)]
    is_edited = any(key in text for key in file.facts["created"] for text in edits)
    upload.send(county, actor)
    if _records(county, upload.kind) != before and not is_edited:
        county.report(Violation("Reversible", f"uploading {upload.kind} again adds a record"))


def _is_edit(text: str, kind: str) -> bool:
    """Check whether a write may change what a list identifies a record by."""
    return "/erasure" in text if kind == "volunteers" else f" {kind}/" in text
