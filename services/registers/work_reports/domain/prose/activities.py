"""The sentences that describe a paragraph's largest activities.

3月，我会主办的“义诊”活动在礼堂举行，镇卫生院协办，服务群众300人次。
In March, 村妇联 held “义诊” at 礼堂 together with 镇卫生院, reaching 300 people.

``paragraph`` is the name of a plan item's, project's or category's paragraph. ``turn`` picks among
equivalent phrasings, so that neighbouring sentences differ. "guests" are the people reached.
"""

from calendar import month_name
from collections.abc import Iterator, Sequence

from services.registers.work_reports.domain.material import Citation, Highlight
from services.registers.work_reports.domain.pieces import Text
from services.registers.work_reports.domain.prose.writer import Writer, prefix, quote, rotate
from services.registers.work_reports.domain.sentences import Words

COUNTABLE = ("讲座", "报告会", "演出", "比赛")
"""Endings of titles that a number of sessions can count directly: 举办讲座3场."""
_EVENT_NOUNS = (
    *COUNTABLE,
    *("报告", "宣讲", "讲堂", "课堂", "班", "会", "会议", "仪式", "活动", "行动", "服务", "培训"),
)
"""Endings of titles that need no 活动 after them."""
_DESCRIBED = 3
"""The number of a paragraph's activities that get a sentence each; the others are only named."""
_MAX_TEAMS = 2
_EVENTS = (
    "{when}，{host}的{title}{where}举行",
    "{when}，{title}{where}举行，由{host}",
    "{host}的{title}于{when}{where}举行",
)
_ENGLISH_EVENTS = ("{When}, {host} held {title}{where}", "{host} held {title}{where} {when}")
_REACHED = ("服务群众{}人次", "{}人次受益", "惠及群众{}人次", "受益群众{}人次")
_TEAMS = ("{}的队员参与服务。", "{}的志愿者参与其中。", "活动中，来自{}的队员提供了志愿服务。")
_ALSO = ("此外，还有", "另有")


def sessions_wording(writer: Writer, paragraph: str, zh: str) -> Words:
    """Word a paragraph's number of sessions, without calling a duty's shifts activities."""
    shifts = writer.material.duty_shifts.get(paragraph, 0)
    if not shifts:
        return zh, "held {} session[s]"
    if shifts == writer.value(f"{paragraph}.sessions"):
        return "共安排值班{}班次", "staffed {} duty shift[s]"
    return "共开展活动和值班{}场次", "held {} sessions of activities and duties"


def examples(writer: Writer, paragraph: str, turn: int) -> tuple[Text, list[Citation]]:
    """Describe a paragraph's largest activities and name their teams. Cite both."""
    activities = writer.material.highlights[paragraph]
    described = sorted(activities[:_DESCRIBED], key=lambda activity: activity.first_month)
    text: Text = []
    for index, activity in enumerate(described):
        event = _event(writer, activity, described[:index], turn + index)
        text += writer.sentence(event, *_figures(writer, activity, paragraph, turn + index))
        text += _excerpt(writer, activity)
    if others := writer.titles(activity.title for activity in activities[_DESCRIBED:]):
        opening = writer.t(rotate(_ALSO, turn), "Other activities included ")
        text += [opening, *others, writer.t("等活动。", ". ")]
    teams = [*{team["id"]: team for activity in activities for team in activity.teams}.values()]
    text += _teams(writer, teams, turn)
    records = [Citation(kind="activity", id=row.id, title=row.title) for row in activities]
    return text, records + teams[:_MAX_TEAMS]


def _teams(writer: Writer, teams: Sequence[Citation], turn: int) -> Text:
    names = [*dict.fromkeys(team["title"] for team in teams[:_MAX_TEAMS])]
    if not names:
        return []
    has_more = len(teams) > _MAX_TEAMS
    if writer.is_english:
        listed = writer.names([*names, "other teams"] if has_more else names)
        return ["Members of ", *listed, " took part. "]
    return [rotate(_TEAMS, turn).format("、".join(names) + ("等团队" if has_more else ""))]


def _event(writer: Writer, activity: Highlight, earlier: Sequence[Highlight], turn: int) -> Text:
    """Say who held an activity, when, where and with whom."""
    co_hosts = writer.names(activity.co_hosts)
    if writer.is_english:
        return [_english_event(writer, activity, turn), *prefix(" together with ", co_hosts)]
    event = _chinese_event(writer, activity, earlier, turn)
    return [event, "，", *co_hosts, "协办"] if co_hosts else [event]


def _english_event(writer: Writer, activity: Highlight, turn: int) -> str:
    template = rotate(_ENGLISH_EVENTS, turn)
    if activity.is_course:  # it is dated by its last lesson
        template = "{When}, {host} held the last lesson of {title}{where}"
    when = _months(writer, activity)
    return template.format(
        when=when,
        When=when[0].upper() + when[1:],
        host=activity.host,
        title=quote(activity.title),
        where=f" at {activity.location}" if activity.location else "",
    )


def _chinese_event(
    writer: Writer, activity: Highlight, earlier: Sequence[Highlight], turn: int
) -> str:
    """Repeat neither the previous activity's month (同月, then 此外) nor its host.

    ``earlier`` holds the activities already described. Each rule below overrides the template of
    those before it. {host} includes the verb 主办, so "{host}了" reads 我会主办了.
    """
    template = rotate(_EVENTS, turn)
    when = _months(writer, activity)
    is_same_time = [_months(writer, other) == when for other in earlier]
    if earlier and activity.first_month and is_same_time[-1]:
        template = _EVENTS[0]
        when = "同月" if activity.first_month == activity.last_month else "同期"
        if is_same_time[-2:] == [True, True]:
            when = "此外"
    if not activity.location:  # 举行 needs a place before it
        template = "{when}，{host}了{title}"
    if earlier and earlier[-1].host == activity.host:
        template = "{when}，{title}{where}举行" if activity.location else "{when}，还举办了{title}"
    title = quote(activity.title)
    if activity.is_course:
        template = "{host}的{title}于{when}{where}结课"
    elif not activity.title.endswith(_EVENT_NOUNS):
        title += "活动"
    host = activity.host
    if host == writer.material.organisation and host.endswith(("妇联", "会")):
        host = "我会"
    where = f"在{activity.location}" if activity.location else ""
    return template.format(when=when, host=f"{host}主办", where=where, title=title)


def _figures(writer: Writer, activity: Highlight, paragraph: str, turn: int) -> Iterator[Text]:
    """Yield an activity's sessions and people, unless they are its paragraph's totals."""
    people = (rotate(_REACHED, turn), "reaching {} [person|people]")
    if activity.is_meeting:
        people = ("{}人次参加", "with {} participant[s]")
    for name, minimum, words in (
        ("sessions", 2, ("共{}场", "in {} sessions")),
        ("guests", 1, people),
    ):
        own = f"{activity.id}.{name}"
        total = writer.numbers.get(f"{paragraph}.{name}")
        if writer.value(own) >= minimum and not (total and total.value == writer.value(own)):
            yield writer.figure(own, *words)


def _excerpt(writer: Writer, activity: Highlight) -> Text:
    """Quote the organiser's summary, closing its last sentence if she did not."""
    if not (excerpt := activity.excerpt):
        return []
    is_closed = excerpt.rstrip('”’"）)').endswith((*"。！？.!?…",))
    return [excerpt + (writer.t("", " ") if is_closed else writer.t("。", ". "))]


def _months(writer: Writer, activity: Highlight) -> str:
    """Word when an activity took place. Its months are 0 if only the year is known."""
    first = activity.first_month
    last = activity.last_month
    if not first:
        return writer.t("年内", "during the year")
    if first == last:
        return writer.t(f"{first}月", f"in {month_name[first]}")
    return writer.t(f"{first}月至{last}月", f"from {month_name[first]} to {month_name[last]}")
