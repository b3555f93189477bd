"""Locate the servers for operator commands, from the environment or the local stack."""

import os
from pathlib import Path

import click

from deploy.local import run_file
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
    """Return the endpoints of the folder's stack, overridden by ``MONGO_URI`` and ``AMQP_URI``.

    Raises ClickException if one of those is not set and no stack runs in the folder.
    """
    endpoints = run_file.read_running(folder)
    endpoints.mongo_uri = _choose_uri("MONGO_URI", endpoints.mongo_uri)
    endpoints.amqp_uri = _choose_uri("AMQP_URI", endpoints.amqp_uri)
    return endpoints


def get_mongo_uri(folder: Path = STATE) -> str:
    """Do as ``get_endpoints``, for a command that needs no broker."""
    return _choose_uri("MONGO_URI", run_file.read_running(folder).mongo_uri)


def _choose_uri(setting: str, running: str) -> str:
    if uri := os.environ.get(setting) or running:
        return uri
    raise click.ClickException(_NOT_RUNNING)


def database_of(service: str, folder: Path = STATE) -> Db:
    """Connect to a service's database with the operator's credentials."""
    settings = Settings(
        service=service,
        mongo_uri=get_mongo_uri(folder),
        mongo_database=f"kindhours_{service}",
        amqp_uri="",
        token_public_key="",
        public_url="",
    )
    return mongo.connect(settings, snapshot_reads=False)  # a command may read a cursor for hours
