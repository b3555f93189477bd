"""Send each route's request as every caller, and write the outcomes as a table."""

from base64 import urlsafe_b64decode
from collections.abc import Iterable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Any, NamedTuple
from unittest.mock import patch
from zlib import crc32

from pymongo.uri_parser import parse_uri
from werkzeug.test import TestResponse

from shared.contracts.catalogue import SERVICES
from shared.pages import cookies
from shared.security.tokens import verify
from tests.access.office import Office, Proof, build_office
from tests.access.probes import Probe, build_probes
from tests.simulation.system import open_system
from tests.support.databases import borrowed_database, replace_documents
from tests.support.network_guard import only_reaching

TABLE = Path(__file__).with_name("matrix.txt")
PHONE_PROOFS: tuple[Proof, ...] = ("sms", "reset")
ROLES = {"O": "organiser", "C": "coordinator", "A": "administrator", "X": "outsider"}
POWERS = {
    "T": "team leader",
    "I": "in charge",
    "G": "guardian",
    "D": "desk seat",
    "L": "adviser",
    "H": "helper",
}
HOLDERS = (*ROLES.values(), *POWERS.values())
_PLAIN = {"V": "volunteer", "M": "owner"}
_CSRF = "x" * 32
_LEGEND = """\
# Who gets in. Written by `make access-matrix`; read the changes, and do not edit.
#
# A row has the route's declared role, the callers by proof, and the route. Each caller has a place:
#   a capital    she is served
#   lower case   the request is rejected for its input or the record's state, but not for its caller
#   .            she is refused, or the record is hidden from her
#   -            not tried: X is not refused, or V's input is rejected before her rights matter
#
# P  signed out       V  volunteer without powers      M  the volunteer whose records these are
# O  organiser        C  coordinator                   A  administrator of the county
# X  administrator of another town
# T  team leader      I  in charge of the activity     G  guardian
# D  desk seat (a coordinator like C)                  L  adviser      H  paired helper
#
# With an SMS code or a reset password, each of O to H gets what V gets. The test checks that.
# A route marked ? names a record that the office lacks, so its row shows only the role's guard.
#
# role        password         sms reset
"""


class Session(NamedTuple):
    caller: str
    proof: Proof = "password"


SIGNED_OUT = Session("")


class Outcome(NamedTuple):
    """A response. ``markers`` are the data of other people that it contains."""

    status: int
    is_refused: bool
    markers: frozenset[str] = frozenset()


@dataclass(frozen=True)
class Row:
    """A route's outcomes. ``Matrix.measure`` says which sessions it leaves out."""

    probe: Probe
    outcomes: dict[Session, Outcome]

    def __str__(self) -> str:
        groups = [({"P": ""} | _PLAIN, "password"), (ROLES, "password"), (POWERS, "password")]
        groups += [(_PLAIN, proof) for proof in PHONE_PROOFS]
        cells = (
            "".join(self._cell(letter, Session(name, proof)) for letter, name in callers.items())
            for callers, proof in groups
        )
        role, probe = self.probe.policy or "none", self.probe
        return f"{role:13} {' '.join(cells):23}  {probe.name}{'' if probe.has_record else ' ?'}"

    def _cell(self, letter: str, session: Session) -> str:
        if not (outcome := self.outcomes.get(session)):
            return "-"
        return "." if outcome.is_refused else letter if outcome.status < 400 else letter.lower()

    def phone_gains(self) -> Iterator[str]:
        """Yield each way in which a holder's phone gets something else than a volunteer's."""
        for (caller, proof), outcome in self.outcomes.items():
            if caller in HOLDERS and proof != "password":
                plain, where = self.outcomes[Session("volunteer", proof)], f"{caller} by {proof}"
                if outcome.status != plain.status:
                    yield f"{self.probe.name}: {where} gets {outcome.status}, not {plain.status}"
                elif seen := outcome.markers - plain.markers:
                    yield f"{self.probe.name}: {where} sees {', '.join(sorted(seen))}"

    def crashes(self) -> list[str]:
        callers = [session for session, row in self.outcomes.items() if row.status == 500]
        return [f"{self.probe.name}: {caller} by {proof} gets 500" for caller, proof in callers]


def format_table(rows: Iterable[Row]) -> str:
    return _LEGEND + "".join(f"{row}\n" for row in rows)


class Matrix:
    """Sends requests to an office, and takes back whatever each of them writes."""

    def __init__(self, office: Office) -> None:
        self.office, self._system = office, office.county.system
        sessions = [
            Session(caller, proof)
            for caller in office.callers
            for proof in ("password", *PHONE_PROOFS)
        ]
        self._tokens = {session: office.token(*session) for session in sessions}
        self._identities = {
            session: verify(token, self._system.public_key, office.county.now)
            for session, token in self._tokens.items()
        }
        self._markers = {caller: office.markers(caller) for caller in ("", *office.callers)}
        self._start = self._system.save()
        self._system.writes.take()

    def measure(self, probe: Probe) -> Row:
        """Send the request in each session whose outcome does not follow from another's."""
        outcomes = {SIGNED_OUT: self._send(probe, SIGNED_OUT)}
        if probe.policy is None:  # such a route never asks who is calling
            return Row(probe, dict.fromkeys((SIGNED_OUT, *self._tokens), outcomes[SIGNED_OUT]))
        outcomes |= self._try_without_role(probe)

        def send(caller: str, proof: Proof = "password") -> Outcome:
            if (session := Session(caller, proof)) not in outcomes:
                outcomes[session] = self._send(probe, session)
            return outcomes[session]

        plain = send("volunteer")
        for proof in PHONE_PROOFS:
            send("volunteer", proof)
        is_for_staff = probe.policy not in ("public", "volunteer")
        is_settled = not send("outsider").is_refused if is_for_staff else plain.status == 422
        for caller in () if is_settled else ("owner", *HOLDERS):
            # A phone cannot gain what the password does not.
            has_more = send(caller) != plain
            for proof in PHONE_PROOFS:
                if has_more:
                    send(caller, proof)
                outcomes.setdefault(Session(caller, proof), outcomes[Session("volunteer", proof)])
        self._take_back_writes()
        return Row(probe, outcomes)

    def _try_without_role(self, probe: Probe) -> dict[Session, Outcome]:
        """Return the outcomes of the sessions that lack the route's role.

        ``allow`` stops them all before the view runs, so one is sent, a different one by route.
        """
        sessions = [
            session
            for session, identity in self._identities.items()
            if probe.policy != "public" and not identity.has(probe.policy)
        ]
        if not sessions:
            return {}
        chosen = sessions[crc32(probe.name.encode()) % len(sessions)]
        return dict.fromkeys(sessions, self._send(probe, chosen))

    def _send(self, probe: Probe, session: Session) -> Outcome:
        response = self.request(probe, session)
        status, text = response.status_code, _read_text(response)
        is_empty_part = "/parts/" in probe.route and not text
        is_sent_to_sign_in = (response.location or "").startswith("/sign-in?next=")
        is_refused = status in (401, 403, 404) or is_empty_part or is_sent_to_sign_in
        markers = frozenset(marker for marker in self._markers[session.caller] if marker in text)
        return Outcome(status, is_refused, markers)

    def request(self, probe: Probe, session: Session) -> TestResponse:
        """Send the request, and take back what it wrote unless it is a GET."""
        # A page refuses in JSON if asked to, which is several times faster.
        headers, token = {"X-CSRF": _CSRF, "Accept": "application/json"}, self._tokens.get(session)
        if probe.path.startswith("/api/"):
            headers |= {"Authorization": f"Bearer {token}"} if token else {}
        else:
            signed_in = f"; {cookies.SESSION}={token}" if token else ""
            headers["Cookie"] = f"{cookies.CSRF}={_CSRF}{signed_in}"
        response = self._system.clients[probe.service].open(
            probe.path, method=probe.method, headers=headers, buffered=True, **probe.options
        )
        if probe.method != "GET":
            self._take_back_writes()
        return response

    def _take_back_writes(self) -> None:
        system = self._system
        changed = {row for row in system.writes.take() if row[1] != "leases"}
        documents = {}
        for database, name in changed:
            snapshot = self._start.documents[system.service_of_database[database]]
            documents[database, name] = snapshot.get(name, [])
        replace_documents(system.db.volunteers.client, documents)
        for database in {database for database, _ in changed}:
            system.restart(system.service_of_database[database])


def _read_text(response: Any) -> str:
    """Return the body with the redirect's target. A service's part of a list is in base64."""
    body = response.get_data()
    if response.mimetype == "text/plain":
        with suppress(ValueError):
            body = urlsafe_b64decode(body)
    return body.decode(errors="replace") + (response.location or "")


@contextmanager
def open_office(mongo_uri: str) -> Iterator[Office]:
    with ExitStack() as stack:
        stack.enter_context(only_reaching(parse_uri(mongo_uri)["nodelist"]))
        names = {name: stack.enter_context(borrowed_database(mongo_uri, name)) for name in SERVICES}
        system = stack.enter_context(open_system(mongo_uri, names))
        office = build_office(system)
        # No token is revoked for longer than one request, so a reload would only cost time.
        stack.enter_context(patch("shared.web.revocation_cache.RELOAD_SECONDS", float("inf")))
        yield office


def measure_all(office: Office) -> list[Row]:
    matrix = Matrix(office)
    return [matrix.measure(probe) for probe in list(build_probes(office))]
