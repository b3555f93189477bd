"""The sentences on the awards that were made, and on the honours that volunteers received.

表彰县级巾帼文明岗2个（便民服务中心、镇卫生院）。评选表彰县级“三八红旗手”2人。
一年来，1名志愿者被平川县妇联评为“最美巾帼志愿者”。

Workplaces and groups are named. People and families are only counted, because a submitted report
cannot change when somebody's name has to be withheld or erased.
"""

from collections.abc import Iterator, Sequence

from services.registers.reporting.work_reports.domain.indicators import NO_MARKUP
from services.registers.reporting.work_reports.domain.material import LEVELS, Citation, Honour
from services.registers.reporting.work_reports.domain.pieces import Text
from services.registers.reporting.work_reports.domain.prose.statements import Item, Statement
from services.registers.reporting.work_reports.domain.prose.writer import Writer, quote
from shared.language.english import agree

_MAX_TITLES = 8
_MAX_NAMES = 3
_WINNERS = {
    "person": ("awards.people", "先进个人", "人", "{} individual[s]", ()),
    "family": (
        "awards.families",
        "先进家庭",
        "户",
        "{} [family|families]",
        ("家庭评选", "最美家庭"),
    ),
    "group": ("awards.groups", "先进集体", "个", "{} group[s]", ()),
}
"""The figure, the Chinese noun and unit, the English and the keywords of each type of winner."""
_KEYWORDS = ("表彰", "选树", "典型")


def award_statements(writer: Writer) -> Iterator[Statement]:
    awards = writer.material.awards
    posts = []
    for level in ("county", "city", "province", "nation"):
        won = [row for row in awards if (row.winner_type, row.level) == ("workplace", level)]
        names = _winners(writer, won, writer.value(f"posts.{level}"))
        zh = f"{LEVELS[level][0]}巾帼文明岗{{}}个{names}"
        en = f"{{}} model workplace[s] at {LEVELS[level][1]} level{names}"
        posts.append(Item(f"posts.{level}", zh, en, ("表彰", "recognised ")))
    yield Statement(posts, ("文明岗", "巾帼建功", *_KEYWORDS), follows_activities=True)
    for winner_type, (figure, noun, unit, en, keywords) in _WINNERS.items():
        won = [row for row in awards if row.winner_type == winner_type]
        names = _winners(writer, won, writer.value(figure))
        titles = writer.names(_title(writer, row) for row in won[:_MAX_TITLES])
        listed = "".join(map(str, titles)).translate(NO_MARKUP)
        zh = (
            f"{listed}{{}}{unit}"
            if len(won) == 1
            else f"{listed and listed + '等'}{noun}{{}}{unit}"
        )
        awarded = listed and f" as {listed}"
        item = Item(figure, f"评选表彰{zh}{names}", f"honoured {en}{awarded}{names}")
        words = (*(row.title for row in won), *keywords, *_KEYWORDS)
        yield Statement([item], words, follows_activities=True)


def honours_received(writer: Writer) -> tuple[Text, list[Citation]]:
    """Say who awarded which titles to volunteers, apart from the office's own awards."""
    honours = writer.material.honours[:_MAX_TITLES]
    clauses: list[Text] = []
    office = writer.material.organisation
    # The office's own honours come first, since they have no subject.
    for row in sorted(honours, key=lambda row: row.awarded_by != office):
        is_own = row.awarded_by == office and not writer.is_english
        words = ("{}名" if is_own else "{}名志愿者", "{} volunteer[s] received ")
        count: Text = [writer.t(words[0], agree(words[1], row.winners)).format(row.winners)]
        if row.winners == writer.value("honours.honours"):
            count = writer.figure("honours.honours", *words)
        title = writer.t("获评", "") + _title(writer, row)
        if body := row.awarded_by:
            title = writer.t(f"被{body}评为{quote(row.title)}", f"{quote(row.title)} from {body}")
        clauses.append([f"表彰{quote(row.title)}", *count] if is_own else [*count, title])
    records = [Citation(kind="honour", id=row.id, title=row.title) for row in honours]
    return writer.series(clauses, "，"), records


def _winners(writer: Writer, awards: Sequence[Honour], total: float) -> str:
    """Name a few winners in brackets, if the report may name any."""
    names = [name for award in awards for name in award.names][:_MAX_NAMES]
    listed = "".join(map(str, writer.names(names))).translate(NO_MARKUP)
    if len(names) < total:
        return listed and writer.t(f"（{listed}等）", f" (including {listed})")
    return listed and writer.t(f"（{listed}）", f" ({listed})")


def _title(writer: Writer, honour: Honour) -> str:
    """Quote a title with its level, if it has one: 省级“三八红旗手”."""
    title = quote(honour.title)
    if honour.level not in LEVELS:
        return title
    zh, en = LEVELS[honour.level]
    return writer.t(zh + title, f"{title} ({en} level)")
