"""Print the sources, settings and text outputs of a notebook, for git to compare. See docs/edit-the-lessons.md.

This needs only the standard library. nbdime is not used, because it also compares the HTML of pictures line by line.
"""

import json
import sys
from collections.abc import Iterator
from hashlib import sha256
from pathlib import Path


def _output_text(output: dict) -> str:
    if output["output_type"] == "stream":
        return "".join(output["text"])
    if output["output_type"] == "error":
        return f"{output['ename']}: {output['evalue']}"
    return "".join(output["data"].get("text/plain", ""))


def _parts(notebook: dict) -> Iterator[str]:
    yield f"settings: {json.dumps(notebook['metadata'], sort_keys=True)}"
    pictures = []
    for cell in notebook["cells"]:
        yield f"\n=== {cell['cell_type']} cell {cell.get('id', '')}"
        if cell["metadata"]:
            yield f"settings: {json.dumps(cell['metadata'], sort_keys=True)}"
        yield "".join(cell["source"])
        pictures += cell.get("attachments", {}).values()
        for output in cell.get("outputs", []):
            yield "=== output"
            yield _output_text(output)
            pictures += [content for form, content in output.get("data", {}).items() if form != "text/plain"]
    checksum = sha256(json.dumps(pictures).encode()).hexdigest()
    yield f"\n=== checksum of pictures, styles and scripts: {checksum[:16]}\n"


def as_text(content: bytes) -> bytes:
    """Return the text of a notebook. A damaged one, such as one with a merge conflict, is returned as it is."""
    try:
        return "\n".join(_parts(json.loads(content))).encode()
    except (ValueError, KeyError, TypeError):
        return content


if __name__ == "__main__":
    sys.stdout.buffer.write(as_text(Path(sys.argv[1]).read_bytes()))
