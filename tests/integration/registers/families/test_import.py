"""Import families from an office's spreadsheet.

``village`` (village.py) calls the API and opens pages as ``director``, the village's coordinator,
unless another caller is given: ``county`` is on the county's desk for confidential cases, and
``neighbour`` coordinates another town. A job counts people as ``accepted``, ``repeated`` (imported
before) or ``refused``. Rows with the same household number (户号) form one family. MOTHER and CHILD
are identity card numbers.
"""

import io

import pytest
from webtest import Upload

from services.registers.casework.families.cases.importing import FamilyImporter
from services.registers.workspace.import_export.cases.jobs import run_imports
from shared.imports import sheets
from shared.imports.mapping import add_choices
from tests.integration.registers.desks import COUNTY, OTHER_TOWN, TOWN, VILLAGE, add_person
from tests.integration.registers.families.import_helpers import finish, import_families, upload
from tests.integration.registers.families.village import identity_number
from tests.support.import_answers import agree_with
from tests.support.import_reviews import accept_proposals, save

MOTHER, CHILD = identity_number("19800305"), identity_number("20170601", 1)
HEADER = "户号,姓名,身份证号码,困难类别,建档依据,家庭住址,电话,最近走访日期\n"
TABLE = (
    f"{HEADER}1,李秀兰,{MOTHER},低保、大病,本人同意,桥头3号,138 0000 0421,2026年8月1日\n"
    f"1,李小军,{CHILD},困境儿童,,,,\n"
    ",王桂花,无,独居老人,本人同意,河西9号,,\n"
    "备注：王桂花耳背,,,,,,,\n"
)


def assert_nothing_in_clear(village):
    stored = village.dump()
    assert not [text for text in ("秀兰", "桂花", "桥头", MOTHER, "00000421") if text in stored]


def test_households_are_imported_once(village):
    job = import_families(village, TABLE)
    assert (job["problems"], job["accepted"]) == ([], 3)
    alone, family = village.get("families/due")["items"]
    assert (alone["name"], family["children"]) == ("王桂花", ["李小军"])
    assert family["types"] == ["low_income", "illness", "child_in_need"]
    job = import_families(village, TABLE)
    assert (job["problems"], job["accepted"], job["repeated"]) == ([], 0, 3)


@pytest.mark.parametrize("first_uploader", ["director", "county"])
def test_uploading_again_does_not_bring_back_a_closed_family(village, first_uploader):
    def upload_as(caller):
        job = import_families(village, TABLE, by=caller)
        return job["accepted"], job["repeated"]

    uploader = getattr(village, first_uploader)
    assert upload_as(uploader) == (3, 0)
    for family in village.get("families")["items"]:
        village.post(f"families/{family['family_id']}/close", reason="迁出本村")
    assert [upload_as(uploader), upload_as(village.director)] == [(0, 3), (0, 3)]


def test_uploading_again_for_a_villages_successor_adds_nothing(village):
    def upload_into(organisation_id, caller):
        import_families(village, TABLE, by=caller, organisation_id=organisation_id)
        return village.database.families.count_documents({})

    assert upload_into(VILLAGE, village.director) == 2
    village.database.organisations.update_one(
        {"_id": VILLAGE}, {"$set": {"successor_id": OTHER_TOWN}}
    )
    assert upload_into(OTHER_TOWN, village.neighbour) == 2


def test_duplicates_and_errors_name_their_cause(village):
    """``rows`` maps each row to part of its error. The one valid row is not imported either."""
    village.add_family(address="桥头3号")
    rows = {
        ",李秀兰,,重病,本人同意,桥头5号,,": "家2026-0001",
        ",王桂花,,重病,本人同意,,,": "",
        ",王桂花,,残疾,本人同意,,,": "与第 3 行",
        ",赵一,3.30100E+17,重病,本人同意,,,": "前15位",
        ",赵二,,桥头,本人同意,,,": "单亲/重病",
        ",赵三,,重病,,桥头,,": "必填",
    }
    job = import_families(village, HEADER + "\n".join(rows))
    for problem, text in zip(job["problems"], filter(None, rows.values()), strict=True):
        assert text in str(problem)
    assert len(village.get("families")["items"]) == 1
    assert_nothing_in_clear(village)


def test_an_interrupted_import_resumes_and_skips_a_family_added_meanwhile(village, monkeypatch):
    answers = agree_with(finish(village, upload(village, TABLE, dry_run="true")))
    job_id = upload(village, TABLE, mapping=(io.BytesIO(add_choices(None, answers)), "a.json"))
    with monkeypatch.context() as patch:
        patch.setattr(FamilyImporter, "write", lambda *_: 1 / 0)
        with pytest.raises(ZeroDivisionError):
            finish(village, job_id)
    assert village.database.imports_staged.count_documents({}) == 2
    assert_nothing_in_clear(village)
    village.add_family("王桂花")
    job = finish(village, job_id)
    assert (job["state"], job["accepted"], job["refused"]) == ("done", 2, 1)
    assert len(village.get("families")["items"]) == 2


def test_only_the_uploader_sees_sample_values(village):
    job = import_families(village, TABLE, preview="true")
    url = f"/desk/families/import/{job['id']}?columns=1"
    assert "李秀兰" in village.browser().get(url)
    village.browser(village.county).get(url, status=403)
    village.browser(village.neighbour).get(url, status=403)


def test_only_coordinators_of_the_area_use_the_import(village):
    job_id, volunteer = upload(village, TABLE, preview="true"), village.add_volunteer("甲")
    rules = [rule for rule in village.app.url_map.iter_rules() if "imports/families" in rule.rule]
    assert rules
    for rule in rules:
        path = rule.rule.removeprefix("/api/v1/").replace("<job_id>", job_id)
        method = "GET" if "GET" in rule.methods else "POST"
        for outsider in (volunteer, village.neighbour) if rule.arguments else (volunteer,):
            assert village.call(method, path, outsider, json={}).status_code == 403, path


def test_a_county_imports_its_childrens_register_for_a_village(village):
    table = (
        "2026年留守儿童花名册,,,,,\n序号,姓名,性别,出生日期,现居住地,委托监护人及关系\n"
        "1,林小雨,女,2018.5.2,桥头3号,奶奶\n"
    )
    page = village.browser(village.county).get("/desk/families/import")
    form = next(form for form in page.forms.values() if "file" in form.fields)
    form["organisation_id"], form["file"] = VILLAGE, Upload("a.csv", table.encode("gbk"))
    page = form.submit().follow()
    form = next(form for form in page.forms.values() if "all_types" in form.fields)
    form["all_types"], form["all_consent"] = "留守儿童", "guardian"
    preview = form.submit()
    run_imports(context=village.context)
    next(form for form in preview.follow().forms.values() if "decide" in form.action).submit()
    run_imports(context=village.context)
    [child] = village.post("registers/children/export", reason="核对")["items"]
    assert (child["name"], child["birth_date"], child["guardian"]) == (
        "林小雨",
        "2018-05-02",
        "奶奶",
    )
    assert "林" not in str(village.get("families", village.county))


@pytest.mark.parametrize("language", ["zh", "en"])
def test_the_template_has_every_column(village, language):
    table = sheets.template(FamilyImporter.columns, language, "csv").decode("utf-8-sig")
    job = import_families(village, table.splitlines()[0] + "\nLi,Disability,Legal duty")
    assert (job["problems"], job["ignored"], job["accepted"]) == ([], [], 1)


def test_a_relative_without_a_household_number_joins_the_household_above(village):
    people = ("1,钱兰,户主", ",钱小,女儿", ",赵兰,本人")
    rows = "".join(f"{person},低保,本人同意\n" for person in people)
    job = import_families(village, f"户号,姓名,与户主关系,困难类别,建档依据\n{rows}")
    assert job["problems"] == []
    families = {family["name"]: family["children"] for family in village.get("families")["items"]}
    assert families == {"钱兰": ["钱小"], "赵兰": []}


def test_birth_month_column_is_read_and_dates_show_no_weekday(village):
    table = (
        "姓名,出生年月,身份证号,困难类别,建档依据\n"
        f"李小军,2017.06,{CHILD},重病,监护人同意\n林小雨,2018.5.2,,重病,监护人同意\n"
    )
    assert import_families(village, table)["problems"] == []
    families = village.database.families.find({"child_count": 1})
    pages = [village.browser().get(f"/desk/families/{row['_id']}").text for row in families]
    assert len(pages) == 2
    assert "2018年5月2日" in "".join(pages)


@pytest.mark.parametrize(
    ("cell", "stored", "children"),
    [("1970年5月", "1970-05", []), ("2008.08", "2008-08", []), ("2008年", "2008", ["林小雨"])],
)
def test_a_partial_birth_date_is_kept_and_counts_as_a_childs_unless_it_proves_an_adult(
    village, cell, stored, children
):
    """Today is 28 September 2026."""
    table = f"姓名,出生日期,困难类别,建档依据\n林小雨,{cell},重病,本人同意\n"
    assert import_families(village, table)["problems"] == []
    [family] = village.get("families")["items"]
    page = village.browser().get(f"/desk/families/{family['family_id']}/change")
    form = next(form for form in page.forms.values() if "birth_date" in form.fields)
    assert "date" not in form["birth_date"].attrs.get("type", "")
    form.submit(status=303)
    family = village.get(f"families/{family['family_id']}")
    assert (family["birth_date"], family["children"]) == (stored, children)


def test_someone_who_may_be_under_14_cannot_consent_alone(village):
    body = village.family(birth_date="2012")
    assert village.refusal("families", **body) == "guardian-must-consent"


def test_a_wrong_household_size_is_refused_without_storing_a_cell(village):
    table = (
        "户主姓名,姓名,与户主关系,家庭人口,困难类别,建档依据\n"
        "李秀兰,李秀兰,户主,3,低保对象,本人同意\n李秀兰,王桂花,母亲,,,\n"
    )
    job = import_families(village, table)
    assert (job["accepted"], job["refused"]) == (0, 2)
    assert "家庭人口与表中列出的本户人数（2人）" in str(job["problems"])
    assert_nothing_in_clear(village)


@pytest.mark.parametrize(("choice", "filed_under"), [("own", COUNTY), ("listed", TOWN)])
def test_uploader_chooses_where_to_file_families_that_nobody_could_read(
    village, choice, filed_under
):
    """TOWN, named "Town 2", has no coordinator."""
    worker = add_person(village.database, "县干事", COUNTY, "coordinator")
    table = "姓名,所在村,住址,困难类别,建档依据\n何月娥,Town 2,3组,低保,履行法定职责\n".encode()
    browser = village.browser(worker)
    page = browser.get("/desk/families/import")
    form = next(form for form in page.forms.values() if "file" in form.fields)
    form["organisation_id"], form["file"] = COUNTY, Upload("a.csv", table)
    accept_proposals(form.submit().follow()).mustcontain("归入各村")

    def upload_with(choices, **options):
        options |= {"by": worker, "organisation_id": COUNTY}
        return import_families(village, table.decode(), choices, **options)["id"]

    mapping = {"answers": {"families without a coordinator": choice}}
    preview = browser.get(f"/desk/families/import/{upload_with(mapping, preview='true')}")
    preview.mustcontain("年龄不详，按儿童对待：何月娥")
    upload_with(mapping)
    upload_with(None)
    [family] = village.database.families.find()
    assert family["organisation_id"] == filed_under
    page = browser.get(f"/desk/families/{family['_id']}")
    assert ("何月娥" in page, "还没有妇联干部账号" in page) == (choice == "own", choice == "listed")


def test_a_lone_householder_is_not_filed_as_the_child_unasked(village):
    table = "户主姓名,困难类别,建档依据\n李秀兰,留守儿童,本人同意\n"

    def run(answer):
        choices = f'{{"answers": {{"age of lone heads": "{answer}"}}}}'.encode()
        mapping = {"mapping": (io.BytesIO(choices), "mapping.json")} if answer else {}
        job = finish(village, upload(village, table, **mapping))
        return job["accepted"], job["refused"]

    assert [*map(run, ("", "adult", "adult"))] == [(0, 1), (1, 0), (0, 0)]
    assert village.get("families/due")["items"][0]["children"] == []


def review(village, table):
    page = village.browser().get("/desk/families/import")
    form = next(form for form in page.forms.values() if "file" in form.fields)
    form["file"] = Upload("a.csv", table.encode())
    return form.submit().follow()


def accept(village, page, also=None):
    """Accept the proposals and whatever mentions ``also``. Return the last review and families."""
    page = save(page, all_consent="duty")
    while button := page.html.select_one(".answer.is-proposed"):
        answers = {"confirm": button["value"]}
        for label in page.html.select(".question label"):
            if also and also in label.text:
                answers[page.html.find(id=label["for"])["name"]] = "on"
        if also and also in "".join(item.text for item in page.html.select(".quoted")):
            answers[f"tick_{button['value']}"] = "on"
        page = save(page, **answers)
    next(form for form in page.forms.values() if "decide" in form.action).submit()
    run_imports(context=village.context)
    families = (village.get(f"families/{row['_id']}") for row in village.database.families.find())
    return page, {family["name"]: family for family in families}


@pytest.mark.parametrize(("also", "children"), [(None, ["任彩娟", "王大海"]), ("18周岁", [])])
def test_the_uploader_says_who_is_an_adult_and_a_helper_is_no_relative(village, also, children):
    table = (
        "户主,困难妇女,,类别,结对干部,\n,姓名,电话,,姓名,电话\n"
        "王大海,任彩娟,13753460498,低保,何静,13957530001\n孟大山,孟小华,,孤儿,何静,13957530001\n"
    )
    page = review(village, table)
    page.mustcontain(no="在下方填写年龄")
    page, families = accept(village, page, also)
    page.mustcontain("任彩娟、王大海 (户主) · 低收入")
    assert [families[name]["children"] for name in ("任彩娟", "孟小华")] == [children, ["孟小华"]]


def test_a_statement_of_adulthood_spares_descendants_pupils_and_stated_ages(village):
    table = (
        "户号,姓名,与户主关系,年龄,就读学校,类别\n1,钱兰,户主,,,低保\n1,钱小,女儿,,,\n"
        "2,赵兰,户主,16,,低保\n3,孙兰,户主,,一中,低保\n"
    )
    _, families = accept(village, review(village, table), "18周岁")
    assert {name for f in families.values() for name in f["children"]} == {"钱小", "赵兰", "孙兰"}


def test_situations_in_prose_take_one_answer_and_the_review_states_the_rest(village):
    table = (
        "儿童姓名,监护人,关系,家庭情况\n王梓涵,屠彩娟,奶奶,留守，父母在广东\n"
        "李浩,楼美华,母亲,单亲，非低保\n孙悦,章小燕,母女,母亲患乳腺癌\n"
    )
    page, families = accept(village, review(village, table))
    page.mustcontain("委托监护人：屠彩娟", "按成年人登记：楼美华", "默认为：30天")
    assert {name: (f["types"], f["guardian"], f["needs"]) for name, f in families.items()} == {
        "王梓涵": (["left_behind"], "屠彩娟", "留守，父母在广东"),
        "李浩": (["single_parent"], "", "单亲，非低保"),
        "孙悦": (["cancer"], "", "母亲患乳腺癌"),
    }


def test_a_statement_of_adulthood_covers_short_words_for_adults_only(village):
    words = {
        "赵兰": "妻",
        "钱兰": "之母",
        "孙兰": "儿媳",
        "李兰": "母女",
        "周兰": "妹",
        "吴兰": "女",
    }
    table = "户号,姓名,与户主关系,类别\n1,王强,户主,低保\n"
    table += "".join(f"1,{name},{word},\n" for name, word in words.items())
    _, families = accept(village, review(village, table), "18周岁")
    assert families["王强"]["children"] == ["李兰", "周兰", "吴兰"]


@pytest.mark.parametrize(("answer", "count"), [(0, 2), (1, 3)])
def test_new_children_with_one_carer_and_phone_are_asked_about(village, answer, count):
    table = "姓名,监护人,电话,类别,建档依据\n" + "".join(
        f"{name},邱阿珍,1375752999{digit},留守儿童,监护人同意\n"
        for name, digit in (("徐涵", 1), ("骆欣", 2), ("徐轩", 1))
    )

    def run(choices):
        return import_families(village, table, choices)

    choices = {"headings": {"电话": "phone"}}
    [question] = run(choices)["questions"]
    choices |= question["options"][answer]["choices"]
    assert (run(choices)["accepted"], run(choices)["repeated"]) == (3, 3)
    assert village.database.families.count_documents({}) == count


def test_a_parent_in_a_column_of_carers_is_no_entrusted_carer(village):
    table = "儿童姓名,现由谁照看,关系,类别\n夏雨,蔡红,母亲,低保\n樊悦,樊丽,姑姑,低保\n"
    _, families = accept(village, save(review(village, table), answer_0="0"))
    assert {name: row["guardian"] for name, row in families.items()} == {"夏雨": "", "樊悦": "樊丽"}
