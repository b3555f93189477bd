"""``kindhours keys``: list and rotate the encryption and signing keys."""

import click
from rich.console import Console
from rich.table import Table

from deploy.backup.showing import phase
from deploy.endings import interruptible
from deploy.keys import kept
from deploy.keys.changing import BEFORE, SETTINGS, NotYet, next_step, tokens_hold, under_way
from deploy.keys.used import Used, files_wait, renewed, used
from deploy.local.reach import database_of
from services.hours.store.certificates.keys import MasterKeyMissing
from services.notifications.store.sealing import KeyMissing
from services.volunteers.store.sealing import KeyRetired


@click.group("keys", invoke_without_command=True)
@click.pass_context
def command(context: click.Context) -> None:
    """List key versions and their record counts.

    Exits with 1 if a key that the data needs is missing. See docs/operate.md.
    """
    if context.invoked_subcommand is not None:
        return
    secrets, uses = kept.secrets(), used(database_of)
    table = Table("key", "setting", "versions", "records", "")
    for key, setting in SETTINGS.items():
        cells = (
            _told(key, secrets, uses.get(setting)) if setting in secrets else ("", "", "not set")
        )
        table.add_row(key, setting, *cells)
    Console(highlight=False).print(table)
    if lost := [
        name for name in kept.SEALING if name in secrets and _lost(name, secrets, uses[name])
    ]:
        raise click.ClickException(
            f"the data needs older versions of {', '.join(lost)}: restore them"
        )


@command.command("rotate")
@click.argument("key", type=click.Choice(list(SETTINGS)))
def rotate(key: str) -> None:
    """Run the next rotation step for KEY.

    Prints what to do next and, if the secrets are in an .env file, the lines to change.
    """
    secrets, setting = kept.secrets(), SETTINGS[key]
    if setting not in secrets:
        raise click.ClickException(f"{setting} is not set")
    if under_way(key, secrets):
        kept.must_be_known()
    try:
        if key == "identity" and files_wait(database_of):
            raise NotYet(
                "a running import is encrypted with the current key: try again when it ends"
            )
        step = next_step(key, secrets, used(database_of) if setting in kept.SEALING else {})
    except NotYet as error:
        raise click.ClickException(str(error)) from None
    if kept.keep(step.secrets):
        click.echo("The secrets have changed: keep a copy of them elsewhere.", err=True)
    else:
        click.echo("Change these lines in your secrets file, and keep a copy elsewhere:", err=True)
        for name, value in step.secrets.items():
            click.echo(f"{name}={_quoted(value)}")
    click.echo(f"Restart all services. {step.then}", err=True)


@command.command("renew")
def renew() -> None:
    """Re-encrypt records with the newest keys. Safe to rerun."""
    kept.must_be_known()
    secrets, done = kept.secrets(), 0
    keys = {name: kept.keys_called(name, secrets) for name in kept.SEALING}
    total = sum(usage.left(keys[name]) for name, usage in used(database_of).items())
    try:
        with (
            interruptible("interrupted: the workers will continue in the background"),
            phase(Console(stderr=True, highlight=False), "re-encrypting") as on_progress,
        ):
            for count in renewed(database_of, *keys.values()):
                done += count
                on_progress(done, max(done, total))
    except (KeyRetired, MasterKeyMissing, KeyMissing) as error:
        raise click.ClickException(f"{error}: restore the key") from None
    click.echo(f"records re-encrypted: {done:,}")


def _told(key: str, secrets: dict[str, str], usage: Used | None) -> tuple[str, str, str]:
    """Return a key's table cells: versions, record counts and rotation status."""
    if key in ("tokens", "codes"):
        valid_count = tokens_hold(secrets) if key == "tokens" else 1 + bool(secrets.get(BEFORE))
        return (
            f"{valid_count} valid",
            "",
            "rotating: run rotate again" * under_way(key, secrets),
        )
    keys = kept.keys_called(SETTINGS[key], secrets)
    versions = ", ".join(map(str, sorted(keys)))
    if usage is None:
        return versions, "", f"{max(keys)} is current"
    counts = ", ".join(f"{version}: {count:,}" for version, count in sorted(usage.under.items()))
    if left := usage.left(keys):
        return versions, counts, f"{left:,} to re-encrypt"
    return versions, counts, "done: rotate removes the old key" if len(keys) > 1 else ""


def _lost(setting: str, secrets: dict[str, str], usage: Used) -> bool:
    """Check whether records need a missing key version. Blind indexes can be rebuilt without."""
    keys = kept.keys_called(setting, secrets)
    return setting != "BLIND_INDEX_KEYS" and not usage.under.keys() <= keys.keys()


def _quoted(value: str | None) -> str:
    """Quote a value for an .env file."""
    lines = (value or "").replace("\n", "\\n")
    return f'"{lines}"' if "\\n" in lines else lines
