"""A past activity to correct, and helpers for reading its pages."""

from tests.integration.activities.back_entries.town import at

ALONE = {"alone_reason": "只有我一名干部"}
ROUTE = "POST attendances/corrections"


class Held:
    """An activity from 09:00 to 12:00 on the 28th. Mei and Fang stayed, and Lan left at 10:00."""

    def __init__(self, town, *others):
        self.town = town
        activity = town.call(
            "POST activities/held",
            title="普法宣传",
            kind="普法",
            organisation_id=town.county.organisation("East Town").id,
            start=at(28, 9).isoformat(),
            end=at(28, 12).isoformat(),
        )
        self.id = activity["activity_id"]
        self.url = f"/organise/{self.id}"
        self.shift_id = activity["shifts"][0]["shift_id"]
        lines = [self.seat(person) for person in (town.mei, town.fang, *others)]
        self.batch = town.submit(
            *lines, self.seat(town.lan, check_out_at=at(28, 10).isoformat()), **ALONE
        )

    def seat(self, person, **fields):
        return {"shift_id": self.shift_id, "volunteer_id": person.id, **fields}

    def correct(self, *lines, by=None, reason="", **times):
        shift = {"shift_id": self.shift_id} | {key: at.isoformat() for key, at in times.items()}
        batch = self.town.call(ROUTE, by, shifts=[shift], lines=lines, reason=reason)
        return batch["batch_id"]

    def end(self):
        return self.town.county.db.activities["activities"].find_one(self.id)["shifts"][0]["end"]


def attendance_id(town, shift_id, person):
    query = {"shift_id": shift_id, "volunteer_id": person.id}
    return town.county.db.activities["sign_ups"].find_one(query)["intervals"][-1]["attendance_id"]


def text(page, selector):
    return " ".join(page.html.select_one(selector).get_text().split())
