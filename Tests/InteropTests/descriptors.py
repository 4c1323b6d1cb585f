"""Compiles the API for tests that call it without generated code."""

import subprocess
import sys
from pathlib import Path

from nodes import ROOT


def compile_api(folder: Path) -> Path:
    """Writes the descriptor set of proto/ into the folder, and returns its path."""
    source, target = ROOT / "proto", folder / "api.binpb"
    files = [*source.glob("carillon/v1/*.proto"), *source.glob("google/**/*.proto")]
    flags = f"-I{source}", "--include_imports", f"--descriptor_set_out={target}"
    subprocess.run([sys.executable, "-m", "grpc_tools.protoc", *flags, *files], check=True)
    return target
