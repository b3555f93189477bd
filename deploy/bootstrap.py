"""Unpack a wheel pinned in ``uv.lock``, using only the standard library.

``python3 -m deploy.bootstrap uv var/tools`` is how ``setup.sh`` gets its installers on systems
whose Python has neither pip nor ensurepip.
"""

import hashlib
import html
import io
import platform
import re
import sys
import tomllib
import zipfile
from base64 import b64encode
from http.client import HTTPException
from pathlib import Path
from urllib.parse import unquote, urljoin, urlsplit
from urllib.request import Request, urlopen

from deploy import mirrors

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


def fetch(url: str) -> bytes:
    """Return the content at ``url``, which may include credentials, or exit with the reason."""
    parts = urlsplit(url)
    address = mirrors.without_password(url)
    request = Request(address, headers={"User-Agent": "kindhours"})  # noqa: S310
    if parts.username:
        credentials = unquote(f"{parts.username}:{parts.password or ''}").encode()
        request.add_unredirected_header("Authorization", f"Basic {b64encode(credentials).decode()}")
    try:
        with urlopen(request, timeout=180) as response:  # noqa: S310 - from the lock or a mirror
            content: bytes = response.read()
    except (OSError, HTTPException) as error:
        sys.exit(
            f"Could not download {address}: {error}. Check the network or HTTPS_PROXY, "
            "or use a mirror (docs/operate/offline.md)."
        )
    return content


def _address(name: str, locked: str) -> str:
    """Return the address of a locked file on the configured mirror, if there is one."""
    index = mirrors.python_index()
    file_name = locked.rpartition("/")[2]
    if index == mirrors.PYPI:
        return locked
    if not index.startswith(("http://", "https://", "file://")):
        sys.exit(f"The mirror's address must start with https:// or http://, unlike {index}")
    page = f"{index}/{name}/"
    for link in re.findall(r"""href=["']([^"'#]+)""", fetch(page).decode(errors="replace")):
        if unquote(urlsplit(link).path).rpartition("/")[2] == file_name:
            return urljoin(page, html.unescape(link))
    sys.exit(f"The mirror {mirrors.without_password(index)} lacks {file_name}. Use another one.")


def _download(name: str, lock: Path) -> bytes:
    wheel = next(
        wheel
        for package in tomllib.loads(lock.read_text(encoding="utf-8"))["package"]
        if package["name"] == name
        for wheel in package["wheels"]
        if "manylinux" in wheel["url"] and wheel["url"].endswith(f"{platform.machine()}.whl")
    )
    content = fetch(_address(name, wheel["url"]))
    if f"sha256:{hashlib.sha256(content).hexdigest()}" != wheel["hash"]:
        sys.exit(f"The download of {name} does not match its checksum in {lock.name}. Try again.")
    return content


if __name__ == "__main__":
    unpack(sys.argv[1], Path(sys.argv[2]))
