"""Upload, replace and delete a template.

Kindhours stores the file without its example rows, and proposes what each column holds. A
coordinator must confirm that before the first hand-over.
"""

from datetime import date, timedelta
from typing import NamedTuple

from services.hours.context import Context
from services.hours.reporting.handovers.domain import contents
from services.hours.reporting.handovers.domain.proposals import carry_over, propose_columns
from services.hours.reporting.handovers.domain.refusals import (
    MAX_TEMPLATES,
    IdentityNumberInTemplate,
    NoSuchHandoverTemplate,
    TooManyTemplates,
)
from services.hours.reporting.handovers.operations.signatories import leave_out_departed
from services.hours.reporting.handovers.store import Template, TemplateFile
from shared.ids import command_id
from shared.parsing.identity_numbers import has_identity_number
from shared.security.auth import Identity
from shared.spreadsheets.templates.blanking import Hints, make_blank
from shared.spreadsheets.templates.guidance import Guidance, read_guidance
from shared.spreadsheets.templates.layout import Layout, Vocabulary
from shared.storage.repeats import is_retry

VOCABULARY = Vocabulary(contents.is_known, contents.is_personal, contents.reduce_example)


class Upload(NamedTuple):
    file_name: str
    data: bytes
    hints: Hints


def get_template(template_id: str, *, by: Identity, context: Context) -> Template:
    """Return a template to a coordinator. Raises NoSuchHandoverTemplate, OutOfScope."""
    template = context.store.handover_templates.find(template_id)
    if template is None:
        raise NoSuchHandoverTemplate
    _authorise(template["organisation_id"], by, context)
    return template


def list_templates(*, by: Identity, context: Context) -> list[Template]:
    organisations = context.store.replicas.within(by.paths("coordinator"))
    return context.store.handover_templates.list_for([row["_id"] for row in organisations])


def add_template(
    organisation_id: str, name: str, upload: Upload, *, by: Identity, context: Context
) -> Template:
    """Store an upload's blank with proposed settings, which are still to be confirmed."""
    store = context.store
    _authorise(organisation_id, by, context)
    template_id = command_id()
    if existing := store.handover_templates.find(template_id):
        return existing
    check_name(name)
    if len(store.handover_templates.list_for([organisation_id])) >= MAX_TEMPLATES:
        raise TooManyTemplates(most=MAX_TEMPLATES)
    file = _read_upload(upload)
    texts = [name, upload.file_name, *_list_head_texts(file)]
    template: Template = {
        **file,
        "_id": template_id,
        "organisation_id": organisation_id,
        "by": by.volunteer_id,
        "at": context.clock(),
        "revision": 1,
        "locks": 0,
        "replaced": None,
        "accepted_text": [],
        "name": name,
        "since": _propose_first_day(context.today).isoformat(),
        "row_unit": contents.propose_row_unit(file["columns"]),
        "period": contents.propose_period(file["columns"], texts),
        "file_per_activity": False,
        "date_style": "dashes",
        "includes_minors": False,
        "includes_unidentified": False,
        "includes_handed_over": False,
    }
    store.handover_templates.add(template)
    return template


def replace_file(template_id: str, upload: Upload, *, by: Identity, context: Context) -> Template:
    """Take the platform's new file, and keep the history and the choices for unchanged headings."""
    template = get_template(template_id, by=by, context=context)
    if is_retry(template):
        return template
    # The fixed texts are carried over, and from now on count as typed with the new file.
    template = leave_out_departed(template, context.store).template
    file = _read_upload(upload)
    earlier = _list_choices(template)
    proposed = zip(list_headings(file["layout"]), file["columns"], strict=True)
    file["columns"] = [
        carry_over(column, earlier.pop(heading, None), template["columns"])
        for heading, column in proposed
    ]
    replaced = {"by": by.volunteer_id, "at": context.clock()}
    context.store.handover_templates.update(template_id, {**file, "replaced": replaced})
    return get_template(template_id, by=by, context=context)


def _list_choices(template: Template) -> dict[str, contents.ColumnChoice]:
    """Return the columns by heading, without mere proposals that nobody has confirmed."""
    proposals = propose_columns(template["layout"], load_guidance(template))
    columns = zip(list_headings(template["layout"]), template["columns"], proposals, strict=True)
    return {
        heading: column
        for heading, column, proposal in columns
        if template["is_confirmed"] or column != proposal
    }


def delete_template(template_id: str, *, by: Identity, context: Context) -> None:
    """Delete a template. Its lines stay, so that its receiver does not get those services again."""
    template = get_template(template_id, by=by, context=context)
    context.store.handover_templates.delete(template, context.clock())


def list_headings(layout: Layout) -> list[str]:
    return [column["heading"] for column in layout["columns"]]


def load_guidance(file: TemplateFile) -> Guidance:
    return read_guidance(file["extension"], file["content"], file["layout"])


def _list_head_texts(file: TemplateFile) -> list[str]:
    """Return the title, the labels and the headings of the sheet that is filled."""
    layout = file["layout"]
    head = (row for row in load_guidance(file).label_rows if row.number < layout["heading_row"])
    return [*(text for row in head for text in row.texts.values()), *list_headings(layout)]


def _propose_first_day(today: date) -> date:
    """Return the start of last month's year: in January, December is still to be handed over."""
    last_month = today.replace(day=1) - timedelta(days=1)
    return date(last_month.year, 1, 1)


def _authorise(organisation_id: str, by: Identity, context: Context) -> None:
    by.must_reach("coordinator", context.store.replicas.known_organisation(organisation_id)["path"])


def check_name(name: str) -> None:
    if has_identity_number(name):
        raise IdentityNumberInTemplate(field="name")


def _read_upload(upload: Upload) -> TemplateFile:
    blank = make_blank(upload.file_name, upload.data, VOCABULARY, upload.hints)
    guidance = read_guidance(blank.extension, blank.content, blank.layout)
    return TemplateFile(
        extension=blank.extension,
        content=blank.content,
        layout=blank.layout,
        removed_rows=blank.removed_rows,
        unpacked_bytes=blank.unpacked_bytes,
        columns=propose_columns(blank.layout, guidance),
        is_confirmed=False,
    )
