"""``kindhours reset-password``: let somebody who is locked out choose a new password."""

import os
from contextlib import suppress

import click

from deploy.local.discovery import database_of, get_endpoints
from services.volunteers.core.accounts.operations.server_reset import reset_from_server
from services.volunteers.core.people.store.people import People
from services.volunteers.core.records.domain.types import Volunteer
from shared.health.clock import format_time
from shared.parsing.phones import parse_phone
from shared.refusal import Refusal
from shared.replicas.volunteers import number_variants
from shared.time.clock import system_clock


@click.command("reset-password")
@click.argument("account")
@click.option("--second-factor", is_flag=True, help="Also turn off two-step verification.")
def command(account: str, *, second_factor: bool) -> None:
    """Print a code with which ACCOUNT, a phone or volunteer number, chooses a new password.

    The old password and all sessions end at once, and the reset is logged.
    """
    url = (os.environ.get("PUBLIC_URL") or get_endpoints().url or "").rstrip("/")
    database = database_of("volunteers")
    with database.client:
        person = _find_account(account, People(database))
        code, expires_at = reset_from_server(
            person["_id"], database, system_clock(), clears_second_factor=second_factor
        )
    click.echo(f"{person['name']} is signed out everywhere, and the old password no longer works.")
    click.echo(f"Choose a new one at {url}/sign-in/code before {format_time(expires_at)}:")
    click.echo(f"  Volunteer number: {person['number']}\n  Sign-in code: {code}")
    if person.get("second_factor"):
        click.echo(
            "Two-step verification is now off."
            if second_factor
            else "Two-step verification is still on. If the phone is lost, add --second-factor."
        )


def _find_account(text: str, people: People) -> Volunteer:
    matches = people.find_by_number(number_variants(text)[-1])
    with suppress(Refusal):  # not a phone
        phone = parse_phone(text, os.environ.get("PHONE_REGION") or "CN")
        matches = matches or people.find_by_phone(phone)
    if not matches:
        raise click.ClickException("no account has this phone or volunteer number")
    if len(matches) > 1:
        accounts = ", ".join(f"{person['name']} {person['number']}" for person in matches)
        raise click.ClickException(f"several accounts share this phone; use a number: {accounts}")
    return matches[0]
