"""The lists, forms and detail pages of care records.

A ``path`` is a type's URL segment, such as "gifts". A paired volunteer may read a family or a
pairing (``has_content``), but only its local coordinators have ``Access.CONTENT``.
"""

from collections.abc import Collection, Sequence
from dataclasses import replace
from typing import Any

from flask import Response, request

from services.registers.context import Context
from services.registers.families.cases.catalogue import CARE_TYPES
from services.registers.families.cases.duplicates import DuplicatePair, duplicate_pairs
from services.registers.families.cases.families import FAMILIES, VISITOR_FIELDS, family_helpers
from services.registers.families.cases.helper_names import helper_cells
from services.registers.families.cases.policy import (
    LOCAL_ORGANISATION,
    is_only_reader,
    local_coordinators,
    local_organisations,
)
from services.registers.families.cases.safeguards import (
    Visitor,
    VisitorsNotNamed,
    named_visitors,
    screening_expiry,
    screening_result,
)
from services.registers.families.cases.team_members import (
    CONFIRM_MEMBER,
    DECLINE_MEMBER,
    TeamMember,
    list_members,
)
from services.registers.families.domain import children_of, is_age_given
from services.registers.families.pages.role_notice import build_role_notice
from services.registers.families.pages.timeline import care_events, describe_pairing
from services.registers.families.schemas import FamilyExportScope
from services.registers.families.store import given_since, kept_by
from services.registers.families.web import download_families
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
from shared.cases.display import ListRow, list_row
from shared.cases.names import PageNames
from shared.cases.pages import CasePages, LinkedEvents
from shared.cases.repository import Permissions
from shared.cases.schemas import REASON
from shared.language.english import agree
from shared.pages import Form, Pages, show, t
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
_TOTALS = {"visits": ("走访{}次", "{} visit[s]"), "gifts": ("慰问{}次", "{} gift[s]")}
_EARLIER = {
    "visits": ("更早的走访", "Earlier visits"),
    "gifts": ("更早的慰问", "Earlier gifts"),
    "pairings": ("更早的结对", "Earlier pairings"),
}
_OWN_ORGANISATION = replace(
    LOCAL_ORGANISATION,
    hint=(
        "下级组织还没有妇联干部账号，家庭归本单位管理。村（社区）名称请写在住址里。",
        "No lower organisation has a coordinator yet. Put the family's village in its address.",
    ),
)


def care_rows(
    case_type: CaseType,
    cases: Sequence[CaseView],
    url: str,
    context: Context,
) -> list[ListRow]:
    """Build list rows whose summary names the family or village and the team, where readable."""
    family_ids = [*{case["family_id"] for case in cases if case.get("family_id")}]
    families = CaseRepository(FAMILIES, context).find_by_ids(family_ids, by=current())
    teams = context.store.copies.teams(case["team_id"] for case in cases if case.get("team_id"))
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
        settled = ("family_id", "village_id", "pairing_id") if family else ()
        implied = ("family_id",) if request.args.get("pairing_id") else ()
        needless = ("guardian_consent",) if family and not family["has_children"] else ()
        remaining = [field for field in fields if field.name not in (*settled, *implied, *needless)]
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


class _ExportForm(FamilyExportScope):
    reason = Prose(required=True, min=REASON.minimum, max=REASON.maximum)


class FamilyPages(CarePages):
    sections = ("visits", "gifts", "pairings")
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

    def show_form(
        self, form: Form, title: str, fields: Sequence[CaseField], key: str = "", **variables: Any
    ) -> Response:
        """Offer no village for a new family if nobody there could read the record."""
        if not key and is_only_reader(current(), self.context):
            fields = [
                _OWN_ORGANISATION if field.name == "organisation_id" else field for field in fields
            ]
        return super().show_form(form, title, fields, key, **variables)

    def detail_context(self, case: CaseView) -> dict[str, Any]:
        # The masked fields that this caller cannot reveal. A visitor may reveal phone and address.
        withheld = () if case.access is Access.CONTENT else {*case.masked} - {*VISITOR_FIELDS}
        return super().detail_context(case) | {
            "extra_rows": self._summary(case) if case.access is Access.CONTENT else [],
            "withheld": withheld,
            "duplicates": self._duplicates(case["_id"]),
            "unknown_ages": self._unknown_ages(case),
            # Warn a higher office if the family's organisation has nobody who can read the record.
            "is_unattended": not case.has_content
            and not local_coordinators(case["organisation_id"], self.context),
            "can_invite": bool(current().paths("administrator")),
            **build_role_notice(self.context),
        }

    def _summary(self, case: CaseView) -> list[DetailRow]:
        """Name the family's helpers, and count this year's visits and gifts."""
        by = current()
        year = self.context.today.year
        helpers = family_helpers([case], by, self.context).values()
        rows = [DetailRow(t("结对", "Paired with"), cell.text) for cell in helpers]
        where = given_since(case["_id"], f"{year}-01-01")
        totals = [
            t(zh.format(count), agree(en.format(count), count))
            for path, (zh, en) in _TOTALS.items()
            if (count := CaseRepository(CARE_TYPES[path], self.context).count(where, by=by))
        ]
        if totals:
            rows.append(DetailRow(t("今年", "This year"), t("，", ", ").join(totals)))
        return rows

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
        """Lead with the helper, and state who may visit. Volunteers see only their own line."""
        rows = []
        lead = []
        helper = ""
        if case.has_content:
            helper = helper_cells([case], self.context)[case["_id"]].text
            lead.append(DetailRow(t("结对安排", "Arrangement"), describe_pairing(case, helper)))
        if case.has_content and case["status"] == "open":
            is_local = case.access is Access.CONTENT
            ids = [*named_visitors(case).values()] if is_local else [current().volunteer_id]
            for visitor in (Visitor(key, self.context) for key in ids):
                # This is the error class that bars her from visiting, or None.
                error = visitor.obstacle(case)
                text = error().text(language()) if error else t("可以走访", "Cleared to visit")
                # The number shows which of two namesakes is about to be cleared.
                name = visitor.person.get("name") or ""
                if error and (number := visitor.person.get("number")):
                    name += t(f"（志愿者编号 {number}）", f" (volunteer number {number})")
                rows.append(DetailRow(t("志愿者", "Volunteer"), name + t("：", ": ") + text))
            if case["has_children"] and not ids:
                rows.append(DetailRow(t("队员", "Members"), VisitorsNotNamed().text(language())))
        extra = {"lead": lead, "extra_rows": rows, "extra_title": t("走访人员", "Visitors")}
        return (
            super().detail_context(case)
            | extra
            | {"members": self._members(case), "helper": helper}
        )

    def _members(self, case: CaseView) -> list[TeamMember] | None:
        """List a whole team's members for those who decide on them, the waiting ones first."""
        if case.access is not Access.CONTENT:
            return None
        members = list_members([case], self.context).get(case["_id"])
        return members and sorted(members, key=lambda member: member["status"] != "waiting")
