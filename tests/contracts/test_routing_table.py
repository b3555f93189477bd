"""nginx's routing table sends every route to the service that declares it."""

import re

from deploy.local import nginx
from tests.releases.interfaces import applications

TEMPLATE = nginx.TEMPLATE.read_text(encoding="utf-8")
TABLE = re.search(r"map \$uri \$service \{\n(.*?)\n\}", TEMPLATE, re.DOTALL)[1]
RULES = re.findall(r"^ *~(\S+) +(\S+);", TABLE.replace("(?<", "(?P<"), re.MULTILINE)
_SHARED_PAGES = re.search(r"location ~ (\S+) \{[^}]*http://any_service;", TEMPLATE)[1]
ANY_SERVICE = re.compile(f"{_SHARED_PAGES}|^/assets/|^/parts/gathered/|^/api/(docs/|openapi.json)")
PARAMETER = "x"  # stands for any value in a path


def find_service(path: str) -> str | None:
    """Return the service of the first rule that matches, as nginx does."""
    for pattern, service in RULES:
        if match := re.search(pattern, path):
            return match["named"] if service == "$named" else service
    return None


def suggest_line(path: str, service: str, paths: dict[str, list[str]]) -> str:
    """Return a rule for the shortest beginning of the path that no other service uses."""
    others = [f"{other}/" for name in paths if name != service for other in paths[name]]
    prefix = ""
    for segment in path.split("/")[1:]:
        prefix += f"/{segment}"
        if not any(other.startswith(f"{prefix}/") for other in others):
            break
    segments = ("[^/]+" if part == PARAMETER else part for part in prefix.split("/"))
    return f"    ~^{'/'.join(segments)}(/|$)  {service};"


def list_missing_lines(paths: dict[str, list[str]]) -> list[str]:
    lines = {
        suggest_line(path, service, paths)
        for service in paths
        for path in paths[service]
        if find_service(path) != service
    }
    return sorted(lines)


def test_the_routing_table_sends_every_route_to_its_service() -> None:
    paths = {}
    for service, app in applications().items():
        own = [re.sub(r"<[^>]+>", PARAMETER, rule.rule) for rule in app.url_map.iter_rules()]
        paths[service] = [path for path in own if not ANY_SERVICE.search(path)]
        assert len(paths[service]) > 5
    lines = "\n".join(list_missing_lines(paths))
    assert not lines, (
        f"Add at the top of `map $uri $service` in deploy/nginx/{nginx.TEMPLATE.name}:\n{lines}"
    )


def test_an_unknown_or_misdirected_route_gets_its_line() -> None:
    paths = {
        "hours": ["/api/v1/hours", "/api/v1/kites", "/api/v1/kites/x", "/desk/plan/x/kites"],
        "registers": ["/api/v1/plans", "/desk/plan/x"],
    }
    assert list_missing_lines(paths) == [
        "    ~^/api/v1/kites(/|$)  hours;",
        "    ~^/desk/plan/[^/]+/kites(/|$)  hours;",
    ]
