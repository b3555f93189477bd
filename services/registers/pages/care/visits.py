"""The coordinator's list of families to visit, and the form that records a visit in one tap."""

from flask import Response, request

from services.registers.cases.care.concerns import concern_of
from services.registers.cases.care.due import families_to_visit
from services.registers.domain.families import FAMILY_TYPES
from services.registers.pages.care.records import CarePages
from shared.cases import CaseView
from shared.pages import Pages, done, show, t
from shared.web import allow, current


class VisitPages(CarePages):
    form_template = "registers/care/visit.html"
    folded = ("day", "worries", "note", "concern", "keep_from")

    def blueprint(self) -> Pages:
        blueprint = super().blueprint()
        blueprint.add_url_rule("/due", "due", allow("coordinator", secret=True)(self.due_page))
        return blueprint

    def due_page(self) -> Response:
        page = families_to_visit(current(), self.context, request.args.get("cursor") or None)
        return show(
            "registers/care/due.html",
            title=t("走访", "Visit families"),
            families=page["items"],
            next_cursor=page["next_cursor"],
            types=FAMILY_TYPES,
            current_time=self.context.clock(),
        )

    def after_write(self, case: CaseView) -> Response:
        """Return a coordinator to the list, for the next family."""
        if "key" in (request.view_args or {}):
            return super().after_write(case)
        url = f"{self.url}/due" if current().has("coordinator") else self.case_url(case)
        if concern_of({**request.form.to_dict(), "worries": request.form.getlist("worries")}):
            return done(url, "已记录并转权益岗。", "Recorded and passed on to the desk.")
        return done(url, "走访已记录。", "Visit recorded.")
