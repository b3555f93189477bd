"""A log that cannot be written does not interrupt the work."""

import subprocess
import sys
from pathlib import Path


def test_logging_to_a_full_disk_does_not_raise():
    code = "from shared import logs; logs.configure('hours'); logs.logger().info('x'); print('on')"
    with Path("/dev/full").open("w") as full:
        command = [sys.executable, "-c", code]
        result = subprocess.run(command, stdout=subprocess.PIPE, stderr=full, check=False)
    assert result.stdout == b"on\n"
