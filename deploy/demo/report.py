"""Build and write the demo's JSON report, ``var/demo.json``."""

import json
import os
import platform
from pathlib import Path
from typing import Any

from deploy.demo.state import DemoState
from deploy.verify.readers import JOURNALS_ONLY
from deploy.verify.verifier import Verdict

_COUNTED = ("back_entries", "corrections", "objections", "redemptions", "superseded")


def figures(
    stage: DemoState, verdict: Verdict, sums: dict[str, Any], memory: list[dict[str, Any]]
) -> dict[str, Any]:
    """Collect all of the demo's figures except its wall time."""
    log = stage.log
    findings = [str(finding) for finding in verdict.findings]
    findings += [f"I10 {mismatch}" for mismatch in log.contradictions]
    return {
        "exact": not findings,
        "volunteers": stage.volunteers,
        "activities": len(stage.activities),
        "check_ins": len(log.check_ins),
        "check_outs": len(log.check_outs),
        "journals": stage.databases.hours["journals"].count_documents(JOURNALS_ONLY),
        **sums,
        "check_ins_per_second": log.check_ins_per_second,
        "corrected": log.corrected,
        "voided": log.voided,
        "reversed": len(log.taken_back),
        "reversals": stage.databases.hours["journals"].count_documents({"kind": "reversal"}),
        "certificates": len(log.certificates),
        **{name: log.counts[name] for name in _COUNTED},
        "requests": stage.client.requests,
        "repeated": log.repeated,
        "tries_again": stage.client.repeats,
        "refusals": dict(stage.client.refusals),
        "findings": findings,
        "verified_in_seconds": verdict.seconds,
        "phases": stage.phases.figures(),
        "memory_mib": round(sum(process["pss"] for process in memory), 1),
        "memory": memory,
        "machine": f"{os.cpu_count()} × {platform.machine()}, Python {platform.python_version()}",
    }


def write(path: Path, report: dict[str, Any]) -> None:
    """Write the report atomically as JSON."""
    path.parent.mkdir(parents=True, exist_ok=True)
    temporary = path.with_suffix(".new")
    temporary.write_text(json.dumps(report, ensure_ascii=False, indent=1) + "\n", encoding="utf-8")
    temporary.replace(path)
