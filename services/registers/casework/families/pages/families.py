"""The pages of family records, and their export."""

from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from flask import Response

from services.registers.casework.families.cases.catalogue import CARE_TYPES
from services.registers.casework.families.cases.duplicates import (
    MAX_PAIRS,
    DuplicatePair,
    duplicate_pairs,
)
from services.registers.casework.families.cases.families import (
    FAMILIES,
    VISITOR_FIELDS,
    family_helpers,
)
from services.registers.casework.families.cases.policy import (
    LOCAL_ORGANISATION,
    is_only_reader,
    local_coordinators,
    local_organisations,
)
from services.registers.casework.families.domain import children_of, is_age_given
from services.registers.casework.families.pages.records import CarePages
from services.registers.casework.families.pages.role_notice import build_role_notice
from services.registers.casework.families.schemas import FamilyExportScope
from services.registers.casework.families.store import given_since
from services.registers.casework.families.web import download_families
from services.registers.core.replicas.pages import find_hold_end
from shared.cases import SYSTEM, Access, CaseField, CasePage, CaseRepository, CaseView, DetailRow
from shared.cases.schemas import REASON
from shared.language.english import agree
from shared.pages import Form, Pages, show, t
from shared.web import allow, current
from shared.web.schemas import Prose

_TOTALS = {"visits": ("走访{}次", "{} visit[s]"), "gifts": ("慰问{}次", "{} gift[s]")}
_OWN_ORGANISATION = replace(
    LOCAL_ORGANISATION,
    hint=(
        "下级组织还没有妇联干部账号，家庭归本单位管理。村（社区）名称请写在住址里。",
        "No lower organisation has a coordinator yet. Put the family's village in its address.",
    ),
)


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
        local = self.context.store.replicas.organisations(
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
        return super().list_context(page) | {
            "max_duplicates": MAX_PAIRS,
            "duplicates": self._duplicates(),
        }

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
            "max_duplicates": MAX_PAIRS,
            "unknown_ages": self._unknown_ages(case),
            # Warn a higher office if the family's organisation has nobody who can read the record.
            "is_unattended": not case.has_content
            and not local_coordinators(case["organisation_id"], self.context),
            "held_until": None
            if case.has_content
            else find_hold_end(self.context, case["organisation_id"]),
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
