"""The page of a pairing, which says who may visit."""

from collections.abc import Collection
from typing import Any

from services.registers.casework.families.cases.helper_names import helper_cells
from services.registers.casework.families.cases.suspensions import CONFIRM_VISITOR, list_suspended
from services.registers.casework.families.cases.team_members import (
    CONFIRM_MEMBER,
    DECLINE_MEMBER,
    TeamMember,
    list_members,
)
from services.registers.casework.families.cases.visitors import (
    Visitor,
    VisitorsNotNamed,
    named_visitors,
)
from services.registers.casework.families.pages.records import CarePages
from services.registers.casework.families.pages.timeline import describe_pairing
from shared.cases import Access, CaseView, DetailRow
from shared.pages import t
from shared.storage.mongo import Document
from shared.web import current
from shared.web.problems import language


class PairingPages(CarePages):
    sections = ("visits",)
    detail_template = "families/pairing.html"

    def prompted_transitions(self, case: CaseView) -> Collection[str]:
        return (CONFIRM_VISITOR.name, CONFIRM_MEMBER.name, DECLINE_MEMBER.name)

    def detail_context(self, case: CaseView) -> dict[str, Any]:
        """Lead with the helper, and state who may visit."""
        lead = []
        helper = ""
        if case.has_content:
            helper = helper_cells([case], self.context)[case["_id"]].text
            lead.append(DetailRow(t("结对安排", "Arrangement"), describe_pairing(case, helper)))
        is_current = case.has_content and case["status"] == "open"
        return super().detail_context(case) | {
            "lead": lead,
            "extra_rows": self._visitor_rows(case) if is_current else [],
            "extra_title": t("走访人员", "Visitors"),
            "members": self._members(case),
            "suspended": self._suspended(case) if is_current else [],
            "helper": helper,
        }

    def _suspended(self, case: CaseView) -> list[Document]:
        """List the suspended visitors for those who decide on them."""
        ids = list_suspended(case) if case.access is Access.CONTENT else []
        people = self.context.store.replicas.people(ids).values() if ids else ()
        return [person for person in people if person["status"] == "active"]

    def _visitor_rows(self, case: CaseView) -> list[DetailRow]:
        """Say whether each visitor is cleared, or why not. Volunteers see only their own line."""
        is_local = case.access is Access.CONTENT
        ids = [*named_visitors(case).values()] if is_local else [current().volunteer_id]
        rows = []
        for volunteer_id in ids:
            visitor = Visitor(volunteer_id, self.context)
            error = visitor.obstacle(case)
            text = error().text(language()) if error else t("可以走访", "Cleared to visit")
            # The number shows which of two namesakes is about to be cleared.
            name = visitor.person.get("name") or ""
            if error and (number := visitor.person.get("number")):
                name += t(f"（志愿者编号 {number}）", f" (volunteer number {number})")
            rows.append(DetailRow(t("志愿者", "Volunteer"), name + t("：", ": ") + text))
        if case["has_children"] and not ids:
            rows.append(DetailRow(t("队员", "Members"), VisitorsNotNamed().text(language())))
        return rows

    def _members(self, case: CaseView) -> list[TeamMember] | None:
        """List a whole team's members for those who decide on them, the waiting ones first."""
        if case.access is not Access.CONTENT:
            return None
        members = list_members([case], self.context).get(case["_id"])
        return members and sorted(members, key=lambda member: member["status"] != "waiting")
