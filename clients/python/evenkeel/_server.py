"""An in-memory server in a child process."""

from __future__ import annotations

import atexit
import os
import shutil
import subprocess
import tempfile
import time
from collections.abc import Sequence
from pathlib import Path

from evenkeel._controls import Controls, EvenkeelError, warn

# Generous, because a source checkout builds itself on first start.
_START_TIMEOUT_SECONDS = 600
_POLL_SECONDS = 0.02
_LINES_SHOWN = 20
# Any other EVENKEEL_ variable is meant for a different server.
_INHERITED_VARIABLES = ("EVENKEEL_HEAP", "EVENKEEL_JAVA_OPTIONS")


class Server(Controls):
    """A server that `start` has started. As a context manager, it stops on exit."""

    def __init__(self, process: subprocess.Popen[bytes], directory: Path) -> None:
        super().__init__("")
        self._process = process
        self._directory = directory
        self._owner = os.getpid()
        atexit.register(self.stop)

    def __enter__(self) -> Server:
        return self

    def __exit__(self, *_: object) -> None:
        messages = self._report_test().warnings
        self.stop()
        warn(messages)

    def stop(self) -> None:
        """Stops the server and discards its data. Does nothing in a forked process."""
        if os.getpid() == self._owner:
            atexit.unregister(self.stop)
            self._process.kill()
            self._process.wait()
            shutil.rmtree(self._directory, ignore_errors=True)


def find_program() -> str:
    """Returns the path of the executable: EVENKEEL_PROGRAM, or the bundled launcher."""
    return os.environ.get("EVENKEEL_PROGRAM") or str(Path(__file__).parent / "bundle" / "evenkeel")


def start(
    *, init: str | os.PathLike[str] | Sequence[str | os.PathLike[str]] | None = None, args: Sequence[str] = ()
) -> Server:
    """Starts an in-memory server on a free port, and waits until it is ready. The server exits with this process.

    `init` is one or more paths with the initial tables and items. `args` are more arguments for `evenkeel start`.
    """
    program = find_program()
    # The server gets its own data directory and configuration, so that it ignores the project's keys and settings.
    directory = Path(tempfile.mkdtemp(prefix="evenkeel-"))
    config, data, log, ready = (directory / name for name in ("config", "data", "log", "ready"))
    config.touch()
    flags = ["--in-memory", "--exit-with-parent", f"--config={config}", f"--data-dir={data}", f"--ready-file={ready}"]
    if not any(arg.partition("=")[0] in ("--port", "-port") for arg in args):
        flags.append("--port=0")
    if init:
        paths = [init] if isinstance(init, (str, os.PathLike)) else init
        flags.append(f"--init={','.join(os.fspath(path) for path in paths)}")
    try:
        with log.open("wb") as errors:
            process = subprocess.Popen(
                [program, "start", *flags, *args],
                env=_server_variables(),
                stdin=subprocess.DEVNULL,
                stdout=subprocess.DEVNULL,
                stderr=errors,
            )
    except OSError as error:
        shutil.rmtree(directory)
        raise EvenkeelError(f"cannot run {program}: {error.strerror}") from error

    server = Server(process, directory)
    deadline = time.monotonic() + _START_TIMEOUT_SECONDS
    while not ready.exists():
        has_exited = process.poll() is not None
        if has_exited or time.monotonic() > deadline:
            failure = "exited during startup" if has_exited else "did not become ready in time"
            lines = log.read_text("utf-8", "replace").splitlines()[-_LINES_SHOWN:]
            server.stop()
            raise EvenkeelError("\n".join([f"{program} {failure}:", *lines]))
        time.sleep(_POLL_SECONDS)
    server.endpoint = ready.read_text("utf-8").strip()
    warn(Controls(server.endpoint, database="")._report_test().warnings)
    return server


def _server_variables() -> dict[str, str]:
    inherited = {
        name: value
        for name, value in os.environ.items()
        if not name.startswith("EVENKEEL_") or name in _INHERITED_VARIABLES
    }
    # Pass our PID, because this process may be killed before the server can look up its parent.
    return {**inherited, "EVENKEEL_STARTED_BY": str(os.getpid())}
