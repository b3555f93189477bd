"""Describe and compare the public interfaces: HTTP API, events, commands and settings."""

import os
from collections.abc import Iterator
from importlib import import_module
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any
from unittest.mock import patch

import click
from flask import Flask

from deploy.cli import main
from deploy.documents.asyncapi import asyncapi
from deploy.local import keys
from deploy.local.service_environment import ENV_EXAMPLE, ServiceEnvironments
from shared.contracts.catalogue import SERVICES
from shared.settings import read
from tests.releases.schemas import narrower, resolve

Plain = dict[str, Any]
_METHODS = ("get", "post", "put", "patch", "delete")


def current_interfaces() -> Plain:
    return {
        "http": openapi(),
        "events": asyncapi(),
        "commands": dict(commands("kindhours", main)),
        "settings": sorted(_settings()),
    }


def openapi() -> dict[str, Plain]:
    """Return each service's OpenAPI document."""
    return {
        service: app.extensions["flask-smorest"]["apis"][""]["ext_obj"].document()
        for service, app in applications().items()
    }


def applications() -> dict[str, Flask]:
    """Build each service's web application, without starting a server."""
    with TemporaryDirectory() as folder:
        secrets = keys.load_or_generate(Path(folder))
    nowhere = dict.fromkeys(SERVICES, "mongodb://127.0.0.1:1")
    around = ServiceEnvironments(secrets, nowhere, nowhere, "http://kindhours.test", {})
    apps = {}
    for service in SERVICES:
        with patch.dict(os.environ, around.for_service(service)):
            apps[service] = import_module(f"services.{service}.wsgi").create(read(service))
    return apps


def commands(at: str, command: click.Command) -> Iterator[tuple[str, Plain]]:
    """Describe each command's arguments and options, with their choices and whether they are
    required.
    """
    description: Plain = {"arguments": [], "options": {}}
    for parameter in command.params:
        if isinstance(parameter, click.Argument):
            description["arguments"].append({"required": parameter.required})
            continue
        choices = [*parameter.type.choices] if isinstance(parameter.type, click.Choice) else None
        for name in (*parameter.opts, *parameter.secondary_opts):
            description["options"][name] = {"required": parameter.required, "choices": choices}
    yield at, description
    if isinstance(command, click.Group):
        context = click.Context(command)
        for name in command.list_commands(context):
            if inner := command.get_command(context, name):
                yield from commands(f"{at} {name}", inner)


def _settings() -> Iterator[str]:
    for line in ENV_EXAMPLE.read_text(encoding="utf-8").splitlines():
        name, equals, _ = line.removeprefix("# ").partition("=")
        if equals and name.isupper() and name.replace("_", "").isalnum():
            yield name


def breaking_changes(old: Plain, new: Plain) -> list[str]:
    """Return one line for each thing that ``old`` offers and ``new`` breaks."""
    changes = [
        f"{service}: {line}"
        for service, document in old["http"].items()
        for line in _http(document, new["http"][service])
    ]
    changes += _events(old["events"], new["events"])
    changes += _commands(old["commands"], new["commands"])
    return changes + [f"{name}: gone" for name in old["settings"] if name not in new["settings"]]


def _http(old: Plain, new: Plain) -> Iterator[str]:
    for path, item in old["paths"].items():
        for method in (verb for verb in _METHODS if verb in item):
            at = f"{method.upper()} {path}"
            now = new["paths"].get(path, {})
            if method not in now:
                yield f"{at}: gone"
                continue
            known = _parameters(old, item, method)
            yield from _request_changes(at, old, new, known, _parameters(new, now, method))
            bodies = (_body(old, item[method]), _body(new, now[method]))
            if bodies[0] is None and _is_required(new, now[method]):
                yield f"{at}: a body is now required"
            for kind, schema in (bodies[0] or {}).items():
                new_body = (bodies[1] or {}).get(kind)
                yield from narrower(old, new, schema, new_body, f"{at} {kind}", asked=True)
            yield from _response_changes(at, old, new, item[method], now[method])


def _parameters(document: Plain, item: Plain, method: str) -> Plain:
    rows = [*item.get("parameters", []), *item[method].get("parameters", [])]
    resolved = [resolve(document, row) for row in rows]
    return {f"{parameter['name']} in {parameter['in']}": parameter for parameter in resolved}


def _request_changes(at: str, old: Plain, new: Plain, known: Plain, now: Plain) -> Iterator[str]:
    for name, parameter in known.items():
        schema = now[name]["schema"] if name in now else None
        yield from narrower(old, new, parameter["schema"], schema, f"{at} {name}", asked=True)
    for name, parameter in now.items():
        if parameter.get("required") and not known.get(name, {}).get("required"):
            yield f"{at} {name}: now required"


def _body(document: Plain, operation: Plain) -> Plain | None:
    """Return the request body's schema for each content type."""
    body = resolve(document, operation.get("requestBody"))
    return (
        {kind: content.get("schema", {}) for kind, content in body["content"].items()}
        if body
        else None
    )


def _is_required(document: Plain, operation: Plain) -> bool:
    return bool(resolve(document, operation.get("requestBody")).get("required"))


def _response_changes(at: str, old: Plain, new: Plain, was: Plain, now: Plain) -> Iterator[str]:
    """Compare the successful responses. Errors have the same problem format in every release."""
    for status in (item for item in was["responses"] if item.startswith("2")):
        if status not in now["responses"]:
            yield f"{at}: no longer answers {status}"
            continue
        contents = [
            resolve(document, item["responses"][status]).get("content", {})
            for document, item in ((old, was), (new, now))
        ]
        for kind, item in contents[0].items():
            new_schema = contents[1].get(kind, {}).get("schema")
            known = item.get("schema", {})
            yield from narrower(old, new, known, new_schema, f"{at} {status} {kind}", asked=False)


def _events(old: Plain, new: Plain) -> Iterator[str]:
    """Check that each event type keeps its routing key and all its fields."""
    messages = new["components"]["messages"]
    for name, message in old["components"]["messages"].items():
        known, now = message["payload"], messages.get(name, {}).get("payload")
        yield from narrower(old, new, known, now, name, asked=False)
        if now and _version(old, known) != _version(new, now):
            yield f"{name}: has another meaning (dataversion)"
    for name, channel in old["channels"].items():
        now = new["channels"].get(name, {})
        if any(now.get(part) != channel[part] for part in ("address", "bindings")):
            yield f"channel {name}: gone, or elsewhere"


def _version(document: Plain, payload: Plain) -> Any:
    return resolve(document, payload["items"])["properties"]["dataversion"]


def _commands(old: Plain, new: Plain) -> Iterator[str]:
    """Check that each command, argument and option still accepts the same values."""
    for at, was in old.items():
        if at not in new:
            yield f"{at}: gone"
            continue
        known, options = was["options"], new[at]["options"]
        for name, option in known.items():
            if name not in options:
                yield f"{at} {name}: gone"
            elif (choices := options[name]["choices"]) and {*(option["choices"] or "*")} - {
                *choices
            }:
                yield f"{at} {name}: takes less"
        for name, option in options.items():
            if option["required"] and not known.get(name, {}).get("required"):
                yield f"{at} {name}: now required"
        needed = [
            sum(option["required"] for option in each["arguments"]) for each in (was, new[at])
        ]
        if needed[1] > needed[0] or len(new[at]["arguments"]) < len(was["arguments"]):
            yield f"{at}: takes other arguments"
