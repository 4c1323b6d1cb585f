"""Calls the function of a Python handler, and reports the outcome.

python3 launch.py ROOT FILE NAME
"""

from __future__ import annotations

import atexit
import builtins
import importlib.machinery
import importlib.util
import inspect
import os
import signal
import sys
import threading
import traceback
from pathlib import Path
from types import ModuleType
from typing import Any, NoReturn

from carillon_handler import Context, _report, _write
from carillon_json import declared_types, dumps

# The module's directory is imported under this name, so that relative imports work.
PACKAGE = "_carillon_module"
ROOT_VARIABLE = "CARILLON_FUNCTION_ROOT"
FOLDER_VARIABLE = "CARILLON_FUNCTION_FOLDER"
# No file of a module can replace the modules that are already loaded.
PRELOADED = set(sys.modules)


class SourceError(Exception):
    """An error in the handler's source. Its message includes the file and the line."""


def add_package(root: str) -> None:
    spec = importlib.machinery.ModuleSpec(PACKAGE, None, is_package=True)
    spec.submodule_search_locations = [root]
    sys.modules[PACKAGE] = importlib.util.module_from_spec(spec)


def protect_standard_library(root: Path, folder: Path) -> None:
    """Keeps a file such as `email.py` from replacing Python's own module for the whole process.

    Only the other files in and below its directory still get that file from `import email`.
    """
    home = os.path.dirname(os.__file__)
    standard = [path for path in sys.path if path == home or path.endswith("lib-dynload")]
    shadows = {
        path.stem: path
        for directory in (root, folder)
        for path in directory.iterdir()
        if path.stem.isidentifier()
        and path.stem not in PRELOADED
        and importlib.machinery.PathFinder.find_spec(path.stem, standard)
        and (path.suffix == ".py" or (path / "__init__.py").exists())
    }
    if not shadows:
        return
    sys.path[:] = dict.fromkeys([*standard, *sys.path])
    original = builtins.__import__

    def import_module(
        name: str, globals: Any = None, locals: Any = None, fromlist: Any = (), level: int = 0
    ) -> ModuleType:
        shadow = None if level else shadows.get(name.partition(".")[0])
        if shadow:
            importer = Path((globals or {}).get("__file__") or "")
            target = shadow.parent.joinpath(*name.split("."))
            exists = target.is_dir() or target.with_suffix(".py").exists()
            if exists and importer != shadow and shadow.parent in importer.parents:
                package = ".".join([PACKAGE, *shadow.parent.relative_to(root).parts])
                return original(name, {"__package__": package}, None, fromlist, 1)
        return original(name, globals, locals, fromlist, level)

    builtins.__import__ = import_module


def load(root: Path, file: str) -> ModuleType:
    own = sys.path.pop(0)
    sys.path[:] = dict.fromkeys([str((root / file).parent), str(root), *sys.path, own])
    os.environ[ROOT_VARIABLE] = str(root)
    os.environ[FOLDER_VARIABLE] = str((root / file).parent)
    add_package(str(root))
    protect_standard_library(root, (root / file).parent)
    name = ".".join([PACKAGE, *(part.replace(".", "_") for part in Path(file[:-3]).parts)])
    found = importlib.util.spec_from_file_location(name, root / file)
    assert found and found.loader
    module = sys.modules[name] = importlib.util.module_from_spec(found)
    found.loader.exec_module(module)
    return module


def find(module: ModuleType, file: str, name: str) -> Any:
    function = getattr(module, name, None)
    if callable(function):
        return function
    own = [
        key
        for key, value in vars(module).items()
        if inspect.isfunction(value) and value.__module__ == module.__name__
    ]
    hint = f"the file defines {', '.join(own[:20])}" if own else f"add 'def {name}(context):'"
    raise SourceError(f"{file}:1: function '{name}' not found; {hint}")


def location_of(function: Any, file: str) -> str:
    code = getattr(inspect.unwrap(function), "__code__", None)
    return f"{file}:{code.co_firstlineno if code else 1}"


def wait(awaitable: Any, context: Context) -> Any:
    """Runs a coroutine. SIGTERM cancels it, as `asyncio` programs expect."""
    import asyncio  # Imported late, because it is slower to import than all the rest.

    async def main() -> Any:
        task = asyncio.ensure_future(awaitable)

        def cancel() -> None:
            context.signal.set()
            task.cancel()

        asyncio.get_running_loop().add_signal_handler(signal.SIGTERM, cancel)
        return await task

    return asyncio.run(main())


def call(root: Path, file: str, name: str) -> None:
    context = Context()
    # The interrupted code may hold the event's lock, so another thread sets it.
    signal.signal(signal.SIGTERM, lambda *_: threading.Thread(target=context.signal.set).start())
    # Child processes get the default SIGTERM handling, and cannot write to the result.
    os.register_at_fork(after_in_child=lambda: signal.signal(signal.SIGTERM, signal.SIG_DFL))
    os.set_inheritable(3, False)
    os.set_inheritable(4, False)
    # Report this in advance, because no code here runs after `os._exit` or `os.exec`.
    _report({"unfinished": f"{file}:1: importing the file did not finish"})
    function = find(load(root, file), file, name)
    location = location_of(function, file)
    _report({"unfinished": f"{location}: the function did not return"})
    try:
        inspect.signature(function).bind(context)
    except TypeError:
        raise SourceError(f"{location}: '{name}' must take one argument, the context") from None
    except ValueError:
        pass  # The function has no signature to check.
    if types := declared_types(function, Context):
        context._convert(*types)
    try:
        value = function(context)
        if inspect.isawaitable(value):
            value = wait(value, context)
    except SystemExit as exit:
        if isinstance(exit.code, str):
            raise
        text = f"the process exited with code {exit.code or 0} before the function returned"
        raise SourceError(f"{location}: {text}") from None
    if context.signal.is_set():
        # An interrupted function has no valid result, whoever sent the signal.
        raise SourceError("the attempt was stopped")
    try:
        result = b"" if value is None else dumps(value)
    except Exception as error:
        # The function has done its work, which a retry would repeat.
        _report({"final": True})
        raise SourceError(f"{location}: the result is not JSON serializable: {error}") from None
    _write(3, result)
    _report({"unfinished": False})


def describe(error: BaseException, root: Path, file: str) -> str:
    """Returns the exception's message, prefixed with file and line for an error in the source."""
    if isinstance(error, SyntaxError) and error.filename and error.lineno:
        return f"{os.path.relpath(error.filename, root)}:{error.lineno}: {error.msg}"
    frames = traceback.extract_tb(error.__traceback__)
    own = [frame for frame in frames if frame.filename.startswith(f"{root}/")]
    location = f"{os.path.relpath(own[-1].filename, root)}:{own[-1].lineno}" if own else file
    if isinstance(error, ImportError):
        return f"{location}: {error}".replace(f"{root}/", "")
    if isinstance(error, SystemExit) and not isinstance(error.code, str):
        return f"{location}: the process exited while the file was being imported"
    if type(error).__name__ == "CancelledError":
        return f"{location}: the function was cancelled while waiting at this line"
    # The message of a KeyError is only the key.
    if isinstance(error, KeyError) or not str(error):
        return "".join(traceback.format_exception_only(type(error), error)).strip()
    return str(error)


def end(status: int) -> NoReturn:
    """Runs `atexit` handlers but joins no thread, so an idle pool cannot keep the attempt alive."""
    atexit._run_exitfuncs()
    for stream in (sys.stdout, sys.stderr):
        if not stream.closed:
            stream.flush()
    os._exit(status)


def main() -> None:
    root, file, name = Path(sys.argv[1]).resolve(), sys.argv[2], sys.argv[3]
    sys.argv = [str(root / file)]
    try:
        call(root, file, name)
    except BaseException as error:
        trace = error.__traceback__
        while trace and trace.tb_frame.f_code.co_filename == __file__:
            trace = trace.tb_next
        details = "".join(traceback.format_exception(type(error), error, trace))
        text = f"{error}\n" if isinstance(error, SourceError) else details
        sys.stderr.write(text.replace(f"{root}/", ""))
        message = describe(error, root, file)[:4000].replace("\0", "")
        _report({"error": message.encode(errors="replace").decode()})
        end(1)
    end(0)


if __name__ == "__main__":
    main()
elif __name__ == "__mp_main__":
    # A process spawned by `multiprocessing` looks up its function by the package's name.
    add_package(os.environ[ROOT_VARIABLE])
    protect_standard_library(Path(os.environ[ROOT_VARIABLE]), Path(os.environ[FOLDER_VARIABLE]))
