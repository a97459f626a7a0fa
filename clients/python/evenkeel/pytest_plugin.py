"""The pytest plugin. With pytest-xdist, each worker has its own session, and so its own server."""

from __future__ import annotations

import os
from collections.abc import Iterator

import pytest
from evenkeel import Server, start


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addini("evenkeel_init", "directory with Evenkeel's initial tables and items, relative to the rootdir")
    parser.addini("evenkeel_args", "more arguments for 'evenkeel start'", type="args")


@pytest.fixture(scope="session")
def evenkeel_server(pytestconfig: pytest.Config) -> Iterator[Server]:
    """Starts a server for the session, and points the AWS SDK at it."""
    init = pytestconfig.getini("evenkeel_init")
    args = pytestconfig.getini("evenkeel_args")
    with (
        start(init=pytestconfig.rootpath / init if init else None, args=args) as server,
        pytest.MonkeyPatch.context() as patch,
    ):
        patch.setenv("AWS_ENDPOINT_URL_DYNAMODB", server.endpoint)
        patch.setenv("AWS_ENDPOINT_URL_DYNAMODB_STREAMS", server.endpoint)
        patch.setenv("AWS_IGNORE_CONFIGURED_ENDPOINT_URLS", "false")
        patch.setenv("AWS_DEFAULT_REGION", os.environ.get("AWS_DEFAULT_REGION") or "local")
        patch.setenv("AWS_ACCESS_KEY_ID", "any")
        patch.setenv("AWS_SECRET_ACCESS_KEY", "any")
        patch.delenv("AWS_SESSION_TOKEN", raising=False)
        yield server


@pytest.fixture
def evenkeel(evenkeel_server: Server) -> Server:
    """Returns the session's server in its initial state."""
    evenkeel_server.reset()
    return evenkeel_server
