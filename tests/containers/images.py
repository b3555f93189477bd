"""Build stand-ins for the official base images, from Debian, conda-forge and npm.

They have the official names, users and folders, but the server versions of ``make run``.
"""

import os
import shutil
from functools import partial
from pathlib import Path

from deploy.local import programs
from tests.containers.commands import CACHE, cached, run

TAGS = {
    "python": "python:3.11-slim-bookworm",
    "mongo": "mongo:8.0",
    "rabbitmq": "rabbitmq:4.3",
    "nginx": "nginxinc/nginx-unprivileged:1.30",
    "caddy": "caddy:2.11",
}
_RECIPES = Path(__file__).with_name("stand_ins")
_PROGRAMS = {**programs.VERSIONS, "python": "3.11", "nodejs": "22"}
_DEBIAN = "libstdc++6,ca-certificates,netbase,tzdata,curl,gettext-base,netcat-openbsd"
_MONGOSH = "mongosh@2.12.0"


def download(tools: Path) -> None:
    """Fill the build context. ``tools`` holds debootstrap."""
    cached("context/debian", _DEBIAN, partial(_bootstrap_debian, tools))
    cached("context/mongosh", _MONGOSH, _install_mongosh)
    for name, version in _PROGRAMS.items():
        cached(f"context/{name}", version, partial(_copy_program, name, version))


def build() -> None:
    """Build the images, unless the engine has them from the same recipes."""
    context = CACHE / "context"
    files = sorted([*_RECIPES.iterdir(), *context.glob("*.recipe")], key=lambda file: file.name)

    def build_all(_: Path) -> None:
        shutil.copytree(_RECIPES, context, dirs_exist_ok=True)
        for stage, tag in TAGS.items():
            run("docker", "build", "--target", stage, "--tag", tag, context)

    cached("data/stand-ins", (TAGS, [file.read_text() for file in files]), build_all)


def _bootstrap_debian(tools: Path, folder: Path) -> None:
    query = ["--format", "$(REPO_URI)", "Origin: Debian", "Codename: bookworm"]
    mirror = run("apt-get", "indextargets", *query).split()[:1]
    run(
        *("unshare", "--mount", tools / "usr/sbin/debootstrap", "--variant=minbase"),
        *(f"--include={_DEBIAN}", "bookworm", folder, *mirror),
        env=os.environ | {"DEBOOTSTRAP_DIR": str(tools / "usr/share/debootstrap")},
    )
    for unused in ("dev", "var/cache/apt", "var/lib/apt", "usr/share/doc", "usr/share/locale"):
        shutil.rmtree(folder / unused)


def _install_mongosh(folder: Path) -> None:
    node = programs.folder("nodejs", _PROGRAMS["nodejs"]) / "bin"
    run(
        *(node / "npm", "install", "--prefix", folder, "--no-audit", "--no-fund"),
        *("--ignore-scripts", "--omit=optional", _MONGOSH),
        env=os.environ | {"PATH": f"{node}:{os.environ['PATH']}"},
    )


def _copy_program(name: str, version: str, folder: Path) -> None:
    unused = shutil.ignore_patterns("boost", "man", "*.a", "mongos")
    source = programs.folder(name, version)
    shutil.copytree(source, folder, symlinks=True, ignore=unused, dirs_exist_ok=True)
