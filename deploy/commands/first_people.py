"""``kindhours first-people``: how an installation begins, where `kindhours run` does not."""

import click

from deploy import first_people


@click.command("first-people")
@click.option("--passwords", envvar="FIRST_PASSWORDS", required=True, help="By role, as JSON.")
@click.option("--office", envvar="FIRST_OFFICE", default="", help="Whose it is, as JSON.")
def command(passwords: str, office: str) -> None:
    """Create the initial organisations and accounts without a browser; print the accounts."""
    try:
        click.echo(first_people.begin(passwords, office))
    except first_people.BadSetting as error:
        raise click.ClickException(str(error)) from None
