"""Find out from pip's log why an installation has failed.

pip prints the same errors for a package index that refuses its requests as for a version that does not exist. Only its
log tells them apart.
"""

from __future__ import annotations

import re

# How pip names a constraint that it cannot meet
UNMET = re.compile(r"The user requested \(constraint\) ([\w.-]+==[\w.!+]+)")
# Errors whose real cause can be the package index. pip ends with an EOFError if it cannot ask for a login.
MISLEADING = re.compile(r"No matching distribution|ResolutionImpossible|EOFError")
LOGIN_PROMPT = re.compile(r"User for \S+: ")
HTTP_STATUS = re.compile(r"\b(\d{3}) (?:Client Error|Server Error|error responses)")
LAST_ATTEMPT = "Retry(total=0"  # how pip announces its last attempt to connect


def index_problem(log: str) -> str:
    """Return a sentence with the cause and the remedy if a package index could not be used, or else an empty text."""
    # 404 is how a working index says that it does not have a package.
    statuses = [status for status in HTTP_STATUS.findall(log) if status != "404"]
    if "401" in statuses or LOGIN_PROMPT.search(log):
        return (
            "The package index needs a valid login (HTTP 401): put yours into ~/.netrc, or name another index in "
            "PIP_INDEX_URL, and then run make again."
        )
    if statuses:
        return (
            f"The package index answered with an error (HTTP {statuses[-1]}): try again later, ask its administrator, "
            "or name another index in PIP_INDEX_URL, and then run make again."
        )
    if LAST_ATTEMPT in log:
        return (
            "pip cannot reach the package index: check your network connection, and pip's settings for the index and "
            "for a proxy, and then run make again."
        )
    return ""


def replaceable_pins(log: str) -> list[str]:
    """Return the pins that pip could not meet. If an index failed, return only those that have another version."""
    _, _, error = log.partition("The conflict is caused by")  # before it, pip also names pins that it could meet
    pins = UNMET.findall(error)
    if index_problem(log):
        return [pin for pin in pins if _has_other_version(log, pin)]
    return pins


def _has_other_version(log: str, pin: str) -> bool:
    name = pin.partition("==")[0]
    in_file_name = name.replace("-", "[-_.]")
    return bool(re.search(rf"Found link \S*/{in_file_name}-\d", log, re.IGNORECASE))
