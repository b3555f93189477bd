"""A term has one meaning, and retired Chinese terms stay out of the product and its manual."""

import re

from tests.architecture.sources import files, find, name_of

RETIRED = {
    "管理员(?<!系统管理员)(?<!公众号管理员)(?<!数据库管理员)|协调员": "妇联干部 or 系统管理员",
    "组织者": "活动负责人",
    "安装人员": "运维人员",
    "录取": "通过",
    "出事了": "事件上报",
    "有人求助": "登记求助",
    "记活动(?<![登补]记活动)": "补录活动",
    "记走访(?<![登补]记走访)": "登记走访",
    "不能让谁知道(?!？)": "需回避人员",
    "重复的?资料|合并资料|资料合并": "档案",
    "还没有星级": "暂未评星",
    "[1-9d] ?星级": "一星级, from stars()",
    "待决定": "待审定",
    "排班表": "排班 or 值班表",
    "危险警报": "紧急提醒",
}
KEPT = {  # released exports, stored texts and search synonyms
    "docs/api/http.zh.md": "录取",
    "docs/guide/glossary.zh.md": "录取",
    "services/activities/core/rosters/web.py": "排班表",
    "services/activities/core/rosters/operations/series_rota.py": "录取 排班表",
    "services/activities/core/sign_ups/domain/roster_rows.py": "录取",
    "services/hours/reporting/reports/domain.py": "组织者",
    "shared/language/stored_texts.py": "资料合并",
    "shared/office/menu_search.py": "排班表 重复资料",
}
# The one class that each word names. Any other needs a qualified name, such as ``TableChoice``.
RESERVED = {
    "Choice": [],  # no record of the domain has this name
    "Claim": ["services/volunteers/core/people/domain/claims.py"],
    "Duty": ["services/activities/staffing/duties/domain/records.py"],
    "Merger": ["services/volunteers/core/records/domain/types.py"],
    "Plan": ["services/registers/planning/plans/views/document.py"],
    "Question": ["shared/imports/questions.py"],
    "Reading": ["services/registers/core/figures/domain/readings.py"],
}


def test_a_reserved_word_names_one_class() -> None:
    words = "|".join(RESERVED)
    class_or_alias = re.compile(rf"\n(?: *class |type )?({words})(?:[(:\[]| = )")
    homes: dict[str, list[str]] = {word: [] for word in RESERVED}
    for path in files("services", "shared", "deploy"):
        for word in class_or_alias.findall(path.read_text()):
            homes[word].append(name_of(path))
    assert homes == RESERVED


def test_retired_terms_do_not_return() -> None:
    texts = {
        name_of(path): path.read_text()
        for folder in ("services", "shared", "docs")
        for path in find(f"{folder}/**/*")
        if path.name.endswith((".py", ".html", ".zh.md"))
    }
    uses = {
        f"{name}: for {term}, write {replacement}"
        for name, text in texts.items()
        if not text.isascii()
        for pattern, replacement in RETIRED.items()
        for term in re.findall(pattern, text)
        if term not in KEPT.get(name, "").split()
    }
    assert not uses, "\n".join(sorted(uses))
