"""A city of ten counties: its pages, and one county's live work beside another's bulk work.

The data is built once and kept, so ``city-build``, ``city-pages`` and ``city-load`` can each be
run alone. Delete ``var/city`` after a change to what is stored.
"""

import time
from collections.abc import Iterable, Iterator
from dataclasses import replace

from pymongo import MongoClient

from deploy.verify import status
from deploy.verify.changes import take_checkpoint
from deploy.verify.readers import open_databases
from shared.contracts.catalogue import SERVICES
from shared.json_types import JsonDict
from shared.storage.mongo import Document
from shared.time.clock import system_clock
from tests.benchmarks.city.builder import FULL_COUNT, Builder, run_copy
from tests.benchmarks.city.bulk_work import BulkWork
from tests.benchmarks.city.live_work import INTERVALS, LiveWork, Probe, sms_settings
from tests.benchmarks.city.pages import REQUESTS, slowdown, time_pages
from tests.benchmarks.decade.builder import time_verify
from tests.benchmarks.installation import Installation
from tests.benchmarks.plan import BenchmarkPlan
from tests.benchmarks.result import Result, middle, percentile
from tests.integration.notifications.vendors import Vendors, vendors


def measure(plan: BenchmarkPlan) -> Iterator[Result]:
    builder = Builder(plan.size(FULL_COUNT, 2), plan.parts.log, plan.say)
    started, kept = time.monotonic(), builder.city()
    yield Result("city-build", "", "s", round(time.monotonic() - started), exact=True)
    if plan.wanted == {"city-build"}:
        return
    with (
        vendors() as provider,
        run_copy(kept, plan.parts.log, sms_settings(provider)) as city,
        MongoClient[Document](city.mongo_uri) as mongo,
    ):
        plan.say(f"serving {(size := _describe(mongo))}")
        if "city-pages" in plan.wanted:
            with run_copy(builder.county(), plan.parts.log) as alone:
                yield _measure_pages(plan, alone, city, size)
        if "city-load" in plan.wanted:
            _set_checkpoint(city)
            details = {"size": size, **_measure_load(plan, city, mongo, provider)}
            result = Result("city-load", "≤ 2", "times", note="not verified yet", details=details)
            yield result
            city.wait_until_quiet()
            seconds, faults = time_verify(city.folder, "--changed")
            plan.say(f"verify --changed took {seconds:.0f} s. {' '.join(faults)}")
            ratio = details["loaded"]["check_in"]["p99"] / details["quiet"]["check_in"]["p99"]
            yield replace(result, value=round(ratio, 2), exact=not faults, note="; ".join(faults))


def _describe(mongo: MongoClient[Document]) -> dict[str, int]:
    stats = [mongo[f"kindhours_{service}"].command("dbStats") for service in SERVICES]
    directory, programme = mongo["kindhours_volunteers"], mongo["kindhours_activities"]
    return {
        "counties": directory["organisations"].count_documents({"level": "county"}),
        "organisations": directory["organisations"].estimated_document_count(),
        "volunteers": directory["people"].estimated_document_count(),
        "sign_ups": programme["sign_ups"].estimated_document_count(),
        "document_bytes": sum(int(row["dataSize"]) for row in stats),
        "disk_bytes": sum(int(row["totalSize"]) for row in stats),
    }


def _measure_pages(
    plan: BenchmarkPlan, alone: Installation, city: Installation, size: dict[str, int]
) -> Result:
    for system in (alone, city):
        system.wait_until_quiet()
    pages = {}
    for title, timings in time_pages(alone, city, plan.size(REQUESTS, 2), plan.say):
        pages[title] = timings
        cells = (
            f"{scope} {own['p95']:.0f} ms (first {own['first']}, {own['examined']:,} read)"
            for scope, own in timings.items()
            if own
        )
        plan.say(f"{title}: {slowdown(timings)} ×; {'; '.join(cells)}")
    every = [timing for timings in pages.values() for timing in timings.values()]
    slowest = max(timing["p95"] for timing in every if timing)
    details = {"size": size, "pages": pages}
    return Result("city-pages", "≤ 150", "ms", slowest, exact=all(every), details=details)


def _set_checkpoint(system: Installation) -> None:
    """Let ``verify --changed`` start here, because the copies are not in the hash chain."""
    databases, now = open_databases(system.mongo_uri), system_clock()
    checkpoint = take_checkpoint(databases, now, None)._replace(at=now)
    status.record_success(databases.hours, checkpoint, now)
    databases.hours.client.close()


def _measure_load(
    plan: BenchmarkPlan, city: Installation, mongo: MongoClient[Document], provider: Vendors
) -> JsonDict:
    crowd = plan.size(3_000, 600)
    live = LiveWork(city, mongo, provider, crowd)
    bulk = BulkWork(city, mongo, plan.size(100_000, 1_000), plan.say)
    city.wait_until_quiet()
    with live.probing(frozenset()) as quiet:
        time.sleep(plan.size(40, 10))
    plan.say(f"quiet: {_summarise(quiet)}")
    before = city.cpu_seconds()
    with live.probing(bulk.running) as loaded:
        bulk.run()
    used = {name: round(cpu, 1) for name, cpu in (city.cpu_seconds() - before).items()}
    steps = {name: _summarise(row for row in loaded if name in row.steps) for name in bulk.seconds}
    for name, summary in steps.items():
        plan.say(f"during {name}: {summary}")
    return {
        "quiet": _summarise(quiet),
        "loaded": _summarise(loaded),
        "steps": steps,
        "rows": bulk.rows,
        "seconds": bulk.seconds,
        "cpu_seconds": used,
        "rush": {"people": crowd, "seconds": round(live.time_rush(), 1)},
        "memory_mib": round(city.memory_mib().total()),
    }


def _summarise(probes: Iterable[Probe]) -> dict[str, dict[str, float]]:
    times: dict[str, list[float]] = {kind: [] for kind in INTERVALS}
    for probe in probes:
        times[probe.kind].append(probe.milliseconds)
    return {
        kind: {"count": len(own), "p50": round(middle(own), 1), "p99": percentile(own, 0.99)}
        for kind, own in times.items()
        if own
    }
