"""A plan's outline is read as a whole: one unusual line does not reshape the rest."""

import random

import pytest

from services.registers.planning.plans.domain.measures import new_kind, new_name
from services.registers.planning.plans.domain.outline import Paragraph
from services.registers.planning.plans.domain.outline_reader import read_paragraphs, read_text

TITLE = "湖镇妇联2026年工作计划\n"
OPENINGS = [
    "发布时间：2026-01-06 09:30\n各位委员、姐妹们：\n现将今年的安排报告如下。\n",
    "来源：湖镇妇联　浏览次数：12\n【字体：大 中 小】\n",
    "（2026年1月6日）\n镇妇联主席　沈月华\n同志们：\n",
    "沈月华\n尊敬的各位领导，姐妹们：\n大家好！\n",
    "湖镇妇女联合会\n",
    "湖妇〔2026〕3号\n各村妇联：\n",
    "凝聚巾帼力量　共建美好家园\n今年是换届之年，现制定如下计划。\n",
    TITLE,
]
CLOSINGS = [
    "分享到：微信\n上一篇：开展演练3场\n打印本页 关闭窗口",
    "抄送：县妇联　共印30份",
    "展望新的一年，全镇妇女工作一定会再上新台阶！",
    "各位委员、姐妹们：\n让我们携手并肩，为建设美丽湖镇而努力奋斗。\n谢谢大家！",
    "新的一年里，我们将不负重托，开创妇女工作新局面。",
]


def headings(text):
    blocks = read_text(TITLE + text).blocks
    return [(block.level, block.text[:4]) for block in blocks if block.kind == "heading"]


def titles(text):
    return [item.title for item in read_text(TITLE + text).items]


def levels(text):
    return [block.level for block in read_text(TITLE + text).blocks if block.marker]


@pytest.mark.parametrize("opening", OPENINGS)
def test_opening_lines_are_neither_sections_nor_items(opening):
    body = "（一）服务就业\n开设烘焙课。\n（二）服务家庭\n配送绘本。"
    assert headings(opening + body) == [(1, "服务就业"), (1, "服务家庭")]
    assert titles(opening + body) == ["服务就业", "服务家庭"]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (
            (
                "服务就业，在增收上见实效\n开设烘焙课。\n"
                "服务家庭，在关爱困难妇女和留守流动儿童上拿出新办法见到新实效\n配送绘本。"
            ),
            [1, 1],
        ),
        ("服务就业\n1、办班。\n2、招聘。\n服务家庭\n3、走访。\n4、评选。", [1, 1]),
        (
            "主要任务\n服务就业\n开设烘焙课。\n服务家庭\n配送绘本。\n保障措施\n落实经费。",
            [1, 2, 2, 1],
        ),
        ("一、服务就业\n办班。\n（二）服务家庭\n走访。\n三、自身建设\n学习。", [1, 1, 1]),
        (
            "一、服务就业\n办班。\n二、"
            + "坚持把服务送到妇女群众的身边，" * 4
            + "办好实事\n走访。",
            [1, 1],
        ),
        ("发展篇\n一、服务就业\n办班。\n家庭篇\n一、服务家庭\n走访。", [1, 2, 1, 2]),
    ],
)
def test_parallel_headings_share_a_level(text, expected):
    assert [level for level, _ in headings(text)] == expected


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (
            "1.坚持为民。\n2.坚持务实。\n（一）就业\n1.办班。\n（二）家庭\n1.走访。",
            [1, 1, 1, 2, 1, 2],
        ),
        ("1.就业\n（一）办班。\n（二）招聘。\n2.家庭\n（一）走访。", [1, 2, 2, 1, 2]),
        ("一、就业\n1.办班。\n课程设置\n开设烘焙课。\n2.招聘。", [1, 2, 2]),
        ("1、就业\n1.办班。\n2.招聘。\n2、家庭\n1.走访。", [1, 2, 2, 1, 2]),
        ("1、办班。\n2.招聘。\n3、走访。", [1, 1, 1]),
        ("一、服务\n抓就业。①办班；②招聘。\n抓家庭。一是走访。二是评选。", [1, 2, 2, 2, 2]),
    ],
)
def test_a_list_keeps_its_level_whatever_came_before(text, expected):
    assert levels(text) == expected


@pytest.mark.parametrize("styles", [(1, 2, 2, 2), (0, 2, 0, 2), (0, 0, 1, 1), (2, 0, 1, 3)])
def test_numbering_outranks_word_styles_that_were_applied_unevenly(styles):
    lines = ("一、服务就业", "（一）办班", "二、服务家庭", "（一）走访")
    outline = read_paragraphs([*map(Paragraph, lines, styles)], "file")
    assert [block.level for block in outline.blocks] == [1, 2, 1, 2]


@pytest.mark.parametrize(
    ("paragraph", "expected"),
    [
        ("扶持妇女创业。一是开设课堂。二是对接银行。", ["扶持妇女创业"]),
        ("扶持妇女创业：（1）开设课堂；（2）对接银行。", ["扶持妇女创业"]),
        ("一是开设课堂。二是对接银行。", ["开设课堂", "对接银行"]),
        ("重点抓好两项工作：一是开设课堂。二是对接银行。", ["开设课堂", "对接银行"]),
    ],
)
def test_a_list_ends_with_its_paragraph(paragraph, expected):
    outline = read_text(f"一、服务妇女\n{paragraph}\n普及育儿知识。举办讲座60场。\n走访困难家庭。")
    assert [item.title for item in outline.items] == [*expected, "普及育儿知识", "走访困难家庭"]
    assert [target.item for target in outline.targets] == [len(expected)]


def test_a_list_that_goes_on_keeps_the_paragraphs_between_its_points():
    text = "一是抓就业。\n开设课堂。二是抓家庭。\n举办讲座6场。\n三是抓队伍。"
    assert titles(text) == ["抓就业", "抓家庭", "抓队伍"]


@pytest.mark.parametrize(
    "above",
    ["一、主要任务\n（一）建功行动\n扶持妇女创业。开设课堂。", "一、服务\n1.扶持妇女创业。"],
)
def test_a_paragraph_that_names_its_own_work_is_an_item_at_any_level(above):
    assert titles(f"{above}\n普及育儿知识。举办讲座6场。") == ["扶持妇女创业", "普及育儿知识"]


def test_a_line_that_only_lacks_its_full_stop_is_no_heading():
    text = "具体措施\n组织读书会。\n开展运动会\n慰问儿童。"
    assert titles(text) == ["组织读书会", "开展运动会", "慰问儿童"]


def test_a_web_pages_path_is_not_the_title():
    outline = read_text(f"首页>工作计划>正文\n{TITLE}时间：2025-12-06 12:18\n{TITLE}一、走访家庭")
    assert (outline.years.first, [item.title for item in outline.items]) == (2026, ["走访家庭"])


@pytest.mark.parametrize("title", ["杏花村妇联明年打算", "在镇妇联执委会上的讲话"])
def test_an_informal_title_is_a_title(title):
    assert read_text(f"{title}\n我村共有妇女612人。\n一、办夜校").blocks[0].kind == "title"


def test_the_work_in_a_headings_own_paragraph_is_not_lost_among_the_others():
    assert titles("一、强队伍。招募志愿者。\n走访家庭。\n举办讲座。") == [
        "强队伍",
        "走访家庭",
        "举办讲座",
    ]


def test_a_date_in_digits_ends_the_month_above_it():
    items = read_text(f"{TITLE}1月：写春联\n3.8 运动会\n6月：慰问\n11.25 反家暴宣传").items
    assert [item.months[:2] for item in items] == [(1, 1), (3, 3), (6, 6), (11, 11)]


def test_a_deadline_at_the_end_of_a_month_states_no_start():
    assert read_text("1.开展宣讲。（完成时限：11月底）").items[0].months[:2] == (None, 11)


def test_a_heading_is_the_item_if_its_paragraphs_explain_it():
    text = "一、走访流动家庭\n近年来，外来人口不断增多。我们要逐户上门。\n家庭是社会的细胞。"
    assert titles(text) == ["走访流动家庭"]


@pytest.mark.parametrize(
    "text",
    [
        "家庭是社会的细胞。我们要办好家长课堂。",
        "其次，办好家长课堂。",
        "另一方面要办好家长课堂。",
        "2026年，镇妇联将办好家长课堂。",
    ],
)
def test_a_title_begins_where_the_work_does(text):
    assert titles(f"一、主要工作\n走访困难家庭。\n{text}\n评选先进。")[1] == "办好家长课堂"


@pytest.mark.parametrize(
    ("opening", "year"),
    [
        ("2026年，镇妇联的指导思想为：服务家庭。", 2026),
        ("2026年我镇妇女工作以服务家庭为主线。", 2026),
        ("一、指导思想\n2026年，坚持服务家庭。", 2026),
        ("2025年，我们取得了好成绩。2026年，继续服务家庭。", 2026),
        ("为做好2026年妇女工作，制定本计划。", 2026),
        ("2025年，我们完成了各项重要任务。", None),
        ("2025年是不平凡的一年，各项工作取得了好成绩。", None),
        ("2021年以来，队伍不断壮大。", None),
        ("2025年即将过去。", None),
        ("发布时间：2025年12月6日", None),
    ],
)
def test_the_opening_states_the_year_unless_it_looks_back(opening, year):
    years = read_text(f"妇联工作计划\n{opening}\n二、走访家庭").years
    assert (years and years.first) == year


@pytest.mark.parametrize(
    ("sentence", "name"),
    [
        ("镇妇联打算2026年帮扶单亲母亲35名", "帮扶单亲母亲"),
        ("我们准备明年资助春蕾女童20名", "资助春蕾女童"),
        ("新建立楼宇妇女微家25个", "楼宇妇女微家"),
        ("新建设施农业基地2个", "设施农业基地"),
        ("新增加巾帼车间3个", "巾帼车间"),
        ("创建和谐家庭50户", "和谐家庭"),
        ("建成共享书屋4个", "共享书屋"),
        ("实现再就业80人", "再就业"),
        ("建成各类示范点9个", "各类示范点"),
        ("完成计划生育随访300人", "计划生育随访"),
        ("纠正不文明行为40起", "纠正不文明行为"),
        ("在车站、商场等场所建设“小橙”母婴室5个", "小橙母婴室"),
        ("为200名困难妇女提供免费体检", "为困难妇女提供免费体检"),
        ("为80岁以上老人送餐200份", "为80岁以上老人送餐"),
        ("新建妇联组织15个", "妇联组织"),
        ("培育女性社会组织骨干15名", "培育女性社会组织骨干"),
        ("妇女之家建成率达到90%", "妇女之家建成率"),
        ("评选10户共建家庭并予以表彰", "共建家庭"),
        ("动员10名妇女参与村务管理", "动员妇女参与村务管理"),
        ("提供心理咨询100件次", "提供心理咨询"),
        ("联合农业农村和人力资源等部门面向返乡妇女和脱贫家庭发放小册子900册", "发放小册子"),
        ("让那些长期在外务工又放心不下家里老人孩子的姐妹们回乡30人", ""),
        ("镇妇联今年打算达到30个", ""),
        ("继续发放创业贷款，在去年800万元的基础上力争达到1000万元", "发放创业贷款"),
        ("志愿者由现在的18人发展到30人", "志愿者"),
        ("调解率要达到95%", "调解率"),
        ("暑期要开办托管班15个", "托管班"),
        ("于1月20日前征集家训10条", "征集家训"),
        ("家长学校新建5所", "家长学校"),
        ("送春联200副", "送春联"),
        ("预计120人参加", ""),
        ("抓好培训。培训农村妇女\n200 人次", "培训农村妇女"),
    ],
)
def test_a_proposed_name_is_whole_or_empty(sentence, name):
    [target] = read_text(f"1、{sentence}。").targets
    assert (new_name(target), bool(new_kind(target))) == (name, bool(name))


def test_any_opening_closing_and_numbering_give_the_same_items_sections_and_targets():
    chance = random.Random(58)
    work = [
        "办好家长课堂",
        "扶持妇女创业",
        "走访困难家庭",
        "建好亲子书屋",
        "评选最美庭院",
        "健全议事制度",
    ]
    for _ in range(300):
        marker = chance.choice(["{}、", "（{}）", "第{}部分 ", ""])
        text, expected = TITLE + chance.choice(["", *OPENINGS]), []
        for number, pair in zip("一二三", (work[:2], work[2:4], work[4:]), strict=True):
            heading = f"实施{pair[0][2:4]}工程，在{'服务妇女儿童' * chance.randint(1, 4)}上见实效"
            text += f"{marker.format(number)}{heading}\n"
            for title in pair:
                steps = chance.choice(
                    ["", "一是摸清底数。二是落实经费。", "①摸清底数；②落实经费。"]
                )
                expected.append((heading, title, len(expected) + 2))
                text += f"{title}。{steps}举办活动{expected[-1][2]}场。\n"
        outline = read_text(text + chance.choice(["", *CLOSINGS]))
        amounts = {target.item: target.amount for target in outline.targets}
        assert [
            (item.section and outline.blocks[item.section].text, item.title, amounts.get(at))
            for at, item in enumerate(outline.items)
        ] == expected, text
