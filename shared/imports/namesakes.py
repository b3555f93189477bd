"""Ask the uploader which volunteer a row means, where its cells do not prove it.

A row may say only 王芳, and two volunteers may have that name. The row's village, its team and any
masked number, such as 138****8000, narrow the candidates. One answer applies to all rows with the
same name and details, unless the uploader asks to choose row by row.

``row.answers`` maps a question's key to a volunteer number, SKIP, BY_ROW or another woman
(another_woman.py). A row that needs no answer takes one all the same; see ``offer_change``.
"""

import re
from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from contextlib import suppress
from functools import cached_property

from shared.contracts.volunteer_fields import ERASED_NAME
from shared.ids import id_from
from shared.imports.another_woman import (
    ADD_HER,
    ANOTHER,
    build_answer,
    read_occurrence,
    word_settled,
)
from shared.imports.importer import ParsedRow
from shared.imports.masked_details import fits_masks
from shared.imports.organisations import OrganisationNames
from shared.imports.parsing import NumberMasked, is_masked
from shared.imports.place_names import name_key
from shared.imports.questions import Option, Question, answer
from shared.parsing.identity_numbers import redact
from shared.people.directory import Directory
from shared.people.matching import MAX_CANDIDATES, Match, decide, is_former, may_live_in
from shared.refusal import Invalid
from shared.storage.mongo import Document
from shared.storage.names import normalise_name
from shared.storage.subtrees import in_subtrees

SKIP = "skip"
BY_ROW = "by row"
_NUMBERS = ("number", "identity_number", "phone")
_PLACES = ("organisation", "team")
_FIELDS = (
    *("name", "number", "birth_date", "phone", "organisation_path", "team_ids"),
    *("status", "merged_into", "merged_ids", "closed"),
)
_MAX_SIMILAR = 5
_PHONE_ENDING = 7
_BY_ROW = ("各行不是同一人，逐行选择", "Several people: choose by row")
_SKIP = ("跳过此人的行", "Skip this person's rows")
CONFIRM_ALL = ("确认所有仅按姓名找到的人", "Confirm everyone who was found by name alone")
_SKIP_ALL = ("跳过所有找不到的人", "Skip everyone who was not found")


class NameUnconfirmed(Invalid):
    zh = "仅凭姓名不能确定是哪位志愿者。请确认是谁，或填写志愿者编号、手机号或身份证号。"
    en = (
        "A name alone does not identify a volunteer. "
        "Confirm who it is, or give the volunteer number, phone or ID number."
    )


class MaskDisagrees(Invalid):
    zh = "表格中带星号的号码与这位志愿者档案中的不一致，请确认是不是同一人。"
    en = "The visible digits of a masked number do not match this volunteer. Confirm who it is."


class TakenForAnother(Invalid):
    zh = "这一行可能以前已导入给另一位志愿者，请确认是谁。"
    en = "This row may have been imported before for another volunteer. Confirm who it is."


class NumberNotInScope(Invalid):
    zh = "所选组织内没有这个志愿者编号。"
    en = "No one in the selected organisation has this number."


def is_name_only(row: ParsedRow) -> bool:
    """Check that a row has no complete volunteer number, ID number or phone number."""
    return all(not text or is_masked(text) for text in map(row.values.get, _NUMBERS))


def has_id(row: ParsedRow) -> bool:
    """Check for a complete volunteer number or ID number, which no namesake can share."""
    texts = map(row.values.get, ("number", "identity_number"))
    return any(text and not is_masked(text) for text in texts)


def with_place_above(row: ParsedRow, previous: ParsedRow | None) -> ParsedRow:
    """Give a row that has its name from the row above that row's village and team too."""
    if not (previous and "name" in row.inherited and previous.values["name"] == row.values["name"]):
        return row
    places = {name: row.values.get(name) or previous.values.get(name) for name in _PLACES}
    return row._replace(values={**row.values, **places})


class Namesakes:
    """The people of one import's organisation by name. They are loaded when first needed.

    An import that ``can_add`` people also offers the answer that a row is another woman.
    """

    def __init__(
        self, directory: Directory, organisation_id: str, *, can_add: bool = False
    ) -> None:
        self._can_add = can_add
        self._directory = directory
        self._root_id = organisation_id
        self._holders: dict[str, Document | None] = {}
        self._questions: dict[str, Question] = {}
        self._keys: dict[tuple[str | None, ...], str] = {}
        self._settled: dict[tuple[str, str | None], Question] = {}

    def named(self, row: ParsedRow) -> list[Document]:
        """List the people with the row's name, narrowed by its other cells unless none is left."""
        people = self._by_name.get(normalise_name(row.values["name"] or ""), [])
        people = [person for person in people if fits_masks(person, row)] or people
        return [person for person in people if self._is_placed(person, row)] or people

    def contradicts(self, row: ParsedRow, person_id: str) -> bool:
        """Check the row's masked numbers against somebody whom its other cells name."""
        has_mask = is_masked(row.values["phone"]) or is_masked(row.values["identity_number"])
        return has_mask and not fits_masks(self._by_id.get(person_id, {}), row)

    def is_certain(self, row: ParsedRow) -> bool:
        """Check that one person has the row's name, and that nothing in the row contradicts it."""
        people = self.named(row)
        values = row.values
        if len(people) != 1 or values["identity_number"] or values["number"]:
            return False
        is_full = values["phone"] and not is_masked(values["phone"])
        # A full phone that matched would have identified her before any question. So here, any
        # phone in her profile counts as a different one.
        has_other_phone = people[0].get("phone") if is_full else not fits_masks(people[0], row)
        return not has_other_phone and self._is_placed(people[0], row, may_be_above=True)

    def find_by_village(self, row: ParsedRow) -> Document | None:
        """Return the only person of the row's name in its village, if the row gives no number.

        The village must be the row's own, and the very one of her profile: 王芳 of the town, or
        under a title that names the village, is a name alone.
        """
        place = row.values.get("organisation")
        if not place or "organisation" in row.captioned or not is_name_only(row):
            return None
        people = self._by_name.get(normalise_name(row.values["name"] or ""), [])
        nodes = self._places.matches(place)
        if len(nodes) != 1 or nodes[0].get("level") != "village":
            return None
        path = nodes[0]["path"]
        person = decide(Match.among([item for item in people if may_live_in(item, [path])])).person
        is_hers = person and person["organisation_path"] == path and fits_masks(person, row)
        return person if is_hers else None

    def is_answered(self, row: ParsedRow) -> bool:
        return bool(row.answers) and self._answer_key(row) in row.answers

    def find_another(self, row: ParsedRow) -> int | None:
        """Return the occurrence of the new namesake whom the user says that the row is about."""
        return read_occurrence(row.answers.get(self._answer_key(row), "")) if row.answers else None

    def note_choice(self, row: ParsedRow, person_id: str) -> str | None:
        """Return the row's spelling if the user chose somebody whom its name alone does not give.

        An import keeps it with the row, for a later file's ``check_earlier_choice``.
        """
        if has_id(row) or not self.is_answered(row):
            return None
        namesakes = self._by_name.get(normalise_name(row.values["name"] or ""), ())
        return None if [item["_id"] for item in namesakes] == [person_id] else self.spelling(row)

    def spelling(self, row: ParsedRow) -> str:
        """Return "<name>.<all cells that name her>", each as a short hash."""
        name = normalise_name(row.values["name"] or "")
        return f"{id_from(name)[:6]}.{id_from(self._key(row))[:6]}"

    def check_earlier_choice(
        self, row: ParsedRow, chosen_ids: Collection[str], identify: Callable[[], str | None]
    ) -> None:
        """Ask about a row unless ``identify`` gives the id of whom the user chose for it before.

        Raises TakenForAnother.
        """
        if not chosen_ids or has_id(row) or self.is_answered(row):
            return
        if chosen := self._find_holders(chosen_ids):
            with suppress(Invalid):
                if chosen.keys() == {identify()}:
                    return
            raise self._ask_again(row, chosen.values())

    def _find_holders(self, person_ids: Iterable[str]) -> dict[str, Document]:
        """Return by id the profiles in scope that hold these people's records after any merges."""
        people = filter(None, map(self._by_id.get, person_ids))
        kept_ids = {person.get("merged_into") or person["_id"] for person in people}
        return {key: self._by_id[key] for key in sorted(kept_ids) if key in self._by_id}

    def _ask_again(self, row: ParsedRow, chosen: Iterable[Document]) -> Invalid:
        """Build the error that asks who a row is, and first offers those who got it before."""
        key = self._answer_key(row)
        usual = self._ask(key, row)
        first = [self._option(key, person) for person in chosen]
        options = [*first, *(option for option in usual.options if option not in first)]
        if key == self._key(row) and (by_row := answer(key, BY_ROW, *_BY_ROW)) not in options:
            options.insert(-1, by_row)
        zh = f"此前的导入把这一行记给了{'、'.join(option.zh for option in first)}。"
        en = f"An earlier import gave such a row to {'; '.join(option.en for option in first)}. "
        question = usual._replace(zh=zh + usual.zh, en=en + usual.en, options=options, group=None)
        return TakenForAnother(field="name").asking(question)

    def offer_change(self, row: ParsedRow, person_id: str | None) -> None:
        """Let the review change whom a row was taken for, unless an ID of hers proves it.

        ``person_id`` is None for a skipped row, and is not on file for a new woman.
        """
        if row.settled is None or not (self.is_answered(row) or self._is_open(row)):
            return
        key = self._answer_key(row)
        if (key, person_id) not in self._settled:
            self._settled[key, person_id] = self._build_settled(key, row, person_id)
        row.settled.append(self._settled[key, person_id])

    def _is_open(self, row: ParsedRow) -> bool:
        return not has_id(row) and normalise_name(row.values["name"] or "") in self._by_name

    def _build_settled(self, key: str, row: ParsedRow, person_id: str | None) -> Question:
        name = redact(row.values["name"] or row.values["number"])
        namesakes = self._by_name.get(normalise_name(row.values["name"] or ""), [])
        others = [person for person in namesakes if person["_id"] != person_id]
        options = [self._option(key, person) for person in others[:MAX_CANDIDATES]]
        if person := self._by_id.get(person_id or ""):
            zh, en = word_settled(*self._option(key, person)[:2])
        elif person_id:
            zh, en = word_settled(f"新添加的{name}", f"a new {name}")
        else:
            zh = f"已跳过“{name}”。她是哪一位？"
            en = f"“{name}” is skipped. Who is she?"
        if self._can_add and namesakes and (person or not person_id):
            options.append(answer(key, build_answer(namesakes), *ADD_HER))
        if key == self._key(row):
            zh += "回答适用于这样写的所有行。"
            en += " The answer applies to all rows that name her alike."
            options.append(answer(key, BY_ROW, *_BY_ROW))
        if person_id:
            options.append(answer(key, SKIP, *_SKIP))
        return Question(key, zh, en, options, ("answers", key))

    def _describes_another(self, row: ParsedRow, namesakes: Sequence[Document]) -> bool:
        """Check whether a phone, village or status would tell a new profile from her namesakes."""
        phone = row.values["phone"]
        if phone and not is_masked(phone):
            ending = re.sub(r"\D", "", phone)[-_PHONE_ENDING:]
            return not any((item.get("phone") or "").endswith(ending) for item in namesakes)
        present = (item for item in namesakes if not is_former(item))
        return not any(self._is_placed(item, row, may_be_above=True) for item in present)

    def choose(self, row: ParsedRow, error: Invalid) -> Document | None:
        """Return whom the user chose for a row, or None to skip it. Raises with the question."""
        key = self._answer_key(row)
        if (chosen := row.answers.get(key, "")) == SKIP:
            return None
        if chosen and (person := self._holder_of(chosen)):
            return person
        if key not in self._questions:
            self._questions[key] = self._ask(key, row)
        masked = [name for name in _NUMBERS if is_masked(row.values.get(name))]
        if masked and isinstance(error, NameUnconfirmed):
            fits = any(fits_masks(person, row) for person in self.named(row))
            error = (NumberMasked if fits else MaskDisagrees)(field=masked[0])
        raise (NumberNotInScope(field="name") if chosen else error).asking(self._questions[key])

    def _answer_key(self, row: ParsedRow) -> str:
        """Return the key of the row's answer: that of its name, or after BY_ROW its own."""
        key = self._key(row)
        if row.answers.get(key) == BY_ROW:
            origin = row._replace(number=row.inherited.get("name", row.number))
            key = f"person in row {origin.reference}"
            if row.share.people > 1:  # the cell lists several names
                key += f" ({row.share.position + 1})"
        return key

    def _key(self, row: ParsedRow) -> str:
        """Return the question's key, as in "person: 王芳, 红星村". Numbers are hashed."""
        cells = tuple(map(row.values.get, ("name", *_NUMBERS, *_PLACES)))
        if cells not in self._keys:
            numbers = [row.values.get(name) or "" for name in _NUMBERS]
            places = [row.values.get(name) or "" for name in _PLACES]
            fingerprint = f" #{id_from(*numbers, *places)[:6]}" if any(numbers) else ""
            words = filter(None, (row.values["name"], *places))
            self._keys[cells] = redact(f"person: {', '.join(words)}") + fingerprint
        return self._keys[cells]

    def _holder_of(self, number: str) -> Document | None:
        """Return the volunteer in scope who has this volunteer number, unless she was deleted."""
        if number not in self._holders:
            holders = filter(self._directory.is_in_scope, self._directory.holders_of(number))
            present = (person for person in holders if person["name"] != ERASED_NAME)
            self._holders[number] = next(present, None)
        return self._holders[number]

    def _ask(self, key: str, row: ParsedRow) -> Question:
        name = redact(row.values["name"] or row.values["number"])
        name += f" ({redact(place)})" if (place := row.values.get("organisation")) else ""
        is_per_row = key != self._key(row)
        local = self.named(row)
        if not row.values["name"] and (holder := self._holder_of(row.values["number"])):
            local = [holder]
        namesakes = self._by_name.get(normalise_name(row.values["name"] or ""), ())
        others = [person for person in namesakes if person not in local]
        people = [*local, *others][:MAX_CANDIDATES] or self._similar(row.values["name"] or "")
        options = [self._option(key, person) for person in people]
        if len(local) > 1 and not is_per_row:
            options.append(answer(key, BY_ROW, *_BY_ROW))
        if self._can_add and namesakes and not row.values["number"]:
            is_distinct = self._describes_another(row, namesakes)
            value = ANOTHER if is_distinct else build_answer(namesakes)
            options.append(answer(key, value, *ADD_HER))
        options.append(answer(key, SKIP, *_SKIP))
        zh = f"“{name}”是哪一位？也可填志愿者编号。"
        en = f"Who is “{name}”? You can type a volunteer number."
        if not local:
            zh = f"没有找到此人。{zh}"
            en = f"No one has this name. {en}"
        if is_per_row:
            zh = f"{row.location:zh}：{zh}"
            en = f"Row {row.location}: {en}"
        # The page answers a whole group with each question's first option: the person, or Skip.
        group: tuple[str, str] | None = None
        if self.is_certain(row):
            group = CONFIRM_ALL
        elif not people:
            group = _SKIP_ALL
        return Question(key, zh, en, options, ("answers", key), group)

    def _option(self, key: str, person: Document) -> Option:
        place = self._place_names.get(person["organisation_path"], "")
        year = (person.get("birth_date") or "")[:4]
        digits = (person.get("phone") or "")[-4:]
        common = (person["name"], person["number"], place)
        state = ("", "")
        if is_former(person):
            has_died = person.get("closed") == "deceased"
            state = ("已去世", "has died") if has_died else ("已退出", "has left")
        zh = (*common, year and f"{year}年生", digits and f"手机尾号 {digits}", state[0])
        en = (*common, year and f"born {year}", digits and f"phone ending {digits}", state[1])
        return answer(key, person["number"], *(" · ".join(filter(None, item)) for item in (zh, en)))

    def _is_placed(self, person: Document, row: ParsedRow, *, may_be_above: bool = False) -> bool:
        """Check that the person belongs to the row's village and team, where it gives them.

        ``may_be_above`` ignores the team and an unknown village, and also accepts a profile in an
        organisation above the village: somebody registered with the town may live in any of them.
        """
        path = person["organisation_path"]
        team = row.values.get("team")
        if place := row.values.get("organisation"):
            paths = [node["path"] for node in self._places.matches(place)]
            is_above = may_be_above and (not paths or any(item.startswith(path) for item in paths))
            if not (is_above or path.startswith(tuple(paths))):
                return False
        teams = (self._team_names.get(key) for key in person.get("team_ids", ()))
        return not team or may_be_above or name_key(team) in teams

    def _similar(self, name: str) -> list[Document]:
        """List those whose name differs by one character."""
        keys = _shortened(normalise_name(name))
        people = {p["_id"]: p for key in keys for p in self._by_part.get(key, ())}
        return [*people.values()][:_MAX_SIMILAR]

    @cached_property
    def _by_id(self) -> dict[str, Document]:
        query = in_subtrees("organisation_path", self._directory.paths)
        rows = self._directory.people.find(query | {"name": {"$ne": ERASED_NAME}}, _FIELDS)
        return {person["_id"]: person for person in rows}

    @cached_property
    def _by_name(self) -> dict[str, list[Document]]:
        """Index the kept profiles, also by the names of the duplicates merged into them."""
        people = self._by_id
        by_name: dict[str, dict[str, Document]] = defaultdict(dict)
        for person in sorted(people.values(), key=lambda person: person["number"]):
            holder = people.get(person.get("merged_into") or person["_id"])
            if holder and not holder.get("merged_into"):
                by_name[normalise_name(person["name"])][holder["_id"]] = holder
        return {name: [*holders.values()] for name, holders in by_name.items() if name}

    @cached_property
    def _by_part(self) -> dict[str, list[Document]]:
        by_part: dict[str, list[Document]] = defaultdict(list)
        for name, people in self._by_name.items():
            for key in _shortened(name):
                by_part[key] += people[: max(_MAX_SIMILAR - len(by_part[key]), 0)]
        return by_part

    @cached_property
    def _nodes(self) -> list[Document]:
        query = in_subtrees("path", self._directory.paths)
        return list(self._directory.people.database["organisations"].find(query, {"outbox": 0}))

    @cached_property
    def _places(self) -> OrganisationNames[Document]:
        return OrganisationNames(self._nodes, self._root_id)

    @cached_property
    def _place_names(self) -> dict[str, str]:
        return {node["path"]: node["name"] for node in self._nodes}

    @cached_property
    def _team_names(self) -> dict[str, str]:
        teams = self._directory.people.database["teams"].find({}, ["name"])
        return {team["_id"]: name_key(team["name"]) for team in teams}


def _shortened(name: str) -> Iterator[str]:
    """Yield a name, and its forms without one character that keep at least two.

    >>> list(_shortened("王秀英"))
    ['王秀英', '秀英', '王英', '王秀']
    """
    yield name
    positions: Sequence[int] = range(len(name)) if 2 < len(name) < 30 else ()
    yield from (name[:at] + name[at + 1 :] for at in positions)
