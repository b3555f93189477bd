"""The page on which an organiser adds people to a shift from a pasted list."""

from flask import Response, request

from services.activities.context import Context
from services.activities.operations.presence.admission import LineOutcome, PersonLine
from services.activities.operations.presence.enter_people import EnterPeople, enter_people
from services.activities.operations.rosters.shift_overview import get_shift_overview
from services.activities.pages.onsite import check_in_phase
from services.activities.pages.people_list import PeopleList, build_rows, read_people
from shared.pages import Both, Form, Pages, show, t
from shared.people.lists import EmptyList
from shared.web import allow, current

_CONSENT_LABELS = {
    "phone": Both("电话中同意", "Agreed by phone"),
    "here": Both("当面同意", "Agreed in person"),
    "list": Both("本人在报名表上签字", "Signed on a list"),
}


def pages(context: Context) -> Pages:
    """Build the page: paste a list, check its preview (``?preview``), then confirm it."""
    routes = Pages("entering", __name__, url_prefix="/onsite")

    @routes.route("/<string:shift_id>/enter", methods=["GET", "POST"])
    @allow("volunteer")
    def submit_list(shift_id: str) -> Response:
        """Show the form, preview the pasted list or add the people on it."""
        form = Form()
        shift = get_shift_overview(shift_id, current(), context=context)
        is_preview, pasted = "preview" in request.args, PeopleList()

        def submit() -> list[LineOutcome]:
            nonlocal pasted
            pasted = read_people("people")
            if not pasted.people and "people" in request.form:
                raise EmptyList(field="people")
            return _add_people(shift_id, pasted.people, form, context, dry_run=is_preview)

        succeeded = form.sent and form.attempt(submit)
        rows = build_rows(pasted.people, form.result or [], context)
        state = check_in_phase(shift, context.clock())
        return show(
            "activities/add_people.html",
            title=t("登记人员", "Add people"),
            status=form.status,
            back=(f"/onsite/{shift_id}", t("现场", "On site")),
            shift=shift,
            state=state,
            form=form,
            done=[row for row in rows if row.is_accepted and not is_preview],
            open_rows=[row for row in rows if is_preview or not row.is_accepted],
            ignored=pasted.ignored,
            is_preview=is_preview,
            consent_labels=_CONSENT_LABELS,
            arrived=form.ticked("here") if form.sent else state == "open",
            fresh=not form.sent or succeeded,
        )

    return routes


def _add_people(
    shift_id: str, people: list[PersonLine], form: Form, context: Context, *, dry_run: bool
) -> list[LineOutcome]:
    message = EnterPeople(
        shift_id,
        people,
        current(),
        word=str(_CONSENT_LABELS.get(form.value("word"), _CONSENT_LABELS["here"])),
        role_id=form.value("role_id") or None,
        here=form.ticked("here"),
        over_places=form.ticked("over_places"),
        dry_run=dry_run,
    )
    return enter_people(message, context=context)
