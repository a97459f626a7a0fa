"""Runs the steps that the server names during a sweep or a race."""

from __future__ import annotations

import contextlib
import functools
import importlib
import inspect
import threading
import traceback
from collections.abc import Callable, Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextvars import ContextVar
from typing import Any
from unittest import mock

Step = Callable[[], object]
Post = Callable[..., dict[str, Any]]

# The tag of the race's action that is running.
_TAG: ContextVar[str | None] = ContextVar("evenkeel_action", default=None)


def run(post: Post, steps: Mapping[str, Step | None], racers: Sequence[Step] = (), **options: object) -> str:
    """Returns the report, or raises it as an AssertionError. A race has `racers` in place of the step `action`."""
    __tracebackhide__ = True
    optional = [name for name in ("before", "after-failure", "repeat") if steps.get(name)]
    names = [getattr(each, "__name__", "").replace("<lambda>", "") for each in racers]
    state = post("sweep-start", Steps=optional, Actions=names or None, **options)
    post = functools.partial(post, SweepId=state["id"])
    cause = None
    while not state.get("done"):
        name = state["step"]
        if name == "actions":
            error = _race(post, racers)
        else:
            error = _attempt(steps.get(name), is_check=name in ("check", "after-failure"))
        state = post("sweep-check", Error=None if name == "actions" else _text(error))
        if "step" not in state:
            cause = cause or error
            state = post("sweep-continue")
    if not state["passed"]:
        raise AssertionError(state["report"]) from cause
    return str(state["report"])


def _attempt(step: Step | None, *, is_check: bool = False) -> BaseException | None:
    """Returns why a step has failed."""
    try:
        result = step() if step else None
        if inspect.isawaitable(result):
            raise TypeError("a sweep cannot await a coroutine; wrap it in asyncio.run()")
        if is_check and result is False:
            raise AssertionError("check returned False")
    except BaseException as error:  # The failures of pytest.raises() and pytest.fail() are not Exceptions.
        if _ends_test(error):
            raise
        return error
    return None


def _ends_test(error: BaseException) -> bool:
    """pytest-timeout raises its failure inside the running step, and the sweep must not continue after it."""
    modules = [frame.f_globals.get("__name__") for frame, _ in traceback.walk_tb(error.__traceback__)]
    return isinstance(error, (KeyboardInterrupt, SystemExit)) or "pytest_timeout" in modules


def _text(error: BaseException | None) -> str | None:
    return None if error is None else "".join(traceback.format_exception_only(type(error), error))


def _race(post: Post, actions: Sequence[Step]) -> BaseException | None:
    """Runs each action on its own thread, and returns the first error."""
    errors: list[BaseException] = []

    def run_action(number: int, action: Step) -> None:
        # If the race has been ended, the main thread's next request reports that.
        with contextlib.suppress(Exception):
            _TAG.set(post("action-begin", ActionNumber=number)["tag"])
            error = None
            try:
                error = _attempt(action)
            except BaseException as exiting:
                error = exiting
            errors.extend([error] if error else [])
            post("action-end", ActionNumber=number, Error=_text(error))

    threads = [threading.Thread(target=run_action, args=each, daemon=True) for each in enumerate(actions, 1)]
    with _tagged_requests():
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join()
    return errors[0] if errors else None


@contextlib.contextmanager
def _tagged_requests() -> Iterator[None]:
    """Adds the tag to botocore's requests. Threads and pools do not inherit a context, so this passes the tag on."""
    requests = importlib.import_module("botocore.awsrequest").AWSRequest
    prepare, start, submit = requests.prepare, threading.Thread.start, ThreadPoolExecutor.submit

    def tagged_prepare(request: Any) -> Any:
        prepared = prepare(request)
        if (tag := _TAG.get()) and "X-Amz-Target" in prepared.headers:
            prepared.headers["X-Evenkeel-Action"] = tag
        return prepared

    def tagged_start(thread: Any) -> None:
        thread.run = _inheriting(thread.run)
        start(thread)

    def tagged_submit(pool: ThreadPoolExecutor, task: Callable[..., object], /, *args: Any, **kwargs: Any) -> Any:
        return submit(pool, _inheriting(task), *args, **kwargs)

    with (
        mock.patch.object(requests, "prepare", tagged_prepare),
        mock.patch.object(threading.Thread, "start", tagged_start),
        mock.patch.object(ThreadPoolExecutor, "submit", tagged_submit),
    ):
        yield


def _inheriting(task: Callable[..., object]) -> Callable[..., object]:
    tag = _TAG.get()

    def run_task(*args: Any, **kwargs: Any) -> object:
        _TAG.set(tag)
        return task(*args, **kwargs)

    return run_task
