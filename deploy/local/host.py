"""Check that this machine can run the locked packages and the servers from conda-forge.

``deploy/setup.sh`` runs this module first, with any Python 3, so it uses no recent syntax.
"""

import os
import platform
import re
import struct
import sys
from pathlib import Path

CONDA_PLATFORMS = {"x86_64": "linux-64", "aarch64": "linux-aarch64"}
"""The supported processors, and conda's names for them."""
_MIN_GLIBC = (2, 28)
_CPU_INFO = Path("/proc/cpuinfo")
_AUXILIARY_VECTOR = Path("/proc/self/auxv")
_AT_HWCAP = 16
_ARMV8_2_FEATURES = 1 << 9 | 1 << 16 | 1 << 20  # fphp, dcpop, asimddp: no earlier core has any
# A colon separates the folders in PATH and its like. The ranges are the control characters, and the
# code points in which Python keeps bytes that are not UTF-8.
_UNUSABLE_IN_PATH = re.compile("[:\x00-\x1f\udc80-\udcff]")
_USE_CONTAINERS = "Use a Linux virtual machine or containers (docs/operate/trial.md)."


def require_supported() -> None:
    """Exit with a one-line explanation on an unsupported system."""
    system = platform.system()
    machine = platform.machine()
    if system != "Linux" or machine not in CONDA_PLATFORMS:
        sys.exit(
            f"Kindhours needs Linux on x86-64 or 64-bit Arm; this is {system} on {machine}. "
            f"{_USE_CONTAINERS}"
        )
    library, version = platform.libc_ver()
    if library != "glibc" or tuple(map(int, version.split(".")[:2])) < _MIN_GLIBC:
        actual = f"{library} {version}".strip() or "another C library"
        sys.exit(
            f"Kindhours needs glibc 2.28 or later; this system has {actual}. {_USE_CONTAINERS}"
        )
    if not os.environ.get("MONGO_URI") and not _can_run_mongodb(machine):
        feature = "AVX" if machine == "x86_64" else "ARMv8.2-A"
        sys.exit(
            f"MongoDB needs a processor with {feature}; this one lacks it. In a virtual machine, "
            "choose the CPU type 'host'; or set MONGO_URI to a server on another machine."
        )


def require_usable_folder(folder: Path, remedy: str) -> None:
    """Exit with a one-line explanation if programs cannot run from ``folder``."""
    path = os.fsencode(folder).decode("utf-8", "surrogateescape")  # the same in every locale
    unusable = _UNUSABLE_IN_PATH.search(path)
    if unusable:
        sys.exit(
            f"Kindhours cannot run programs from {path!r}, because the path contains "
            f"{unusable.group()!r}. {remedy}"
        )


def _can_run_mongodb(machine: str) -> bool:
    if machine == "x86_64":
        return "avx" in _CPU_INFO.read_text().split()
    entries = dict(struct.iter_unpack("QQ", _AUXILIARY_VECTOR.read_bytes()))
    return bool(entries.get(_AT_HWCAP, 0) & _ARMV8_2_FEATURES)


if __name__ == "__main__":
    require_supported()
    require_usable_folder(Path.cwd(), "Rename or move the folder.")
