"""Play any ``CaseType`` of ``shared.cases`` from its declaration, and check it for orphans::

    LOANS = Workflow(loan_cases.LOANS, "loans", weights={"lend": 4})
    LOANS.declare(feature, weight=4)  # the actions "advance", "edit" and "consult", and the check

    @feature.action()
    def borrow(county, turn):
        actor, village = turn.pick("actor", county.staff()), turn.pick("for", county.organisations)
        LOANS.create(county, turn, actor, f"for {village}", organisation_id=village.id)

Records are read from the database, so a confidential one has only its unencrypted values.
"""

from collections.abc import Callable, Mapping
from dataclasses import KW_ONLY, dataclass
from dataclasses import field as dataclass_field
from itertools import islice
from operator import itemgetter

from shared.cases import CaseRepository, CaseType
from shared.cases.retention import DECISIONS
from shared.cases.transitions import by_verdict
from shared.refusal import Refusal
from tests.simulation.feature import Action
from tests.simulation.features.duties import Lists, has_changed
from tests.simulation.features.field_values import generate
from tests.simulation.violations import Violation

_LAST_RESORTS = ("reject", "decline", "withdraw", "revoke", "cancel", "erase", "lapse")


@dataclass(frozen=True)
class Workflow:
    """A case type that is served at ``/api/v1/<path>``."""

    type: CaseType
    path: str
    _: KW_ONLY
    service: str = "registers"
    noun: str = ""
    """The name of one record in stories; by default the type's."""
    actors: Callable | None = None
    """``actors(county, record, transition)`` returns those who may apply it, the most local first,
    or None for the default: the owner, or the staff with its role. The transition is None for
    editing and reading."""
    values: Callable | None = None
    """``values(county, turn, actor, record, name)`` returns overrides for the inputs of the
    transition ``name``, or for the fields if that is "edit". It must send no request."""
    prepare: Callable | None = None
    """``prepare(county, record, name)`` runs just before a transition, such as to wait for it."""
    unmet: Callable | None = None
    """``unmet(county, actor, record, name)`` yields the conditions of a transition that do not hold
    and are not shown to the actor. Still true is violated if the transition succeeds."""
    weights: Mapping[str, int] = dataclass_field(default_factory=dict)
    """By transition; 0 leaves one out. The default is 3 for progress, and otherwise 1."""
    waiting: tuple[str, ...] | None = None
    """The states in which a record waits for staff; by default all that are not final."""

    @property
    def name(self) -> str:
        return self.noun or self.type.label()[1].lower()

    def declare(self, feature, weight=3, *, edit=1, consult=1, check=True):
        """Add the actions that the type offers to a feature. A weight of 0 leaves one out."""
        shares = {
            self.advance: weight,
            self.edit: edit * self.type.editable,
            self.consult: consult * self.type.has_timeline,
        }
        for method, share in shares.items():
            name = f"{self.path.replace('/', '_').replace('-', '_')}.{method.__name__}"
            feature.actions += [Action(name, method, share)] if share else []
        feature.checks += [self.find_orphans] if check else []

    # Records

    def records(self, county, *states, **query):
        """Return the stored records, oldest first, or only those in these states."""
        collection = county.db.of(self.service)[self.type.collection]
        rows = collection.find({**self.type.discriminator, **query}).sort("at")
        return [row for row in rows if not states or self.type.state_of(row) in states]

    def label(self, county, record):
        """Name a record, also one that no action has added."""
        if record["_id"] in county.memory.labels:
            return county.label_of(record["_id"])
        person_id = record.get(self.type.policy.owner_field or "by")
        return f"the {self.name} of {county.label_of(person_id or self._organisation(record))}"

    def pick(self, county, turn, records):
        return turn.pick(self.name, records, lambda record: self.label(county, record))

    def people(self, county, record, transition=None):
        """Return those who should be able to apply a transition, or else to read and edit."""
        people = self.actors(county, record, transition) if self.actors else None
        if people is None:
            role = transition.role if transition else self.type.policy.create_role
            if transition and (transition.owner_only or role == "volunteer"):
                owner_id = record.get(self.type.policy.owner_field or "by")
                return [county.holder(row) for row in county.people if row.id == owner_id]
            role = "coordinator" if role == "volunteer" else role
            people = county.staff(role, self._organisation(record))
        barred = [_value_at(record, path) for path in (transition.barred if transition else ())]
        return [person for person in people if not any(person.id in ids for ids in barred)]

    def _organisation(self, record):
        return self.type.organisation.id_of(record)

    def _url(self, record):
        return f"{self.path}/{self.type.id_of(record)}"

    def _transitions(self, record):
        rows = [row for row in self.type.transitions if not row.is_internal]
        return [row for row in rows if self.type.is_applicable(row, record)]

    # Actions

    def create(self, county, turn, actor, about="", /, **overrides):
        """Create a record and return its Thing. In a setup, ``turn`` is ``Turn({})``."""
        body = generate(county, turn, self.type.input_fields, overrides)
        turn.say(f"{actor} creates {self.name} {county.step_number} {about}".strip())
        record_id = county.call(actor, f"POST {self.path}", **body)[f"{self.type.name}_id"]
        known = [thing for thing in county.things(self.name) if thing.id == record_id]
        thing = known[0] if known else county.add(self.name, record_id)
        thing.facts |= overrides
        return thing

    def advance(self, county, turn):
        """Let a plausible person apply an available transition to some record."""
        records = [row for row in self.records(county) if any(self._options(row))]
        unfinished = [row for row in records if self.type.state_of(row) in self._waiting_states()]
        if unfinished and not turn.chance("any record", 0.2):
            records = unfinished
        record = self.pick(county, turn, records)
        transition = self.type.transition(turn.pick("transition", self._options(record)))
        people = self.people(county, record, transition)
        is_anybody = turn.chance("anybody", 0.05)
        actor = turn.pick("actor", county.people if is_anybody else people)
        self.apply(county, turn, actor, record, transition.name)

    def apply(self, county, turn, actor, record, name, /, **overrides):
        """Apply one transition and return the response. In a setup, ``turn`` is ``Turn({})``."""
        transition = self.type.transition(name)
        if self.values:
            overrides = (self.values(county, turn, actor, record, name) or {}) | overrides
        body = generate(county, turn, transition.inputs, overrides)
        if len(alternatives := self.type.routes[transition.route_name]) > 1:
            verdicts = {row.name: key for key, row in by_verdict(alternatives).items()}
            body["verdict"] = verdicts[name]
        turn.say(f"{actor} chooses “{transition.en}” on {self.label(county, record)}")
        if self.prepare:
            self.prepare(county, record, name)
        is_known = self.unmet and county.bus.is_settled
        unmet = list(self.unmet(county, actor, record, name)) if is_known else []
        response = county.call(actor, f"POST {self._url(record)}/{transition.route_name}", **body)
        for condition in unmet if response.get("status") == transition.target else ():
            kind = f"“{transition.en}” succeeds on a {self.name} although {condition}"
            county.report(Violation("Still true", kind, self.label(county, record)))
        return response

    def edit(self, county, turn):
        """Read a record and save it with the overrides, or else with one field changed."""
        is_final, state_of = self.type.is_final, self.type.state_of
        records = [row for row in self.records(county) if not is_final(state_of(row))]
        record = self.pick(county, turn, records)
        actor = turn.pick("actor", self.people(county, record))
        changes = self.values(county, turn, actor, record, "edit") if self.values else None
        if not changes:
            texts = [row for row in self.type.editable_fields if row.kind == "prose"]
            name = turn.pick("field", [row.name for row in texts] or [""])
            changes = {name: f"修改{county.step_number}"} if name else {}
        turn.say(f"{actor} edits {', '.join(changes) or 'nothing'} of {self.label(county, record)}")
        shown = county.call(actor, f"GET {self._url(record)}")
        names = {field.name for field in self.type.editable_fields} - {*shown.get("masked", ())}
        body = {name: shown[name] for name in names if shown.get(name) not in (None, "")} | changes
        body = {name: value for name, value in body.items() if value is not None}
        county.call(actor, f"PUT {self._url(record)}", **body)

    def consult(self, county, turn):
        """Use one of the routes that every type with a timeline has."""
        record = self.pick(county, turn, self.records(county))
        url, reason = self._url(record), {"reason": "工作需要"}
        uses = {"corrects the history of": (f"{url}/history/1/corrections", {"text": "更正"})}
        if self.type.number_prefix:
            search = {"index": "number", "text": record["number"]}
            uses["searches for"] = (f"{self.path}/search", search)
        for field in self.type.masked_fields:
            uses[f"reveals {field.name} of"] = (f"{url}/reveal", {"field": field.name, **reason})
        if self.type.confidential:
            decision = turn.pick("retention", ["hold", "hold", *DECISIONS])
            uses["requests access to"] = (f"{url}/request-access", reason)
            body = {"decision": decision, **reason}
            uses["decides the retention of"] = (f"{url}/retention", body)
        use = turn.pick("use", uses)
        is_outsider = use == "requests access to" or turn.chance("anybody", 0.2)
        actor = turn.pick("actor", county.staff() if is_outsider else self.people(county, record))
        turn.say(f"{actor} {use} {self.label(county, record)}")
        county.send(actor, f"GET {url}/history")
        county.call(actor, f"POST {uses[use][0]}", **uses[use][1])

    def _options(self, record):
        """List the names of the available transitions, each as often as its weight."""
        return [
            row.name
            for row in self._transitions(record)
            for _ in range(self.weights.get(row.name, 3 if _is_progress(row) else 1))
        ]

    # No orphan

    def _waiting_states(self):
        unfinished = (state for state in self.type.states if not self.type.is_final(state))
        return tuple(unfinished) if self.waiting is None else self.waiting

    def find_orphans(self, county):
        """Check that each waiting record is listed for somebody who may move it on.

        Where access goes by role, that must hold for the most local such person.
        """
        states = self._waiting_states()
        records = self.records(county, *states) if states else []
        if not (records and self._has_changed(county, records)):
            return
        lists = Lists(county, itemgetter(f"{self.type.name}_id"))
        for record in records:
            transitions = [row for row in self._transitions(record) if not row.owner_only]
            moving = [row for row in transitions if row.target and row.role != "volunteer"]
            people = [person for row in moving for person in self.people(county, record, row)]
            people = {row.id: row for row in people}.values()
            able, obstacle = (row for row in people if _can_work(county, row)), ""
            for person in islice(able, None if self.type.policy.conceals_cases else 1):
                if not (obstacle := self._obstacle(county, person, record, moving, lists)):
                    break
            if obstacle:
                detail = f"{person} should handle {self.label(county, record)}."
                yield Violation("No orphan", f"a waiting {self.name} {obstacle}", detail)

    def _has_changed(self, county, records):
        return has_changed(county, f"orphans of {self.path}", records)

    def _obstacle(self, county, person, record, transitions, lists):
        route = f"{self.path}?status={self.type.state_of(record)}&limit=200"
        if not lists.shows(person, route, record["_id"]):
            return "is not on the list of the staff responsible"
        cases = CaseRepository(self.type, county.system.contexts[self.service])
        try:
            permissions = cases.permissions(self.type.id_of(record), by=county.identity(person))
        except Refusal:
            return "is listed for staff who may not open it"
        allowed = {row.name for row in permissions.transitions}
        # An obstacle, such as a conflict of interest, is explained to the person.
        if allowed & {row.name for row in transitions} or permissions.obstacle:
            return ""
        return "is listed for staff who may not act on it"


def _can_work(county, person):
    return (identity := county.identity(person)) and identity.opens_powers


def _is_progress(transition):
    return bool(transition.target) and not transition.name.startswith(_LAST_RESORTS)


def _value_at(record, path):
    """Return the ids that a record stores under a dotted name."""
    for name in path.split("."):
        record = (record or {}).get(name)
    return record if isinstance(record, list) else [record]
