"""A suspended process stays stopped, and its return is not reported as a restart."""

from deploy.county.waiting import wait_for
from deploy.local.processes import Process
from deploy.local.supervisor import Supervisor


def test_a_suspended_process_starts_again_only_after_the_block(tmp_path):
    restarts = []
    supervisor = Supervisor(lambda name, _: restarts.append(name))
    try:
        worker = supervisor.supervise(Process("worker", ["sleep", "600"], tmp_path / "log"))
        with supervisor.suspended(["worker"]):
            worker.wait()
            supervisor.supervise(Process("other", ["sleep", "600"], tmp_path / "log"))
            assert not worker.alive
        wait_for(lambda: worker.alive, "the worker")
        assert (restarts, supervisor.restarts("worker")) == ([], 0)
    finally:
        supervisor.stop()
