"""Releases of Torc as a kind of server. With --release, the last one takes turns with the other servers."""

import os
import shlex
import subprocess
import sys

from .server import KINDS, ROOT, Kind, kinds

LAST = "d086ca09"


class Release(Kind):
    """A commit's build, which is made at the first use. The environment variable `variable` may name another build."""

    is_torc = True
    in_tables = False

    def __init__(self, commit, variable):
        command = os.environ.get(variable) or f"{shlex.quote(launcher(commit, variable))} server"
        super().__init__(commit, f"env TORC_NO_BUILD=1 {command}", KINDS["torc"].settings)

    def version(self):
        return f"release {self.name}"


def launcher(commit, variable="LAST_RELEASE"):
    built = subprocess.run(["scripts/build-commit", commit], cwd=ROOT, stdout=subprocess.PIPE, text=True, check=False)
    if built.returncode != 0:
        sys.exit(f"{commit} could not be built (expected: a build, or {variable}='…/torc server')")
    return built.stdout.strip()


def last_release():
    return Release(LAST, "LAST_RELEASE")


def release_option(parser):
    parser.add_argument(
        "--release",
        action="store_true",
        help=f"also measure the last release, {LAST}, and print its figures beside Torc's, outside the tables",
    )


def with_release(names, wanted):
    """The installed ones of the named kinds. If the last release is wanted, its turn comes right after Torc's."""
    found = kinds(names)
    if wanted:
        if KINDS["torc"] not in found:
            sys.exit(f"--release with the servers {names} (expected: torc among them)")
        found.insert(found.index(KINDS["torc"]) + 1, last_release())
    return found


def in_tables(found):
    """The kinds that have a row or a column."""
    return [kind for kind in found if kind.in_tables]
