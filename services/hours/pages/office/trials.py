"""Office pages to list and start rule simulations (dry runs on a past period).

A simulation is called a trial in storage and in the API.
"""

from typing import Any

from flask import Response, request
from marshmallow import fields

from services.hours.domain.rules.trials import COUNTING_RULES as KEYS
from services.hours.operations.rules.simulate_rules import simulate_rules
from services.hours.pages.office.common import OfficeContext
from services.hours.pages.office.labels import TRIALS
from services.hours.pages.office.rule_forms import parse_rule_form
from services.hours.pages.office.rule_labels import RULES, format_rule_value
from services.hours.pages.office.rules import HREF as ALL_RULES
from services.hours.pages.office.rules import (
    OrganisationArgs,
    RuleChangeForm,
    chosen_keys,
    load_rule_form_options,
)
from services.hours.views.office.lists import with_people
from services.hours.views.rules.trials import list_simulations
from shared.pages import Form, Pages, done, show, t
from shared.pages.form_data import load_query
from shared.web import allow, current

HREF = f"{ALL_RULES}/trials"
_SIMULATED_RULES = tuple(key for key in RULES if key in KEYS)


class SimulationForm(RuleChangeForm):
    """The organisation and past period to simulate."""

    last = fields.Date(required=True, data_key="to")


def pages(context: OfficeContext) -> Pages:
    """Build the simulation list and the form for a new simulation."""
    routes = Pages("office_trials", __name__, url_prefix=HREF)

    @routes.get("")
    @allow("coordinator")
    def show_simulations() -> Response:
        by, args = current(), load_query(OrganisationArgs())
        units, organisation_id = context.select_organisation(
            by, "coordinator", args["organisation_id"]
        )
        page = (args["cursor"], args["limit"])
        trials = list_simulations(organisation_id, *page, by=by, store=context.store)
        items = with_people(trials["items"], "by", store=context.store)
        return show(
            "hours/office/trials.html",
            title=t("规则试算", "Rule simulations"),
            units=units,
            form=Form({"organisation_id": organisation_id}),
            where=organisation_id,
            words=RULES,
            format_value=format_rule_value,
            states=TRIALS,
            items=items,
            next_cursor=trials["next_cursor"],
            back=(f"{ALL_RULES}?organisation_id={organisation_id}", t("计时规则", "Hour rules")),
        )

    @routes.route("/new", methods=["GET", "POST"])
    @allow("coordinator")
    def add_simulation() -> Response:
        form = Form({"organisation_id": request.args.get("organisation_id", "")})
        if form.sent and form.attempt(lambda: _start_simulation(form, context)):
            message = ("正在试算，不会改动任何时长。", "Simulation started. No hours will change.")
            return done(f"{HREF}/{form.result['_id']}", *message)
        units, _, current_values = load_rule_form_options(form, context)
        return show(
            "hours/office/trial_new.html",
            title=t("新建试算", "Run a simulation"),
            form=form,
            status=form.status,
            units=units,
            words=RULES,
            format_value=format_rule_value,
            now=current_values,
            keys=chosen_keys(_SIMULATED_RULES),
            today=context.today.isoformat(),
            back=(HREF, t("规则试算", "Rule simulations")),
        )

    return routes


def _start_simulation(form: Form, context: OfficeContext) -> Any:
    body = form.load(SimulationForm())
    values = parse_rule_form(request.form, _SIMULATED_RULES)
    return simulate_rules(
        body["organisation_id"], body["first"], body["last"], values, by=current(), context=context
    )
