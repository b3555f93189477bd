"""The standing sections of a work report, and the place of each yearly sentence in them."""

from typing import NamedTuple

from services.registers.domain.report.sentences import Words

OPENING, OTHER, SHORTCOMINGS, OUTLOOK = "opening", "other", "shortcomings", "outlook"
SECTIONS: dict[str, Words] = {
    "projects": ("公益项目实施", "Projects"),
    "activities": ("经常性活动", "Regular activities"),
    "care": ("维权服务与关爱帮扶", "Rights and welfare"),
    "building": ("组织、阵地和队伍建设", "Organisations, venues and teams"),
    OTHER: ("其他工作", "Other work"),
    "honours": ("表彰和荣誉", "Honours"),
    SHORTCOMINGS: ("存在的问题和不足", "Shortcomings"),
}
"""These follow the opening and the plan's chapters, and precede the outlook."""


class Topic(NamedTuple):
    """A sentence's section, its name in the editor, and the Chinese words that lead into it."""

    section: str
    label: Words
    lead: str = ""


TOPICS = {
    "held": Topic(OPENING, ("活动", "Activities")),
    "volunteers": Topic(OPENING, ("志愿服务", "Volunteering")),
    "courses": Topic("building", ("培训", "Training"), "组织教育培训。"),
    "help": Topic("care", ("信访", "Help requests"), "受理群众诉求。"),
    "consoled": Topic("care", ("慰问", "Support visits"), "开展走访慰问。"),
    "children": Topic("care", ("儿童关爱", "Children"), "关爱儿童成长。"),
    "others": Topic("care", ("民生实事", "Other bodies"), "关注妇女民生。据有关单位统计，"),
    "places": Topic("building", ("阵地", "Venues"), "建设服务阵地。"),
    "teams": Topic("building", ("服务队", "Teams"), "组建志愿队伍。"),
    "units": Topic("building", ("组织建设", "Federations"), "推进组织覆盖。"),
    "posts": Topic("honours", ("巾帼文明岗", "Model workplaces")),
    "awards": Topic("honours", ("评选表彰", "Awards")),
    "honours": Topic("honours", ("荣誉", "Honours")),
}


def topic_of(sentence: str) -> Topic:
    return TOPICS.get(sentence) or Topic(OTHER, SECTIONS[OTHER])
