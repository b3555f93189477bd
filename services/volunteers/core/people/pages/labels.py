"""Chinese and English display labels for this service's enum values."""

from services.volunteers.core.people.domain.volunteers import STATUS_LABELS
from shared.contracts.volunteer_fields import WEEKLY_SLOTS
from shared.pages import Bilingual
from shared.people.document_kinds import DOCUMENT_KINDS

SEXES = {"female": Bilingual("女", "Female"), "male": Bilingual("男", "Male")}
STATUSES = {status: Bilingual(*names) for status, names in STATUS_LABELS.items()}
SLOTS = {slot: Bilingual(*names) for slot, names in WEEKLY_SLOTS.items()}
STATUS_CHANGES = {
    "suspended": Bilingual("停用", "Suspended"),
    "left": Bilingual("退出", "Left"),
    "returned": Bilingual("恢复", "Reinstated"),
}
LANGUAGES = {"zh": Bilingual("中文", "Chinese"), "en": Bilingual("英文", "English")}
RELATIONS = {
    "father": Bilingual("父亲", "Father"),
    "mother": Bilingual("母亲", "Mother"),
    "grandparent": Bilingual("祖父母", "Grandparent"),
    "sibling": Bilingual("兄姐", "Older sibling"),
    "other": Bilingual("其他", "Other"),
}
DOCUMENTS = {kind: Bilingual(*names) for kind, names in DOCUMENT_KINDS.items()}
UNVERIFIED = Bilingual("尚未核验证件", "ID not verified")
INCOMPLETE = Bilingual("资料不全", "Incomplete")
BY_NAME_ONLY = Bilingual("仅按姓名登记", "Entered by name only")
MISSING_DETAILS = {
    "identity": Bilingual("证件号码", "ID number"),
    "birth_date": Bilingual("完整的出生日期", "full date of birth"),
    "sex": Bilingual("性别", "gender"),
}
ROLES = {
    "organiser": Bilingual("活动负责人", "Organiser"),
    "coordinator": Bilingual("妇联干部", "Coordinator"),
    "administrator": Bilingual("系统管理员", "Administrator"),
}
COLOURS = {
    "red": Bilingual("朱红", "Red"),
    "plum": Bilingual("梅紫", "Plum"),
    "green": Bilingual("松绿", "Green"),
    "blue": Bilingual("青蓝", "Blue"),
}
ACCESS_LOG_ACTIONS = {
    "list_export": Bilingual("导出了包含您的名单", "Exported a list that includes you"),
    "phone_export": Bilingual("导出了您的完整手机号", "Exported your whole phone number"),
    "message": Bilingual("向您发送了群发通知", "Sent you a group message"),
    "hours": Bilingual("查看了您的服务时长", "Viewed your hours"),
    "look_up": Bilingual("安排场次时查找了您", "Looked you up for a shift"),
    "certificate": Bilingual("为您开具了服务证明", "Printed a certificate for you"),
    "claim": Bilingual("确认了您对以往记录的认领", "Accepted your claim to an earlier record"),
    "claim_undone": Bilingual("撤销了对您记录的认领", "Undid a claim on your record"),
    "list": Bilingual("查看了包含您的名单", "Viewed a list that includes you"),
    "details": Bilingual("查看了您的资料", "Viewed your profile"),
    "move_out": Bilingual(
        "导出了您的资料（不含证件号码）", "Exported your profile without your ID number"
    ),
    "move_out_identity": Bilingual(
        "导出了您的资料和证件号码", "Exported your profile and ID number"
    ),
    "handover_identity": Bilingual(
        "为向其他平台报送时长，导出了您的证件号码",
        "Exported your ID number to report your hours to another platform",
    ),
    "certificate_identity": Bilingual(
        "在您的服务证明上打印了证件号码", "Printed your ID number on your certificate"
    ),
    "change": Bilingual("修改了您的资料", "Edited your profile"),
    "sign_in_code": Bilingual("为您开具了登录码", "Issued a sign-in code for you"),
    "sign_in_code_used": Bilingual("所开具的登录码被使用", "Their sign-in code was used"),
    "invitation": Bilingual("邀请您开通账号", "Invited you to sign in"),
    "invitation_used": Bilingual("所发的开通邀请被使用", "Their invitation to sign in was used"),
    "invitation_ended": Bilingual("撤回了给您的开通邀请", "Withdrew your invitation to sign in"),
    "second_factor": Bilingual("关闭了您的两步验证", "Turned off your two-step verification"),
    "invited": Bilingual("所发出的邀请被接受", "Their invitation was accepted"),
    "secrets_file": Bilingual("下载了密钥文件", "Downloaded the secrets file"),
    "server_reset_password": Bilingual("在服务器上重设密码", "Password reset on the server"),
    "server_reset_second_factor": Bilingual(
        "在服务器上关闭两步验证", "Two-step verification turned off on the server"
    ),
    "vouched": Bilingual("当面核实了您的身份", "Confirmed your identity in person"),
}

AUDIT_ACTIONS = {
    "secrets_file": Bilingual("下载密钥文件", "Downloaded the secrets file"),
    "list_export": Bilingual("导出名单", "Exported a list"),
    "phone_export": Bilingual("导出完整手机号", "Exported whole phone numbers"),
    "message": Bilingual("群发通知", "Sent a group message"),
    "hours": Bilingual("查看服务时长", "Viewed hours"),
    "look_up": Bilingual("安排场次时查找人员", "Looked people up for a shift"),
    "certificate": Bilingual("代为开具服务证明", "Printed certificates"),
    "claim": Bilingual("确认认领", "Accepted a claim"),
    "claim_undone": Bilingual("撤销认领", "Undid a claim"),
    "list": Bilingual("查看名单", "Viewed a list"),
    "details": Bilingual("查看资料", "Viewed a profile"),
    "move_out": Bilingual("导出资料", "Exported profiles"),
    "move_out_identity": Bilingual("导出资料和证件号码", "Exported profiles and ID numbers"),
    "handover_identity": Bilingual("为报送时长导出证件号码", "Exported ID numbers for a hand-over"),
    "certificate_identity": Bilingual("在证明上打印证件号码", "Printed ID numbers on certificates"),
    "change": Bilingual("修改资料", "Edited a profile"),
    "sign_in_code": Bilingual("开具登录码", "Issued a sign-in code"),
    "sign_in_code_used": Bilingual("所开具的登录码被使用", "Their sign-in code was used"),
    "invitation": Bilingual("邀请开通账号", "Invited someone to sign in"),
    "invitation_used": Bilingual("所发的开通邀请被使用", "Their invitation to sign in was used"),
    "invitation_ended": Bilingual("撤回开通邀请", "Withdrew an invitation to sign in"),
    "second_factor": Bilingual("关闭两步验证", "Turned off two-step verification"),
    "vouched": Bilingual("当面核实身份", "Confirmed identity in person"),
}
ROLE_CHANGES = {
    "given": Bilingual("授予角色", "Role assigned"),
    "taken": Bilingual("撤销角色", "Role removed"),
}


def sex_label(sex: str) -> str:
    return str(SEXES.get(sex, Bilingual("未登记", "Not recorded")))


def document_label(kind: str) -> str:
    """Return the label of an ID document type, or the label for unverified volunteers."""
    return str(DOCUMENTS.get(kind, UNVERIFIED))
