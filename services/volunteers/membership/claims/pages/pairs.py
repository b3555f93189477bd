"""The page on which a shift's staff ask a volunteer whether two profiles are both hers.

The page shows only the name. Permission to check arrives by an event from the activities service,
so the page reloads itself up to ``waits`` times (a query parameter) until it has.
"""

from urllib.parse import quote

from flask import Response, request

from services.volunteers.context import Context
from services.volunteers.core.people.domain.claims import CheckNotOpen
from services.volunteers.membership.claims.operations import pairs
from services.volunteers.membership.claims.schemas import PairCheckInput
from shared.pages import Form, Pages, done, show, t
from shared.pages.notices import Undo
from shared.pages.return_urls import quote_local_url, safe_local_url
from shared.web import allow, current

_MAX_WAITS = 8  # of a second each, for the event that opens the check
_NOTICES = {
    "merged": (
        "已核对，两份档案已合并。如有误，请妇联干部撤销。",
        "Checked: the two profiles are now one. A coordinator can undo this.",
    ),
    "awaits_coordinator": (
        "已记下您的核对结果。妇联干部确认后，她的两份档案将合并。",
        "Your answer is recorded. Her two profiles are merged once a coordinator accepts it.",
    ),
    "different": ("已记下不是同一人。", "Recorded: they are not the same person."),
    "unchecked": ("已撤回核对结果。", "Your answer is withdrawn."),
}


def pages(context: Context) -> Pages:
    """Build the blueprint for /me/pair-checks."""
    routes = Pages("pair_checks", __name__)

    @routes.route("/me/pair-checks/<string:volunteer_id>", methods=["GET", "POST"])
    @allow("volunteer")
    def check_pair(volunteer_id: str) -> Response:
        actor = current()
        form = Form()
        then = safe_local_url(request.args.get("then"))
        url = f"{quote(request.path)}?then={quote_local_url(then)}"
        title = t("当面核对", "Check in person")
        back = (then, t("名单", "The list"))

        def answer() -> pairs.Outcome:
            body = form.load(PairCheckInput())
            return pairs.answer_check(volunteer_id, **body, actor=actor, context=context)

        if form.sent and form.attempt(answer):
            can_undo = form.result in ("awaits_coordinator", "different")
            undo = Undo(url, {"answer": "unsure"}) if can_undo else None
            return done(then, *_NOTICES[form.result], undo=undo)
        try:
            open_pairs = pairs.get_open_check(volunteer_id, actor=actor, context=context)
        except CheckNotOpen:
            waits = min(request.args.get("waits", 0, type=int), _MAX_WAITS)
            is_waiting = waits > 0 and not form.sent
            response = show(
                "claims/pair_closed.html",
                status=form.status,
                title=title,
                back=back,
                is_waiting=is_waiting,
                then=then,
            )
            if is_waiting:
                response.headers["Refresh"] = f"1; url={url}&waits={waits - 1}"
            return response
        return show(
            "claims/pair.html",
            status=form.status,
            form=form,
            name=open_pairs[0].record["name"],
            needs_number=pairs.needs_number(volunteer_id, open_pairs),
            title=title,
            back=back,
        )

    return routes
