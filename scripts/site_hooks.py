#!/usr/bin/env python3
"""Hooks for mkdocs.yml."""

import re


def on_page_content(html: str, **_: object) -> str:
    """GitHub requires escaped pipes in a table's code spans, but MkDocs would show the backslash."""
    return re.sub(r"<td\b.*?</td>", lambda cell: cell[0].replace("\\|", "|"), html)
