"""Word the question about a line of a list, and the details in which it differs from a profile."""

import re

from services.activities.context import Context
from services.activities.core.sign_ups.domain.roster_rows import format_phone
from services.activities.on_site.add_people.operations.lines import LineOutcome, ListedChanges
from services.activities.on_site.add_people.views import describe_departure
from shared.language.places import place_name
from shared.pages import t
from shared.people.group_note_lines import LIST_NUMBER


def word_question(outcome: LineOutcome, name: str, source: str) -> str:
    """Return the question about the line ``source``, which has this name."""
    doubt = outcome.doubt
    names = [person["name"] for person in outcome.candidates]
    if doubt == "cancelled":
        return t(
            "这一行像是说不参加了，仍要加入此人吗？",
            "This line reads like a cancellation. Add this person anyway?",
        )
    if doubt == "cancelled_elsewhere":
        return t(
            f"另一行说{name}不参加了，仍要加入吗？",
            f"Another line says that {name} is not coming. Add her anyway?",
        )
    if doubt == "mentioned":
        return t(f"{name}也参加吗？", f"Is {name} coming too?")
    if doubt == "repeated" and outcome.other_line:
        return _word_repeat(name, source, outcome.other_line.source)
    if doubt == "on_shift":
        return t(
            f"这一场已有{name}，是同名的另一人吗？",
            f"This shift already has {name}. Is this someone else of that name?",
        )
    if doubt == "former" and set(names) == {name}:
        state = describe_departure(outcome.candidates[0])
        return t(f"档案中的{name}{state}，是她吗？", f"The {name} on file {state}. Is this she?")
    if outcome.changes:
        return _word_change(outcome.changes)
    return _word_choice(name, source, names)


def _word_choice(name: str, source: str, names: list[str]) -> str:
    """Ask which of the candidates, who have these ``names``, the line means."""
    if len(names) == 1 and names[0] in source and names[0] not in name:  # 曹英（董桂花）
        return t(f"“{name}”就是{names[0]}吗？", f"Is “{name}” another name for {names[0]}?")
    if names == [name]:
        return t(f"是{name}吗？", f"Is this {name}?")
    if len(names) == 1:
        return t(f"“{name}”是{names[0]}吗？", f"Does “{name}” mean {names[0]}?")
    if names:
        return t(f"“{name}”是哪一位？", f"Who is “{name}”?")
    return t(f"没有找到“{name}”。", f"Nobody was found for “{name}”.")


def _word_repeat(name: str, *sources: str) -> str:
    """Name the two lines by their numbers in the list, if they have any."""
    markers = (LIST_NUMBER.match(source) for source in sources)
    numbers = {int(text) for match in markers if match for text in re.findall(r"\d+", match[0])}
    if len(numbers) < 2:
        return t(f"名单上不止一个{name}", f"The list has more than one {name}")
    first, second = sorted(numbers)
    return t(f"第{first}行和第{second}行都是{name}", f"Lines {first} and {second} are both {name}")


def _word_change(changes: ListedChanges) -> str:
    name = changes.person["name"]
    if changes.phone:
        return t(f"{name}的手机号变了？", f"Does {name} have a new phone?")
    return t(f"{name}换了村？", f"Has {name} moved to another village?")


def describe_changes(changes: ListedChanges, context: Context) -> str:
    """Return the old and new values, as in "138****2041 → 139****5555"."""
    person = changes.person
    pairs = []
    if changes.phone:
        old = format_phone(person["phone"], whole=False) or t("无手机号", "no phone")
        pairs.append(f"{old} → {format_phone(changes.phone, whole=False)}")
    if changes.village:
        home = context.store.replicas.organisation(person["organisation_id"])
        names = (home["name"] if home else "", changes.village["name"])
        pairs.append(" → ".join(t(place_name(name), name) for name in names))
    return t("，", ", ").join(pairs)
