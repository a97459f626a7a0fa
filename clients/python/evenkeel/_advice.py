"""The advice at the end of a pytest run.

Each worker has its own server. The workers therefore add the record of each test to one file, from which the main
process prints the advice.
"""

from __future__ import annotations

import subprocess
import tempfile
from pathlib import Path
from typing import Any

import pytest
from evenkeel._server import find_program

_MODES = ("print", "fail", "off")


class AdvicePlugin:
    """Registered only if the session has a server."""

    def __init__(self, config: pytest.Config) -> None:
        self._config = config
        self._mode = config.getini("evenkeel_advice") or "print"
        if self._mode not in _MODES:
            raise pytest.UsageError(f"unknown value '{self._mode}' of evenkeel_advice; use {', '.join(_MODES)}")
        directory = tempfile.TemporaryDirectory(prefix="evenkeel-run-")
        config.add_cleanup(directory.cleanup)
        self._file = Path(directory.name, "record")
        self._file.touch()
        self._report = ""

    def add(self, record: str | None) -> None:
        if record:
            file = getattr(self._config, "workerinput", {}).get("evenkeel_record", self._file)
            # One unbuffered write keeps the lines of several workers apart.
            with Path(file).open("ab", buffering=0) as lines:
                lines.write(f"{record}\n".encode())

    @pytest.hookimpl(optionalhook=True)
    def pytest_configure_node(self, node: Any) -> None:
        node.workerinput["evenkeel_record"] = str(self._file)

    def pytest_sessionfinish(self, session: pytest.Session) -> None:
        records = self._file.read_bytes()
        if records and (copy := self._config.getini("evenkeel_record")):
            (self._config.rootpath / copy).write_bytes(records)
        if not records or self._mode == "off":
            return
        flags = [f"--accept={name}" for name in self._config.getini("evenkeel_accept")]
        flags += ["--fail"] if self._mode == "fail" else []
        command = [find_program(), "advice", str(self._file), *flags]
        result = subprocess.run(command, capture_output=True, encoding="utf-8", check=False)
        self._report = (result.stdout + result.stderr).rstrip()
        if result.returncode != 0 and session.exitstatus == pytest.ExitCode.OK:
            session.exitstatus = pytest.ExitCode.TESTS_FAILED

    def pytest_terminal_summary(self, terminalreporter: Any) -> None:
        if self._report:
            terminalreporter.section("Evenkeel")
            terminalreporter.line(self._report)
