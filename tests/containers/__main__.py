"""``make compose-test``: build, use and remove the containers. See docs/develop/testing.md."""

import argparse
import signal
import sys

from tests.containers import engine, example, office
from tests.containers.commands import report, run

SCENARIOS = {"example": example.check, "office": office.check}


def main() -> None:
    parser = argparse.ArgumentParser(prog="make compose-test ARGS=")
    parser.add_argument("only", nargs="?", choices=SCENARIOS)
    parser.add_argument(engine.ISOLATED, action="store_true", help=argparse.SUPPRESS)
    options = parser.parse_args()
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    names = [options.only] if options.only else list(SCENARIOS)
    if options.isolated:
        with engine.private_engine():
            check(names, "Debian's engine {}, in its own namespaces, with stand-in base images")
    elif engine.is_running():
        check(names, "this machine's engine {}, with the official images")
    else:
        sys.exit(engine.run_isolated(sys.argv[1:]))


def check(names: list[str], description: str) -> None:
    used = description.format(run("docker", "version", "--format", "{{.Server.Version}}"))
    report(f"using {used}")
    for name in names:
        SCENARIOS[name]()
    report(f"{' and '.join(names)} passed on {used}")


if __name__ == "__main__":
    main()
