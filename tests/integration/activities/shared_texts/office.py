"""A town's office that writes about its activities, and erases volunteers."""

from contextlib import suppress
from typing import Any

from shared.contracts.envelope import decode_body
from shared.contracts.volunteer_fields import ERASED_NAME
from shared.contracts.volunteers_privacy import ErasureRequested
from shared.ids import new_id
from shared.messaging.outcomes import Hold
from shared.storage import outbox
from shared.storage.mongo import Document
from tests.integration.activities.browsers import browser_for, main_text
from tests.integration.activities.bulletins.commands import BULLETINS, cadre, log_activity, start
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import ORGANISER, PATHS, TOWN
from tests.integration.activities.scenario import ShiftScenario

ERASED_REVISION = 9


def collections_with(service: ActivitiesService, name: str) -> list[str]:
    database = service.store.database
    stored = {key: list(database[key].find()) for key in database.list_collection_names()}
    stored[outbox.HISTORY] = [decode_body(row["body"]) for row in stored[outbox.HISTORY]]
    return [key for key, rows in stored.items() if name in str(rows)]


def link_in_list(service: ActivitiesService, spelling: str, volunteer_id: str) -> None:
    scenario = ShiftScenario(service, people=0, places=20)
    choices = [{"row": 0, "volunteer_id": volunteer_id}]
    body = {"text": f"1. {spelling}", "word": "接龙", "adults": True, "choices": choices}
    path = f"/shifts/{scenario.shift_id}/pasted-list"
    service.request("POST", path, body, by=scenario.organiser_headers())
    assert spelling in service.store.remembered_names.rows.distinct("name")


class Office:
    def __init__(self, service: ActivitiesService) -> None:
        self.service = service
        self.child_born = f"{service.clock.now.year - 14}-01-01"

    def call(self, method: str, path: str, body: Any = None) -> Document:
        response = self.service.request(method, path, body, by=cadre(self.service))
        assert response.status_code < 300, response.json
        return response.json

    def browser(self) -> Any:
        return browser_for(self.service, ORGANISER, [("coordinator", PATHS[TOWN])])

    def hold(self, summary: str, *volunteer_ids: str, **fields: Any) -> str:
        """Log an activity whose people are on a batch that awaits approval."""
        activity_id = log_activity(self.service, summary=summary, closed=False, **fields)
        shift_id = self.stored(activity_id)["shifts"][0]["shift_id"]
        if lines := [{"shift_id": shift_id, "volunteer_id": key} for key in volunteer_ids]:
            self.call("POST", "/attendances/batches", {"lines": lines, "reason": "签到表遗失"})
        return activity_id

    def stored(self, activity_id: str) -> Document:
        return self.service.store.activities.get(activity_id)

    def bulletin_path(self, activity_id: str) -> str:
        return f"{BULLETINS}/{start(self.service, activity_id)['bulletin_id']}"

    def read_bulletin(self, activity_id: str) -> Document:
        return start(self.service, activity_id)

    def publish_bulletin(self, activity_id: str) -> str:
        return self.call("PUT", f"{self.bulletin_path(activity_id)}/news", {})["news_id"]

    def write_news(self, text: str) -> str:
        """Write a news item by hand, and return its id."""
        self.service.clock.advance(seconds=1)
        page = self.browser().get("/office/front/news")
        form = next(form for form in page.forms.values() if "title" in form.fields)
        form["title"] = "好人好事"
        form["text"] = text
        self.last_page = form.submit().follow()
        return self.service.store.news.page_all(None, 1)[0][0]["_id"]

    def read_news(self, news_id: str) -> str:
        return main_text(browser_for(self.service).get(f"/news/{news_id}"))

    def leave_off(self, *volunteer_ids: str, is_left_off: bool = True) -> None:
        left_off_names = self.service.store.left_off_names
        now = self.service.clock()
        for key in volunteer_ids:
            left_off_names.request_choice(key, is_left_off=is_left_off, by=None, at=now)
        left_off_names.publish(volunteer_ids, now)

    def blank_profile(self, volunteer_id: str) -> None:
        """Deliver the first of an erasure's two events."""
        person = self.service.store.people.require(volunteer_id)
        kept = ("birth_date", "organisation_id", "organisation_path", "merged_ids", "merged_into")
        self.service.put_volunteer(
            volunteer_id,
            **{field: person[field] for field in kept if field in person},
            name=ERASED_NAME,
            phone=None,
            status="left",
            closed="erased",
            revision=ERASED_REVISION,
        )

    def erase(
        self, volunteer_id: str, *duplicate_ids: str, by_herself: bool = False, **data: str
    ) -> None:
        name = self.service.store.people.require(volunteer_id)["name"]
        self.blank_profile(volunteer_id)
        self.service.publish_events()
        request = {
            "request_id": new_id(),
            "volunteer_id": volunteer_id,
            "record_ids": [volunteer_id, *duplicate_ids],
            "revision": ERASED_REVISION,
            "contacts": [],
            "names": [name],
            "own_records_only": by_herself,
            **data,
        }
        with suppress(Hold):  # it waits for the relay if its own events resemble her name
            self.service.deliver(ErasureRequested, request)
        self.service.publish_and_consume()
        self.service.deliver(ErasureRequested, request)
