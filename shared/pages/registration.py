"""Register a service's HTML pages, templates and static files with its Flask application."""

from collections.abc import Sequence
from pathlib import Path

from flask import Blueprint, Flask
from jinja2 import ChoiceLoader, FileSystemLoader, PrefixLoader
from werkzeug.exceptions import HTTPException

from shared.contracts.activity_fields import DETAIL_FIELDS, NATURES
from shared.language.stored_texts import TRANSLATIONS, localise
from shared.pages import assets, charts, choices, rendering, tables
from shared.pages.components import PageTemplate
from shared.pages.downloads import is_wechat
from shared.pages.example_texts import translate_lines
from shared.pages.figure_definitions import DEFINITIONS
from shared.pages.gathering import gather
from shared.pages.icons import icon
from shared.pages.markup import (
    attributes,
    fits_buttons,
    option_columns,
    split_headline,
    split_search_fields,
    unbroken_numbers,
)
from shared.pages.routes import Pages, on_unrouted_error
from shared.pages.template_cache import TemplateCache
from shared.pages.tour_screens import install_screens
from shared.pages.warm_up import load_first_templates
from shared.parsing.phones import readable_phone
from shared.people.namesakes import Namesakes
from shared.time.periods import first_day, last_day
from shared.web.access import policy_of
from shared.web.problems import language

_HERE = Path(__file__).parent
_TEMPLATE_HELPERS = {
    "activity_detail_fields": DETAIL_FIELDS,
    "activity_natures": NATURES,
    "as_columns": tables.as_columns,
    "attributes": attributes,
    "fits_buttons": fits_buttons,
    "option_columns": option_columns,
    "split_headline": split_headline,
    "split_search_fields": split_search_fields,
    "unbroken_numbers": unbroken_numbers,
    "readable_phone": readable_phone,
    "cell_attributes": tables.cell_attributes,
    "column": tables.Column,
    "column_chart": charts.column_chart,
    "figure_definitions": DEFINITIONS,
    "first_day_of": first_day,
    "gather": gather,
    "icon": icon,
    "is_long_list": choices.is_long_list,
    "is_offered": choices.is_offered,
    "is_wechat": is_wechat,
    "last_day_of": last_day,
    "list_readings": choices.list_readings,
    "namesakes": Namesakes,
    "series": charts.Series,
    "translate_lines": translate_lines,
    "trend_points": charts.trend_points,
    "with_stored_options": choices.with_stored_options,
}


def register_pages(
    app: Flask, blueprints: Sequence[Blueprint], *, service: str, folder: Path
) -> None:
    """Register ``blueprints`` with ``app``. ``folder`` is the service's package.

    A feature's template ``certificates/templates/list.html`` is named ``certificates/list.html``.
    Raises RuntimeError if a page has no access policy.
    """
    app.extensions["pages"] = (service, folder)
    app.extensions["warm_up"] = load_first_templates
    common = Blueprint("pages_kernel", __name__, template_folder=str(_HERE / "templates"))
    own = Blueprint("pages_own", __name__)
    # A feature lies in the service's package, or in one of its groups.
    folders = (*folder.glob("*/templates"), *folder.glob("*/*/templates"))
    by_feature = {path.parent.name: FileSystemLoader(path) for path in folders}
    own.jinja_loader = ChoiceLoader(
        [FileSystemLoader(folder / "templates"), PrefixLoader(by_feature)]
    )
    app.register_blueprint(own)
    app.register_blueprint(common)
    app.register_blueprint(assets.blueprint(service, folder))
    app.context_processor(rendering.template_globals)
    app.jinja_env.globals.update(_TEMPLATE_HELPERS)
    app.jinja_env.trim_blocks = app.jinja_env.lstrip_blocks = True
    app.jinja_env.finalize = _localise_stored_text
    app.jinja_env.template_class = PageTemplate
    app.jinja_env.bytecode_cache = TemplateCache()
    app.register_error_handler(HTTPException, on_unrouted_error)
    install_screens(app)
    for blueprint in blueprints:
        app.register_blueprint(blueprint)
    _require_access_policies(
        app, {blueprint.name for blueprint in blueprints if isinstance(blueprint, Pages)}
    )


def _localise_stored_text(value: object) -> object:
    is_stored_text = isinstance(value, str) and value in TRANSLATIONS
    return localise(str(value), language()) if is_stored_text else value


def _require_access_policies(app: Flask, names: set[str]) -> None:
    for rule in app.url_map.iter_rules():
        if rule.endpoint.partition(".")[0] not in names:
            continue
        for method in (rule.methods or set()) - {"HEAD", "OPTIONS"}:
            if not policy_of(app, rule.endpoint, method):
                raise RuntimeError(f"{method} {rule.rule} has no access policy")
