"""The lists, forms and detail pages of care records."""

from collections.abc import Collection, Sequence
from typing import Any, NamedTuple

from flask import Response, request

from services.registers.context import Context
from services.registers.families.api import FamilyExportScope, download_families
from services.registers.families.cases.catalogue import CARE_TYPES
from services.registers.families.cases.duplicates import DuplicatePair, duplicate_pairs
from services.registers.families.cases.families import FAMILIES, VISITOR_FIELDS
from services.registers.families.cases.fields import FURTHER_DETAILS
from services.registers.families.cases.policy import local_coordinators, local_organisations
from services.registers.families.cases.safeguards import Visitor, VisitorsNotNamed, named_visitors
from services.registers.families.cases.team_members import (
    CONFIRM_MEMBER,
    DECLINE_MEMBER,
    TeamMember,
    list_members,
)
from services.registers.families.domain import FAMILY_TYPES, children_of, is_age_given
from shared.cases import (
    SYSTEM,
    Access,
    CaseField,
    CasePage,
    CaseRepository,
    CaseType,
    CaseView,
    DetailRow,
    PageAction,
)
from shared.cases.display import ListRow, Names, list_row
from shared.cases.pages import CasePages
from shared.cases.repository import Permissions
from shared.cases.schemas import REASON
from shared.pages import Form, Pages, show, t
from shared.pages.navigation import Link
from shared.pages.words import on_day
from shared.web import allow, current
from shared.web.problems import language
from shared.web.schemas import Prose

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
_FAMILY_TABS = {
    "overview": ("概况", "Overview"),
    "visits": ("走访", "Visits"),
    "pairings": ("结对", "Pairings"),
    "gifts": ("慰问与救助", "Gifts"),
    "history": ("办理记录", "History"),
}


class LinkedRecords(NamedTuple):
    """One page of the visits, pairings or gifts that belong to a record."""

    name: str
    title: str
    rows: list[ListRow]
    next_cursor: str | None
    add: PageAction | None


class _NamesWithoutNumbers(Names):
    """People's names alone, for the few rows of one family."""

    def person(self, person_id: str) -> str:
        return self.person_name(person_id) or super().person(person_id)


def _title_by_day(row: ListRow, visit: CaseView) -> ListRow:
    """Title a visit by its day alone, and leave out when it was entered."""
    day = visit.get("day")
    return row._replace(heading=on_day(day), at=None) if day else row


def type_labels(family: CaseView) -> list[str]:
    return [t(*FAMILY_TYPES[name]) for name in family.get("types") or ()]


def care_rows(
    case_type: CaseType,
    cases: Sequence[CaseView],
    url: str,
    context: Context,
    *,
    name_family: bool = True,
) -> list[ListRow]:
    """Build list rows that start with the names of the family and the team, where readable."""
    family_ids = [*{case["family_id"] for case in cases if name_family and case.get("family_id")}]
    families = CaseRepository(FAMILIES, context).find_by_ids(family_ids, by=current())
    teams = context.store.copies.teams(case["team_id"] for case in cases if case.get("team_id"))
    labels = {record["_id"]: record.get("name") for record in (*families, *teams.values())}
    names, rows = (Names if name_family else _NamesWithoutNumbers)(case_type, cases, context), []
    for case in cases:
        row = list_row(case_type, case, names, url)
        parts = [labels.get(case.get(name)) for name in ("family_id", "team_id")]
        if not case.has_content:
            parts.append(names.organisation(case["organisation_id"]))
        distinct = dict.fromkeys(filter(None, [*parts, *row.summary.split(" · ")]))
        rows.append(row._replace(summary=" · ".join(distinct)))
    return rows


class CarePages(CasePages):
    """Case pages that name the linked family, and prefill forms with it."""

    context: Context
    form_template = "families/form.html"
    detail_template = "families/detail.html"
    folded: tuple[str, ...] = ()
    """The fields that the form folds away until one of them has a value or an error."""
    sections: tuple[str, ...] = ()
    """The paths of the types whose linked records the detail page lists."""

    def list_context(self, page: CasePage) -> dict[str, Any]:
        is_staff = current().has("coordinator")
        related = _RELATED.get(self.case_type.collection, {}) if is_staff else {}
        rows = care_rows(self.case_type, page["items"], self.url, self.context)
        return {
            "rows": [
                row.by_subject() if case.has_content else row
                for row, case in zip(rows, page["items"], strict=True)
            ],
            "related": [(url, t(*title)) for url, title in related.items()],
        }

    def detail_context(self, case: CaseView) -> dict[str, Any]:
        return {
            "family": self._family(case.get("family_id")),
            "sections": [self._section(path, case) for path in self._shown_sections(case)],
        }

    def detail_actions(self, case: CaseView, permissions: Permissions) -> Sequence[PageAction]:
        actions = (self._add_action(path, case) for path in self._readable_sections(case))
        return [*filter(None, actions)]

    def rare_transitions(self, case: CaseView) -> Collection[str]:
        return ("close",)

    def initial_values(self) -> dict[str, Any]:
        values, local = super().initial_values(), local_organisations(current(), self.context)
        if local and not values.get("organisation_id"):
            values["organisation_id"] = local[0]
        return values

    def show_form(
        self, form: Form, title: str, fields: Sequence[CaseField], key: str = "", **variables: Any
    ) -> Response:
        """Replace the choice of a family with its name, if the URL already names one."""
        family = None if key else self._family(request.args.get("family_id"))
        settled = ("family_id", "village_id", "pairing_id") if family else ()
        implied = ("family_id",) if request.args.get("pairing_id") else ()
        remaining = [field for field in fields if field.name not in (*settled, *implied)]
        folded = [field.name for field in remaining if field.name in self.folded]
        is_unfolded = any(form.value(name) or name in form.errors for name in folded)
        variables |= {"family": family, "folded": folded, "is_unfolded": is_unfolded}
        return super().show_form(form, title, remaining, key, **variables)

    def _family(self, family_id: str | None) -> CaseView | None:
        family = CaseRepository(FAMILIES, self.context).find_by_id(family_id, by=current())
        return family if family and family.has_content else None

    def _readable_sections(self, case: CaseView) -> list[str]:
        paths = self.sections if case.has_content else ()
        return [path for path in paths if case.access is Access.CONTENT or path == "visits"]

    def _shown_sections(self, case: CaseView) -> list[str]:
        return self._readable_sections(case)

    def _add_action(self, path: str, case: CaseView) -> PageAction | None:
        href = f"/desk/{path}/new?{self.case_type.name}_id={case['_id']}"
        action = PageAction(t(*_ADD_LINKED[path]), href, "plus-lg", is_primary=True)
        return action if case["status"] == "open" else None

    def _section(self, path: str, case: CaseView) -> LinkedRecords:
        case_type = CARE_TYPES[path]
        page = CaseRepository(case_type, self.context).linked_page(
            f"{self.case_type.name}_id",
            case["_id"],
            by=current(),
            cursor=request.args.get(path) or None,
            limit=_SECTION_SIZE,
        )
        rows = care_rows(case_type, page["items"], f"/desk/{path}", self.context, name_family=False)
        rows = [row.by_subject() for row in rows]
        if path == "visits":
            rows = [*map(_title_by_day, rows, page["items"])]
        return LinkedRecords(
            path,
            t(*case_type.title),
            rows,
            page["next_cursor"],
            self._add_action(path, case),
        )


class _ExportForm(FamilyExportScope):
    reason = Prose(required=True, min=REASON.minimum, max=REASON.maximum)


class FamilyPages(CarePages):
    folded = tuple(field.name for field in FURTHER_DETAILS)
    sections = ("visits", "gifts", "pairings")
    list_template = "families/families.html"
    detail_template = "families/family.html"

    def blueprint(self) -> Pages:
        blueprint = super().blueprint()
        view = allow("coordinator", secret=True)(self.export_page)
        blueprint.add_url_rule("/export", "export_page", view, methods=["GET", "POST"])
        return blueprint

    def export_page(self) -> Response:
        local = self.context.store.copies.organisations(
            local_organisations(current(), self.context)
        )
        options = [
            (key, row["name"]) for key, row in local.items() if row["parent_id"] not in local
        ]
        form = Form({"organisation_id": options[0][0]} if options else {})
        if form.sent and form.attempt(
            lambda: download_families(**form.load(_ExportForm()), context=self.context)
        ):
            archive: Response = form.result
            return archive
        title = t("导出家庭", "Export families")
        return show(
            "families/export.html", title=title, status=form.status, form=form, options=options
        )

    def list_context(self, page: CasePage) -> dict[str, Any]:
        return super().list_context(page) | {"duplicates": self._duplicates()}

    def detail_context(self, case: CaseView) -> dict[str, Any]:
        withheld = () if case.access is Access.CONTENT else {*case.masked} - {*VISITOR_FIELDS}
        selected = self._selected_tab(case)
        return super().detail_context(case) | {
            "tab": selected,
            "tabs": [
                Link(f"{self.case_url(case)}?tab={name}", t(*_FAMILY_TABS[name]), name == selected)
                for name in self._tabs(case)
            ],
            "types": type_labels(case),
            "withheld": withheld,
            "duplicates": self._duplicates(case["_id"]),
            "unknown_ages": self._unknown_ages(case),
            "is_unattended": not case.has_content
            and not local_coordinators(case["organisation_id"], self.context),
            "can_invite": bool(current().paths("administrator")),
        }

    def _tabs(self, case: CaseView) -> list[str]:
        names = ("overview", *self._readable_sections(case), "history")
        return [name for name in _FAMILY_TABS if name in names]

    def _selected_tab(self, case: CaseView) -> str:
        """Return the requested tab, or the one whose list an address with a cursor continues."""
        continued = [path for path in self.sections if request.args.get(path)]
        continued += ["history"] if request.args.get("cursor") else []
        requested = [request.args.get("tab", ""), *continued]
        return next((name for name in requested if name in self._tabs(case)), "overview")

    def _shown_sections(self, case: CaseView) -> list[str]:
        tab = self._selected_tab(case)
        shown = "visits" if tab == "overview" else tab
        return [path for path in self._readable_sections(case) if path == shown]

    def _duplicates(self, family_id: str | None = None) -> list[DuplicatePair]:
        families = CaseRepository(FAMILIES, self.context)
        return duplicate_pairs(families, current(), self.context, family_id)

    def _unknown_ages(self, case: CaseView) -> list[str]:
        """Name the people who count as children for want of an age, to those who can add it."""
        if case.access is not Access.CONTENT or case["status"] != "open":
            return []
        family = CaseRepository(FAMILIES, self.context).read_unmasked(case["_id"], by=SYSTEM)
        children = children_of(family, self.context.today)
        return [child["name"] for child in children if not is_age_given(child)]


class PairingPages(CarePages):
    sections = ("visits",)
    detail_template = "families/pairing.html"

    def prompted_transitions(self, case: CaseView) -> Collection[str]:
        return (CONFIRM_MEMBER.name, DECLINE_MEMBER.name)

    def detail_context(self, case: CaseView) -> dict[str, Any]:
        """Add the team, and whether each visitor may visit. Volunteers see only their own line."""
        rows = []
        if team := self.context.store.copies.team(case.get("team_id") or ""):
            rows.append(DetailRow(t("服务队", "Team"), team["name"]))
        if case.has_content and case["status"] == "open":
            is_local = case.access is Access.CONTENT
            ids = [*named_visitors(case).values()] if is_local else [current().volunteer_id]
            for visitor in (Visitor(key, self.context) for key in ids):
                error = visitor.obstacle(case)
                text = error().text(language()) if error else t("可以走访", "Cleared to visit")
                rows.append(DetailRow(visitor.person.get("name", ""), text))
            if case["has_children"] and not ids:
                rows.append(DetailRow(t("队员", "Members"), VisitorsNotNamed().text(language())))
        extra = {"extra_rows": rows, "extra_title": t("走访人员", "Visitors")}
        return super().detail_context(case) | extra | {"members": self._members(case)}

    def _members(self, case: CaseView) -> list[TeamMember] | None:
        """List a whole team's members for those who decide on them, the waiting ones first."""
        if case.access is not Access.CONTENT:
            return None
        members = list_members([case], self.context).get(case["_id"])
        return members and sorted(members, key=lambda member: member["status"] != "waiting")
