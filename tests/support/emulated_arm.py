"""``make arm-test``: run pytest with an aarch64 Python and the locked wheels, under qemu-user.

Python and the oldest supported glibc come from conda-forge. ``sys.executable`` is a script that
calls qemu, so the services are emulated too, while the servers are this machine's own.
"""

import asyncio
import os
import shlex
import shutil
import subprocess
import sys
from pathlib import Path

import rattler

from deploy import mirrors
from deploy.bundle.conda import solve
from deploy.local.service_environment import ROOT

_PREFIX = ROOT / "var/arm"
_PYTHON = _PREFIX / "bin/emulated-python"
_SYSTEM = _PREFIX / "aarch64-conda-linux-gnu/sysroot"
_PACKAGES = ["python 3.12.*", "sysroot_linux-aarch64 2.28.*", "libstdcxx"]
# Emulation is ten times slower. Hypothesis's "ci" profile has no deadlines.
_OPTIONS = ["--timeout=3000", "--hypothesis-profile=ci"]
# qemu-user ignores the memory limit that this test checks.
_MEMORY_LIMIT = "test_photos.py::test_a_small_file_that_needs_a_gigabyte_is_refused"
_OPTIONS += [f"--deselect=tests/unit/shared/pictures/{_MEMORY_LIMIT}"]
_CHECK_OUT = "test_a_check_out_produces_hours_a_roster_row_and_a_message"
_TESTS = ["tests/unit", f"tests/journeys/test_registration_to_hours.py::{_CHECK_OUT}"]


async def _install() -> None:
    await rattler.install(await solve(_PACKAGES, "aarch64"), _PREFIX, show_progress=False)
    for name in ("libz.so.1", "libstdc++.so.6", "libgcc_s.so.1"):  # wheels expect them everywhere
        shutil.copy(_PREFIX / "lib" / name, _SYSTEM / "lib64")
    libraries = shlex.quote(str(_SYSTEM))
    python = shlex.quote(str(_PREFIX / "bin/python3.12"))
    _PYTHON.write_text(
        f'#!/bin/sh\nexec qemu-aarch64 -cpu neoverse-n1 -L {libraries} -0 "$0" {python} "$@"\n'
    )
    _PYTHON.chmod(0o755)
    uv = Path(sys.executable).with_name("uv")
    command = ["sh", "deploy/packages.sh", uv, _PYTHON, mirrors.python_index()]
    subprocess.run([*command, "--extra=local", "--extra=sms"], cwd=ROOT, check=True)
    _PYTHON.with_name("uv").unlink()  # tests start it, which only works with this machine's
    _PYTHON.with_name("uv").symlink_to(uv)


if __name__ == "__main__":
    asyncio.run(_install())
    os.execv(_PYTHON, [_PYTHON, "-m", "pytest", *_OPTIONS, *(sys.argv[1:] or _TESTS)])  # noqa: S606
