"""Pages on which a volunteer requests a transfer of her records, and the receiver decides."""

from operator import itemgetter
from typing import Any

from flask import Response, request

from services.hours.context import Context
from services.hours.oversight.organisation_transfers.cases.transfers import TRANSFERS
from shared.cases import (
    CaseRepository,
    CaseView,
)
from shared.cases.pages import CasePages
from shared.cases.schemas import create_schema
from shared.option_labels import owned_options
from shared.pages import Form, Pages, done, show, t
from shared.pages.words import minutes
from shared.web import allow, current

HREF = "/hours/transfer"
_MAX_SEARCH_RESULTS = 200


class _OfficePages(CasePages):
    detail_template = "organisation_transfers/office_transfer.html"
    context: Context

    def detail_context(self, case: CaseView) -> dict[str, Any]:
        is_pending = case.has_content and case["status"] == "asked"
        return {"moving_minutes": self._count_moving_minutes(case) if is_pending else None}

    def _count_moving_minutes(self, transfer: CaseView) -> int:
        """Sum the volunteer's hours that the old organisation holds, whoever recorded them."""
        store = self.context.store
        volunteer_id = transfer["volunteer_id"]
        from_id = transfer["from_id"]
        return sum(
            row["minutes"]
            for row in store.volunteer_totals.organisations(volunteer_id)
            if from_id in (row["_id"], store.custody.custodian(volunteer_id, row["_id"]))
        )


def office_pages(context: Context) -> Pages:
    """Build the pages under /office/transfers, where the receiving organisation decides."""
    return _OfficePages(TRANSFERS, context, "/office/transfers").blueprint()


def pages(context: Context) -> Pages:
    """Build the routes to list, submit and withdraw transfer requests."""
    routes = Pages("transfer", __name__, url_prefix=HREF)

    @routes.route("", methods=["GET", "POST"])
    @allow("volunteer")
    def request_transfer() -> Response:
        """Request a transfer. Submitting gives consent; the receiving organisation then decides."""
        by = current()
        form = Form({"q": request.args.get("q", "")})

        def act() -> None:
            CaseRepository(TRANSFERS, context).create(form.load(create_schema(TRANSFERS)), by=by)

        if form.sent and form.attempt(act):
            return done(
                HREF,
                "转移申请已提交，转入组织答复后会通知您。",
                "Request sent. We will notify you when the organisation replies.",
            )
        return _render_page(form, context)

    @routes.post("/<string:transfer_id>/withdraw")
    @allow("volunteer")
    def withdraw(transfer_id: str) -> Response:
        """Withdraw the caller's request."""
        by = current()
        form = Form()
        transfers = CaseRepository(TRANSFERS, context)
        if form.attempt(lambda: transfers.apply(transfer_id, "withdraw", by=by)):
            return done(HREF, "转移申请已撤回。", "Request withdrawn.")
        return _render_page(form, context)

    return routes


def _render_page(form: Form, context: Context) -> Response:
    store = context.store
    by = current()
    volunteer_id = by.volunteer_id
    search_term = request.values.get("q", "").strip()[:100]
    rows = CaseRepository(TRANSFERS, context).list_own(by=by)
    recorded = {
        row["_id"]: row["minutes"] for row in store.volunteer_totals.organisations(volunteer_id)
    }
    custodians = {key: store.custody.custodian(volunteer_id, key) for key in recorded}
    # ``elsewhere`` below lists the records that could return to the organisation that recorded
    # them. Leave out organisations that have merged, and those with a pending request.
    blocked = {
        *store.custody.successors(),
        *(row["from_id"] for row in rows if row["status"] == "asked"),
    }
    ids = {
        *recorded,
        *custodians.values(),
        *(row[end] for row in rows for end in ("from_id", "to_id")),
    }
    names = {
        organisation["_id"]: organisation["name"]
        for organisation in store.replicas.organisations(ids).values()
    }
    matches = (
        store.replicas.organisations_named(search_term, _MAX_SEARCH_RESULTS + 1)
        if search_term
        else []
    )
    return show(
        "organisation_transfers/transfer.html",
        title=t("转移我的服务记录", "Transfer my service records"),
        status=form.status,
        back=("/hours", t("我的时长", "My hours")),
        form=form,
        search_term=search_term,
        sources=[(key, f"{names.get(key, key)} · {minutes(recorded[key])}") for key in recorded],
        elsewhere=[
            (key, names.get(key, key), names.get(custodian, custodian))
            for key, custodian in custodians.items()
            if custodian != key and key not in blocked
        ],
        receivers=owned_options(
            map(_as_owned_by_parent, matches[:_MAX_SEARCH_RESULTS]),
            itemgetter("name"),
            store.replicas.organisations,
        ),
        has_more_receivers=len(matches) > _MAX_SEARCH_RESULTS,
        items=[_transfer_row(row, names) for row in rows],
    )


def _as_owned_by_parent(organisation: dict[str, Any]) -> dict[str, Any]:
    """Describe an organisation as a record of its parent, which tells namesakes apart."""
    parent_path = organisation["path"].removesuffix(f"{organisation['_id']}/")
    return organisation | {"organisation_path": parent_path}


def _transfer_row(row: dict[str, Any], names: dict[str, str]) -> dict[str, Any]:
    decision = row.get("decision") or {}
    return {
        "id": row["_id"],
        "source": names.get(row["from_id"], row["from_id"]),
        "receiver": names.get(row["to_id"], row["to_id"]),
        "status": row["status"],
        "at": row["at"],
        "reason": decision.get("reason"),
    }
