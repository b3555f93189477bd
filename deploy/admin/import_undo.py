"""The steps of ``kindhours import undo``: preview, confirm, wait and report."""

from collections.abc import Callable, Collection, Iterator
from typing import Any, Protocol
from urllib.parse import urlencode

import click
from rich.console import Console


class Api(Protocol):
    def json(self, method: str, path: str, body: object = None) -> dict[str, Any]: ...

    def poll(
        self, path: str, *, field: str, running: Collection[str]
    ) -> Iterator[dict[str, Any]]: ...


def undo_import(api: Api, job_path: str, reason: str, confirm: Callable[[], bool]) -> None:
    """Print the preview, and undo what it lists if ``confirm`` agrees."""
    path = f"{job_path}/undo"
    api.json("POST", f"{path}/preview")
    undo = _wait(api, path)
    if undo["state"] == "previewed":  # otherwise a colleague's undo has just finished
        _report(api, path, undo)
        if not (any(count["undone"] for count in undo["counts"]) and confirm()):
            click.echo("nothing was undone")
            return
        api.json("POST", path, {"preview_id": undo["id"], "reason": reason})
        undo = _wait(api, path)
    _report(api, path, undo)


def _wait(api: Api, path: str) -> dict[str, Any]:
    """Show the progress of a preview or undo, and return it once it has finished."""
    with Console(stderr=True).status("checking") as status:
        for undo in api.poll(path, field="state", running=("checking", "undoing")):
            status.update(f"{undo['state']}: {undo['done']:,} of {undo['total']:,}")
    return undo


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
