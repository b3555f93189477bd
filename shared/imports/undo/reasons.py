"""The reasons for which a record stays when its import is undone, by their stored codes."""

from shared.fields import Words

GONE = "gone"
"""Stands for a reason if nothing is left to undo."""

REASONS: dict[str, Words] = {
    "edited": ("导入后已修改", "Edited since the import"),
    "merged": ("相关的志愿者档案或组织已合并", "Its profile or organisation has been merged"),
    "deceased": ("已登记去世", "Recorded as deceased"),
    "erased": ("相关个人信息已删除，无法恢复", "Personal data in it has been erased"),
    "account": ("本人已登录或已有账号", "She has signed in or has an account"),
    "invited": ("已邀请本人开通账号，或有人申请认领", "Invited to an account, or being claimed"),
    "power": ("已担任职务或负责事务", "Holds a role or is in charge of something"),
    "hours": ("已有服务时长", "Has hours of service"),
    "later_import": (
        "后来的一次导入因此略去了部分时长：请先撤销那次导入",
        "A later import left out hours because this one has them: undo that import first",
    ),
    "sign_up": ("已有报名或考勤", "Has a sign-up or attendance"),
    "duty": (
        "此人已排入值班：请先撤销值班表的导入，或在该值班中点“移出值班人员”",
        "One of a duty's people: first undo the rota's import, or remove her from the duty",
    ),
    "invitation": ("已收到活动邀请", "Was invited to an activity"),
    "certificate": ("已开具服务证明", "Has a certificate"),
    "recognition": ("已有荣誉、培训或评价记录", "Has an honour, training or evaluation"),
    "time_credits": ("已使用时间币", "Has used time credits"),
    "activity": ("活动或值班中已用到", "Used in an activity or a duty"),
    "hours_record": ("时长记录或设置中已用到", "Used in the records or settings of hours"),
    "register": ("台账或其他工作记录中已用到", "Used in a register or another office record"),
    "setting": ("设置中已用到", "Used in the settings"),
    "members": ("仍有人员、服务队或下级组织", "Still has people, teams or organisations"),
    "team_members": ("仍有队员", "Still has members"),
    "team": ("所在的服务队不撤销，因此一并保留", "Stays because its team stays"),
    "care": ("已有结对、走访或慰问", "Has a pairing, visit or gift"),
    "opened": ("同事已查看", "A colleague has opened it"),
    "committee": ("已有履职、联系或换届记录", "Has duties, contacts or a seat in another term"),
    "own": ("是您本人的记录，请同事撤销", "Your own record: ask a colleague to undo it"),
    "administrator": ("须由系统管理员撤销", "Only an administrator can undo it"),
    "out_of_scope": ("不在您的管理范围内", "Outside the organisations that you manage"),
    "refused": (
        "导入前的内容不符合现行规则，无法恢复，请手动修改",
        "The earlier value breaks today's rules: change it by hand",
    ),
}
