"""Draws the README's chart from the tables of docs/benchmarks.md, so that the two cannot disagree."""

import re
from typing import NamedTuple

WIDTH, HEIGHT = 290, 150  # of one panel
COLUMNS = 3
LABEL_WIDTH, BAR_WIDTH = 132, 80


class Panel(NamedTuple):
    title: str
    unit: str
    command: str
    row: str


CPU = "µs per request; lower is better"
PANELS = [
    Panel("Capacity", "real records in 200 MB", "bench/compression --parts full", "values held"),
    Panel("Database loads", "per 100 reads; lower is better", "bench/compression --parts full", "database loads"),
    Panel("CPU, real records", CPU, "bench/compression --parts full", "CPU µs per read with its fills, single"),
    Panel("CPU, one server with TLS", CPU, "bench/production", "TLS"),
    Panel("CPU, three machines", CPU, "bench/production --up", "CPU µs per single request, to the"),
    Panel("CPU, three machines, pipelined", CPU, "bench/production --up", "CPU µs per request in pipelines of 16, to"),
]


def label(heading: str) -> str:
    """Capitalizes a server's name, but not the command `torc up`."""
    return heading if heading.startswith("torc up") else heading[0].upper() + heading[1:]


def results(page: str, panel: Panel) -> list[tuple[str, str]]:
    """Returns each server's name and its first number in the panel's row."""
    block = page.partition(f"<!-- bench/report: {panel.command}")[2].partition("<!-- end -->")[0]
    rows = [[cell.strip() for cell in line.split("|")[1:-1]] for line in block.splitlines() if line.startswith("|")]
    for title, *cells in rows:
        if title.startswith(panel.row):
            return [(label(name), cell.split()[0]) for name, cell in zip(rows[0][1:], cells)]
    raise LookupError(f"the table of {panel.command} has no row '{panel.row}'")


def draw_panel(panel: Panel, bars: list[tuple[str, str]]) -> list[str]:
    values = [float(re.sub("[,%]", "", text)) for _, text in bars]
    shapes = [
        f'<text y="12" font-size="14" font-weight="600">{panel.title}</text>',
        f'<text y="29" fill="#59636e">{panel.unit}</text>',
    ]
    for number, ((name, text), value) in enumerate(zip(bars, values)):
        y, length = 42 + 22 * number, round(BAR_WIDTH * value / max(values))
        color = "#0b6bcb" if name.lower().startswith("torc") else "#9aa4af"
        shapes += [
            f'<text y="{y + 12}">{name}</text>',
            f'<rect x="{LABEL_WIDTH}" y="{y}" width="{length}" height="16" fill="{color}"/>',
            f'<text x="{LABEL_WIDTH + length + 5}" y="{y + 12}">{text}</text>',
        ]
    return shapes


def svg(page: str) -> str:
    size = f'width="{COLUMNS * WIDTH + 16}" height="{len(PANELS) // COLUMNS * HEIGHT - 10}"'
    lines = [
        f'<svg xmlns="http://www.w3.org/2000/svg" {size} font-family="Arial, sans-serif" font-size="12">',
        f'<rect {size} rx="6" fill="#fff"/>',
    ]
    for number, panel in enumerate(PANELS):
        row, column = divmod(number, COLUMNS)
        lines.append(f'<g transform="translate({16 + column * WIDTH} {16 + row * HEIGHT})" fill="#1f2328">')
        lines += [*draw_panel(panel, results(page, panel)), "</g>"]
    return "\n".join([*lines, "</svg>\n"])
