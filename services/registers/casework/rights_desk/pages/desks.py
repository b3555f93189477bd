"""The pages for appointing desk members, and the menu entries and reminders that only they see."""

from collections.abc import Collection, Sequence
from typing import Any

from flask import Response, redirect, request

from services.registers.casework.rights_desk.cases.members import (
    DESK_MEMBERS,
    URL,
    take_own_seat,
    waive_self_appointment,
)
from services.registers.casework.rights_desk.cases.policy import own_desks
from services.registers.casework.rights_desk.cases.vacancies import list_vacancies
from services.registers.casework.rights_desk.domain.errors import SelfAppointment
from services.registers.context import Context
from shared.cases import CaseField, DetailRow
from shared.cases.pages import CasePages
from shared.cases.views import CasePage, CaseView
from shared.pages import Form, Pages, done, show, t
from shared.pages.menu import RIGHTS_DESK
from shared.security.auth import Identity
from shared.sole_decisions.waivers import Waiver
from shared.web import allow, current


class DeskMemberPages(CasePages):
    """The appointments, below a summary of who can serve on each desk now."""

    list_template = "rights_desk/desks.html"
    preselects_own_office = False  # a seat opens that desk's cases to the member
    context: Context

    def list_context(self, page: CasePage) -> dict[str, Any]:
        store = self.context.store
        user = current()
        desks = store.desks.tree().by_id
        # While a move is on hold, a desk's own path is the former one.
        organisations = store.replicas.organisations(desks)
        vacancies = [vacancy for vacancy in list_vacancies(user, self.context) if vacancy.cases]
        return {
            "desks": [
                desk
                for key, desk in desks.items()
                if user.reaches("coordinator", organisations[key]["path"])
            ],
            "unattended": [vacancy for vacancy in vacancies if vacancy.can_be_filled_by(user)],
            "on_hold": [vacancy for vacancy in vacancies if vacancy.hand_over_organisations],
            "has_key": store.data_keys.available,
        }

    def initial_values(self) -> dict[str, Any]:
        """Choose the desk that needs a member, if there is only one."""
        values = super().initial_values()
        user = current()
        vacant_ids = {
            vacancy.open_organisations[0]["_id"]
            for vacancy in list_vacancies(user, self.context)
            if vacancy.can_be_filled_by(user)
        }
        if len(vacant_ids) == 1 and not values["organisation_id"]:
            values["organisation_id"] = vacant_ids.pop()
        return values

    def new_page(self) -> Response:
        return self._own_seat_page() if "own" in request.args else super().new_page()

    def _own_seat_page(self) -> Response:
        """Let an office's only coordinator staff its desk by giving one reason."""
        user = current()
        try:
            organisation_id = _waive_own_seat(user, self.context).organisation_id
        except SelfAppointment as refusal:
            zh = "本级、上级或下级还有其他妇联干部，请由她提名您，或由您提名她。"
            en = "There is another coordinator, so one of you must propose the other."
            note_zh, note_en = refusal.note
            return done(f"{URL}/new", zh + note_zh, en + note_en, is_refusal=True)
        form = Form()
        if form.sent and form.attempt(lambda: take_own_seat(organisation_id, user, self.context)):
            return done(
                "/desk/requests/new",
                "权益岗已设立，由您负责，可以登记求助了。",
                "You are in charge of the rights desk and can record requests.",
            )
        return show(
            "rights_desk/own_seat.html",
            title=t("由我负责权益岗", "Take charge of the rights desk"),
            status=form.status,
            back=(URL, t("权益岗", "Rights desk")),
            form=form,
        )

    def detail_context(self, case: CaseView) -> dict[str, Any]:
        """Add the nominee's number, so that nobody confirms a namesake by mistake."""
        person = self.context.store.replicas.person(case["volunteer_id"]) or {}
        number = DetailRow(t("志愿者编号", "Volunteer number"), person.get("number") or "")
        variables: dict[str, Any] = {"extra_rows": [number], "lead": self._duty_rows(case)}
        if case["status"] != "open":  # no decision is pending, so none is being refused
            variables["obstacle"] = ""
        return variables

    def show_form(
        self, form: Form, title: str, fields: Sequence[CaseField], key: str = "", **variables: Any
    ) -> Response:
        """Start from the desk's phone and hours, because saving replaces both."""
        if fields is DESK_MEMBERS.transition("set_contact").inputs and not form.sent:
            organisation_id = self.cases.get(key, by=current())["organisation_id"]
            if desk := self.context.store.desks.tree().by_id.get(organisation_id):
                form = Form({"phone": desk.phone, "hours": desk.hours})
        return super().show_form(form, title, fields, key, **variables)

    def after_write(self, case: CaseView) -> Response:
        if case["status"] != "open":
            return super().after_write(case)
        return done(
            self.case_url(case),
            "已提名。还须由其他人确认上岗，此人才能查看求助。",
            "Proposed. The appointment takes effect once it is confirmed.",
        )

    def _duty_rows(self, case: CaseView) -> list[DetailRow]:
        desk = self.context.store.desks.tree().by_id.get(case["organisation_id"])
        if not desk or case["status"] != "active":
            return []
        unset = t("尚未设置", "Not set yet")
        return [
            DetailRow(t("值班时间", "Staffed hours"), desk.hours or unset),
            DetailRow(t("对外公布的电话", "Public phone number"), desk.phone or unset),
        ]

    def rare_transitions(self, case: CaseView) -> Collection[str]:
        return ("make_head", "end")


def _waive_own_seat(user: Identity, context: Context) -> Waiver:
    """Return a waiver for the desk of the user's highest office. Raises SelfAppointment."""
    return waive_self_appointment(user, min(user.paths("coordinator"), key=len), context)


def blueprints(context: Context) -> list[Pages]:
    return [DeskMemberPages(DESK_MEMBERS, context, URL).blueprint(), _entrance(context)]


def _entrance(context: Context) -> Pages:
    """Return the menu entry's route, and let pages find out who is or can become a member."""
    routes = Pages("desk_entrance", __name__)

    def is_member(user: Identity) -> bool:
        return bool(own_desks(user, context))

    @routes.app_template_global()
    def is_only_coordinator() -> bool:
        """Return whether the caller may seat herself, at once or after a waiting period."""
        try:
            _waive_own_seat(current(), context)
        except SelfAppointment as refusal:
            return any(refusal.note)  # the note says when the waiting period ends
        return True

    routes.record_once(lambda state: state.app.extensions.update(is_desk_member=is_member))

    @routes.get(RIGHTS_DESK.home)
    @allow("coordinator")
    def open_first_tab() -> Any:
        return redirect(RIGHTS_DESK.tabs[0].pages[0].href if is_member(current()) else URL)

    return routes
