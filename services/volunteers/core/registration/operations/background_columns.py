"""The import's columns for a volunteer's background, with the spellings that offices use."""

from collections.abc import Mapping, Sequence
from itertools import product

from shared.contracts.volunteer_background import (
    BACKGROUND_FIELDS,
    ETHNICITIES,
    MAX_WORKPLACE_LENGTH,
)
from shared.imports.columns import Column, text_up_to

_HELP = ("可不填。只有本人和妇联干部可见。", "Optional. Only she and her coordinators see it.")
# 是 and 否 answer the heading 是否党员 (party member?).
_POLITICAL_SPELLINGS = {
    "party_member": (
        "党员",
        "中共",
        "共产党员",
        "中国共产党党员",
        "正式党员",
        "中共正式党员",
        "是",
    ),
    "probationary_member": ("预备党员", "党员(预备)", "中共党员(预备)", "预备"),
    "party_applicant": ("积极分子",),
    "league_member": ("团员", "共青团", "中国共产主义青年团团员"),
    "masses": ("普通群众", "人民群众", "普通居民", "普通公民"),
    "non_member": ("非中共党员", "否"),
    "independent": ("无党派", "无党派民主人士"),
    "other_party": ("民主党派成员",),
    "revolutionary_committee": ("民革", "民革会员"),
    "democratic_league": ("民盟",),
    "construction_association": ("民建",),
    "promoting_democracy": ("民进",),
    "peasants_and_workers": ("农工党", "农工党员", "农工民主党"),
    "zhi_gong": ("致公党", "致公党员"),
    "jiusan": ("九三学社", "九三"),
    "taiwan_league": ("台盟",),
}
_EDUCATION_NAMES = {
    "doctorate": ("博士研究生", "博士"),
    "master": ("硕士研究生", "硕士"),
    "postgraduate": ("研究生",),
    "bachelor": ("本科", "大学本科", "大学", "大本", "学士"),
    "college": ("大专", "专科", "大学专科", "高职"),
    "vocational": ("中专", "中职", "中师", "中技", "技校", "职高", "职业高中", "中等专科"),
    "senior_high": ("高中", "普通高中"),
    "junior_high": ("初中",),
    "primary": ("小学",),
    "no_schooling": ("未上学", "没上过学", "文盲"),
}
_EDUCATION_SPELLINGS = {
    value: tuple(map("".join, product(("", "在职", "函授"), names, ("", "学历", "文化", "毕业"))))
    for value, names in _EDUCATION_NAMES.items()
}
_ETHNIC_SPELLINGS = {
    **{value: [zh.removesuffix("族")] for value, (zh, _) in ETHNICITIES.items()},
    "mongol": ["蒙古", "蒙", "蒙族"],
    "uyghur": ["维吾尔", "维", "维族"],
}


def _choice_column(
    name: str, spellings: Mapping[str, Sequence[str]], example: str, *headings: str
) -> Column:
    field = BACKGROUND_FIELDS[name]
    choices = {value: (*words, *spellings[value]) for value, words in field.choices.items()}
    return Column(name, *field.words, *_HELP, choices=choices, example=example, also=headings)


BACKGROUND_COLUMNS = (
    _choice_column(
        "political_status", _POLITICAL_SPELLINGS, "群众", "政治面目", "是否党员", "是否中共党员"
    ),
    _choice_column("ethnicity", _ETHNIC_SPELLINGS, "汉族", "族别"),
    _choice_column(
        "education",
        _EDUCATION_SPELLINGS,
        "高中",
        "学历",
        "最高学历",
        "文化水平",
        "文化",
        "教育程度",
    ),
    Column(
        "workplace",
        *BACKGROUND_FIELDS["workplace"].words,
        *_HELP,
        parse=text_up_to(MAX_WORKPLACE_LENGTH),
        also=("现工作单位", "工作单位名称", "工作单位及职务", "工作单位和职务", "单位及职务"),
    ),
)
