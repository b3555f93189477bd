"""Make the shell scripts of RabbitMQ and Erlang work in a folder such as ``my projects``.

As installed, they use their own location without quotes, and contain the installation's path as
shell code.
"""

import re
import shlex
import tempfile
from pathlib import Path
from typing import NamedTuple


class _Correction(NamedTuple):
    script: str
    pattern: str
    replacement: str


_ENVIRONMENT_SCRIPT = "lib/rabbitmq/sbin/rabbitmq-env"
_CORRECTIONS = (
    _Correction(_ENVIRONMENT_SCRIPT, r"(dirname|readlink -f) \$SCRIPT_PATH", r'\1 "$SCRIPT_PATH"'),
    _Correction(_ENVIRONMENT_SCRIPT, r"^\. (\$\{RABBITMQ_SCRIPTS_DIR\}\S+)", r'. "\1"'),
    _Correction(
        "lib/rabbitmq/sbin/rabbitmq-defaults",
        r"^SYS_PREFIX=/.*",
        'SYS_PREFIX="${RABBITMQ_HOME%/lib/rabbitmq}"',
    ),
    # This default is never used, because rabbitmq.py sets ERL_ROOTDIR, but the shell must parse it.
    _Correction("lib/erlang/bin/erl", r'^( *)ROOTDIR="/.*', r'\1ROOTDIR=""'),
)


def quote_paths(prefix: Path) -> None:
    """Correct the scripts under ``prefix`` if its path needs quotes. Repeating changes nothing."""
    if shlex.quote(str(prefix)) == str(prefix):
        return
    for correction in _CORRECTIONS:
        script = prefix / correction.script
        text = script.read_text(encoding="utf-8")
        corrected = re.sub(correction.pattern, correction.replacement, text, flags=re.MULTILINE)
        if corrected != text:
            _replace(script, corrected)


def _replace(script: Path, text: str) -> None:
    """Write a new file, because the old one may be a hard link into the shared download cache."""
    with tempfile.NamedTemporaryFile(dir=script.parent, delete=False) as file:
        file.write(text.encode())
    partial = Path(file.name)
    partial.chmod(script.stat().st_mode)
    partial.replace(script)
