"""Today, the office's start page: one list of the tasks that all services have for the user.

``show_today`` renders the frame. nginx then fetches each service's ``Share``, its tasks and the
HTML cards beside the list, and posts them to ``show_gathered_tasks`` (shared/pages/gathering.py).
"""

from collections.abc import Callable, Collection, Iterable, Mapping
from typing import NamedTuple
from urllib.parse import urlencode

from flask import Response, request
from markupsafe import Markup

from shared.office.checklist import include_checklist
from shared.office.housekeeping import split_housekeeping
from shared.office.month_end import build_card
from shared.office.services import SERVICE_NAMES
from shared.office.task_lists import Chip, count_overdue, count_tasks, is_overdue, present_tasks
from shared.office.task_transport import Share, load_share
from shared.office.tasks import Task, sort_tasks
from shared.pages import Bilingual, Pages, fragment, now, show, t, zone
from shared.pages.gathering import gather, gathered
from shared.pages.rendering import current_site, current_usage
from shared.security.auth import Identity
from shared.web import allow, current

URL = "/office"
WEEK_SLOT = Markup("<!-- week -->")
"""Marks where the card "week_filled" goes in the card "figures"."""
_SOURCES = ("registers", "activities", "hours", "volunteers")
_ADMINISTRATORS_SOURCES = (*_SOURCES, "notifications")
_CARDS = {"registers": ("figures",), "activities": ("on_now", "short_shifts", "week_filled")}
_ROOT_PATH_SLASHES = 2  # a top organisation's path is "/<id>/"
_ID_LENGTH = 40
_FIRST_ROWS = 8
_PHONE_ROWS = 5  # today.css hides the others
_WEEKDAYS = "一二三四五六日"


class Filter(NamedTuple):
    label: Bilingual
    matches: Callable[[Task], bool]
    empty_text: Bilingual


_FILTERS = {
    "": Filter(
        Bilingual("全部", "All"),
        lambda _: True,
        Bilingual(
            "暂无待办事项。新的申请和到期事项将在此显示。",
            "You have no tasks. New requests and deadlines will appear here.",
        ),
    ),
    "overdue": Filter(
        Bilingual("逾期", "Overdue"), is_overdue, Bilingual("没有逾期事项。", "Nothing is overdue.")
    ),
    "decisions": Filter(
        Bilingual("待审核", "Decisions"),
        lambda task: task.is_decision,
        Bilingual("没有待您审核的事项。", "Nothing awaits your decision."),
    ),
}


class Rest(NamedTuple):
    """The link to the tasks that a folded list leaves out."""

    number: int
    href: str


class Shortcut(NamedTuple):
    """An entry of the Record menu, which a coordinator's phone shows as a large button."""

    href: str
    label: Bilingual
    symbol: str
    role: str = "coordinator"
    area: str = ""
    style: str = "outline-primary"


_SHORTCUTS = (
    Shortcut("/organise/held", Bilingual("补录活动", "Log an activity"), "flag", "organiser"),
    Shortcut("/desk/visits/due", Bilingual("登记走访", "Record a visit"), "heart", area="families"),
    Shortcut(
        "/desk/requests/new",
        Bilingual("登记求助", "Help request"),
        "shield-lock",
        area="rights_desk",
    ),
    Shortcut(
        "/desk/incidents/new",
        Bilingual("事件上报", "Incident"),
        "exclamation-triangle",
        area="rights_desk",
        style="outline-danger",
    ),
)
_START_NOW = Shortcut("/organise/now", Bilingual("开始活动", "Start now"), "", "organiser")
_PUBLISH = Shortcut("/organise/new", Bilingual("发布活动", "New activity"), "", "organiser")
_BUTTONS = (_START_NOW, _PUBLISH)


def pages() -> Pages:
    """Build the page and its gathered list."""
    routes = Pages("today", __name__)

    @routes.get(URL)
    @allow("organiser")
    def show_today() -> Response:
        chosen = request.args.get("show", "")
        view = {"show": chosen if chosen in _FILTERS else ""}
        view["all"] = "1" if request.args.get("all") else ""
        opened = request.args.get("open", "")[:_ID_LENGTH]
        shortcuts = _list_shortcuts(current(), current_site().hidden_areas)
        main_button = _choose_main_button()
        sources = _ADMINISTRATORS_SOURCES if current().has("administrator") else _SOURCES
        return show(
            "today/page.html",
            title=t("今日", "Today"),
            date=_format_today(),
            shortcuts=shortcuts,
            main_button=main_button,
            other_buttons=[link for link in _BUTTONS if link is not main_button],
            checklist=include_checklist(on_today=True) if _is_top_administrator(current()) else "",
            has_large_buttons=len(shortcuts) > 1,
            tasks=gather("tasks", sources, **view, open=opened, cards="1"),
        )

    @routes.get("/parts/gathered/tasks")
    @allow("organiser")
    def show_gathered_tasks() -> Response:
        contributions, missing, query = gathered()
        view = {"show": query["show"], "all": query["all"]}
        shares = [load_share(data) for data in contributions.values()]
        all_tasks = sort_tasks(task for share in shares for task in share.tasks)
        tasks, reminders = split_housekeeping(all_tasks)
        cards = {
            name: Markup(html)  # noqa: S704 - from a service's template; only nginx can post here
            for share in shares
            for name, html in share.cards.items()
            if html is not None
        }
        chosen = _FILTERS[view["show"]]
        matches = [task for task in tasks if chosen.matches(task)]
        listed = matches if view["all"] else matches[:_FIRST_ROWS]
        # Of the papers, the hours service's form comes before the activities service's bulletin.
        steps = (step for share in reversed(shares) for step in share.month_steps)
        return fragment(
            "today/gathered.html",
            cards=cards,
            month_card=build_card(steps, now().astimezone(zone()).date()),
            tasks_first=bool(view["show"]) or any(task.urgency == "urgent" for task in tasks),
            late_cards=_list_late_cards(shares, missing),
            week_slot=WEEK_SLOT,
            rows=present_tasks(listed, _url(**view), query.get("open", "")),
            reminders=[] if view["show"] else present_tasks(reminders, URL),
            chips=_build_chips(tasks, view["show"]),
            rest=_fold(matches, _FIRST_ROWS, view),
            phone_rest=_fold(matches, _PHONE_ROWS, view),
            missing=[SERVICE_NAMES[service] for service in missing],
            empty_text=chosen.empty_text,
        )

    return routes


def _list_late_cards(shares: Iterable[Share], missing: Iterable[str]) -> set[str]:
    """Name the cards that failed or took too long, and those of the services that are missing."""
    late = {name for share in shares for name, html in share.cards.items() if html is None}
    return late | {name for service in missing for name in _CARDS.get(service, ())}


def _is_top_administrator(user: Identity) -> bool:
    return any(path.count("/") <= _ROOT_PATH_SLASHES for path in user.paths("administrator"))


def _url(**query: str) -> str:
    given = {name: value for name, value in query.items() if value}
    return f"{URL}?{urlencode(given)}" if given else URL


def _fold(tasks: list[Task], shown: int, view: Mapping[str, str]) -> Rest | None:
    if view["all"] or len(tasks) <= shown:
        return None
    return Rest(len(tasks) - shown, f"{_url(show=view['show'], all='1')}#task-{shown + 1}")


def _build_chips(tasks: list[Task], chosen: str) -> list[Chip]:
    chips = []
    for name, choice in _FILTERS.items():
        count = count_overdue if name == "overdue" else count_tasks
        number = count([task for task in tasks if choice.matches(task)])
        if name == chosen or not name or any(map(choice.matches, tasks)):
            chips.append(Chip(_url(show=name), str(choice.label), name == chosen, number))
    return chips if tasks or chosen else []


def _list_shortcuts(user: Identity, hidden: Collection[str]) -> list[Shortcut]:
    return [link for link in _SHORTCUTS if user.has(link.role) and link.area not in hidden]


def _choose_main_button() -> Shortcut:
    """Return the way in which the office has added most of its recent activities."""
    usage = current_usage()
    if usage.has("mostly_publishes", "own"):
        return _PUBLISH
    return _START_NOW if usage.has("mostly_starts_now", "own") else _SHORTCUTS[0]


def _format_today() -> str:
    day = now().astimezone(zone())
    return t(
        f"{day.month}月{day.day}日 星期{_WEEKDAYS[day.weekday()]}", f"{day:%A} {day.day} {day:%B}"
    )
