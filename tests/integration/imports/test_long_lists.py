"""Importing a long list, or undoing that, takes the round trips of a short one in every service."""

import json
from contextlib import ExitStack

import pytest

from shared.contracts.catalogue import SERVICES
from shared.parsing.identity_numbers import check_character
from tests.simulation.county import County, Memory
from tests.simulation.features.founding import found_county
from tests.simulation.features.uploads import Upload
from tests.simulation.system import open_system
from tests.support.databases import borrowed_database

FEW, MANY = range(2), range(100, 122)
UPDATE = json.dumps({"answers": {"changed details": "update"}}).encode()


@pytest.fixture(scope="module")
def county(mongo_uri):
    with ExitStack() as stack:
        names = {name: stack.enter_context(borrowed_database(mongo_uri, name)) for name in SERVICES}
        county = County(stack.enter_context(open_system(mongo_uri, names)), Memory(), set())
        found_county(county)
        county.bus.settle(all_jobs=True)
        yield county
        assert not county.violations


class PeopleList:
    """The women with these indexes. ``path`` is that of their last import."""

    def __init__(self, county, indexes):
        self.county = county
        self.names = {index: f"王{chr(0x82B0 + index)}兰" for index in indexes}
        self.path = ""

    def upload(self, *variants, prefix="137"):
        """Import one row for each woman and each variant of further cells."""
        rows = [
            {
                "姓名": name,
                "身份证号": (digits := f"33010219700101{index:03}") + check_character(digits),
                "手机号": f"{prefix}{index:08}",
                "本人同意": "是",
                **cells,
            }
            for index, name in self.names.items()
            for cells in variants or [{}]
        ]
        county = self.county
        upload = Upload("volunteers", county.organisations[0], rows)
        self.path = upload.start(county, county.administrator, UPDATE)
        job = county.call(county.administrator, f"GET {self.path}")
        assert (job["state"], job["accepted"]) == ("done", len(rows)), job["problems"]

    def change_phones(self):
        self.upload(prefix="139")

    def change_villages(self):
        self.upload({"所属组织": self.county.organisation("East Town").name})

    def add_remarks(self):
        self.upload({"备注": "周三不行", "民族": "汉族"})

    def undo(self):
        county = self.county
        county.call(county.administrator, f"POST {self.path}/undo", reason="导错了名单")
        county.bus.settle()
        [count] = county.call(county.administrator, f"GET {self.path}/undo")["counts"]
        assert (count["undone"], count["staying"]) == (len(self.names), 0)

    def find(self):
        people = self.county.db.volunteers["people"]
        return people.find({"name": {"$in": [*self.names.values()]}}).sort("phone").to_list()


def shift(indexes, offset):
    return range(indexes.start + offset, indexes.stop + offset)


@pytest.mark.parametrize(
    ("offset", "steps"),
    [
        (0, ("upload", "undo")),
        (201, ("upload", "change_phones", "undo")),
        (400, ("upload", "change_villages", "undo")),
        (600, ("upload", "add_remarks", "undo")),
    ],
)
def test_no_command_is_sent_for_each_person(county, offset, steps):
    lists = [PeopleList(county, shift(indexes, offset)) for indexes in (FEW, MANY)]
    commands = county.system.writes.commands
    growth = {}
    for step in steps:
        counts = []
        for people in lists:
            commands.clear()
            getattr(people, step)()
            counts.append(commands.copy())
        # A job may run once more or less, but a command for each person would add twenty.
        extras = (counts[1] - counts[0]).items()
        growth |= {(step, collection): extra for collection, extra in extras if extra >= 15}

    assert growth == {}


def test_every_new_phone_ends_the_access_through_the_old_one(county):
    people = PeopleList(county, range(800, 803))
    people.upload()

    people.change_phones()
    changed = people.find()
    people.undo()

    for after, restored in zip(changed, people.find(), strict=True):
        assert restored["phone"] == after["phone"].replace("+86139", "+86137") != after["phone"]
        assert restored["generation"] > after["generation"] > 0
        assert county.db.volunteers["accesses"].find_one({"about": after["_id"], "what": "change"})


def test_two_rows_about_one_woman_both_add_to_her_note(county):
    people = PeopleList(county, range(810, 812))
    people.upload()

    people.upload({"备注": "周三不行"}, {"备注": "会开车"})

    notes = county.system.contexts["volunteers"].store.office_notes
    texts = [[note["text"] for note in notes.opened(row)["office_notes"]] for row in people.find()]
    assert texts == [["周三不行", "会开车"]] * 2
