"""A village with families, used through the API and the pages."""

import bson

from shared.ids import id_from
from shared.parsing.identity_numbers import check_character
from tests.integration.registers import desks
from tests.integration.registers.desks import COUNTY, OTHER_TOWN, PATHS, VILLAGE
from tests.support.shared_apps import find_everywhere

TEAM = id_from("team")


def identity_number(born, serial=2):
    digits = f"330100{born}{serial:03}"
    return digits + check_character(digits)


class Village:
    def __init__(self, app, context, bearer, visitor):
        self.app, self.context, self._bearer, self._visitor = app, context, bearer, visitor
        self.database = database = context.store.database
        desks.add_organisations(database)
        database.organisations.update_many({}, {"$set": {"code": ""}})
        home = {"organisation_id": COUNTY, "organisation_path": PATHS[COUNTY]}
        database.teams.insert_one({"_id": TEAM, "name": "爱心妈妈队", "status": "active", **home})
        self.director = desks.add_person(database, "村主席", VILLAGE, "coordinator")
        self.neighbour = desks.add_person(database, "邻镇主席", OTHER_TOWN, "coordinator")
        self.county = desks.add_member(database, "县权益部", COUNTY)

    def add_volunteer(self, name, *, checked_on=None, born="1980-01-01"):
        volunteer = desks.add_person(self.database, name, COUNTY)
        self.replicate(volunteer, birth_date=born, team_ids=[TEAM])
        if checked_on:
            check = {"checked_on": checked_on, "source": "派出所", "organisation_id": VILLAGE}
            self.post("screenings", volunteer_id=volunteer.volunteer_id, **check)
        return volunteer

    def replicate(self, person, **values):
        self.database.people.update_one({"_id": person.volunteer_id}, {"$set": values})

    def add_family(self, name="李秀兰", **values):
        return self.post("families", **self.family(name, **values))["family_id"]

    def family(self, name="李秀兰", **values):
        usual = {"organisation_id": VILLAGE, "types": ["illness"], "consent": "self"}
        return {"name": name, **usual, **values}

    def pair(self, family_id, volunteer, **values):
        values |= {"family_id": family_id, "volunteer_id": volunteer.volunteer_id}
        return self.post("pairings", **values)["pairing_id"]

    def call(self, method, path, by=None, headers=None, **options):
        headers = self._bearer(*self._credentials(by)) | (headers or {})
        client = self.app.test_client()
        return client.open(f"/api/v1/{path}", method=method, headers=headers, **options)

    def get(self, path, by=None):
        response = self.call("GET", path, by)
        assert response.status_code == 200, response.json
        return response.json

    def can_open(self, path, by):
        return {200: True, 404: False}[self.call("GET", path, by).status_code]

    def post(self, path, by=None, **body):
        response = self.call("POST", path, by, json=body)
        assert response.status_code < 300, response.json
        return response.json

    def refusal(self, path, by=None, **body):
        response = self.call("POST", path, by, json=body)
        assert 400 <= response.status_code < 500, response.json
        return response.json["type"].rpartition("/")[2]

    def browser(self, by=None):
        return self._visitor(self.app, *self._credentials(by))

    def dump(self):
        return b"".join(map(bson.encode, find_everywhere(self.database))).decode(errors="replace")

    def _credentials(self, by):
        by = by or self.director
        return by.volunteer_id, [(grant.role, grant.organisation_path) for grant in by.grants]
