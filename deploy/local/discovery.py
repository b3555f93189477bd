"""Locate the servers for operator commands, from the environment or the local stack."""

import os
from pathlib import Path

import click

from deploy.local import run_file
from deploy.local.ports import accepts
from deploy.local.service_environment import ROOT
from shared.settings import Settings
from shared.storage import mongo
from shared.storage.mongo import Db

_NOT_RUNNING = "Kindhours is not running: use `kindhours run`, or set MONGO_URI and AMQP_URI"


def _state_folder() -> Path:
    """Return ``KINDHOURS_DATA``, or ``var`` in a checkout, or the user's data folder."""
    if chosen := os.environ.get("KINDHOURS_DATA"):
        return Path(chosen).expanduser().absolute()
    if (ROOT / "pyproject.toml").exists():
        return ROOT / "var"
    data = Path(os.environ.get("XDG_DATA_HOME") or "")
    return (data if data.is_absolute() else Path.home() / ".local" / "share") / "kindhours"


STATE = _state_folder()
"""The folder with the local stack's data, secrets and logs."""


def get_endpoints(folder: Path = STATE) -> run_file.RunFile:
    """Return the endpoints to connect to. Raises ClickException if the local stack is stopped."""
    endpoints = read_endpoints(folder)
    if endpoints.uses_own_mongo() and not (
        run_file.is_running(folder) or accepts(endpoints.ports["mongod"])
    ):
        raise click.ClickException(_NOT_RUNNING)
    return endpoints


def read_endpoints(folder: Path = STATE) -> run_file.RunFile:
    """Return the stack's recorded endpoints, overridden by ``MONGO_URI`` and ``AMQP_URI``."""
    endpoints = run_file.read(folder)
    endpoints.mongo_uri = os.environ.get("MONGO_URI") or endpoints.mongo_uri
    endpoints.amqp_uri = os.environ.get("AMQP_URI") or endpoints.amqp_uri
    if not endpoints.mongo_uri or not endpoints.amqp_uri:
        raise click.ClickException(_NOT_RUNNING)
    return endpoints


def database_of(service: str, folder: Path = STATE) -> Db:
    """Connect to a service's database with the operator's credentials."""
    settings = Settings(
        service=service,
        mongo_uri=get_endpoints(folder).mongo_uri,
        mongo_database=f"kindhours_{service}",
        amqp_uri="",
        token_public_key="",
        public_url="",
    )
    return mongo.connect(settings, snapshot_reads=False)  # a command may read a cursor for hours
