"""The behaviour that the pages of all care records share, and the pages of gifts and screenings.

A ``path`` is a type's URL segment, such as "gifts". A paired volunteer may read a family or a
pairing (``has_content``), but only its local coordinators have ``Access.CONTENT``.
"""

from collections.abc import Collection, Sequence
from typing import Any

from flask import Response, request

from services.registers.casework.families.cases.catalogue import CARE_TYPES
from services.registers.casework.families.cases.families import FAMILIES
from services.registers.casework.families.cases.policy import local_organisations
from services.registers.casework.families.cases.screenings import screening_expiry, screening_result
from services.registers.casework.families.pages.role_notice import build_role_notice
from services.registers.casework.families.pages.timeline import care_events
from services.registers.casework.families.store import kept_by
from services.registers.context import Context
from services.registers.core.replicas.pages import find_hold_end
from shared.cases import (
    Access,
    CaseField,
    CasePage,
    CaseRepository,
    CaseType,
    CaseView,
    DetailRow,
    PageAction,
)
from shared.cases.detail_page import LinkedEvents
from shared.cases.display import ListRow, list_row
from shared.cases.names import PageNames
from shared.cases.pages import CasePages
from shared.cases.permissions import Permissions
from shared.pages import Form, t
from shared.web import current

_SECTION_SIZE = 10
_RELATED = {
    "families": {
        "/desk/families/import": ("导入家庭", "Import families"),
        "/desk/families/export": ("导出家庭", "Export families"),
    },
    "gifts": {"/desk/registers/distribution": ("发放表", "Distribution sheet")},
}
_ADD_LINKED = {
    "visits": ("登记走访", "Record visit"),
    "gifts": ("新增慰问", "Add gift"),
    "pairings": ("新增结对", "Add pairing"),
}
_EARLIER = {
    "visits": ("更早的走访", "Earlier visits"),
    "gifts": ("更早的慰问", "Earlier gifts"),
    "pairings": ("更早的结对", "Earlier pairings"),
}


def care_rows(
    case_type: CaseType,
    cases: Sequence[CaseView],
    url: str,
    context: Context,
) -> list[ListRow]:
    """Build list rows whose summary names the family or village and the team, where readable."""
    family_ids = [*{case["family_id"] for case in cases if case.get("family_id")}]
    families = CaseRepository(FAMILIES, context).find_by_ids(family_ids, by=current())
    teams = context.store.replicas.teams(case["team_id"] for case in cases if case.get("team_id"))
    labels = {record["_id"]: record.get("name") for record in (*families, *teams.values())}
    names = PageNames(case_type, cases, context)
    rows = []
    for case in cases:
        row = list_row(case_type, case, names, url)
        parts = [labels.get(case.get(name)) for name in ("family_id", "team_id")]
        if not case.has_content:
            parts.append(names.organisation(case["organisation_id"]))
        elif case.get("village_id"):
            parts.insert(0, names.organisation(case["village_id"]))
        rows.append(row._replace(summary=" · ".join(filter(None, parts))))
    return rows


class CarePages(CasePages):
    """Case pages that name the linked family, and prefill forms with it."""

    context: Context
    form_template = "families/form.html"
    list_template = "families/list.html"
    sections: tuple[str, ...] = ()
    """The paths of the types whose linked records the timeline includes."""

    def list_context(self, page: CasePage) -> dict[str, Any]:
        is_staff = current().has("coordinator")
        related = _RELATED.get(self.case_type.collection, {}) if is_staff else {}
        return {
            **build_role_notice(self.context),
            "held_until": find_hold_end(self.context) if is_staff else None,
            "related": [(url, t(*title)) for url, title in related.items()],
            # "Closed" means unreadable here. The page then says why lower offices' rows are bare.
            "has_closed_rows": any(
                not (case.has_content or case.get("locked_at")) for case in page["items"]
            ),
        }

    def detail_context(self, case: CaseView) -> dict[str, Any]:
        return {"timeline_title": t("经过", "History")} if self.sections else {}

    def linked_events(self, case: CaseView) -> LinkedEvents:
        """Return the latest records of each linked type, or the page named by the URL's cursor."""
        paths = self._readable_sections(case)
        events = []
        links = []
        for path in [path for path in paths if request.args.get(path)] or paths:
            page = CaseRepository(CARE_TYPES[path], self.context).linked_page(
                f"{self.case_type.name}_id",
                case["_id"],
                by=current(),
                cursor=request.args.get(path) or None,
                limit=_SECTION_SIZE,
            )
            events += care_events(path, page["items"], self.context)
            if cursor := page["next_cursor"]:
                links.append((f"{self.case_url(case)}?{path}={cursor}#history", t(*_EARLIER[path])))
        return LinkedEvents(events, links)

    def detail_actions(self, case: CaseView, permissions: Permissions) -> Sequence[PageAction]:
        actions = (self._add_action(path, case) for path in self._readable_sections(case))
        return [*filter(None, actions)]

    def rare_transitions(self, case: CaseView) -> Collection[str]:
        return ("close",)

    def initial_values(self) -> dict[str, Any]:
        values = super().initial_values()
        local = local_organisations(current(), self.context)
        if local and not values.get("organisation_id"):
            values["organisation_id"] = local[0]
        return values

    def show_form(
        self, form: Form, title: str, fields: Sequence[CaseField], key: str = "", **variables: Any
    ) -> Response:
        """Replace the choice of a family with its name, if the URL already names one."""
        family = None if key else self._family(request.args.get("family_id"))
        omitted = set()
        if family:
            omitted |= {"family_id", "village_id", "pairing_id"}
        if family and not family["has_children"]:
            omitted.add("guardian_consent")
        if request.args.get("pairing_id"):  # a pairing implies its family
            omitted.add("family_id")
        remaining = [field for field in fields if field.name not in omitted]
        variables |= build_role_notice(self.context)
        asks_for_family = not key and any(field.name == "family_id" for field in remaining)
        variables["needs_first_family"] = asks_for_family and self._has_no_family_yet()
        return super().show_form(form, title, remaining, key, family=family, **variables)

    def _has_no_family_yet(self) -> bool:
        """Return whether the caller is a local coordinator whose office has no family record."""
        local = local_organisations(current(), self.context)
        where = kept_by(local)
        return bool(local) and not CaseRepository(FAMILIES, self.context).count(where, by=current())

    def _family(self, family_id: str | None) -> CaseView | None:
        family = CaseRepository(FAMILIES, self.context).find_by_id(family_id, by=current())
        return family if family and family.has_content else None

    def _readable_sections(self, case: CaseView) -> list[str]:
        """Return the linked types to show. A paired volunteer sees only visits."""
        paths = self.sections if case.has_content else ()
        return [path for path in paths if case.access is Access.CONTENT or path == "visits"]

    def _add_action(self, path: str, case: CaseView) -> PageAction | None:
        href = f"/desk/{path}/new?{self.case_type.name}_id={case['_id']}"
        action = PageAction(t(*_ADD_LINKED[path]), href, "plus-lg", is_primary=True)
        return action if case["status"] == "open" else None


class GiftPages(CarePages):
    def initial_values(self) -> dict[str, Any]:
        values = super().initial_values()
        return values | {"day": values.get("day") or self.context.today.isoformat()}


class ScreeningPages(CarePages):
    def detail_context(self, case: CaseView) -> dict[str, Any]:
        if not case.has_content:
            return {}
        rows = (
            DetailRow(t("查询结果", "Result"), screening_result(case).text),
            DetailRow(t("有效期至", "Valid until"), screening_expiry(case).text),
        )
        return {"lead": [row for row in rows if row.text]}
