"""The guided tour's instructions, and the activity that it proposes to publish."""

from datetime import UTC, datetime

from flask import Response, request

from services.activities.attendance.operations.proofs import get_check_in_codes, get_check_in_rules
from services.activities.attendance.views import list_due_sign_ups
from services.activities.context import Context
from services.activities.tour.views import free_slot, tour_progress
from shared.pages import Pages, fragment, t
from shared.pages.example_texts import stored_phrase
from shared.pages.tour import current_tour, require_tour
from shared.web import allow, current


def pages(context: Context) -> Pages:
    routes = Pages("tour", __name__, url_prefix="/activities/parts")

    @routes.get("/tour")
    @allow("volunteer")
    def show_instructions() -> Response:
        """Render the current step, or outside the tour just the code on the check-in page."""
        tour, now = require_tour(), context.clock()
        progress = None
        if tour.started:
            progress = tour_progress(
                tour.accounts["organiser"].volunteer_id,
                tour.accounts["volunteer"].volunteer_id,
                datetime.fromtimestamp(tour.started / 1000, UTC),
                context=context,
            )
            sign_up = progress.sign_up
        else:
            rules = get_check_in_rules(context.settings)
            due = list_due_sign_ups(
                current().volunteer_id, store=context.store, now=now, rules=rules
            )
            sign_up = next(iter(due), None)
        codes = get_check_in_codes(context.settings)
        return fragment(
            "tour/tour.html",
            progress=progress,
            page=request.args.get("page", ""),
            code=sign_up and codes.digits(codes.at(sign_up["shift_id"], now, shared_day=True)),
        )

    return routes


def proposed_activity(context: Context) -> dict[str, object]:
    """Return the values that prefill the publish form during the tour; otherwise none."""
    tour = current_tour()
    if tour is None or not tour.started:
        return {}
    start, end = free_slot(tour.accounts["volunteer"].volunteer_id, context=context)
    texts = {
        "shifts.0.roles.0.name": t("志愿者", "Volunteer"),
        "title": t("帮忙搬运捐赠图书", "Carry in the donated books"),
        "kind": t("社区服务", "Community service"),
        "description": t(
            "一批捐赠图书马上送到，请花几分钟帮忙搬进阅览室。",
            "A delivery of donated books is about to arrive. Help carry it to the reading room.",
        ),
        "address": t("青禾镇妇女之家", "Qinghe women's centre"),
        "risks": t("书箱较重，请量力而行。", "The boxes are heavy. Carry only what you can."),
    }
    return {
        **{name: stored_phrase(text) for name, text in texts.items()},
        "belongs_to": [],
        "shifts.0.start": start,
        "shifts.0.end": end,
    }
