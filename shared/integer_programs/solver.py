"""Solve one 0-1 integer program with HiGHS; ``minimise`` runs this file as a process.

Argument: the time limit in seconds. Reads a ``Program`` from stdin as JSON, and writes the list of
variables that are 1 to stdout.
"""

import json
import math
import signal
import sys
from typing import Any, TypedDict

_TOLERANCE = 1e-6


class Constraint(TypedDict):
    """The sum of the variables ``plus``, less that of ``minus``, is at most ``limit``."""

    plus: list[int]
    minus: list[int]
    limit: int


class Program(TypedDict):
    """Variables are numbered from 0. Each objective only breaks the ties of those before it."""

    variables: int
    constraints: list[Constraint]
    objectives: list[list[tuple[int, int]]]  # (variable, cost)


def _solve(program: Program) -> list[int]:
    import highspy

    highs: Any = highspy.Highs()  # type: ignore[no-untyped-call]
    highs.setOptionValue("output_flag", False)
    highs.setOptionValue("threads", 1)
    highs.setOptionValue("mip_rel_gap", 0.0)
    count = program["variables"]
    variables = list(range(count))
    highs.addVars(count, [0] * count, [1] * count)
    highs.changeColsIntegrality(count, variables, [highspy.HighsVarType.kInteger] * count)
    for constraint in program["constraints"]:
        terms = dict.fromkeys(constraint["plus"], 1) | dict.fromkeys(constraint["minus"], -1)
        _constrain(highs, terms, constraint["limit"])
    for objective in program["objectives"]:
        costs = dict(objective)
        highs.changeColsCost(count, variables, [costs.get(variable, 0) for variable in variables])
        # Allowing fractions (the LP relaxation) is much quicker, and for an assignment problem
        # usually gives whole numbers anyway. Both branches bind later objectives to this optimum.
        solution = _run(highs, is_relaxed=True)
        if all(abs(value - round(value)) < _TOLERANCE for value in solution.col_value):
            _keep_relaxed_optimum(highs, solution)
        else:
            solution = _run(highs, is_relaxed=False)
            _constrain(highs, costs, round(highs.getObjectiveValue()))
    return [variable for variable, value in enumerate(solution.col_value) if round(value)]


def _constrain(highs: Any, terms: dict[int, int], limit: int) -> None:
    highs.addRow(-math.inf, limit, len(terms), list(terms), list(terms.values()))


def _run(highs: Any, *, is_relaxed: bool) -> Any:
    highs.setOptionValue("solve_relaxation", is_relaxed)
    highs.clearSolver()
    highs.run()
    if (status := highs.getModelStatus()) != type(status).kOptimal:
        sys.exit(highs.modelStatusToString(status))
    return highs.getSolution()


def _keep_relaxed_optimum(highs: Any, solution: Any) -> None:
    """Fix whatever has a dual value. By complementary slackness, exactly the optima remain."""
    for fix, values, duals in (
        (highs.changeColBounds, solution.col_value, solution.col_dual),
        (highs.changeRowBounds, solution.row_value, solution.row_dual),
    ):
        for index, (value, dual) in enumerate(zip(values, duals, strict=True)):
            if abs(dual) > _TOLERANCE:
                fix(index, round(value), round(value))


def main() -> None:
    signal.alarm(math.ceil(float(sys.argv[1])) + 1)  # also ends if the parent has died
    json.dump(_solve(json.load(sys.stdin)), sys.stdout)


if __name__ == "__main__":
    main()
