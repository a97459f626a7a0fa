"""The `evenkeel` command."""

import os
import sys

from evenkeel._server import find_program


def main() -> None:
    """Replaces this process with the executable."""
    program = find_program()
    try:
        os.execvp(program, [program, *sys.argv[1:]])
    except OSError as error:
        sys.exit(f"evenkeel: cannot run {program}: {error.strerror}")


if __name__ == "__main__":
    main()
