"""Test hosts in namespaces of their own, joined by a switch that has no route outside."""

import ctypes
import os
import shutil
import signal
import subprocess
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path

import psutil

from deploy.county.waiting import wait_for

PATH = "/usr/local/bin:/usr/bin:/usr/sbin:/bin:/sbin"
_BOOT = Path(__file__).with_name("boot.sh")
_ENDS_WITH_US = ("setpriv", "--pdeathsig", "KILL")
_MEMORY_BYTES = 2 * 1024**3


def run(*command, check=True, **options):
    options = {"env": {"PATH": PATH, "HOME": "/root", "LANG": "C.UTF-8"}, "timeout": 600} | options
    result = subprocess.run([*map(str, command)], capture_output=True, text=True, **options)
    assert not (check and result.returncode), f"{command}\n{result.stdout}{result.stderr}"
    return result


class Host:
    """A network namespace and a mount namespace, held open by a sleeping process."""

    def __init__(self, cleanup: ExitStack):
        self.cleanup = cleanup
        holder = self.spawn("unshare", "--net", "--mount", "sleep", "infinity")
        wait_for(lambda: psutil.Process(holder.pid).name() == "sleep", "the namespaces")
        self.pid = holder.pid
        self.enter = ("nsenter", "--target", str(self.pid), "--net", "--mount")
        run(*self.enter, "ip", "link", "set", "lo", "up")

    def spawn(self, *command, **options):
        process = subprocess.Popen([*_ENDS_WITH_US, *map(str, command)], **options)
        self.cleanup.callback(process.wait)
        self.cleanup.callback(process.kill)
        return process

    @contextmanager
    def network(self):
        """Move this thread to the host's network. Sockets and processes made there stay there."""
        setns = ctypes.CDLL(None).setns
        with (
            Path("/proc/thread-self/ns/net").open() as own,
            Path(f"/proc/{self.pid}/ns/net").open() as other,
        ):
            assert setns(other.fileno(), 0) == 0
            try:
                yield
            finally:
                assert setns(own.fileno(), 0) == 0

    def join(self, switch, address):
        port = f"port{address.rpartition('.')[2]}"
        pair = ("type", "veth", "peer", "name", "eth0", "netns", self.pid)
        run(*switch.enter, "ip", "link", "add", port, *pair)
        run(*switch.enter, "ip", "link", "set", port, "master", "switch", "up")
        run(*self.enter, "ip", "address", "add", f"{address}/24", "dev", "eth0")
        run(*self.enter, "ip", "link", "set", "eth0", "up")
        return self

    def take_address(self, other, address):
        """Replace ``other`` on the network. Its neighbours remember its hardware address."""
        hardware = run(*other.enter, "ip", "-brief", "link", "show", "eth0").stdout.split()[2]
        run(*other.enter, "ip", "link", "delete", "eth0")
        run(*self.enter, "ip", "address", "flush", "dev", "eth0")
        run(*self.enter, "ip", "link", "set", "eth0", "address", hardware)
        run(*self.enter, "ip", "address", "add", f"{address}/24", "dev", "eth0")


def new_switch(cleanup):
    switch = Host(cleanup)
    run(*switch.enter, "ip", "link", "add", "switch", "up", "type", "bridge")
    return switch


class Server(Host):
    """A host without Python that boots systemd, with 2 GB of memory where that can be limited.

    /var/lib is a file system of its own, and /media is the folder "media" beside ``folder``.
    """

    def __init__(self, cleanup: ExitStack, folder: Path, names: dict[str, str]):
        cleanup.callback(shutil.rmtree, folder)
        super().__init__(cleanup)
        self.folder, self._init = folder, None
        for name in ("root", "disk"):
            (folder / name).mkdir(parents=True)
        lines = [f"{address} {name}\n" for name, address in names.items()]
        (folder / "hosts").write_text("127.0.0.1 localhost server\n" + "".join(lines))
        run(*self.enter, "mount", "-t", "tmpfs", "-o", "size=8g,mode=755", "tmpfs", folder / "disk")
        self._groups = [self._new_group("cgroup2", "")]
        if memory := self._new_group("cgroup", "memory"):
            (memory / "memory.limit_in_bytes").write_text(str(_MEMORY_BYTES))
            self._groups.append(memory)
        self.has_memory_limit = bool(memory)
        cleanup.callback(self.cut_power)

    def boot(self):
        join = "".join(f"echo $$ > {group}/cgroup.procs; " for group in self._groups)
        namespaces = ("--pid", "--mount", "--uts", "--ipc", "--cgroup", "--fork", "--kill-child")
        command = (*self.enter, "unshare", *namespaces, "sh", _BOOT, self.folder)
        self._parent = self.spawn("sh", "-ec", f'{join}exec "$@"', "sh", *command)

        def is_up():
            assert self._parent.poll() is None, "the host did not boot"
            self._init = next(iter(psutil.Process(self._parent.pid).children()), None)
            if self._init is None or self._init.name() != "systemd":
                return False
            return self.sh("systemctl is-active systemd-journald", check=False).returncode == 0

        wait_for(is_up, "systemd", seconds=60)
        self.sh("hostname server")
        return self

    def cut_power(self):
        """Kill every process at once. Unlike a real power cut, this loses no cached writes."""
        if self._init is not None:
            with suppress(psutil.NoSuchProcess):
                self._init.send_signal(signal.SIGKILL)
            self._parent.wait()
            self._init = None

    def command(self, script):
        join = "".join(f"echo $$ > {group}/cgroup.procs; " for group in self._groups[1:])
        enter = ("nsenter", "--target", str(self._init.pid), "--all", "sh", "-ec", script)
        return ("sh", "-ec", f'{join}exec "$@"', "sh", *enter)

    def sh(self, script, *, check=True, **options):
        return run(*self.command(script), check=check, **options)

    def path(self, name):
        """Return the path at which this machine sees the running host's file ``name``."""
        return Path(f"/proc/{self._init.pid}/root{name}")

    def resize_disk(self, size, *, check=True):
        options = f"remount,size={size}"
        return run(*self.enter, "mount", "-o", options, self.folder / "disk", check=check)

    def leave_free(self, free_bytes):
        """Fill the disk by shrinking it, which takes no memory."""

        def shrink():  # refused if the servers have written more meanwhile
            size = shutil.disk_usage(self.path("/var/lib")).used + free_bytes
            return self.resize_disk(size, check=False).returncode == 0

        wait_for(shrink, "a smaller disk")

    def _new_group(self, kind, controller):
        """Create a control group below our own. Returns None if there is no such hierarchy."""
        own = dict(line.split(":", 2)[1:] for line in Path("/proc/self/cgroup").read_text().split())
        for mount in psutil.disk_partitions(all=True):
            if mount.fstype == kind and controller in ("", *mount.opts.split(",")):
                name = f"kindhours-test-{os.getpid()}-{self.folder.name}"
                group = Path(mount.mountpoint + own[controller], name)
                group.mkdir()
                self.cleanup.callback(wait_for, lambda group=group: _remove(group), "the cgroup")
                return group
        return None


def _remove(group):
    with suppress(OSError):  # its last processes are still exiting
        for folder, _, _ in os.walk(group, topdown=False):
            Path(folder).rmdir()
    return not group.exists()
