"""Save a coordinator's choices for a template."""

from datetime import date

from services.hours.context import Context
from services.hours.reporting.handovers.domain import contents
from services.hours.reporting.handovers.domain.columns import RENAMEABLE
from services.hours.reporting.handovers.domain.contents import ColumnChoice
from services.hours.reporting.handovers.domain.formats import is_format_of
from services.hours.reporting.handovers.domain.hints import read_demands
from services.hours.reporting.handovers.domain.proposals import propose_format
from services.hours.reporting.handovers.domain.refusals import (
    ColumnFormatInvalid,
    ColumnValueInvalid,
    HandoverDateInvalid,
    IdentityNumberInTemplate,
)
from services.hours.reporting.handovers.domain.unused_text import DOUBTS, acceptance_key
from services.hours.reporting.handovers.operations.samples import review_settings
from services.hours.reporting.handovers.operations.templates import (
    check_name,
    get_template,
    list_headings,
    load_guidance,
)
from services.hours.reporting.handovers.store import Template, TemplateSettings
from shared.parsing.identity_numbers import has_identity_number
from shared.security.auth import Identity
from shared.storage.repeats import is_retry

_EARLIEST = date(2000, 1, 1)


def save_settings(
    template_id: str,
    settings: TemplateSettings,
    *,
    confirms: bool = True,
    accepts_unused_text: bool | None = None,
    by: Identity,
    context: Context,
) -> Template:
    """Store the settings. If ``accepts_unused_text`` is None, earlier acceptances stay."""
    template = get_template(template_id, by=by, context=context)
    if is_retry(template):
        return template
    check_name(settings["name"])
    if not _EARLIEST <= date.fromisoformat(settings["since"]) <= context.today:
        raise HandoverDateInvalid(field="since", first=_EARLIEST, last=context.today)
    headings = list_headings(template["layout"])
    contents.validate_columns(settings["columns"], headings, settings["row_unit"])
    settings = {**settings, "columns": _complete_columns(template, settings)}
    changes = {**settings, "is_confirmed": confirms or template["is_confirmed"]}
    if accepts_unused_text:
        review = review_settings({**template, **settings}, by=by, context=context)
        doubts = (unused for unused in review.all_unused if unused["reason"] in DOUBTS)
        changes["accepted_text"] = list(map(acceptance_key, doubts))
    elif accepts_unused_text is not None:
        changes["accepted_text"] = []
    context.store.handover_templates.update(template_id, changes)
    return get_template(template_id, by=by, context=context)


def _complete_columns(template: Template, settings: TemplateSettings) -> list[ColumnChoice]:
    """Check the formats and list values, and supply those that the request leaves out.

    A column keeps them while its content stays. With another content, it takes the stated format.
    """
    guidance = load_guidance(template)
    held = [column["holds"] for column in settings["columns"]]
    demands = read_demands(template["layout"], guidance, held).columns
    headings = list_headings(template["layout"])
    has_new_style = settings.get("date_style", template["date_style"]) != template["date_style"]
    columns = []
    for index, chosen in enumerate(settings["columns"]):
        holds = chosen["holds"]
        stored = template["columns"][index]
        if holds == stored["holds"]:
            column: ColumnChoice = {**stored, **chosen}
        else:
            column = {"format": propose_format(holds, demands[index]), **chosen}
        # A program that knows only ``date_style`` chooses the format of every date with it.
        if has_new_style and "format" not in chosen and "y" in column.get("format", ""):
            column["format"] = ""
        if column.get("format") and not is_format_of(holds, column["format"]):
            raise ColumnFormatInvalid(field=f"columns.{index}.format", heading=headings[index])
        column["values"] = [pair for pair in column.get("values", ()) if pair["theirs"]]
        if "values" in chosen:
            options = guidance.columns[index].validation.options
            _check_values(column, options, f"columns.{index}.holds", headings[index])
        columns.append(column)
    return columns


def _check_values(column: ColumnChoice, options: tuple[str, ...], field: str, heading: str) -> None:
    for pair in column["values"]:
        if has_identity_number(f"{pair['ours']}；{pair['theirs']}"):
            raise IdentityNumberInTemplate(field=field)
        if column["holds"] not in RENAMEABLE or (options and pair["theirs"] not in options):
            raise ColumnValueInvalid(field=field, heading=heading, value=pair["theirs"])
