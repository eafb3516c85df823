"""Makes MkDocs render the manual as GitHub does."""

import re

CELL = re.compile(r"<td[ >].*?</td>")


def on_page_content(html: str, **_: object) -> str:
    """GitHub requires a backslash before a | in a table, even in code. Python-Markdown would show that backslash."""
    return CELL.sub(lambda cell: cell.group().replace("\\|", "|"), html)
