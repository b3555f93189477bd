"""Helpers that test_stand_ins.py shares with other test files."""

from tests.integration.activities.samples import shift_and_role_ids, shift_fields


class Shift:
    def __init__(self, service, waiting=0, places=1, is_early=False, **fields):
        self.service, shifts = service, [shift_fields(service, places=places)]
        self.activity = service.publish_activity(shifts=shifts, withdrawal_minutes=1440, **fields)
        self.id, self.role_id = shift_and_role_ids(self.activity)
        self.giver, *self.waiting = service.put_volunteers(1 + waiting)
        self.sign_up_id = service.sign_up(self.id, self.giver).json["sign_up_id"]
        self.accept(self.sign_up_id)
        for person in self.waiting:
            service.sign_up(self.id, person)
        service.clock.advance(hours=1 if is_early else 40)
        service.publish_events()

    def accept(self, sign_up_id):
        path = f"/sign-ups/{sign_up_id}/accept"
        return self.service.request("POST", path, by=self.service.organiser_headers())

    def offer(self, method="POST"):
        path = f"/sign-ups/{self.sign_up_id}/stand-in-offer"
        return self.service.request(method, path, by=self.giver)

    def take(self, person, **body):
        offer_id = self.service.get_sign_up(self.sign_up_id)["stand_in_offer"]["offer_id"]
        path = f"/api/v1/shifts/{self.id}/stand-in-offers/{offer_id}/take"
        client = self.service.client.application.test_client()
        return client.post(path, json=body, headers=self.service.bearer(person))

    def offers(self, person, query=""):
        path = f"/activities/{self.activity['activity_id']}/stand-in-offers{query}"
        return self.service.request("GET", path, by=person).json["items"]

    def holders(self):
        """Return who has a place, after checking the counter."""
        rows = [row for row in self.service.sign_ups() if row["shift_id"] == self.id]
        statuses = [row["status"] for row in rows]
        counter = self.service.store.places.get(f"{self.id}:{self.role_id}")
        counts = [statuses.count(status) for status in ("accepted", "waitlisted", "applied")]
        assert [counter[name] for name in ("taken", "waiting", "applied")] == counts
        return {row["volunteer_id"] for row in rows if row["status"] == "accepted"}
