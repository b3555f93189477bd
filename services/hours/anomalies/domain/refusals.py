"""Domain errors for reviewing anomalies (findings)."""

from shared.refusal import Conflict, Forbidden, Invalid, NotFound


class NoSuchFinding(NotFound):
    zh = "未找到该异常线索。"
    en = "Anomaly not found."


class FindingSettled(Conflict):
    """Raised when the finding has already been dismissed or has led to frozen wallets."""

    zh = "该异常线索已有处理结果。"
    en = "This anomaly has already been resolved."


class ReviewerInvolved(Forbidden):
    problem_type = "concerned-herself"
    zh = "该异常线索与您有关，请由另一位妇联干部处理。"
    en = "This anomaly involves you or hours you recorded. Ask another coordinator to review it."


class NotInFinding(Invalid):
    zh = "该异常线索不涉及此人，请从涉及的志愿者中选择。"
    en = "This anomaly does not involve that person. Choose from the volunteers listed."
