"""Figures of Torc beside those of its last release: how a script states them, and when one has become worse.

A script prints one line of JSON for each figure, and bench/report reads them:

    Figure: {"name": "GET, P=16, CPU µs", "better": "less", "torc": [0.97, 0.99], "release": [0.83, 0.82]}

The lists have one value for each turn, so values at the same place were measured under like conditions.
"""

import json
import re
from dataclasses import asdict, dataclass
from statistics import median

LESS, MORE = "less", "more"
LINE = re.compile(r"^Figure: (.*)\n?", re.M)
LOSS = 0.1
LOST_TURNS = 0.75


@dataclass
class Figure:
    name: str
    better: str
    torc: list[float]
    release: list[float]

    def __post_init__(self):
        if self.better not in (LESS, MORE):
            raise ValueError(f"{self.name}: better is '{self.better}' (expected: {LESS} or {MORE})")
        if not self.torc or len(self.torc) != len(self.release):
            raise ValueError(f"{self.name}: {self.torc} and {self.release} (expected: a value of each for each turn)")

    def is_worse(self):
        """Whether Torc's median is a tenth worse, and Torc lost three turns in four. Noise seldom does both."""
        lost = sum(self._loss(now, before) > 0 for now, before in zip(self.torc, self.release))
        now, before = median(self.torc), median(self.release)
        return self._loss(now, before) >= LOSS * abs(before) and lost >= LOST_TURNS * len(self.torc)

    def _loss(self, now, before):
        return now - before if self.better == LESS else before - now

    def medians(self):
        return f"{_rounded(median(self.torc))} against {_rounded(median(self.release))}"


def _rounded(value):
    return f"{value:,.0f}" if abs(value) >= 100 else f"{value:.3g}"


class Figures:
    """Collects a script's figures. Those of servers other than Torc and its release are ignored."""

    def __init__(self):
        self.values = {}

    def add(self, kind, name, better, turns):
        """name: says without the table what is measured, and in which unit. turns: the value of each turn."""
        if kind.is_torc:
            side = "torc" if kind.name == "torc" else "release"
            self.values.setdefault((name, better), {})[side] = [round(value, 4) for value in turns]

    def print(self):
        """Prints the figures that both have."""
        for (name, better), sides in self.values.items():
            if len(sides) == 2:
                print(f"Figure: {json.dumps(asdict(Figure(name, better, **sides)), ensure_ascii=False)}")


def stated_in(printed):
    """The figures in what a script printed, by name. Raises ValueError for a line that is none."""
    try:
        return {figure.name: figure for figure in (Figure(**json.loads(line)) for line in LINE.findall(printed))}
    except TypeError as error:
        raise ValueError(error) from error
