"""An event reader under Compose, added and used as docs/api/rabbitmq.md describes."""

import json

from shared.json_types import JsonDict
from tests.containers.commands import report
from tests.containers.project import Project

_PRINT_FIRST_MESSAGE = """
import os, zlib, kombu
with kombu.Connection(os.environ["KINDHOURS_EVENTS_URI"]) as connection:
    message = connection.channel().basic_get(os.environ["KINDHOURS_EVENTS_QUEUE"])
    print(zlib.decompress(message.body).decode())
"""


def add(project: Project) -> list[str]:
    """Add a reader, and return its settings as NAME=VALUE."""
    report("office: adding an event reader")
    # The line to run on the broker is printed to standard error.
    command = "kindhours event-readers add portal 2>&1"
    output = project.compose("run", "--rm", "-T", "--entrypoint=sh", "operator", "-c", command)
    lines = output.splitlines()
    [create_user] = [line for line in lines if "rabbitmqctl" in line]
    project.inside("rabbitmq", "sh", "-c", create_user)
    return [line.removeprefix("export ") for line in lines if line.startswith("export ")]


def check_received(project: Project, settings: list[str], earned: list[JsonDict]) -> None:
    """Check that the reader's first message has the one credit in ``earned``."""
    report("office: the reader and its event have survived the restart and the restore")
    message = project.inside("watch", "env", *settings, "python", "-c", _PRINT_FIRST_MESSAGE)
    [event] = json.loads(message)
    [credit] = earned
    assert event["type"] == "hours.hours_credited", event
    assert event["data"]["attendance_id"] == credit["attendance_id"], (event, credit)
