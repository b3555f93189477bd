"""Activities, duty days and courses are three counts, and each duty has figures of its own."""

from datetime import timedelta

import pytest

from services.registers.core.figures.domain.figures import TRAINING, period_of
from services.registers.core.figures.store.recount import mark_training_sessions
from services.registers.core.figures.views.figures import FigureScope
from services.registers.reporting.work_reports.views.duties import duty_facts, load_duties
from services.registers.settings import RegistersSettings
from services.registers.store.format import STEPS
from shared.contracts.activity_fields import WITHHELD_ADDRESS
from shared.ids import id_from
from shared.security.auth import Grant, Identity
from shared.spreadsheets import read_sheets
from tests.integration.registers.work_reports.draft_helpers import (
    MARCH,
    call,
    item,
    paragraphs,
    talk,
    word_document,
)
from tests.support.contexts import make_context
from tests.support.migrations import check_migration
from tests.unit.registers import sample_events
from tests.unit.registers.sample_events import TOWN, TOWN_PATH, VILLAGE, VILLAGE_PATH

__all__ = ["call", "item"]
pytestmark = pytest.mark.usefixtures("year")
HOME = id_from("home")


def duty_day(number, *people, duty_id=HOME, title="妇女之家值班", **data):
    """Build the events of a day with two morning shifts. Its people serve 90 minutes each."""
    name = f"{duty_id}{number}"
    starts = [MARCH + timedelta(days=number, minutes=minutes) for minutes in (0, 30)]
    staffed = [sample_events.shift(name, start) for start in starts] if people else []
    data |= {"title": title, "duty_id": duty_id, "staffed_shift_ids": staffed}
    credited = [sample_events.credit(name, starts[0], person, 90) for person in people]
    return [sample_events.activity(name, *starts, **data), *credited]


@pytest.fixture
def year(deliver, item):
    """Add a class, three Thursdays of a duty and a day at a shelter to the item's two talks."""
    deliver(
        [
            talk("家政培训班", 46, belongs_to=[item]),
            *duty_day(0, "mei", "lan", belongs_to=[item]),
            *duty_day(7, "mei", belongs_to=[item], title="培训班值班"),
            *duty_day(14, "mei", belongs_to=[item]),
            *duty_day(21),
            *duty_day(1, "fang", duty_id=id_from("shelter"), address=WITHHELD_ADDRESS),
        ]
    )


def sentence_figures(call, *names):
    sentences = [row for row in call()["sentences"] if row["name"] in names]
    return {figure["name"]: figure for row in sentences for figure in row["figures"]}


def test_each_count_leaves_out_the_other_two_and_opens_its_records(call, item):
    figures = sentence_figures(call, "held", item)
    assert {name: figure["value"] for name, figure in figures.items()} == {
        "held.activities": 2,
        "held.reached": 384,
        "held.duty_days": 4,
        "held.duty_people": 3,
        "held.duty_hours": 7.5,
        f"{item}.activities": 2,
        f"{item}.reached": 384,
        f"{item}.duty_days": 3,
        f"{item}.courses": 1,
        f"{item}.learners": 46,
    }
    for figure in figures.values():
        assert call(figure["lines"])["value"] == figure["value"]
    assert len(call(figures["held.duty_days"]["lines"])["items"]) == 4


def test_the_hours_of_all_duties_follow_the_named_ones(call, item):
    assert "共有3名志愿者参加值班，值班时长7.5小时" in paragraphs(call())[item]["text"]


def test_edited_text_keeps_the_meaning_of_its_figures(call):
    text = "共{{held.sessions}}场次，含值班{{held.duties}}班次，{{held.guests}}人次。"
    report = call("/sentences", {"name": "held", "text": text})
    assert report["sentences"][0]["text"] == "共11场次，含值班8班次，430人次。"


def test_the_editor_offers_no_total_that_adds_the_counts_up(app, visitor):
    page = visitor(app, "0" * 24, [("coordinator", VILLAGE_PATH)]).get("/desk/report/2026")
    assert "{{值班·值班天数}}" in page.text
    assert "{{活动·场次}}" not in page.text


def test_a_target_in_sessions_is_not_met_by_duty_shifts(call):
    [planned] = call(f"/api/v1/plans/2026?organisation_id={VILLAGE}")["items"]
    assert [target["reached"] for target in planned["targets"]] == [3]


@pytest.mark.parametrize(("reader", "host"), [(VILLAGE, ""), (TOWN, "村妇联")])
def test_each_duty_has_its_own_figures_except_at_a_shelter(store, clock, item, reader, host):
    context = make_context(store, clock, RegistersSettings())
    by = Identity("0" * 24, "1", (Grant("coordinator", TOWN_PATH),))
    scope = FigureScope(store.replicas.organisation(reader), period_of(2026), by, context)
    [duty] = load_duties(scope)
    assert (duty.title, duty.organisation, duty.links) == ("妇女之家值班", host, [item])
    assert duty.when == ("每周四上午", "on Thursday mornings")
    values = {name: fact.number.value for name, fact in duty_facts([duty], scope).items()}
    assert values == {f"{HOME}.days": 3, f"{HOME}.people": 2, f"{HOME}.hours": 6}


def test_nothing_is_counted_by_its_room(call, deliver, clock):
    clock.now = MARCH + timedelta(days=1)
    school = {
        "title": "家长学校",
        "type": "school",
        "address": "文化路",
        "organisation_id": VILLAGE,
    }
    school_id = call("/api/v1/places", school, status=201)["place_id"]
    deliver([talk("工作例会", 12, place_id=school_id)])
    assert [*sentence_figures(call, "schools")] == ["schools.schools"]


def test_the_upgrade_marks_the_sessions_of_earlier_classes(store, make_database):
    expected = list(store.database.lines.find().sort("_id"))
    marked = {row["_id"]: row for row in expected if TRAINING in row.get("ids", ())}
    earlier = {
        key: row | {"ids": [link for link in row["ids"] if link != TRAINING]}
        for key, row in marked.items()
    }
    store.transaction(lambda session: store.lines.put(marked, earlier, session))
    store.database.held_sums.delete_many({"links": TRAINING})
    before = {name: list(store.database[name].find()) for name in ("lines", "held_sums")}
    [step] = (step for step in STEPS if step.work is mark_training_sessions)
    after = check_migration(make_database("old"), step, before)
    assert len(marked) == 1
    assert after["lines"] == expected
    assert any(TRAINING in sheet["links"] for sheet in after["held_sums"])


def word_table(call, heading):
    """Return the rows of the first annexed table that has a column with this heading."""
    tables = word_document(call).tables
    grids = ([[cell.text for cell in row.cells] for row in table.rows] for table in tables)
    return next((grid for grid in grids if heading in grid[0]), None)


@pytest.mark.parametrize("heading", ["月份", "单位名称"])
def test_the_annex_keeps_the_three_counts_apart(call, heading):
    heads, row = word_table(call, heading)
    cells = dict(zip(heads, row, strict=True))
    names = ("开展活动（场）", "服务群众（人次）", "举办培训（期）", "值班（天）")
    assert [cells[name] for name in names] == ["2", "384", "1", "4"]


def test_excel_keeps_its_columns_and_appends_the_three_counts(call):
    [sheet] = (
        sheet for sheet in read_sheets("x.xlsx", call("?format=xlsx")) if sheet.name == "按月"
    )
    heads, row = (line.cells[1::2] for line in sheet.lines)  # without last year's columns
    assert list(heads[:4]) == ["场次", "服务群众人次", "志愿服务人次", "服务小时"]
    assert list(row) == ["11", "430", "6", "9.5", "2", "384", "1", "4"]


def test_the_annex_has_the_targets_as_they_were_submitted(call, deliver, item):
    call("/sentences", {"name": item, "left": True})
    assert word_table(call, "全年目标") is None
    call("/sentences", {"name": item, "left": False})
    call("/send", {})
    deliver([talk("迟报", 5, belongs_to=[item])])
    assert word_table(call, "全年目标")[1:] == [
        ["1", "助老行动", "活动场次", "场", "3", "3", "100"]
    ]


def test_a_report_submitted_by_an_earlier_release_keeps_its_tables(call, store):
    call("/send", {})
    sent = store.database.reports.find_one()["sent"]
    del sent["targets"]
    for row in (*sent["months"], *sent["organisations"]):
        for totals in (row["now"], row["before"]):
            for name in ("activities", "reached", "courses", "duty_days"):
                del totals[name]
    store.database.reports.update_one({}, {"$set": {"sent": sent}})
    heads, row = word_table(call, "月份")
    assert (len(heads), row[2]) == (10, "11")
    assert word_table(call, "全年目标") is None
    assert call("?format=xlsx")
