"""The confirmation page, and the wording of an impact for every page that shows one.

The page runs the action even for a GET, as a preview that stops before anything is saved.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import date
from typing import NamedTuple

from flask import Response

from shared.impacts.domain import Consent, Impact, NamedPerson, preview
from shared.impacts.schemas import ConsentInput, ReasonAndConsent
from shared.language.english import agree
from shared.pages import Form, show, t
from shared.pages.words import minutes, short_date

TOTAL_FALL_PATH = "/hours/parts/total-fall"
"""The hours service's fragment about the totals that a voiding or a reversal would lower."""
_MAX_DAYS = 31
_MAX_NAMES = 50


class Summary(NamedTuple):
    """An impact in the reader's language, for impacts/summary.html."""

    fingerprint: str
    sentences: list[str]
    day_count: int
    days: list[str]
    people_count: int
    people: list[str]
    notified_count: int
    messages: str
    totals_path: str


@dataclass(frozen=True, slots=True)
class Confirmable:
    """An action with a page of its own. ``run`` takes the reason and returns the redirect.

    Without a ``reason_label`` the page asks for no reason. ``schema`` loads a form that has one.
    """

    title: str
    back: tuple[str, str]
    explanation: str
    run: Callable[[str, Consent], Response]
    subject: str = ""
    reason_label: str = ""
    style: str = "danger"
    schema: type[ConsentInput] = ReasonAndConsent


def serve_confirmation(action: Confirmable, summarise: Callable[[Impact], Summary]) -> Response:
    """Show what the action affects or, for a POST, carry it out if that is still what it does."""
    form = Form()

    def submit() -> Response:
        body = form.load(action.schema() if action.reason_label else ConsentInput())
        return action.run(body.get("reason", ""), Consent(body["fingerprint"]))

    if form.sent and form.attempt(submit):
        response: Response = form.result
        return response
    # The impact does not depend on the reason, which the user has yet to type.
    impact = preview(lambda consent: action.run("-", consent))
    return show(
        "impacts/confirm.html",
        title=action.title,
        status=form.status,
        back=action.back,
        form=form,
        action=action,
        summary=summarise(impact),
    )


def describe_impact(impact: Impact, today: date) -> Summary:
    """Word an impact. The caller logs that its names were read."""
    return Summary(
        fingerprint=impact.fingerprint,
        sentences=_describe_outcomes(impact),
        day_count=len(impact.days),
        days=[short_date(day, today) for day in impact.days[:_MAX_DAYS]],
        people_count=len(impact.people),
        people=_describe_people(impact.named)[:_MAX_NAMES],
        notified_count=impact.notified,
        messages=_describe_messages(impact),
        totals_path=impact.totals_query and f"{TOTAL_FALL_PATH}?{impact.totals_query}",
    )


def _describe_people(people: Sequence[NamedPerson]) -> list[str]:
    """Return the names, with each person's share unless all the shares are equal."""
    shares = {(person.reversed_minutes, person.seats) for person in people}
    if len(shares) == 1:
        return [person.name for person in people]
    return [_describe_person(person) for person in people]


def _describe_person(person: NamedPerson) -> str:
    """Return a person's name with the hours to be reversed, or else with her several shifts."""
    if person.reversed_minutes:
        length = minutes(person.reversed_minutes)
        return t(f"{person.name}（{length}）", f"{person.name} ({length})")
    if person.seats > 1:
        return t(f"{person.name}（{person.seats}次）", f"{person.name} ({person.seats} shifts)")
    return person.name


def describe_voided_length(impact: Impact) -> str:
    length = minutes(impact.minutes("voided"))
    return t(f"最多{length}", f"at most {length}") if impact.is_upper_bound else length


def _describe_outcomes(impact: Impact) -> list[str]:
    sentences = []
    if count := impact.count("cancelled"):
        english = agree(f"{count} sign-up[s] will be cancelled.", count)
        sentences.append(t(f"取消已排的班和报名{count}人次。", english))
    if cancelled_minutes := impact.minutes("cancelled"):
        length = minutes(cancelled_minutes)
        sentences.append(t(f"原定的服务时间减少{length}。", f"Planned service falls by {length}."))
    if count := impact.count("changed"):
        english = agree(f"{count} sign-up[s] will get another time, place or title.", count)
        sentences.append(t(f"{count}人次的时间、地点或名称将改变。", english))
        zh = "这些场次上的替班请求将失效，仍需替班的须由本人重新发起。"
        sentences.append(t(zh, "Any request for a stand-in on those shifts ends."))
    if count := impact.count("restored"):
        english = agree(f"{count} cancelled sign-up[s] will be restored.", count)
        sentences.append(t(f"此前取消的{count}人次报名将恢复。", english))
    if count := impact.count("flagged"):
        english = f"{count} sign-up[s] will be marked as ineligible, for the organiser to decide."
        zh = f"{count}人次的报名将标为不符合条件，由活动负责人决定去留。"
        sentences.append(t(zh, agree(english, count)))
    if count := impact.count("draft_lost"):
        english = agree(f"{count} unconfirmed change[s] will be lost.", count)
        sentences.append(t(f"尚未确认的{count}人次排班改动将丢失。", english))
    if impact.minutes("voided"):
        length = describe_voided_length(impact)
        sentences.append(
            t(f"已计入的时长将扣回{length}。", f"Credited hours to be reversed: {length}.")
        )
    return sentences


def _describe_messages(impact: Impact) -> str:
    if not (count := impact.notified):
        return t("不会通知任何人。", "Nobody is notified.")
    if len(impact.people) == 1 and not impact.also_notified:
        return t(
            "将通知本人。没有账号的人可能收不到，请另行告知。",
            "This volunteer will be notified. The message may not reach people without an account.",
        )
    english = agree(f"{count} [person|people] will be notified.", count)
    return t(
        f"将通知{count}人。没有账号的人可能收不到，请另行告知。",
        f"{english} The message may not reach people without an account.",
    )
