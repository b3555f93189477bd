"""Chinese and English display labels for this service's enum values."""

from services.volunteers.people.domain.volunteers import STATUS_LABELS
from shared.contracts.volunteer_fields import WEEKLY_SLOTS
from shared.pages import Both

SEXES = {"female": Both("女", "Female"), "male": Both("男", "Male")}
STATUSES = {status: Both(*names) for status, names in STATUS_LABELS.items()}
SLOTS = {slot: Both(*names) for slot, names in WEEKLY_SLOTS.items()}
STATUS_CHANGES = {
    "suspended": Both("停用", "Suspended"),
    "left": Both("退出", "Left"),
    "returned": Both("恢复", "Reinstated"),
}
LANGUAGES = {"zh": Both("中文", "Chinese"), "en": Both("英文", "English")}
RELATIONS = {
    "father": Both("父亲", "Father"),
    "mother": Both("母亲", "Mother"),
    "grandparent": Both("祖父母", "Grandparent"),
    "sibling": Both("兄姐", "Older sibling"),
    "other": Both("其他", "Other"),
}
DOCUMENTS = {
    "resident_card": Both("居民身份证", "Resident identity card"),
    "passport": Both("护照", "Passport"),
    "hk_macau_permit": Both(
        "港澳居民来往内地通行证", "Mainland travel permit, Hong Kong and Macau"
    ),
    "taiwan_permit": Both("台湾居民来往大陆通行证", "Mainland travel permit, Taiwan"),
    "residence_permit": Both("港澳台居民居住证", "Residence permit, Hong Kong, Macau and Taiwan"),
    "foreigner_card": Both("外国人永久居留身份证", "Foreign permanent resident's card"),
}
UNVERIFIED = Both("尚未核验证件", "ID not verified")
ROLES = {
    "organiser": Both("活动负责人", "Organiser"),
    "coordinator": Both("管理员", "Coordinator"),
    "administrator": Both("系统管理员", "Administrator"),
}
COLOURS = {
    "red": Both("朱红", "Red"),
    "plum": Both("梅紫", "Plum"),
    "green": Both("松绿", "Green"),
    "blue": Both("青蓝", "Blue"),
}
ACCESS_LOG_ACTIONS = {
    "list_export": Both("导出了包含您的名单", "Exported a list that includes you"),
    "message": Both("向您发送了群发通知", "Sent you a group message"),
    "hours": Both("查看了您的服务时长", "Viewed your hours"),
    "list": Both("查看了包含您的名单", "Viewed a list that includes you"),
    "details": Both("查看了您的资料", "Viewed your profile"),
    "move_out": Both(
        "导出了您的资料（不含证件号码）", "Exported your profile without your ID number"
    ),
    "move_out_identity": Both("导出了您的资料和证件号码", "Exported your profile and ID number"),
    "change": Both("修改了您的资料", "Edited your profile"),
    "sign_in_code": Both("为您开具了登录码", "Issued a sign-in code for you"),
    "sign_in_code_used": Both("所开具的登录码被使用", "Their sign-in code was used"),
    "second_factor": Both("关闭了您的两步验证", "Turned off your two-step verification"),
    "vouched": Both("当面核实了您的身份", "Confirmed your identity in person"),
}

AUDIT_ACTIONS = {
    "list_export": Both("导出名单", "Exported a list"),
    "message": Both("群发通知", "Sent a group message"),
    "hours": Both("查看服务时长", "Viewed hours"),
    "list": Both("查看名单", "Viewed a list"),
    "details": Both("查看资料", "Viewed a profile"),
    "move_out": Both("导出资料", "Exported profiles"),
    "move_out_identity": Both("导出资料和证件号码", "Exported profiles and ID numbers"),
    "change": Both("修改资料", "Edited a profile"),
    "sign_in_code": Both("开具登录码", "Issued a sign-in code"),
    "sign_in_code_used": Both("所开具的登录码被使用", "Their sign-in code was used"),
    "second_factor": Both("关闭两步验证", "Turned off two-step verification"),
    "vouched": Both("当面核实身份", "Confirmed identity in person"),
}
ROLE_CHANGES = {
    "given": Both("授予角色", "Role assigned"),
    "taken": Both("撤销角色", "Role removed"),
}


def document_label(kind: str) -> str:
    """Return the label of an ID document type, or the label for unverified volunteers."""
    return str(DOCUMENTS.get(kind, UNVERIFIED))
