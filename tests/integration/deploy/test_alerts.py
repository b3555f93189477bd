"""Each alert rule fires when it should, and uses metrics that exist.

These are the Prometheus rules that Kindhours ships. ``FAULTS`` maps each alert to metric series
that should fire it, in promtool's notation with one sample a minute: "1x30" stays at 1, and
"0+5x30" starts at 0 and rises by 5, for 30 minutes.
"""

import re
import shutil
import subprocess
from pathlib import Path
from typing import Any

import pytest
import yaml

from deploy.local.service_environment import ROOT

pytestmark = pytest.mark.system

RULES = ROOT / "deploy/prometheus/kindhours.rules.yml"
HANDLER = 'handler="hours.credit_attendance"'
FAULTS = {
    "KindhoursUnhealthy": {'kindhours_health_fault{check="disk"}': "1x30"},
    "KindhoursWarning": {'kindhours_health_warning{check="disk"}': "1x30"},
    "KindhoursNotWatched": {"up": "1x30"},
    "KindhoursConsumerStopped": {f"kindhours_consumer_stopped{{{HANDLER}}}": "1x30"},
    "KindhoursBatchHeld": {f"kindhours_batch_holds{{{HANDLER}}}": "9x30"},
    "KindhoursAlertsLate": {
        'kindhours_event_delay_seconds{handler="notifications.queue_alerts"}': "31x30"
    },
    "KindhoursEventsLate": {f"kindhours_event_delay_seconds{{{HANDLER}}}": "61x30"},
    "KindhoursDeadLetters": {
        f'kindhours_events_settled_total{{{HANDLER},outcome="poison"}}': "0+1x30"
    },
    "KindhoursErrors": {
        'kindhours_request_seconds_count{status="200"}': "0+95x30",
        'kindhours_request_seconds_count{status="500"}': "0+5x30",
    },
    "KindhoursSlow": {
        'kindhours_request_seconds_bucket{le="1"}': "0+90x30",
        'kindhours_request_seconds_bucket{le="2.5"}': "0+100x30",
        'kindhours_request_seconds_bucket{le="+Inf"}': "0+100x30",
    },
}


def rules() -> dict[str, dict[str, Any]]:
    [group] = yaml.safe_load(RULES.read_text())["groups"]
    return {rule["alert"]: rule for rule in group["rules"]}


def test_every_metric_in_a_rule_is_declared_and_updated() -> None:
    """A metric that no code updates could never fire its alert."""
    declared = re.findall(
        r'^(\w+) = \w+\(\s*"(kindhours_\w+)"',
        (ROOT / "shared/observability/metrics.py").read_text(),
        re.MULTILINE,
    )
    code = "".join(
        path.read_text() for path in (ROOT / "shared").rglob("*.py") if path.name != "metrics.py"
    )
    counted = {name for metric, name in declared if re.search(rf"\b{metric}\.", code)}
    metrics = set(re.findall(r"kindhours_\w+", " ".join(rule["expr"] for rule in rules().values())))
    assert {re.sub("_(count|bucket)$", "", name) for name in metrics} <= counted


@pytest.mark.optional
def test_each_rule_fires_on_its_fault(tmp_path: Path) -> None:
    if not shutil.which("promtool"):
        pytest.skip("promtool is not here (Debian: prometheus)")
    assert rules().keys() == FAULTS.keys()
    tests = [_rule_test(name, rule) for name, rule in rules().items()]
    (tmp_path / "tests.yml").write_text(
        yaml.safe_dump({"rule_files": [str(RULES)], "tests": tests})
    )
    ran = subprocess.run(
        ["promtool", "test", "rules", tmp_path / "tests.yml"],
        capture_output=True,
        text=True,
        check=False,
    )
    assert ran.returncode == 0, ran.stdout + ran.stderr


def _rule_test(name: str, rule: dict[str, Any]) -> dict[str, Any]:
    values = {"check": "disk", "handler": "hours.credit_attendance"}
    placeholder = re.compile(r"\{\{ \$labels\.(\w+) \}\}")
    labels = {key: values[key] for key in placeholder.findall(rule["annotations"]["summary"])}
    fields = {
        key: placeholder.sub(lambda match: values[match[1]], text)
        for key, text in rule["annotations"].items()
    }
    fires = [{"exp_labels": {**rule["labels"], **labels}, "exp_annotations": fields}]
    return {
        "interval": "1m",
        "input_series": [{"series": values, "values": to} for values, to in FAULTS[name].items()],
        "alert_rule_test": [{"eval_time": "20m", "alertname": name, "exp_alerts": fires}],
    }
