"""The page that hands a person's activities to a new person in charge."""

from flask import Response, request

from services.activities.context import Context
from services.activities.workspace.work_handovers.operations.in_charge import (
    hand_over_activities,
    list_in_charge,
)
from shared.pages import Form, Pages, done, show, t
from shared.people.directory import Directory
from shared.web import allow, current
from shared.web.schemas import Input, Text


class Successor(Input):
    """The form that names the new person in charge."""

    person_in_charge_id = Text(required=True, max=60)


def pages(context: Context) -> Pages:
    routes = Pages("hand_over", __name__, url_prefix="/organise/in-charge")

    @routes.route("/<string:volunteer_id>", methods=["GET", "POST"])
    @allow("organiser")
    def hand_over(volunteer_id: str) -> Response:
        """List the activities and hand them over, by default to the kept profile of a merge."""
        caller = current()
        people = context.store.people
        activities = list_in_charge(volunteer_id, caller, context=context)
        person = people.get(volunteer_id) if activities else None
        kept = people.get(person.get("merged_into") or "") if person else None
        form = Form({"person_in_charge_id": kept["number"] if kept else ""})

        is_active = person is not None and person["status"] == "active"
        is_keeping = "keep" in request.form

        def submit() -> int:
            if is_keeping:  # handing them to herself keeps her in charge without her former role
                return hand_over_activities(volunteer_id, volunteer_id, caller, context=context)
            text = form.load(Successor())["person_in_charge_id"]
            directory = Directory(people.rows, caller.paths("organiser"), context.today)
            successor = directory.require(text, "person_in_charge_id")
            return hand_over_activities(volunteer_id, successor["_id"], caller, context=context)

        if form.sent and form.attempt(submit):
            if is_keeping:
                return done(request.path, "已保留其负责人身份。", "She stays in charge.")
            if remaining := form.result:
                return done(
                    request.path,
                    f"已移交最早的一批活动，还有{remaining}项未移交，请再提交一次。",
                    f"The earliest have been handed over. Repeat this for the other {remaining}.",
                )
            return done(request.path, "活动已移交。", "The activities have been handed over.")
        return show(
            "work_handovers/in_charge.html",
            title=t("移交活动", "Hand over activities"),
            status=form.status,
            back=("/organise?all=1", t("活动", "Activities")),
            form=form,
            person=person,
            is_merged=kept is not None,
            activities=activities,
            has_lost_role=is_active and any(row.get("charge_ended") for row in activities),
        )

    return routes
