"""Unpack a wheel pinned in ``uv.lock``, using only the standard library.

``python3 -m deploy.bootstrap uv var/tools`` is how ``setup.sh`` gets its installers on systems
whose Python has neither pip nor ensurepip.
"""

import hashlib
import io
import sys
import tomllib
import zipfile
from http.client import HTTPException
from pathlib import Path
from urllib.request import urlopen

LOCK = Path(__file__).parents[1] / "uv.lock"


def unpack(name: str, target: Path, lock: Path = LOCK) -> None:
    """Put the package's modules into ``target`` and its programs into ``target/bin``."""
    with zipfile.ZipFile(io.BytesIO(_download(name, lock))) as wheel:
        for member in wheel.infolist():
            program = member.filename.partition(".data/scripts/")[2]
            if program:
                member.filename = f"bin/{program}"
            path = wheel.extract(member, target)
            if program:
                Path(path).chmod(0o755)


def _download(name: str, lock: Path) -> bytes:
    wheel = next(
        wheel
        for package in tomllib.loads(lock.read_text(encoding="utf-8"))["package"]
        if package["name"] == name
        for wheel in package["wheels"]
        if "manylinux" in wheel["url"] and wheel["url"].endswith("x86_64.whl")
    )
    try:
        with urlopen(wheel["url"], timeout=180) as response:  # noqa: S310 - a URL from the lock
            content: bytes = response.read()
    except (OSError, HTTPException) as error:
        sys.exit(f"Could not download {wheel['url']}: {error}. Check the network or HTTPS_PROXY.")
    if f"sha256:{hashlib.sha256(content).hexdigest()}" != wheel["hash"]:
        sys.exit(f"The download of {name} does not match its checksum in {lock.name}. Try again.")
    return content


if __name__ == "__main__":
    unpack(sys.argv[1], Path(sys.argv[2]))
