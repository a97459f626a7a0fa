#!/usr/bin/env python3
"""Builds a Python wheel from clients/python and the directory that `program` created, and prints its path.

Usage: wheel_builder.py FOLDER

This module is also the build backend (PEP 517) with which pip installs Evenkeel from a Git URL.
"""

import base64
import hashlib
import json
import re
import stat
import subprocess
import sys
import sysconfig
import tempfile
import zipfile
from collections.abc import Iterator
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
SOURCES = ROOT / "clients" / "python"
# RocksDB needs the C++ library of GCC 7 (CXXABI_1.3.11), which older tags do not promise.
PLATFORM_TAGS = {"linux-x64": "manylinux_2_27_x86_64", "linux-arm64": "manylinux_2_38_aarch64", "portable": "any"}
BUNDLED = ("evenkeel", "program", "runtime", "LICENSE", "THIRD-PARTY.txt")

METADATA = """\
Metadata-Version: 2.1
Name: evenkeel
Version: {version}
Summary: A DynamoDB-compatible database, with a pytest plugin
License: Apache-2.0
Classifier: Framework :: Pytest
Requires-Python: >=3.10
Description-Content-Type: text/markdown

{readme}"""

ENTRY_POINTS = """\
[console_scripts]
evenkeel = evenkeel.__main__:main

[pytest11]
evenkeel = evenkeel.pytest_plugin
"""


def package_files(folder: Path) -> Iterator[tuple[str, Path]]:
    """Yields each file with its name in the wheel."""
    for file in sorted((SOURCES / "evenkeel").iterdir()):
        if file.is_file():
            yield f"evenkeel/{file.name}", file
    for file in sorted(folder.rglob("*")):
        relative = file.relative_to(folder)
        if relative.parts[0] in BUNDLED and file.is_file():
            yield f"evenkeel/bundle/{relative}", file


def build(folder: Path, platform_tag: str, destination: Path) -> Path:
    version = json.loads((ROOT / "package.json").read_bytes())["version"]
    tag = f"py3-none-{platform_tag}"
    info = f"evenkeel-{version}.dist-info"
    path = destination / f"evenkeel-{version}-{tag}.whl"
    record: list[str] = []
    with zipfile.ZipFile(path, "w") as wheel:

        def add(name: str, content: bytes, mode: int = 0o644) -> None:
            entry = zipfile.ZipInfo(name)
            entry.external_attr = (stat.S_IFREG | mode) << 16
            wheel.writestr(entry, content, zipfile.ZIP_DEFLATED)
            digest = base64.urlsafe_b64encode(hashlib.sha256(content).digest()).rstrip(b"=").decode()
            record.append(f"{name},sha256={digest},{len(content)}\n")

        for name, file in package_files(folder):
            add(name, file.read_bytes(), stat.S_IMODE(file.stat().st_mode))
        readme = (SOURCES / "README.md").read_text("utf-8")
        add(f"{info}/METADATA", METADATA.format(version=version, readme=readme).encode())
        add(f"{info}/WHEEL", f"Wheel-Version: 1.0\nGenerator: evenkeel\nRoot-Is-Purelib: false\nTag: {tag}\n".encode())
        add(f"{info}/entry_points.txt", ENTRY_POINTS.encode())
        add(f"{info}/RECORD", "".join([*record, f"{info}/RECORD,,\n"]).encode())
    return path


def build_wheel(wheel_directory: str, config_settings: object = None, metadata_directory: str | None = None) -> str:
    """Builds Evenkeel for this machine, and returns the name of its wheel."""
    with tempfile.TemporaryDirectory() as folder:
        if subprocess.run([ROOT / "packaging" / "local-bundle", folder], check=False).returncode != 0:
            sys.exit("evenkeel: the installation failed; see the messages above")
        return build(Path(folder), re.sub("[-.]", "_", sysconfig.get_platform()), Path(wheel_directory)).name


if __name__ == "__main__":
    packaged = Path(sys.argv[1]).resolve()
    print(build(packaged, PLATFORM_TAGS[packaged.name.split("-", 2)[2]], packaged.parent))
