"""Starts and controls in-memory Evenkeel servers for tests."""

from evenkeel._server import EvenkeelError, FaultKind, Server, start

__all__ = ["EvenkeelError", "FaultKind", "Server", "start"]
