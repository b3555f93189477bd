"""Time a year's archive: ``python -m tests.benchmarks.archives --activities 1500``.

A whole stack archives activities with 20 volunteers and three photos each. Its worker is killed
halfway, and the download is validated. The full size needs about 8 GB of temporary disk space.
"""

import io
import random
import tempfile
import threading
import time
from datetime import timedelta
from pathlib import Path
from zipfile import ZipFile

import bagit
import click
import psutil
from PIL import Image
from rich.console import Console

from deploy.admin.api_client import Client
from deploy.county.waiting import wait_for
from deploy.demo.temporary_stack import open_demo_stack
from services.activities.core.closing.store.photos import Photos
from shared.ids import new_id
from tests.benchmarks.features import is_missed, row
from tests.benchmarks.imports import service_memory
from tests.benchmarks.publish import check_publishable, publish_option, report_feature
from tests.browser.sample_office import SampleOffice
from tests.support.moments import START

_FULL_SIZE, _VOLUNTEERS, _PHOTOS, _PATIENCE = 1500, 20, 3, 3600


def _photo(seed: int) -> bytes:
    """Return a JPEG of the size that uploads are reduced to."""
    out, pixels = io.BytesIO(), random.Random(seed).randbytes(100 * 75 * 3)
    Image.frombytes("RGB", (100, 75), pixels).resize((2000, 1500)).save(out, "JPEG")
    return out.getvalue()


def populate(office: SampleOffice, size: int) -> int:
    """Hold one activity, copy it in the database, and return its year."""
    office.begin_at(9)
    people = [office.register_volunteer() for _ in range(_VOLUNTEERS)]
    held = office.publish("巡河", begins=timedelta(minutes=30), lasts=timedelta(minutes=30))
    sign_ups, held_id = office.sign_up(held, *people), held["activity_id"]
    for action in ("in", "out"):
        office.advance_clock(minutes=31)
        office.call(held, action, sign_ups)
    office.post(f"activities/{held_id}/close", {}, office.organiser)
    database, images = (
        office.live_system.county.databases.activities,
        [*map(_photo, range(_PHOTOS))],
    )
    activity = database.activities.find_one(held_id, {"outbox": 0})
    roster = [*database.sign_ups.find({"activity_id": held_id}, {"outbox": 0})]
    for index in range(size):
        key = new_id() if index else held_id
        if index:
            copy = {"_id": key, "title": f"第{index}次巡河", "summary": "清理河道垃圾。" * 60}
            database.activities.insert_one(activity | copy)
            database.sign_ups.insert_many(
                sign_up | {"_id": new_id(), "activity_id": key, "shift_id": key}
                for sign_up in roster
            )
        for place, image in enumerate(images):
            photo = {"_id": new_id(), "activity_id": key, "place": place, "digest": place}
            Photos(database).insert(
                photo | {"about": "", "data": image, "added_at": activity["ends_at"]}
            )
    return activity["ends_at"].year


@click.command()
@click.option("--activities", type=click.IntRange(min=50), default=_FULL_SIZE, show_default=True)
@publish_option
def main(activities: int, publish: bool) -> None:
    """Archive a year across a kill, then validate the package."""
    check_publishable(publish, full_size=activities == _FULL_SIZE)
    with (
        open_demo_stack(0, Console(quiet=True), begins=START) as demo,
        tempfile.TemporaryDirectory() as folder,
    ):
        office, file = SampleOffice(demo), Path(folder, "package.zip")
        year, user = populate(office, activities), office.coordinator
        client = Client(url=office.url, phone=user.phone, password=user.password, language="en")
        client.sign_in()
        memory, finished = [service_memory(demo.stack)], threading.Event()

        def watch_memory() -> None:
            while not finished.wait(1):
                memory.append(service_memory(demo.stack))

        def wait_until(condition) -> None:
            wait_for(lambda: condition(client.json("GET", path)), "the package", seconds=_PATIENCE)

        threading.Thread(target=watch_memory, daemon=True).start()
        started, path = time.monotonic(), "archives/activities"
        body = {"organisation_id": client.organisation(), "year": year, "fonds": "J001"}
        path += f"/{client.json('POST', path, body)['archive_id']}"
        wait_until(lambda package: package["done"] >= activities // 2)
        psutil.Process(demo.stack.process("activities.worker").pid).kill()
        click.echo(f"killed the worker at item {client.json('GET', path)['done']:,}")
        wait_until(lambda package: package["state"] != "building")
        built = time.monotonic()
        client.stream(f"{path}/package.zip", file)
        finished.set()
        rows = [
            row(f"{activities:,} activities, including the restart", built - started, "s"),
            row(f"Download of {file.stat().st_size / 1e6:,.0f} MB", time.monotonic() - built, "s"),
            row("Additional memory", (max(memory) - memory[0]) / 1e6, "MB", 300),
        ]
        with ZipFile(file) as archive:
            archive.extractall(folder)
        root = Path(folder, f"J001-{year}-activities")
        bagit.Bag(str(root)).validate()
        if len([*root.glob("data/*/*.pdf")]) != activities or client.json("GET", path)["notices"]:
            raise click.ClickException("the package is incomplete")
    report_feature("archives", rows, publish=publish)
    raise SystemExit(any(map(is_missed, rows)))


if __name__ == "__main__":
    main()
