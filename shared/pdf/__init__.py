"""Draw PDF documents and their tables, with an embedded Chinese font."""

import sys

# fpdf2 loads NumPy if it is installed, which it is for the solver, and works as well without it.
if "numpy" not in sys.modules:
    sys.modules["numpy"] = None  # type: ignore[assignment]
    try:
        import fpdf  # noqa: F401
    finally:
        del sys.modules["numpy"]
