"""Helpers for Python applications to report which client features work, one line per feature."""
import time
from contextlib import contextmanager

PATIENCE_S = 120
PAUSE_S = 0.02


def _say(*words):
    print("\t".join(" ".join(str(word).split()) for word in words), flush=True)


@contextmanager
def feature(name):
    """Reports that the feature works if the block succeeds, or else why it failed."""
    try:
        yield
    except Exception as error:  # reported here and evaluated by the calling test
        _say("error", name, f"{type(error).__name__}: {error}")
    else:
        _say("ok", name)


def eventually(ask, wanted):
    """Polls until the result matches, because data derived from items is eventually consistent."""
    end = time.monotonic() + PATIENCE_S
    while not wanted(answer := ask()):
        if time.monotonic() > end:
            raise AssertionError(f"still {answer}")
        time.sleep(PAUSE_S)
    return answer
