"""Entry point of the installed ``kindhours`` package, which adds its own folder to ``sys.path``.

``shared``, ``services`` and ``deploy`` then import as in a checkout, without claiming those
top-level names in site-packages.
"""

import os
import sys
from pathlib import Path


def main() -> None:
    """Run the command line; its child processes find the folder by PYTHONPATH."""
    folder = str(Path(__file__).parents[1])
    sys.path.insert(0, folder)
    os.environ["PYTHONPATH"] = os.pathsep.join(filter(None, (folder, os.getenv("PYTHONPATH"))))
    from deploy.cli import main as run  # importable only now

    run(prog_name="kindhours")
