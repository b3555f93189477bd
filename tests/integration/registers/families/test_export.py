"""A family's own coordinators export it whole, and another office imports it.

``village`` (village.py) calls the API as ``director``, the village's coordinator, unless another
caller is given: ``county`` is above her, and ``neighbour`` coordinates a town without families.
"""

import io
from random import Random
from zipfile import ZipFile

import pytest

from services.registers.casework.families.cases.families import FAMILIES
from services.registers.casework.families.domain import FAMILY_TYPES
from services.registers.workspace.import_export.cases.jobs import run_imports
from shared.cases import SYSTEM, CaseRepository
from shared.spreadsheets import read_sheets
from tests.integration.imports import office
from tests.integration.registers.desks import COUNTY, OTHER_TOWN, VILLAGE
from tests.integration.registers.families.village import identity_number

AWKWARD = (*office.AWKWARD, "甲（女儿）", "户主")


def export(village, organisation_id=VILLAGE, by=None, reason="更换系统", **options):
    path = f"families/export?organisation_id={organisation_id}"
    return village.call("POST", path, by, json={"reason": reason}, **options)


def texts_in(response, name):
    [sheet] = read_sheets("a.xlsx", ZipFile(io.BytesIO(response.data)).read(f"{name}.xlsx"))
    return {text for line in sheet.lines[1:] for text in line.cells}


def generate_family(random, index, name):
    def person(name, serial):
        age = random.choice(
            [
                {"identity_number": identity_number("19800305", index * 10 + serial)},
                {"birth_date": random.choice(["1970", "1970-05", "2008", "2019-01-02"])},
                {"age_group": random.choice(["adult", "child", None]), "sex": "male"},
            ]
        )
        texts = {
            key: random.choice(AWKWARD) for key in ("relation", "ethnicity", "health", "schooling")
        }
        phone = random.choice([None, "13800000421", "0575-85123456"])
        return {"name": name, "phone": phone, **age, **texts}

    notes = ("address", "needs", "registered_address", "parents", "guardian", "assessment", "aid")
    return {
        **person(name, 0),
        **{key: random.choice([*AWKWARD, "", "第一行\n第二行"]) for key in notes},
        "members": [person(f"{name}{n}", n) for n in range(1, random.randint(1, 4))],
        "types": random.sample([*FAMILY_TYPES], random.randint(1, 3)),
        "consent": random.choice(["guardian", "duty"]),
        "every_days": random.randint(1, 366),
        "seen_before": random.choice([None, "2026-01-02"]),
    }


def stored_families(village, organisation_id):
    names = {*(field.name for field in FAMILIES.input_fields), "status", "children"}
    families = CaseRepository(FAMILIES, village.context)
    return {
        family["name"]: {name: family[name] for name in names - {"organisation_id"}}
        for family in families.export({"organisation_id": organisation_id}, "test", by=SYSTEM)
    }


@pytest.mark.parametrize("language", ["zh", "en"])
def test_another_office_imports_the_exported_families_unchanged(village, language):
    random = Random(language)
    for index, name in enumerate(AWKWARD):
        family_id = village.add_family(**generate_family(random, index, name))
        if index % 4 == 0:
            village.post(f"families/{family_id}/close", reason="迁出本村")
    response = export(village, headers={"Accept-Language": language})
    workbook = ZipFile(io.BytesIO(response.data)).read("families.xlsx")
    for expected in ("accepted", "repeated"):
        form = {"organisation_id": OTHER_TOWN, "file": (io.BytesIO(workbook), "families.xlsx")}
        job_id = village.call("POST", "imports/families", village.neighbour, data=form).json["id"]
        run_imports(context=village.context)
        job = village.get(f"imports/families/{job_id}", village.neighbour)
        assert job["problems"] == []
        assert job[expected] == job["accepted"] + job["repeated"] > 0
    assert stored_families(village, OTHER_TOWN) == stored_families(village, VILLAGE)


def test_the_export_has_gifts_pairings_and_visits_and_logs_each_record(village):
    number = identity_number("19800305")
    family_id = village.add_family(identity_number=number)
    village.post("gifts", family_id=family_id, kind="cancer", cash=10000)
    village.pair(family_id, village.add_volunteer("王帮手"))
    village.post("visits", family_id=family_id, outcome="seen", note="屋顶漏水")
    response = export(village, headers={"Idempotency-Key": "k" * 20})
    assert "no-store" in response.headers["Cache-Control"]
    assert {number, "10000", "家2026-0001"} <= texts_in(response, "gifts")
    assert "王帮手" in str(texts_in(response, "pairings"))
    assert "屋顶漏水" in texts_in(response, "visits")
    for kind in ("families", "gifts", "pairings", "visits"):
        key = village.database[kind].find_one()["_id"]
        log = village.get(f"{kind}/{key}/accesses")["items"]
        assert [row["reason"] for row in log if row["action"] == "export"] == ["更换系统"]
    assert number not in village.dump()


def test_only_the_own_coordinator_exports_readable_records_with_a_reason(village):
    volunteer = village.add_volunteer("王帮手")
    village.pair(village.add_family(), volunteer)
    CaseRepository(FAMILIES, village.context).lock(village.add_family("王桂花"), by=SYSTEM)
    for outsider in (volunteer, village.county, village.neighbour):
        assert export(village, by=outsider).status_code == 403
    assert texts_in(export(village, COUNTY, village.county), "families") == set()
    assert export(village, reason=" ").status_code == 422
    assert texts_in(export(village), "families") & {"李秀兰", "王桂花"} == {"李秀兰"}


def test_the_page_warns_and_sends_the_file(village):
    village.add_family()
    page = village.browser().get("/desk/families").click("导出家庭")
    assert "文件不加密" in page
    form = next(form for form in page.forms.values() if "reason" in form.fields)
    form["reason"] = "更换系统"
    assert "families.xlsx" in ZipFile(io.BytesIO(form.submit().body)).namelist()
