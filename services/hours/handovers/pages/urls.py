"""The addresses of the hand-over pages."""

TEMPLATES_URL = "/office/reports/templates"
HANDOVERS_URL = "/office/reports/handovers"


def template_url(template_id: str) -> str:
    return f"{TEMPLATES_URL}/{template_id}"


def handover_url(handover_id: str) -> str:
    return f"{HANDOVERS_URL}/{handover_id}"
