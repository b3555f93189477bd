"""The measures that are proposed for targets as town and county plans word them."""

from datetime import UTC, datetime
from itertools import count

import pytest

from services.registers.core.figures.domain.indicators import INDICATORS, Indicator
from services.registers.planning.plans.domain.drafts import new_draft
from services.registers.planning.plans.domain.measures import list_measures
from services.registers.planning.plans.domain.outline_reader import read_text
from services.registers.planning.plans.domain.rates import RATES
from services.registers.planning.plans.domain.recorded import RECORDED_MEASURES
from services.registers.planning.plans.domain.spans import Span

# Each target's measure and amount in a town of four villages. None is a target without a measure.
TIES = [
    ("全年志愿服务不少于800小时", [("hours", 800)]),
    ("志愿服务时长达到1000小时", [("hours", 1000)]),
    ("全镇巾帼志愿服务时长累计达到2000小时以上", [("hours", 2000)]),
    ("开展志愿服务600小时", [("hours", 600)]),
    ("在石桥村组建服务队，全年志愿服务不少于800小时", [("hours", 800)]),
    ("开展志愿服务，全年不少于500小时", [("hours", 500)]),
    ("敬老服务不少于100小时", [None]),
    ("开展敬老志愿服务，服务时长不少于100小时", [None]),
    ("志愿者年人均服务时长不少于20小时", []),
    ("每名志愿者全年服务不少于20小时", []),
    ("全年值班不少于90天", [("duty_days", 90)]),
    ("值班时长达到500小时", [("duty_hours", 500)]),
    ("安排志愿者值班100次", [None]),
    ("发展志愿者30名", [("new_volunteers", 30)]),
    ("新招募巾帼志愿者50人", [("new_volunteers", 50)]),
    ("新增注册志愿者200名以上", [("new_volunteers", 200)]),
    ("巾帼志愿者达到200名", [None]),
    ("志愿者队伍发展到150人", [None]),
    ("招募法律志愿者10名", [None]),
    ("培育志愿者骨干10名", [None]),
    ("组织志愿者40人参与环境整治", [("volunteers", 40)]),
    ("动员60名巾帼志愿者参加文明创建", [("volunteers", 60)]),
    ("志愿者参与服务300人次", [None]),
    ("培育星级志愿者5名", [("stars", 5)]),
    ("星级志愿者达到20名", [None]),
    ("评定五星级志愿者2名", [None]),
    ("表彰3人", [None]),
    ("选树志愿者典型，表彰3人", [("honours", 3)]),
    ("表彰优秀巾帼志愿者3名", [("honours", 3)]),
    ("评选“最美巾帼志愿者”5名", [("honours", 5)]),
    ("表彰先进个人10名、先进集体5个", [("awards_person", 10), ("awards_group", 5)]),
    ("评选“三八红旗手”10名", [None]),
    ("评选“最美家庭”20户", [None]),
    ("推荐2名志愿者参加县级评选", [None]),
    ("每村建立1支服务队", [("team_villages", 4)]),
    ("每个村（社区）至少组建一支巾帼志愿服务队", [("team_villages", 4)]),
    ("巾帼志愿服务队覆盖3个村", [("team_villages", 3)]),
    ("每村建立2支服务队", [None]),
    ("新成立巾帼志愿服务队2支", [("new_teams", 2)]),
    ("巾帼志愿服务队达到6支", [("teams", 6)]),
    ("组建广场舞队伍3支", [None]),
    ("成立服务队2支、发展志愿者30名", [("new_teams", 2), ("new_volunteers", 30)]),
    ("走访困难家庭20户", [("households", 20)]),
    ("走访慰问困难妇女家庭不少于30户", [("households", 30)]),
    ("入户走访60次", [("home_visits", 60)]),
    ("走访困难家庭80户次", [("home_visits", 80)]),
    ("走访企业10家", [None]),
    ("走访留守儿童家庭15户", [None]),
    ("春节期间，走访困难家庭20户", [None]),
    ("开展走访调研4次", [None]),
    ("慰问困难妇女50人", [("consoled", 50)]),
    ("慰问环卫女工30人", [None]),
    ("发放慰问金2万元", [("consolation_money", 20000)]),
    ("结对帮扶20对", [("pairings", 20)]),
    ("新增结对10对", [("new_pairings", 10)]),
    ("结对帮扶困难家庭10户", [("paired_households", 10)]),
    ("结对关爱留守儿童30名", [None]),
    ("新建妇女之家2个、儿童之家1个", [("new_venues_women", 2), ("new_venues_children", 1)]),
    ("儿童之家达到12个", [("venues_children", 12)]),
    ("建成家长学校3所", [("new_venues_school", 3)]),
    ("打造妇女之家示范点3个", [("new_models_women", 3)]),
    ("创建省级示范妇女之家1个", [("new_models_women_province", 1)]),
    ("打造县级示范妇女之家2个", [("new_models_women_county", 2)]),
    ("创建市级示范家长学校1所", [("new_models_school_city", 1)]),
    ("新建社区家长学校2所", [("new_venues_school", 2)]),
    ("新建村级标准化儿童之家3个", [("new_venues_children", 3)]),
    ("新建网上家长学校1所", [None]),
    ("改造提升妇女之家4个", [None]),
    ("每村建成1个儿童之家", [None]),
    ("在两新组织中建立妇联组织5个", [None]),
    ("新建妇女小组10个", [None]),
    ("举办培训2期", [("courses", 2)]),
    ("举办育婴、电商培训班2期", [("courses", 2)]),
    ("举办家政培训班3期，培训妇女150人次", [("courses", 3), ("learners", 150)]),
    ("举办技能培训4期，覆盖200人次", [("courses", 4), ("learners", 200)]),
    ("组织100名妇女参加技能培训", [("learners", 100)]),
    ("培训志愿者80人", [("learners", 80)]),
    ("通过培训帮助30名妇女就业", [None]),
    ("培训后就业30人", [None]),
    ("聘请培训讲师5名", [None]),
    ("招聘会提供岗位100个", [("job_posts", 100)]),
    ("举办女性专场招聘会2场，提供就业岗位300个", [("sessions", 2), ("job_posts", 300)]),
    ("提供志愿服务岗位20个", [None]),
    ("开展敬老活动3场", [("sessions", 3)]),
    ("召开执委会2次", [("sessions", 2)]),
    ("召开工作会议4次", [("sessions", 4)]),
    ("开展普法宣传4次，服务群众800人次", [("sessions", 4), ("people", 800)]),
    ("举办家庭教育讲座6场，受益家长600人次", [("sessions", 6), ("people", 600)]),
    ("各村（社区）开展活动不少于4场", [None]),
    ("结合活动编发简报12期", [None]),
    ("活动信息在县级媒体刊发10次", [None]),
    ("提供心理咨询服务100人次", [None]),
    ("公众号阅读量达到5000人次", [None]),
    ("完成“两癌”免费筛查800人", [("screened", 800)]),
    ("开展“两癌”筛查，救助筛查确诊患者5人", [None]),
    ("调解婚姻家庭纠纷10件", [("mediated", 10)]),
    ("为困境儿童发放慰问金5000元", [None]),
    ("积极发展巾帼志愿者30名", [("new_volunteers", 30)]),
    ("深入走访慰问困难妇女儿童20户", [("households", 20)]),
    ("全年开放值班不少于96天", [("duty_days", 96)]),
    ("4个村都建立服务队", [("team_villages", 4)]),
    ("发放宣传资料2000份", [None]),
]


def read_targets(words, *own_indicators, years="2026", villages=4):
    indicators = [*(RECORDED_MEASURES | INDICATORS | RATES).values(), *own_indicators]
    outline = read_text(f"镇妇联{years}年工作计划\n一、重点工作\n1、{words}。")
    measures = list_measures(indicators, villages)
    at = datetime(2026, 1, 5, tzinfo=UTC)
    draft = new_draft("draft", map(str, count()), outline, "town", Span(2026), measures, at)
    return draft["targets"].values()


def propose(words, *own_indicators, **plan):
    targets = read_targets(words, *own_indicators, **plan)
    return [(row["measure"], row["amount"]) if row["measure"] else None for row in targets]


@pytest.mark.parametrize(("words", "expected"), TIES)
def test_a_target_is_tied_to_the_right_figure_or_to_none(words, expected):
    assert propose(words) == expected


@pytest.mark.parametrize(
    ("words", "kind"),
    [
        ("新建网上家长学校1所", ""),
        ("组建环保志愿服务队2支", ""),
        ("评选“最美家庭”20户", ""),
        ("各村广泛动员，志愿服务不少于150小时", ""),
        ("创建美丽庭院示范户50户", "amount"),
    ],
)
def test_no_indicator_is_proposed_for_what_a_register_holds(words, kind):
    assert [row["new_kind"] for row in read_targets(words)] == [kind]


def test_recorded_hours_come_before_an_indicator_unless_it_has_a_register():
    own = Indicator("own", "志愿服务时长", "hours", "小时", organisation_id="town")
    assert propose("志愿服务时长800小时", own) == [("hours", 800)]
    assert propose("志愿服务时长800小时", own._replace(register_id="book")) == [("own", 800)]


def test_an_office_without_villages_gets_no_target_in_villages():
    assert propose("每村建立1支服务队", villages=0) == [None]


def test_yearly_hours_add_up_in_a_long_plan_but_families_do_not():
    assert propose("每年志愿服务800小时", years="2026—2030") == [("hours", 4000)]
    assert propose("每年走访困难家庭20户", years="2026—2030") == [("households", 20)]
