"""The fragment that shows coordinators a volunteer's sign-ups and attendance."""

from flask import Response

from services.activities.domain.courses import valid_passes
from services.activities.domain.records import VolunteerReplica
from services.activities.pages.sign_up_labels import state
from services.activities.store import Store
from services.activities.views import presence
from shared.auth import OutOfScope
from shared.pages import Pages, fragment
from shared.storage.mongo import Document
from shared.web import allow, current


def _earned_qualifications(person: VolunteerReplica) -> list[Document]:
    """Return the volunteer's valid course passes that grant a qualification."""
    return [course_pass for course_pass in valid_passes(person) if course_pass["qualification"]]


def pages(store: Store) -> Pages:
    """Build the fragment, which the volunteers service embeds in the profile page."""
    routes = Pages("person_part", __name__, url_prefix="/activities/parts")

    @routes.get("/people/<string:volunteer_id>")
    @allow("coordinator")
    def show_volunteer_sign_ups(volunteer_id: str) -> Response:
        volunteer = store.people.get(volunteer_id)
        if volunteer is None or not current().reaches(
            "coordinator", volunteer["organisation_path"]
        ):
            raise OutOfScope()  # renders as an empty fragment
        rows = presence.list_attendance_history(volunteer_id, store=store)
        return fragment(
            "activities/parts/person.html",
            rows=rows,
            state=state,
            earned=_earned_qualifications(volunteer),
        )

    return routes
