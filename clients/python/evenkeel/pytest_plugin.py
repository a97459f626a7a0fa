"""The pytest plugin. With pytest-xdist, each worker has its own session, and so its own server."""

from __future__ import annotations

import importlib
import os
import re
import warnings
from collections.abc import Generator
from typing import Any
from urllib.parse import urlsplit

import pytest
from evenkeel import EvenkeelError, EvenkeelWarning, Server, start
from evenkeel._advice import AdvicePlugin
from evenkeel._controls import Outcome, warn
from evenkeel._discovery import uses_fixtures

_SERVICES = ("application-auto-scaling", "iam", "kms", "lambda", "sts")
_SETTINGS = ("evenkeel", "evenkeel_init", "evenkeel_args", "evenkeel_services")
# The host names of DynamoDB and its streams in all of AWS's partitions, including those of accounts and VPC endpoints.
_AWS_HOST = re.compile(r"(^|[.-])(dynamodb|ddb)(-fips)?\.[a-z]+(-[a-z]+)+-\d+\.")
_UNDETECTED = (
    "the project's code was loaded before Evenkeel could redirect the AWS SDK, so its tests could reach AWS;"
    " add 'evenkeel = true' to pytest's configuration"
)
_IS_DECIDED = pytest.StashKey[bool]()
_ADVICE = pytest.StashKey[AdvicePlugin]()
_servers: dict[pytest.Config, Server] = {}
_start_warnings: dict[pytest.Config, list[str]] = {}


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addini("evenkeel", "start Evenkeel even if no test file names its fixtures", type="bool")
    parser.addini("evenkeel_init", "paths of the initial tables and items, one per line", type="linelist")
    parser.addini("evenkeel_args", "more arguments for 'evenkeel start'", type="args")
    parser.addini("evenkeel_services", f"other APIs to send to Evenkeel: {', '.join(_SERVICES)}", type="args")
    parser.addini("evenkeel_advice", "print (the default), fail if there is a finding, or off")
    parser.addini("evenkeel_accept", "the findings that the advice leaves out", type="args")
    parser.addini("evenkeel_record", "a file for the record of the run, which 'evenkeel policy generate' reads")


@pytest.hookimpl(hookwrapper=True, trylast=True)
def pytest_load_initial_conftests(early_config: pytest.Config) -> Generator[None]:
    """As a wrapper, this also precedes plugins that import the project, such as pytest-django."""
    pytest_configure(early_config)
    yield


def pytest_configure(config: pytest.Config) -> None:
    if _IS_DECIDED in config.stash:
        return
    config.stash[_IS_DECIDED] = True
    if any(config.getini(name) for name in _SETTINGS) or uses_fixtures(config):
        try:
            _start(config)
        except EvenkeelError as error:
            raise pytest.UsageError(str(error)) from None


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_setup(item: pytest.Item) -> None:
    """Fails a test that gets the fixture from another module, before any of its other fixtures can reach AWS."""
    if item.config not in _servers and "evenkeel_server" in getattr(item, "fixturenames", ()):
        pytest.fail(_UNDETECTED, pytrace=False)


def _start(config: pytest.Config) -> None:
    """Starts the session's server, and points the AWS SDK at it."""
    services = config.getini("evenkeel_services")
    if unknown := [name for name in services if name not in _SERVICES]:
        raise EvenkeelError(f"unknown service '{unknown[0]}' in evenkeel_services; use {', '.join(_SERVICES)}")
    advice = config.stash[_ADVICE] = AdvicePlugin(config)
    config.pluginmanager.register(advice)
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
    _redirect_botocore(patch, server.endpoint)


def _redirect_botocore(patch: pytest.MonkeyPatch, endpoint: str) -> None:
    """A client misses the variables if its boto3 is old, if it ignores them, or if a test has cleared them."""
    try:
        requests = importlib.import_module("botocore.awsrequest").AWSRequest
    except ImportError:
        return
    prepare = requests.prepare
    # A botocore without the variables sends the requests for the region "local" to this address.
    has_variables = hasattr(importlib.import_module("botocore.configprovider"), "ConfiguredEndpointProvider")
    local = None if has_variables else "http://localhost:8000/"

    def redirected(request: Any) -> Any:
        prepared = prepare(request)
        is_default = prepared.url == local or _AWS_HOST.search(urlsplit(prepared.url).hostname or "")
        if is_default and "X-Amz-Target" in prepared.headers:
            prepared.url = f"{endpoint}/"
        return prepared

    patch.setattr(requests, "prepare", redirected)


def pytest_terminal_summary(terminalreporter: Any, config: pytest.Config) -> None:
    """Every worker's server has the same warnings, but only the main process prints a summary."""
    if messages := _start_warnings.pop(config, []):
        terminalreporter.section("Evenkeel warnings", yellow=True)
        for message in messages:
            terminalreporter.line(message)


def _end_test(item: pytest.Item, *, has_failed: bool = False) -> Outcome:
    outcome = _servers[item.config]._report_test(item.nodeid, has_failed=has_failed)
    item.config.stash[_ADVICE].add(outcome.record)
    return outcome


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_makereport(item: pytest.Item) -> Generator[None, Any]:
    report = (yield).get_result()
    if report.failed and item.config in _servers:
        messages, requests, _record = _end_test(item, has_failed=True)
        for title, lines in (("Requests to Evenkeel", requests), ("Evenkeel warnings", messages)):
            if lines:
                report.sections.append((title, "\n".join(lines)))


@pytest.fixture(autouse=True)
def _evenkeel_warnings(request: pytest.FixtureRequest) -> Generator[None]:
    """Warns of the faults that a test has added in vain."""
    yield
    if request.config in _servers:
        warn(_end_test(request.node).warnings)


@pytest.fixture(scope="session")
def evenkeel_server(pytestconfig: pytest.Config) -> Server:
    """Returns the session's server."""
    if pytestconfig not in _servers:
        pytest.fail(_UNDETECTED, pytrace=False)
    return _servers[pytestconfig]


@pytest.fixture
def evenkeel(evenkeel_server: Server) -> Server:
    """Returns the session's server in its initial state."""
    evenkeel_server.reset()
    return evenkeel_server
