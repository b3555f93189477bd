"""The five services, each a package of features."""

import shared  # noqa: F401 (makes the import paths of earlier releases work)
