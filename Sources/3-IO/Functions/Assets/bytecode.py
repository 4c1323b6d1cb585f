"""Compiles the launcher's modules without touching any file, so that no job can interfere.

python3 -c THIS_FILE NAME SOURCE [NAME SOURCE ...]

For each module, it prints a line with the name of its file in `__pycache__` and the contents in hex.
"""

import importlib.util
import marshal
import sys

# The header of a file that Python does not compare with its source (PEP 552). The worker checks both.
HEADER = importlib.util.MAGIC_NUMBER + b"\1" + bytes(11)

for name, source in zip(sys.argv[1::2], sys.argv[2::2]):
    code = marshal.dumps(compile(source, name, "exec"))
    print(f"{name[:-3]}.{sys.implementation.cache_tag}.pyc", (HEADER + code).hex())
