"""The pages that define a register, change it and show who has read it.

A retired register can be read, but takes no new rows. A hidden column keeps its values until it is
deleted.

In the form, each column has a slot: its key if it is stored ("columns.c2.name"), or a number if it
is new ("columns.5.name"). The schema takes a list without gaps, so saving renames slots to
positions, and renames the errors back. ``held`` is an uploaded spreadsheet from which the
definition was suggested.
"""

from collections.abc import Callable
from typing import Any

from flask import Response, request
from marshmallow import Schema, ValidationError
from werkzeug.datastructures import MultiDict

from services.registers.context import Context
from services.registers.core.figures.domain.registers import REGISTERS_URL
from services.registers.core.replicas.views import resolve_organisation
from services.registers.records.custom_registers.cases.definitions import (
    DEFINITIONS,
    get_own_register,
)
from services.registers.records.custom_registers.cases.from_file import (
    HeldFile,
    define_register,
    hold_file,
    open_file,
)
from services.registers.records.custom_registers.cases.presets import list_presets
from services.registers.records.custom_registers.cases.rows import READS
from services.registers.records.custom_registers.domain.definitions import (
    COUNTINGS,
    KINDS,
    LEVELS,
    MAX_COLUMNS,
    Register,
    get_column,
)
from services.registers.records.custom_registers.domain.errors import (
    RegisterFileGone,
    RegisterRetired,
)
from services.registers.records.custom_registers.pages.preview import preview_columns
from services.registers.records.custom_registers.schemas import (
    CustomRegisterRequest,
    CustomRegisterSettings,
)
from services.registers.records.custom_registers.web import REGISTER
from shared.cases import CaseRepository, Record
from shared.cases.confidential_pages import AccessRow
from shared.cases.names import Names
from shared.cases.repository import PAGE_SIZE
from shared.imports.web import raise_upload_limit
from shared.json_types import JsonDict
from shared.pages import EditForm, Form, Pages, done, show, t
from shared.pages.form_data import form_to_json
from shared.pages.notices import Undo
from shared.parsing.cells import join_list
from shared.refusal import Refusal
from shared.web import allow, current
from shared.web.revisions import lock_for_edit

_FIRST_COLUMNS = 3


def pages(context: Context) -> Pages:
    routes = Pages("custom_registers", __name__, url_prefix=REGISTERS_URL)
    cases = CaseRepository(DEFINITIONS, context)
    # Must run before the CSRF check, which reads the form.
    routes.before_request_funcs.setdefault(None, []).insert(0, raise_upload_limit)

    @routes.route("/new", methods=["GET", "POST"])
    @allow("coordinator")
    def define() -> Response:
        return _define(context)

    @routes.route(f"{REGISTER}/settings", methods=["GET", "POST"])
    @allow("coordinator")
    def change(custom_register_id: str) -> Response:
        lock_for_edit(key := custom_register_id)
        register = get_own_register(key, current(), context)
        url = f"{REGISTERS_URL}/{key}"
        if register["status"] != "open":
            raise RegisterRetired
        form = EditForm(_initial_values(register), record=register)
        schema = CustomRegisterSettings()
        if form.sent and _save(form, schema, lambda body: cases.edit(key, body, by=current())):
            return done(url, "已修改。", "Changes saved.")
        title = t("台账设置", "Register settings")
        return _show_form(form, register, title=title, back=(url, register["title"]), url=url)

    @routes.post(f"{REGISTER}/<any(retire,reopen):action>")
    @allow("coordinator")
    def set_status(custom_register_id: str, action: str) -> Response:
        key = get_own_register(custom_register_id, current(), context)["_id"]
        cases.apply(key, action, by=current())
        url = f"{REGISTERS_URL}/{key}"
        if action == "reopen":
            return done(url, "已恢复。", "Register restored.")
        return done(
            url,
            "台账已停用，已有记录仍可查看。",
            "Register retired. You can still read its rows.",
            undo=Undo(f"{url}/reopen"),
        )

    @routes.post(f"{REGISTER}/columns/<string:column_key>/<any(restore,delete):action>")
    @allow("coordinator")
    def decide_column(custom_register_id: str, column_key: str, action: str) -> Response:
        lock_for_edit(key := custom_register_id)
        register = get_own_register(key, current(), context)
        url = f"{REGISTERS_URL}/{key}/settings"
        if action == "delete":
            cases.apply(key, "delete_column", {"column": column_key}, by=current())
            return done(url, "这一列已永久删除。", "Column deleted.")
        column = {**get_column(register, column_key), "is_hidden": False}
        cases.edit(key, {"columns": [column]}, by=current())
        return done(url, "已恢复。", "Column restored.")

    @routes.get(f"{REGISTER}/accesses")
    @allow("coordinator")
    def list_reads(custom_register_id: str) -> Response:
        return _show_reads(get_own_register(custom_register_id, current(), context), context)

    return routes


def _define(context: Context) -> Response:
    """Offer the ways to begin, then the form: from an uploaded file, from a preset, or empty."""
    by = current()
    home = resolve_organisation(None, by, context=context)
    upload = Form(name="upload")
    # The upload and the definition post to this same URL. Only the upload has a file.
    upload.sent = "file" in request.files
    if upload.sent and upload.attempt(lambda: _hold_upload(home["_id"], context)):
        url = f"{REGISTERS_URL}/new?upload={upload.result.upload_id}"
        return done(
            url,
            "已读取表格。请核对台账名称和各列。",
            "File read. Check the register's name and columns.",
        )
    presets = list_presets()
    held = _open_upload(upload, context)
    start = held.definition if held else presets.get(request.args.get("preset", ""))
    heading: JsonDict = {
        "title": t("新建台账", "New register"),
        "back": ("/desk/registers", t("台账", "Registers")),
    }
    if upload.sent or not (start or request.args.get("blank") or request.method == "POST"):
        template = "custom_registers/start.html"
        return show(template, status=upload.status, upload=upload, presets=presets, **heading)
    form = Form(_initial_values(start or {"columns": []}) | {"organisation_id": home["_id"]})
    if form.sent and _save(form, CustomRegisterRequest(), lambda body: _create(body, context)):
        url = f"{REGISTERS_URL}/{form.result['_id']}"
        if import_id := form.result.get("import_id"):
            zh = "台账已建立。请核对表格中的记录，再确认导入。"
            return done(f"{url}/import/{import_id}", zh, "Register created. Review its rows.")
        return done(url, "台账已建立。", "Register created.")
    organisations = context.store.replicas.choices(by.paths("coordinator"))
    return _show_form(form, None, held, organisations=organisations, **heading)


def _hold_upload(organisation_id: str, context: Context) -> HeldFile:
    file = request.files["file"]
    if not file.filename:
        raise ValidationError({"file": [t("请选择表格。", "Choose a file.")]})
    return hold_file((file.filename, file.read()), organisation_id, current(), context)


def _open_upload(upload: Form, context: Context) -> HeldFile | None:
    """Return the file that the URL names. If it is gone, the upload form says so."""
    if upload.sent or not (upload_id := request.args.get("upload")):
        return None
    try:
        return open_file(upload_id, current(), context)
    except RegisterFileGone as error:
        if "upload_id" not in request.form:  # otherwise saving says so
            upload.add_error("file", t(error.zh, error.en))
        return None


def _create(body: JsonDict, context: Context) -> JsonDict:
    """Create the register, without the suggested columns that the user chose to leave out."""
    columns = body["columns"]
    # On a new register's form, ``is_hidden`` means "leave this column out".
    kept = [index for index, column in enumerate(columns) if not column["is_hidden"]]
    try:
        return define_register(body | {"columns": [columns[n] for n in kept]}, current(), context)
    except Refusal as error:
        # The error counts only the kept columns. Point it at the submitted position.
        slots = {str(position): str(index) for position, index in enumerate(kept)}
        error.field = error.field and (_renamed(error.field, slots) or error.field)
        raise


def _initial_values(register: Record) -> JsonDict:
    """Return the form's values. The kind "text" becomes "", so an unused slot is wholly empty."""
    columns = [
        column
        | {"kind": column["kind"].removeprefix("text")}
        | {"choices": join_list(column.get("choices", []))}
        for column in register["columns"]
    ]
    # Fields are named by a stored column's key, so that two people's edits merge by column.
    slots = {column.get("key") or str(index): column for index, column in enumerate(columns)}
    return {**register, "columns": slots}


def _filled_slots(form: Form) -> list[str]:
    """List the keys of the form's stored columns and the numbers of its new ones."""
    values = form.submitted if form.sent else form.first
    names = (name for name in values if name.startswith("columns.") and str(values[name]).strip())
    return [*dict.fromkeys(name.split(".")[1] for name in names)]


def _renamed(field: str, slots: dict[str, str]) -> str:
    """Move a column's field to another slot. Return "" if it has none."""
    if not field.startswith("columns."):
        return field
    _, slot, *rest = field.split(".")
    return ".".join(["columns", slots[slot], *rest]) if slot in slots else ""


def _save(form: Form, schema: Schema, write: Callable[[JsonDict], Record]) -> bool:
    """Write the filled columns as a list, and show each error at its own column."""
    positions = {slot: str(index) for index, slot in enumerate(_filled_slots(form))}
    items = ((_renamed(name, positions), text) for name, text in form.submitted.items(multi=True))
    data = MultiDict([(name, text) for name, text in items if name])
    is_saved = form.attempt(lambda: write(schema.load(form_to_json(schema, data))))
    slots = {position: slot for slot, position in positions.items()}
    form.errors = {_renamed(name, slots) or name: texts for name, texts in form.errors.items()}
    return is_saved


def _show_form(
    form: Form, register: Register | None, held: HeldFile | None = None, **variables: Any
) -> Response:
    """Render the stored columns, and then slots for new ones up to ``MAX_COLUMNS`` in all."""
    columns = register["columns"] if register else []
    filled = _filled_slots(form)
    hidden = [column for column in columns if column["is_hidden"]]
    keys = [column["key"] for column in columns if form.sent or not column["is_hidden"]]
    slots = [key for key in keys if key in filled]
    # New slots are numbered after the visible stored ones. With c1 and c2 shown and one column
    # hidden, there are three fewer than MAX_COLUMNS, starting at "2". Filled slots always stay.
    free = range(len(slots), len(slots) + MAX_COLUMNS - len(columns))
    slots += [str(index) for index in range(MAX_COLUMNS) if index in free or str(index) in filled]
    numbers = [number for number, slot in enumerate(slots, 1) if slot in filled]
    return show(
        "custom_registers/definition.html",
        status=form.status,
        form=form,
        hidden=hidden,
        # The number of slots that are visible at first: up to the last filled one.
        unfolded=max(numbers, default=_FIRST_COLUMNS),
        slots=slots,
        held=held,
        preview=preview_columns(form, slots, held),
        kinds=[(key, t(*label)) for key, label in KINDS.items()],
        countings=[(key, t(*label)) for key, label in COUNTINGS.items()],
        levels=[(key, t(*label)) for key, label in LEVELS.items()],
        **variables,
    )


def _show_reads(register: Register, context: Context) -> Response:
    entries, next_cursor = context.store.custom_registers.reads.newest(
        {"register_id": register["_id"]}, request.args.get("cursor") or None, PAGE_SIZE
    )
    names = Names(DEFINITIONS, (), context, (entry["by"] for entry in entries))
    rows = [
        AccessRow(
            names.person_name(entry["by"]) or names.person(entry["by"]),
            names.person_number(entry["by"]),
            t(*READS[entry["action"]]),
            entry["at"],
            "",
        )
        for entry in entries
    ]
    return show(
        "cases/access_log.html",
        title=t("访问记录", "Access log"),
        back=(f"{REGISTERS_URL}/{register['_id']}", register["title"]),
        rows=rows,
        next_cursor=next_cursor,
    )
