"""Helpers that test_committee.py shares with other test files."""

import io
import json

import pytest

from services.registers.workspace.import_export.cases.jobs import run_imports
from shared.ids import id_from
from tests.integration.registers.desks import COUNTY, PATHS, TOWN, VILLAGE
from tests.support.import_answers import import_agreeing

OTHER_VILLAGE = id_from("other village")
SIXTH_TERM = {"ordinal": 6, "starts": "2026-09-01", "ends": "2031-08-31"}


class Office:
    """The county's coordinator, with the fifth term and the villages 青禾村 and 红星村."""

    def __init__(self, village):
        self.village, self.database = village, village.database
        first = self.database.organisations.find_one({"_id": VILLAGE})
        path = f"{PATHS[TOWN]}{OTHER_VILLAGE}/"
        second = first | {"_id": OTHER_VILLAGE, "path": path, "name": "红星村妇联"}
        self.database.organisations.insert_one(second)
        self.change_organisation(VILLAGE, name="青禾村妇联")
        term = {"ordinal": 5, "starts": "2021-06-01", "ends": "2026-11-30"}
        term = self.post("committee-terms", organisation_id=COUNTY, **term)
        self.term_id = term["committee_term_id"]
        self.term = f"committee-terms/{self.term_id}"

    def get(self, path):
        return self.village.get(path, self.village.county)

    def post(self, path, **body):
        return self.village.post(path, self.village.county, **body)

    def refusal(self, path, **body):
        return self.village.refusal(path, self.village.county, **body)

    def add(self, name, **values):
        body = {"term_id": self.term_id, "name": name, "post": "member"} | values
        return self.post("committee-members", **body)["committee_member_id"]

    def record(self, member_id, day, text="走访五户"):
        return self.post("committee-duties", member_id=member_id, day=day, kind="visit", text=text)

    def in_office(self, day="2026-09-28"):
        return [member["name"] for member in self.get(f"committee?day={day}")["items"]]

    def counted(self, kind, day):
        """Count the seats that the fact rows have on a day."""
        query = {"what": "seat", "kind": kind, "day": {"$lte": day}}
        return self.database.lines.count_documents(query | {"until": {"$not": {"$lte": day}}})

    def change_organisation(self, key, **values):
        self.database.organisations.update_one({"_id": key}, {"$set": values})

    def import_list(self, table, choices=None, **options):
        def send(mapping):
            form = {"organisation_id": COUNTY, "file": (io.BytesIO(table.encode()), "a.csv")}
            form |= options | ({"mapping": (io.BytesIO(mapping), "a.json")} if mapping else {})
            village = self.village
            job = village.call("POST", "imports/committee", village.county, data=form).json
            run_imports(context=village.context)
            return self.get(f"imports/committee/{job['id']}")

        return import_agreeing(send, choices and json.dumps(choices).encode())


def form_with(field, page):
    return next(form for form in page.forms.values() if field in form.fields)


@pytest.fixture
def office(village):
    return Office(village)
