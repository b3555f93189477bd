"""Round trip: importing our own export adds nothing, and what was typed reads back as typed."""

import csv
from io import StringIO

from tests.simulation.cast import Organisation, Person
from tests.simulation.county import County, Refused, Reply
from tests.simulation.features.uploads import Upload
from tests.simulation.laws import snapshots
from tests.simulation.laws.requests import DUTY, REGISTER, ROW, Request, Send
from tests.simulation.violations import Violation

EXPORTS = (
    f"GET {REGISTER}/export",
    "GET records/export",
    "GET volunteers/export",
    "POST families/export",
)
"""The exports that actions take round, with ``import_again`` or ``upload_export``."""

_DUTY_SETTINGS = ("address", "weekdays", "times", "places", "qualifications", "ends_on")
TYPED = {
    f"POST {ROW}/end": (ROW, {"day": "until"}),
    f"PATCH {DUTY}": (DUTY, {name: name for name in _DUTY_SETTINGS}),
    f"PATCH {DUTY}/people/{{volunteer_id}}": (
        f"{DUTY}/people/{{volunteer_id}}",
        {"weekdays": "weekdays", "monthly_limit": "monthly_limit"},
    ),
}
"""For each operation, the record to read, and its field for each field of the request."""


def check(county: County, request: Request, send: Send) -> Reply:
    """Send the request, and read back what it typed."""
    reply = send(request)
    if reply.ok and request.operation in TYPED:
        path, fields = TYPED[request.operation]
        record = snapshots.read(county, path.format_map(request.ids), request.person)
        for name in sorted(fields.keys() & request.body.keys()):
            if (shown := record.get(fields[name])) != request.body[name]:
                kind = f"{request.operation} does not keep {name} as typed"
                county.report(Violation("Round trip", kind, f"{request.body[name]} is {shown}."))
    return reply


def export_rows(county: County, actor: Person, register_id: str) -> list[dict[str, str]]:
    """Return a register's export, each line as its cells by heading."""
    route = f"GET custom-registers/{register_id}/export?format=csv"
    if not (reply := county.send(actor, route)).ok:
        raise Refused(route, reply)
    return list(csv.DictReader(StringIO(reply.data.decode("utf-8-sig"))))


def import_again(
    county: County,
    actor: Person,
    organisation: Organisation,
    register_id: str,
    lines: list[dict[str, str]],
    *,
    description: str,
) -> None:
    """Import lines that stand for rows of the register, and require that they add none."""
    rows = county.db.registers["custom_rows"]
    before = rows.count_documents({"register_id": register_id})
    Upload(f"custom-registers/{register_id}", organisation, lines).send(county, actor)
    if added := rows.count_documents({"register_id": register_id}) - before:
        kind = f"importing {description} adds a row"
        county.report(Violation("Round trip", kind, f"{added} of {len(lines)} lines."))


def upload_export(county: County, actor: Person, upload: Upload, description: str) -> None:
    """Check an export as an import of the office that made it, and require that no row is new."""
    county.bus.settle()
    path = upload.start(county, actor, dry_run=True)
    if new_rows := county.call(actor, f"GET {path}")["accepted"]:
        kind = f"importing {description} as {upload.kind} would add a record"
        county.report(Violation("Round trip", kind, f"{new_rows} rows are taken for new."))
