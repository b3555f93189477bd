"""API routes to define custom registers, also from a spreadsheet, and to import their rows."""

from flask_smorest import Blueprint

from services.registers.context import Context
from services.registers.records.custom_registers import schemas
from services.registers.records.custom_registers.api.rows import add_row_routes
from services.registers.records.custom_registers.cases.definitions import (
    DEFINITIONS,
    get_own_register,
    get_register,
    list_registers,
)
from services.registers.records.custom_registers.cases.from_file import define_register, hold_file
from services.registers.records.custom_registers.cases.importing import open_importer
from services.registers.records.custom_registers.cases.presets import list_presets
from services.registers.records.custom_registers.domain.definitions import Register
from services.registers.records.custom_registers.web import (
    REGISTER,
    for_requested_register,
    take_register_from_url,
)
from shared.cases import CaseRepository, Record
from shared.cases.routes import allow_uploads
from shared.imports import http
from shared.imports.replicated import ImportDecision
from shared.imports.web import raise_upload_limit
from shared.json_types import JsonDict
from shared.web import allow, current
from shared.web.revisions import Tagged, etag, if_match


def blueprints(context: Context) -> list[Blueprint]:
    importer = for_requested_register(lambda key: open_importer(key, current(), context))
    imports = http.blueprint(
        importer,
        lambda organisation_id: importer.check_scope(organisation_id, current()),
        database=context.store.database,
        clock=context.clock,
        decision_schema=ImportDecision,
        rule=f"custom-registers{REGISTER}",
    )
    take_register_from_url(imports)
    return [_build_registers(context), _build_uploads(context), imports]


def _build_uploads(context: Context) -> Blueprint:
    routes = http.Routes(
        "custom_registers_uploads", __name__, url_prefix="/api/v1/custom-registers"
    )
    routes.before_request(raise_upload_limit)

    @routes.post("/uploads")
    @allow("coordinator")
    @routes.arguments(schemas.CustomRegisterUpload(), location="files", unknown=None)
    @routes.response(201, schemas.CustomRegisterSuggestion())
    def post_upload(args: JsonDict) -> JsonDict:
        """Suggest a register's definition from a spreadsheet, which is kept for a day."""
        file = args["file"].filename or "table", args["file"].read()
        held = hold_file(file, args["organisation_id"], current(), context)
        left_out = held.suggestion.left_out
        return {
            "definition": held.definition,
            "row_count": held.suggestion.row_count,
            "left_out": [{"heading": name, "zh": zh, "en": en} for name, (zh, en) in left_out],
        }

    return routes


def _build_registers(context: Context) -> Blueprint:
    routes = Blueprint("custom_registers", __name__, url_prefix="/api/v1/custom-registers")
    routes.before_request(allow_uploads)
    cases = CaseRepository(DEFINITIONS, context)
    response = schemas.CustomRegister()

    def own(register_id: str) -> Register:
        return get_own_register(register_id, current(), context)

    @routes.get("")
    @allow("organiser")
    @routes.response(200, schemas.CustomRegisterList())
    def get_registers() -> JsonDict:
        """List the custom registers that you may open."""
        return {"items": list_registers(current(), context)}

    @routes.get("/presets")
    @allow("coordinator")
    @routes.response(200, schemas.CustomRegisterPresets())
    def get_presets() -> JsonDict:
        """List definitions to start from."""
        return {"items": [*list_presets().values()]}

    @routes.post("")
    @allow("coordinator")
    @routes.arguments(schemas.CustomRegisterRequest())
    @routes.response(201, schemas.CreatedCustomRegister())
    def post_register(body: JsonDict) -> Record:
        """Define a register, and with it the indicators of its count and sums."""
        return define_register(body, current(), context)

    @routes.get(REGISTER)
    @allow("organiser")
    @routes.response(200, response)
    def get_definition(custom_register_id: str) -> Tagged:
        """Get a register's definition, with its ETag."""
        register = get_register(custom_register_id, current(), context)
        return register, etag(register)

    @routes.put(REGISTER)
    @allow("coordinator")
    @routes.arguments(schemas.CustomRegisterSettings())
    @routes.response(200, response)
    @if_match(own)
    def put_definition(body: JsonDict, custom_register_id: str) -> Tagged:
        """Change a register's settings, and add, rename, hide or restore columns."""
        register = cases.edit(own(custom_register_id)["_id"], body, by=current())
        return register, etag(register)

    @routes.post(f"{REGISTER}/retire")
    @allow("coordinator")
    @routes.response(200, response)
    def retire_register(custom_register_id: str) -> Record:
        """Make a register read-only. Existing targets and returns keep its figures."""
        return cases.apply(own(custom_register_id)["_id"], "retire", by=current())

    @routes.post(f"{REGISTER}/reopen")
    @allow("coordinator")
    @routes.response(200, response)
    def reopen_register(custom_register_id: str) -> Record:
        """Restore a retired register."""
        return cases.apply(own(custom_register_id)["_id"], "reopen", by=current())

    @routes.delete(f"{REGISTER}/columns/<string:column_key>")
    @allow("coordinator")
    @routes.response(200, response)
    def delete_column(custom_register_id: str, column_key: str) -> Record:
        """Delete a hidden column and its values for good."""
        key = own(custom_register_id)["_id"]
        return cases.apply(key, "delete_column", {"column": column_key}, by=current())

    add_row_routes(routes, context)
    return routes
