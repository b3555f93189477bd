"""Every export of people, hours, activities and registers imports as it says, or names the cause.

Each file is uploaded to the installation that wrote it, and to another one that has only the same
organisations and people. A page's download and the API's are written by the same function.
The whole of Move out is compared in test_round_trip.py, and the families' export in
tests/integration/registers/families/test_export.py.
"""

import io
import json
from itertools import product
from typing import NamedTuple

import pytest

from tests.integration.imports.installation import SERVICE_OF, Installation
from tests.integration.imports.own_exports import TREE, ExportingOffice
from tests.support.import_answers import list_likely

pytestmark = pytest.mark.slow

KNOWN = "adds nothing"
# The questions that any list of this kind raises. The first option answers them.
USUAL_QUESTIONS = (
    "consent",
    "masked numbers",
    "namesake",
    "person:",
    "new teams",
    "past",
    "unread ",
    "unused columns",
)


class Case(NamedTuple):
    """An export with {} for its format, an import, and the outcomes at home and elsewhere.

    An outcome is KNOWN, the stored records, or a part of the refusal. None is not tried.
    """

    service: str
    url: str
    formats: tuple[str, ...]
    kind: str
    at_home: str | None
    elsewhere: str | None


TABLES = ("xlsx", "csv")
PAPERS = ("xlsx", "docx")
EXCEL = ("xlsx",)
CSV = ("csv",)
YEAR = "organisation_id={root}&from=2026-01-01&to=2026-12-31"
DIRECTORY = "/api/v1/volunteers/export?format={}"
RECORDS = "/api/v1/records/export?format={}&" + YEAR
BY_PERSON = "/api/v1/hours/by-person/export?" + YEAR
ROSTER = "/api/v1/rosters/export?format={}&organisation_id={root}"
SERIES_ROTA = "/api/v1/activities/{activity}/rota/export?format={}"
PEOPLE = "李梅 东镇 active; 王芳 青禾村 active"
TRAININGS = "家政课 青禾村 2026-11-18 150; 应急救护 红十字会 2026-02-04 50"
HONOURS = "三八红旗手 市妇联 2026-03-08"
ACTIVITIES = (
    "义诊 青禾村 2 None None; 敬老 青禾村 12 80 {'口罩N95': 50, '大米': 20}; "
    "普法 青禾村 1 None None; 清扫 东镇 7 None None"
)
NO_LEARNERS = "lists neither lessons nor learners"


def register(name: str, kind: str, elsewhere: str, at_home: str = KNOWN) -> Case:
    return Case(
        "registers", f"/desk/registers/{name}?format={{}}", PAPERS, kind, at_home, elsewhere
    )


def refused(service: str, url: str, formats: tuple[str, ...], kind: str, cause: str) -> Case:
    return Case(service, url, formats, kind, at_home=cause, elsewhere=None)


def moved_out(service: str, kind: str) -> Case:
    url = f"/api/v1/exports/{service}?organisation_id={{root}}#{kind}"
    return Case(service, url, EXCEL, kind, at_home=KNOWN, elsewhere=None)


CASES = (
    Case("volunteers", DIRECTORY, TABLES, "volunteers", KNOWN, PEOPLE),
    Case("hours", RECORDS, EXCEL, "volunteers", KNOWN, PEOPLE),
    Case("hours", RECORDS, EXCEL, "hours", KNOWN, "545 minutes"),
    Case("hours", RECORDS, EXCEL, "trainings", KNOWN, TRAININGS),
    Case("hours", RECORDS, EXCEL, "honours", KNOWN, HONOURS),
    Case("hours", RECORDS + "#1", CSV, "volunteers", KNOWN, PEOPLE),
    Case("hours", RECORDS + "#2", CSV, "hours", KNOWN, "450 minutes"),
    Case("hours", RECORDS + "#3", CSV, "trainings", KNOWN, TRAININGS),
    Case("hours", RECORDS + "#4", CSV, "honours", KNOWN, HONOURS),
    Case("hours", RECORDS + "#6", CSV, "hours", KNOWN, "95 minutes"),
    refused("hours", RECORDS + "#3", CSV, "hours", "Import them as training"),
    refused("hours", RECORDS + "#3", CSV, "honours", "Import them as training"),
    Case("hours", BY_PERSON, EXCEL, "hours", "count them twice", "545 minutes"),
    Case("hours", BY_PERSON + "&by_unit=true", EXCEL, "hours", "count them twice", "545 minutes"),
    Case("activities", ROSTER, TABLES, "volunteers", KNOWN, "李梅 东镇 active; 王芳 东镇 active"),
    refused("activities", ROSTER, TABLES, "hours", "own export of a roster"),
    Case("activities", SERIES_ROTA, TABLES, "volunteers", KNOWN, None),
    Case("activities", "/organise/{course}/learners.xlsx", EXCEL, "volunteers", KNOWN, None),
    refused("activities", "/organise/{course}/lessons.xlsx", EXCEL, "hours", "hours"),
    register("activities", "activities", ACTIVITIES),
    register("courses", "activities", NO_LEARNERS, at_home=NO_LEARNERS),
    register("teams", "teams", "助老队 青禾村 2020-05-01"),
    register("places", "places", "暖心屋 青禾村 city 李梅"),
    register("honours", "honours", HONOURS),
    register("committee", "committee", "赵兰 黄浦区妇联 chair"),
    Case(
        "registers",
        "/desk/committee-terms/{term}/roster?format={}",
        PAPERS,
        "committee",
        KNOWN,
        "赵兰 黄浦区妇联 chair",
    ),
    Case(
        "registers",
        "/api/v1/custom-registers/{register}/export?format={}",
        TABLES,
        "custom-registers/{register}",
        KNOWN,
        None,
    ),
    *(moved_out("volunteers", kind) for kind in ("organisations", "volunteers", "teams")),
    moved_out("volunteers", "qualifications"),
    *(moved_out("hours", kind) for kind in ("hours", "trainings", "honours")),
    moved_out("registers", "places"),
    moved_out("activities", "activities"),
)


@pytest.fixture
def installation(settings_for, clock, bearer):
    services = Installation(settings_for, clock)
    services.reset(bearer)
    yield services
    services.close()


def run_import(installation, kind, data, *, dry_run):
    """Import a file, answering the usual questions. Return the job, or the text of a refusal."""
    service = SERVICE_OF.get(kind, "registers")
    headers = installation.headers | {"Accept-Language": "en"}
    fields = {"dry_run": json.dumps(dry_run), **({"source": "旧台账"} if kind == "hours" else {})}
    choices = {}
    while True:
        mapping = {"mapping": (io.BytesIO(json.dumps(choices).encode()), "a.json")}
        form = installation.form(data, **fields, **(mapping if choices else {}))
        response = installation.call(service, "POST", f"imports/{kind}", data=form, headers=headers)
        result = response.json
        if response.status_code == 202:
            installation.work()
            result = installation.call(service, "GET", f"imports/{kind}/{result['id']}").json
            if result["state"] == "done":
                return result
        answered = json.dumps(choices)
        questions = result.get("questions", ())
        for question in questions:
            if question["key"].startswith(USUAL_QUESTIONS) or question in list_likely(result):
                for part, values in question["options"][0]["choices"].items():
                    choices.setdefault(part, {}).update(values)
        if json.dumps(choices) == answered:
            causes = (item["en"] for item in (*result.get("problems", ()), *questions))
            return result.get("detail") or " ".join(causes)


def describe_stored(installation, kind):
    """Describe the records of one kind by what their exports state."""
    database = installation.database("volunteers")
    named = (*database["organisations"].find(), *database["people"].find())
    names = {row["_id"]: row["name"] for row in named}
    service, collection, fields = {
        "volunteers": ("volunteers", "people", "name organisation_id status"),
        "teams": ("volunteers", "teams", "name organisation_id founded_on"),
        "trainings": ("hours", "trainings", "title unit date minutes"),
        "honours": ("hours", "honours", "title unit date"),
        "places": ("registers", "places", "title organisation_id level keeper_id"),
        "committee": ("registers", "committee_members", "title organisation_id post"),
        "activities": ("activities", "activities", "title organisation_id count guests goods"),
    }[kind]
    lines = []
    for row in installation.database(service)[collection].find({"name": {"$ne": "周雅静"}}):
        count = sum(session["count"] for session in row.get("head_counts", ()))
        values = {"count": count, **row.get("results", {}), **row}
        texts = (str(values.get(field)) for field in fields.split())
        lines.append(" ".join(names.get(text, text) for text in texts))
    return "; ".join(sorted(lines))


def import_at_home(installation, kind, data):
    job = run_import(installation, kind, data, dry_run=True)
    if isinstance(job, str):
        return job
    return KNOWN if job["repeated"] and not job["accepted"] else f"adds {job['accepted']}"


def import_elsewhere(installation, kind, data, people_file):
    installation.load("organisations", TREE)
    if kind == "committee":
        ExportingOffice(installation).add_term()
    elif kind not in ("volunteers", "activities"):
        installation.load("volunteers", people_file)
    job = run_import(installation, kind, data, dry_run=False)
    if isinstance(job, str):
        return job
    if kind == "hours":
        return f"{job['summary']['minutes']} minutes"
    return describe_stored(installation, kind)


def is_expected(outcome, expected):
    is_refusal = outcome.endswith(".")
    return expected in outcome if is_refusal else expected == outcome


def test_each_export_imports_as_what_it_says_or_is_refused_with_the_cause(installation, bearer):
    office = ExportingOffice(installation)
    office.fill()
    people_file = installation.export()["volunteers"]
    files = {}
    for case, language in product(CASES, ("zh", "en")):
        for extension in case.formats:
            url = case.url.format(extension, **office.ids)
            files[case, extension, language] = office.download(case.service, url, language)

    wrong = []
    for (case, *variant), data in files.items():
        if case.at_home:
            outcome = import_at_home(installation, case.kind.format(**office.ids), data)
            if not is_expected(outcome, case.at_home):
                wrong.append(f"{case.url} {variant} as {case.kind}, at home: {outcome}")
    for (case, *variant), data in files.items():
        # Emptying the installation is slow, so each format is tried in one of the languages.
        if case.elsewhere and variant in ([case.formats[0], "zh"], [case.formats[-1], "en"]):
            installation.reset(bearer)
            outcome = import_elsewhere(installation, case.kind, data, people_file)
            if not is_expected(outcome, case.elsewhere):
                wrong.append(f"{case.url} {variant} as {case.kind}, elsewhere: {outcome}")
    assert not wrong, "\n".join(wrong)
