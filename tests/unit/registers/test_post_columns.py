"""A committee's sheet with a column for each post gives a row for each woman."""

import pytest

from services.registers.records.committee.cases.importing import CommitteeImporter
from shared.imports.extraction import extract_table
from shared.imports.parsing import RowParser
from tests.unit.registers.custom_registers.sheets import workbook

FIRST = "13800138000"
SECOND = "13900139000"


def read(sheet, merges=""):
    columns = CommitteeImporter.columns
    file = workbook(sheet, merges)
    table = extract_table(columns, None, file, interpret=CommitteeImporter.interpret)
    assert len({row.key for row in table.rows}) == len(table.rows)
    people = []
    for parsed, problems in map(RowParser(columns).parse, table.rows):
        phone = (parsed.values["phone"] or "")[-11:]
        errors = (type(problem.error).__name__ for problem in problems)
        people.append("".join((parsed.values["name"], parsed.values["post"], phone, *errors)))
    return " ".join(people)


@pytest.mark.parametrize(
    ("sheet", "merges", "people"),
    [
        (
            f"主席|联系电话|副主席|执委\n韩梅|{FIRST}|陶兰|沈菊、顾竹",
            "",
            f"韩梅主席{FIRST} 陶兰副主席 沈菊执委 顾竹执委",
        ),
        (
            "执委名单\n妇联主席|副主席（2人）|执委1|执委2\n韩梅|陶兰|沈菊|空缺\n|王芳\n||顾竹",
            "A3:A5",
            "韩梅主席 陶兰副主席 沈菊执委 王芳副主席 顾竹执委",
        ),
        (
            f"主席||副主席\n姓名|电话|姓名|电话\n韩梅|{FIRST}|陶兰|{SECOND}",
            "A1:B1 C1:D1",
            f"韩梅主席{FIRST} 陶兰副主席{SECOND}",
        ),
        (
            f"主席||副主席||执委\n姓名|电话|姓名|电话|姓名\n韩梅||陶兰|{SECOND}|沈菊",
            "",
            f"韩梅主席 陶兰副主席{SECOND} 沈菊执委",
        ),
        (
            f"主席|执委|电话\n韩梅|沈菊、顾竹|{FIRST}",
            "",
            "韩梅主席 沈菊执委DetailOfSeveral 顾竹执委DetailOfSeveral",
        ),
    ],
)
def test_each_name_has_the_post_above_it_and_only_her_own_phone(sheet, merges, people):
    assert read(sheet, merges) == people
