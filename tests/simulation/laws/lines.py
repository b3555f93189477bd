"""Each line is a person: a saved list holds exactly the women whom its author meant.

A ``NameList`` knows whom each of its lines means. Whoever saves it answers every question
truthfully. Unasked, she changes a line only if it was taken for the list's ``stranger``.
"""

from collections import Counter
from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import dataclass, replace

from tests.simulation.county import County
from tests.simulation.violations import Violation

LAW = "Each line is a person"


@dataclass(eq=False)
class Woman:
    """A woman whom a list means. She has an ``id`` if she is on file."""

    name: str
    id: str = ""
    number: str = ""
    has_left: bool = False


@dataclass(frozen=True)
class NameList:
    """Lines of text, and the woman whom each name in them means, in order."""

    lines: Sequence[str]
    women: Sequence[Woman]
    is_clean: bool = False
    stranger: Woman | None = None
    """A woman on file whom the first line fits, but does not mean."""
    is_run_together: bool = False

    @property
    def text(self) -> str:
        if self.is_run_together:
            return "".join(f"{number}.{line}" for number, line in enumerate(self.lines, 1))
        return "\n".join(f"{number}. {line}" for number, line in enumerate(self.lines, 1))

    def answer(self, position: int) -> str:
        """Return the truth about a name: a volunteer's id, "new" or "skip"."""
        woman = self.women[position]
        if woman.has_left or woman in self.women[:position]:
            return "skip"
        return woman.id or "new"


@dataclass(frozen=True)
class Saved:
    """The number of questions, and the ids that were placed, if the route places anybody."""

    questions: int
    placed_ids: Collection[str] | None = None


Register = Callable[..., Woman]


def _clean(name: str, other: str, register: Register) -> NameList:
    return NameList([name, other], [register(name), register(other)], is_clean=True)


def _run_together(name: str, other: str, register: Register) -> NameList:
    return replace(_clean(name, other, register), is_run_together=True)


def _spaced(name: str, other: str, register: Register) -> NameList:
    lines = [f"{name[:2]} {name[2:]}", "\u3000".join(other)]
    return replace(_clean(name, other, register), lines=lines)


def _mistaken(name: str, other: str, register: Register) -> NameList:
    return NameList([name], [Woman(name)], stranger=register(name))


def _new_namesakes(name: str, other: str, register: Register) -> NameList:
    return NameList([name, name], [Woman(name), Woman(name)])


def _known_and_new_namesake(name: str, other: str, register: Register) -> NameList:
    return NameList([name, name], [register(name), Woman(name)])


def _marked_namesakes(name: str, other: str, register: Register) -> NameList:
    return NameList([f"{name}（大）", f"{name}（小）"], [register(name), register(name)])


def _repeat(name: str, other: str, register: Register) -> NameList:
    woman = Woman(name)
    return NameList([name, name], [woman, woman])


def _new_phone(name: str, other: str, register: Register) -> NameList:
    return NameList([f"{name} {phone_of(other)}"], [register(name)])


def _former(name: str, other: str, register: Register) -> NameList:
    return NameList([name, other], [register(name, has_left=True), register(other)])


def _second_name(name: str, other: str, register: Register) -> NameList:
    return NameList([f"{name} 和{other}一起"], [register(name), register(other)])


def _new_second_name(name: str, other: str, register: Register) -> NameList:
    return NameList([f"{name} 带邻居{other}"], [register(name), Woman(other)])


LISTS = {
    "known women": _clean,
    "known women run together": _run_together,
    "known names with spaces": _spaced,
    "a new woman with a known name": _mistaken,
    "two new namesakes": _new_namesakes,
    "a known woman and her new namesake": _known_and_new_namesake,
    "namesakes with marks": _marked_namesakes,
    "one woman twice": _repeat,
    "a known woman with a new phone": _new_phone,
    "a woman who has left": _former,
    "two names on a line": _second_name,
    "a new name in a remark": _new_second_name,
}


def phone_of(name: str) -> str:
    return f"137{int.from_bytes(name.encode()) % 99_999_989:08}"


def check_saved(county: County, route: str, names: NameList, saved: Saved) -> Iterator[Violation]:
    """Compare the profiles and the people placed with the women who were meant."""
    county.bus.settle()
    women = list(dict.fromkeys(names.women))
    query = {"name": {"$in": [woman.name for woman in women]}}
    profiles = {row["_id"]: row["name"] for row in county.db.volunteers["people"].find(query)}
    detail = " / ".join(names.lines)
    meant = Counter(woman.name for woman in (*women, names.stranger) if woman)
    if Counter(profiles.values()) - meant:
        yield Violation(LAW, f"{route} makes a second profile", detail)
    is_lost = bool(meant - Counter(profiles.values()))
    if saved.placed_ids is not None:
        placed = Counter(profiles[key] for key in profiles.keys() & {*saved.placed_ids})
        is_lost |= bool(Counter(woman.name for woman in women if not woman.has_left) - placed)
        if names.stranger and names.stranger.id in saved.placed_ids:
            yield Violation(LAW, f"{route} places a woman who was not meant", detail)
    if is_lost:
        yield Violation(LAW, f"{route} loses a woman", detail)
    if names.is_clean and saved.questions:
        yield Violation(LAW, f"{route} asks about a clean list", detail)
