"""A plan item's paragraph: its totals, its completion rates and its largest activities.

开展助老行动。累计开展活动2场，受益384人次。活动场次完成年度目标的66.7%。3月，……
Under “助老行动”, the federation held 2 sessions and reached 384 people. The result was 66.7% of
the annual target for sessions held. In March, …

``turn`` is the item's index, which picks among equivalent phrasings. ``writer.clause`` is empty if
its figure is zero, whereas ``writer.figure`` always writes it.
"""

import re

from services.registers.plans.domain import Progress
from services.registers.plans.domain.rates import RATE_FIGURES
from services.registers.plans.domain.stated_targets import stated_targets
from services.registers.work_reports.domain.indicators import Wording, wording_of
from services.registers.work_reports.domain.material import PARTICIPANTS_LABEL, PlanItem
from services.registers.work_reports.domain.pieces import Text, figure_names
from services.registers.work_reports.domain.prose.activities import (
    COUNTABLE,
    examples,
    sessions_wording,
)
from services.registers.work_reports.domain.prose.writer import (
    DraftParagraph,
    Writer,
    bare,
    cite,
    prefix,
    quote,
    rotate,
)

_EVENT_NAME = re.compile(
    f"[一-鿿“”·]{{2,16}}(?:{'|'.join(COUNTABLE)}|活动|行动|宣[讲传教]|培训|服务|创建)"
)
_VERB = re.compile(
    ""
    ""
    "开展|[举开承协主]办|举行|召开|开设|组织|实施|启动|推[进动出广]|深[化入]|[做抓办搞]好|[加增做]强"
    ""
    ""
    "|强化|落实|完成|打造|策划|参[加与]|配合|协助|支持|继续|持续|坚持|扩大|丰富|拓展|提[升供高]|进行"
    "|^[办搞做抓送开请为在对向]"
)
_TRAINING = ("courses", "learners")
_SESSIONS = ("累计开展活动{}场", "共组织活动{}场", "举办相关活动{}场")
_WITH_CLASSES = ("（含群众培训班）", " (including public classes)")
_WITH_VOLUNTEERS = ("（含志愿者培训）", " (including those for volunteers)")


def plan_item_paragraph(writer: Writer, item: PlanItem, section: str, turn: int) -> DraftParagraph:
    """Write an item's paragraph, whose text is empty if there is nothing to report.

    An item without totals still gets its completion rate if an earlier paragraph has stated its
    indicator's value.
    """
    totals = _totals(writer, item, turn)
    described, records = examples(writer, item.id, turn)
    text: Text = []
    if totals or any(row.indicator and not row.is_percentage for row in item.targets):
        completion = _completion(writer, item, turn, follows_totals=bool(totals))
        text = [_lead(writer, item), *totals, *completion, *described]
    elif _is_completed_without_figures(writer, item):
        title = bare(item.title)
        text = [writer.t(f"{title}。该项工作已完成。", f"The item {quote(title)} was completed.")]
    return DraftParagraph(item.id, section, text, [cite(item), *records])


def note_stated(writer: Writer, item: PlanItem, final_text: Text) -> None:
    """Record the figures of an item's paragraph, so that later paragraphs do not repeat them.

    An item that holds all of the period's training has thereby stated the totals of training.
    """
    writer.stated.update(figure_names(final_text))
    training = {f"{item.id}.{name}" for name in _TRAINING if writer.value(f"courses.{name}")}
    if training <= writer.stated and is_all_training(writer, item.id):
        writer.stated.update(f"courses.{name}" for name in _TRAINING)


def is_all_training(writer: Writer, subject: str) -> bool:
    """Check whether a subject's courses and learners are all that the period had."""
    return all(
        writer.value(f"{subject}.{name}") == writer.value(f"courses.{name}") for name in _TRAINING
    )


def target_wording(writer: Writer, item: PlanItem, progress: Progress) -> Wording:
    """Name a target. The people at a meeting are participants rather than beneficiaries."""
    wording = wording_of(progress.target)
    if progress.name == "people" and writer.material.has_meeting(item.id):
        return Wording(*PARTICIPANTS_LABEL, wording.zh_unit, wording.en_unit)
    return wording


def _is_completed_without_figures(writer: Writer, item: PlanItem) -> bool:
    # 1 for January to June, 2 for July to December.
    half_of_deadline = (item.last_month + 5) // 6
    return item.is_done and not item.targets and writer.material.half in (None, half_of_deadline)


def _lead(writer: Writer, item: PlanItem) -> str:
    title = bare(item.title)
    if stated_targets(item.title):  # on their own, its numbers would read as results
        return writer.t(f"年度计划提出{quote(title)}。", f"Against the planned {quote(title)}, ")
    verb = "开展" if _is_event_name(title) else ""
    return writer.t(f"{verb}{title}。", f"Under {quote(title)}, ")


def _is_event_name(title: str) -> bool:
    """Check whether a title needs a verb to be a sentence: 家教巡回讲座, but not 办好家教讲座."""
    return bool(_EVENT_NAME.fullmatch(title)) and not _VERB.search(title)


def _totals(writer: Writer, item: PlanItem, turn: int) -> Text:
    """State what was held and handed out, then the training and the indicators.

    A class counts as both a session and a course, which the brackets say:
    累计开展活动1场（含群众培训班），受益120人次；举办培训2期（含志愿者培训），参训129人次。
    """
    actions = _actions(writer, item, turn)
    if classes := writer.material.class_sessions.get(item.id):
        has_own_target = any(row.name in ("sessions", "people") for row in item.targets)
        if classes == writer.value(f"{item.id}.sessions") and not has_own_target:
            del actions["sessions"], actions["guests"]  # they would repeat courses and learners
        else:
            actions["sessions"].append(writer.t(*_WITH_CLASSES))
            if writer.value(f"{item.id}.courses") > classes:
                actions["courses"].append(writer.t(*_WITH_VOLUNTEERS))
    phrases = [*actions.values()]
    if actions.get("sessions") and not writer.is_english:
        training = writer.series([actions.pop(name) for name in _TRAINING], "，")
        phrases = [writer.series([writer.series(actions.values(), "，"), training], "；")]
    done = prefix(writer.t("", "the federation "), writer.series(phrases, "，"))
    results = [_result(writer, item, progress) for progress in item.targets]
    return writer.sentence(writer.series([done, *results], "，"))


def _actions(writer: Writer, item: PlanItem, turn: int) -> dict[str, Text]:
    """Return the clauses on what was held and handed out, in order."""
    sessions = rotate(_SESSIONS, turn)
    if item.title.endswith(COUNTABLE) and not stated_targets(item.title):
        sessions = f"{writer.during_period}举办{{}}场"
    people = ("受益{}人次", "reached {} [person|people]")
    if writer.material.has_meeting(item.id):
        people = ("参加{}人次", "had {} participant[s]")
    wordings = {
        "sessions": sessions_wording(writer, item.id, sessions),
        "guests": people,
        "courses": ("举办培训{}期", "ran {} course[s]"),
        "learners": ("参训{}人次", "trained {} learner[s]"),
    }
    actions = {name: writer.clause(f"{item.id}.{name}", *words) for name, words in wordings.items()}
    # The item's remaining figures are what it handed out. They share one verb.
    handouts = (
        writer.clause(name, clause.zh.removeprefix("发放"), clause.en_object or clause.en)
        for name, clause in writer.sentences[item.id].by_figure_name.items()
        if clause.name not in wordings
    )
    return actions | {"handouts": prefix(writer.t("发放", "distributed "), writer.series(handouts))}


def _result(writer: Writer, item: PlanItem, progress: Progress) -> Text:
    """State an indicator's value, as the report's own figure if the periods are the same."""
    if not progress.indicator:
        return []
    target = f"{item.id}.{progress.name}"
    figure = RATE_FIGURES.get(progress.name, progress.indicator.figure)
    is_second_half = writer.material.half == 2  # targets are measured from January
    # Using the report's own name for the figure keeps a later paragraph from repeating it.
    own_names = [
        name
        for sentence in writer.sentences.values()
        for name, clause in sentence.by_figure_name.items()
        if clause.figure == figure and not is_second_half
    ]
    name = own_names[-1] if own_names else f"{target}.reached"
    if name in writer.stated:
        return []
    wording = wording_of(progress.indicator)
    text = [
        writer.t("全年", "the whole year's ") if is_second_half else writer.t("", "the "),
        *writer.figure(
            name, wording.templates[0], f"figure for {wording.en} was {{}}{wording.en_unit}"
        ),
    ]
    if progress.is_percentage and not progress.behind:
        text += writer.figure(f"{target}.goal", "（年度目标{}%）", " (annual target {}%)")
    return text


def _completion(writer: Writer, item: PlanItem, turn: int, *, follows_totals: bool) -> Text:
    """State the completion rates. A percentage of a percentage would mislead."""
    targets = [target for target in item.targets if not target.is_percentage]
    if not targets:
        return []
    wordings = [target_wording(writer, item, target) for target in targets]
    rates = [
        writer.figure(
            f"{item.id}.{target.name}.rate",
            "{}%",
            f"{{}}% of {'that' if index else 'the annual target'} for {wording.en}",
        )
        for index, (target, wording) in enumerate(zip(targets, wordings, strict=True))
    ]
    names = "、".join(wording.zh for wording in wordings)
    each = "分别" if targets[1:] else ""
    en = "result was "
    if writer.material.half == 2:
        names = f"全年{names}"
        en = f"whole year's {en}"
    if each and all(target.reached == target.wanted for target in targets):
        # Without a figure: in an edited paragraph, one rate could not go on standing for all.
        if not writer.is_english:
            return writer.sentence([f"{names}均已完成年度目标"])
        listed = writer.names(wording.en for wording in wordings)
        lead = "The annual targets for " if follows_totals else "the annual targets for "
        return writer.sentence([lead, *listed, " were met"])
    en = f"The {en}" if follows_totals else f"the {en}"
    zh = (f"{names}{each}完成年度目标的", f"对照年度计划，{names}完成率{each}为")
    return writer.sentence([writer.t(rotate(zh, turn), en), *writer.series(rates)])
