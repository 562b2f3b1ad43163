"""Test classes of the Maven modules below the working directory, from their sources."""

import re
from collections.abc import Iterator
from pathlib import Path

TEST = re.compile(r"^\s*@(Test|ParameterizedTest|RepeatedTest|TestFactory)\b", re.MULTILINE)
CAMPAIGN = re.compile(r'^\s*@Tag\(((Campaign\.)?(LONG|SCALED)|"long"|"scaled")\)', re.MULTILINE)
ABSTRACT = re.compile(r"^(public )?(abstract class|interface) ", re.MULTILINE)


def modules() -> list[Path]:
    """Returns the directories of the modules."""
    poms = sorted([*Path().glob("[!.]*/pom.xml"), *Path().glob("[!.]*/*/pom.xml")])
    return [pom.parent for pom in poms if pom.parts[0] != "examples"]


def classes(module: Path, suite: str) -> Iterator[str]:
    """Yields the test classes of a module that a suite must run: all campaigns, or all classes without any."""
    sources = module / "src/test/java"
    for source in sorted(sources.rglob("*.java")):
        text = source.read_text(encoding="utf-8")
        if CAMPAIGN.search(text):
            belongs = suite == "campaigns"
        else:
            belongs = suite == "default" and TEST.search(text) is not None and not ABSTRACT.search(text)
        if belongs:
            yield ".".join(source.relative_to(sources).with_suffix("").parts)
