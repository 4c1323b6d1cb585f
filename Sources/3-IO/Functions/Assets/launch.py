"""Calls the function of a Python handler.

python3 launch.py ROOT FILE NAME

Python compiles its main file at every start, so the code is in a module, which has byte code.
"""

import carillon_launch

if __name__ == "__main__":
    carillon_launch.main()
elif __name__ == "__mp_main__":
    carillon_launch.prepare_spawned_process()
