"""Run a local installation of the release in the working directory until stdin closes.

Usage: ``python -P host.py FOLDER SETTINGS_JSON``, with that release's interpreter. It prints one
line of JSON when the installation is ready. It uses only what every compared release has.
"""

import json
import sys
from pathlib import Path

from deploy.local.first_people import ensure_initial_accounts
from deploy.local.stack import Stack


def main(folder: str, settings: str) -> None:
    with Stack(Path(folder), environment=json.loads(settings)) as stack:
        ensure_initial_accounts(stack)
        ready = {
            "url": stack.url,
            "mongo_uri": stack.run.mongo_uri,
            "amqp_uri": stack.run.amqp_uri,
            "pids": {name: stack.process(name).pid for name in stack.names},
        }
        sys.stdout.write(json.dumps(ready) + "\n")
        sys.stdout.flush()
        sys.stdin.read()


if __name__ == "__main__":
    main(*sys.argv[1:])
