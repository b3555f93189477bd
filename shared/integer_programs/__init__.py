"""Solve 0-1 linear programs with HiGHS.

``minimise`` is a pure function of its argument. It runs solver.py in a child process, because HiGHS
and NumPy would otherwise stay in the memory of every web process that has solved once.
"""

import json
import os
import subprocess
import sys
import threading

from shared.integer_programs import solver
from shared.integer_programs.solver import Constraint, Program

__all__ = ["Constraint", "NotSolved", "Program", "minimise"]

_SOLVING = threading.Lock()  # one solver per process at a time


class NotSolved(RuntimeError):
    """The solver was busy, ran out of time or failed."""


def minimise(program: Program, seconds: float) -> list[int]:
    """Return the variables that are 1 in a proven optimum. The same program gives the same one.

    Wait at most ``seconds`` for another call to finish, and as long again for the solver.
    """
    inherited = {  # not the service's keys
        name: os.environ[name] for name in ("PYTHONPATH", "LD_LIBRARY_PATH") if name in os.environ
    }
    if not _SOLVING.acquire(timeout=seconds):
        raise NotSolved("the solver is busy")
    try:
        result = subprocess.run(
            [sys.executable, "-P", solver.__file__, str(seconds)],
            input=json.dumps(program),
            env={**inherited, "OPENBLAS_NUM_THREADS": "1"},
            capture_output=True,
            text=True,
            timeout=seconds,
            check=False,
        )
    except subprocess.TimeoutExpired:
        raise NotSolved(f"no optimum within {seconds} seconds") from None
    finally:
        _SOLVING.release()
    if result.returncode:
        raise NotSolved(result.stderr.strip().rpartition("\n")[2] or "the solver was stopped")
    chosen: list[int] = json.loads(result.stdout)
    return chosen
