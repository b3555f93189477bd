"""The office's navigation menu."""

from shared.pages.navigation import MENU, build_menu
from shared.security.auth import Grant, Identity

COORDINATOR = Identity("v", "1", (Grant("coordinator", "/a/"),))
ORGANISER = Identity("v", "1", (Grant("organiser", "/a/"),))


def test_the_best_matching_menu_entry_is_current() -> None:
    for path, href in (
        ("/office", "/office"),
        ("/office/people/1234", "/office/people"),
        ("/office/people/import/1", "/office/people/import"),
        ("/organise/new", "/organise"),
    ):
        [current] = [group for group in build_menu(path, COORDINATOR) if group.here]
        assert current.page is not None
        assert current.page.href == href


def test_each_role_sees_only_its_own_pages() -> None:
    visible = {link.href for group in build_menu("/office", ORGANISER) for link in group.pages}
    assert "/office/rosters" in visible
    assert "/office/people" not in visible
    assert build_menu("/office", Identity("v", "1")) == []
    assert build_menu("/office", None) == []
    assert build_menu("/hours", COORDINATOR) == []


def test_each_page_appears_once_in_the_menu() -> None:
    pages = [link.href for part in MENU for link in part.pages]
    assert len(pages) == len(set(pages))
