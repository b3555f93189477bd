"""Import rules that .importlinter cannot express.

A service's modules are ``services.<service>.<group>.<feature>.<layer>``, or
``services.<service>.<layer>`` for what its features share. A small service has no groups.
BUS names the messaging libraries.
"""

import subprocess
import sys

import pytest

from tests.architecture.groups import without_group
from tests.architecture.sources import (
    ROOT,
    SERVICES,
    files,
    imports_of,
    in_layer,
    is_standard,
    name_of,
    static_files,
)

# Highest first. Layers in one row do not import each other.
LAYERS = (
    ("pages", "api", "consumers"),
    ("web",),
    ("schemas",),
    ("cases",),
    ("operations", "views"),
    ("context",),
    ("store", "senders"),
    ("settings",),
    ("domain",),
)
RANKS = {layer: rank for rank, row in enumerate(LAYERS) for layer in row}
ENTRY_POINTS = {"wsgi", "worker", "archiver", "routes", "jobs"}
# Plain data, text handling and errors: the shared modules without I/O.
PURE = {
    "shared.conditions",
    "shared.contracts.activity_fields",
    "shared.contracts.event",
    "shared.contracts.volunteer_background",
    "shared.contracts.volunteer_fields",
    "shared.fields",
    "shared.hour_counting",
    "shared.overtime",
    "shared.people.team_periods",
    "shared.witnesses",
    "shared.ids",  # new ids differ from run to run, but nothing is read or written
    "shared.impacts.domain",
    "shared.integer_programs",  # a pure function, though computed in a child process
    "shared.json_types",
    "shared.language.english",
    "shared.language.numerals",
    "shared.language.places",
    "shared.language.stored_texts",
    "shared.office.overview.series",
    "shared.parsing.activity_titles",
    "shared.parsing.amounts",
    "shared.parsing.cells",
    "shared.parsing.clock_times",
    "shared.parsing.dates",
    "shared.parsing.days_in_text",
    "shared.parsing.date_forms",
    "shared.parsing.date_words",
    "shared.parsing.files",
    "shared.parsing.honour_titles",
    "shared.parsing.identity_numbers",
    "shared.parsing.numbers",
    "shared.parsing.personal_numbers",
    "shared.parsing.text",
    "shared.parsing.times_of_day",
    "shared.parsing.weekdays",
    "shared.people.details",
    "shared.people.emoji",
    "shared.people.known_people",
    "shared.people.matching",
    "shared.people.mentions",
    "shared.people.profiles",
    "shared.people.shared_text",
    "shared.people.text_cleaner",
    "shared.refusal",
    "shared.replicas.records",
    "shared.replicas.repeats",
    "shared.rotas.records",
    "shared.spreadsheets.columns",
    "shared.spreadsheets.package",
    "shared.spreadsheets.sheets",
    "shared.spreadsheets.templates.first_row",
    "shared.spreadsheets.templates.guidance",
    "shared.spreadsheets.templates.labels",
    "shared.spreadsheets.templates.layout",
    "shared.spreadsheets.templates.validations",
    "shared.spreadsheets.templates.values",
    "shared.spreadsheets.visible_text",
    "shared.storage.names",
    "shared.spreadsheets.word_styles",
    "shared.spreadsheets.xml_reader",
    "shared.time.births",
    "shared.time.dates",
    "shared.time.edit_dates",
    "shared.time.period_keys",
    "shared.time.periods",
    "shared.time.public_holidays",
    "shared.time.working_days",
    "stdnum.iso7064",
}
BUS = ("nameko", "kombu", "eventlet", "amqp")


def module_of(path):
    return name_of(path).removesuffix(".py").removesuffix("/__init__").replace("/", ".")


def layer_of(module):
    """Return the layer of a service's module, or None for an entry point or a feature itself."""
    parts = without_group(module.split("."))[2:4]
    if not parts or parts[0] in ENTRY_POINTS:
        return None
    return parts[0] if parts[0] in RANKS else parts[1] if parts[1:] else None


def test_a_search_that_finds_no_file_fails():
    with pytest.raises(AssertionError, match="no file matches services/missing/"):
        files("shared", "services/missing")
    with pytest.raises(AssertionError, match="no file is in the layer missing"):
        in_layer("missing")


def test_every_source_folder_is_a_package():
    """import-linter silently skips a folder without ``__init__.py``, and all that is below it."""
    sources = files("services", "shared", "deploy")
    folders = {folder for path in sources for folder in path.parents if ROOT in folder.parents}
    skipped = [name_of(folder) for folder in folders if not (folder / "__init__.py").exists()]
    assert sorted(skipped) == []


def test_features_contain_only_the_standard_layers():
    layers = {name_of(path): layer_of(module_of(path)) for path in files("services")}
    assert [name for name, layer in layers.items() if layer and layer not in RANKS] == []


def test_imports_point_down_the_layers_within_and_across_features():
    upward = []
    for path in files("services"):
        own = layer_of(module_of(path))
        for module in imports_of(path) if own else ():
            other = layer_of(module) if module.startswith("services.") else None
            if other and other != own and RANKS[other] <= RANKS[own]:
                upward.append(f"{name_of(path)} imports {module}")
    assert upward == []


def test_pages_import_no_shared_module_that_builds_api_routes():
    """Shared code has no fixed layers, so its API modules are known by flask-smorest."""
    # The application and its reference serve both pages and API.
    candidates = set(files("shared")) - set(files("shared/web"))
    api = {module_of(path) for path in candidates if "flask_smorest" in imports_of(path)}
    pages = [path for path in files("services", "shared") if "pages" in name_of(path)]
    from_api = [
        f"{name_of(path)} imports {module}" for path in pages for module in imports_of(path) & api
    ]
    assert "shared.imports.http" in api
    assert from_api == []


def test_domain_code_imports_nothing_that_does_input_or_output():
    foreign = [
        f"{name_of(path)} imports {module}"
        for path in in_layer("domain")
        for module in imports_of(path)
        if not is_standard(module)
        and module not in PURE
        and not (module.startswith("services.") and layer_of(module) == "domain")
    ]
    assert len(in_layer("domain")) > len(SERVICES)
    assert foreign == []


def test_contracts_import_only_marshmallow_orjson_and_field_definitions():
    allowed = ("marshmallow", "orjson", "shared.fields", "shared.json_types", "shared.contracts")
    foreign = [
        f"{name_of(path)} imports {module}"
        for path in files("shared/contracts")
        for module in imports_of(path)
        if not is_standard(module) and not module.startswith(allowed)
    ]
    assert foreign == []


def test_domain_errors_import_only_the_standard_library():
    assert all(map(is_standard, imports_of(ROOT / "shared" / "refusal.py")))


def test_static_files_of_a_service_have_distinct_names():
    for service in SERVICES:
        names = [path.name for path in static_files(service)]
        assert len(names) == len(set(names)), service


def test_nothing_imports_a_test_file():
    """Helpers that several test files share belong in a module beside them."""
    imported = [
        f"{name_of(path)} imports {module}"
        for path in files("tests")
        for module in imports_of(path)
        if module.rpartition(".")[2].startswith("test_")
    ]
    assert imported == []


def test_no_helper_lies_loose_among_the_test_folders():
    loose = {path.name for path in ROOT.glob("tests/*.*")}
    assert loose == {"README.md", "__init__.py", "conftest.py"}


def run_python(program):
    result = subprocess.run(
        [sys.executable, "-c", program], cwd=ROOT, capture_output=True, text=True, check=True
    )
    return result.stdout.strip()


@pytest.mark.parametrize("service", SERVICES)
def test_a_web_process_never_loads_the_bus(service):
    """Unlike the linter, this also sees what libraries import."""
    program = (
        f"import sys, services.{service}.wsgi\n"
        f"print(sorted(name for name in {BUS} if name in sys.modules))"
    )
    assert run_python(program) == "[]"


def test_neither_drawing_a_pdf_nor_filling_a_rota_loads_numpy():
    """NumPy takes 10 MB and a thread per core. Only the solver's own process needs it."""
    program = (
        "import sys, shared.pdf.document, services.activities.staffing.duties.domain.filling\n"
        "print('numpy' in sys.modules)"
    )
    assert run_python(program) == "False"


@pytest.mark.parametrize("kind", ["web", "worker"])
def test_an_idle_process_does_not_load_rarely_used_libraries(kind):
    program = (
        f"import sys, deploy.local.template as template; template.load({kind!r})\n"
        "print(sorted({'xlsxwriter', 'wtforms', 'numpy', 'fpdf'} & {*sys.modules}))"
    )
    assert run_python(program) == "[]"


@pytest.mark.parametrize("module", ["deploy.commands.run", "services.activities.wsgi"])
def test_no_event_contract_is_built_before_it_is_used(module):
    program = (
        f"import gc, {module}\n"
        "from shared.contracts.envelope import Contract\n"
        "print(sum(Contract in type(item).__mro__ for item in gc.get_objects()))"
    )
    assert run_python(program) == "0"


@pytest.mark.parametrize("entry_point", ["consumers", "archiver"])
def test_background_code_knows_every_confidential_case_type(entry_point):
    program = (
        f"import services.registers.{entry_point}\n"
        "from services.registers.core.figures.views.confidential_types import REGISTERED\n"
        "before = set(REGISTERED)\n"
        "import services.registers.wsgi\n"
        "print(bool(before), before == set(REGISTERED))"
    )
    assert run_python(program) == "True True"
