"""A county whose town (镇) has two villages, 东河村 and 西山村, beside a second town, 邻镇.

The clock stands on 3 May 2026. ``serve`` credits 148 minutes, by default that day in 镇.
"""

import pytest

from services.hours.core.ledger.domain.imported import build_import
from services.hours.core.ledger.domain.journals import parse_account_id
from shared.contracts.volunteers import OrganisationChanged, VolunteerRegistered
from shared.ids import id_from, new_id
from shared.spreadsheets import read_sheets
from tests.integration.hours.access_matrix.callers import COUNTY, PATH, TOWN
from tests.integration.hours.office_site import OfficeSite
from tests.integration.hours.service import organisation, person

EAST = f"{PATH}{'5' * 24}/"
WEST = f"{PATH}{'6' * 24}/"
NEIGHBOUR = f"/{COUNTY}/{'7' * 24}/"
MAY = "from=2026-05-01&to=2026-05-31"


def id_of(path):
    return path.split("/")[-2]


class Town:
    def __init__(self, site: OfficeSite):
        self.site = site
        self.service = site.service
        self.service.replicate(
            OrganisationChanged,
            organisation("东河村妇联", EAST, level="village"),
            organisation("西山村妇联", WEST, level="village"),
            organisation("邻镇", NEIGHBOUR),
        )

    def add(self, number, name, path=EAST, **more):
        data = person(id_from(number), path, name=name, number=number, **more)
        self.service.replicate(VolunteerRegistered, data)

    def serve(self, number, *times, host=PATH, **more):
        place = {"organisation_id": id_of(host), "organisation_path": host}
        more.setdefault("name", new_id())
        return self.site.credit_attendance(*times, volunteer_id=id_from(number), **place, **more)

    def import_hours(self, number, day, minutes):
        decision = {"volunteer_id": id_from(number), "organisation_id": TOWN}
        decision |= {"organisation_path": PATH, "import_id": "", "submitted_by": ""}
        row = {"key": "", "date": day, "title": None, "source": "", "honorary": False}
        journal = build_import(
            new_id(),
            decision | {"approved_by": ""},
            row | {"minutes": minutes},
            self.service.clock(),
            self.service.context.zone,
        )
        self.service.database["journals"].insert_one(dict(journal))
        account = journal["lines"][1]["account"]
        self.service.database["accounts"].update_one(
            {"_id": account},
            {"$set": parse_account_id(account), "$inc": {"minutes": -minutes}},
            upsert=True,
        )
        self.service.store.counts.rebuild()

    def read(self, query=MAY, key=TOWN):
        path = f"hours/by-person?organisation_id={key}&{query}"
        response = self.site.request("GET", path, by=self.site.approver)
        assert response.status_code == 200, response.json
        return response.json

    def open(self, path="", query="", key=TOWN, **options):
        browser = self.site.open(grants=[("coordinator", f"/{COUNTY}/")], language="zh")
        return browser.get(f"/office/reports{path}?organisation_id={key}&{query}", **options)

    def workbook(self, query="", key=TOWN):
        """Return each sheet's lines by its name, without the empty cells."""
        sheets = read_sheets("table.xlsx", self.open("/by-person.xlsx", query, key).body)
        return {
            sheet.name: [[*filter(None, line.cells)] for line in sheet.lines] for sheet in sheets
        }


@pytest.fixture
def town(office_site):
    return Town(office_site)
