"""Build backend (PEP 517 and 660) of the Python client. pip calls it, and needs no network for that.

Type checkers read the types of an installed package, but not those of an installed single file. So the wheel has
suanpan.py as suanpan/__init__.py, beside the mark py.typed. The same sources give the same bytes.
"""
from __future__ import annotations

import base64
import gzip
import hashlib
import io
import re
import tarfile
import zipfile
from pathlib import Path

HERE = Path(__file__).resolve().parent
SOURCES = ["LICENSE", "README.md", "build_package.py", "pyproject.toml", "suanpan.py"]
VERSION = re.findall(r'^__version__ = "(.+)"', (HERE / "suanpan.py").read_text("utf-8"), re.MULTILINE)[0]
STEM = f"suanpan_client-{VERSION}"
METADATA = f"""\
Metadata-Version: 2.2
Name: suanpan-client
Version: {VERSION}
Summary: Client of Suanpan, a ledger for payments
License: Apache-2.0
Classifier: Typing :: Typed
Requires-Python: >=3.9
Description-Content-Type: text/markdown

""".encode() + (HERE / "README.md").read_bytes()
WHEEL = b"Wheel-Version: 1.0\nGenerator: build_package\nRoot-Is-Purelib: true\nTag: py3-none-any\n"
FILE_TIME_S = 315_532_800  # 1980, the earliest that a zip file can have


def build_wheel(wheel_directory: str, config_settings: object = None, metadata_directory: object = None) -> str:
    code = (HERE / "suanpan.py").read_bytes()
    return _write_wheel(wheel_directory, {"suanpan/__init__.py": code, "suanpan/py.typed": b""})


def build_editable(wheel_directory: str, config_settings: object = None, metadata_directory: object = None) -> str:
    return _write_wheel(wheel_directory, {"suanpan_client.pth": bytes(HERE) + b"\n"})


def build_sdist(sdist_directory: str, config_settings: object = None) -> str:
    files = {name: (HERE / name).read_bytes() for name in SOURCES} | {"PKG-INFO": METADATA}
    path = Path(sdist_directory, f"{STEM}.tar.gz")
    with gzip.GzipFile(path, "wb", mtime=0) as packed, tarfile.open(fileobj=packed, mode="w") as archive:
        for name, content in files.items():
            member = tarfile.TarInfo(f"{STEM}/{name}")
            member.size, member.mtime = len(content), FILE_TIME_S
            archive.addfile(member, io.BytesIO(content))
    return path.name


def _write_wheel(directory: str, code: dict[str, bytes]) -> str:
    info = f"{STEM}.dist-info"
    licence = (HERE / "LICENSE").read_bytes()
    files = code | {f"{info}/LICENSE": licence, f"{info}/METADATA": METADATA, f"{info}/WHEEL": WHEEL}
    record = "".join(f"{name},sha256={_digest(content)},{len(content)}\n" for name, content in files.items())
    files[f"{info}/RECORD"] = f"{record}{info}/RECORD,,\n".encode()
    path = Path(directory, f"{STEM}-py3-none-any.whl")
    with zipfile.ZipFile(path, "w") as archive:
        for name, content in files.items():
            member = zipfile.ZipInfo(name)
            member.external_attr = 0o100644 << 16
            archive.writestr(member, content, zipfile.ZIP_DEFLATED)
    return path.name


def _digest(content: bytes) -> str:
    return base64.urlsafe_b64encode(hashlib.sha256(content).digest()).decode().rstrip("=")
