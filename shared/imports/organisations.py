"""Find and write organisation names in spreadsheets, where several villages may share a name.

Only the subtree of the organisation that was selected at upload is searched.

A ``Node`` is an organisation's record, with ``_id``, ``name``, ``code`` (area code), ``status`` and
``path`` ("/root id/…/own id/"). A question's option is (replacement text, Chinese, English).
"""

import re
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from heapq import nlargest
from itertools import product
from typing import Any, Generic, TypeVar

from shared.imports.captions import SHEET_NAME, TITLE
from shared.imports.columns import Column, parse_code
from shared.imports.layout import Layout
from shared.imports.place_names import (
    can_precede_name,
    find_places,
    level_of,
    may_name_village,
    place_in_title,
    place_of,
    split_address,
    village_of,
    without_level,
)
from shared.imports.place_names import name_key as name_key
from shared.imports.questions import Question, unknown_value
from shared.people.sounds import measure_sound_distance
from shared.refusal import Invalid

Node = TypeVar("Node", bound=Mapping[str, Any])
SELECTED = "本级"
"""The word for the organisation that a file is imported into or exported from."""

ORGANISATION = Column(
    "organisation",
    "所属组织",
    "Organisation",
    "填组织名称或区划代码；有重名的写作“幸福镇/和平村”。不填则归入上传时所选的组织。",
    "Name or area code; write Town/Village if names repeat. Defaults to the selected organisation.",
    parse=parse_code,
    also=("所属单位", "所属妇联", "所在村社区"),
    stated_in=place_in_title,
    default=("所选组织", "the selected organisation"),
)
VILLAGE_HEADINGS = (
    *("所在村", "所属村", "所在社区", "所属社区", "所属村社区", "所在村居", "村社区", "村居"),
    *("所在村（社区）", "所属村（社区）", "村（社区）", "所在村（居）", "村（居）"),
    *("行政村", "村名", "村别", "村", "社区", "Village"),
)
"""Further headings of the organisation column in lists of people."""
_MAX_OPTIONS = 30


class OrganisationNotListed(Invalid):
    zh = "在上传时所选的组织下找不到这个组织，或它已停用。请核对名称。"
    en = "There is no such active organisation within the selected one. Check the name."


class OrganisationUnclear(Invalid):
    zh = "有多个同名组织，请改填其中之一：{names}。"
    en = "Several organisations have this name. Enter one of these: {names}."


def drop_report_places(layouts: Sequence[Layout], columns: Sequence[Column]) -> None:
    """Remove from ``stated`` a place in the title, or in the name of the file's only sheet.

    Such a place says which office made the list, and not where each row belongs.
    """
    ignored = {TITLE} if len({layout.sheet_name for layout in layouts}) > 1 else {TITLE, SHEET_NAME}
    fields = (column.name for column in columns if column.stated_in is place_in_title)
    for field, layout in product(fields, layouts):
        unwanted = ignored.difference(layout.choices.headings)
        statements = layout.stated.pop(field, ())
        if kept := [statement for statement in statements if statement.caption not in unwanted]:
            layout.stated[field] = kept


def _is_merged(node: Mapping[str, Any]) -> bool:
    """Check the volunteers service's own record, or another service's replica."""
    return bool(node.get("merger") or node.get("successor_id"))


def is_village(node: Mapping[str, Any]) -> bool:
    return bool((node.get("level") or level_of(node["name"])) == "village")


class OrganisationNames(Generic[Node]):
    """The active organisations of one subtree, by id, area code, name and "parent/name".

    Where none of these fits, a place's everyday name finds it: 青禾村, 青禾 or 柯桥街道青禾村.

    An organisation that a merger renamed also answers to its former name. That name is then
    ambiguous, so that an old list cannot reach the successor's organisation of the same name.
    """

    def __init__(self, nodes: Iterable[Node], root_id: str) -> None:
        self._root_id = root_id
        self._by_id: dict[str, Node] = {}
        self._by_text: dict[str, list[Node]] = defaultdict(list)
        self._by_place: dict[str, list[Node]] = defaultdict(list)  # closed ones too
        self._questions: dict[tuple[str, str], Question] = {}
        self._named: dict[tuple[frozenset[str], str], list[Node]] = {}
        tree = sorted(nodes, key=lambda node: node["path"])
        # A merger resolves a clash by appending the former parent's name: 和平村（幸福镇）.
        suffixes = {f"（{node['name']}）" for node in tree if _is_merged(node)}
        for node in tree:
            if node["status"] == "active":
                self.add(node)
                for suffix in filter(node["name"].endswith, suffixes):
                    self._by_text[name_key(node["name"].removesuffix(suffix))].append(node)
                    self._add_place(node, node["name"].removesuffix(suffix))
            else:
                self._add_place(node, node["name"])

    def add(self, node: Node) -> None:
        """Add an organisation after its parent."""
        if node["_id"] not in self._by_id:
            self._by_id[node["_id"]] = node
            texts = filter(None, (node["_id"], node["code"], *self._spellings(node)))
            for key in set(map(name_key, texts)):
                self._by_text[key].append(node)
            self._add_place(node, node["name"])
            self._questions.clear()
            self._named.clear()

    def matches(self, text: str) -> list[Node]:
        """List the organisations that a text may mean. A closed one makes a name uncertain."""
        return self.exact_matches(text) or self.everyday_matches(text)

    def exact_matches(self, text: str) -> list[Node]:
        return self._by_text.get(name_key(text), [])

    def everyday_matches(self, text: str) -> list[Node]:
        """Match the longest known place that ends the text, after nothing but its ancestors."""
        place = place_of(text)
        for start in range(len(place)):
            named = {node["_id"]: node for node in self._by_place.get(place[start:], ())}
            if nodes := [node for node in named.values() if self._lies_in(node, place[:start])]:
                return nodes
        return []

    def find(self, text: str | None, field: str = "organisation") -> Node:
        """Return the organisation in a cell. Raises OrganisationNotListed, OrganisationUnclear."""
        matches = self.matches(text or self._root_id)
        active = [node for node in matches if node["status"] == "active"]
        if not active:
            raise OrganisationNotListed(field=field).asking(*self._ask(field, text, ()))
        if len(matches) > 1:
            names = ", ".join(self.label(node["path"]) for node in active[:5])
            raise OrganisationUnclear(field=field, names=names).asking(
                *self._ask(field, text, active)
            )
        return matches[0]

    def find_villages(self, address: str) -> list[Node]:
        """List the villages, also closed ones, that an address such as 青山镇青禾村3组 may lie in.

        Where the selected organisation has towns, an address that names a town must name the
        village's own. A grid is a place of its own, and no address.
        """
        if level_of(address) == "grid":
            return []
        villages = {
            node["_id"]: node
            for above, name in split_address(address)
            for node in self._by_place.get(name, ())
            if is_village(node) and self._may_lie_in(node, above)
        }
        return [*villages.values()]

    def named_in(self, text: str, outside: str = "") -> list[Node]:
        """List the lowest organisations whose places a text mentions.

        A name that may mean the path ``outside``, or anything above or below it, does not count.
        """
        text = name_key(text)
        keys = frozenset(text[start:end] for start, end in find_places(text, self._by_place))
        if (keys, outside) not in self._named:
            nodes: dict[str, Node] = {}
            for key in keys:
                own = {node["path"]: node for node in self._by_place[key]}
                if not (
                    outside and any(p.startswith(outside) or outside.startswith(p) for p in own)
                ):
                    nodes |= own
            # A path ends in "<own id>/", so [:-2] leaves the ancestors.
            above = {self._root_id, *(key for path in nodes for key in path.split("/")[:-2])}
            lowest = (nodes[path] for path in sorted(nodes) if nodes[path]["_id"] not in above)
            self._named[keys, outside] = [node for node in lowest if node["_id"] in self._by_id]
        return self._named[keys, outside]

    def named_without_level(self, title: str) -> list[Node]:
        """List the villages that a title may mean by a bare name, as in 白鹤、青禾两村.

        Such a name may be an ordinary word, so it is only a reason to ask.
        """
        rest = name_key(title)
        for start, end in find_places(rest, self._by_place):
            rest = rest[:start] + " " * (end - start) + rest[end:]
        villages = {
            node["_id"]: node
            for place, nodes in self._by_place.items()
            if len(place) > 1 and place in rest and all(map(is_village, nodes))
            for node in nodes
            if node["status"] == "active" and node["_id"] != self._root_id
        }
        return [*villages.values()]

    def may_name_other_place(self, title: str) -> bool:
        """Check whether a title may mean a place besides the active ones that it mentions.

        With only 青禾村 known, 东青禾村名单 and 青禾村、大岙村名单 both may.
        """
        # A space separates words, unless each character is spaced out, as in 青 禾 村.
        key = rest = name_key(re.sub(r"(?<=\S\S)\s+(?=\S\S)", "|", title))
        for start, end in find_places(key, self._by_place):
            nodes = [node for node in self._by_place[key[start:end]] if node["status"] == "active"]
            if any(self._starts_name(node, key[:start]) for node in nodes):
                rest = rest[:start] + " " * (end - start) + rest[end:]
            elif any(node["_id"] != self._root_id for node in nodes):
                return True
        return may_name_village(rest)

    def _starts_name(self, node: Node, before: str) -> bool:
        """Check that the text before a node's name is no part of it, and names no other town."""
        above = self._nodes_on(node["path"])[:-1]
        places = tuple(without_level(place_of(ancestor["name"])) for ancestor in above)
        is_separate = can_precede_name(before) or before.endswith(places)
        return is_separate and self._may_lie_in(node, before)

    def is_below(self, text: str) -> bool:
        return any(node["_id"] != self._root_id for node in self.matches(text[:100]))

    def descendants(self) -> list[Node]:
        """List the organisations below the selected one, each after its parent."""
        return [node for key, node in self._by_id.items() if key != self._root_id]

    def list_everyday_names(self) -> set[str]:
        """Return the places of the active organisations: 青禾村 and 青禾 for 青禾村妇联."""
        places = {place_of(node["name"]) for node in self._by_id.values()}
        return places | set(map(without_level, places))

    def label(self, path: str) -> str:
        """Return the shortest unique name. A closed organisation gets its active ancestor's."""
        nodes = self._nodes_on(path)
        if len(nodes) <= 1:
            return SELECTED
        spellings = self._spellings(nodes[-1])
        unique = (text for text in spellings if len(self._by_text[name_key(text)]) == 1)
        return next(unique, spellings[-1])

    def _ask(self, field: str, text: str | None, candidates: Sequence[Node]) -> list[Question]:
        """Ask which organisation a text means: one of the candidates, or of the most similar.

        Only a village that the text names or sounds like comes before the selected organisation,
        so that the first option never puts somebody into another village. Of candidates, 青禾村
        comes before 青禾镇.
        """
        if text and (field, text) not in self._questions:
            letters = set(without_level(place_of(text)))
            nodes = sorted(candidates, key=is_village, reverse=True) or nlargest(
                _MAX_OPTIONS, self._by_id.values(), lambda node: len(letters & set(node["name"]))
            )
            labels = ((self.label(node["path"]), node["name"]) for node in nodes)
            shown = {label: name if label == SELECTED else label for label, name in labels}
            options = [(label, name, name) for label, name in shown.items()]
            if not candidates:
                root = self._by_id[self._root_id]["name"]
                likely = [*self._list_likely(text), (SELECTED, root, root)]
                taken = {option[0] for option in likely}
                options = likely + [option for option in options if option[0] not in taken]
            kind = "村（社区）" if level_of(text) == "village" else "组织"
            question = unknown_value(field, text, options, typed=True)
            self._questions[field, text] = question._replace(
                zh=f"“{text}”是哪个{kind}？", en=f"Which organisation is “{text}”?"
            )
        return [self._questions[field, text]] if text else []

    def find_sounding_like(self, text: str) -> list[Node]:
        """List the active organisations that a text may misspell, as 东风村 does 东丰村."""
        village = village_of(text)
        written = without_level(village or place_of(text))
        above = name_key(text).partition(village)[0] if village else ""
        return [
            node
            for node in self.descendants()
            if node["status"] == "active"
            and self._may_lie_in(node, above)
            and measure_sound_distance(written, without_level(place_of(node["name"]))) == 0
        ]

    def _list_likely(self, text: str) -> list[tuple[str, str, str]]:
        """List a merged place's successor, an address's villages, or those that sound alike."""
        # A merger moves the closed organisation under its successor, whose label it thus has.
        if merged := [node for node in self.matches(text) if _is_merged(node)]:
            successors = dict.fromkeys(self.label(node["path"]) for node in merged)
            return [
                (label, f"{label} · 已并入", f"{label} · merged into it")
                for label in successors
                if label != SELECTED
            ]
        if villages := [node for node in self.find_villages(text) if node["status"] == "active"]:
            labels = (self.label(node["path"]) for node in villages)
            return [
                (label, f"{label} · 地址中提到", f"{label} · in the address") for label in labels
            ]
        labels = (self.label(node["path"]) for node in self.find_sounding_like(text))
        return [(label, f"{label} · 读音相同", f"{label} · sounds the same") for label in labels]

    def _add_place(self, node: Node, name: str) -> None:
        """Index a place, also without the places above it that its name repeats."""
        places = {place := place_of(name)}
        for ancestor in self._nodes_on(node["path"]):
            places.add(place := place.removeprefix(place_of(ancestor["name"])) or place)
        for key in places | set(map(without_level, places)):
            self._by_place[key].append(node)

    def _lies_in(self, node: Node, places: str) -> bool:
        """Return whether a text such as 柯桥区柯桥街道 names only the node's ancestors."""
        # Strip the ancestors from the front, top down. Each may be left out or written in any form.
        rests = {places}
        for ancestor in self._nodes_on(node["path"].removesuffix(f"{node['_id']}/")):
            place = place_of(ancestor["name"])
            forms = (name_key(ancestor["name"]), place, without_level(place))
            rests |= {rest.removeprefix(form).lstrip("/-·>") for rest in rests for form in forms}
        return "" in rests

    def _may_lie_in(self, node: Node, places: str) -> bool:
        """Check the start of an address, which may name places that the subtree lacks."""
        towns = self._nodes_on(node["path"].removesuffix(f"{node['_id']}/"))[1:]
        if not (towns and re.search("镇|乡|街道", places)):
            return True
        return without_level(place_of(towns[-1]["name"])) in places

    def _nodes_on(self, path: str) -> list[Node]:
        return [self._by_id[key] for key in path.split("/") if key in self._by_id]

    def _spellings(self, node: Node) -> list[str]:
        """List the ways to write a node: 和平村, 幸福镇/和平村, then its whole path."""
        root, *below = (ancestor["name"] for ancestor in self._nodes_on(node["path"]))
        suffixes = ["/".join(below[start:]) for start in reversed(range(len(below)))]
        suffixes = [text for text in suffixes if text != SELECTED]  # a unit may be named so
        return [*suffixes, "/".join([SELECTED, *below]), "/".join([root, *below])]


KnownPlaces = OrganisationNames[Any]
