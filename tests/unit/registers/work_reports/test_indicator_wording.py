"""An indicator's name and unit in the Chinese report."""

from services.registers.reporting.work_reports.domain.indicators import Wording


def test_only_latin_words_are_spaced_from_their_number():
    assert Wording("Surveys", "", "papers", "").templates[0] == "Surveys {} papers"
    assert Wording("覆盖率", "", "%", "").templates[0] == "覆盖率{}%"
