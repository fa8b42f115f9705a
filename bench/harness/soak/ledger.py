"""What a soak run has seen. Times are those of `time.monotonic`."""

from __future__ import annotations

import threading
import time
from collections import Counter, defaultdict
from dataclasses import dataclass, field

from ..report import say

LOSS_BOUND_S = 1
VIOLATIONS_SHOWN = 50


@dataclass
class Fault:
    kind: str
    host: str
    may_lose_messages: bool
    began: float = field(default_factory=time.monotonic)
    in_effect: float = float("inf")


class Ledger:
    """Any thread may add to it."""

    def __init__(self) -> None:
        self.lock = threading.Lock()
        self.faults: list[Fault] = []
        self.due: dict[str, Counter[int]] = defaultdict(Counter)  # operations by workload and second
        self.failed: dict[str, Counter[int]] = defaultdict(Counter)
        self.events: Counter[str] = Counter()
        self.samples: dict[str, dict[str, list[tuple[float, float]]]] = defaultdict(lambda: defaultdict(list))
        self.violations: list[str] = []
        self.violation_count = 0

    def operation(self, workload: str, due: float, succeeded: bool) -> None:
        with self.lock:
            self.due[workload][int(due)] += 1
            self.failed[workload][int(due)] += not succeeded

    def count(self, event: str) -> None:
        with self.lock:
            self.events[event] += 1

    def violation(self, text: str) -> None:
        with self.lock:
            self.violation_count += 1
            if len(self.violations) < VIOLATIONS_SHOWN:
                self.violations.append(f"{time.strftime('%H:%M:%S')} {text}")
                say(f"VIOLATION: {text}")

    def missed_write(self, what: str, acknowledged: float) -> None:
        """Records that an acknowledged write other than a fill had no effect. No fault excuses that."""
        self.violation(f"{what}, acknowledged {time.monotonic() - acknowledged:.3f} s ago")

    def missed_message(self, what: str, sent: float, acknowledged: float) -> None:
        """Records that a published message did not arrive. Only the loss of its primary excuses that."""
        if any(
            fault.may_lose_messages
            and fault.began - LOSS_BOUND_S <= acknowledged
            and sent <= fault.in_effect + LOSS_BOUND_S
            for fault in self.faults
        ):
            self.count("messages lost in a failover")
        else:
            self.missed_write(what, acknowledged)
