"""Helpers that test_awards.py shares with other test files."""

from datetime import UTC, datetime

import pytest

from services.registers.store import Store
from shared.ids import id_from

COUNTY, TOWN, VILLAGE, ELSEWHERE = map(id_from, ("county", "town", "village", "elsewhere"))
PATHS = {
    COUNTY: f"/{COUNTY}/",
    TOWN: f"/{COUNTY}/{TOWN}/",
    VILLAGE: f"/{COUNTY}/{TOWN}/{VILLAGE}/",
    ELSEWHERE: f"/{COUNTY}/{ELSEWHERE}/",
}
GRANTS = {
    "chair": [("coordinator", PATHS[COUNTY])],
    "deputy": [("coordinator", PATHS[COUNTY])],
    "town": [("coordinator", PATHS[TOWN])],
    "village": [("coordinator", PATHS[VILLAGE])],
    "neighbour": [("coordinator", PATHS[ELSEWHERE])],
    "administrator": [("administrator", "/")],
    "organiser": [("organiser", PATHS[VILLAGE])],
    "volunteer": [],
}
ROUND = {
    "title": "三八红旗手",
    "organisation_id": COUNTY,
    "level": "county",
    "nominee_type": "person",
    "places": 2,
    "starts": "2026-09-01",
    "nominate_by": "2026-11-30",
    "approval": "省评组函〔2026〕3号",
}
NOMINEE = {"name": "周秀英", "deeds": "照顾独居老人十二年。"}
CONFIRMED = {"confirmed": True, "evidence": "书面材料"}
OPINION, REASON = {"opinion": "同意推荐"}, {"reason": "材料不实"}


class Office:
    """API calls by the people in GRANTS, or with ``by=None`` by the public."""

    def __init__(self, app, bearer, clock):
        self.app, self.bearer, self.clock = app, bearer, clock

    def send(self, method, path, body=None, by="chair", **headers):
        headers |= self.bearer(id_from(by), GRANTS[by]) if by else {}
        return self.app.test_client().open(
            f"/api/v1/{path}", method=method, json=body, headers=headers
        )

    def get(self, path, by="chair"):
        return self.send("GET", path, by=by).json

    def post(self, path, body=None, by="chair", method="POST"):
        response = self.send(method, path, body or {}, by)
        assert response.status_code < 300, response.json
        return response.json

    def problem(self, path, body=None, by="chair", method="POST"):
        """Send a command, and return its problem type, or "" if it succeeds."""
        response = self.send(method, path, body or {}, by)
        return response.json.get("type", "").rpartition("/")[2].rpartition(":")[2]

    def open_round(self, **rules):
        self.award_id = self.post("awards", ROUND | rules)["award_id"]
        return f"awards/{self.award_id}"

    def nominee(self, **values):
        return NOMINEE | {"award_id": self.award_id, "organisation_id": VILLAGE} | values

    def nominate(self, by="organiser", **values):
        return (
            "nominations/" + self.post("nominations", self.nominee(**values), by)["nomination_id"]
        )

    def vetted(self, **values):
        path = self.nominate(**values)
        for step, body in (("review", OPINION), ("vet", CONFIRMED), ("record_consent", CONFIRMED)):
            self.post(f"{path}/{step}", body)
        return path

    def published(self, **values):
        path = self.vetted(**values)
        self.post(f"{path}/publish")
        return path

    def winner(self, **values):
        path = self.published(**values)
        self.clock.advance(days=14)
        self.post(f"{path}/award")
        return path

    def last_days(self):
        """Return the last day of each notice that the public can see."""
        return [notice["last_day"] for notice in self.get("awards/notices", None)["items"]]


@pytest.fixture
def office(shared_app, store, clock, bearer, check_openapi):
    clock.now = datetime(2026, 9, 29, 2, tzinfo=UTC)
    store.database.organisations.insert_many(
        {"_id": key, "path": PATHS[key], "name": f"{level}妇联", "level": level, "status": "active"}
        for key, level in zip(PATHS, ("county", "town", "village", "town"), strict=True)
    )
    home = {"organisation_id": VILLAGE, "organisation_path": PATHS[VILLAGE], "status": "active"}
    store.database.people.insert_many(
        {"_id": id_from(name), "name": name, "number": f"V{id_from(name)[-6:]}", **home}
        for name in GRANTS
    )
    return Office(shared_app.on(Store(store.database, {1: b"1" * 32}), clock), bearer, clock)
