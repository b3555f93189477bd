"""The office's list of batches of back-entries, and the link from one back-entry to its batch.

The status "filed" means undecided; the filter "waiting" narrows that to what the caller may decide.
"""

from flask import Response, make_response, redirect
from marshmallow import fields, validate

from services.hours.core.page_components.pages.office import (
    OfficeContext,
)
from services.hours.core.page_components.pages.statuses import (
    ALL_LABEL,
    BADGES,
    WAITING_LABEL,
    status_options,
)
from services.hours.oversight.corrections.domain.records import Batch
from services.hours.oversight.corrections.domain.refusals import SheetOutOfScope
from services.hours.oversight.corrections.views.batches import list_batches, name_single_lines
from services.hours.oversight.corrections.views.submissions import (
    READER,
)
from shared.office.back_entry_links import BATCHES_URL, LIST_URL
from shared.pages import Form, Pages, show, t
from shared.pages.form_data import load_query
from shared.sole_decisions.waivers import is_alone
from shared.web import allow, current
from shared.web.schemas import CursorArgs, Id

WAITING = "waiting"
ALL = "all"
_STATES = ("filed", "approved", "declined", "withdrawn")


class ListArgs(CursorArgs):
    """List filters. ``state`` is a status, "all", or "waiting" (for the caller's decision)."""

    organisation_id = Id(load_default=None)
    state = fields.String(load_default=WAITING, validate=validate.OneOf((WAITING, ALL, *_STATES)))


def pages(context: OfficeContext) -> Pages:
    """Build the list and the link."""
    routes = Pages("office_back_entries", __name__, url_prefix=LIST_URL)

    @routes.get("")
    @allow("organiser")
    def list_back_entries() -> Response:
        by = current()
        args = load_query(ListArgs())
        # An organiser decides nothing, so show her all undecided entries instead.
        if args["state"] == WAITING and not by.has("coordinator"):
            args["state"] = "filed"
        state = args["state"]
        status = {WAITING: "filed", ALL: None}.get(state, state)
        page = list_batches(
            args["organisation_id"], status, args["cursor"], args["limit"], by=by, context=context
        )
        batches = [
            row for row in page["items"] if state != WAITING or _is_callers_turn(row, context)
        ]
        own_queue = [(WAITING, WAITING_LABEL)] if by.has("coordinator") else []
        return show(
            "corrections/back_entries.html",
            title=t("补录", "Back-entries"),
            form=Form(args),
            units=context.organisation_choices(by, "organiser"),
            state=state,
            states=[*own_queue, *status_options(_STATES), (ALL, ALL_LABEL)],
            badges=BADGES,
            batches=batches,
            names=name_single_lines(batches, context.store),
            next_cursor=page["next_cursor"],
        )

    @routes.get("/<string:key>")
    @allow("organiser")
    def open_back_entry(key: str) -> Response:
        """Lead to the page on which it was decided. A journal knows only this id."""
        by = current()
        store = context.store
        entry = store.back_entries.get(key)
        by.must_reach(READER, store.replicas.path_of(entry))
        if "objection_id" in entry:
            return make_response(redirect(f"/office/objections/{entry['objection_id']}", 303))
        if "batch_id" not in entry:
            return make_response(redirect(f"/office/corrections/{entry['correction_id']}", 303))
        if not by.reaches(READER, store.replicas.path_of(store.batches.get(entry["batch_id"]))):
            raise SheetOutOfScope
        return make_response(redirect(f"{BATCHES_URL}/{entry['batch_id']}", 303))

    return routes


def _is_callers_turn(batch: Batch, context: OfficeContext) -> bool:
    """Return whether the caller is uninvolved in the batch, or has nobody else to decide it."""
    by = current()
    # This id is set if all the waiting lines are one person's. She cannot decide her own hours, so
    # she does not count as a colleague who could.
    waiting = batch["waiting"]
    volunteer_id = (waiting["volunteer_id"] if waiting else None) or ""
    if by.volunteer_id not in (batch["filed_by"], volunteer_id):
        return by.reaches("coordinator", batch["organisation_path"])
    return is_alone(by, batch["organisation_path"], context, [volunteer_id], for_others=True)
