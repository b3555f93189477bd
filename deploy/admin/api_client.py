"""The HTTP client of the commands that act as a signed-in user: import, export and archive."""

import time
from collections.abc import Callable, Collection, Iterator
from functools import partial
from http import HTTPStatus
from pathlib import Path
from typing import Any

import click
import requests

from deploy.admin.import_questions import QuestionsOpen
from deploy.local import run_file
from deploy.local.discovery import STATE
from shared.outgoing import http
from shared.outgoing.faults import find_fault

_TIMEOUT_SECONDS = 60
_DOWNLOAD_TIMEOUT_SECONDS = 30 * 60  # as nginx allows an export
_MAY_IMPORT = ("coordinator", "administrator")


def sign_in_options(function: Callable[..., None]) -> Callable[..., None]:
    """Add the options that ``Client`` takes."""
    options = (
        click.option(
            "--url",
            envvar="KINDHOURS_URL",
            help="URL of the installation.  [default: the local one]",
        ),
        click.option(
            "--phone", envvar="KINDHOURS_PHONE", help=("Phone to sign in with; prompts if omitted.")
        ),
        click.option("--password", envvar="KINDHOURS_PASSWORD", help="Prompts if omitted."),
        click.option(
            "--language", type=click.Choice(("zh", "en")), default="en", show_default=True
        ),
    )
    for option in reversed(options):
        function = option(function)
    return function


class CodeNeeded(click.ClickException):
    """Raised when the account has two-step verification."""


class Client:
    """An API client that raises error responses as ClickException."""

    def __init__(
        self, *, url: str | None, phone: str | None, password: str | None, language: str
    ) -> None:
        self._given_url = url
        self._phone = phone
        self._password = password
        self._url = ""
        self._refresh_token = ""
        self.language = language
        self._http = http.session() if url else http.local_session()
        self._http.headers["Accept-Language"] = language

    def sign_in(self) -> None:
        """Sign in, prompting for missing credentials. Raises ClickException on failure."""
        base_url = self._given_url or run_file.read_running(STATE).url
        if not base_url:
            raise click.ClickException(
                "Kindhours is not running: use `kindhours run`, or pass --url"
            )
        self._url = f"{base_url.rstrip('/')}/api/v1/"
        fields = {
            "phone": self._phone or click.prompt("Phone"),
            "password": self._password or click.prompt("Password", hide_input=True),
        }
        try:
            response = self._request("POST", "sessions", json=fields)
        except CodeNeeded:
            fields["one_time_code"] = click.prompt("Two-step verification code")
            response = self._request("POST", "sessions", json=fields)
        self._use_session(response)

    def _use_session(self, response: requests.Response) -> None:
        self._refresh_token = response.json()["refresh_token"]
        self._http.headers["Authorization"] = f"Bearer {response.json()['access_token']}"

    def organisation(self) -> str:
        """Return the ID of the only organisation that the user coordinates."""
        roles = self._request("GET", "volunteers/me").json()["roles"]
        organisation_ids = {
            role["organisation_id"] for role in roles if role["role"] in _MAY_IMPORT
        }
        if len(organisation_ids) != 1:
            raise click.ClickException("specify the organisation with --organisation ID")
        return str(organisation_ids.pop())

    def upload(
        self, path: str, form: dict[str, str], files: dict[str, tuple[str, bytes]]
    ) -> dict[str, Any]:
        """Post a form with files, each given as its name and content."""
        return dict(self._request("POST", path, data=form, files=files).json())

    def poll(self, path: str, *, field: str, running: Collection[str]) -> Iterator[dict[str, Any]]:
        """Yield a record while its ``field`` is one of ``running``, and last the finished record.

        Raises ClickException after a minute without a change.
        """
        seen = None
        deadline = 0.0
        while (record := self.json("GET", path))[field] in running:
            if record != seen:
                seen = record
                deadline = time.monotonic() + _TIMEOUT_SECONDS
            elif time.monotonic() > deadline:
                raise click.ClickException(
                    f"{record['id']} has stalled: check that the worker is running"
                )
            yield record
            time.sleep(0.2)
        yield record

    def save(self, path: str, file: Path) -> None:
        """Download a table in the format that the file's suffix names."""
        kind = "csv" if file.suffix.lower() == ".csv" else "xlsx"
        file.write_bytes(self.download(path, {"format": kind}))

    def download(self, path: str, query: dict[str, str]) -> bytes:
        return self._request("GET", path, params=query, timeout=_DOWNLOAD_TIMEOUT_SECONDS).content

    def json(self, method: str, path: str, body: object = None) -> dict[str, Any]:
        return dict(self._request(method, path, json=body).json())

    def stream(self, path: str, file: Path) -> None:
        """Save a download of any size."""
        try:
            with self._request("GET", path, stream=True) as response, file.open("wb") as out:
                out.writelines(response.iter_content(2**20))
        except requests.RequestException:
            raise click.ClickException(f"the download of {file.name} broke off") from None

    def _request(
        self, method: str, path: str, timeout: int = _TIMEOUT_SECONDS, **more: Any
    ) -> requests.Response:
        # A redirect could carry the password or the file to another host.
        options = {"timeout": timeout, "allow_redirects": False, **more}
        send = partial(self._http.request, method, self._url + path, **options)
        try:
            response = send()
            if response.status_code == HTTPStatus.UNAUTHORIZED and not path.startswith("sessions"):
                # A long import or export outlasts the access token.
                del self._http.headers["Authorization"]
                body = {"refresh_token": self._refresh_token}
                self._use_session(self._request("POST", "sessions/refresh", json=body))
                response = send()
            if response.is_redirect:
                raise click.ClickException(
                    f"{self._url} redirects to {response.headers['Location']}. "
                    "If that is your site, give its address as --url"
                )
            if response.ok:
                return response
            problem = response.json()
        except (requests.RequestException, ValueError) as error:
            cause = find_fault(error) or f"no valid Kindhours response from {self._url}"
            raise click.ClickException(str(cause)) from None
        if problem.get("questions"):
            raise QuestionsOpen(problem["detail"], problem["questions"])
        message = str(problem.get("detail") or problem.get("title", response.status_code))
        if problem.get("type") == "/problems/one-time-code-needed":
            raise CodeNeeded(message)
        raise click.ClickException(message)
