"""Check that each service's web process answers through nginx."""

import os

from deploy.local import readiness, run_file
from deploy.local.discovery import STATE
from deploy.local.network import LOOPBACK
from shared.health.checks import Status
from shared.health.services import TITLES
from shared.pages import Bilingual

TITLE = Bilingual("网页服务", "Web services")


def find_nginx_url() -> str | None:
    """Return nginx's internal address, which the deployment files give as NGINX_URL."""
    if url := os.environ.get("NGINX_URL"):
        return url
    port = run_file.read_running(STATE).ports.get("nginx")
    return f"http://{LOOPBACK}:{port}" if port else None


def list_silent(nginx_url: str) -> list[str]:
    """Return the services whose pages do not answer."""
    return [name for name in TITLES if not readiness.is_ready(f"{nginx_url}/{name}/healthz")]


def examine(nginx_url: str | None) -> tuple[Status, Bilingual] | None:
    if nginx_url is None:
        return None
    if not (silent := list_silent(nginx_url)):
        return "ok", Bilingual("各服务均有响应。", "Every service answers.")
    zh = f"以下服务的网页打不开：{'、'.join(TITLES[name].zh for name in silent)}。"
    en = (
        f"The pages of these services do not open: {', '.join(TITLES[name].en for name in silent)}."
    )
    if "registers" in silent:
        zh += "网上求助也因此无法提交。"
        en += " Nobody can ask for help online."
    return "failing", Bilingual(
        f"{zh}请重启爱心计时；如仍未恢复，请查看日志。",
        f"{en} Restart Kindhours; then read its logs.",
    )
