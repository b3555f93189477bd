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
        [here] = [way for way in build_menu(path, COORDINATOR) if way.here]
        assert here.page is not None
        assert here.page.href == href


def test_each_role_sees_only_its_own_pages() -> None:
    hers = {one.href for way in build_menu("/office", ORGANISER) for one in way.pages}
    assert "/office/rosters" in hers
    assert "/office/people" not in hers
    assert build_menu("/office", Identity("v", "1")) == []
    assert build_menu("/office", None) == []
    assert build_menu("/hours", COORDINATOR) == []


def test_each_page_appears_once_in_the_menu() -> None:
    pages = [one.href for part in MENU for one in part.pages]
    assert len(pages) == len(set(pages))
