"""``kindhours keys``: list and rotate the encryption and signing keys."""

import click
from rich.console import Console
from rich.table import Table

from deploy.backup.progress_bar import phase
from deploy.keys import secret_store
from deploy.keys.key_usage import KeyUsage, count_key_usage, has_pending_import, reencrypt_all
from deploy.keys.rotation import (
    BEFORE,
    SETTINGS,
    RotationBlocked,
    count_token_keys,
    is_rotating,
    next_step,
)
from deploy.keys.secrets_file import quote
from deploy.local.discovery import database_of
from deploy.signals import interruptible
from shared.security.keyring import KeyMissing

_IMPORTING_SERVICE = {"identity": "volunteers", "certificates": "hours"}
"""The service that encrypts its uploaded import files with each key."""


@click.group("keys", invoke_without_command=True)
@click.pass_context
def command(context: click.Context) -> None:
    """List key versions and their record counts.

    Exits with 1 if a key that the data needs is missing. See docs/operate/daily.md.
    """
    if context.invoked_subcommand is not None:
        return
    secrets = secret_store.load_secrets()
    uses = count_key_usage(database_of)
    table = Table("key", "setting", "versions", "records", "")
    for key, setting in SETTINGS.items():
        if setting in secrets:
            table.add_row(key, setting, *_describe_key(key, secrets, uses.get(setting)))
        else:
            table.add_row(key, setting, "", "", "not set")
    Console(highlight=False).print(table)
    if lost := [
        name
        for name in secret_store.DATA_KEYS
        if name in secrets and _is_version_missing(name, secrets, uses[name])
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
    secrets = secret_store.load_secrets()
    setting = SETTINGS[key]
    if setting not in secrets:
        raise click.ClickException(f"{setting} is not set")
    if is_rotating(key, secrets):
        secret_store.require_services_restarted()
    try:
        service = _IMPORTING_SERVICE.get(key)
        if service and has_pending_import(database_of, service):
            raise RotationBlocked(
                "a running import is encrypted with the current key: try again when it ends"
            )
        uses = count_key_usage(database_of) if setting in secret_store.DATA_KEYS else {}
        step = next_step(key, secrets, uses)
    except RotationBlocked as error:
        raise click.ClickException(str(error)) from None
    if secret_store.save_changes(step.secrets):
        click.echo(
            "The secrets have changed: keep a copy of them elsewhere (`kindhours secrets export`).",
            err=True,
        )
    else:
        click.echo("Change these lines in your secrets file, and keep a copy elsewhere:", err=True)
        for name, value in step.secrets.items():
            click.echo(f"{name}={quote(value)}")
    click.echo(f"Restart all services. {step.then}", err=True)


@command.command("renew")
def renew() -> None:
    """Re-encrypt records with the newest keys. Safe to rerun."""
    secret_store.require_services_restarted()
    secrets = secret_store.load_secrets()
    done = 0
    uses = count_key_usage(database_of)
    keys = {
        name: secret_store.get_keys(name, secrets)
        for name in secret_store.DATA_KEYS
        if name in secrets or name != "CASE_KEYS" or uses[name].total  # optional until it is used
    }
    total = sum(uses[name].left(versions) for name, versions in keys.items())
    try:
        with (
            interruptible("interrupted: the workers will continue in the background"),
            phase(Console(stderr=True, highlight=False), "re-encrypting") as on_progress,
        ):
            for count in reencrypt_all(database_of, keys):
                done += count
                on_progress(done, max(done, total))
    except KeyMissing as error:
        raise click.ClickException(f"{error}: restore the key") from None
    click.echo(f"records re-encrypted: {done:,}")


def _describe_key(
    key: str, secrets: dict[str, str], usage: KeyUsage | None
) -> tuple[str, str, str]:
    """Return a key's table cells: versions, record counts and rotation status."""
    if key in ("tokens", "codes"):
        status = "rotating: run rotate again" if is_rotating(key, secrets) else ""
        return f"{_count_valid_keys(key, secrets)} valid", "", status
    keys = secret_store.get_keys(SETTINGS[key], secrets)
    versions = ", ".join(map(str, sorted(keys)))
    if usage is None:
        return versions, "", f"{max(keys)} is current"
    counts = ", ".join(f"{version}: {count:,}" for version, count in sorted(usage.under.items()))
    if left := usage.left(keys):
        return versions, counts, f"{left:,} to re-encrypt"
    return versions, counts, "done: rotate removes the old key" if len(keys) > 1 else ""


def _count_valid_keys(key: str, secrets: dict[str, str]) -> int:
    if key == "tokens":
        return count_token_keys(secrets)
    return 2 if secrets.get(BEFORE) else 1


def _is_version_missing(setting: str, secrets: dict[str, str], usage: KeyUsage) -> bool:
    """Check whether records need a missing key version. Blind indexes can be rebuilt without."""
    keys = secret_store.get_keys(setting, secrets)
    return setting != "BLIND_INDEX_KEYS" and not usage.under.keys() <= keys.keys()
