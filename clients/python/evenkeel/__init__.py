"""Starts and controls in-memory Evenkeel servers for tests."""

from evenkeel._controls import Controls, EvenkeelError, EvenkeelWarning, Fault, FaultKind, Request
from evenkeel._server import Server, start

__all__ = ["Controls", "EvenkeelError", "EvenkeelWarning", "Fault", "FaultKind", "Request", "Server", "start"]
