"""The names by which the office knows the services."""

from shared.pages import Bilingual

SERVICE_NAMES = {
    "volunteers": Bilingual("志愿者", "Volunteers"),
    "activities": Bilingual("活动", "Activities"),
    "hours": Bilingual("时长", "Hours"),
    "registers": Bilingual("关爱、维权和计划", "Families, rights desk and plans"),
    "notifications": Bilingual("消息", "Messages"),
}
