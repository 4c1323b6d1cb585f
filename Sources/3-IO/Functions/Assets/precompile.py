"""Compiles the Python files of a bundle into one file, without running them.

python3 precompile.py ROOT OUTPUT

OUTPUT has Python's magic number, the offset of the index, the code objects, and the index.
"""

import importlib.util
import marshal
import sys
import time
from pathlib import Path

index, deadline = {}, time.monotonic() + 90
with open(sys.argv[2], "wb") as output:
    output.seek(8)
    for path in Path(sys.argv[1]).resolve().rglob("*.py"):
        if time.monotonic() > deadline or output.tell() > 128 << 20:
            break
        try:
            code = marshal.dumps(compile(path.read_bytes(), str(path), "exec"))
        except Exception:
            continue  # An attempt that imports the file reports the error.
        index[str(path)] = output.tell(), output.write(code)
    header = importlib.util.MAGIC_NUMBER + output.tell().to_bytes(4, "little")
    marshal.dump(index, output)
    output.seek(0)
    output.write(header)
