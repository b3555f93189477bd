"""The sentences of a bulletin in Chinese and English. Each leaves out what is not known.

A bulletin is an office's report on activities, and the ``issuer`` is that office. An ``Occasion``
is one section's title, host, place and sorted ISO ``dates``; ``is_duty`` marks a recurring duty
(值班). The ``overall_`` methods are for a bulletin with several sections. Dates in ``year`` are
written without it.

In a ``Turnout``, ``guests`` are the people reached, and 100 ``fen`` are one yuan. ``head_count`` is
set only if some attendances have no names. It then includes the named ones, and is stated instead
of the number of volunteers.
"""

import re
from collections.abc import Sequence
from dataclasses import replace
from typing import Protocol

from services.activities.bulletins.domain import titles
from services.activities.bulletins.domain.dates import has_gaps, word_dates, word_span
from services.activities.bulletins.domain.facts import Occasion, Turnout, Volunteers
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


class Wording(Protocol):
    """The sentences of one language."""

    masthead: str
    recipients_label: str
    contributor_label: str

    def issuer(self, name: str) -> str: ...
    def number_line(self, number: int) -> str: ...
    def heading(self, position: int, occasion: Occasion) -> str: ...
    def headline(self, occasion: Occasion) -> str: ...
    def overall_headline(self, issuer: str, occasions: Sequence[Occasion], year: int) -> str: ...
    def opening(self, occasion: Occasion, year: int) -> str: ...
    def overall_opening(self, issuer: str, occasions: Sequence[Occasion], year: int) -> str: ...
    def figures(self, turnout: Turnout, volunteers: Volunteers, host: str) -> str: ...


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

    def opening(self, occasion: Occasion, year: int) -> str:
        partners = "、".join(map(titles.widen_punctuation, occasion.co_hosts))
        place = titles.widen_punctuation(occasion.place).removeprefix("在").rstrip("。")
        predicate = titles.build_predicate(occasion.title, occasion.host)
        days = len(occasion.dates)
        extent = ""
        if occasion.lessons > 1:
            extent = f"共{occasion.lessons}次课"
        elif days > 2 and (occasion.is_duty or has_gaps(occasion)):
            extent = f"共{days}天"
        sentence = occasion.host + (f"联合{partners}" if partners else "")
        if place and place not in predicate:
            sentence += f"在{place}"
        return self._sentence([word_dates(occasion, year, "zh"), sentence + predicate, extent])

    def overall_opening(self, issuer: str, occasions: Sequence[Occasion], year: int) -> str:
        hosts = {occasion.host for occasion in occasions}
        subject = f"{issuer}及所属组织" if issuer in hosts else f"{issuer}所属组织"
        if len(hosts) == 1:
            subject = occasions[0].host
        names = dict.fromkeys(titles.tidy_title(row.title, row.host) for row in occasions)
        # Chinese puts no 、 between quoted titles. 等 means "and others", and 共 "in all".
        examples = "、".join(map(titles.quote, [*names][:_NAMED_TITLES])).replace("”、“", "”“")
        link = "等" if len(names) > _NAMED_TITLES else "共"
        predicate = f"开展了{examples}{link}{len(occasions)}项活动"
        return self._sentence([word_span(_months(occasions), year, "zh"), subject + predicate])

    def figures(self, turnout: Turnout, volunteers: Volunteers, host: str) -> str:
        people = [self._volunteers(turnout, volunteers, host)]
        if turnout.learner_ids:
            people.insert(0, f"{len(turnout.learner_ids)}名学员参加学习")
        hours = _hours(turnout.minutes)
        given = [self._goods(name, count) for name, count in turnout.goods.items()]
        if turnout.fen:
            given.append(f"资金{_yuan(turnout.fen)}元")
        results = [
            f"累计服务{hours}小时" if hours else "",
            f"服务群众{turnout.guests}人次" if turnout.guests else "",
            f"发放{'、'.join(given)}" if given else "",
        ]
        sentence = self._sentence([*people, *results])
        if sentence and not any(people):  # the results need a subject: "the activity, in all"
            return f"活动共{sentence}"
        return sentence

    def _volunteers(self, turnout: Turnout, volunteers: Volunteers, host: str) -> str:
        if turnout.head_count:
            return f"志愿者{turnout.head_count}人次参加"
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
        verb = "提供服务" if turnout.learner_ids else "参加"
        return f"来自{origin}的{people}{verb}" if origin else people + verb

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

    def opening(self, occasion: Occasion, year: int) -> str:
        days = len(occasion.dates)
        verb = "staffed" if occasion.is_duty else "held"
        sentence = f"{occasion.host} {verb} {self._title(occasion)}"
        if occasion.place:
            sentence += f" at {occasion.place.rstrip('.')}"
        if occasion.lessons > 1:
            sentence += f" in {occasion.lessons} lessons"
        elif days > 2 and (occasion.is_duty or has_gaps(occasion)):
            sentence += f" on {days} days"
        if occasion.co_hosts:
            sentence += f", together with {_and(occasion.co_hosts)}"
        return self._dated(word_dates(occasion, year, "en"), sentence)

    def overall_opening(self, issuer: str, occasions: Sequence[Occasion], year: int) -> str:
        hosts = {occasion.host for occasion in occasions}
        subject = f"{issuer} and its branches" if issuer in hosts else f"{issuer}'s branches"
        if len(hosts) == 1:
            subject = occasions[0].host
        names = [*dict.fromkeys(map(self._title, occasions))]
        count = f"{len(occasions)} activities"
        if len(names) > _NAMED_TITLES:
            sentence = f"{subject} held {count}, including {_and(names[:_NAMED_TITLES])}"
        elif len(names) < len(occasions):  # some have the same title
            sentence = f"{subject} held {_and(names)}, {count} in all"
        else:
            sentence = f"{subject} held {count}: {_and(names)}"
        return self._dated(word_span(_months(occasions), year, "en"), sentence)

    def figures(self, turnout: Turnout, volunteers: Volunteers, host: str) -> str:
        sentences = []
        if turnout.learner_ids:
            sentences.append(
                f"Lessons were attended by {_count(len(turnout.learner_ids), 'learner[s]')}."
            )
        if people := self._volunteers(turnout, volunteers, host):
            hours = _hours(turnout.minutes)
            served = f" and served {hours} {agree('hour[s]', float(hours))}" if hours else ""
            sentences.append(f"In all, {people}{served}.")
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
        return occasion.title if '"' in occasion.title else titles.quote(occasion.title)

    def _dated(self, dates: str, sentence: str) -> str:
        return f"{dates}, {sentence}." if dates else f"{sentence}."


def word_overall_figures(
    wording: Wording, turnout: Turnout, volunteers: Volunteers, issuer: str
) -> str:
    """Sum up several activities: the volunteers and their work first, then the learners."""
    work = replace(turnout, learner_ids=frozenset())
    lessons = Turnout(learner_ids=turnout.learner_ids)
    return "".join(wording.figures(part, volunteers, issuer) for part in (work, lessons))


def get_wording(language: str) -> Wording:
    return English() if language == "en" else Chinese()
