"""The pages on which coordinators compare the two sides of a claim and decide it.

One side is the record that staff entered, and the other is the claimant who has registered.
"""

from collections.abc import Callable
from functools import partial
from typing import NamedTuple

from flask import Response, request

from services.volunteers.context import Context
from services.volunteers.core.people.domain.documents import UNVERIFIED
from services.volunteers.core.people.operations import log_list_access
from services.volunteers.core.people.pages.labels import document_label, sex_label
from services.volunteers.membership.claims import views
from services.volunteers.membership.claims.operations import decisions
from services.volunteers.membership.claims.schemas import AcceptClaimInput
from services.volunteers.membership.claims.views import EVIDENCE_LABELS, HREF, ClaimDetails, Side
from services.volunteers.membership.duplicates.schemas import UnmergeInput
from shared.pages import Bilingual, Form, Pages, done, show, t
from shared.parsing.phones import national_digits
from shared.time.births import can_be_same_birth
from shared.web import allow, current

_PAGE_SIZE = 20
_BADGES = {
    "pending": (Bilingual("待确认", "To decide"), "warning"),
    "accepted": (Bilingual("已认领", "Claimed"), "success"),
    "declined": (Bilingual("未通过", "Declined"), "secondary"),
    "closed": (Bilingual("已失效", "No longer applies"), "secondary"),
    "undone": (Bilingual("已撤销", "Undone"), "secondary"),
}


class Comparison(NamedTuple):
    """A detail of the record and, if she is still known, of the claimant."""

    label: str
    values: list[str]
    differs: bool


def pages(context: Context) -> Pages:
    """Build the blueprint for /office/people/claims."""
    routes = Pages("claims", __name__, url_prefix=HREF)

    @routes.get("")
    @allow("coordinator")
    def list_claims() -> Response:
        cursor = request.args.get("cursor")
        page = views.list_open_claims(current(), cursor, _PAGE_SIZE, context.store)
        ids = [row["record_id"] for row in page["items"]]
        log_list_access(ids, actor=current(), context=context)
        return show(
            "claims/list.html",
            title=t("待确认的认领", "Claims to decide"),
            results=page,
            evidence=EVIDENCE_LABELS,
            first=HREF if cursor else "",
        )

    @routes.get("/<string:claim_id>")
    @allow("coordinator")
    def show_claim(claim_id: str) -> Response:
        return _render(claim_id, Form(), context)

    def decide(claim_id: str, act: Callable[[Form], object], zh: str, en: str) -> Response:
        form = Form()
        if form.attempt(partial(act, form)):
            return done(f"{HREF}/{claim_id}", zh, en)
        return _render(claim_id, form, context)

    @routes.post("/<string:claim_id>/accept")
    @allow("coordinator")
    def accept(claim_id: str) -> Response:
        act = partial(decisions.accept_claim, claim_id, actor=current(), context=context)
        message = (
            "已同意认领，这份档案的时长等记录已归申请人。",
            "Claim accepted. The profile and its hours are now the claimant's.",
        )
        return decide(claim_id, lambda form: act(**form.load(AcceptClaimInput())), *message)

    @routes.post("/<string:claim_id>/decline")
    @allow("coordinator")
    def decline(claim_id: str) -> Response:
        act = partial(decisions.decline_claim, claim_id, actor=current(), context=context)
        return decide(claim_id, lambda _: act(), "已标记为不是同一人。", "Declined.")

    @routes.post("/<string:claim_id>/undo")
    @allow("coordinator")
    def undo(claim_id: str) -> Response:
        act = partial(decisions.undo_claim, claim_id, actor=current(), context=context)
        message = "已撤销认领。", "Claim undone."
        return decide(claim_id, lambda form: act(**form.load(UnmergeInput())), *message)

    return routes


def _render(claim_id: str, form: Form, context: Context) -> Response:
    claim = views.view_claim(claim_id, actor=current(), context=context)
    # The form is never shown. It only catches the reason why accepting would be refused.
    check = Form()
    if claim["status"] == "pending":
        check.attempt(
            partial(decisions.check_acceptance, claim_id, actor=current(), context=context)
        )
    names = context.store.people.names(
        [claim["decided_by"], claim["check"] and claim["check"]["by"]]
    )
    return show(
        "claims/claim.html",
        title=t(f"认领：{claim['name']}", f"Claim: {claim['name']}"),
        status=form.status,
        back=(HREF, t("待确认的认领", "Claims to decide")),
        href=f"{HREF}/{claim_id}",
        form=form,
        claim=claim,
        badge=_BADGES[claim["status"]],
        evidence=EVIDENCE_LABELS[claim["evidence"]],
        decider=names.get(claim["decided_by"] or ""),
        checker=names.get(claim["check"]["by"]) if claim["check"] else None,
        rows=_compare(claim),
        obstacle=check.trouble,
        documents_differ=_has_two_documents(claim),
    )


def _has_two_documents(claim: ClaimDetails) -> bool:
    """Return whether the record has an ID document other than the claimant's.

    No two profiles share a document, so any on the record differs from the account's. A claimant
    without an account entered the record's own. UNVERIFIED stands for no document.
    """
    return bool(claim["account_id"]) and claim["record"]["identity_kind"] != UNVERIFIED


def _compare(claim: ClaimDetails) -> list[Comparison]:
    """Compare the sides. Only a detail that both have can differ."""
    sides = [_describe(side) for side in (claim["record"], claim["claimant"]) if side]
    document = t("证件", "ID document")
    birth = t("出生日期", "Date of birth")
    rows = []
    for label in sides[0]:
        values = [side[label] for side in sides]
        differs = all(values) and values[0] != values[-1]
        if label == birth:
            differs = not can_be_same_birth(values[0], values[-1])
        rows.append(
            Comparison(label, values, _has_two_documents(claim) if label == document else differs)
        )
    return rows


def _describe(side: Side) -> dict[str, str]:
    return {
        t("姓名", "Name"): side["name"],
        t("性别", "Gender"): side["sex"] and sex_label(side["sex"]),
        t("出生日期", "Date of birth"): side["birth_date"],
        t("电话", "Phone"): national_digits(side["phone"]) if side["phone"] else "",
        t("组织", "Organisation"): side["organisation"],
        t("证件", "ID document"): document_label(side["identity_kind"]),
    }
