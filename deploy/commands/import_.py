"""``kindhours import``: import a spreadsheet through the HTTP API of a running stack.

An upload starts a job on the server. Its JSON has these keys, with texts under "zh" and "en":

state        "waiting" or "writing", then "done", "failed", or "refused" if the file needs fixing
accepted     the number of valid rows; ``repeated``, ``refused`` and ``skipped`` count the others
questions    what the import asks instead of guessing, such as the year of the dates
proposals    questions for which it has assumed the first option
unconfirmed  true if --strict stopped the import, because proposals are unanswered
mistakes     the errors in rows
left_out     notes on what was not read, such as hidden rows and totals
unused_text  the words of sheet names, titles and notes that nothing used
summary      the totals of an import of hours

A mapping is a file of corrections and answers that is uploaded with the spreadsheet.
"""

import json
import time
from collections.abc import Callable, Iterator
from functools import partial
from http import HTTPStatus
from pathlib import Path
from typing import Any
from urllib.parse import quote

import click
import requests
from rich.console import Console
from rich.progress import BarColumn, MofNCompleteColumn, Progress, TextColumn, TimeElapsedColumn

from deploy.admin import import_questions
from deploy.admin.import_questions import QuestionsOpen
from deploy.admin.import_undo import undo_import
from deploy.local import run_file
from deploy.local.discovery import STATE
from deploy.local.service_environment import ROOT
from shared.imports.mapping import add_choices
from shared.language.english import agree
from shared.outgoing import http
from shared.outgoing.faults import find_fault

# These take the same options. "hours" also needs --source.
_PLAIN_KINDS = (
    "volunteers",
    "activities",
    "organisations",
    "teams",
    "qualifications",
    "trainings",
    "honours",
    "places",
)
_KINDS = click.Choice((*_PLAIN_KINDS, "hours"))
_TIMEOUT_SECONDS = 60
_DOWNLOAD_TIMEOUT_SECONDS = 30 * 60  # as nginx allows an export
_MAX_ERRORS_SHOWN = 20
_MAY_IMPORT = ("coordinator", "administrator")
_EXAMPLES = ROOT / "docs" / "examples" / "imports"


def sign_in_options(function: Callable[..., None]) -> Callable[..., None]:
    """Add the options that ``Client`` takes."""
    options = (
        click.option(
            "--url",
            envvar="KINDHOURS_URL",
            help="URL of the installation.  [default: the local one]",
        ),
        click.option(
            "--phone", envvar="KINDHOURS_PHONE", help=("Phone to sign in with; prompts if omitted.")
        ),
        click.option("--password", envvar="KINDHOURS_PASSWORD", help="Prompts if omitted."),
        click.option(
            "--language", type=click.Choice(("zh", "en")), default="en", show_default=True
        ),
    )
    for option in reversed(options):
        function = option(function)
    return function


@click.group("import")
@sign_in_options
@click.pass_context
def command(context: click.Context, /, language: str, **sign_in: str | None) -> None:
    """Import volunteers, activities, earlier hours and other records from a spreadsheet.

    Requires a coordinator's account. See docs/operate/commands.md for mapping files.
    """
    context.obj = Client(language=language, **sign_in)


@command.command("template")
@click.argument("kind", type=_KINDS)
@click.argument("file", type=click.Path(dir_okay=False, path_type=Path))
@click.pass_obj
def template(client: "Client", kind: str, file: Path) -> None:
    """Save a template as .xlsx (with drop-downs) or .csv."""
    client.sign_in()
    client.save(f"imports/{kind}/template", file)
    click.echo(f"saved {file}")


class Mapping(click.Path):
    """A parameter type that accepts a mapping file or the name of a bundled example."""

    def convert(self, value: Any, *more: Any) -> Any:
        example = _EXAMPLES / f"{value}.toml"
        return super().convert(example if example.is_file() else value, *more)


def _build_import_command(kind: str) -> click.Command:
    @click.argument("file", type=click.Path(exists=True, dir_okay=False, path_type=Path))
    @click.option(
        "--mapping",
        type=Mapping(exists=True, dir_okay=False, path_type=Path),
        help="Column mapping file (TOML or JSON), or the name of an example: "
        + ", ".join(sorted(example.stem for example in _EXAMPLES.glob("*.toml"))),
    )
    @click.option("--organisation", help="Organisation ID.  [default: your own]")
    @click.option("--dry-run", is_flag=True, help="Validate the file without importing it.")
    @click.option("--accept-valid", is_flag=True, help="Import valid rows and skip the rest.")
    @click.option(
        "--problems",
        type=click.Path(dir_okay=False, path_type=Path),
        help="Where to save the error report (.xlsx or .csv).  [default: beside FILE]",
    )
    @click.option("--strict", is_flag=True, help="Import nothing until proposals are answered.")
    @click.option("--remembered", is_flag=True, help="Use the choices remembered for this layout.")
    @click.option(
        "--save-mapping",
        type=click.Path(dir_okay=False, path_type=Path),
        help="Save the mapping with your answers to the questions, for --mapping.",
    )
    @click.pass_obj
    def run(
        client: "Client",
        /,
        file: Path,
        mapping: Path | None,
        organisation: str | None,
        problems: Path | None,
        save_mapping: Path | None,
        **options: str | bool,
    ) -> None:
        client.sign_in()
        # The remaining options are sent as form fields of the same name. Unset flags are left out.
        form = {name: "true" if v is True else v for name, v in options.items() if v is not False}
        form["organisation_id"] = organisation or client.organisation()
        rules = mapping.read_bytes() if mapping else None
        job = _import_with_answers(client, kind, file, rules, form, save_mapping)
        _report(client, kind, job, problems or file.with_name(f"{file.stem}-problems.xlsx"))

    run.__doc__ = f"Import {kind} from FILE."
    return click.command(kind)(run)


def _import_with_answers(
    client: "Client",
    kind: str,
    file: Path,
    mapping: bytes | None,
    form: dict[str, str],
    saved: Path | None,
) -> dict[str, Any]:
    """Upload the file, and again after each round of answers on a terminal. Return the last job."""
    while True:
        refusal = None
        job = {}
        try:
            job = client.run_import(kind, file, mapping, form)
        except QuestionsOpen as error:
            refusal = error
        questions = refusal.questions if refusal else job.get("questions", [])
        # Ask only while nothing is imported. Otherwise there are no answers, which ends the loop.
        is_unwritten = refusal or job["state"] == "refused" or job["dry_run"]
        asks = is_unwritten and import_questions.is_interactive()
        answers = import_questions.ask_questions(questions if asks else [], client.language)
        combined = add_choices(mapping, answers)
        if saved:
            text = json.dumps(json.loads(combined), ensure_ascii=False, indent=2)
            saved.write_text(f"{text}\n", encoding="utf-8")
        if not answers.to_json():
            import_questions.print_questions(questions, client.language)
            if refusal:
                raise refusal
            return job
        mapping = combined


for _kind in _PLAIN_KINDS:
    command.add_command(_build_import_command(_kind))


_source_option = click.option(
    "--source", required=True, help="Where the hours come from, as certificates will name it."
)
command.add_command(_source_option(_build_import_command("hours")))


@command.command("approve-hours")
@click.argument("import_id", metavar="ID")
@click.option("--time-credits", is_flag=True, help="Let the hours earn time credits too.")
@click.option("--without-balances", is_flag=True, help="Leave out a time bank's balances.")
@click.option("--alone-reason", help="Approve your own import, if nobody else can. It is logged.")
@click.pass_obj
def approve_hours(
    client: "Client",
    import_id: str,
    time_credits: bool,
    without_balances: bool,
    alone_reason: str | None,
) -> None:
    """Approve hours that another coordinator imported, or your own in an office of one."""
    client.sign_in()
    terms: dict[str, str | bool | None] = {"time_credits": time_credits}
    if without_balances:
        terms["without_balances"] = True
    if alone_reason is not None:
        terms["alone_reason"] = alone_reason
    record = client.decide_hours(import_id, "approve", terms)
    click.echo(f"approved {_hours(record['credited_minutes'], record['credited_people'])}")
    if carried := record.get("carried_minutes"):
        click.echo(f"added to wallets: {carried / 60:,g} h")
    if record["status"] == "pending":
        click.echo("your own hours still need another coordinator's approval")


@command.command("reverse-hours")
@click.argument("import_id", metavar="ID")
@click.option("--reason", required=True, help="Shown to the volunteers.")
@click.pass_obj
def reverse_hours(client: "Client", import_id: str, reason: str) -> None:
    """Reverse a whole import of hours."""
    client.sign_in()
    client.decide_hours(import_id, "reverse", {"reason": reason})
    click.echo("the import is reversed")


@command.command("undo")
@click.argument("kind")
@click.argument("import_id", metavar="ID")
@click.option("--dry-run", is_flag=True, help="Only show what would be undone.")
@click.option("--yes", is_flag=True, help="Do not ask for confirmation.")
@click.option("--reason", default="", help="Shown to those who lose hours or honours.")
@click.pass_obj
def undo(
    client: "Client", /, kind: str, import_id: str, dry_run: bool, yes: bool, reason: str
) -> None:
    """Undo an import. Records used or edited since stay, and are listed.

    KIND is the import's name in the API, such as volunteers, hours or families.
    """

    def confirm() -> bool:
        return not dry_run and (yes or click.confirm("Undo this import?"))

    client.sign_in()
    undo_import(client, f"imports/{quote(kind)}/{quote(import_id, safe='')}", reason, confirm)


def _hours(minutes: int, people: int) -> str:
    return agree(f"{minutes // 60:,} h {minutes % 60} min for {people:,} volunteer[s]", people)


def _report_hours(job: dict[str, Any], language: str) -> None:
    summary = job["summary"]
    click.echo(_hours(summary["minutes"], summary["people"]))
    if bank := summary.get("bank"):
        names = ("served", "spent", "balance")
        figures = (f"{name} {bank[f'{name}_minutes'] / 60:,g} h" for name in names)
        click.echo(f"time bank: {', '.join(figures)}")
    for warning in summary["warnings"]:
        click.echo(f"check row {warning['rows']}: {warning[language]}")
    if job["state"] == "done" and job["accepted"] and not job["dry_run"]:
        click.echo(f"awaiting approval: kindhours import approve-hours {job['id']}")


def _report(client: "Client", kind: str, job: dict[str, Any], problems: Path) -> None:
    verb = "imported" if job["state"] == "done" and not job["dry_run"] else "would be imported"
    rows = agree(f"{job['accepted']} row[s]", job["accepted"])
    click.echo(
        f"{rows} {verb}, {job['repeated']} already present, "
        f"{job['refused']} rejected, {job['skipped']} skipped by the mapping"
    )
    if job.get("undo_until"):
        click.echo(f"to undo: kindhours import undo {kind} {job['id']}")
    if "summary" in job:
        _report_hours(job, client.language)
    if job["ignored"]:
        click.echo(f"ignored columns: {', '.join(job['ignored'])}")
    for proposal in (item for item in job.get("proposals", ()) if item not in job["questions"]):
        reading = proposal["options"][0][client.language]
        click.echo(f"assumed: {proposal[client.language]} {reading}")
    for problem in job["left_out"]:
        click.echo(f"not read: {problem[client.language]}")
    for text in job.get("unused_text", ()):
        click.echo(f"unused text: {text[client.language]}")
    for problem in job["mistakes"][:_MAX_ERRORS_SHOWN]:
        click.echo(f"row {problem['rows']}, {problem['column']}: {problem[client.language]}")
    if job["refused"]:
        client.save(f"imports/{kind}/{job['id']}/problems", problems)
        click.echo(f"error report: {problems}")
    if job["state"] != "done":
        reason = "fix the rows, or use --accept-valid" if job["state"] == "refused" else "it failed"
        reason = "answer the questions" if job.get("unconfirmed") else reason
        raise click.ClickException(f"nothing was written: {reason}")


class CodeNeeded(click.ClickException):
    """Raised when the account has two-step verification."""


class Client:
    """An API client that raises error responses as ClickException."""

    def __init__(
        self, *, url: str | None, phone: str | None, password: str | None, language: str
    ) -> None:
        self._given = (url, phone, password)
        self._url = self._refresh_token = ""
        self.language = language
        self._http = http.session() if url else http.local_session()
        self._http.headers["Accept-Language"] = language

    def sign_in(self) -> None:
        """Sign in, prompting for missing credentials. Raises ClickException on failure."""
        url, phone, password = self._given
        base_url = url or run_file.read(STATE).url
        if not base_url:
            raise click.ClickException(
                "Kindhours is not running: use `kindhours run`, or pass --url"
            )
        self._url = f"{base_url.rstrip('/')}/api/v1/"
        fields = {
            "phone": phone or click.prompt("Phone"),
            "password": password or click.prompt("Password", hide_input=True),
        }
        try:
            response = self._request("POST", "sessions", json=fields)
        except CodeNeeded:
            fields["one_time_code"] = click.prompt("Two-step verification code")
            response = self._request("POST", "sessions", json=fields)
        self._use_session(response)

    def _use_session(self, response: requests.Response) -> None:
        self._refresh_token = response.json()["refresh_token"]
        self._http.headers["Authorization"] = f"Bearer {response.json()['access_token']}"

    def organisation(self) -> str:
        """Return the ID of the only organisation that the user coordinates."""
        roles = self._request("GET", "volunteers/me").json()["roles"]
        organisation_ids = {r["organisation_id"] for r in roles if r["role"] in _MAY_IMPORT}
        if len(organisation_ids) != 1:
            raise click.ClickException("specify the organisation with --organisation ID")
        return str(organisation_ids.pop())

    def run_import(
        self, kind: str, file: Path, mapping: bytes | None, form: dict[str, str]
    ) -> dict[str, Any]:
        """Upload a file, and show progress until its job ends."""
        files = {"file": (file.name, file.read_bytes())}
        if mapping:
            files["mapping"] = ("mapping", mapping)
        started = self._request("POST", f"imports/{kind}", data=form, files=files).json()
        columns = (TextColumn("{task.description}"), BarColumn(), MofNCompleteColumn())
        with Progress(*columns, TimeElapsedColumn(), console=Console(stderr=True)) as progress:
            task = progress.add_task(f"importing {kind}", total=started["total"])
            for job in self._poll(f"imports/{kind}/{started['id']}", "state", "waiting", "writing"):
                progress.update(task, completed=job["done"])
        return job

    def decide_hours(self, import_id: str, action: str, body: object) -> dict[str, Any]:
        """Send a decision on imported hours and wait until it is applied."""
        path = f"imports/hours/{quote(import_id, safe='')}"
        record = self.json("POST", f"{path}/{action}", body)
        with Console(stderr=True).status(record["status"]) as status:
            for record in self._poll(f"{path}/approval", "status", "approving", "reversing"):
                status.update(f"volunteers credited: {record['credited_people']:,}")
        return record

    def wait_for_undo(self, path: str) -> dict[str, Any]:
        """Show the progress of a preview or undo, and return it once it has finished."""
        with Console(stderr=True).status("checking") as status:
            for record in self._poll(path, "state", "checking", "undoing"):
                status.update(f"{record['state']}: {record['done']:,} of {record['total']:,}")
        return record

    def _poll(self, path: str, field: str, *running: str) -> Iterator[dict[str, Any]]:
        """Yield a record until it stops running. Gives up after a minute without a change.

        It is running while ``record[field]`` is one of ``running``. The finished record is always
        yielded last, so callers can use their loop variable afterwards.
        """
        seen = None
        deadline = 0.0
        while (record := self.json("GET", path))[field] in running:
            if record != seen:
                seen = record
                deadline = time.monotonic() + _TIMEOUT_SECONDS
            elif time.monotonic() > deadline:
                raise click.ClickException(
                    f"{record['id']} has stalled: check that the worker is running"
                )
            yield record
            time.sleep(0.2)
        yield record

    def save(self, path: str, file: Path) -> None:
        kind = "csv" if file.suffix.lower() == ".csv" else "xlsx"
        file.write_bytes(self.download(path, {"format": kind}))

    def download(self, path: str, query: dict[str, str]) -> bytes:
        return self._request("GET", path, params=query, timeout=_DOWNLOAD_TIMEOUT_SECONDS).content

    def json(self, method: str, path: str, body: object = None) -> dict[str, Any]:
        return dict(self._request(method, path, json=body).json())

    def stream(self, path: str, file: Path) -> None:
        """Save a download of any size."""
        try:
            with self._request("GET", path, stream=True) as response, file.open("wb") as out:
                out.writelines(response.iter_content(2**20))
        except requests.RequestException:
            raise click.ClickException(f"the download of {file.name} broke off") from None

    def _request(
        self, method: str, path: str, timeout: int = _TIMEOUT_SECONDS, **more: Any
    ) -> requests.Response:
        send = partial(self._http.request, method, self._url + path, timeout=timeout, **more)
        try:
            response = send()
            if response.status_code == HTTPStatus.UNAUTHORIZED and not path.startswith("sessions"):
                # A long import or export outlasts the access token.
                del self._http.headers["Authorization"]
                body = {"refresh_token": self._refresh_token}
                self._use_session(self._request("POST", "sessions/refresh", json=body))
                response = send()
            if response.ok:
                return response
            problem = response.json()
        except (requests.RequestException, ValueError) as error:
            cause = find_fault(error) or f"no valid Kindhours response from {self._url}"
            raise click.ClickException(str(cause)) from None
        if problem.get("questions"):
            raise QuestionsOpen(problem["detail"], problem["questions"])
        needs_code = problem.get("type") == "/problems/one-time-code-needed"
        raise (CodeNeeded if needs_code else click.ClickException)(
            str(problem.get("detail") or problem.get("title", response.status_code))
        )
