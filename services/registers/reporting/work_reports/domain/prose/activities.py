"""The sentences on a paragraph's activities and courses.

An activity with a summary has its own sentence, which the summary continues:
    2月，会同镇劳动保障所举办女性专场招聘会，260人次参加，12家企业提供岗位135个。
Several without one share the sentence that gives the totals:
    开展“三八”普法宣传、反家暴宣传2场，服务群众330人次，发放宣传资料300份。
An activity that a total includes follows it with 其中.

``key`` is the id of a plan item or project, which begins the names of its figures.
"""

import re
from calendar import month_name
from collections import defaultdict
from collections.abc import Sequence
from dataclasses import replace

from services.registers.reporting.work_reports.domain.duties import ReportDuty
from services.registers.reporting.work_reports.domain.material import Citation, Highlight
from services.registers.reporting.work_reports.domain.pieces import Text
from services.registers.reporting.work_reports.domain.prose.writer import (
    Writer,
    bare,
    prefix,
    quote,
)
from services.registers.reporting.work_reports.domain.sentences import Words
from shared.language.english import agree
from shared.parsing.activity_titles import is_attended, strip_suffix

_MAX_SENTENCES = 4
_MAX_TITLES = 4
_STAGED = re.compile("(?:会|赛|讲座|[讲课]堂|课|演出|汇演|[化术]节|展|沙龙|仪式)$")
_EVENT = re.compile(
    "(?:活动|行动|服务|培训|班|会议|宣[传讲]|宣传[日周月]|整治|义诊|慰问|走访|清[扫洁理]|巡[河查逻]"
    f"|排查|[筛普]查|咨询|辅导|评选|调研|教育)$|{_STAGED.pattern}"
)
_LEADING_VERB = re.compile("^(?:组织)?(?:开展|举办|举行|召开)(?=..)")
_SERIAL = re.compile(r"(?<=..)[(（](?:第[一二三四五六七八九十\d]+[期场次]|\w+(?:村|社区))[)）]$")
"""The words that distinguish an activity's sessions, like （第2场） or （杜黄村）."""
_PHRASE = re.compile("到|参加|邀请|组织|.{0,2}[为给向]")
"""The beginning of a title that has a verb or a preposition, like 为老人义诊."""
_PLACE = re.compile(r"\D{2,12}")
"""A place's name, as opposed to its postal address."""
_ATTENDED = ("{}人次参加", "had {} participant[s]")
_REACHED = ("服务群众{}人次", "reached {} [person|people]")
_VISITED = ("慰问{}人次", "visited {} [person|people]")


def describe_work(
    writer: Writer,
    key: str,
    highlights: Sequence[Highlight],
    *,
    verdict: str = "",
    stresses_volunteers: bool = False,
) -> Text:
    """Describe the activities, and then the courses. ``verdict`` says that targets were met."""
    text: Text = []
    # What belongs to the whole paragraph continues its sentence, or follows if there are two.
    parts: list[Text] = [_handouts(writer, key), [verdict]]
    closing = [part for part in parts if any(part)]
    has_both = writer.value(f"{key}.activities") and writer.value(f"{key}.courses")
    for is_course in (False, True):
        rows = [row for row in highlights if row.is_course is is_course]
        total = writer.value(f"{key}.courses" if is_course else f"{key}.activities")
        counts = (1 if is_course else writer.value(f"{row.id}.sessions") for row in rows)
        is_complete = sum(counts) == total
        extras = closing if total and not has_both else []
        told = [row for row in rows if row.excerpt][:_MAX_SENTENCES]
        plain = [row for row in rows if row not in told]
        is_long = plain[1:] or rows[_MAX_SENTENCES:] or (extras and rows[1:])
        if total and (not is_complete or is_long):
            if is_complete and len(plain) == 1 and len(told) < _MAX_SENTENCES:
                told.append(plain.pop())
            totals = _totals(writer, key, plain, rows, is_course, is_complete)
            text += writer.did(*totals, *extras)
            text += _among_them(writer, _events(writer, told, [], stresses_volunteers))
        else:
            told += plain[: _MAX_SENTENCES - len(told)]
            text += _events(writer, told, extras, stresses_volunteers)
    return text + writer.did(*closing) if has_both else text


def describe_unplanned(
    writer: Writer, highlights: Sequence[Highlight], further: Sequence[Highlight]
) -> Text:
    """Describe work that has no totals of its own. What gets no sentence is counted at the end."""
    text: Text = []
    for is_course in (False, True):
        by_title = defaultdict(list)
        for row in (*highlights, *further):
            if row.is_course is is_course:
                by_title[_title(row)].append(row)
        named = [rows for rows in by_title.values() if rows[0] in highlights]
        told = sorted(named, key=lambda rows: not rows[0].excerpt)[:_MAX_SENTENCES]
        text += _events(writer, [rows[0] for rows in told if len(rows) == 1], [], False)
        for rows in told:
            if len(rows) > 1:
                quoted = [row for row in rows if row.excerpt and row in highlights][:1]
                text += _repeats(writer, rows)
                text += _among_them(writer, _events(writer, quoted, [], False))
        if rest := [row for rows in by_title.values() if rows not in told for row in rows]:
            text += _remainder(writer, rest, is_first=not text)
    return text


def _repeats(writer: Writer, rows: Sequence[Highlight]) -> Text:
    """Count the activities of one title: 3月至10月开展河道清洁4场。"""
    first = rows[0]
    count = _count(writer, rows)
    span = replace(
        first,
        first_month=min(row.first_month for row in rows) if count else 0,
        last_month=max(row.last_month for row in rows),
    )
    when = months_of(writer, span)
    hosts = {row.host for row in rows}
    host = first.host if len(hosts) == 1 and count else ""
    if writer.is_english:
        times = f"{count} times" if count else "several times"
        return writer.sentence([f"{when}, {host or 'we'} held {quote(first.title)} {times}"])
    title = _title(first) + ("" if _EVENT.search(strip_suffix(_title(first))) else "活动")
    amount = f"{count or '多'}{'期' if first.is_course else '场'}"
    return writer.sentence([when, host and f"，{host}", _verb(first), title, amount])


def _remainder(writer: Writer, rows: Sequence[Highlight], *, is_first: bool) -> Text:
    """Count what got no sentence: 还开展义诊、宣讲等活动3场。"""
    titles = _titles(writer, rows)
    count = _count(writer, rows)
    is_course = rows[0].is_course
    if writer.is_english:
        noun = agree("course[s]" if is_course else "[activity|activities]", count or 2)
        amount = " ".join(filter(None, (str(count or ""), "" if is_first else "further", noun)))
        return writer.did([f"held {amount} (including ", *titles, ")"])
    verb, noun, unit = ("举办", "培训", "期") if is_course else ("开展", "活动", "场")
    if count and len({*map(_title, rows)}) == 1:
        noun = "" if _EVENT.search(strip_suffix(_title(rows[0]))) else noun
    else:
        noun = f"等{noun}"
    amount = f"{count}{unit}" if count else ""
    return writer.did(["" if is_first else "还", verb, *titles, noun, amount])


def _count(writer: Writer, rows: Sequence[Highlight]) -> int:
    """Count sessions or courses, or return 0 if there may be more than were read."""
    if not writer.material.has_all_activities:
        return 0
    return sum(1 if row.is_course else row.sessions for row in rows)


def _among_them(writer: Writer, text: Text) -> Text:
    """Mark sentences as part of the total before them."""
    if writer.is_english and text and isinstance(opening := text[0], str):
        text = [opening[0].lower() + opening[1:], *text[1:]]
    return prefix(writer.t("其中，", "Among them, "), text)


def cite_activities(highlights: Sequence[Highlight]) -> list[Citation]:
    return [Citation(kind="activity", id=row.id, title=row.title) for row in highlights]


def _totals(
    writer: Writer,
    key: str,
    named: Sequence[Highlight],
    rows: Sequence[Highlight],
    is_course: bool,
    is_complete: bool,
) -> list[Text]:
    """Count the activities or courses, with the titles of those that get no sentence."""
    titles = _titles(writer, named)
    if is_course:
        count = writer.figure(f"{key}.courses", "{}期", "{} course[s]")
        people = writer.clause(f"{key}.learners", "参训{}人次", "trained {} learner[s]")
        verb = writer.t("举办", "ran ")
    else:
        zh = "{}次" if rows and all(_verb(row) == "召开" for row in rows) else "{}场"
        count = writer.figure(f"{key}.activities", zh, "{} [activity|activities]")
        took_part = any(row.is_meeting for row in rows) or (rows and all(map(_is_attended, rows)))
        words = _ATTENDED if took_part else _REACHED
        people = writer.clause(f"{key}.reached", *words)
        if is_complete and all(row.is_support_visit for row in rows):
            people = _visited(writer, f"{key}.reached")
        verb = writer.t(min(verbs) if len(verbs := {*map(_verb, rows)}) == 1 else "开展", "held ")
    if writer.is_english:
        return [[verb, *count, *([" (including ", *titles, ")"] if titles else [])], people]
    noun = "培训" if is_course else "活动"
    if not titles:
        return [[verb, "会议" if verb == "召开" else noun, *count], people]
    # In 宣讲、义诊6场, the total would read as the count of the last title.
    # It follows directly only one title, or two of a kind: 普法宣传、反家暴宣传2场.
    different = {*map(_title, rows)}
    total = writer.value(f"{key}.courses" if is_course else f"{key}.activities")
    is_pair = len(named) == total == 2 and len({title[-2:] for title in different}) == 1
    is_direct = is_complete and (len(different) == 1 or is_pair) and _EVENT.search(str(titles[-1]))
    has_others = not is_complete or len(different) > 1
    ending = f"等{noun}" if has_others else noun
    return [[verb, *titles, "" if is_direct else ending, *count], people]


def _handouts(writer: Writer, key: str) -> Text:
    """State the goods and the money that a paragraph's activities handed out."""
    visits = [row.is_support_visit for row in writer.material.highlights.get(key, ())]
    is_total = any(visits) and writer.value(f"{key}.given") == writer.value("consoled.money")
    # Under another name than the total's, the money of support visits would read as a second sum.
    money = "发放慰问金" if visits and all(visits) else "发放款物"
    amounts = (
        writer.clause(
            name,
            clause.zh.replace("发放款物", money).removeprefix("发放"),
            clause.en_object or clause.en,
        )
        for name, clause in writer.clauses.items()
        if name.startswith(f"{key}.") and clause.zh.startswith("发放")
        if not (is_total and name == f"{key}.given")
    )
    return prefix(writer.t("发放", "distributed "), writer.series(amounts))


def _events(
    writer: Writer, rows: Sequence[Highlight], extras: Sequence[Text], stresses_volunteers: bool
) -> Text:
    """Give each activity a sentence, by date. One without a summary leads on to the next."""
    text: Text = []
    ordered = sorted(rows, key=lambda row: row.first_month)
    previous = ""
    for row in ordered:
        if writer.is_english:
            text += _english_event(writer, row, extras)
            continue
        when = months_of(writer, row)
        is_same_month = when == previous and 0 < row.first_month == row.last_month
        previous = when
        date = "同月" if is_same_month else when
        text += _chinese_event(writer, row, date, extras, stresses_volunteers)
        if not row.excerpt and row is not ordered[-1]:
            text[-1] = "；"
    return text


def _chinese_event(
    writer: Writer, row: Highlight, when: str, extras: Sequence[Text], stresses_volunteers: bool
) -> Text:
    people = _people(writer, row)
    summary = row.excerpt
    if row.title in summary:  # the summary is a sentence about the activity already
        own = bare(summary) if "月" in summary else f"{when}，{bare(summary)}"
        return writer.sentence([own.rstrip("！!")], people, *extras)
    volunteers: Text = []
    if stresses_volunteers or not writer.value(f"{row.id}.guests"):
        volunteers = (
            [] if row.is_course else writer.clause(f"{row.id}.volunteers", "{}名志愿者", "")
        )
    is_service = _verb(row) == "开展"
    has_place = is_service and _PLACE.fullmatch(row.location) and row.location not in row.title
    title = _title(row) + ("" if _EVENT.search(strip_suffix(_title(row))) else "活动")
    hosts = row.host + ("会同" + "、".join(row.co_hosts) if row.co_hosts else "")
    if volunteers and is_service and not hosts:
        action = f"到{row.location}开展" if has_place and people else "参加"
        event = [f"{when}，", *volunteers, action, title]
        volunteers = []
    else:
        before = hosts + (f"在{row.location}" if has_place else "")
        event = [when, "，" if before else "", before, _verb(row), title]
    if not row.is_course and writer.value(f"{row.id}.sessions") > 1:
        event += writer.figure(f"{row.id}.sessions", "，共{}场", "")
    if re.fullmatch("[为给向][^。！？]+。?", summary):  # it says what was done, so figures follow
        event.append(f"，{bare(summary)}")
        summary = ""
    text = writer.sentence(event, volunteers and [*volunteers, "参加"], people, *extras)
    if summary and not re.match(r"\d+[年月]|本次|此次", summary):
        text[-1] = "，"
    return [*text, writer.own_words(summary)] if summary else text


def _english_event(writer: Writer, row: Highlight, extras: Sequence[Text]) -> Text:
    event: Text = [f"held {quote(row.title)}", f" at {row.location}" if row.location else ""]
    event += prefix(" together with ", writer.names(row.co_hosts))
    if not row.is_course and writer.value(f"{row.id}.sessions") > 1:
        event += writer.figure(f"{row.id}.sessions", "", " in {} sessions")
    people = _people(writer, row)
    volunteers = writer.clause(f"{row.id}.volunteers", "", "involved {} volunteer[s]")
    actions = writer.series([event, people or volunteers, *extras])
    subject = f"{months_of(writer, row)}, {row.host or 'we'} "
    return [*writer.sentence([subject, *actions]), writer.own_words(row.excerpt)]


def _people(writer: Writer, row: Highlight) -> Text:
    """State the learners or the people reached, unless the summary has their number."""
    name = f"{row.id}.guests"
    words: Words = _ATTENDED if _is_attended(row) else _REACHED
    if row.is_course:
        name = f"{row.id}.learners"
        words = ("{}人次参训", "trained {} learner[s]")
    is_told = re.search(rf"(?<![\d.]){writer.value(name):g}[余多]?[名位人]", row.excerpt)
    if is_told:
        return []
    return _visited(writer, name) if row.is_support_visit else writer.clause(name, *words)


def _visited(writer: Writer, name: str) -> Text:
    """State the people visited, unless they are the year's whole total, which has a sentence."""
    is_total = writer.value(name) == writer.value("consoled.consoled")
    return [] if is_total else writer.clause(name, *_VISITED)


def _is_attended(row: Highlight) -> bool:
    return is_attended(row.title, row.nature)


def _verb(row: Highlight) -> str:
    title = strip_suffix(row.title)
    if row.is_meeting and title.endswith(("会", "会议")):
        return "召开"
    return "举办" if row.is_course or _STAGED.search(title) else "开展"


def _title(row: Highlight) -> str:
    """Return a title that can follow a verb. One that names no kind of event is quoted."""
    title = _SERIAL.sub("", _LEADING_VERB.sub("", bare(row.title)))
    is_noun = _EVENT.search(strip_suffix(title)) and not _PHRASE.match(title)
    return title if is_noun or "“" in title else quote(title)


def _titles(writer: Writer, rows: Sequence[Highlight]) -> Text:
    """List the first few titles, in the order of their months."""
    months: dict[str, int] = {}
    for row in rows:
        months.setdefault(quote(row.title) if writer.is_english else _title(row), row.first_month)
    return writer.names(sorted([*months][:_MAX_TITLES], key=months.__getitem__))


def months_of(writer: Writer, row: Highlight | ReportDuty) -> str:
    """Word when an activity took place. Its months are 0 if only the year is known."""
    first = row.first_month
    last = row.last_month
    if not first:
        return writer.t("年内", "during the year")
    if first == last:
        return writer.t(f"{first}月", f"in {month_name[first]}")
    return writer.t(f"{first}月至{last}月", f"from {month_name[first]} to {month_name[last]}")
