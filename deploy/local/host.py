"""Check that this machine can run the locked packages and the servers from conda-forge.

``deploy/setup.sh`` runs this module first, with any Python 3, so it uses no recent syntax.
"""

import os
import platform
import sys
from pathlib import Path

_MIN_GLIBC = (2, 28)
_CPU_INFO = Path("/proc/cpuinfo")
_USE_CONTAINERS = "Use a Linux virtual machine or containers (docs/operate/install.md)."


def require_supported() -> None:
    """Exit with a one-line explanation on an unsupported system."""
    system, machine = platform.system(), platform.machine()
    if (system, machine) != ("Linux", "x86_64"):
        sys.exit(
            f"Kindhours needs Linux on x86-64; this is {system} on {machine}. {_USE_CONTAINERS}"
        )
    library, version = platform.libc_ver()
    if library != "glibc" or tuple(map(int, version.split(".")[:2])) < _MIN_GLIBC:
        actual = f"{library} {version}".strip() or "another C library"
        sys.exit(
            f"Kindhours needs glibc 2.28 or later; this system has {actual}. {_USE_CONTAINERS}"
        )
    if not os.environ.get("MONGO_URI") and "avx" not in _CPU_INFO.read_text().split():
        sys.exit(
            "MongoDB needs a processor with AVX; this one has none. In a virtual machine, choose "
            "the CPU type 'host'; or set MONGO_URI to a server on another machine."
        )


if __name__ == "__main__":
    require_supported()
