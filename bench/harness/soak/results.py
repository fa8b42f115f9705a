"""The tables and the plot of a soak run."""

from __future__ import annotations

from collections import Counter, defaultdict
from pathlib import Path

from ..report import table
from .deployment import HOSTS, LONG_LIVED, MEMORY
from .ledger import Ledger

GROWTH_MAX = 1.15
MEMORY_GROWTH_MAX = 1.05  # most of it is fixed, so a leak of 1 MB per minute adds only 7% in a third of a run
JUDGED_AFTER_S = 3600
COLORS = ("#1f77b4", "#ff7f0e", "#2ca02c")
LEFT, WIDTH, HEIGHT, GAP = 60, 720, 80, 36


def report(ledger: Ledger, directory: Path) -> None:
    due, failed = sum(ledger.due.values(), Counter()), sum(ledger.failed.values(), Counter())
    if not due:
        return
    unavailable = {second: failed[second] / due[second] for second in sorted(due)}
    events = table(["event", "count"], [[name, f"{count:,}"] for name, count in sorted(ledger.events.items())])
    print(_availability(ledger), _outages(ledger, unavailable), events, _resources(ledger), sep="\n\n")
    print(f"\nViolations: {ledger.violation_count}", *ledger.violations, sep="\n- ")
    (directory / "soak.svg").write_text(_plot(ledger, unavailable))


def _availability(ledger: Ledger) -> str:
    rows = []
    for workload in sorted(ledger.due):
        due, failed = sum(ledger.due[workload].values()), sum(ledger.failed[workload].values())
        rows.append([workload, f"{due:,}", f"{100 - 100 * failed / due:.3f}%"])
    return table(["workload", "operations", "succeeded within one second"], rows)


def _outages(ledger: Ledger, unavailable: dict[int, float]) -> str:
    """A second in which a third of the operations fail counts as a third. Each fault lasts until the next."""
    starts = [int(fault.began) - 1 for fault in ledger.faults]
    by_kind = defaultdict(list)
    for fault, start, end in zip(ledger.faults, starts, [*starts[1:], max(unavailable) + 1]):
        by_kind[fault.kind].append(sum(unavailable.get(second, 0) for second in range(start, end)))
    rows = [[kind, len(lost), f"{sum(lost) / len(lost):.1f}", f"{max(lost):.1f}"] for kind, lost in by_kind.items()]
    return table(["fault", "times", "mean downtime, s", "longest downtime, s"], sorted(rows))


def _resources(ledger: Ledger) -> str:
    """Compares peaks, because disk use rises and falls with each journal rewrite. Short runs are still warming up."""
    rows = []
    for resource, hosts in ledger.samples.items():
        times, values = zip(*hosts[LONG_LIVED])
        third = max(1, len(values) // 3)
        before, last = max(values[:-third] or values), max(values[-third:])
        rows.append([resource, max(values[:third]), before, last])
        allowed = MEMORY_GROWTH_MAX if resource == MEMORY else GROWTH_MAX
        if last > allowed * before and times[-1] - times[0] > JUDGED_AFTER_S:
            ledger.violation(f"{resource} kept growing, from {before} to {last}")
    return table(["peak of the machine that never restarts", "first third", "first two thirds", "last third"], rows)


def _plot(ledger: Ledger, unavailable: dict[int, float]) -> str:
    start, span = min(unavailable), max(unavailable) - min(unavailable) + 1
    panels = {"failed operations, % (gray lines are faults)": [[(at, 100 * part) for at, part in unavailable.items()]]}
    panels |= {f"{name} (a line per machine)": [each[host] for host in HOSTS] for name, each in ledger.samples.items()}
    bottom = len(panels) * (HEIGHT + GAP)

    def x(at: float) -> str:
        return f"{LEFT + WIDTH * (at - start) / span:.0f}"

    parts = ['<rect width="100%" height="100%" fill="white"/>']
    for number, (title, lines) in enumerate(panels.items(), 1):
        base, peak = number * (HEIGHT + GAP), max(1, *(value for line in lines for _, value in line))
        marks = "".join(f"M{x(fault.began)} {base}v-{HEIGHT}" for fault in ledger.faults)
        parts += [
            f'<path d="M{LEFT} {base}h{WIDTH}{marks}" stroke="#ccc"/>',
            f'<text x="{LEFT}" y="{base - HEIGHT - 8}">{title}</text>',
            f'<text x="{LEFT - 6}" y="{base - HEIGHT + 8}" text-anchor="end">{peak:.0f}</text>',
            f'<text x="{LEFT - 6}" y="{base}" text-anchor="end">0</text>',
        ]
        for line, color in zip(lines, COLORS):
            points = dict.fromkeys(f"{x(at)},{base - HEIGHT * value / peak:.0f}" for at, value in line)
            parts.append(f'<polyline points="{" ".join(points)}" fill="none" stroke="{color}"/>')
    for minute in range(0, span // 60 + 1, max(1, span // 360)):
        parts.append(f'<text x="{x(start + 60 * minute)}" y="{bottom + 18}" text-anchor="middle">{minute} min</text>')
    size = f'viewBox="0 0 {LEFT + WIDTH + 30} {bottom + 30}" font-family="sans-serif" font-size="12"'
    return "\n".join([f'<svg xmlns="http://www.w3.org/2000/svg" {size}>', *parts, "</svg>\n"])
