"""Several threads read submissions at once."""

import gc
import time
import warnings
from concurrent.futures import ThreadPoolExecutor

import pytest

from crdtviz.homework.programs import fit
from tests.homework.mocks import RIGHT, lay_out, notebook


@pytest.fixture
def switching_threads():
    """Switch threads at each garbage collection. One can happen while the filters for warnings are changed."""

    def pause(phase, info):
        time.sleep(0.0001)

    thresholds = gc.get_threshold()
    gc.set_threshold(100)
    gc.callbacks.append(pause)
    yield
    gc.callbacks.remove(pause)
    gc.set_threshold(*thresholds)


@pytest.mark.everyday
@pytest.mark.parametrize("name", ["ana.py", "ana.ipynb"])
def test_a_file_is_read_correctly_while_another_thread_reads_one(name, tmp_path, switching_threads):
    code = RIGHT * 10
    lay_out(tmp_path, {"ana.py": code, "ana.ipynb": notebook(code)})
    filters = list(warnings.filters)

    with ThreadPoolExecutor(4) as pool:
        futures = [pool.submit(fit, tmp_path / name, "or_set", "MySet") for _ in range(20)]

    assert {future.result() for future in futures} == {(True, 4)}
    assert warnings.filters == filters
