"""The sentences that name the awards that were made and the honours that volunteers received.

其中，便民服务中心获评县级“巾帼文明岗”，2人获评市级“三八红旗手”。
志愿者获得荣誉3人次，包括区妇联授予的“优秀志愿者”2人次、“助老之星”1人次。

Workplaces and groups are named. People and families are only counted, because a submitted report
cannot change when somebody's name has to be withheld or erased.
"""

from collections import defaultdict
from collections.abc import Collection, Sequence

from services.registers.work_reports.domain.material import LEVELS, Citation, Honour
from services.registers.work_reports.domain.pieces import Text
from services.registers.work_reports.domain.prose.writer import Writer, join, prefix, quote
from shared.language.english import agree

_MAX_TITLES = 12
_MAX_WINNERS = 3
_WINNERS = {
    "person": ("{}人", "{} [person|people]"),
    "family": ("{}户家庭", "{} [family|families]"),
    "group": ("{}个集体", "{} group[s]"),
    "workplace": ("{}个集体", "{} workplace[s]"),
}
_MODEL_WORKPLACE = "巾帼文明岗"
_TIMES = {1: "once", 2: "twice"}


def awards_made(writer: Writer, topics: Collection[str], total: float) -> Text:
    """Say who won the titles among the ``total`` awards that the previous sentence counts."""
    awards = [award for topic in topics for award in writer.material.awards.get(topic, ())]
    # That sentence has named this title already, so only its winners would be news.
    awards = [award for award in awards if award.names or award.title != _MODEL_WORKPLACE]
    if [(award.title, award.winners) for award in awards] == [(_MODEL_WORKPLACE, total)]:
        winners = _winners(writer, awards[0])
        return writer.sentence([writer.t("获得该称号的是", "The title went to "), *winners])
    clauses: list[Text] = []
    for award in awards[:_MAX_TITLES]:
        winners = _winners(writer, award)
        title = _title(writer, award)
        if writer.is_english:
            clauses.append([title, " went to ", *winners])
        else:
            clauses.append([*winners, "获评", title])
    return writer.sentence(prefix(writer.t("其中，", "The title "), writer.series(clauses, "，")))


def _winners(writer: Writer, award: Honour) -> Text:
    """Name up to three winners, and count them unless all are named."""
    zh, en = _WINNERS[award.winner_type]
    count = writer.t(zh, agree(en, award.winners)).format(award.winners)
    names = writer.names(award.names[:_MAX_WINNERS])
    if not names:
        return [count]
    if min(len(award.names), _MAX_WINNERS) == award.winners:
        return names
    return [count, " (including ", *names, ")"] if writer.is_english else [*names, "等", count]


def honours_received(writer: Writer, *, is_first: bool) -> tuple[Text, list[Citation]]:
    """Count the volunteers' honours, and list their titles by awarding body."""
    honours = writer.material.honours[:_MAX_TITLES]
    records = [Citation(kind="honour", id=row.id, title=row.title) for row in honours]
    opening = writer.t("同时，", "In addition, ")
    if is_first:
        opening = writer.during_period
    total = [
        opening,
        *writer.figure(
            "honours.honours", "志愿者获得荣誉{}人次", "volunteers received {} honour[s]"
        ),
    ]
    by_body: dict[str, list[Honour]] = defaultdict(list)
    for honour in honours:
        by_body[honour.awarded_by].append(honour)
    is_only_title = len(honours) == 1 and honours[0].winners == writer.value("honours.honours")
    lists = [
        _titles_from(writer, body, own, is_counted=not is_only_title)
        for body, own in by_body.items()
    ]
    if writer.is_english:
        return writer.sentence(total) + writer.sentence(join(lists, "; ")), records
    titles = prefix("为" if is_only_title else "包括", join(lists, "，"))
    return writer.sentence(total, titles), records


def _titles_from(writer: Writer, body: str, honours: Sequence[Honour], *, is_counted: bool) -> Text:
    titles: list[Text] = []
    for honour in honours:
        times = _TIMES.get(honour.winners, f"{honour.winners:,} times")
        count = writer.t(f"{honour.winners}人次", f" {times}") if is_counted else ""
        titles.append([_title(writer, honour) + count])
    giver = writer.t(f"{body}授予的", f"{body} awarded ") if body else writer.t("", "They won ")
    return [giver, *writer.series(titles)]


def _title(writer: Writer, honour: Honour) -> str:
    """Quote a title with its level, if it has one: 省级“三八红旗手”."""
    title = quote(honour.title)
    if honour.level not in LEVELS:
        return title
    zh, en = LEVELS[honour.level]
    return writer.t(zh + title, f"{title} ({en} level)")
