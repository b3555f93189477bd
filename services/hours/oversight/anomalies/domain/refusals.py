"""Domain errors for reviewing anomalies (findings)."""

from shared.refusal import Conflict, Forbidden, Invalid, NotFound


class NoSuchFinding(NotFound):
    zh = "未找到该异常线索。"
    en = "Anomaly not found."


class FindingSettled(Conflict):
    """Raised when the finding has already been decided."""

    zh = "该异常线索已有处理结果。"
    en = "This anomaly has already been resolved."


class ReviewerInvolved(Forbidden):
    problem_type = "concerned-herself"
    zh = "该异常线索与您有关，请由另一位妇联干部处理。"
    en = "This anomaly involves you or hours you recorded. Ask another coordinator to review it."


class NotInFinding(Invalid):
    zh = "该异常线索不涉及此人，请从涉及的志愿者中选择。"
    en = "This anomaly does not involve that person. Choose from the volunteers listed."


class FindingHoldsHours(Conflict):
    zh = "这条线索须决定时长是否计入，请确认计入或驳回。"
    en = "This anomaly asks whether hours should count. Confirm or reject them."


class FindingHoldsNothing(Conflict):
    zh = "这条线索没有暂未计入的时长，请排除线索或冻结时间币。"
    en = "This anomaly has no hours on hold. Dismiss it, or freeze wallets."


class ReasonNeeded(Invalid):
    zh = "确认后时长将计入，请写明是如何核实的。"
    en = "Confirming credits the hours, so say how you checked them."
