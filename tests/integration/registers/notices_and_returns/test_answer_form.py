"""The answer form loses nothing silently, shows what a colleague sent, and questions odd input."""

from concurrent.futures import ThreadPoolExecutor
from urllib.parse import unquote

import pytest
from webtest import Upload

from services.registers.reporting.notices_and_returns.cases import answers
from shared.pages.carried_files import CarriedFile

PEOPLE = [{"name": "Event", "kind": "text"}, {"name": "参加人数（人）", "kind": "number"}]


def answer_form(page):
    return next(form for form in page.forms.values() if "basis" in form.fields)


def open_form(county, name="East"):
    return answer_form(county.browser(name).get(f"/desk/{county.return_of(name)}?correct=1"))


def test_coordinator_who_adds_rows_is_asked_for_her_file_until_she_chooses_it_again(county):
    county.send(columns=PEOPLE, has_many_rows=True, needs_file=True)
    form = open_form(county)
    form["has_no_rows"], form["files"] = True, [Upload("old.txt", b"old")]
    form.submit(status=303)

    form = open_form(county)
    form["files"] = [Upload("new.txt", b"new")]
    for _ in range(2):
        page = form.submit("add_rows")
        assert "Choose it again" in page.html.select_one(".alert-warning").text
        assert page.html.find(id="f-files").has_attr("required")
        form = answer_form(page)


def carry_table(county, **fields):
    """Post what the hours service's table posts, and return the page that follows."""
    browser = county.browser("East")
    url = f"/desk/{county.return_of('East')}"
    csrf = answer_form(browser.get(f"{url}?correct=1"))["csrf"].value
    table = CarriedFile("五月时长.xlsx", b"table").fields
    return browser.post(url, {"csrf": csrf, "form": "attach", **table, **fields})


def test_the_table_of_hours_survives_mistakes_and_is_sent_only_with_the_answer(county):
    county.send(indicators=["job_posts"], needs_file=True)
    key = county.return_of("East")
    link = county.browser("East").get(f"/desk/{key}").html.select_one("#answer a.btn")["href"]
    assert link.endswith(f"organisation_id={county.ids['East']}&period=2026-01-01_2026-06-30")
    form = answer_form(carry_table(county))
    assert county.database.returns.count_documents({"status": "answered"}) == 0
    form["figures.job_posts"] = "many"
    form = answer_form(form.submit(status=422))
    form["figures.job_posts"] = "3"
    page = form.submit(status=303).follow()
    assert page.click("五月时长.xlsx").body == b"table"


def test_an_unticked_or_damaged_table_is_not_sent(county):
    county.send(needs_file=True)
    form = answer_form(carry_table(county))
    form["is_attached"] = False
    assert "Choose the file to send" in form.submit(status=422).html.select_one("#trouble").text
    assert "is_attached" not in answer_form(carry_table(county, carried_content="坏")).fields


@pytest.mark.parametrize("language", ["zh", "en"])
def test_recipient_downloads_an_attachment_under_its_uploaded_name(county, language):
    county.send(files=[{"name": "通知 附件（1）.txt", "content": "YQ=="}])
    page = county.browser("East", language).get(f"/desk/{county.return_of('East')}")
    header = page.click(href="/attachments/").headers["Content-Disposition"]
    assert unquote(header).endswith("filename*=UTF-8''通知 附件（1）.txt")


def test_slower_colleague_sees_the_other_answer_and_can_send_hers_at_once(county, monkeypatch):
    county.send(indicators=["job_posts"])
    form, answer_return = open_form(county), answers.answer_return

    def after_a_colleague(*arguments, **options):
        """Let the colleague's answer arrive after this request has read the return."""
        monkeypatch.undo()
        with ThreadPoolExecutor() as pool:
            pool.submit(county.answer, "East", job_posts=731).result()
        answer_return(*arguments, **options)

    monkeypatch.setattr(answers, "answer_return", after_a_colleague)
    form["figures.job_posts"] = "5"
    refused = form.submit(status=409)
    refused.mustcontain("<strong>731</strong>", no=["Not answered"])
    answer_form(refused).submit(status=303)
    assert county.figure("job_posts") == 5


def test_adding_rows_does_not_skip_the_warning_about_a_colleagues_answer(county):
    county.send(columns=PEOPLE, has_many_rows=True)
    form = open_form(county)
    county.ok("East", f"{county.return_of('East')}/answer", {"rows": [["Fair", 3]]})
    form["rows.0.1"] = "5"
    answer_form(form.submit("add_rows")).submit(status=409)


def test_repeating_an_answer_is_no_correction_and_alerts_nobody(county):
    county.send(indicators=["job_posts"], needs_file=True)
    county.pass_on("East")

    def answer(name, content):
        body = {"figures": {"job_posts": 3}, "files": [{"name": "a.txt", "content": content}]}
        return county.ok(name, f"{county.return_of(name)}/answer", body)

    answer("Hill", "YQ==")
    answer("East", "YQ==")
    assert not answer("Hill", "YQ==")["is_corrected"]
    assert county.tasks("East") == []
    assert "return_changed" not in county.messages("East")
    assert answer("Hill", "Yg==")["is_corrected"]
    assert answer("Hill", "Yg==")["is_corrected"]
    assert county.messages("East").count("return_changed") == 1


def test_summary_of_mistakes_names_each_cell_by_row_and_column(county):
    county.send(columns=PEOPLE, has_many_rows=True)
    form = open_form(county)
    form["rows.0.1"], form["rows.1.1"], form["rows.2.0"] = "2.5", "5户", "Fair"
    page = form.submit(status=422).html
    assert [link.text for link in page.select("#trouble li a")] == [
        "Row 1, 参加人数（人）: Enter a whole number.",
        "Row 2, 参加人数（人）: “5户” is in another unit. Enter the number in 人.",
        "Row 3, 参加人数（人）: Enter a number, or 0 if there were none.",
    ]
    assert "optional" not in page.find("label", {"for": "f-rows.2.1"}).text


@pytest.mark.parametrize("whole", ["0", "8"])
def test_village_confirms_a_rate_above_100_percent_and_the_sender_sees_a_remark(county, whole):
    rate = {
        "title": "解决率",
        "unit": "%",
        "kind": "ratio",
        "organisation_id": county.ids["County"],
    }
    rate |= {"numerator": "proposals", "denominator": "job_posts"}
    key = county.ok("County", "indicators", rate)["indicator_id"]
    notice = county.send(to=["Hill"], indicators=[key])
    form = open_form(county, "Hill")
    form["figures.proposals"], form["figures.job_posts"] = "9", whole
    refused = form.submit(status=422)
    refused.mustcontain("“解决率” would be above 100%")
    assert county.figure("proposals") is None

    form = answer_form(refused)
    form["is_rate_checked"] = True
    form.submit().follow().mustcontain("Above 100%")
    county.browser("County").get(f"/desk/{notice}").mustcontain("解决率 is above 100%")


@pytest.mark.parametrize(("language", "unit"), [("zh", "（人次）"), ("en", "(times)")])
def test_figure_is_labelled_with_its_unit(county, language, unit):
    county.send(indicators=["consoled"])
    page = county.browser("East", language).get(f"/desk/{county.return_of('East')}")
    assert unit in page.html.select_one("label[for='f-figures.consoled']").text
