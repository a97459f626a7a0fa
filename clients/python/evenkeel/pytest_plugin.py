"""The pytest plugin. With pytest-xdist, each worker has its own session, and so its own server."""

from __future__ import annotations

import os
from collections.abc import Generator

import pytest
from evenkeel import EvenkeelError, Server, start

_SERVICES = ("application-auto-scaling", "iam", "kms", "lambda", "sts")
_SETTINGS = ("evenkeel", "evenkeel_init", "evenkeel_args", "evenkeel_services")
_servers: dict[pytest.Config, Server] = {}


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addini("evenkeel", "start Evenkeel before the project's code loads; any other setting does too", type="bool")
    parser.addini("evenkeel_init", "paths of the initial tables and items, one per line", type="linelist")
    parser.addini("evenkeel_args", "more arguments for 'evenkeel start'", type="args")
    parser.addini("evenkeel_services", f"other APIs to send to Evenkeel: {', '.join(_SERVICES)}", type="args")


@pytest.hookimpl(hookwrapper=True, trylast=True)
def pytest_load_initial_conftests(early_config: pytest.Config) -> Generator[None]:
    """As a wrapper, this also precedes plugins that import the project, such as pytest-django."""
    pytest_configure(early_config)
    yield


def pytest_configure(config: pytest.Config) -> None:
    if any(config.getini(name) for name in _SETTINGS):
        try:
            _server(config)
        except EvenkeelError as error:
            raise pytest.UsageError(str(error)) from None


def _server(config: pytest.Config) -> Server:
    """Returns the session's server. The first call starts it, and points the AWS SDK at it."""
    if config in _servers:
        return _servers[config]
    services = config.getini("evenkeel_services")
    if unknown := [name for name in services if name not in _SERVICES]:
        raise EvenkeelError(f"unknown service '{unknown[0]}' in evenkeel_services; use {', '.join(_SERVICES)}")
    init = [config.rootpath / path for path in config.getini("evenkeel_init")]
    server = _servers[config] = start(init=init, args=config.getini("evenkeel_args"))
    config.add_cleanup(lambda: _servers.pop(config).stop())

    patch = pytest.MonkeyPatch()
    config.add_cleanup(patch.undo)
    for service in ("dynamodb", "dynamodb-streams", *services):
        patch.setenv(f"AWS_ENDPOINT_URL_{service.upper().replace('-', '_')}", server.endpoint)
    patch.setenv("AWS_IGNORE_CONFIGURED_ENDPOINT_URLS", "false")
    patch.setenv("AWS_DEFAULT_REGION", os.environ.get("AWS_DEFAULT_REGION") or "local")
    patch.setenv("AWS_ACCESS_KEY_ID", "any")
    patch.setenv("AWS_SECRET_ACCESS_KEY", "any")
    patch.delenv("AWS_SESSION_TOKEN", raising=False)
    return server


@pytest.fixture(scope="session")
def evenkeel_server(pytestconfig: pytest.Config) -> Server:
    """Returns the session's server."""
    return _server(pytestconfig)


@pytest.fixture
def evenkeel(evenkeel_server: Server) -> Server:
    """Returns the session's server in its initial state."""
    evenkeel_server.reset()
    return evenkeel_server
