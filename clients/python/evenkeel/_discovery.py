"""Detects whether a pytest run uses Evenkeel's fixtures, without importing any of the project's code.

An import can create a client or send a request, so the SDK must be redirected before pytest collects the tests. But the
plugin loads in every project of its environment, and must not change the others.
"""

from __future__ import annotations

import ast
import glob
import os
from collections.abc import Iterator, Sequence
from pathlib import Path

import pytest

_FIXTURES = ("evenkeel", "evenkeel_server")


def uses_fixtures(config: pytest.Config) -> bool:
    return any(_requests_fixture(file) for file in _sources(config))


def _sources(config: pytest.Config) -> Iterator[Path]:
    """Yields the test modules and conftest.py files that the run would load."""
    options, here = config.known_args_namespace, config.invocation_params.dir
    ignored = {(here / path).resolve() for path in options.ignore or ()}
    paths = [here / argument.partition("::")[0] for argument in options.file_or_dir]
    paths = [path for path in paths if os.path.exists(path)]
    if not paths and here == config.rootpath:
        paths = [path for pattern in config.getini("testpaths") for path in _expand(here, pattern)]
    modules, skipped = [*config.getini("python_files"), "conftest.py"], config.getini("norecursedirs")
    for path in map(Path.resolve, paths or [here]):
        yield from (each / "conftest.py" for each in path.parents if each.is_relative_to(config.rootpath))
        if path.is_file():
            yield path
        for parent, directories, files in os.walk(path):
            directories[:] = [name for name in directories if _is_searched(Path(parent, name), skipped, ignored)]
            found = (Path(parent, name) for name in files if name.endswith(".py"))
            yield from (file for file in found if any(map(file.match, modules)) and file not in ignored)


def _expand(directory: Path, pattern: str) -> Iterator[Path]:
    return (directory / path for path in glob.iglob(pattern, root_dir=directory, recursive=True))


def _is_searched(directory: Path, skipped: Sequence[str], ignored: set[Path]) -> bool:
    is_environment = any(os.path.exists(directory / name) for name in ("pyvenv.cfg", "conda-meta"))
    return not (is_environment or directory in ignored or any(map(directory.match, skipped)))


def _requests_fixture(file: Path) -> bool:
    try:
        source = file.read_bytes()
        return b"evenkeel" in source and any(map(_is_request, ast.walk(ast.parse(source))))
    except (OSError, SyntaxError, ValueError):
        # pytest reports a file that it cannot load.
        return False


def _is_request(node: ast.AST) -> bool:
    match node:
        case ast.arg(arg=name):
            return name in _FIXTURES
        case ast.Call(func=ast.Attribute(attr="usefixtures" | "getfixturevalue"), args=names):
            return any(isinstance(name, ast.Constant) and name.value in _FIXTURES for name in names)
    return False
