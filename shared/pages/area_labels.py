"""The areas that an office may hide, named by the work that it would do in them."""

from shared.pages.menu import OPTIONAL_AREAS
from shared.pages.words import t

TOWN_AREAS = ("families", "rights_desk")
"""The areas that set-up proposes to a town."""
_WORK = {
    "families": ("走访、慰问困难家庭", "visiting and helping families"),
    "rights_desk": ("接待妇女求助", "taking women's requests for help"),
    "plans": ("制订年度计划，跟踪进度", "setting the year's targets and following them"),
    "venues": ("管理妇女之家等场所", "running women's centres and other places"),
    "training": ("查看志愿者的培训记录", "keeping volunteers' training records"),
    "honours": ("评选、表彰志愿者", "choosing and honouring volunteers"),
    "rewards": ("用服务时长兑换物品", "giving goods for hours volunteered"),
    "projects": ("申报项目，管理经费", "applying for projects and managing their money"),
}


def describe_areas() -> list[tuple[str, str]]:
    """Return each optional area's key and label, such as "关爱：走访、慰问困难家庭"."""
    return [
        (key, t(f"{area.zh}：{_WORK[key][0]}", f"{area.en}: {_WORK[key][1]}"))
        for key, area in OPTIONAL_AREAS.items()
    ]
