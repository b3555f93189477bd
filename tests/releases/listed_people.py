"""People without an ID number for a release's data: imported from a list, or entered on site."""

from deploy.county.waiting import wait_for
from tests.browser.sample_office import SampleOffice

IMPORTED_NAMES = ("冯彩云", "蒋素珍")
CONFIRMED_NAME = "沈阿香"
UNCONFIRMED_NAME = "韩招娣"


def add_listed_people(office: SampleOffice) -> None:
    """Import two adults, and enter two people on site. The coordinator confirms one of those."""
    _import_list(office)
    entries = {
        "people": [
            {"written": f"{name} 女 62", "new": True} for name in (CONFIRMED_NAME, UNCONFIRMED_NAME)
        ],
        "word": "现场报名",
        "here": True,
    }
    office.post(f"shifts/{office.known['shift_id']}/entries", entries, office.organiser)
    confirmation = {"volunteer_ids": [find_listed_id(office, CONFIRMED_NAME)]}
    office.post("volunteers/entry-confirmations", confirmation, office.coordinator)
    office.settle()


def find_listed_id(office: SampleOffice, name: str) -> str:
    """Return the id of the person who was recorded by this name, once she is stored."""
    people = office.live_system.county.databases.volunteers["people"]
    query = {"name": name, "by_name_only": True}
    wait_for(lambda: people.count_documents(query) == 1, f"the profile of {name}")
    return str(people.distinct("_id", query)[0])


def _import_list(office: SampleOffice) -> None:
    rows = "".join(f"{name},女,是\n" for name in IMPORTED_NAMES)
    job = office.client.upload(
        "/api/v1/imports/volunteers",
        ("名单.csv", f"姓名,性别,本人同意\n{rows}".encode(), "text/csv"),
        token=office.coordinator.token,
        key="listed people",
        organisation_id=office.organiser.organisation_id,
        adults="true",
    )
    path = f"imports/volunteers/{job['id']}"
    wait_for(lambda: office.get(path, office.coordinator)["state"] == "done", "the list's import")
