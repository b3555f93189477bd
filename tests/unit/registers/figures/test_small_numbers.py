"""No sum or difference of the published figures gives a withheld one."""

import random
from decimal import Decimal
from fractions import Fraction

import pytest

from services.registers.core.figures.domain.small_numbers import (
    Place,
    parent_path,
    revealed_by_difference,
    withheld_parts,
    withheld_places,
)

THRESHOLD = 5
COUNTY = "/c/"
KEYS = ("visits", "calls", "legal_aid")
HALVES = (1, 2)


def draw_paths(rng):
    """Draw a county with towns, villages and a few grids."""
    paths = [COUNTY]
    for counts in ((1, 3), (0, 3), (0, 1)):
        depth = paths[-1].count("/")
        parents = [path for path in paths if path.count("/") == depth]
        paths += [f"{path}{n}/" for path in parents for n in range(rng.randint(*counts))]
    return paths


def is_local(path):
    return path.count("/") > 3


def build_tree(entered, reader):
    return {
        path: Place(
            Decimal(sum(count for below, count in entered.items() if below.startswith(path))),
            is_local(path),
            is_own=path == reader,
        )
        for path in entered
    }


class Knowledge:
    """The sums of entries that a reader knows, and all that follow by adding and subtracting."""

    def __init__(self):
        self._rows = {}

    def learn(self, entries):
        if row := self._reduce(entries):
            pivot = min(row)
            self._rows[pivot] = {entry: factor / row[pivot] for entry, factor in row.items()}

    def gives(self, entries):
        return not self._reduce(entries)

    def _reduce(self, entries):
        row = dict.fromkeys(entries, Fraction(1))
        while row and (pivot := min(row)) in self._rows:
            scale = row[pivot]
            for entry, factor in self._rows[pivot].items():
                row[entry] = row.get(entry, 0) - scale * factor
            row = {entry: factor for entry, factor in row.items() if factor}
        return row


@pytest.mark.parametrize("seed", range(150))
def test_no_withheld_figure_follows_from_the_published_ones(seed):
    rng = random.Random(seed)
    paths = draw_paths(rng)
    reader = rng.choice([COUNTY, "/c/0/"])
    paths = [path for path in paths if path.startswith(reader)]
    counts = (0, 0, 0, 1, 2, 4, 5, 6, 20)
    entered = {
        (half, key): {path: rng.choice(counts) for path in paths} for half in HALVES for key in KEYS
    }
    withheld = {
        half: withheld_places({k: build_tree(entered[half, k], reader) for k in KEYS}, THRESHOLD)
        for half in HALVES
    }
    # The reader is taken to know her own entries, and who has entered nothing.
    unknown = {
        (half, key, path): count
        for (half, key), by_path in entered.items()
        for path, count in by_path.items()
        if count and path != reader
    }
    knowledge = Knowledge()
    secrets = [[entry] for entry, count in unknown.items() if is_local(entry[2]) and count < 5]
    for path in paths:
        for halves in ((1,), (2,), HALVES):
            for keys in (*([key] for key in KEYS), ["visits", "calls"]):
                entries = [
                    (half, key, below)
                    for half, key, below in unknown
                    if half in halves and key in keys and below.startswith(path)
                ]
                if any(path in withheld[half][key] for half in halves for key in keys):
                    secrets.append(entries)
                else:
                    knowledge.learn(entries)
    assert [entries for entries in secrets if knowledge.gives(entries)] == []


@pytest.mark.parametrize("seed", range(50))
def test_a_place_is_judged_alike_from_its_parent_and_from_the_top(seed):
    rng = random.Random(seed)
    paths = draw_paths(rng)
    trees = {k: build_tree({p: rng.choice((0, 1, 6)) for p in paths}, COUNTY) for k in KEYS}
    from_top = withheld_places(trees, THRESHOLD)
    for path in paths[1:]:
        parent = parent_path(path)
        near = {k: {p: tree[p] for p in tree if p.startswith(parent)} for k, tree in trees.items()}
        for key, withheld in withheld_places(near, THRESHOLD).items():
            assert (path in withheld) == (path in from_top[key])


@pytest.mark.parametrize(
    ("town", "villages", "withheld"),
    [
        (0, (6, 9), set()),
        (0, (1, 6, 9), {"0", "1"}),
        (0, (3, 4, 9), {"0", "1"}),
        (0, (1, 1, 9), {"0", "1", "2"}),
        (8, (1, 6), {"0"}),
        (0, (1, 1), {"0", "1", ""}),
    ],
)
def test_no_more_is_withheld_than_needed(town, villages, withheld):
    entered = {"/c/t/": town} | {f"/c/t/{n}/": count for n, count in enumerate(villages)}
    paths = withheld_places({"legal_aid": build_tree(entered, COUNTY)}, THRESHOLD)["legal_aid"]
    assert {path.removeprefix("/c/t/").rstrip("/") for path in paths} == withheld


@pytest.mark.parametrize(
    ("visits", "calls", "legal_aid", "withheld"),
    [
        (3, 1, 0, {"visits", "calls", "legal_aid", "handled_rate"}),
        (6, 0, 6, {"visits", "calls", "legal_aid", "handled_rate"}),
        (11, 1, 6, {"visits", "calls"}),
        (11, 5, 4, {"legal_aid"}),
        (0, 0, 1, {"legal_aid"}),
        (0, 0, 0, set()),
    ],
)
def test_few_requests_are_not_broken_down(visits, calls, legal_aid, withheld):
    counts = {"visits": visits, "calls": calls, "legal_aid": legal_aid, "handled_rate": 100}
    assert withheld_parts(counts, THRESHOLD) == withheld


def test_a_year_does_not_reveal_the_few_cases_of_its_second_half():
    half = {"requests": 30, "visits": 20, "calls": 10, "legal_aid": 6}
    year = {"requests": 51, "visits": 40, "calls": 11, "legal_aid": 12}
    assert revealed_by_difference(year, half, THRESHOLD) == {"visits", "calls"}
