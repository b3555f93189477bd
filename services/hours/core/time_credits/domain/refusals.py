"""Domain errors for time credits, wallets and wallet freezes."""

from shared.refusal import Conflict, Forbidden, Invalid, NotFound, TooMany


class InsufficientBalance(Conflict):
    problem_type = "purse-too-low"
    zh = "时间币不足：现有 {minutes} 分钟，需要 {asked} 分钟。"
    en = "Not enough time credits: {minutes} min available, {asked} min needed."


class WalletFrozen(Conflict):
    problem_type = "purse-frozen"
    zh = "时间币账户已冻结，原因见“时间币”页。"
    en = "This wallet is frozen. The Time credits page gives the reason."


class TeamMayOnlyDonate(Conflict):
    zh = "服务队的时间币只能捐给所属组织，不能转让或兑换。"
    en = "A team's time credits can only be donated."


class RebuildRuns(Conflict):
    zh = "系统正在重新核算时间币余额，请稍后再试。"
    en = "Balances are already being rebuilt. Try again in a moment."


class ToOneself(Invalid):
    zh = "不能转给自己，请填写对方的志愿者编号。"
    en = "You cannot transfer time credits to yourself."


class NoSuchReceiver(NotFound):
    zh = "没有这个编号的在册志愿者，请向对方核对编号。"
    en = "No active volunteer has that number. Check it with the recipient."


class TooManyReceivers(TooMany):
    """Raised when recipient look-ups exceed the rate limit that prevents enumeration."""

    zh = "查询次数过多，请在{seconds}秒后再试。"
    en = "Too many searches. Please wait {seconds} seconds."


class WalletFull(Conflict):
    problem_type = "purse-full"
    zh = "对方的时间币将超过上限，最多还能接收 {minutes} 分钟。"
    en = "This would exceed the recipient's wallet limit. They can receive up to {minutes} min."


class NoSuchTeam(NotFound):
    zh = "该服务队不存在或已解散。"
    en = "This team does not exist or has been disbanded."


class NotAMember(Forbidden):
    zh = "您不是该服务队的成员。"
    en = "You are not a member of this team."


class NotTheLeader(Forbidden):
    zh = "只有队长可以捐赠服务队的时间币。"
    en = "Only a team leader can donate the team's time credits."


class OwnWallet(Forbidden):
    problem_type = "own-purse"
    zh = "不能冻结或解冻自己的时间币账户。"
    en = "You cannot freeze or unfreeze your own wallet."


class AlreadyFrozen(Conflict):
    zh = "该时间币账户已冻结：{reason}"
    en = "This wallet is already frozen: {reason}"


class NotFrozen(Conflict):
    zh = "该时间币账户没有被冻结。"
    en = "This wallet is not frozen."


class UnfreezeNeedsSecondPerson(Forbidden):
    problem_type = "froze-it-herself"
    zh = "解冻须由冻结人以外的另一位妇联干部操作。"
    en = "You froze this wallet, so another coordinator must unfreeze it."
