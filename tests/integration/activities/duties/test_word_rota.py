"""A rota in a Word file goes into the month like one in a workbook."""

from webtest import Upload

from tests.integration.activities.browsers import organiser_browser
from tests.integration.activities.duties.office import DECEMBER, DutyOffice, times
from tests.support.word_files import build_word_file


def test_a_rota_with_a_title_and_merged_cells_is_drafted(service):
    duty = DutyOffice(service, times=times("08:30-11:30", "14:00-17:00"))
    people = [service.put_volunteer(name=name) for name in ("沈桂芳", "顾玉兰")]
    duty.ok("POST", "/people", {"volunteer_ids": people})
    table = [["日期", "上午", "下午"], ["2日", "沈桂芳", "顾玉兰"], ["4日", "顾玉兰", "<"]]
    form = organiser_browser(service).get(duty.url).click("导入值班表").forms["rota"]
    form["file"] = Upload("值班表.docx", build_word_file("12月值班表", table))

    form.submit().follow()

    seats = [(row["start"][8:13], row["people"]) for row in duty.rows(DECEMBER)]
    assert [(start, seat["name"]) for start, seated in seats for seat in seated] == [
        ("02T00", "沈桂芳"),
        ("02T06", "顾玉兰"),
        ("04T00", "顾玉兰"),
        ("04T06", "顾玉兰"),
    ]
