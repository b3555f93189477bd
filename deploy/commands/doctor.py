"""``kindhours doctor``: run the health checks once."""

import os
from functools import cache

import click

from deploy.health import earlier_imports, public_address, secret_files, settings
from deploy.health.broker import BrokerProbe
from deploy.health.probes import Installation, run_checks
from deploy.health.web_services import find_nginx_url
from deploy.local.discovery import database_of, get_endpoints
from shared.health.checks import BADGES
from shared.time.clock import system_clock


@click.command("doctor")
def command() -> None:
    """Check health and say what to do. Exits with 1 if a check fails or cannot run."""
    problems = settings.examine(os.environ)
    for problem in problems:
        click.echo(f"{BADGES['failing'][0].en:<12} {problem}.")
    try:
        get_endpoints()
    except click.ClickException as error:
        click.echo(error.message)
    broker = BrokerProbe(lambda: get_endpoints().amqp_uri)
    site = Installation(
        cache(database_of), system_clock(), broker=broker, nginx_url=find_nginx_url()
    )
    checks = run_checks(site)
    for check in checks:
        click.echo(f"{BADGES[check.status][0].en:<12} {check.title.en}: {check.text.en}")
    # The remaining checks are too heavy for every minute of `watch`.
    results = public_address.examine(os.environ)
    for text in secret_files.describe_readable(secret_files.list_usual(site.folder)):
        results.append(public_address.Result("Secrets file", text, "failing"))
    # A service's own check is listed only if the database can be used.
    if any(check.name == "volunteers" and check.status != "unknown" for check in checks):
        results += earlier_imports.examine(site.database_of)
    for result in results:
        click.echo(f"{BADGES[result.status][0].en:<12} {result.title}: {result.text}")
    has_failed = "failing" in (item.status for item in results)
    if problems or has_failed or any(check.is_fault for check in checks):
        raise SystemExit(1)
