#!/usr/bin/env python3
"""Runs the example, and compares its output with the one that README.md shows."""
import subprocess
import unittest
from pathlib import Path

HERE = Path(__file__).resolve().parent


class MarketplaceTest(unittest.TestCase):
    def test_day_ends_as_the_page_shows(self) -> None:
        shown = (HERE / "README.md").read_text().split("```")[1].removeprefix("text\n")
        self.assertEqual(subprocess.run([HERE / "run"], check=True, stdout=subprocess.PIPE, text=True).stdout, shown)


if __name__ == "__main__":
    unittest.main()
