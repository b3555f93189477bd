"""Describe a time-credit journal for the wallet's owner.

The tables below are keyed by a journal's kind and by whether this wallet gains: ("transfer", False)
is the sender's text, and ("transfer", True) the recipient's.

Each of a journal's ``lines`` names a wallet in ``purse``. ``localise`` translates texts that the
system itself stored, and leaves a user's text as it is.
"""

from collections.abc import Mapping

from services.hours.core.time_credits.domain.journals import CARRY, TimeCreditJournal
from shared.language.stored_texts import localise

_TEXTS = {
    ("earn", True): {
        "zh": "{day} “{title}”公示期满，获得 {minutes}",
        "en": "{minutes} earned for “{title}” on {day}, after public notice",
    },
    ("earn_reversal", False): {
        "zh": "{day} “{title}”的时长已冲销，扣回 {minutes}",
        "en": "{minutes} deducted: the hours for “{title}” on {day} were reversed",
    },
    ("cap", False): {
        "zh": "{day} “{title}”所得超过上限，{minutes}捐入“{other}”公益池",
        "en": (
            "{minutes} from “{title}” on {day} exceeded the wallet limit and went to the "
            "donation pool of {other}"
        ),
    },
    ("donate", False): {"zh": "捐赠 {minutes}给“{other}”", "en": "{minutes} donated to {other}"},
    ("donate", True): {"zh": "“{other}”捐赠 {minutes}", "en": "{minutes} donated by {other}"},
    ("transfer", False): {"zh": "转给“{other}”{minutes}", "en": "{minutes} transferred to {other}"},
    ("transfer", True): {"zh": "“{other}”转入 {minutes}", "en": "{minutes} transferred by {other}"},
    ("redeem", False): {"zh": "兑换支出 {minutes}", "en": "{minutes} spent on a reward"},
    ("give_back", True): {
        "zh": "兑换取消，退回 {minutes}",
        "en": "{minutes} refunded for a cancelled reservation",
    },
    ("merge", True): {
        "zh": "因档案合并或撤销合并转入 {minutes}",
        "en": "{minutes} added because profiles were merged or separated",
    },
    ("merge", False): {
        "zh": "因档案合并或撤销合并转出 {minutes}",
        "en": "{minutes} deducted because profiles were merged or separated",
    },
    ("expire", False): {
        "zh": "{month} 以前所得的 {minutes}已过期",
        "en": "{minutes} received before {month} expired",
    },
}
_IMPORT_TEXTS = {
    ("earn", True): {
        "zh": "导入“{source}”的历史时长，获得 {minutes}",
        "en": "{minutes} earned for hours imported from “{source}”",
    },
    ("earn_reversal", False): {
        "zh": "“{source}”的历史时长已冲销，扣回 {minutes}",
        "en": "{minutes} deducted: the hours imported from “{source}” were reversed",
    },
    ("cap", False): {
        "zh": "历史时长所得超过上限，{minutes}捐入“{other}”公益池",
        "en": "{minutes} exceeded the wallet limit and went to the donation pool of {other}",
    },
}
_CARRY_TEXT = {
    "zh": "从“{source}”结转（存入 {deposited}，已支出 {spent}）",
    "en": "Carried over from “{source}” ({deposited} deposited, {spent} spent)",
}
_CARRY_REVERSAL_TEXT = {
    "zh": "从“{source}”结转的余额已冲销",
    "en": "The balance carried over from “{source}” was reversed",
}
_FALLBACK_TEXTS = {
    True: {"zh": "收入 {minutes}", "en": "{minutes} received"},
    False: {"zh": "支出 {minutes}", "en": "{minutes} spent"},
}
_HEADLINES = {
    ("earn", True): {"zh": "参加“{title}”", "en": "Volunteered: {title}"},
    ("earn_reversal", False): {"zh": "“{title}”的时长被冲销", "en": "Hours reversed: {title}"},
    ("cap", False): {
        "zh": "余额超过上限，捐给{other}",
        "en": "Over the balance limit, donated to {other}",
    },
    ("donate", False): {"zh": "捐给{other}", "en": "Donated to {other}"},
    ("donate", True): {"zh": "收到{other}的捐赠", "en": "Donation from {other}"},
    ("transfer", False): {"zh": "转给志愿者{other}", "en": "Sent to volunteer {other}"},
    ("transfer", True): {"zh": "志愿者{other}转入", "en": "Received from volunteer {other}"},
    ("redeem", False): {"zh": "兑换物品", "en": "Spent on a reward"},
    ("give_back", True): {"zh": "取消兑换，退回时间币", "en": "Refund for a cancelled reward"},
    ("merge", True): {"zh": "档案合并或拆分，转入", "en": "Added: profiles merged or separated"},
    ("merge", False): {"zh": "档案合并或拆分，转出", "en": "Moved: profiles merged or separated"},
    ("expire", False): {"zh": "到期未使用，已作废", "en": "Expired unused"},
}
_IMPORT_HEADLINES = {
    ("earn", True): {"zh": "导入“{source}”的历史时长", "en": "Hours imported from “{source}”"},
    ("earn_reversal", False): {
        "zh": "“{source}”的历史时长被冲销",
        "en": "Hours from “{source}” reversed",
    },
    ("cap", False): _HEADLINES["cap", False],
}
_CARRY_HEADLINE = {"zh": "从“{source}”结转余额", "en": "Balance carried over from “{source}”"}
_FALLBACK_HEADLINES = {
    True: {"zh": "收入", "en": "Received"},
    False: {"zh": "支出", "en": "Spent"},
}


def wallet_change(journal: TimeCreditJournal, wallet: str) -> int:
    """Return the minutes a journal adds to a wallet; negative for a debit."""
    return sum(line["minutes"] for line in journal["lines"] if line["purse"] == wallet)


def counterparty_wallets(journal: TimeCreditJournal, wallet: str) -> list[str]:
    """Return the ids of the journal's other wallets."""
    return [line["purse"] for line in journal["lines"] if line["purse"] != wallet]


def explain(
    journal: TimeCreditJournal, wallet: str, details: Mapping[str, str], language: str
) -> str:
    """Describe the journal's effect on ``wallet``.

    ``details`` may hold the service's ``title`` and ``day`` or an import's ``source``, and the
    counterparty's name as ``other``.
    """
    if "carried" in journal:
        sentence = _describe_carry(journal, wallet, language)
    else:
        sentence = _describe_change(journal, wallet, details, language)
    if journal["reason"]:
        sentence += ("：" if language == "zh" else ": ") + localise(journal["reason"], language)
    return sentence


def headline(
    journal: TimeCreditJournal, wallet: str, details: Mapping[str, str], language: str
) -> str:
    """Say what happened, for a list that shows the amount, dates and reason beside it."""
    if "carried" in journal:
        texts = _CARRY_HEADLINE if journal["kind"] == CARRY else _CARRY_REVERSAL_TEXT
        return texts[language].format(source=journal["carried"]["source"])
    is_income = wallet_change(journal, wallet) > 0
    known = _IMPORT_HEADLINES if "source" in details else _HEADLINES
    texts = known.get((journal["kind"], is_income)) or _FALLBACK_HEADLINES[is_income]
    title = localise(details.get("title", "—"), language)
    # A dash stands for a name that the caller could not supply.
    return texts[language].format_map({"other": "—", **details, "title": title})


def _describe_change(
    journal: TimeCreditJournal, wallet: str, details: Mapping[str, str], language: str
) -> str:
    minutes = wallet_change(journal, wallet)
    known = _IMPORT_TEXTS if "source" in details else _TEXTS
    texts = known.get((journal["kind"], minutes > 0)) or _FALLBACK_TEXTS[minutes > 0]
    # Only the expiry text uses {month}. An expiry stores its cutoff month in ``refers``.
    return texts[language].format_map(
        {"day": "—", "other": "—", "month": journal["refers"], **details}
        | {"title": localise(details.get("title", "—"), language)}
        | {"minutes": _format_minutes(abs(minutes), language)}
    )


def _describe_carry(journal: TimeCreditJournal, wallet: str, language: str) -> str:
    # A carry has at most two lines for the wallet: the deposits (positive) and the spending
    # (negative) in the earlier time bank.
    own = [line["minutes"] for line in journal["lines"] if line["purse"] == wallet]
    texts = _CARRY_TEXT if journal["kind"] == CARRY else _CARRY_REVERSAL_TEXT
    return texts[language].format(
        source=journal["carried"]["source"],
        deposited=_format_minutes(max(0, *own), language),
        spent=_format_minutes(-min(0, *own), language),
    )


def _format_minutes(number: int, language: str) -> str:
    if language == "zh":
        return f"{number} 分钟"
    return f"{number} minute{'' if number == 1 else 's'}"
