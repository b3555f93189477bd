"""``kindhours first-people``: create the initial accounts outside ``kindhours run``."""

import click
from environs import EnvValidationError

from deploy import first_people


@click.command("first-people")
@click.option("--passwords", envvar="FIRST_PASSWORDS", required=True, help="JSON, by role.")
@click.option(
    "--office", envvar="FIRST_OFFICE", default="", help=("Your office's details, as JSON.")
)
def command(passwords: str, office: str) -> None:
    """Create the initial organisations and accounts.

    Needs no browser. Prints the accounts.
    """
    try:
        click.echo(first_people.create_initial_accounts(passwords, office))
    except first_people.BadSetting as error:
        raise click.ClickException(str(error)) from None
    except EnvValidationError as error:
        raise click.ClickException(
            f"this needs the volunteers service's settings: {', '.join(error.error_messages)}. "
            "`kindhours run` creates the first accounts itself, also from FIRST_OFFICE"
        ) from None
