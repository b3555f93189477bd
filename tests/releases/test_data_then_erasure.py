"""An erasure works on every release's data. test_data.py explains ``old``.

It also drops everybody's archives and imports' choices, so this file's name sorts after the others.
"""

import pytest

from tests.releases.erasure import check_download_and_erasure
from tests.releases.in_process import InProcess

pytestmark = pytest.mark.timeout(600)


def test_a_volunteer_downloads_their_data_and_is_erased_everywhere(old: InProcess) -> None:
    check_download_and_erasure(old)
