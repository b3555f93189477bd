"""Judge whether a word is a person's full name, a way to address her, or something else.

A rare surname leads to a question or to a confirmation by staff, never to a refusal.
"""

import re

from shared.language.variants import unify_variants
from shared.parsing.text import HAN

_SURNAMES = (
    "王李张刘陈杨黄赵吴周徐孙马朱胡郭何林高罗郑梁谢宋唐许邓韩冯曹彭曾肖田董潘袁蔡蒋余于杜叶程魏苏吕丁任"
    "卢姚沈钟姜崔谭陆范汪廖石金韦贾夏付方邹熊白孟秦邱侯江尹薛闫雷龙黎史陶贺毛段郝顾龚邵万覃武钱戴严莫孔"
    "向常汤康易乔赖文施洪辛柯庄温牛樊葛邢安齐伍庞颜倪聂章鲁岳翟殷詹申耿关兰焦俞左柳甘祝包宁尚符舒阮纪梅"
    "童凌毕单季裴霍涂成苗谷盛曲翁冉骆蓝路游靳管柴蒙鲍华喻祁蒲房滕屈饶解牟艾尤阳时穆农司卓古吉缪简车项连"
    "芦麦褚娄窦戚岑景党宫费卜冷晏席卫米柏宗瞿桂全佟应臧闵苟邬边卞姬师仇栾隋商刁沙荣巫寇桑郎甄丛仲虞敖巩"
    "佘池查麻苑迟邝官封谈匡鞠惠荆乐冀郁胥南班储原栗燕楚鄢劳谌奚皮粟冼蔺楼盘满闻厉伊仝海阚花权强帅屠朴盖"
    "傅萧阎欧诸裘寿茅宣斯来沃竺郦俞慕狄晋芮扈晁阙浦嵇湛蓬邰逯鹿束檀衣薄元冒禹卿展青鲜计糜慎占国蒯宓"
    "張劉陳楊黃趙吳孫馬羅鄭謝許鄧韓馮葉蘇呂盧鍾譚陸錢"
)
# Surnames with which hardly any word begins, and those with which only short ones do.
_PLAIN_SURNAMES = (
    "王李张刘陈杨赵吴徐孙朱胡郭何林罗郑梁宋唐邓韩冯曹彭曾肖董潘袁蔡蒋杜叶魏吕丁卢姚沈钟姜崔谭汪廖韦贾邹熊孟"
    "秦邱侯尹薛闫黎陶郝龚邵覃傅萧阎乔赖柯樊葛邢伍庞倪聂鲁翟殷詹耿俞阮柳裴霍翁冉骆靳鲍喻祁蒲屈饶牟穆娄窦戚"
    "卜柏苟姬仇隋刁巫寇桑郎甄丛仲虞敖苑匡荆冀栗楚粟伊屠茅狄檀禹卿湛"
)
_WORDLIKE_SURNAMES = "黄周马高谢许田余于程苏任陆范石金夏付方白江雷龙史贺毛段顾万武钱戴严莫孔汤"
# Characters that are frequent in women's given names, and rare in an office's words.
_GIVEN_NAME_CHARACTERS = "芳芬娟敏婷萍玲莉燕艳英霞琴秀珍梅兰莲桂凤丽娜慧娥翠琳颖洁雪淑菊妹仙"
DOUBLE_SURNAMES = "欧阳|司马|上官|诸葛|东方|皇甫|尉迟|公孙|慕容|司徒|夏侯|令狐|宇文|端木"
_TITLES = (
    "阿[婆姨公姐妹伯]|大[姐妈娘爷哥叔婶嫂夫]|奶奶|爷爷|婆婆|妈妈?|爸爸?|姐姐?|哥哥?|嫂子?|婶子?|叔叔?"
    "|老师|师傅|医生|主任|主席|书记|会计|队长|女士|先生|家长|姨"
)
_FULL_NAME = re.compile(
    rf"(?:{DOUBLE_SURNAMES}|[{_SURNAMES}])[{HAN}]{{1,2}}"
    rf"|[{HAN}]{{1,8}}(?:·[{HAN}]{{1,8}})+"
    r"|[A-Z][A-Za-z'-]+(?: [A-Z][A-Za-z'.-]*){1,3}"
)
_PLAIN_NAME = re.compile(
    rf"[{_PLAIN_SURNAMES}].{{1,2}}|[{_WORDLIKE_SURNAMES}]..|.{{4,}}|.+[{_GIVEN_NAME_CHARACTERS}].?"
)
_SHORT_CHINESE_NAME = re.compile(f"[{HAN}]{{2,3}}")
_ADDRESS = re.compile(rf"[小老阿]([{_SURNAMES}])|([{HAN}]{{1,3}}?)(?:{_TITLES})")
# Words of a sign-up list that begin like a name.
_COMMON_WORD = re.compile(
    "周[一二三四五六日天末]|全[天程家体部]|白[天班]|马上|安[保全排检]|司机|文[艺案员秘]|宣[传讲誓]|卫生"
    "|包[饺粽馄]|时间|来[不了得晚自]|路[上线口]|车[辆位队]|方[便式]|管理|常规|任[务意何]|项目|应[急到]"
    "|费用|成[人员年]|谢谢|万一|高[血温中]|向导|单[位独]|连续|解说|简单|关[于爱注]|原[因来定]|满员"
    "|[元国][旦宵庆]|南[门区]|计划|展[板示]|青年|党员|商[量场]|农[村忙历]|许多|强调|封面|尤其|余下"
    "|.*(?:签到|报名|参加|集合|接龙|请假|取消|活动|服务|[组队岗村镇乡区]$)"
)


def is_full_name(word: str) -> bool:
    """Return whether the word reads as a surname with a given name."""
    return bool(_FULL_NAME.fullmatch(word)) and not (
        _ADDRESS.fullmatch(word) or _COMMON_WORD.match(word)
    )


def may_be_word(name: str) -> bool:
    """Return whether a name could as well be an ordinary word.

    >>> [may_be_word(name) for name in ("文化", "高兴", "文化节", "王芳", "高丽华", "Mary Ann")]
    [True, True, True, False, False, False]
    """
    word = name if name.isascii() else unify_variants("".join(name.split()))
    if _SHORT_CHINESE_NAME.fullmatch(word) and not _is_everyday_character(word[0]):
        return False  # a rare surname
    return not (is_full_name(word) and _PLAIN_NAME.fullmatch(word))


def _is_everyday_character(character: str) -> bool:
    """Return whether it is among the 3,755 characters of GB 2312's first level."""
    return b"\xb0" <= character.encode("gb2312", "ignore") < b"\xd8"


def is_form_of_address(word: str) -> bool:
    """Return whether the word is like 孙阿婆 (Granny Sun), 小李 or 朵朵妈妈 (Duoduo's mum)."""
    return bool(_ADDRESS.fullmatch(word))


def addressed_name(word: str) -> str:
    """Return the part of a name that a form of address contains, or "": 孙 for 孙阿婆."""
    match = _ADDRESS.fullmatch(word)
    return (match[1] or match[2]) if match else ""
