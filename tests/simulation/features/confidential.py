"""Play a confidential case type with marked texts, and let people try to read its records."""

from collections.abc import Callable
from dataclasses import dataclass

from tests.simulation.feature import Action
from tests.simulation.features.duties import has_changed
from tests.simulation.features.ties import Ties, is_active
from tests.simulation.features.workflows import Workflow


class _Owners(dict):
    """The id of the record that holds each marked text, once it is known."""


@dataclass(frozen=True, kw_only=True)
class Confidential(Workflow):
    """A workflow whose texts are for those only whom ``may_read(county, record, person)`` names."""

    may_read: Callable
    page: str
    """The path of its list page."""
    suspects: Callable
    """``suspects(county, record)`` returns the people who had, or nearly have, access."""

    def declare(self, feature, weight=3, *, look=1, **options):
        super().declare(feature, weight, **options)
        feature.actions.append(Action(f"{self.path.replace('-', '_')}.look", self.look, look))
        feature.checks.append(self.try_to_read)

    def record(self, county, record_id):
        return county.db.registers[self.type.collection].find_one({"_id": record_id})

    def text(self, county, author, record_id="", *, kind="text", rule=None):
        """Return a marked text. For a record that has yet to be created, call ``bind`` later."""
        author_id, owners = author.id, county.notes(_Owners)

        def may_read(county, person):
            if not (key := county.notes(_Owners)[marker]):
                return person.id == author_id
            record = self.record(county, key)
            return is_active(county, person) and (rule or self.may_read)(county, record, person)

        kind = f"the {kind} of a {self.name}"
        marker = county.private_text(kind, author, may_read)
        owners[marker] = record_id
        return marker

    def bind(self, county, record_id, texts):
        """Note which record holds those of the texts that are marked."""
        owners = county.notes(_Owners)
        owners |= {text: record_id for text in texts if isinstance(text, str) and text in owners}

    def create(self, county, turn, actor, about="", /, **overrides):
        thing = super().create(county, turn, actor, about, **overrides)
        self.bind(county, thing.id, overrides.values())
        return thing

    def look(self, county, turn):
        """Let somebody try the ways of reading a record. The marked texts judge the responses."""
        record = self.pick(county, turn, self.records(county))
        is_anybody = turn.chance("anybody", 0.3)
        person = turn.pick("person", county.people if is_anybody else county.staff())
        url = f"{self.path}/{record['_id']}"
        ways = {
            "opens": [url, f"{url}/history", f"{url}/accesses"],
            "searches her lists and messages for": [self.path, "messages", "today/registers"],
            "opens the pages of": [self.page, f"{self.page}/{record['_id']}"],
        }
        way = turn.pick("way", ways)
        turn.say(f"{person} {way} {self.label(county, record)}")
        for path in ways[way]:
            if path.startswith("/"):
                county.read_page(person, path)
            else:
                county.send(person, f"GET {path}")

    def try_to_read(self, county):
        """Have each suspect who may not read a record open it."""
        attempts = [
            (person.id, record["_id"])
            for record in self.records(county)
            for person in self.suspects(county, record)
            if is_active(county, person) and not self.may_read(county, record, person)
        ]
        if attempts and has_changed(county, f"readers of {self.path}", attempts):
            for person_id, record_id in dict.fromkeys(attempts):
                person = county.person(person_id)
                reply = county.send(person, f"GET {self.path}/{record_id}")
                yield from self.judge(county, record_id, person, reply)

    def _has_changed(self, county, records):
        return super()._has_changed(county, [records, county.notes(Ties).seats])

    def judge(self, _county, _record_id, _person, _reply):
        """Return the violations in an outsider's response, apart from marked texts."""
        return ()
