"""The timed actions on a year's records. Their size is the number of activities, unless stated."""

import tempfile

from tests.benchmarks.decade.builder import run_command
from tests.benchmarks.office.village import Village, lines_of
from tests.benchmarks.releases import CURRENT

_CERTIFICATES = 10


def read_pages(village: Village) -> None:
    """Time the second request, because a process compiles its templates at the first."""
    size = village.year.activities
    year = village.now.year
    place = f"organisation_id={village.id}"
    pages = {
        "Overview": (size, f"/office/overview?{place}"),
        "Overview in Excel": (size, f"/office/overview/work.xlsx?{place}"),
        "A figure's records": (size, f"/office/overview/records?{place}&figure=activities"),
        "Past activities": (size, f"/organise/past?{place}"),
        "Sheet of typed figures": (size, f"/desk/reported/sheet?{place}"),
        "Work report in Word": (size, f"/api/v1/reports/{year}?{place}&format=docx"),
        "Directory by background": (village.size, f"/office/people?{place}&political_status=party"),
        "Export with whole phones": (
            village.size,
            f"/api/v1/volunteers/export?{place}&format=xlsx&whole_phones=true",
        ),
    }
    village.meter.settle()
    for _, path in pages.values():
        _download(village, path)
    for title, (rows, path) in pages.items():
        with village.meter.time(title, rows, is_read=True):
            _download(village, path)


def print_certificates(village: Village) -> None:
    """Print one certificate for each of some members, who have served three times."""
    coordinator = village.coordinator
    volunteer_ids = list(village.members)[: _CERTIFICATES * village.scale]
    lines = [line for _ in range(3) for line in lines_of(village.log_activity(), volunteer_ids)]
    village.meter.settle()
    village.approve(village.submit_batch(lines))
    signatories = {"responsible": "周敏", "handler": "孙丽", "contact": "0575-85550100"}
    coordinator.call("PUT", f"certificates/issuers/{village.id}", json=signatories)
    with village.meter.time("Print certificates", len(volunteer_ids)):
        issued = coordinator.post("certificates/prints", volunteer_ids=volunteer_ids)
        coordinator.call("GET", f"certificates/prints/{issued['print_id']}.pdf")
    if issued["skipped"]:
        raise RuntimeError(f"certificates were skipped: {issued['skipped'][0]}")


def keep_records(village: Village) -> None:
    """Archive the year, export everything, and back up the installation, with all its villages."""
    coordinator = village.coordinator
    size = village.year.activities
    body = {
        "organisation_id": village.id,
        "year": village.now.year,
        "fonds": f"J{village.scale:03}",
    }
    with village.meter.time("Archive the year", size):
        for route in ("archives/activities", "archives"):
            path = f"{route}/{coordinator.post(route, **body)['archive_id']}"
            coordinator.wait_while(path, "state", "building")
            coordinator.call("GET", f"{path}/package.zip")
    with village.meter.time("Move out", size, is_read=True):
        for service in ("volunteers", "activities", "hours", "registers"):
            coordinator.call("GET", f"exports/{service}", params={"organisation_id": village.id})
    with (
        tempfile.TemporaryDirectory() as folder,
        village.meter.time("Back up", size, is_read=True),
    ):
        run_command(village.system.folder, "backup", folder, release=village.system.release)


def merge_and_erase(village: Village) -> None:
    coordinator = village.coordinator
    size = village.year.activities
    merged, kept, erased = village.year.regular_ids
    number = coordinator.get(f"volunteers/{erased}")["number"]
    with village.meter.time("Merge two profiles", size):
        checks = {"documents_checked": True} | _phone_check(village)
        coordinator.post(f"volunteers/{merged}/merge", into=kept, reason="同一人", **checks)
    with village.meter.time("Erase an account", size):
        coordinator.post(f"volunteers/{erased}/erasure", number=number, received="in_person")
        coordinator.wait_while(f"volunteers/{erased}/erasure", "state", "running")


def merge_villages(village: Village) -> None:
    """Merge a new village whose members have served once, without the other actions' records."""
    merged = Village(village.system, village.meter, village.inputs, village.scale)
    lines = lines_of(merged.log_activity(), list(merged.members))
    merged.approve(merged.submit_batch(lines))
    body = {"from_organisation_id": merged.id, "to_organisation_id": village.id}
    with village.meter.time("Merge two villages", merged.size):
        village.administrator.post("successions", **body, reason="并村", hands_over=True)


def _phone_check(village: Village) -> dict[str, bool]:
    """Release 0.8 does not ask whose phone is kept, and refuses the field."""
    return {"phone_checked": True} if village.system.release.name == CURRENT else {}


def _download(village: Village, path: str) -> None:
    if path.startswith("/api/v1/"):
        village.coordinator.call("GET", path.removeprefix("/api/v1/"))
    else:
        village.coordinator.open(path)
