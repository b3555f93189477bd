"""Find office pages by their names in either language, including the names of earlier releases."""

from collections.abc import Iterator

from shared.office.search import Hit, hit
from shared.pages import t
from shared.pages.menu import MENU, MenuPage
from shared.pages.navigation import build_navigation
from shared.pages.rendering import current_site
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
    "/office/schedule": ("值班表", "排班表", "Duty sheet"),
    "/office/reports": ("个人时长", "时长统计表", "月报", "Hours by person"),
    "/office/back-entries": ("补录时长", "时长补录"),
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
    """Yield the user's menu entries and pages, each with the names that find it."""
    hidden = current_site().hidden_areas
    for section, link in build_navigation("", user, hidden).sections():
        yield hit(link.label, link.href), (section.zh, section.en)
    for section in (section for section in MENU if section.key not in hidden):
        for tab in section.tabs:
            for page in (page for page in tab.pages if _is_for(page, user)):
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


def _is_for(page: MenuPage, user: Identity) -> bool:
    return user.has(page.role) and not (page.not_for and user.has(page.not_for))
