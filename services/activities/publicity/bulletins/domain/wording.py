"""The sentences of a bulletin in Chinese and English. Each leaves out what is not known.

An ``Occasion`` is one section's title, host, location and sorted ISO ``dates``; ``is_duty`` marks a
recurring duty (值班). The ``overall_`` methods are for a bulletin with several sections. Dates in
``year`` are written without it. An empty ``host`` is the office, which has been named already.

In a ``Turnout``, ``guests`` are the people reached, and 100 ``fen`` are one yuan. ``head_count`` is
set only if some attendances have no names. It then includes the named ones, and is stated instead
of the number of volunteers.
"""

import re
from collections.abc import Sequence
from typing import Protocol

from services.activities.publicity.bulletins.domain import titles
from services.activities.publicity.bulletins.domain.dates import has_gaps, word_dates, word_span
from services.activities.publicity.bulletins.domain.facts import Occasion, Turnout, Volunteers
from shared.language.english import agree
from shared.language.numerals import chinese_numeral

_NAMED_TITLES = 3
_MIN_FROM_ONE_VILLAGE = 3  # the village of fewer people would nearly name them
# "Women's federation", short or in full, at the end of a name such as 东湖村妇联.
_FEDERATION = re.compile("(?:妇联|妇女联合会)$")
# Goods with a unit in brackets: 大米（袋） and "rice (bags)", but not "rice (organic)".
_GOODS_WITH_UNIT = re.compile(r"(.+?) ?[(（]([份本册袋箱件套个张盒桶瓶斤条台包只双]|公斤)[)）]")
_ENGLISH_GOODS_WITH_UNIT = re.compile(r"(.+?) ?\((bag|bottle|box|pack|pair|set)(?:e?s)?\)")
# Matches "leaflets", but not "glass" or "cactus".
_ENGLISH_PLURAL = re.compile(r"[A-Za-z][A-Za-z -]*[^su ]s")
_CHINESE_COUNTS = {
    "activities": "开展{}项活动",
    "courses": "举办{}期培训",
    "duties": "安排{}项值班",
}


class Wording(Protocol):
    """The sentences of one language."""

    masthead: str
    recipients_label: str
    contributor_label: str
    besides: str

    def issuer(self, name: str) -> str: ...
    def number_line(self, number: int) -> str: ...
    def heading(self, position: int, occasion: Occasion) -> str: ...
    def headline(self, occasion: Occasion) -> str: ...
    def overall_headline(self, issuer: str, occasions: Sequence[Occasion], year: int) -> str: ...
    def opening(self, occasion: Occasion, year: int, note: str = ...) -> str: ...
    def duty(self, duties: Sequence[Occasion], turnout: Turnout, year: int) -> str: ...
    def overall_opening(self, issuer: str, occasions: Sequence[Occasion], year: int) -> str: ...
    def figures(
        self, turnout: Turnout, volunteers: Volunteers, host: str, title: str = ...
    ) -> str: ...


def _hours(minutes: int) -> str:
    """Format minutes as hours, rounded half up to a tenth. Zero gives an empty text.

    >>> [_hours(minutes) for minutes in (120, 93, 2)]
    ['2', '1.6', '']
    """
    tenths = (minutes + 3) // 6
    return f"{tenths / 10:.1f}".removesuffix(".0") if tenths else ""


def _yuan(fen: int) -> str:
    return f"{fen / 100:.2f}".rstrip("0").rstrip(".")


def _months(occasions: Sequence[Occasion]) -> list[str]:
    return sorted({period[:7] for occasion in occasions for period in occasion.dates})


def _by_kind(occasions: Sequence[Occasion]) -> dict[str, list[Occasion]]:
    """Separate activities, courses and duties, which are never added together."""
    groups = {
        "activities": [row for row in occasions if not (row.is_training or row.is_duty)],
        "courses": [row for row in occasions if row.is_training and not row.is_duty],
        "duties": [row for row in occasions if row.is_duty],
    }
    return {kind: group for kind, group in groups.items() if group}


def _named_village(turnout: Turnout, volunteers: Volunteers, host: str) -> str:
    """Return the village that all the volunteers come from, or "" if it is not to be named.

    It is left out if it is the host, or if the volunteers are so few that it would identify them.
    """
    if len(volunteers.villages) != 1 or len(turnout.volunteer_ids) < _MIN_FROM_ONE_VILLAGE:
        return ""
    return "" if volunteers.villages[0] == host else _FEDERATION.sub("", volunteers.villages[0])


class Chinese:
    masthead = "妇联工作简报"
    recipients_label = "报："
    contributor_label = "供稿："
    besides = "此外，"

    def issuer(self, name: str) -> str:
        return _FEDERATION.sub("妇女联合会", name)

    def number_line(self, number: int) -> str:
        return f"第{number}期"

    def heading(self, position: int, occasion: Occasion) -> str:
        return f"{chinese_numeral(position)}、{titles.tidy_title(occasion.title, occasion.host)}"

    def headline(self, occasion: Occasion) -> str:
        return titles.build_headline(occasion.title, occasion.host)

    def overall_headline(self, issuer: str, occasions: Sequence[Occasion], year: int) -> str:
        return f"{issuer}{word_span(_months(occasions), year, 'zh')}活动综述"

    def opening(self, occasion: Occasion, year: int, note: str = "") -> str:
        partners = "、".join(map(titles.widen_punctuation, occasion.co_hosts))
        hosts = occasion.host + (f"联合{partners}" if partners else "")
        predicate, location = titles.separate_location(
            titles.build_predicate(occasion.title, occasion.host),
            titles.widen_punctuation(occasion.location).removeprefix("在").rstrip("。"),
        )
        where = f"在{location}" if location else ""
        days = len(occasion.dates)
        extent = ""
        if occasion.lessons > 1:
            extent = f"共{occasion.lessons}次课"
        elif days > 2 and (occasion.is_duty or has_gaps(occasion)):
            extent = f"共{days}天"
        dates = word_dates(occasion, year, "zh")
        return self._sentence([dates, f"{hosts}{where}{predicate}", extent, note.rstrip("，,、：")])

    def duty(self, duties: Sequence[Occasion], turnout: Turnout, year: int) -> str:
        title = titles.widen_punctuation(duties[0].title)
        days = sum(len(duty.dates) for duty in duties)
        held = f"{word_span(_months(duties), year, 'zh')}安排{title}{days}天"
        people = self._volunteers(turnout, Volunteers(), "")
        return self._sentence([held, people and f"{people}参加", self._served(turnout)])

    def overall_opening(self, issuer: str, occasions: Sequence[Occasion], year: int) -> str:
        hosts = {occasion.host for occasion in occasions}
        subject = f"{issuer}及所属组织" if issuer in hosts else f"{issuer}所属组织"
        if len(hosts) == 1:
            subject = occasions[0].host
        held = "，并".join(self._held(kind, group) for kind, group in _by_kind(occasions).items())
        return self._sentence([word_span(_months(occasions), year, "zh"), subject + held])

    def _held(self, kind: str, occasions: Sequence[Occasion]) -> str:
        predicates = [titles.build_predicate(row.title, row.host) for row in occasions]
        if len(predicates) == 1:
            return str(predicates[0])
        names = [*dict.fromkeys(predicate.name for predicate in predicates)]
        # Chinese puts no 、 between quoted titles. 等 means "and others", and 共 "in all".
        named = names[:_NAMED_TITLES]
        examples = ("" if all(map(titles.is_quoted, named)) else "、").join(named)
        link = "等" if len(names) > _NAMED_TITLES else "共"
        return _CHINESE_COUNTS[kind].format(f"{examples}{link}{len(occasions)}")

    def figures(self, turnout: Turnout, volunteers: Volunteers, host: str, title: str = "") -> str:
        attendees = []
        if turnout.learners:
            attendees.append(f"{turnout.learners}{'名学员' if turnout.learner_ids else '人次'}参训")
        reached = f"服务群众{turnout.guests}人次" if turnout.guests else ""
        if reached and titles.is_gathering(title):
            attendees.append(f"{turnout.guests}人次参加")
            reached = ""
        people = self._volunteers(turnout, volunteers, host)
        # Volunteers "take part" in their own work, but "serve" at an event that others attend.
        verb = "提供服务" if attendees and title else "参加"
        given = [self._goods(name, count) for name, count in turnout.goods.items()]
        if turnout.fen:
            given.append(f"资金{_yuan(turnout.fen)}元")
        results = [self._served(turnout), reached, f"发放{'、'.join(given)}" if given else ""]
        sentence = self._sentence([*attendees, people and people + verb, *results])
        if attendees and title:  # 举办家政培训班，46人次参训
            return f"，{sentence}"
        if sentence and not (attendees or people):  # without a subject, it continues the opening
            return f"，{sentence}" if title else f"，共{sentence}"
        return sentence

    def _served(self, turnout: Turnout) -> str:
        hours = _hours(turnout.minutes)
        return hours and f"{'累计' if len(turnout.volunteer_ids) > 1 else ''}服务{hours}小时"

    def _volunteers(self, turnout: Turnout, volunteers: Volunteers, host: str) -> str:
        if turnout.head_count:
            return f"志愿者{turnout.head_count}人次"
        if not turnout.volunteer_ids:
            return ""
        origin = _named_village(turnout, volunteers, host)
        if len(volunteers.villages) > 1:
            # Say "3 villages" (村), "3 urban communities" (社区), or 村（社区） for a mixture.
            kinds = {"社区" if "社区" in name else "村" for name in volunteers.villages}
            origin = (
                f"{len(volunteers.villages)}个{'村（社区）' if len(kinds) > 1 else kinds.pop()}"
            )
        people = f"{len(turnout.volunteer_ids)}名{'巾帼' if volunteers.are_women else ''}志愿者"
        return f"来自{origin}的{people}" if origin else people

    def _goods(self, name: str, count: int) -> str:
        """Use the unit that the name gives, as in 大米（袋）, or else the neutral 份."""
        if match := _GOODS_WITH_UNIT.fullmatch(name):
            return f"{match[1]}{count}{match[2]}"
        return f"{titles.widen_punctuation(name)}{count}份"

    def _sentence(self, clauses: Sequence[str]) -> str:
        text = "，".join(filter(None, clauses))
        return text and f"{text}。"


def _and(items: Sequence[str]) -> str:
    """Join items as an English list.

    >>> _and(["rice", "oil", "tea"])
    'rice, oil and tea'
    """
    return " and ".join(filter(None, (", ".join(items[:-1]), *items[-1:])))


def _count(number: int, noun: str) -> str:
    """Write a number with its noun, given as "hour[s]" or as "[person|people]"."""
    return f"{number:,} {agree(noun, number)}"


class English:
    masthead = "Women's Federation Bulletin"
    recipients_label = "To: "
    contributor_label = "From: "
    besides = ""

    def issuer(self, name: str) -> str:
        return name

    def number_line(self, number: int) -> str:
        return f"No. {number}"

    def heading(self, position: int, occasion: Occasion) -> str:
        return f"{position}. {occasion.title}"

    def headline(self, occasion: Occasion) -> str:
        return f"{occasion.host} holds {self._title(occasion)}"

    def overall_headline(self, issuer: str, occasions: Sequence[Occasion], year: int) -> str:
        span = word_span(_months(occasions), year, "en")
        return f"{issuer}: activities {span[:1].lower()}{span[1:]}".strip()

    def opening(self, occasion: Occasion, year: int, note: str = "") -> str:
        days = len(occasion.dates)
        verb = "staffed" if occasion.is_duty else "held"
        location = occasion.location.rstrip(".")
        details = ""
        if location.casefold().removeprefix("the ") not in occasion.title.casefold():
            details += f" at {location}"
        if occasion.lessons > 1:
            details += f" in {occasion.lessons} lessons"
        elif days > 2 and (occasion.is_duty or has_gaps(occasion)):
            details += f" on {days} days"
        partners = f", together with {_and(occasion.co_hosts)}" if occasion.co_hosts else ""
        title = self._title(occasion)
        held = f"{occasion.host} {verb} {title}" if occasion.host else f"{title} was {verb}"
        remark = f": {note}" if note else ""
        return self._dated(word_dates(occasion, year, "en"), held + details + partners + remark)

    def duty(self, duties: Sequence[Occasion], turnout: Turnout, year: int) -> str:
        days = _count(sum(len(duty.dates) for duty in duties), "day[s]")
        people = len(turnout.volunteer_ids)
        who = _count(people, "volunteer[s]") if people else "volunteers"
        sentence = f"{who} staffed {self._title(duties[0])} on {days}{self._served(turnout)}"
        return self._dated(word_span(_months(duties), year, "en"), sentence)

    def overall_opening(self, issuer: str, occasions: Sequence[Occasion], year: int) -> str:
        hosts = {occasion.host for occasion in occasions}
        subject = f"{issuer} and its branches" if issuer in hosts else f"{issuer}'s branches"
        if len(hosts) == 1:
            subject = occasions[0].host
        held = ", as well as ".join(
            self._held(kind, group) for kind, group in _by_kind(occasions).items()
        )
        return self._dated(word_span(_months(occasions), year, "en"), f"{subject} held {held}")

    def _held(self, kind: str, occasions: Sequence[Occasion]) -> str:
        names = [*dict.fromkeys(map(self._title, occasions))]
        count = f"{len(occasions)} {kind}"
        if len(names) > _NAMED_TITLES:
            return f"{count}, including {_and(names[:_NAMED_TITLES])}"
        if len(names) < len(occasions):  # some have the same title
            return f"{_and(names)}, {count} in all"
        return f"{count}: {_and(names)}" if len(names) > 1 else names[0]

    def figures(self, turnout: Turnout, volunteers: Volunteers, host: str, title: str = "") -> str:
        sentences = []
        if turnout.learners:
            sentences.append(f"Lessons were attended by {_count(turnout.learners, 'learner[s]')}.")
        if people := self._volunteers(turnout, volunteers, host):
            sentences.append(f"In all, {people}{self._served(turnout)}.")
        given = [self._goods(name, count) for name, count in turnout.goods.items()]
        if turnout.fen:
            given.append(f"{_yuan(turnout.fen)} yuan")
        results = [f"reached {_count(turnout.guests, '[person|people]')}"] if turnout.guests else []
        if given:
            results.append(f"handed out {_and(given)}")
        if results:
            sentences.append(f"The team {' and '.join(results)}.")
        # Each starts with a space, because the caller appends the result directly to the opening.
        return "".join(f" {sentence}" for sentence in sentences)

    def _served(self, turnout: Turnout) -> str:
        hours = _hours(turnout.minutes)
        return hours and f" and served {hours} {agree('hour[s]', float(hours))}"

    def _volunteers(self, turnout: Turnout, volunteers: Volunteers, host: str) -> str:
        if turnout.head_count:
            return f"volunteers took part {_count(turnout.head_count, 'time[s]')}"
        if not turnout.volunteer_ids:
            return ""
        origin = _named_village(turnout, volunteers, host)
        if len(volunteers.villages) > 1:
            origin = f"{len(volunteers.villages)} villages"
        people = _count(len(turnout.volunteer_ids), "volunteer[s]")
        return f"{people} from {origin} took part" if origin else f"{people} took part"

    def _goods(self, name: str, count: int) -> str:
        """Write 756 leaflets, 5 bags of rice for "rice (bags)", or else 5 units of rice."""
        if match := _ENGLISH_GOODS_WITH_UNIT.fullmatch(name):
            unit = "[box|boxes]" if match[2] == "box" else f"{match[2]}[s]"
            return f"{_count(count, unit)} of {match[1]}"
        if count > 1 and _ENGLISH_PLURAL.fullmatch(name):
            return f"{count:,} {name}"
        return f"{_count(count, 'unit[s]')} of {name}"

    def _title(self, occasion: Occasion) -> str:
        return titles.quote(occasion.title)

    def _dated(self, dates: str, sentence: str) -> str:
        return f"{dates}, {sentence}." if dates else f"{sentence}."


def add_figures(opening: str, figures: str) -> str:
    """Append the figures to the opening, within its sentence if they start with a comma."""
    return (opening.removesuffix("。") if figures.startswith("，") else opening) + figures


def get_wording(language: str) -> Wording:
    return English() if language == "en" else Chinese()
