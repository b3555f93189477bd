"""Pass root's files to a command that runs as the service's user, who may not open them."""

import os
import re
from pathlib import Path
from typing import Any

import click


def open_for_child(argument: str) -> str:
    """Replace the name of an existing file by that of an inherited descriptor."""
    option, _, value = argument.partition("=")
    prefix, name = (f"{option}=", value) if argument.startswith("--") else ("", argument)
    if not Path(name).is_file():
        return argument
    descriptor = os.open(name, os.O_RDONLY)
    os.set_inheritable(descriptor, True)
    return f"{prefix}/dev/fd/{descriptor}"


class InputFile(click.File):
    """A binary input. An inherited descriptor is used as it is: reopening it would be refused."""

    def __init__(self) -> None:
        super().__init__("rb")

    def convert(self, value: Any, param: click.Parameter | None, ctx: click.Context | None) -> Any:
        if (match := re.fullmatch(r"/dev/fd/(\d+)", str(value))) and Path(value).is_symlink():
            return os.fdopen(int(match[1]), "rb", closefd=False)
        return super().convert(value, param, ctx)
