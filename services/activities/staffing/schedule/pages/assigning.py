"""Assign a suggested person from a shift's panel. The API does so with a shift's ``entries``."""

from flask import Response

from services.activities.context import Context
from services.activities.on_site.add_people.operations.entry import EnterPeople, enter_people
from services.activities.on_site.add_people.operations.lines import PersonLine
from services.activities.staffing.schedule.pages.selection import PATHS
from shared.pages import Form, Pages, done, t
from shared.web import allow, current
from shared.web.schemas import Id, Input


class AssignmentForm(Input):
    volunteer_id = Id(required=True)
    role_id = Id(required=True)


def pages(context: Context) -> Pages:
    routes = Pages("assigning", __name__)

    @routes.post("/office/schedule/shifts/<string:shift_id>/assign")
    @allow("organiser")
    def assign(shift_id: str) -> Response:
        """Give the person a place at once. She is notified, and can cancel like anyone else."""
        body = Form().load(AssignmentForm())
        message = EnterPeople(
            shift_id,
            [PersonLine(volunteer_id=body["volunteer_id"])],
            current(),
            word=t("排班时安排", "Assigned on the schedule"),
            role_id=body["role_id"],
        )
        [outcome] = enter_people(message, context=context)
        href = f"{PATHS['week']}?shift={shift_id}"
        if refusal := outcome.refusal:
            return done(href, refusal.text("zh"), refusal.text("en"), is_refusal=True)
        name = (outcome.person or {})["name"]
        if outcome.status == "repeated":
            return done(href, f"{name}已在本场名单中。", f"{name} is already on this shift.")
        return done(
            href,
            f"已安排{name}。没有账号的人可能收不到通知，请另行告知。",
            f"{name} is assigned. Someone without an account may get no message: let her know.",
        )

    return routes
