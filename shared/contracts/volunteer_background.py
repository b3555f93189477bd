"""A volunteer's background: 政治面貌, 民族, 文化程度 and 工作单位.

All four are optional and sensitive, so only she and her coordinators read them. A record stores
each under its name, and "" or no entry means that it is unknown. The choices follow GB/T 4762,
GB/T 3304 and GB/T 4658, with a few more that offices' lists have.
"""

from collections.abc import Mapping
from typing import Any, Final, NamedTuple

from shared.fields import Field, Words

POLITICAL_STATUSES: dict[str, Words] = {
    "party_member": ("中共党员", "CPC member"),
    "probationary_member": ("中共预备党员", "Probationary CPC member"),
    "party_applicant": ("入党积极分子", "CPC applicant"),
    "league_member": ("共青团员", "Youth League member"),
    "masses": ("群众", "No affiliation"),
    "non_member": ("非党员", "Not a CPC member"),
    "independent": ("无党派人士", "Independent public figure"),
    "other_party": ("民主党派", "Member of another party"),
    "revolutionary_committee": ("民革党员", "Revolutionary Committee member"),
    "democratic_league": ("民盟盟员", "Democratic League member"),
    "construction_association": ("民建会员", "National Construction Association member"),
    "promoting_democracy": ("民进会员", "Association for Promoting Democracy member"),
    "peasants_and_workers": ("农工党党员", "Peasants and Workers Party member"),
    "zhi_gong": ("致公党党员", "Zhi Gong Party member"),
    "jiusan": ("九三学社社员", "Jiusan Society member"),
    "taiwan_league": ("台盟盟员", "Taiwan Self-Government League member"),
}
EDUCATION_LEVELS: dict[str, Words] = {
    "doctorate": ("博士研究生", "Doctorate"),
    "master": ("硕士研究生", "Master's degree"),
    "postgraduate": ("研究生", "Postgraduate"),
    "bachelor": ("本科", "Bachelor's degree"),
    "college": ("大专", "College diploma"),
    "vocational": ("中专", "Vocational school"),
    "senior_high": ("高中", "Senior high school"),
    "junior_high": ("初中", "Junior high school"),
    "primary": ("小学", "Primary school"),
    "no_schooling": ("未上过学", "No schooling"),
}
_MINORITIES = {
    "蒙古族": "Mongol", "回族": "Hui", "藏族": "Tibetan", "维吾尔族": "Uyghur", "苗族": "Miao",
    "彝族": "Yi", "壮族": "Zhuang", "布依族": "Bouyei", "朝鲜族": "Korean", "满族": "Manchu",
    "侗族": "Dong", "瑶族": "Yao", "白族": "Bai", "土家族": "Tujia", "哈尼族": "Hani",
    "哈萨克族": "Kazakh", "傣族": "Dai", "黎族": "Li", "傈僳族": "Lisu", "佤族": "Wa",
    "畲族": "She", "高山族": "Gaoshan", "拉祜族": "Lahu", "水族": "Sui", "东乡族": "Dongxiang",
    "纳西族": "Naxi", "景颇族": "Jingpo", "柯尔克孜族": "Kyrgyz", "土族": "Tu", "达斡尔族": "Daur",
    "仫佬族": "Mulao", "羌族": "Qiang", "布朗族": "Blang", "撒拉族": "Salar", "毛南族": "Maonan",
    "仡佬族": "Gelao", "锡伯族": "Xibe", "阿昌族": "Achang", "普米族": "Pumi", "塔吉克族": "Tajik",
    "怒族": "Nu", "乌孜别克族": "Uzbek", "俄罗斯族": "Russian", "鄂温克族": "Ewenki",
    "德昂族": "Deang", "保安族": "Bonan", "裕固族": "Yugur", "京族": "Gin", "塔塔尔族": "Tatar",
    "独龙族": "Derung", "鄂伦春族": "Oroqen", "赫哲族": "Hezhen", "门巴族": "Monba",
    "珞巴族": "Lhoba", "基诺族": "Jino",
}  # fmt: skip
ETHNICITIES: dict[str, Words] = {
    "han": ("汉族", "Han"),
    **{en.lower(): (zh, en) for zh, en in _MINORITIES.items()},
    "other": ("其他", "Other"),
}

BACKGROUND_NAMES: Final = ("political_status", "ethnicity", "education", "workplace")
MAX_WORKPLACE_LENGTH = 100


def _choice(name: str, zh: str, en: str, choices: Mapping[str, Words]) -> Field:
    return Field(
        name=name, zh=zh, en=en, kind="choice", choices=choices, required=False, blank=None
    )


BACKGROUND_FIELDS = {
    "political_status": _choice(
        "political_status", "政治面貌", "political status", POLITICAL_STATUSES
    ),
    "ethnicity": _choice("ethnicity", "民族", "ethnicity", ETHNICITIES),
    "education": _choice("education", "文化程度", "education", EDUCATION_LEVELS),
    "workplace": Field(
        name="workplace",
        zh="工作单位",
        en="workplace",
        maximum=MAX_WORKPLACE_LENGTH,
        required=False,
        blank=None,
    ),
}


class Group(NamedTuple):
    """Several values that a leader asks about together."""

    words: Words
    values: tuple[str, ...]


_DEGREES = ("doctorate", "master", "postgraduate", "bachelor")
GROUPS = {
    "political_status": {
        "party": Group(
            ("中共党员（含预备党员）", "CPC members, including probationary"),
            ("party_member", "probationary_member"),
        )
    },
    "ethnicity": {
        "minority": Group(
            ("少数民族", "Ethnic minorities"), (*map(str.lower, _MINORITIES.values()),)
        )
    },
    "education": {
        "bachelor_or_above": Group(("本科及以上", "Bachelor's degree or above"), _DEGREES),
        "college_or_above": Group(("大专及以上", "College or above"), (*_DEGREES, "college")),
    },
}
"""The further values of each field's filter."""

_OTHER_PARTIES = {
    *("revolutionary_committee", "democratic_league", "construction_association"),
    *("promoting_democracy", "peasants_and_workers", "zhi_gong", "jiusan", "taiwan_league"),
}
_MORE_EXACT = {
    "non_member": POLITICAL_STATUSES.keys() - {"party_member", "probationary_member"},
    "other_party": _OTHER_PARTIES,
    "postgraduate": {"doctorate", "master"},
}


def list_meanings(value: str) -> set[str]:
    """Return the value and the more exact ones for which it may stand.

    >>> sorted(list_meanings("postgraduate"))
    ['doctorate', 'master', 'postgraduate']
    """
    return {value, *_MORE_EXACT.get(value, ())}


class ChoiceFilter(NamedTuple):
    """The stored values that answer a question with yes, and those that leave it open."""

    matching: list[str]
    undecided: list[str | None]


def resolve_filter(name: str, asked: str) -> ChoiceFilter:
    """Resolve a field's value or group.

    >>> resolve_filter("education", "master")
    ChoiceFilter(matching=['master'], undecided=[None, '', 'postgraduate'])
    """
    group = GROUPS[name].get(asked)
    wanted = set(group.values) if group else list_meanings(asked)
    found = ChoiceFilter([], [None, ""])
    for value in BACKGROUND_FIELDS[name].choices:
        if list_meanings(value) <= wanted:
            found.matching.append(value)
        elif list_meanings(value) & wanted:
            found.undecided.append(value)
    return found


def get_background(person: Mapping[str, Any]) -> dict[str, str]:
    """Return the known values of a record, by field."""
    return {name: person[name] for name in BACKGROUND_NAMES if person.get(name)}


def word_background(background: Mapping[str, str], language: str) -> dict[str, str]:
    """Return the known values as people read them.

    >>> word_background({"ethnicity": "hui", "workplace": "镇卫生院"}, "zh")
    {'ethnicity': '回族', 'workplace': '镇卫生院'}
    """
    return {
        name: BACKGROUND_FIELDS[name].choices.get(value, (value, value))[language != "zh"]
        for name, value in background.items()
    }
