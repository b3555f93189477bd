"""The 接龙 of a large WeChat group."""

from itertools import product

GROUP_SIZE = 500
MAX_PAGE_BYTES = 40_000  # an office page, compressed, once its styles and scripts are cached
NGINX_GZIP_LEVEL = 1
SURNAMES = "赵钱孙周吴郑冯陈蒋沈韩杨朱秦许何吕施孔曹严华金魏陶姜"
GIVEN_NAMES = (
    *("秀英", "桂兰", "玉梅", "丽娟", "春花", "美芳", "淑珍", "凤仙", "海燕", "小红"),
    *("建国", "志强", "雪琴", "月娥", "彩霞", "爱娣", "文静", "晓敏", "亚萍", "冬青"),
)
NAMES = ["".join(parts) for parts in product(SURNAMES, GIVEN_NAMES)]
LAYOUTS = (
    "{number}. {name} {phone} 晚到半小时，自己骑电瓶车过去，午饭不用安排，下午三点前要走",
    "{number}、{name}电话{phone}",
    "{number}.{name}🌹 女 45岁 {phone} 上午可以，下午要接孩子放学，结束以后可以留下来收拾",
    "{number} {name}，{phone}（带一把扫帚，红马甲已经有了，不用再发，谢谢组织安排）",
)


def phone_of(index: int) -> str:
    return f"139{index * 48_271_733 % 10**8:08}"


def group_note(size: int) -> str:
    lines = [
        LAYOUTS[index % len(LAYOUTS)].format(number=index + 1, name=name, phone=phone_of(index))
        for index, name in enumerate(NAMES[:size])
    ]
    return "\r\n".join(["#接龙", "周六河道清洁", "", *lines])
