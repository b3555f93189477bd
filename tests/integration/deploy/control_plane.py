"""A real Kubernetes control plane on the loopback address, with programs from conda-forge.

It has etcd, the API server and the controllers that turn workloads into pods. It has no scheduler
and no kubelet, so pods are admitted or refused, but never run.
"""

import json
import secrets
import subprocess
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric import ec

from deploy.local import ports, programs
from deploy.local.processes import Process, wait_until

_KUBERNETES_VERSION = "1.34"
_ETCD_VERSION = "3.4"
_CONTROLLERS = (
    "deployment,replicaset,job,resourcequota,serviceaccount,garbagecollector,pvc-protection"
)

Manifest = dict[str, Any]


@dataclass(frozen=True)
class Kubectl:
    """kubectl for one namespace. It never sees the user's own clusters or proxies."""

    folder: Path
    port: int
    token: str
    namespace: str = "default"

    def write_config(self) -> Path:
        server = {
            "server": f"https://127.0.0.1:{self.port}",
            "certificate-authority": str(self.folder / "apiserver.crt"),
        }
        context = {"cluster": "test", "user": "test", "namespace": self.namespace}
        config = {
            "apiVersion": "v1",
            "kind": "Config",
            "clusters": [{"name": "test", "cluster": server}],
            "users": [{"name": "test", "user": {"token": self.token}}],
            "contexts": [{"name": "test", "context": context}],
            "current-context": "test",
        }
        file = self.folder / f"{self.namespace}.kubeconfig"
        file.write_text(json.dumps(config))
        return file

    def attempt(self, line: str, text: str = "") -> subprocess.CompletedProcess[str]:
        """Run a shell line that calls kubectl, with ``text`` as its input."""
        environment = {
            "PATH": str(programs.folder("kubernetes-client", _KUBERNETES_VERSION) / "bin"),
            "HOME": str(self.folder),
            "KUBECONFIG": str(self.write_config()),
        }
        return subprocess.run(
            ["/bin/sh", "-c", line],
            input=text,
            env=environment,
            capture_output=True,
            text=True,
            timeout=300,
            check=False,
        )

    def run(self, line: str, text: str = "") -> str:
        """Return the line's output. Fail on an error, and also on a warning."""
        result = self.attempt(line, text)
        assert (result.returncode, result.stderr) == (0, ""), result.stderr
        return result.stdout

    def get(self, kinds: str) -> dict[str, Manifest]:
        """Return the objects of these kinds, such as "deployments,jobs", by name."""
        items = json.loads(self.run(f"kubectl get {kinds} --output json"))["items"]
        return {item["metadata"]["name"]: item for item in items}


@contextmanager
def control_plane(folder: Path) -> Iterator[Kubectl]:
    """Start the servers with their files in ``folder``, and yield an administrator's kubectl."""
    binaries = programs.folder("kubernetes-server", _KUBERNETES_VERSION) / "bin"
    etcd_port, peer_port, api_port = (ports.free_port() for _ in range(3))
    kubectl = Kubectl(folder, api_port, secrets.token_hex())
    with ExitStack() as cleanup:
        cleanup.callback(ports.release, (etcd_port, peer_port, api_port))

        def start(program: Path, options: dict[str, object]) -> Process:
            arguments = [f"--{name}={value}" for name, value in options.items()]
            log = folder / f"{program.name}.log"
            process = Process(program.name, [program, *arguments], log, patience=5)
            process.start()
            cleanup.callback(process.end)
            return process

        etcd_program = programs.folder("etcd", _ETCD_VERSION) / "bin/etcd"
        etcd = start(etcd_program, _etcd_options(folder, etcd_port, peer_port))
        wait_until(lambda: ports.accepts(etcd_port), etcd)
        api_server = start(binaries / "kube-apiserver", _api_server_options(kubectl, etcd_port))
        wait_until(lambda: ports.accepts(api_port), api_server)
        wait_until(lambda: kubectl.attempt("kubectl get --raw /readyz").stdout == "ok", api_server)
        controller_options = {
            "kubeconfig": kubectl.write_config(),
            "controllers": _CONTROLLERS,
            "kube-api-qps": 500,
            "kube-api-burst": 500,
            "leader-elect": "false",
            "secure-port": 0,  # listen nowhere
        }
        start(binaries / "kube-controller-manager", controller_options)
        yield kubectl


def _etcd_options(folder: Path, port: int, peer_port: int) -> dict[str, object]:
    client_url = f"http://127.0.0.1:{port}"
    peer_url = f"http://127.0.0.1:{peer_port}"
    return {
        "data-dir": folder / "etcd",
        "unsafe-no-fsync": "true",
        "listen-client-urls": client_url,
        "advertise-client-urls": client_url,
        "listen-peer-urls": peer_url,
        "initial-advertise-peer-urls": peer_url,
        "initial-cluster": f"default={peer_url}",
    }


def _api_server_options(kubectl: Kubectl, etcd_port: int) -> dict[str, object]:
    """Write the API server's token and key files, and return its options."""
    tokens = kubectl.folder / "tokens.csv"
    tokens.write_text(f"{kubectl.token},test,test,system:masters\n")
    signing_key = kubectl.folder / "service-accounts.pem"
    signing_key.write_bytes(
        ec.generate_private_key(ec.SECP256R1()).private_bytes(
            serialization.Encoding.PEM,
            serialization.PrivateFormat.TraditionalOpenSSL,
            serialization.NoEncryption(),
        )
    )
    return {
        "etcd-servers": f"http://127.0.0.1:{etcd_port}",
        "bind-address": "127.0.0.1",
        "secure-port": kubectl.port,
        "advertise-address": "127.0.0.1",
        "endpoint-reconciler-type": "none",
        "service-cluster-ip-range": "192.0.2.0/24",  # only assigned, never connected to
        "cert-dir": kubectl.folder,
        "token-auth-file": tokens,
        "authorization-mode": "RBAC",
        "service-account-issuer": "https://127.0.0.1",
        "service-account-key-file": signing_key,
        "service-account-signing-key-file": signing_key,
    }
