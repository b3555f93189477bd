"""A notice as an official document (通知). A recipient's copy names no other recipient.

A notice with a ``task_id`` assigns a plan item. A notice that is passed on lists the earlier ones
in ``above``, the original first, and its text ends with theirs.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from datetime import date
from itertools import pairwise
from typing import NamedTuple, cast

from flask import Response

from services.registers.context import Context
from services.registers.core.documents.domain import format_quantity
from services.registers.core.documents.views.downloads import download
from services.registers.core.figures.domain.indicators import Indicator, plain_number
from services.registers.core.figures.views.shared_texts import build_letter_cleaner
from services.registers.planning.plans.cases.items import TASKS
from services.registers.planning.plans.domain.shares import allocations
from services.registers.planning.plans.domain.targets import indicator_targets
from services.registers.planning.plans.views.measures import get_measures
from services.registers.reporting.notices_and_returns.cases.reading import get_notice
from services.registers.reporting.notices_and_returns.cases.types import NOTICES, RETURNS
from services.registers.reporting.notices_and_returns.domain.asks import asked_of, period_asked
from services.registers.reporting.notices_and_returns.domain.records import Notice, Return
from services.registers.reporting.notices_and_returns.domain.wording import (
    Passage,
    own_words,
    parse_text,
)
from services.registers.reporting.notices_and_returns.views import labels
from services.registers.reporting.notices_and_returns.views.tally import indicators_of
from shared.cases import SYSTEM, CaseRepository
from shared.documents.tables import format_full_date
from shared.documents.word import OfficialDocument
from shared.pages import t
from shared.replicas.records import OrganisationReplica
from shared.security.auth import Identity
from shared.web.problems import language

_MAX_ADDRESSEES = 12


class Letter(NamedTuple):
    """A part of the paper that starts on a new page."""

    title: str
    addressee: str
    body: Sequence[Passage]
    attachments: Sequence[str] = ()
    signature: Sequence[str] = ()


def sent_paper(key: str, *, by: Identity, context: Context) -> list[Letter]:
    notice = get_notice(key, by=by, context=context)
    return _paper(notice, context.store.returns.of_notice(key), context)


def received_paper(key: str, *, by: Identity, context: Context) -> list[Letter]:
    record = cast(Return, CaseRepository(RETURNS, context).get(key, by=by))
    return _paper(_load(record["notice_id"], context), [record], context)


def download_paper(letters: Sequence[Letter]) -> Response:
    document = OfficialDocument(letters[0].title)
    for index, letter in enumerate(letters):
        if index:
            document.title(letter.title)
        if letter.addressee:
            document.addressee(letter.addressee)
        for text, level in letter.body:
            if level:
                document.heading(text, level)
            else:
                document.paragraph(text)
        document.annex_list(t("附件：", "Attached: "), letter.attachments)
        if letter.signature:
            document.closing(letter.signature)
    return download(document.to_bytes(), "notice", "docx", letters[0].title.replace("\n", ""))


def _load(key: str, context: Context) -> Notice:
    return cast(Notice, CaseRepository(NOTICES, context).get(key, by=SYSTEM))


def _paper(notice: Notice, returns: Sequence[Return], context: Context) -> list[Letter]:
    """Return the notice, the texts that it passes on, and any long list of recipients."""
    homes = context.store.replicas.organisations({row["organisation_id"] for row in returns})
    recipients = sorted(homes.values(), key=lambda row: str(row["path"]))
    # From this notice back to the original. Only this one states its requests and due day.
    chain = [notice, *(_load(key, context) for key in reversed(notice["above"]))]
    requests = [*_requests(notice, recipients, context), *_shares(returns, homes, context)]
    first, *passed_on = (
        _letter(own, received, requests if own is notice else [], context)
        for own, received in [*pairwise(chain), (chain[-1], None)]
    )
    names = _list([row["name"] for row in recipients])
    others = [letter for letter in passed_on if letter.body]
    if recipients[_MAX_ADDRESSEES:]:
        others.append(Letter(t("发送单位名单", "Recipients"), "", [Passage(names)]))
        names = ""
    addressee = t(f"{names or '各有关单位'}：", f"To: {names or 'all organisations concerned'}")
    withdrawn = t("\n（已撤回）", "\n(withdrawn)") if notice["status"] == "withdrawn" else ""
    first = first._replace(
        title=first.title + withdrawn,
        addressee=first.addressee or addressee,
        attachments=[
            file["name"].rpartition(".")[0] or file["name"] for file in notice["attachments"]
        ],
    )
    office_ids = {row["organisation_id"] for row in chain}
    return build_letter_cleaner(office_ids, context).clean([first, *others])


def _letter(
    notice: Notice, received: Notice | None, requests: Sequence[str], context: Context
) -> Letter:
    """Build one office's letter. ``received`` is the notice that it passes on, if any."""
    issuer = context.store.replicas.known_organisation(notice["organisation_id"])["name"]
    title = notice["title"]
    opening = []
    # A pasted text may have its own addressee and signature, which replace the generated ones.
    typed = parse_text(own_words(notice["text"], received["text"] if received else ""), title)
    if received:
        # A title within a title takes the single marks 〈〉.
        quoted = "《" + title.replace("《", "〈").replace("》", "〉") + "》"
        opening = [Passage(t(f"现将{quoted}转发给你们。", f"We are passing on “{title}”."))]
        zh = f"转发{title}" if title.endswith("通知") else f"关于转发{quoted}的通知"
        title = t(zh, f"Passed on: {title}")
    elif notice["task_id"]:
        zh = f"现将“{title.rstrip('。')}”下达给你们。"
        opening = [Passage(t(zh, f"We assign “{title}” to you."))]
        title = t("关于下达工作任务的通知", "Notice of assignment")
    day = format_full_date(notice["at"].astimezone(context.zone).date(), language())
    return Letter(
        title if title.startswith(issuer) else f"{issuer}\n{title}",
        typed.addressee,
        [*opening, *typed.body, *map(Passage, requests), *typed.ending],
        signature=typed.signature or [issuer, day],
    )


def _requests(
    notice: Notice, recipients: Sequence[OrganisationReplica], context: Context
) -> Iterator[str]:
    """State the due day, and what is to be done by then."""
    due = _day(notice["due"])
    parts = [*_asked(notice, recipients, context)]
    if notice["task_id"]:
        yield t(f"请于{due}前完成。", f"Please complete it by {due}.")
    elif not parts:
        yield t(f"请于{due}前阅知。", f"Please read this notice by {due}.")
    elif not parts[1:]:
        yield t(f"请于{due}前报送{parts[0]}。", f"By {due}, please send {parts[0]}.")
    else:
        yield t(f"请于{due}前报送以下材料：", f"By {due}, please send:")
        yield from (f"{number}. {part}{t('。', '.')}" for number, part in enumerate(parts, 1))


def _asked(
    notice: Notice, recipients: Sequence[OrganisationReplica], context: Context
) -> Iterator[str]:
    asks = notice["asks"]
    threshold = context.settings.privacy_threshold
    indicators = indicators_of(asks, context)
    # Recipients below town level are not asked for confidential indicators.
    asked = {item.key for row in recipients for item in asked_of(row, indicators, threshold)}
    if names := _list([labels.indicator_heading(row) for row in indicators if row.key in asked]):
        first, last = map(_day, period_asked(asks))
        yield t(
            f"{first}至{last}的统计数据：{names}", f"the figures for {first} to {last}: {names}"
        )
    if columns := _list([column["name"] for column in asks["columns"]]):
        yield t(f"表格，栏目为{columns}", f"a table with the columns {columns}")
    if asks["needs_file"]:
        yield t("有关材料的电子版", "the documents as files")
    if asks["report"]:
        label = labels.report_label(asks["report"])
        yield t(label, f"your {label.lower()}")


def _shares(
    returns: Sequence[Return], homes: dict[str, OrganisationReplica], context: Context
) -> Iterator[str]:
    """State the assignees' targets. Those with the same ones share a sentence."""
    assignees: dict[str, list[str]] = defaultdict(list)
    for record in returns:
        if record["task_id"]:
            assignees[_goals(record["task_id"], context)].append(record["organisation_id"])
    for goals, keys in assignees.items():
        names = _list([homes[key]["name"] for key in keys])
        if len(keys) == len(returns) > 1:
            names = t("各单位", "each organisation")
        if goals:
            each = "均" if keys[1:] else ""
            yield t(f"{names}的目标{each}为：{goals}。", f"Targets for {names}: {goals}.")


def _goals(task_id: str, context: Context) -> str:
    item = CaseRepository(TASKS, context).get(task_id, by=SYSTEM)
    goals = []
    for row in allocations(item, [], get_measures(indicator_targets(item), context)):
        measure = row.measure
        goal = plain_number(row.goal)
        # The English unit. A built-in target's name, such as "sessions held", needs none.
        unit = measure.suffixes[1] if isinstance(measure, Indicator) else ""
        goals.append(
            t(measure.zh + format_quantity(goal, measure.unit), f"{measure.en} {goal}{unit}")
        )
    return _list(goals)


def _list(names: Sequence[str]) -> str:
    return t("、", ", ").join(names)


def _day(day: str) -> str:
    return format_full_date(date.fromisoformat(day), language())
