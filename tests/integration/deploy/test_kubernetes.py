"""A real API server accepts the Kubernetes files, under a quota and the ``restricted`` policy.

Both rules refuse only pods, not the workloads that make them, so the tests wait for the pods.
No pod is run, and nothing enforces the NetworkPolicy.
"""

import json
import re
import shlex
import shutil
import subprocess
import time
from collections import Counter
from collections.abc import Callable, Iterator
from dataclasses import replace
from pathlib import Path
from uuid import uuid4

import pytest
from click.testing import CliRunner

from deploy.commands.deploy import command
from deploy.local.service_environment import ROOT
from shared.contracts.catalogue import SERVICES
from tests.integration.deploy.control_plane import Kubectl, Manifest, control_plane

pytestmark = pytest.mark.system

MANUAL = ROOT / "docs/operate/machines.md"
QUOTA = "requests.cpu=6,requests.memory=6Gi,requests.storage=50Gi"
"""The manual gives these figures for the default replicas."""
WEBS = [f"{service}-web" for service in SERVICES]
WORKERS = [f"{service}-worker" for service in SERVICES]
DEFAULT_PODS = {**dict.fromkeys(["nginx", *WEBS, *WORKERS], 2), "watch": 1, "migrate": 1}
IMAGE = "registry.example:5000/office/kindhours:0.9.0"


@pytest.fixture(scope="module")
def cluster(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Kubectl]:
    with control_plane(tmp_path_factory.mktemp("kubernetes")) as kubectl:
        yield kubectl


@pytest.fixture
def kubectl(cluster: Kubectl) -> Kubectl:
    """Return kubectl for a new namespace that has the quota and the policy."""
    name = f"office-{uuid4().hex[:8]}"
    cluster.run(f"kubectl create namespace {name}")
    policy = "pod-security.kubernetes.io"
    cluster.run(
        f"kubectl label namespace {name} {policy}/enforce=restricted {policy}/warn=restricted"
    )
    kubectl = replace(cluster, namespace=name)
    kubectl.run(f"kubectl create quota office --hard={QUOTA}")
    # The quota applies once its controller has counted the usage.
    wait_for(kubectl, lambda: "used" in kubectl.get("quota")["office"]["status"])
    wait_for(kubectl, lambda: "default" in kubectl.get("serviceaccounts"))
    return kubectl


class Office:
    """An operator's .env, and the folder that `kindhours deploy kubernetes` writes from it."""

    def __init__(self, parent: Path) -> None:
        self.folder = parent / "my manifests"
        self._settings = parent / ".env"
        text = subprocess.check_output(["sh", "deploy/docker/make_env.sh"], cwd=ROOT, text=True)
        self._settings.write_text(f"{text}\nMONGO_AT=mongo.example/\nBUS_AT=bus.example//\n")

    def generate(self, **changes: str) -> str:
        """Add settings, write the folder, and return the commands that the operator is to run."""
        with self._settings.open("a") as file:
            file.writelines(f"{name}={value}\n" for name, value in changes.items())
        arguments = ["kubernetes", str(self.folder), "--settings", str(self._settings)]
        result = CliRunner().invoke(command, arguments)
        assert result.exit_code == 0, result.output
        return re.findall(r"Next: (.+)", result.output)[0]

    def stop_command(self) -> str:
        [line] = re.findall(r"(?m)^kubectl delete -k FOLDER .+$", MANUAL.read_text())
        return line.replace("FOLDER", shlex.quote(str(self.folder)))


@pytest.fixture
def office(tmp_path: Path) -> Office:
    return Office(tmp_path)


def wait_for(kubectl: Kubectl, condition: Callable[[], bool]) -> None:
    """Wait for the controllers. On a timeout, show why they could not create pods."""
    deadline = time.monotonic() + 120
    while not condition():
        assert time.monotonic() < deadline, kubectl.attempt("kubectl events --types=Warning").stdout
        time.sleep(1)


def workload_of(pod_name: str) -> str:
    return next(name for name in DEFAULT_PODS if pod_name.startswith(f"{name}-"))


def wait_for_pods(kubectl: Kubectl, counts: dict[str, int]) -> dict[str, Manifest]:
    """Wait until each workload has this many pods, and return one pod of each."""
    wait_for(kubectl, lambda: Counter(map(workload_of, kubectl.get("pods"))) == counts)
    return {workload_of(name): pod for name, pod in kubectl.get("pods").items()}


def selected(kubectl: Kubectl, selector: Manifest) -> set[str]:
    """Return the workloads whose pods the API server finds with a label selector."""
    terms = [f"{key}={value}" for key, value in selector["matchLabels"].items()]
    for term in selector.get("matchExpressions", []):
        values = ",".join(term["values"])
        terms.append(f"{term['key']} {term['operator'].lower()} ({values})")
    return set(map(workload_of, kubectl.get(f"pods --selector '{','.join(terms)}'")))


def test_every_pod_is_admitted(kubectl: Kubectl, office: Office) -> None:
    kubectl.run(office.generate())
    pods = wait_for_pods(kubectl, DEFAULT_PODS)

    for name in (*WORKERS, "watch"):
        probe = pods[name]["spec"]["containers"][0]["startupProbe"]
        assert probe["periodSeconds"] * probe["failureThreshold"] >= 600

    policies = kubectl.get("networkpolicies")
    assert not selected(kubectl, policies["nginx-from-ingress"]["spec"]["podSelector"])
    policy = policies["web-from-nginx"]
    assert selected(kubectl, policy["spec"]["podSelector"]) == set(WEBS)
    [rule] = policy["spec"]["ingress"]
    [source] = rule["from"]
    assert source.keys() == {"podSelector"}
    assert selected(kubectl, source["podSelector"]) == {"nginx"}
    [port] = pods["hours-web"]["spec"]["containers"][0]["ports"]
    assert rule["ports"] == [{"port": port["containerPort"], "protocol": "TCP"}]

    # The control: both rules refuse a pod that lacks what they require.
    for field, refusal in (("resources", "failed quota"), ("securityContext", "PodSecurity")):
        spec = pods["nginx"]["spec"]
        container = {key: value for key, value in spec["containers"][0].items() if key != field}
        pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "control"}}
        text = json.dumps({**pod, "spec": {**spec, "containers": [container]}})
        assert refusal in kubectl.attempt("kubectl create -f -", text).stderr


def test_nginx_admits_only_the_ingress_once_it_is_named(kubectl: Kubectl, office: Office) -> None:
    kubectl.run(office.generate(KUBERNETES_INGRESS_NAMESPACE="ingress-nginx"))
    pods = wait_for_pods(kubectl, DEFAULT_PODS)

    policy = kubectl.get("networkpolicies")["nginx-from-ingress"]["spec"]
    assert selected(kubectl, policy["podSelector"]) == {"nginx"}
    rule, health_checks = policy["ingress"]
    assert selected(kubectl, health_checks["from"][0]["podSelector"]) == {"watch"}
    [source] = rule["from"]
    namespace = {"kubernetes.io/metadata.name": "ingress-nginx"}
    assert source["namespaceSelector"] == {"matchLabels": namespace}
    [port] = pods["nginx"]["spec"]["containers"][0]["ports"]
    assert rule["ports"] == [{"port": port["containerPort"], "protocol": "TCP"}]


def test_deleting_the_deployment_keeps_the_backups(kubectl: Kubectl, office: Office) -> None:
    kubectl.run(office.generate())
    kubectl.run(f"kubectl delete -k {shlex.quote(str(office.folder))}")
    assert kubectl.get("deployments") == {}
    assert "deletionTimestamp" not in kubectl.get("pvc")["backups"]["metadata"]


def test_the_images_and_replicas_survive_a_rerun(kubectl: Kubectl, office: Office) -> None:
    nginx_image = "registry.example:5000/nginx@sha256:" + "0" * 64
    images = {"KUBERNETES_IMAGE": IMAGE, "KUBERNETES_NGINX_IMAGE": nginx_image}
    kubectl.run(office.generate(**images, KUBERNETES_REPLICAS="1,activities-web=3"))
    counts = dict.fromkeys(DEFAULT_PODS, 1) | {"activities-web": 3}
    wait_for_pods(kubectl, counts)

    # Scaling replaces no pod.
    pods_before = {name for name in kubectl.get("pods") if workload_of(name) != "migrate"}
    kubectl.run(office.generate(KUBERNETES_REPLICAS="1,activities-web=3,hours-worker=2"))
    counts["hours-worker"] = 2
    wait_for_pods(kubectl, counts)
    assert pods_before <= kubectl.get("pods").keys()

    # Another setting changes every pod's secret, and with it the immutable Job.
    kubectl.run(office.generate(PHOTOS="30"))
    workloads = kubectl.get("deployments,jobs")
    assert workloads.keys() == counts.keys()
    for name, workload in workloads.items():
        [container] = workload["spec"]["template"]["spec"]["containers"]
        assert container["image"] == (nginx_image if name == "nginx" else IMAGE)
        assert workload["spec"].get("replicas", 1) == counts[name]


@pytest.mark.parametrize("stops_first", [True, False])
def test_a_deployment_of_0_6_upgrades_and_keeps_its_volume_and_secrets(
    kubectl: Kubectl, office: Office, stops_first: bool
) -> None:
    office.generate()
    shutil.copytree(ROOT / "tests/releases/0.6/kubernetes", office.folder, dirs_exist_ok=True)
    kubectl.run("kubectl create secret generic certificates --from-literal=ca.pem=ours")
    kubectl.run(f"kubectl apply -k {shlex.quote(str(office.folder))}")
    # Release 0.6 made no requests for nginx and migrate, so the quota refuses their pods.
    wait_for_pods(kubectl, {**dict.fromkeys([*WEBS, *WORKERS], 2), "watch": 1})
    kept = kubectl.get("pvc,secrets,services")
    assert {"backups", "certificates", "kindhours"} <= kept.keys()

    next_command = office.generate(KUBERNETES_IMAGE=IMAGE)
    if stops_first:
        kubectl.run(office.stop_command())
        assert kubectl.get("deployments,jobs,pods") == {}
    kubectl.run(next_command)

    assert kubectl.get("pvc,secrets,services") == kept
    if stops_first:
        wait_for_pods(kubectl, DEFAULT_PODS)
    else:  # no pod becomes ready here, so a rolling update cannot finish
        template = kubectl.get("deployments")["hours-web"]["spec"]["template"]
        assert template["spec"]["containers"][0]["image"] == IMAGE
