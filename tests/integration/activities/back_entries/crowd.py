"""Past activities with many people, and the office's actions on all of them at once."""

from collections import Counter

from tests.integration.activities.back_entries.town import at
from tests.simulation.features.programme import build_shift, publish

REASON = {"reason": "与签到表不符"}


def register(town, count):
    """Register this many women from a sheet of the 10th, and return their ids."""
    sheet = Crowd(town, [], day=10)
    names = [f"王{chr(0x5A00 + n)}{chr(0x82B0 + n)} 137{n:08}" for n in range(count)]
    lines = [{"shift_id": sheet.shift_id, "person": name, "new": True} for name in names]
    town.submit(*lines)
    return town.county.db.activities["attendance_marks"].distinct("volunteer_id")


class Crowd:
    """These people at an activity from 09:00 to 11:00. The cadre submits, and Sun's sister decides.

    With ``is_scanned``, they were checked in and out on that day of April instead.
    """

    def __init__(self, town, ids, day, *, is_scanned=False):
        self.town = town
        self.ids = ids
        self.batch = ""
        self.start = at(day, 9).replace(month=4) if is_scanned else at(day, 9)
        host = town.county.organisation("East Town")
        if is_scanned:
            shifts = [build_shift(self.start, places=len(ids))]
            activity = publish(town.county, town.cadre, host, shifts=shifts)
        else:
            times = {"start": self.start.isoformat(), "end": at(day, 11).isoformat()}
            body = {"title": f"普法宣传{day}", "kind": "普法", "organisation_id": host.id, **times}
            activity = town.call("POST activities/held", **body)
        self.activity_id = activity["activity_id"]
        self.shift_id = activity["shifts"][0]["shift_id"]
        if is_scanned:
            self._call_the_roll()

    def _call_the_roll(self):
        town = self.town
        people = [{"volunteer_id": key} for key in self.ids]
        town.call(f"POST shifts/{self.shift_id}/entries", people=people, word="电话")
        for action, hour in (("in", 9), ("out", 11)):
            town.county.wait_until(self.start.replace(hour=hour))
            rows = [person | {"action": action} for person in people]
            town.call(f"POST shifts/{self.shift_id}/roll-call", rows=rows)
        town.county.wait_until(self.start.replace(hour=15))
        town.county.bus.settle(all_jobs=True)

    def submit(self):
        lines = [{"shift_id": self.shift_id, "volunteer_id": key} for key in self.ids]
        self.batch = self.town.submit(*lines)

    def approve(self):
        self.town.approve(self.batch, self.town.sun)

    def reverse(self):
        self.town.call(f"POST {self.batch}/reverse", self.town.sun, **REASON)

    def shorten(self):
        """Submit 10:00 as the end."""
        shift = {"shift_id": self.shift_id, "end": self.start.replace(hour=10).isoformat()}
        batch = self.town.call("POST attendances/corrections", shifts=[shift], **REASON)
        self.batch = f"back-entries/batches/{batch['batch_id']}"

    def void(self):
        self.town.call(f"POST activities/{self.activity_id}/void", **REASON)

    def restore(self):
        self.town.call(f"POST activities/{self.activity_id}/restore", **REASON)

    def count_minutes(self):
        """Return how many people have how many minutes here, in the ledger and on the roster."""
        database = self.town.county.db
        query = {"shift_id": self.shift_id}
        ledger = Counter(dict.fromkeys(self.ids, 0))
        for journal in database.hours["journals"].find(query):
            ledger[journal["volunteer_id"]] += journal["lines"][0]["minutes"]
        roster = Counter(
            sum(interval["credited"] for interval in row["intervals"] if not interval["void"])
            for row in database.activities["sign_ups"].find(query)
        )
        return Counter(ledger.values()), roster
