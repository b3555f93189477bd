"""A town with a reward shop and volunteers who can redeem."""

from collections.abc import Callable
from typing import Any

from flask.testing import FlaskClient

from services.hours.core.ledger.domain.journals import volunteer_account
from shared.ids import id_from
from tests.integration.hours.access_matrix.callers import COUNTY, OTHER, PATH, TOWN, VOLUNTEER
from tests.integration.hours.service import AT, HoursService
from tests.integration.hours.time_credits.wallets import THIRD, fill
from tests.integration.hours.time_credits.wallets import open_office as set_up_wallets
from tests.unit.hours.attendances import at, attendance

OFFICER = "9" * 24
COORDINATOR = [("coordinator", f"/{COUNTY}/")]
ORGANISER = [("organiser", PATH)]
OFFER = {
    "organisation_id": TOWN,
    "title": "洗衣液",
    "place": "湖镇积分超市",
    "minutes": 60,
    "stock": 3,
}

TRAINING = {
    "organisation_id": TOWN,
    "title": "急救培训",
    "content": "心肺复苏与包扎",
    "minutes": 180,
    "date": "2026-05-03",
}
ACTIVITY = id_from("activity", "rewards")


def replicate_activity(service: HoursService, **more: Any) -> None:
    """An activity of the town on 3 May 2026 from 9:00 to 11:30."""
    row = {
        "activity_id": ACTIVITY,
        "title": "敬老院陪伴",
        "kind": "elderly",
        "organisation_id": TOWN,
        "organisation_path": PATH,
        "person_in_charge_id": OFFICER,
        "address": "东湖南门",
        "status": "ended",
        "shifts": [{"shift_id": "s", "start": at("09:00"), "end": at("11:30")}],
        "start": at("09:00"),
        "end": at("11:30"),
        "revision": 1,
        **more,
    }
    service.store.replicas.kept["activities"].keep([row])


def attend(who: str, **more: Any) -> dict[str, Any]:
    """Return the event data of an attendance at that activity."""
    data = {"activity_id": ACTIVITY, "organisation_id": TOWN, "organisation_path": PATH}
    return {**attendance(name=who, volunteer_id=who), **data, **more}


def set_served_minutes(service: HoursService, who: str, minutes: int) -> None:
    """Set an account's minutes directly, without a journal."""
    row = {"$set": {"minutes": minutes, "journals": 1, "attendances": 1}}
    service.database["accounts"].update_one({"_id": volunteer_account(who)}, row, upsert=True)


def set_rules(service: HoursService, **values: Any) -> None:
    """Set the town's rules."""
    row = {"organisation_id": TOWN, "path": PATH, "from": "2020-01-01", "by": "x", "at": AT}
    service.database["rules"].replace_one(
        {"_id": "town"}, {**row, "values": values, "taken_back": None}, upsert=True
    )


def open_office(service: HoursService, minutes: int = 300) -> None:
    """Give three volunteers ``minutes`` of time credits, with no minimum hours to redeem."""
    set_up_wallets(service)
    set_rules(service, redeem_from=0)
    for who in (VOLUNTEER, OTHER, THIRD):
        fill(service, **{f"volunteer__{who}": minutes})


class Shop:
    """Calls the API as a volunteer, an organiser or a coordinator (``officer``)."""

    def __init__(
        self, service: HoursService, api: FlaskClient, bearer: Callable[..., dict[str, str]]
    ) -> None:
        self.service, self.api = service, api
        open_office(service)
        self.officer = bearer(OFFICER, COORDINATOR, "en")
        self.organiser = bearer(OFFICER, ORGANISER, "en")
        self.people = {who: bearer(who, (), "en") for who in (VOLUNTEER, OTHER, THIRD)}
        self.bearer = bearer

    def request(
        self, method: str, path: str, body: Any = None, *, by: Any = VOLUNTEER, **more: str
    ) -> Any:
        headers = (self.people[by] if isinstance(by, str) else by) | more
        return self.api.open(f"/api/v1/{path}", method=method, json=body, headers=headers)

    def offer(self, **more: Any) -> str:
        """Create an offer and return its id."""
        response = self.request("POST", "offers", {**OFFER, **more}, by=self.officer)
        assert response.status_code == 201, response.text
        return str(response.json["offer_id"])

    def reserve(self, offer_id: str, who: str = VOLUNTEER, **more: Any) -> Any:
        return self.request("POST", f"offers/{offer_id}/reservations", more or {}, by=who)

    def stock(self, offer_id: str) -> int:
        return int(self.service.store.offers.get(offer_id)["stock"])

    def wallet(self, who: str = VOLUNTEER) -> int:
        return int(self.service.store.wallets.find(f"volunteer:{who}")["minutes"])

    def event_types(self, collection: str = "reservations") -> list[str]:
        """Return the types of the collection's unpublished events."""
        rows = self.service.database[collection].find({"outbox": {"$exists": True}})
        return sorted(event["type"].partition(".")[2] for row in rows for event in row["outbox"])
