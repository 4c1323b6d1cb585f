"""Calls the function of a Python handler.

python3 launch.py ROOT FILE NAME [COMPILED]

Python compiles its main file at every start, so the code is in a module, which has byte code.
"""

import os
import sys

if __name__ == "__main__":
    __import__("carillon_launch").main()
elif __name__ == "__mp_main__":
    # The child inherits the function's path, in which another `carillon_handler` may come first.
    inherited, root = sys.path, os.environ["CARILLON_FUNCTION_ROOT"]
    outside = [path for path in inherited if not f"{path}/".startswith(f"{root}/")]
    sys.path = [os.path.dirname(__file__), *outside]
    import carillon_launch

    sys.path = inherited
    carillon_launch.prepare_spawned_process()
