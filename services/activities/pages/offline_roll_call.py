"""The offline roll call page and the JSON endpoints that its script calls.

The page contains no names, so the browser may cache it. The script downloads the roster from
``prepare`` into the device's storage.
"""

from datetime import timedelta
from pathlib import Path

from flask import Response, request
from marshmallow import ValidationError
from werkzeug.exceptions import BadRequest

from services.activities.context import Context
from services.activities.domain.roster_rows import UNMET_LABELS
from services.activities.domain.taps import MAX_CLOCK_DRIFT, Tap
from services.activities.http.attendance_responses import problem_slug
from services.activities.operations.presence.prepare_roster import prepare_roster
from services.activities.operations.presence.sync_taps import (
    Batch,
    SyncResult,
    TapResult,
    sync_taps,
)
from services.activities.operations.rosters.shift_overview import get_shift_overview
from services.activities.pages.offline_messages import describe_outcome
from services.activities.pages.offline_schemas import BatchInput
from shared.json_types import JsonDict
from shared.pages import Pages, answer, cookies, show, t
from shared.pages.rendering import csrf
from shared.web import allow, current
from shared.web.problems import flat_messages, problem

_WORKER = Path(__file__).parents[1] / "static" / "onsite_worker.js"


def pages(context: Context) -> Pages:
    """Build the routes. They require only sign-in, as a person in charge may have no role."""
    routes = Pages("kept", __name__, url_prefix="/onsite")
    _add_page_routes(routes, context)
    _add_sync_routes(routes, context)

    @routes.get("/worker.js")
    @allow("public")
    def worker() -> Response:
        """Serve the service worker here, because its scope is limited to its own path."""
        response = Response(_WORKER.read_bytes(), mimetype="text/javascript")
        response.headers["Cache-Control"] = "no-cache"
        return response

    return routes


def _add_page_routes(routes: Pages, context: Context) -> None:
    @routes.get("/<string:shift_id>/kept")
    @allow("volunteer")
    def kept(shift_id: str) -> Response:
        """Render the empty roll call page, which the script fills in online or offline."""
        shift = get_shift_overview(shift_id, current(), context=context)
        return show(
            "activities/kept.html",
            title=t("离线点名", "Offline roll call"),
            back=(f"/onsite/{shift_id}", t("现场", "On site")),
            shift=shift,
        )

    @routes.get("/<string:shift_id>/fresh")
    @allow("volunteer")
    def fresh(shift_id: str) -> Response:
        """Return a current CSRF token, as the cached page's token may be stale."""
        response = answer({"csrf": csrf(), "shift_id": shift_id})
        if not cookies.get(cookies.CSRF):
            cookies.put(response, cookies.CSRF, csrf())
        return response


def _add_sync_routes(routes: Pages, context: Context) -> None:
    @routes.post("/<string:shift_id>/prepare")
    @allow("volunteer")
    def prepare(shift_id: str) -> Response:
        """Return the roster for offline use."""
        roster = prepare_roster(shift_id, current(), context=context)
        for person in roster["people"]:
            person["unmet"] = [t(*UNMET_LABELS[name]) for name in person["unmet"]]
        time_fields = ("at", "start", "end", "opens_at", "until")
        times = {name: roster[name].isoformat(timespec="milliseconds") for name in time_fields}
        return answer(roster | times)

    @routes.post("/<string:shift_id>/sync")
    @allow("volunteer")
    def sync(shift_id: str) -> Response:
        """Apply check-ins and check-outs recorded offline, returning an outcome for each."""
        body = request.get_json(silent=True)
        if not isinstance(body, dict):
            raise BadRequest
        try:
            batch = BatchInput().load(body)
        except ValidationError as error:
            return _validation_problem(error)
        taps = [Tap(**row) for row in batch.pop("taps")]
        synced = sync_taps(
            Batch(shift_id=shift_id, taps=taps, by=current(), **batch), context=context
        )
        return answer(_serialise_sync(synced))


def _validation_problem(error: ValidationError) -> Response:
    rows = list(flat_messages(error.normalized_messages()))  # type: ignore[no-untyped-call]
    detail = "；".join(f"{row['field']}: {row['message']}" for row in rows[:3])
    return problem(422, "not-valid", detail, rows)


def _serialise_sync(synced: SyncResult) -> JsonDict:
    """Serialise a sync result. ``clock`` is a warning about the device's clock, or None."""
    return {
        "taps": [_serialise_tap(result) for result in synced.settled],
        "clock": _clock_warning(synced),
    }


def _serialise_tap(result: TapResult) -> JsonDict:
    error = result.outcome.refusal
    return {
        "id": result.tap_id,
        "outcome": result.outcome.word,
        "at": result.at and result.at.isoformat(timespec="milliseconds"),
        "problem": error and problem_slug(error),
        "told": describe_outcome(result.outcome),
    }


def _clock_warning(synced: SyncResult) -> str | None:
    if not synced.steady:
        return t(
            "手机时钟在保存名单后被调整过：签到按较晚、签退按较早的时间计算，请核对。",
            "The phone's clock was changed after the roster was downloaded. The later "
            "time was used for check-ins and the earlier time for check-outs. Check "
            "these times.",
        )
    off = round(abs(synced.ahead) / timedelta(minutes=1))
    if abs(synced.ahead) <= MAX_CLOCK_DRIFT:
        return None
    fast = synced.ahead > timedelta()
    return t(
        f"手机时钟{'快' if fast else '慢'}了{off}分钟，时间已自动校正。",
        f"The phone's clock is {off} min {'fast' if fast else 'slow'}. Times have been corrected.",
    )
