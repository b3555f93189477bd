"""Pages for the wallet, donations and transfers.

Time credits are spendable minutes, kept in wallets. ``site.open(who, grants)`` returns a
signed-in browser, by default of VOLUNTEER without roles. VOLUNTEER leads TEAM (湖滨队), THIRD is a
member, and OTHER (V000002) is not. ``fill`` funds a wallet, and ``wallets`` returns the balances
by name. ``submit_gift`` returns the confirmation page, whose form completes the gift.
"""

from typing import Any

import pytest

from tests.integration.hours.access_matrix.callers import OTHER, TOWN, VOLUNTEER
from tests.integration.hours.time_credits.wallets import NUMBERS, TEAM, THIRD, fill, wallets
from tests.integration.hours.volunteer_site import VolunteerSite

SENDER, RECIPIENT = f"volunteer:{VOLUNTEER}", f"volunteer:{OTHER}"


def submit_gift(site: VolunteerSite, path: str, **form_values: Any) -> Any:
    """Submit a donation or transfer form, from a wallet of 100 minutes."""
    if SENDER not in wallets(site.service):
        fill(site.service, **{f"volunteer__{VOLUNTEER}": 100})
    form = site.open().get(f"/hours/currency/{path}").forms[0]
    for name, value in form_values.items():
        form[name] = value
    return form.submit(expect_errors=True)


def test_wallet_page_shows_the_balance_and_statement(site: VolunteerSite) -> None:
    fill(site.service, **{f"volunteer__{VOLUNTEER}": 100})
    page = site.open().get("/hours/currency")
    assert page.html.select_one(".duration").text == "1小时40分"
    assert len(page.html.select("#teams .item")) == 1, "one team"
    assert len(page.html.select(".box:not(#teams) .item")) == 1, "one statement entry"
    assert "还没有明细" in site.open(OTHER).get("/hours/currency").text


def test_transfer_shows_the_masked_recipient_before_confirmation(site: VolunteerSite) -> None:
    page = submit_gift(site, "transfer", number=NUMBERS[OTHER], minutes=30, reason="谢谢")
    assert "王＊＊" in page.text
    assert "王秀英" not in page.text
    assert "V000002" in page.text
    assert RECIPIENT not in wallets(site.service)
    form = page.forms[0]
    result_page = form.submit().follow()
    assert "已送出" in result_page.text
    entry = result_page.html.select_one("#lines .item")
    assert list(entry.stripped_strings) == ["转给志愿者V000002", "5月4日 周一", "-30分钟", "谢谢"]
    assert form.submit().status_int == 303, "a second tap is the same command"
    assert (wallets(site.service)[SENDER], wallets(site.service)[RECIPIENT]) == (70, 30)


def test_invalid_transfer_shows_an_error_beside_its_field(site: VolunteerSite) -> None:
    wrong = submit_gift(site, "transfer", number="V999999", minutes=5)
    assert wrong.status_int == 404
    assert wrong.html.select_one("#e-number")
    assert wrong.forms[0]["minutes"].value == "5"
    assert submit_gift(site, "transfer", number=NUMBERS[VOLUNTEER], minutes=5).status_int == 422
    for amount in ("0", "-5", "1.5", "x", "²", "", "2天"):
        page = submit_gift(site, "transfer", number=NUMBERS[OTHER], minutes=amount)
        assert (page.status_int, bool(page.html.select_one("#e-minutes"))) == (422, True)
    overdraft = submit_gift(site, "transfer", number=NUMBERS[OTHER], minutes=101)
    assert "时间币不足" in overdraft.forms[0].submit(status=409).text
    assert wallets(site.service)[SENDER] == 100


def test_amount_can_be_entered_in_hours(site: VolunteerSite) -> None:
    """A number field of the browser would keep the 2 of “2小时” and drop the rest."""
    submit_gift(site, "transfer", number=NUMBERS[OTHER], minutes="1个半小时").forms[0].submit()
    assert wallets(site.service)[RECIPIENT] == 90
    fill(site.service, **{f"volunteer__{VOLUNTEER}": 100})
    page = site.open().get("/hours/currency/transfer")
    assert page.html.select_one("#f-minutes")["type"] == "text"
    assert "最多1小时50分。" in page.text
    for amount, shown in (("1小时50分", "1小时50分"), ("2 hours", "2小时"), ("30 min", "30分钟")):
        page = submit_gift(site, "transfer", number=NUMBERS[OTHER], minutes=amount)
        assert page.html.select_one(".duration").text == shown


@pytest.mark.slow
def test_guessing_volunteer_numbers_is_rate_limited(site: VolunteerSite) -> None:
    statuses = [
        submit_gift(site, "transfer", number=f"V9{number:05d}", minutes=1).status_int
        for number in range(31)
    ]
    assert statuses == [404] * 30 + [429]


def test_volunteer_donates_to_the_organisation_or_a_team(site: VolunteerSite) -> None:
    page = submit_gift(site, "donate", minutes=10)
    assert "湖镇" in page.text
    page.forms[0].submit()
    page = submit_gift(site, "donate", minutes=20, team_id=TEAM)
    assert "湖滨队" in page.text
    page.forms[0].submit()
    current_balances = wallets(site.service)
    assert (
        current_balances[SENDER],
        current_balances[f"pool:{TOWN}"],
        current_balances[f"team:{TEAM}"],
    ) == (70, 10, 20)


def test_only_the_leader_donates_from_the_team_wallet(site: VolunteerSite) -> None:
    fill(site.service, **{f"team__{TEAM}": 50})
    path = f"/hours/currency/teams/{TEAM}"
    assert not site.open(THIRD).get(path).html.select("form")
    site.open(OTHER).get(path, status=403)
    page = submit_gift(site, f"teams/{TEAM}", minutes=50)
    assert "湖镇" in page.text
    assert "已送出" in page.forms[0].submit().follow().text
    assert wallets(site.service)[f"pool:{TOWN}"] == 50


def test_wallet_page_is_available_in_english(site: VolunteerSite) -> None:
    fill(site.service, **{f"volunteer__{VOLUNTEER}": 100})
    page = site.open(language="en").get("/hours/currency?lang=en")
    assert "Balance" in page.text
