"""The office's menu, tabs and breadcrumbs, as each role sees them."""

import pytest

from shared.pages import navigation
from shared.pages.menu import MENU
from shared.pages.navigation import build_navigation, is_office_page, locate
from shared.security.auth import Grant, Identity

COORDINATOR = Identity("v", "1", (Grant("coordinator", "/a/"),))
ORGANISER = Identity("v", "1", (Grant("organiser", "/a/"),))


@pytest.fixture(autouse=True)
def in_english(monkeypatch):
    monkeypatch.setattr(navigation, "t", lambda _, en: en)


def labels(links):
    return [link.label for link in links]


def menu_of(user, hidden=()):
    return labels(link for _, link in build_navigation("/office", user, hidden).sections())


@pytest.mark.parametrize(
    ("path", "href"),
    [
        ("/office", "/office"),
        ("/office/people/1234", "/office/people"),
        ("/office/people/import/1", "/office/people/import"),
        ("/organise/new", "/organise"),
    ],
)
def test_a_page_belongs_to_the_longest_address_that_contains_it(path, href):
    assert locate(path).page.href == href


def test_a_coordinator_has_ten_entries_and_an_organiser_only_those_she_may_open():
    assert len(menu_of(COORDINATOR)) == 10
    assert set(menu_of(COORDINATOR)) - set(menu_of(ORGANISER)) == {
        "Families",
        "Rights desk",
        "Settings",  # she can change none, and has no area to start
    }
    tabs = labels(build_navigation("/office/records/honours", ORGANISER).tabs())
    assert "Training" in tabs
    assert "People" not in tabs


def test_a_hidden_area_moves_under_more_for_those_who_may_open_it():
    assert "Plans" not in menu_of(COORDINATOR, hidden={"plans"})
    for user, expected in ((COORDINATOR, ["Families", "Plans"]), (ORGANISER, ["Plans"])):
        menu = build_navigation("/office", user, {"plans", "families"})
        assert labels(link for _, link in menu.hidden_sections()) == expected


def test_a_hidden_area_is_no_tab_even_if_it_has_records():
    def is_folded(hidden):
        tabs = build_navigation("/office/hours", COORDINATOR, hidden).tabs()
        [rewards] = [link for link in tabs if link.label == "Rewards"]
        return hasattr(rewards, "is_folded")

    assert not is_folded(())
    assert is_folded({"rewards"})


def test_only_staff_get_the_office_frame_and_only_on_office_pages():
    assert is_office_page("/office", ORGANISER)
    assert not is_office_page("/office", Identity("v", "1"))
    assert not is_office_page("/office", None)
    assert not is_office_page("/hours", COORDINATOR)
    assert is_office_page("/me", ORGANISER)
    assert is_office_page("/messages/settings", ORGANISER)
    assert not is_office_page("/me", Identity("v", "1"))


def test_only_desk_members_see_the_tabs_of_confidential_cases():
    member = build_navigation("/desk/members", COORDINATOR, is_desk_member=lambda: True)
    other = build_navigation("/desk/members", COORDINATOR)
    assert labels(member.tabs()) == ["Help requests", "Incidents", "Members", "Statistics"]
    assert labels(other.tabs()) == ["Members", "Statistics"]


def test_a_record_has_breadcrumbs_instead_of_the_sections_tabs():
    page = build_navigation("/office/teams/1/edit", COORDINATOR)
    assert page.tabs() == []
    trail = page.breadcrumbs(("/office/teams/1", "River Guardians"))
    assert labels(trail) == ["Volunteers", "Teams", "River Guardians"]


def test_breadcrumbs_never_repeat_a_label():
    back = ("/office/teams/1", "Teams")
    trail = build_navigation("/office/teams/1/edit", COORDINATOR).breadcrumbs(back)
    assert [link[:2] for link in trail[1:]] == [back]


def test_breadcrumbs_omit_a_section_that_the_user_cannot_open():
    assert build_navigation("/desk/incidents/new", ORGANISER).breadcrumbs(None) == []
    trail = build_navigation("/desk/incidents/new", COORDINATOR).breadcrumbs(None)
    assert labels(trail) == ["Rights desk"]


@pytest.mark.parametrize(
    "href", ["/office/settings", "/office/settings/sending", "/office/hours/calendar"]
)
def test_site_wide_settings_are_offered_only_to_the_top_administrator(href):
    def is_offered(path):
        user = Identity("v", "1", (Grant("administrator", path),))
        return build_navigation("", user).is_offered(locate(href).page)

    assert is_offered("/a/")
    assert not is_offered("/a/b/")


def test_a_plain_way_back_stands_alone():
    trail = build_navigation("/office/teams/1/edit", COORDINATOR).breadcrumbs(("/organise", "Back"))
    assert labels(trail) == ["Back"]


def test_a_way_back_with_filters_replaces_the_plain_link_to_its_list():
    back = ("/office/rules?organisation_id=1", "Hour rules")
    trail = build_navigation("/office/rules/change", COORDINATOR).breadcrumbs(back)
    assert [link[:2] for link in trail[1:]] == [back]


def test_another_years_plan_keeps_the_tabs_but_its_table_does_not():
    assert labels(build_navigation("/desk/plan/2027", ORGANISER).tabs())[0] == "Work plan"
    assert build_navigation("/desk/plan/2027/table", ORGANISER).tabs() == []


def test_an_unlisted_page_leads_back_to_its_tab():
    trail = build_navigation("/desk/retention", COORDINATOR).breadcrumbs(None)
    assert labels(trail) == ["Reports", "Registers"]


def test_each_page_and_each_name_appears_once_in_the_menu():
    pages = [page for section in MENU for tab in section.tabs for page in tab.pages]
    for field in ("href", "zh", "en"):
        values = [getattr(page, field) for page in pages]
        assert len(values) == len(set(values)), field


def test_a_page_of_a_hidden_area_still_shows_its_place_in_the_menu():
    hidden = ("plans", "projects")
    plan, projects = build_navigation("/desk/plan", COORDINATOR, hidden).tabs()
    assert (plan.label, projects.label, projects.is_folded) == ("Work plan", "Projects", True)
    page = build_navigation("/desk/projects", COORDINATOR, hidden)
    assert "Projects" in labels(page.tabs())
    assert "Plans" in labels(link for _, link in page.sections())
