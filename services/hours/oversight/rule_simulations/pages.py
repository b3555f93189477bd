"""Office pages to start a rule simulation on a past period, view its results and apply it."""

from datetime import timedelta
from typing import Any

from flask import Response, request
from marshmallow import fields

from services.hours.core.page_components.pages.office import (
    OfficeContext,
    OrganisationArgs,
    download,
    get_denial_message,
)
from services.hours.core.page_components.pages.statuses import Badge
from services.hours.core.replicas.views import with_organisations, with_people
from services.hours.core.rules.pages.display import (
    describe_period,
    describe_values,
    rule_inputs,
)
from services.hours.core.rules.pages.form import parse_rule_form, reword_errors
from services.hours.core.rules.pages.labels import RULES
from services.hours.core.rules.pages.rules import HREF as ALL_RULES
from services.hours.core.rules.pages.rules import (
    RuleChangeForm,
    chosen_keys,
    load_rule_form_options,
)
from services.hours.oversight.rule_simulations.domain import COUNTING_RULES as KEYS
from services.hours.oversight.rule_simulations.domain import TrialTooOld
from services.hours.oversight.rule_simulations.operations.requests import (
    MAX_TRIAL_AGE_DAYS,
    apply_rules,
    authorise_apply,
    simulate_rules,
)
from services.hours.oversight.rule_simulations.schemas import ApplyBody
from services.hours.oversight.rule_simulations.store import APPLYING, COUNTING
from services.hours.oversight.rule_simulations.views import (
    export_simulation_results,
    list_simulation_results,
    list_simulations,
    read_simulation,
)
from shared.pages import Bilingual, Form, Pages, done, show, t
from shared.pages.form_data import load_query
from shared.web import allow, current
from shared.web.files import FileName
from shared.web.problems import language
from shared.web.schemas import CursorArgs

_BADGES = {
    "counting": Badge(Bilingual("正在试算", "Running"), "info"),
    "counted": Badge(Bilingual("试算完成", "Complete"), "secondary"),
    "applying": Badge(Bilingual("正在应用", "Applying"), "info"),
    "applied": Badge(Bilingual("已应用", "Applied"), "success"),
}

HREF = f"{ALL_RULES}/trials"
_SIMULATED_RULES = tuple(key for key in RULES if key in KEYS)
_REFRESH_SECONDS = 3


class SimulationForm(RuleChangeForm):
    """The organisation and past period to simulate."""

    last = fields.Date(required=True, data_key="to")


def pages(context: OfficeContext) -> Pages:
    """Build the simulation list and the form for a new simulation."""
    routes = Pages("office_trials", __name__, url_prefix=HREF)

    @routes.get("")
    @allow("coordinator")
    def show_simulations() -> Response:
        by = current()
        args = load_query(OrganisationArgs())
        units, organisation_id = context.select_organisation(
            by, "coordinator", args["organisation_id"]
        )
        page = (args["cursor"], args["limit"])
        trials = list_simulations(organisation_id, *page, by=by, store=context.store)
        rows = [_with_sums(trial) for trial in trials["items"]]
        items = with_people(rows, "by", store=context.store)
        return show(
            "rule_simulations/list.html",
            title=t("规则试算", "Rule simulations"),
            units=units,
            form=Form({"organisation_id": organisation_id}),
            where=organisation_id,
            describe_period=describe_period,
            describe_values=describe_values,
            badges=_BADGES,
            items=items,
            next_cursor=trials["next_cursor"],
        )

    @routes.route("/new", methods=["GET", "POST"])
    @allow("coordinator")
    def add_simulation() -> Response:
        form = Form({"organisation_id": request.args.get("organisation_id", "")})
        if form.sent and form.attempt(lambda: _start_simulation(form, context)):
            message = (
                "正在试算。试算不会改动已计入的时长。",
                "Simulation started. No hours will change.",
            )
            return done(f"{HREF}/{form.result['_id']}", *message)
        reword_errors(form)
        units, _, current_values = load_rule_form_options(form, context)
        return show(
            "rule_simulations/new.html",
            title=t("新建试算", "Run a simulation"),
            form=form,
            status=form.status,
            units=units,
            inputs=rule_inputs(chosen_keys(_SIMULATED_RULES), current_values),
            today=context.today.isoformat(),
            back=(HREF, t("规则试算", "Rule simulations")),
        )

    @routes.route("/<string:key>", methods=["GET", "POST"])
    @allow("coordinator")
    def show_results(key: str) -> Response:
        """Show a simulation's results, and apply its rules on request."""
        by = current()
        form = Form()
        trial = read_simulation(key, by=by, store=context.store)
        if form.sent and form.attempt(lambda: _apply(form, key, context)):
            message = (
                "正在按新规则重新计算这段时间的时长。",
                "Applying the rules. Hours are being recalculated.",
            )
            return done(f"{HREF}/{key}", *message)
        lines = list_simulation_results(key, **load_query(CursorArgs()), by=by, store=context.store)
        running = trial["state"] in (COUNTING, APPLYING)
        with_names = with_people([_with_sums(trial)], "by", "applied_by", store=context.store)
        response = show(
            "rule_simulations/simulation.html",
            title=t("试算结果", "Simulation results"),
            form=form,
            trial=with_organisations(with_names, "organisation_id", store=context.store)[0],
            status=form.status,
            period=describe_period(trial),
            values=describe_values(trial["values"]),
            badge=_BADGES[trial["state"]],
            working=running,
            lines=lines["items"],
            next_cursor=lines["next_cursor"],
            denial_reason=get_denial_message(lambda: _check_can_apply(trial, context)),
            back=(
                f"{HREF}?organisation_id={trial['organisation_id']}",
                t("规则试算", "Rule simulations"),
            ),
        )
        if running and not form.sent:
            response.headers["Refresh"] = str(_REFRESH_SECONDS)
        return response

    @routes.get("/<string:key>/table.<string:kind>")
    @allow("coordinator")
    def download_results(key: str, kind: str) -> Response:
        """Download the per-volunteer results as Excel or CSV."""
        kind = "csv" if kind == "csv" else "xlsx"
        data = export_simulation_results(key, kind, language(), by=current(), store=context.store)
        return download(data, FileName("试算结果", f"trial.{kind}"))

    return routes


def _start_simulation(form: Form, context: OfficeContext) -> Any:
    body = form.load(SimulationForm())
    values = parse_rule_form(request.form, _SIMULATED_RULES)
    return simulate_rules(
        body["organisation_id"], body["first"], body["last"], values, by=current(), context=context
    )


def _with_sums(trial: dict[str, Any]) -> dict[str, Any]:
    """Copy the totals into ``sums``, because ``people`` is later overwritten with names."""
    totals = trial["applied"] or trial
    sums = {name: totals[name] for name in ("people", "gained", "lost")}
    return {**trial, "sums": sums, "applied_by": (trial["applied"] or {}).get("by")}


def _apply(form: Form, key: str, context: OfficeContext) -> Any:
    reason = form.load(ApplyBody())["reason"]
    return apply_rules(key, reason, by=current(), context=context)


def _check_can_apply(trial: Any, context: OfficeContext) -> None:
    """Raise a domain error if the caller cannot apply the simulation."""
    authorise_apply(trial, current(), context)
    if context.clock() - trial["at"] > timedelta(days=MAX_TRIAL_AGE_DAYS):
        raise TrialTooOld(days=MAX_TRIAL_AGE_DAYS)
