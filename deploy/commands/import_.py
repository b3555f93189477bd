"""``kindhours import``: import a spreadsheet through the HTTP API of a running stack."""

from pathlib import Path
from typing import Any
from urllib.parse import quote

import click
from rich.console import Console

from deploy.admin.api_client import Client, sign_in_options
from deploy.admin.import_report import describe_hours, print_result
from deploy.admin.import_undo import undo_import
from deploy.admin.import_upload import Upload, import_with_answers
from deploy.local.service_environment import ROOT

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
_EXAMPLES = ROOT / "docs" / "examples" / "imports"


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
def template(client: Client, kind: str, file: Path) -> None:
    """Save a template as .xlsx (with drop-downs) or .csv."""
    client.sign_in()
    client.save(f"imports/{kind}/template", file)
    click.echo(f"saved {file}")


class MappingFile(click.Path):
    """A parameter type that accepts a mapping file or the name of a bundled example."""

    def convert(self, value: Any, *more: Any) -> Any:
        example = _EXAMPLES / f"{value}.toml"
        return super().convert(example if example.is_file() else value, *more)


def _build_import_command(kind: str) -> click.Command:
    @click.argument("file", type=click.Path(exists=True, dir_okay=False, path_type=Path))
    @click.option(
        "--mapping",
        type=MappingFile(exists=True, dir_okay=False, path_type=Path),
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
    @click.option("--remembered", is_flag=True, help="Use the choices remembered for this layout.")
    @click.option(
        "--save-mapping",
        type=click.Path(dir_okay=False, path_type=Path),
        help="Save the mapping with your answers to the questions, for --mapping.",
    )
    @click.pass_obj
    def run(
        client: Client,
        /,
        file: Path,
        mapping: Path | None,
        organisation: str | None,
        problems: Path | None,
        save_mapping: Path | None,
        **options: str | bool,
    ) -> None:
        client.sign_in()
        form = _as_form(options) | {"organisation_id": organisation or client.organisation()}
        upload = Upload(kind, file, mapping.read_bytes() if mapping else None, form)
        job = import_with_answers(client, upload, save_mapping)
        print_result(client, kind, job, problems or file.with_name(f"{file.stem}-problems.xlsx"))

    run.__doc__ = f"Import {kind} from FILE."
    return click.command(kind)(run)


def _as_form(options: dict[str, str | bool]) -> dict[str, str]:
    """Return options as form fields of the same name, without the flags that are not set."""
    form = {}
    for name, value in options.items():
        if isinstance(value, str):
            form[name] = value
        elif value:
            form[name] = "true"
    return form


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
    client: Client,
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
    record = _decide_hours(client, import_id, "approve", terms)
    click.echo(f"approved {describe_hours(record['credited_minutes'], record['credited_people'])}")
    if carried := record.get("carried_minutes"):
        click.echo(f"added to wallets: {carried / 60:,g} h")
    if record["status"] == "pending":
        click.echo("your own hours still need another coordinator's approval")


@command.command("reverse-hours")
@click.argument("import_id", metavar="ID")
@click.option("--reason", required=True, help="Shown to the volunteers.")
@click.pass_obj
def reverse_hours(client: Client, import_id: str, reason: str) -> None:
    """Reverse a whole import of hours."""
    client.sign_in()
    _decide_hours(client, import_id, "reverse", {"reason": reason})
    click.echo("the import is reversed")


@command.command("undo")
@click.argument("kind")
@click.argument("import_id", metavar="ID")
@click.option("--dry-run", is_flag=True, help="Only show what would be undone.")
@click.option("--yes", is_flag=True, help="Do not ask for confirmation.")
@click.option("--reason", default="", help="Shown to those who lose hours or honours.")
@click.pass_obj
def undo(
    client: Client, /, kind: str, import_id: str, dry_run: bool, yes: bool, reason: str
) -> None:
    """Undo an import. Records used or edited since stay, and are listed.

    KIND is the import's name in the API, such as volunteers, hours or families.
    """

    def confirm() -> bool:
        return not dry_run and (yes or click.confirm("Undo this import?"))

    client.sign_in()
    undo_import(client, f"imports/{quote(kind)}/{quote(import_id, safe='')}", reason, confirm)


def _decide_hours(client: Client, import_id: str, action: str, body: object) -> dict[str, Any]:
    """Send a decision on imported hours and wait until it is applied."""
    path = f"imports/hours/{quote(import_id, safe='')}"
    record = client.json("POST", f"{path}/{action}", body)
    updates = client.poll(f"{path}/approval", field="status", running=("approving", "reversing"))
    with Console(stderr=True).status(record["status"]) as status:
        for record in updates:
            status.update(f"volunteers credited: {record['credited_people']:,}")
    return record
