"""A weekly series has one card, and each week's page links to the other dates."""

from tests.integration.activities.browsers import browser_for, main_text
from tests.integration.activities.browsing.series_cards_helpers import series
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import shift_id_of


def test_series_of_eight_weeks_has_one_card(service: ActivitiesService) -> None:
    weeks = series(service, 7)
    service.publish_activity(title="义诊")
    for path in ("/activities", "/"):
        page = browser_for(service).get(path)
        assert main_text(page).count("周六读书会") == 1, path
        assert "义诊" in main_text(page)
    assert "还有 7 个日期" in main_text(browser_for(service).get("/activities"))
    page = browser_for(service).get(f"/activities/{weeks[2]}")
    assert len(page.html.find_all("a", href=lambda href: href and href[12:] in weeks)) == 7


def test_the_card_leads_to_the_next_week_with_a_free_place(service: ActivitiesService) -> None:
    weeks = series(service, 2)
    first = service.request("GET", f"/activities/{weeks[0]}").json
    service.sign_up(shift_id_of(first), service.put_volunteer())
    page = browser_for(service).get("/activities")
    [link] = page.html.find_all("a", href=lambda href: href and href[12:] in weeks)
    assert link["href"].endswith(weeks[1])


def test_a_later_page_does_not_show_the_series_again(service: ActivitiesService) -> None:
    series(service, 24)
    page = browser_for(service).get("/activities")
    later = page.html.find("a", rel="next")
    assert later
    assert "周六读书会" not in main_text(browser_for(service).get(later["href"]))
