"""`hunt` and `shrink` are functions, and were modules too."""

import subprocess
import sys

import pytest

from tests.cases import slow


@pytest.mark.parametrize(
    "code",
    [
        "from crdtviz import hunt, shrink; callable(hunt) and callable(shrink) or 1 / 0",
        "from crdtviz.hunt import hunt, seek; from crdtviz.shrink import shrink",
        "import crdtviz.hunt, crdtviz.shrink; crdtviz.hunt.hunt, crdtviz.hunt.seek, crdtviz.shrink.shrink",
        "import crdtviz.hunt as hunting; hunting.hunt, hunting.Found, hunting.STORIES",
        "from crdtviz import hunt; hunt.hunt, hunt.seek  # while this was a module",
        slow("from crdtviz import *; Player, Playground, hunt, timeline"),
    ],
)
def test_a_function_with_the_name_of_its_module_is_found_in_every_way(code):
    subprocess.run([sys.executable, "-c", code], check=True, timeout=60)
