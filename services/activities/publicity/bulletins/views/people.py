"""Describe the people of a bulletin's activities."""

from collections.abc import Iterable, Sequence

from services.activities.context import Context
from services.activities.core.shared_texts.store.filters import MentionedPeople
from services.activities.publicity.bulletins.domain.facts import Volunteers
from services.activities.publicity.bulletins.views.subjects import Subject


class People(MentionedPeople):
    """The people whose names may occur in a bulletin, with what its sentences say about them."""

    def __init__(
        self, subjects: Sequence[Subject], writer_id: str, path: str, context: Context
    ) -> None:
        store = context.store
        activity_ids = [key for subject in subjects for key in subject.activity_ids]
        super().__init__(
            activity_ids, path, [writer_id], database=store.database, today=context.today
        )
        self.load_everyone()
        paths = {person["organisation_path"] for person in self.profiles.values()}
        units = store.replicas.organisations(
            {key for own in paths for key in own.split("/") if key}
        )
        self._villages = {
            key: unit["name"] for key, unit in units.items() if unit["level"] == "village"
        }

    def shareable_name(self, volunteer_id: str) -> str:
        person = self.get(volunteer_id)
        return person["name"] if person and self.may_name(volunteer_id) else ""

    def may_show_everyone(self, subject: Subject) -> bool:
        """Return whether all who may be in the photos may be named, even if not yet recorded."""
        activity_ids = set(subject.activity_ids)
        expected_ids = {
            link.volunteer_id
            for link in self.links
            if link.may_have_attended and link.activity_id in activity_ids
        }
        return all(map(self.may_name, subject.attendee_ids | expected_ids))

    def has_erased_person(self, subject: Subject) -> bool:
        return any(
            self.is_erased(link.volunteer_id)
            for link in self.links
            if link.activity_id in subject.activity_ids
        )

    def may_name_erased_person(self, subject: Subject) -> bool:
        """Return whether the subject's texts may have a name that no filter can recognise.

        An erasure removes her name from the summary as it is then. It has not done so if the
        summary was edited later, or if her erasure recorded no cleaned summaries.
        """
        revisions = {row["_id"]: row.get("summary_revision", 0) for row in subject.activities}
        for link in self.links:
            if link.activity_id in revisions and self.is_erased(link.volunteer_id):
                cleaned = (self.get(link.volunteer_id) or {}).get("cleaned_summaries", {})
                if cleaned.get(link.activity_id) != revisions[link.activity_id]:
                    return True
        return False

    def describe(self, volunteer_ids: Iterable[str]) -> Volunteers:
        people = [self.get(key) or {} for key in volunteer_ids]
        village_ids = {self._village_id(person.get("organisation_path", "")) for person in people}
        return Volunteers(
            are_women=all(person.get("sex") == "female" for person in people),
            villages=[]
            if "" in village_ids
            else sorted(self._villages[key] for key in village_ids),
        )

    def _village_id(self, path: str) -> str:
        """Return the highest village on the path: a merged one lies under its successor."""
        return next((key for key in path.split("/") if key in self._villages), "")
