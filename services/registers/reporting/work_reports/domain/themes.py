"""How the topics of the registers are joined into paragraphs, and what those are named.

A paragraph's name lists the topics that it states, like ``homes-places``, so an edit replaces
exactly what its author saw. A topic that gets its first figure later is written beside the edited
text instead of being hidden by it.

Sections that would have a single line are folded into one paragraph under "Other work", whose name
says so: ``other-places-indicators``.

Edits are stored under paragraph names, so renaming a topic detaches them. A topic's name must not
contain a hyphen.
"""

from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import NamedTuple

from services.registers.reporting.work_reports.domain.outline import OTHER

_MIN_FIGURES = 4
"""A theme with fewer figures would be a fragment, and shares its neighbour's paragraph."""
_MIN_SECTION_FIGURES = 3
_FOLDED_SECTIONS = ("care", "building")
"""The sections that give up their heading when they are short. Honours always keep theirs."""
_SEPARATOR = "-"
_FOLDED = OTHER + _SEPARATOR


class Theme(NamedTuple):
    section: str
    lead: str
    """The Chinese words that follow 一是 or 二是."""
    topics: tuple[str, ...]


THEMES = (
    Theme("care", "维护妇女权益", ("help",)),
    Theme("care", "开展关爱帮扶", ("home_visits", "consoled", "others")),
    Theme("care", "服务儿童和家庭", ("children", "schools")),
    Theme("building", "建设组织和队伍", ("units", "committee", "teams", "members", "courses")),
    Theme("building", "建设服务阵地", ("homes", "places", "models")),
    Theme(OTHER, "", ("indicators",)),
    Theme("honours", "", ("posts", "awards", "honours")),
)
THEME_OF = {topic: theme for theme in THEMES for topic in theme.topics}
_RANKS = {topic: rank for rank, topic in enumerate(THEME_OF)}


def topics_in(name: str) -> list[str]:
    """Return the topics that a paragraph's name lists, or [] for any other paragraph."""
    topics = name.removeprefix(_FOLDED).split(_SEPARATOR)
    return topics if all(topic in THEME_OF for topic in topics) else []


def section_of(name: str) -> str:
    """Return the default section of a paragraph of topics, or OTHER for any other name."""
    topics = topics_in(name)
    return THEME_OF[topics[0]].section if topics and not name.startswith(_FOLDED) else OTHER


def group_topics(
    figures: Mapping[str, int], changed: Collection[str], kept_sections: Collection[str] = ()
) -> dict[str, list[str]]:
    """Return each paragraph's topics by its name, given each topic's number of ``figures``.

    The paragraphs that were edited, moved or excluded (``changed``) keep their topics. So
    {"homes": 2, "places": 1, "teams": 2} makes the one paragraph teams-homes-places, but after an
    edit to ``homes`` it makes teams-places and homes. ``kept_sections`` are never folded.
    """
    paragraphs: dict[str, list[str]] = {}
    free = {topic for topic, count in figures.items() if count}
    # If two changed paragraphs list the same topic, the one with the shorter name gets it.
    for name in sorted(filter(topics_in, changed), key=lambda name: (len(name), name)):
        paragraphs[name] = [topic for topic in topics_in(name) if topic in free]
        free -= {*paragraphs[name]}
    groups = _join_themes({topic: figures[topic] for topic in free})
    if folded := _groups_to_fold(groups, figures, {*kept_sections, *map(section_of, paragraphs)}):
        topics = [topic for group in folded for topic in group]
        paragraphs[_FOLDED + _SEPARATOR.join(topics)] = topics
    paragraphs |= {_SEPARATOR.join(group): group for group in groups if group not in folded}
    order = sorted(paragraphs, key=lambda name: _RANKS[topics_in(name)[0]])
    return {name: paragraphs[name] for name in order}


def _join_themes(figures: Mapping[str, int]) -> list[list[str]]:
    """Give each theme a paragraph, unless it or the one before it in its section is too short."""

    def is_short(topics: Iterable[str]) -> bool:
        return sum(figures[topic] for topic in topics) < _MIN_FIGURES

    groups: list[list[str]] = []
    for theme in THEMES:
        if not (topics := [topic for topic in theme.topics if topic in figures]):
            continue
        has_neighbour = groups and THEME_OF[groups[-1][0]].section == theme.section
        if has_neighbour and (is_short(topics) or is_short(groups[-1])):
            groups[-1] += topics
        else:
            groups.append(topics)
    return groups


def _groups_to_fold(
    groups: Sequence[list[str]], figures: Mapping[str, int], kept_sections: Collection[str]
) -> list[list[str]]:
    """Choose the short sections and the other work, unless that would still leave one alone."""
    folded = []
    for group in groups:
        section = THEME_OF[group[0]].section
        is_short = sum(figures[topic] for topic in group) < _MIN_SECTION_FIGURES
        can_fold = section in _FOLDED_SECTIONS and section not in kept_sections
        if section == OTHER or (is_short and can_fold):
            folded.append(group)
    return folded if len(folded) > 1 else []


def follow_order(names: Collection[str], order: Sequence[str]) -> list[str]:
    """Apply a stored order to today's paragraphs, whose topics may be grouped differently.

    An order with ``homes`` before ``teams`` puts homes-places before committee-teams.
    """
    holders = {topic: name for name in names for topic in topics_in(name)}
    current = []
    for name in order:
        if name in names:
            current.append(name)
        else:
            current += [holders[topic] for topic in topics_in(name) if topic in holders]
    return [*dict.fromkeys(current)]
