"""The test controls of one server."""

from __future__ import annotations

import contextlib
import json
import os
import urllib.error
import urllib.request
import warnings
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Any, Literal, NamedTuple

from evenkeel._sweep import Step, run

FaultKind = Literal[
    "error",
    "error-after-write",
    "latency",
    "throttle",
    "unprocessed",
    "conflict",
    "stale-read",
    "index-lag",
    "short-page",
    "slow-create",
    "no-expiry",
    "failed-statement",
    "reorder",
    "empty-page",
    "redelivery",
    "crash",
    "crash-after-write",
]

_REQUEST_TIMEOUT_SECONDS = 300
# The server is local, so proxy settings must not apply.
_HTTP = urllib.request.build_opener(urllib.request.ProxyHandler({}))


class EvenkeelError(Exception):
    """The server failed to start, or rejected a request."""


class EvenkeelWarning(UserWarning):
    """A test may not do what it seems to, because of its initial tables or a fault that never struck."""


@dataclass(frozen=True, repr=False)
class Request:
    """A request that the server has received. Each attempt of the SDK is one."""

    operation: str
    tables: list[str]
    index: str | None
    parameters: str
    """The first 2,000 bytes of the request's JSON."""
    error: str | None
    message: str | None
    items_read: int
    """Counted before any filter."""
    items_returned: int
    read_units: float
    write_units: float
    faults: list[FaultKind]
    text: str
    """All this as one line."""

    def __repr__(self) -> str:
        return f"<{self.text}>"


class Outcome(NamedTuple):
    """What the server returns at the end of a test."""

    warnings: list[str]
    requests: list[str]
    """Empty unless the test has failed."""
    record: str | None
    """A line for `evenkeel advice`."""


class Fault:
    """A fault that a test has injected."""

    def __init__(self, controls: Controls, number: int) -> None:
        self._controls = controls
        self._number = number

    def strikes(self) -> int:
        """Returns the number of requests that the fault has struck."""
        response = self._controls._post("faults")
        for fault in response["faults"] + response["ended"]:
            if fault["id"] == self._number:
                return int(fault["struck"])
        raise EvenkeelError("Evenkeel no longer has this fault, because 100 later ones have ended")


class Controls:
    """Controls a server, or one of its isolated databases."""

    endpoint: str
    """The server's URL."""

    def __init__(self, endpoint: str, database: str | None = None) -> None:
        self.endpoint = endpoint
        self._database = database

    def database(self, access_key: str, region: str) -> Controls:
        """Controls the database of another access key and region, on a server with `--isolated-databases`."""
        return Controls(self.endpoint, f"{access_key}/{region}")

    def reset(self) -> None:
        """Returns the server to its initial state, and clears the faults without `keep`."""
        self._post("reset")

    def save(self) -> None:
        """Makes the current tables, items and triggers the state to which a reset returns."""
        self._post("save")

    def fault(
        self,
        kind: FaultKind,
        *,
        table: str | None = None,
        operation: str | None = None,
        count: int | None = None,
        fraction: float | None = None,
        millis: int | None = None,
        keep: bool = False,
    ) -> Fault:
        """Injects a fault into the next `count` matching requests, a `fraction` of them, or all of them.

        With `keep`, the fault outlasts a reset.
        """
        added = self._post(
            "fault-add",
            Kind=kind,
            TableName=table,
            Operation=operation,
            Count=count,
            Fraction=fraction,
            Millis=millis,
            Keep=keep,
        )
        return Fault(self, added["id"])

    def clear_faults(self) -> None:
        """Clears all faults."""
        self._post("fault-clear")

    def close_shards(self, table: str) -> None:
        """Closes the shards of a table's stream. Later changes go to their children."""
        self._post("close-shards", TableName=table)

    def requests(self) -> list[Request]:
        """Returns the requests since the last reset."""
        response = self._post("requests")
        if dropped := response["dropped"]:
            raise EvenkeelError(f"Evenkeel has dropped the first {dropped} requests since the reset; reset more often")
        return [
            Request(
                operation=each["operation"],
                tables=each["tables"],
                index=each.get("index"),
                parameters=each["parameters"],
                error=each.get("error"),
                message=each.get("message"),
                items_read=each["itemsRead"],
                items_returned=each["itemsReturned"],
                read_units=each["readUnits"],
                write_units=each["writeUnits"],
                faults=each["faults"],
                text=each["text"],
            )
            for each in response["requests"]
        ]

    def sweep(
        self,
        action: Step,
        check: Step | None = None,
        *,
        before: Step | None = None,
        after_failure: Step | None = None,
        repeat: bool = False,
        max_runs: int | None = None,
        only: str | None = None,
        skip: Sequence[str] = (),
        accept: Sequence[str] = (),
    ) -> str:
        """Runs `action` from the current state, once for each fault that AWS could give each of its requests.

        `before` prepares each run, and `check` verifies its outcome. Their requests get no faults. `after_failure` adds
        runs with a crash, and verifies what must hold after it. `repeat` adds runs that repeat the action after a
        crash. Returns the report, or raises it as an AssertionError if a run fails.
        """
        __tracebackhide__ = True
        steps = {
            "before": before,
            "action": action,
            "repeat": action if repeat else None,
            "check": check,
            "after-failure": after_failure,
        }
        return run(self._post, steps, MaxRuns=max_runs, Only=only, Skip=list(skip), Accept=list(accept))

    def race(
        self,
        *steps: Step,
        check: Step | None = None,
        before: Step | None = None,
        max_runs: int | None = None,
        only: str | None = None,
        accept: Sequence[str] = (),
    ) -> str:
        """Runs actions side by side, in every order of their requests that can make a difference.

        Without `check`, the last of the `steps` is the check. Returns the report, or raises it as an AssertionError if
        a run fails.
        """
        __tracebackhide__ = True
        actions = steps if check else steps[:-1]
        if len(actions) <= 1:
            raise TypeError("race() needs at least two actions, and then a check")
        others = {"before": before, "check": check or steps[-1]}
        return run(self._post, others, actions, MaxRuns=max_runs, Only=only, Accept=list(accept))

    @contextlib.contextmanager
    def as_role(self, function: str) -> Iterator[None]:
        """Runs the block's requests under the role that a template of the initial tables gives a function."""
        self._post("role", Function=function)
        try:
            yield
        finally:
            self._post("role")

    def _report_test(self, name: str | None = None, *, has_failed: bool = False) -> Outcome:
        """Reports the end of a test."""
        try:
            response = self._send("test-report", {"Test": name, "Failed": has_failed})
            return Outcome(response["warnings"], response["requests"], response.get("record"))
        except Exception:
            # The server may have no test controls, or the test may have mocked or blocked the network.
            return Outcome([], [], None)

    def _post(self, action: str, **members: object) -> dict[str, Any]:
        response = self._send(action, {name: value for name, value in members.items() if value is not None})
        warn(response.get("warnings", []))
        return response

    def _send(self, action: str, body: dict[str, object]) -> dict[str, Any]:
        headers = {"Content-Type": "application/json"}
        if self._database != "":
            # The default is the database that the pytest plugin gives to the SDK.
            headers["X-Evenkeel-Database"] = self._database or f"any/{os.environ.get('AWS_DEFAULT_REGION') or 'local'}"
        request = urllib.request.Request(f"{self.endpoint}/admin/v1/{action}", json.dumps(body).encode(), headers)
        try:
            with _HTTP.open(request, timeout=_REQUEST_TIMEOUT_SECONDS) as response:
                members: dict[str, Any] = json.load(response)
        except urllib.error.HTTPError as error:
            with error:
                reason = _reason(error.read()) or f"status {error.code}"
            raise EvenkeelError(f"Evenkeel rejected {action}: {reason}") from None
        return members


def warn(messages: Sequence[str]) -> None:
    for message in messages:
        warnings.warn(message, EvenkeelWarning, stacklevel=2)


def _reason(body: bytes) -> str | None:
    """Returns the message of an error response."""
    try:
        error: dict[str, str] = json.loads(body)
    except ValueError:
        return None
    return error.get("message") or error.get("Message")
