"""One published shift, and the steps that tests of families and merges take on it."""

from services.activities.core.sign_ups.operations.waitlist import sweep_waitlists
from tests.integration.activities.samples import ORGANISER, shift_fields, shift_id_of

EIGHT_YEARS_OLD = "2018-06-01"


class ShiftStory:
    """An activity with two shifts of ``places`` places. People are named by their ids."""

    def __init__(self, service, places=5, **fields):
        self.service, self.revision = service, 1
        shifts = [shift_fields(service, hours, places=places) for hours in (49, 60)]
        self.activity = service.publish_activity(shifts=shifts, **fields)
        self.shift_id = shift_id_of(self.activity)
        self.path = f"/activities/{self.activity['activity_id']}"

    def change(self, person, **state):
        """Deliver the person's next state, after publishing the pending events."""
        self.service.publish_events()
        self.revision += 1
        self.service.put_volunteer(person, revision=self.revision, **state)

    def merge(self, duplicate, *chain, targets=None):
        merge = {"merge_chain": [*chain], "merge_targets": targets or [*chain]}
        self.change(duplicate, status="left", merged_into=chain[-1], **merge)

    def undo(self, duplicate, *targets):
        self.change(duplicate, merged_into=None, merge_chain=[], merge_targets=[*targets])

    def family(self):
        """Return a mother and her linked child of eight."""
        mother = self.service.put_volunteer()
        return mother, self.service.put_volunteer(birth_date=EIGHT_YEARS_OLD, guardian_ids=[mother])

    def join(self, person, *children, **body):
        by = self.service.bearer(person, child_ids=list(children))
        path = f"/shifts/{self.shift_id}/sign-ups"
        return self.service.request("POST", path, {"child_ids": children, **body}, by=by)

    def admit(self, *people, **body):
        """Add people as the organiser, and return each line's outcome."""
        body |= {"people": [{"volunteer_id": key} for key in people], "word": "by phone"}
        path = f"/shifts/{self.shift_id}/entries"
        rows = self.service.request("POST", path, body, by=ORGANISER).json["rows"]
        return [row["outcome"] for row in rows]

    def row(self, person, shift=0):
        return self.service.store.sign_ups.get_for_shift(shift_id_of(self.activity, shift), person)

    def act(self, person, action, by=None, **body):
        """Post an action on the person's sign-up, as that person unless ``by`` is given."""
        path = f"/sign-ups/{self.row(person)['_id']}/{action}"
        return self.service.request("POST", path, body, by=by or person)

    def statuses(self, *people, shift=0):
        """Fill free places from the waitlist, check the counter and return the statuses."""
        sweep_waitlists(context=self.service.context)
        counters = self.service.store.places.list_for_activities([self.activity["activity_id"]])
        rows = [row["status"] for row in self.service.sign_ups()]
        assert sum(counter["taken"] for counter in counters) == rows.count("accepted")
        assert sum(counter["waiting"] for counter in counters) == rows.count("waitlisted")
        return [(self.row(person, shift) or {}).get("status") for person in people]
