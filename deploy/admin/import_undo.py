"""The steps of ``kindhours import undo``: preview, confirm, wait and report."""

from collections.abc import Callable
from typing import Any, Protocol
from urllib.parse import urlencode

import click


class Api(Protocol):
    def json(self, method: str, path: str, body: object = None) -> dict[str, Any]: ...

    def wait_for_undo(self, path: str) -> dict[str, Any]: ...


def undo_import(api: Api, job_path: str, reason: str, confirm: Callable[[], bool]) -> None:
    """Print the preview, and undo what it lists if ``confirm`` agrees."""
    path = f"{job_path}/undo"
    api.json("POST", f"{path}/preview")
    undo = api.wait_for_undo(path)
    if undo["state"] == "previewed":  # otherwise a colleague's undo has just finished
        _report(api, path, undo)
        if not (any(count["undone"] for count in undo["counts"]) and confirm()):
            click.echo("nothing was undone")
            return
        api.json("POST", path, {"preview_id": undo["id"], "reason": reason})
        undo = api.wait_for_undo(path)
    _report(api, path, undo)


def _report(api: Api, path: str, undo: dict[str, Any]) -> None:
    is_preview = undo["state"] == "previewed"
    verb = "to undo" if is_preview else "undone"
    for count in undo["counts"]:
        effect = f" {count['effect']}" if is_preview and count["undone"] else ""
        click.echo(
            f"{count['title']}: {count['undone']} {verb}, {count['staying']} staying.{effect}"
        )
    cursor = ""
    while cursor is not None:
        page = api.json("GET", f"{path}/records?{urlencode({'cursor': cursor})}")
        for record in page["items"]:
            click.echo(f"stays: {record['name'] or record['record_id']}: {record['explanation']}")
        cursor = page["next_cursor"]
