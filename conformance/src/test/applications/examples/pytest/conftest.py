import os

import pytest

AT_IMPORT = dict(os.environ)


@pytest.fixture
def variables_at_import():
    return AT_IMPORT
