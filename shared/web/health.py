"""Health, readiness and metrics of one service's web application."""

import os
from collections.abc import Iterable
from pathlib import Path

from flask import Blueprint, Response, current_app, jsonify
from prometheus_client import CONTENT_TYPE_LATEST, REGISTRY, CollectorRegistry, generate_latest
from prometheus_client.metrics_core import Metric
from prometheus_client.multiprocess import MultiProcessCollector
from prometheus_client.registry import Collector
from pymongo.errors import PyMongoError

from shared.storage import kernel
from shared.storage.mongo import Db
from shared.time.clock import system_clock


def blueprint(service: str) -> Blueprint:
    """Build ``/<service>/healthz`` (liveness), ``/readyz`` (readiness) and ``/metrics``."""
    routes = Blueprint("health", __name__, url_prefix=f"/{service}")
    routes.add_url_rule("/healthz", view_func=_healthz)
    routes.add_url_rule("/readyz", view_func=_readyz)
    routes.add_url_rule("/metrics", view_func=_metrics)
    return routes


def _healthz() -> Response:
    return jsonify(status="ok")


def _readyz() -> tuple[Response, int]:
    """Report ready if MongoDB responds and one of the service's workers has a broker connection.

    A blocked broker is reported in the body only: pages still work, and must keep their traffic.
    """
    database: Db = current_app.extensions["kindhours"].database
    try:
        workers = kernel.live_workers(database)
        snapshot = database[kernel.BUS_STATUS].find_one({"_id": "bus"}, {"oldest": 1})
        mongo = True
    except PyMongoError:
        workers = []
        snapshot = None
        mongo = False
    broker = any(worker.get("broker") for worker in workers)
    stopped = sorted({name for worker in workers for name in worker.get("stopped", ())})
    response = jsonify(
        mongodb=mongo,
        broker=broker,
        workers=len(workers),
        stopped_consumers=stopped,
        publishing_stalled=kernel.is_publishing_stalled(snapshot, system_clock()),
    )
    return response, 200 if mongo and broker else 503


class _WorkersCollector(Collector):
    """The metrics of all gunicorn workers. The library's collector fails on a path with a "["."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder

    def collect(self) -> Iterable[Metric]:
        files = [str(file) for file in self._folder.glob("*.db")]
        metrics: Iterable[Metric] = MultiProcessCollector.merge(files)  # type: ignore[no-untyped-call]
        return metrics


def _metrics() -> Response:
    if folder := os.environ.get("PROMETHEUS_MULTIPROC_DIR"):
        registry = CollectorRegistry()
        registry.register(_WorkersCollector(Path(folder)))
    else:
        registry = REGISTRY
    return Response(generate_latest(registry), content_type=CONTENT_TYPE_LATEST)
