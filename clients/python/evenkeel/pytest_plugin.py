"""The pytest plugin. With pytest-xdist, each worker has its own session, and so its own server."""

from __future__ import annotations

import os
import warnings
from collections.abc import Generator
from typing import Any

import pytest
from evenkeel import EvenkeelError, EvenkeelWarning, Server, start
from evenkeel._controls import warn

_SERVICES = ("application-auto-scaling", "iam", "kms", "lambda", "sts")
_SETTINGS = ("evenkeel", "evenkeel_init", "evenkeel_args", "evenkeel_services")
_servers: dict[pytest.Config, Server] = {}
_start_warnings: dict[pytest.Config, list[str]] = {}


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
    with warnings.catch_warnings(record=True) as caught:
        warnings.simplefilter("always", EvenkeelWarning)
        server = _servers[config] = start(init=init, args=config.getini("evenkeel_args"))
    _start_warnings[config] = [str(each.message) for each in caught]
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


def pytest_terminal_summary(terminalreporter: Any, config: pytest.Config) -> None:
    """Every worker's server has the same warnings, but only the main process prints a summary."""
    if messages := _start_warnings.pop(config, []):
        terminalreporter.section("Evenkeel warnings", yellow=True)
        for message in messages:
            terminalreporter.line(message)


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_makereport(item: pytest.Item) -> Generator[None, Any]:
    report = (yield).get_result()
    if report.failed and item.config in _servers:
        messages, requests = _servers[item.config]._report_test(has_failed=True)
        for title, lines in (("Requests to Evenkeel", requests), ("Evenkeel warnings", messages)):
            if lines:
                report.sections.append((title, "\n".join(lines)))


@pytest.fixture(autouse=True)
def _evenkeel_warnings(pytestconfig: pytest.Config) -> Generator[None]:
    """Warns of the faults that a test has added in vain."""
    yield
    if pytestconfig in _servers:
        warn(_servers[pytestconfig]._report_test()[0])


@pytest.fixture(scope="session")
def evenkeel_server(pytestconfig: pytest.Config) -> Server:
    """Returns the session's server."""
    return _server(pytestconfig)


@pytest.fixture
def evenkeel(evenkeel_server: Server) -> Server:
    """Returns the session's server in its initial state."""
    evenkeel_server.reset()
    return evenkeel_server
