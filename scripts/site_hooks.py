#!/usr/bin/env python3
"""Hooks for mkdocs.yml."""

import re
from pathlib import Path

from mkdocs.config import Config
from mkdocs.structure.files import File, Files


def on_files(files: Files, config: Config) -> Files:
    """Adds the changelog, which is outside docs/."""
    root = str(Path(config["docs_dir"]).parent)
    files.append(File("CHANGELOG.md", root, config["site_dir"], config["use_directory_urls"]))
    return files


def on_page_markdown(markdown: str, **_: object) -> str:
    """Adjusts links from and to the changelog, which the site has beside the other pages."""
    return markdown.replace("](docs/", "](").replace("../CHANGELOG.md", "CHANGELOG.md")


def on_page_content(html: str, **_: object) -> str:
    """GitHub requires escaped pipes in a table's code spans, but MkDocs would show the backslash."""
    return re.sub(r"<td\b.*?</td>", lambda cell: cell[0].replace("\\|", "|"), html)
