"""Hidden stays hidden: send every route's request as those who must not learn a hidden name.

Links and redirects are followed, so a page is also seen with the ids that a reader is given.
A file leaves the office, so every file that a coordinator downloads is read too.
"""

import html
import re
from collections import Counter, deque
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from typing import Any
from unittest.mock import patch

from PIL.ImageDraw import ImageDraw
from werkzeug.exceptions import HTTPException
from werkzeug.test import TestResponse

from tests.access.hidden_people import HIDDEN, HIDDEN_LATER, READERS, add_hidden_people
from tests.access.matrix import SIGNED_OUT, Matrix, Session
from tests.access.office import Office
from tests.access.probes import Probe, build_probes, name_route
from tests.simulation.laws.hidden import find_markers, read_announcements, read_inbox, read_messages
from tests.simulation.system import service_of_path
from tests.support.readable_text import readable_text

_LINK = re.compile(r'(?:href|src|content)="(?:http://kindhours\.test)?(/(?!/)[^"#]*)')
_LINKS_PER_ROUTE = 6
_OPEN = ("public", "volunteer")
_VOLUNTEERS = tuple(map(Session, READERS))
_COORDINATOR = "Hill coordinator Sun"
_PARENT_OFFICE = "administrator"
_SCREENS = ("text/html", "text/plain", "application/json", "application/problem+json")
_FORMATS = ("docx", "xlsx")

_WORKING_FILES = re.compile(
    r"/(exports|archives|imports?|import-\w+|registers|custom-registers)(/|$)|move-out"
    r"|/rosters/export|/rota[./]|/(records|volunteers|people)/export"
)
"""The files whose purpose is to list people or to keep records as they were typed."""


@dataclass
class Survey:
    """``leaks`` has, for each route, who saw what. ``served`` are the routes that succeeded."""

    leaks: dict[str, set[str]] = field(default_factory=dict)
    served: set[str] = field(default_factory=set)

    def __str__(self) -> str:
        lines = []
        for route, sightings in sorted(self.leaks.items()):
            lines += [route, *(f"    {sighting}" for sighting in sorted(sightings))]
        return "\n".join(lines)


def survey_hidden_names(office: Office) -> Survey:
    """Add the hidden people to the office, and look for them everywhere."""
    scenes = add_hidden_people(office)
    probes = list(build_probes(scenes[0]))
    probes += [probe for scene in scenes[1:] for probe in build_probes(scene, only=_OPEN)]
    office.callers[_COORDINATOR] = office.county.person(_COORDINATOR)
    office.callers[_PARENT_OFFICE] = office.county.administrator
    surveyor = _Surveyor(office, list({repr(probe): probe for probe in probes}.values()))
    surveyor.download_all(scenes)
    surveyor.read_submitted_report(office)
    for session in (SIGNED_OUT, *_VOLUNTEERS):
        surveyor.visit_all(session)
    for label in READERS:
        for kind, text in read_messages(office.county, office.callers[label]):
            surveyor.inspect(f"the message {kind}", label, text)
            surveyor.survey.served.add(f"the message {kind}")
    surveyor.read_delivered_messages(office)
    for text in read_announcements(office.county):
        surveyor.inspect("a WeCom announcement", "the group", text)
        surveyor.survey.served.add("a WeCom announcement")
    return surveyor.survey


class _Surveyor:
    def __init__(self, office: Office, probes: list[Probe]) -> None:
        self.survey = Survey()
        self._system, self._matrix, self._probes = office.county.system, Matrix(office), probes
        self._routes = {probe.name: probe for probe in probes}
        self._hidden = [office.county.person(label) for label in HIDDEN]

    def inspect(self, place: str, reader: str, text: str) -> None:
        for sighting in find_markers(text, self._hidden):
            self.survey.leaks.setdefault(place, set()).add(f"{reader} sees {sighting}")

    def visit_all(self, session: Session) -> None:
        """Send the session's share of the requests, and follow the links in their responses."""
        queue = deque(self._choose_probes(session))
        seen = {probe.path for probe in queue if probe.method == "GET" and not probe.options}
        followed: Counter[str] = Counter()
        while queue:
            for link in _list_links(self._visit(queue.popleft(), session)):
                probe = None if link in seen else self._probe_of(link)
                seen.add(link)
                if probe and probe.policy and followed[probe.name] < _LINKS_PER_ROUTE:
                    followed[probe.name] += 1
                    queue.append(probe)

    def download_all(self, scenes: list[Office]) -> None:
        """Read each file that the office can download, in each format, except its working files."""
        probes = {repr(probe): probe for scene in scenes for probe in build_probes(scene)}
        screens: set[str] = set()
        for probe in probes.values():
            if probe.method != "GET" or not probe.policy or _WORKING_FILES.search(probe.route):
                continue
            if probe.name not in screens and not self._download(probe, scenes[0]):
                screens.add(probe.name)

    def _download(self, probe: Probe, office: Office) -> bool:
        """Inspect the route's files. Return False if it has only a screen."""
        query = probe.options.get("query_string") or {}
        if not isinstance(query, dict):
            return False
        variants = [probe]
        if _has_formats(probe):
            query = query | {"organisation_id": office.ids["organisation_id"]}
            variants += [
                replace(probe, options={"query_string": query | {"format": kind}})
                for kind in _FORMATS
            ]
        is_screen = True
        for variant in variants:
            for caller in (_COORDINATOR, _PARENT_OFFICE):
                response, text = self._send(variant, Session(caller))
                if response.status_code < 400:
                    if response.mimetype not in _SCREENS:
                        self.inspect(probe.name, "the file's reader", text)
                        self.survey.served.add(f"the file {probe.route}")
                        is_screen = False
                    break
        return not is_screen

    def read_submitted_report(self, office: Office) -> None:
        """Read the village's half-year report as the office to which it was submitted."""
        report = office.county.db.registers["reports"].find_one({"sent": {"$ne": None}})
        query = {"organisation_id": report["organisation_id"], "half": report["half"]}
        for route in ("GET /api/v1/reports/{year}", "GET /desk/report/{year}"):
            for kind in ({}, *({"format": kind} for kind in _FORMATS)):
                probe = replace(self._routes[route], options={"query_string": query | kind})
                response, text = self._send(probe, Session(_PARENT_OFFICE))
                assert response.status_code == 200, probe
                self.inspect(f"{route}, submitted", "the parent office", text)

    def read_delivered_messages(self, office: Office) -> None:
        """Look in the inbox for the names that were left off after the messages were stored."""
        women = list(map(office.county.person, HIDDEN_LATER))
        fellow = office.callers["fellow"]
        assert women[0].name in str(read_messages(office.county, fellow))
        for kind, text in read_inbox(office.county, fellow):
            for sighting in find_markers(text, women):
                place = f"the delivered message {kind}"
                self.survey.leaks.setdefault(place, set()).add(f"fellow sees {sighting}")

    def _choose_probes(self, session: Session) -> list[Probe]:
        """Return the requests whose views the session reaches.

        ``allow`` stops a volunteer before a staff route's view, so one request to each is enough.
        The latecomer writes only at the door, since the other two send all remaining writes.
        """
        if session == SIGNED_OUT:
            return [probe for probe in self._probes if probe.policy in (None, "public")]
        probes = [probe for probe in self._probes if probe.policy in _OPEN]
        if session.caller == "latecomer":
            return [row for row in probes if row.method == "GET" or row.path.startswith("/c/")]
        if session.caller == "stranger":
            probes += [probe for probe in self._probes if probe.policy not in (None, *_OPEN)]
        return probes

    def _send(self, probe: Probe, session: Session) -> tuple[TestResponse, str]:
        """Return the response, and the text of its headers, body and pictures."""
        with _recording_drawn_text() as drawn:
            response = self._matrix.request(probe, session)
        assert response.status_code != 500, f"{probe.name} fails for {session.caller}"
        parts = [str(response.headers).encode(), response.get_data()]
        return response, "\n".join([*map(readable_text, parts), "".join(drawn)])

    def _visit(self, probe: Probe, session: Session) -> TestResponse:
        response, text = self._send(probe, session)
        self.inspect(probe.name, session.caller or "a visitor", text)
        if response.status_code < 400:
            self.survey.served.add(probe.name)
        return response

    def _probe_of(self, link: str) -> Probe | None:
        """Return the request for a link, or None if no service answers it."""
        path = link.partition("?")[0]
        try:
            service = service_of_path(path)
            routes = self._system.clients[service].application.url_map.bind("")
            rule, _ = routes.match(path, "GET", return_rule=True)
        except (HTTPException, LookupError):
            return None
        probe = self._routes[f"GET {name_route(rule)}"]
        return replace(probe, service=service, path=link, options={})


def _has_formats(probe: Probe) -> bool:
    """Check whether ``format`` may turn the route into a file, as for reports and registers."""
    return probe.service in ("registers", "hours") and probe.policy not in _OPEN


def _list_links(response: TestResponse) -> list[str]:
    page = response.text if response.mimetype == "text/html" else ""
    links = [html.unescape(link) for link in _LINK.findall(page)]
    return [response.location, *links] if (response.location or "").startswith("/") else links


@contextmanager
def _recording_drawn_text() -> Iterator[list[str]]:
    """Yield the texts that are drawn into pictures, since a picture cannot be searched."""
    drawn: list[str] = []
    draw = ImageDraw.text

    def record(canvas: ImageDraw, position: Any, text: str, *args: Any, **options: Any) -> None:
        drawn.append(text)
        draw(canvas, position, text, *args, **options)

    with patch.object(ImageDraw, "text", record):
        yield drawn
