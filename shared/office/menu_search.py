"""Find office pages by their names in either language, including their former names."""

from collections.abc import Iterator

from shared.office.back_entry_links import RECORD_URL
from shared.office.search import Hit, hit
from shared.pages import t
from shared.pages.menu import MENU
from shared.pages.navigation import build_navigation
from shared.parsing.keywords import Keywords
from shared.security.auth import Identity

FORMER_NAMES = {
    "/office": ("待办", "To do", "工作台", "My desk", "法定期限", "Deadlines"),
    "/office/hours": ("法定期限", "Deadlines"),
    "/office/rosters": ("Rosters",),
    "/office/people/duplicates": ("重复资料",),
    "/office/front": ("Home page and news",),
    "/office/records": ("荣誉与培训", "Honours and training"),
    "/office/records/trainings": ("荣誉与培训", "Honours and training"),
    "/office/reports": ("年度数据", "Annual statistics"),
    "/office/objections": ("公示异议", "Objections"),
    "/office/hours/stars": ("Star rating applications",),
    "/office/shop": ("Reward collection",),
    "/office/shop/offers": ("Rewards",),
    "/office/transfers/successions": ("Mergers",),
    "/desk/awards": ("Awards",),
    "/desk/applications": ("Applications",),
    "/desk/visits/due": ("Visit families",),
    "/desk/gifts": ("Gifts and grants",),
    "/desk/members": ("权益岗", "Rights desk"),
    "/desk/archives": ("Annual archives",),
}
_ALIASES = {
    "/office/grants/hand-over": ("交接", "移交工作", "调离", "离任", "Handover", "Successor"),
    "/office/schedule": ("值班表", "排班表", "Duty sheet"),
    "/office/reports": ("个人时长", "时长统计表", "月报", "Hours by person"),
    "/office/back-entries": ("补录时长", "时长补录"),
    "/office/records/commendations/new": ("年终表彰", "荣誉证书", "奖状", "Praise"),
}
# The pages of everyday jobs that are not in the menu. Every organiser may open them.
_JOBS = {
    "/office/schedule/duties?open=sign-in-sheet": (
        *("打印值班签到表", "Print a duty's sign-in sheet"),
        *("签到表", "月签到表", "Sign-in sheet"),
    ),
    "/office/schedule/duties?open=rota": (
        *("换班或请假", "Swap a shift or record leave"),
        *("换班", "调班", "替班", "顶班", "请假", "Swap", "Leave"),
    ),
    RECORD_URL: ("补录活动", "Log an activity", "补录", "登记活动", "Past activity"),
    "/office/schedule/duties?open=attendance": (
        *("补录值班考勤", "Confirm a duty's attendance"),
        *("补录", "考勤", "确认考勤", "Attendance"),
    ),
    "/office/rosters?preset=no_shows": ("上月缺席", "Last month's no-shows", "缺席", "缺勤"),
}


def find_pages(word: str, user: Identity) -> list[Hit]:
    """Return the matching pages that the user's role opens, those of exactly that name first.

    If no name matches, return the pages whose name is part of the word.
    """
    keywords = Keywords(word)
    hits = dict[str, Hit]()
    partial = dict[str, Hit]()
    for page, names in _named_pages(user):
        if any(map(keywords.occur_in, names)):
            page["is_exact"] = any(map(keywords.equal, names))
            first = hits.setdefault(page["href"], page)
            first["is_exact"] |= page["is_exact"]
        elif keywords.contain(names[0]):
            partial.setdefault(page["href"], page)
    return sorted((hits or partial).values(), key=lambda page: not page["is_exact"])


def _named_pages(user: Identity) -> Iterator[tuple[Hit, tuple[str, ...]]]:
    """Yield the user's jobs, menu entries and pages, even hidden ones, each with its names."""
    for href, (zh, en, *job_names) in _JOBS.items():
        yield hit(t(zh, en), href), (zh, en, *job_names)
    navigation = build_navigation("", user)
    for section, link in navigation.sections():
        yield hit(link.label, link.href), (section.zh, section.en)
    for section in MENU:
        for tab in section.tabs:
            for page in filter(navigation.is_offered, tab.pages):
                title = t(page.zh, page.en)
                above = dict.fromkeys((t(section.zh, section.en), t(tab.zh, tab.en)))
                trail = " › ".join(name for name in above if name != title)
                if len(page.zh) == 1:  # 日, 周 and 月 say nothing without their section
                    title = f"{trail} · {title}"
                    trail = ""
                tab_names = (tab.zh, tab.en) if page is tab.pages[0] else ()
                other_names = (*FORMER_NAMES.get(page.href, ()), *_ALIASES.get(page.href, ()))
                names = (page.zh, page.en, *tab_names, *other_names)
                yield hit(title, page.href, trail), names
    yield hit(t("使用指南", "Guide"), "/office/guide"), ("使用指南", "Guide", "帮助", "Help")
