"""Only shared/outgoing connects to other hosts, so that none misses the proxy or an authority."""

import ast
import re

from tests.architecture.sources import files, name_of, tree_of

OPENERS = re.compile(
    r"requests\.(\w+\.)?([sS]ession|request|get|head|options|post|put|patch|delete)"
    r"|urllib3\.(\w+\.)?(\w+Manager|\w+Connection(Pool)?|request|\w+_from_url)"
    r"|urllib\.request\.(urlopen|urlretrieve|build_opener)|http\.client\.HTTPS?Connection"
    r"|smtplib\.(SMTP|SMTP_SSL|LMTP)|socket\.(socket|create_connection)|asyncio\.open_connection"
    r"|ssl\.(create_default_context|SSLContext)|(httpx|aiohttp|ftplib|imaplib|boto3)\..*"
)
LIBRARIES = {"Minio": "http_client", "OTLPSpanExporter": "session"}
"""The clients that must be handed ours, and the argument for it."""
MENTION = re.compile(
    r"(?m)^\s*(import|from) (requests|urllib3|urllib\.request|urllib |http|smtplib|socket|ssl"
    r"|asyncio|aiohttp|ftplib|imaplib|boto3|minio|opentelemetry)"
)
EXEMPT = {
    "deploy/bootstrap.py",  # runs before any package is installed; urllib reads the same variables
    "deploy/install/domain.py",  # checks that a name leads straight to this server
    "services/notifications/webhooks/senders.py",  # speaks HTTP on a socket from shared/outgoing
    # These reach only the installation's own servers, and never through a proxy.
    *("deploy/county/client.py", "deploy/local/readiness.py"),
    *("deploy/local/network.py", "deploy/local/ports.py"),
}


def opens_connection(tree):
    nodes, origins = list(ast.walk(tree)), {}
    for node in nodes:
        if isinstance(node, ast.ImportFrom):
            origins |= {
                item.asname or item.name: f"{node.module}.{item.name}" for item in node.names
            }
        elif isinstance(node, ast.Import):
            for alias in node.names:
                package = alias.name.partition(".")[0]
                origins[alias.asname or package] = alias.name if alias.asname else package
    for call in (node for node in nodes if isinstance(node, ast.Call)):
        first, *rest = ast.unparse(call.func).split(".")
        name = ".".join([origins.get(first, ""), *rest])
        argument = LIBRARIES.get(name.rpartition(".")[2])
        if OPENERS.fullmatch(name) or argument not in (None, *(item.arg for item in call.keywords)):
            return True
    return False


def test_nothing_else_opens_a_connection():
    openers = {
        name_of(path)
        for path in set(files("shared", "services", "deploy")) - set(files("shared/outgoing"))
        if MENTION.search(path.read_text(encoding="utf-8")) and opens_connection(tree_of(path))
    }
    assert openers == EXEMPT
