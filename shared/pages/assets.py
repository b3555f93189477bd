"""Serve static files (Bootstrap, styles, scripts and icons) under content-hashed URLs."""

import hashlib
import re
from functools import cache, lru_cache
from pathlib import Path

from flask import Blueprint, Response, abort, current_app

from shared.pages.bootstrap import trim
from shared.pages.icons import BOOTSTRAP_FOLDER
from shared.replicas.site import load_logo

_SHARED_FOLDER = Path(__file__).parent
_BOOTSTRAP = BOOTSTRAP_FOLDER / "css/bootstrap.min.css"
# Only a comment that starts its line: in a script, "image/*" is a string.
_COMMENT = re.compile(r"^ */\*.*?\*/\n?", re.DOTALL | re.MULTILINE)
_MIME_TYPES = {
    ".css": "text/css",
    ".js": "text/javascript",
    ".svg": "image/svg+xml",
    ".png": "image/png",
    ".webmanifest": "application/manifest+json",
}


def blueprint(service: str, service_folder: Path) -> Blueprint:
    """Serve shared files at /assets/<hash>/<name> and the service's under /<service>/assets/."""
    routes = Blueprint("assets", __name__)

    @routes.get("/assets/<string:version>/<string:name>")
    def common(version: str, name: str) -> Response:
        return _file_response(_find_shared_file(name), version)

    @routes.get("/assets/<string:version>/logo.png")
    def logo(version: str) -> Response:
        """Serve the office's logo. Its URL changes with each version (shared/replicas/site.py)."""
        database = current_app.extensions["kindhours"].database
        if image := load_logo(database, version):
            return _cache_for_a_year(Response(image, mimetype="image/png"))
        # The version is outdated, or has yet to be replicated.
        image = load_logo(database) or abort(404)
        return Response(image, mimetype="image/png", headers={"Cache-Control": "no-cache"})

    @routes.get(f"/{service}/assets/<string:version>/<string:name>")
    def particular(version: str, name: str) -> Response:
        return _file_response(_static_files(service_folder).get(name), version)

    return routes


def asset(name: str) -> str:
    """Return a static file's URL, preferring the service's own file to the shared one."""
    service, service_folder = current_app.extensions["pages"]
    path = _static_files(service_folder).get(name)
    if path:
        return f"/{service}/assets/{_hash(path)}/{name}"
    shared = _find_shared_file(name)
    if not shared:
        raise LookupError(f"no such asset: {name}")
    return f"/assets/{_hash(shared)}/{name}"


def _find_shared_file(name: str) -> Path | None:
    return _BOOTSTRAP if name == _BOOTSTRAP.name else _static_files(_SHARED_FOLDER).get(name)


@cache
def _static_files(package: Path) -> dict[str, Path]:
    """Return the static files of a package and its features, which share one namespace."""
    paths = (*package.glob("static/*"), *package.glob("*/static/*"), *package.glob("*/*/static/*"))
    return {path.name: path for path in paths if path.suffix in _MIME_TYPES}


@lru_cache(maxsize=200)
def _read(path: Path) -> bytes:
    """Return the bytes to serve. Styles and the shared scripts leave their comments behind."""
    if path == _BOOTSTRAP:
        return trim(path.read_text(encoding="utf-8")).encode()
    if path.suffix == ".css" or (path.suffix == ".js" and path.is_relative_to(_SHARED_FOLDER)):
        return _COMMENT.sub("", path.read_text(encoding="utf-8")).encode()
    return path.read_bytes()


@lru_cache(maxsize=200)
def _hash(path: Path) -> str:
    return hashlib.sha256(_read(path)).hexdigest()[:12]


def _file_response(path: Path | None, version: str) -> Response:
    """Serve the file, cached for a year if the hash matches.

    nginx's error pages ask for the version "now". It is cached briefly, or every refusal during an
    overload would cause several more requests.
    """
    if path is None:
        abort(404)
    response = Response(_read(path), mimetype=_MIME_TYPES[path.suffix])
    if version == _hash(path):
        return _cache_for_a_year(response)
    response.headers["Cache-Control"] = "public, max-age=600" if version == "now" else "no-cache"
    return response


def _cache_for_a_year(response: Response) -> Response:
    response.headers["Cache-Control"] = "public, max-age=31536000, immutable"
    return response
