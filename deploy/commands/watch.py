"""``kindhours watch``: run the health checks and other periodic tasks until stopped."""

import os
import time
from functools import cache

import click
from prometheus_client import start_http_server

from deploy.health.alerter import Alerter
from deploy.health.broker import BrokerProbe
from deploy.health.probes import Installation
from deploy.health.watcher import ROUND_SECONDS, run_round, wait_for_web_services, wait_for_workers
from deploy.health.web_services import find_nginx_url
from deploy.keys.secret_store import get_keys, load_secrets
from deploy.local.discovery import database_of, get_endpoints
from services.notifications import settings
from shared.observability import logs
from shared.time.clock import system_clock


def _read_channel_settings() -> settings.NotificationSettings:
    secrets = load_secrets()
    return settings.read(get_keys("SENDING_KEYS", secrets) if "SENDING_KEYS" in secrets else {})


@click.command("watch")
def command() -> None:
    """Check health every minute, and message the administrators about faults."""
    url = os.environ.get("HEARTBEAT_URL")
    if url and not url.startswith(("http://", "https://")):
        raise click.ClickException("HEARTBEAT_URL must start with http:// or https://")
    logs.configure("watch")
    if port := int(os.environ.get("METRICS_PORT", "0")):
        start_http_server(port, addr=os.environ.get("METRICS_HOST", "127.0.0.1"))
    databases = cache(database_of)
    broker = BrokerProbe(lambda: get_endpoints().amqp_uri)
    alerter = Alerter(databases, _read_channel_settings, os.environ.get("PUBLIC_URL", ""))
    wait_for_workers(databases)
    if nginx_url := find_nginx_url():
        wait_for_web_services(nginx_url)
    while True:
        now = system_clock()
        run_round(Installation(databases, now, broker=broker, alerter=alerter, nginx_url=nginx_url))
        time.sleep(ROUND_SECONDS)
