"""Create the example's home page news.

Run ``python -m deploy.example.front_page`` with the activities service's environment.
"""

from datetime import timedelta

from services.activities import settings as own_settings
from services.activities.context import Context
from services.activities.core.news.operations import WriteNews, write_news
from services.activities.store import Store
from shared.security.auth import Grant, Identity
from shared.settings import read
from shared.storage.mongo import connect

# Days ago, title, text.
NEWS = (
    (
        2,
        "周末爱心托管班陪孩子们过了十二个周六",
        (
            "青禾村儿童之家每个周六都亮着灯。五位志愿者轮流陪孩子们写作业、读绘本、做手工，"
            "家长可以安心上班。\n新学期还要添两位，欢迎您来。"
        ),
    ),
    (
        5,
        "长者手机课堂：第一次和孙女视频通话",
        (
            "白石镇的十多位老人学会了视频通话、挂号和识别诈骗短信。"
            "王奶奶说：“以后不用等她放假回来，天天都能看见她。”"
        ),
    ),
    (
        9,
        "环溪清洁行动清出三十袋垃圾",
        "志愿者沿青禾溪走了两公里，清理垃圾和杂草，也向沿途居民讲了怎样分类。下一次活动正在报名。",
    ),
)


def write(context: Context) -> str:
    """Create the news items and return the ID of the last."""
    root = context.store.replicas.root() or {"path": "/"}
    news_id = ""
    office = Identity("example", "", (Grant("coordinator", root["path"]),))
    for days, title, text in NEWS:
        at = context.clock() - timedelta(days=days)
        news = WriteNews(title=title, text=text, shown_from=at)
        news_id = write_news(news, by=office, context=context)
    return news_id


if __name__ == "__main__":
    general = read("activities")
    context = Context.from_settings(general, Store(connect(general)), own_settings.read())
    print(write(context), end="")
