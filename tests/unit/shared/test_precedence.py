"""Other threads get the interpreter sooner while a file is built, and only then."""

import gc
import sys
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from functools import partial

import pytest

from shared.precedence import giving_way
from shared.spreadsheets import write_csv, write_xlsx


@pytest.mark.parametrize("write", [write_csv, partial(write_xlsx, title="名单")])
def test_a_table_gives_way_until_it_ends_even_by_failing(write: Callable[..., bytes]) -> None:
    usual, seen = (sys.getswitchinterval(), gc.get_threshold()), []

    def rows() -> Iterator[list[str]]:
        seen.append(sys.getswitchinterval())
        yield ["王芳"]
        raise ConnectionError

    with pytest.raises(ConnectionError):
        write(["姓名"], rows())
    assert seen[0] < usual[0] / 10
    assert (sys.getswitchinterval(), gc.get_threshold()) == usual


def test_overlapping_files_give_way_until_the_last_one_ends() -> None:
    usual, first = sys.getswitchinterval(), ExitStack()
    first.enter_context(giving_way())
    with giving_way():
        first.close()
        assert sys.getswitchinterval() < usual
    assert sys.getswitchinterval() == usual
