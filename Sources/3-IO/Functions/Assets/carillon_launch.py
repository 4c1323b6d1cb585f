"""Calls the function of a Python handler, and reports the outcome.

Most standard modules take longer to import than an empty function takes to run. So this file imports them
only where they are needed, and uses the built-in modules behind `importlib` and `signal`.
"""

from __future__ import annotations

import _io
import _signal
import _thread
import _weakref
import atexit
import builtins
import errno
import gc
import marshal
import os
import sys
from _frozen_importlib import ModuleSpec, module_from_spec
from _frozen_importlib_external import (
    MAGIC_NUMBER,
    PathFinder,
    SourceFileLoader,
    spec_from_file_location,
)

from carillon_handler import Context, _dumps, _loads, _report, _write

TYPE_CHECKING = False
if TYPE_CHECKING:
    from types import ModuleType
    from typing import Any, NoReturn

# The module's directory is imported under this name, so that relative imports work.
PACKAGE = "_carillon_module"
ROOT_VARIABLE = "CARILLON_FUNCTION_ROOT"
FOLDER_VARIABLE = "CARILLON_FUNCTION_FOLDER"
COMPILED_VARIABLE = "CARILLON_FUNCTION_COMPILED"
# No file of a module can replace these standard modules, or the ones that are already loaded.
RESERVED = """ast base64 binascii collections contextlib copy copyreg dataclasses datetime dis enum
    fnmatch functools importlib inspect ipaddress json keyword linecache math ntpath opcode operator
    pathlib re reprlib signal struct textwrap threading token tokenize traceback types typing urllib
    warnings weakref""".split()
PRELOADED = {*sys.modules, *RESERVED}
# Weak references to the files that a reused process opened during the import.
SHARED_FILES: list[Any] = []


class SourceError(Exception):
    """An error in the handler's source. Its message includes the file and the line."""


class ReservedModules:
    """Makes the reserved modules behave as if they were already loaded.

    Changes to `sys.path` do not affect them, and `import urllib` is enough to use `urllib.parse`.
    """

    PATH = sys.path[1:]
    SUBMODULES = {"collections": ["abc"], "importlib": ["machinery", "util"], "urllib": ["parse"]}

    @classmethod
    def find_spec(cls, package: str, path: object = None, target: object = None) -> Any:
        if path or package not in RESERVED:
            return None

        def find_attribute(name: str) -> ModuleType:
            if name not in cls.SUBMODULES[package]:
                raise AttributeError(f"module {package!r} has no attribute {name!r}")
            return __import__(f"{package}.{name}", fromlist=["__name__"])

        spec: Any = PathFinder.find_spec(package, cls.PATH)
        if spec and package in cls.SUBMODULES and hasattr(spec.loader, "create_module"):
            module = type(sys)(package)
            vars(module)["__getattr__"] = find_attribute
            spec.loader.create_module = lambda _: module
        return spec


class WorkModules:
    """Has carillon_unawaited.py watch the modules that start work, once the function imports them."""

    NAMES = "warnings", "threading", "subprocess", "concurrent.futures._base"

    @classmethod
    def watch(cls) -> None:
        sys.meta_path.insert(0, cls)
        for name in filter(sys.modules.__contains__, cls.NAMES):
            __import__("carillon_unawaited").watch(sys.modules[name])

    @classmethod
    def find_spec(cls, name: str, path: Any = None, target: object = None) -> Any:
        spec: Any = name in cls.NAMES and PathFinder.find_spec(name, path or ReservedModules.PATH)
        if not spec:
            return None
        execute = spec.loader.exec_module

        def execute_and_watch(module: ModuleType) -> None:
            execute(module)
            __import__("carillon_unawaited").watch(module)

        spec.loader.exec_module = execute_and_watch
        return spec


def use_byte_code(path: str) -> None:
    """Makes imports use the output of precompile.py, unless the job has chosen another Python."""
    with open(path, "rb") as file:
        if file.read(4) != MAGIC_NUMBER or sys.flags.optimize:
            return
        file.seek(int.from_bytes(file.read(4), "little"))
        index, original = marshal.loads(file.read()), SourceFileLoader.get_code

    def get_code(loader: Any, name: str) -> Any:
        # A subclass may rewrite the source.
        if type(loader) is not SourceFileLoader or loader.path not in index:
            return original(loader, name)
        offset, size = index[loader.path]
        with open(path, "rb", buffering=0) as file:
            return marshal.loads(os.pread(file.fileno(), size, offset))

    SourceFileLoader.get_code = get_code  # type: ignore[method-assign, assignment]


def add_package(root: str) -> None:
    if compiled := os.environ.get(COMPILED_VARIABLE):
        use_byte_code(f"{compiled}/bytecode")
    sys.meta_path.insert(0, ReservedModules)
    spec = ModuleSpec(PACKAGE, None, is_package=True)
    spec.submodule_search_locations = [root]
    sys.modules[PACKAGE] = module_from_spec(spec)


def protect_standard_library(root: str, folder: str) -> None:
    """Keeps a file such as `email.py` from replacing Python's own module for the whole process.

    Only the other files in and below its directory still get that file from `import email`.
    """
    home = os.path.dirname(os.__file__)
    standard = [path for path in sys.path if path == home or path.endswith("lib-dynload")]
    clashes = {
        stem: f"{directory}/{stem}{suffix}"
        for directory in dict.fromkeys((root, folder))
        for stem, suffix in map(os.path.splitext, os.listdir(directory))
        if stem.isidentifier()
        and (suffix == ".py" or os.path.exists(f"{directory}/{stem}{suffix}/__init__.py"))
        and PathFinder.find_spec(stem, standard)
    }
    if not clashes:
        return
    sys.path[:] = dict.fromkeys([*standard, *sys.path])
    from pathlib import Path

    shadows = {stem: Path(path) for stem, path in clashes.items() if stem not in PRELOADED}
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


def prepare_spawned_process() -> None:
    """A process spawned by `multiprocessing` looks up its function by the package's name."""
    add_package(os.environ[ROOT_VARIABLE])
    protect_standard_library(os.environ[ROOT_VARIABLE], os.environ[FOLDER_VARIABLE])


def load(root: str, file: str) -> ModuleType:
    own, folder = sys.path.pop(0), os.path.dirname(f"{root}/{file}")
    sys.path[:] = dict.fromkeys([folder, root, *sys.path, own])
    os.environ[ROOT_VARIABLE], os.environ[FOLDER_VARIABLE] = root, folder
    add_package(root)
    protect_standard_library(root, folder)
    name = ".".join([PACKAGE, *file[:-3].replace(".", "_").split("/")])
    found = spec_from_file_location(name, f"{root}/{file}")
    assert found and found.loader
    module = sys.modules[name] = module_from_spec(found)
    found.loader.exec_module(module)
    return module


def find(module: ModuleType, file: str, name: str) -> Any:
    function = getattr(module, name, None)
    if callable(function):
        return function
    own = [
        key
        for key, value in vars(module).items()
        if isinstance(value, type(find)) and value.__module__ == module.__name__
    ]
    hint = f"the file defines {', '.join(own[:20])}" if own else f"add 'def {name}(context):'"
    raise SourceError(f"{file}:1: function '{name}' not found; {hint}")


def is_plain(function: Any) -> bool:
    """Returns whether the function's code describes it, because no decorator has changed that."""
    return isinstance(function, type(is_plain)) and not vars(function)


def location_of(function: Any, file: str) -> str:
    if not is_plain(function):
        import inspect

        function = inspect.unwrap(function)
    code = getattr(function, "__code__", None)
    return f"{file}:{code.co_firstlineno if code else 1}"


def check_signature(function: Any, subject: str) -> tuple[Any, ...]:
    """Returns the types of the payload and the config, or `()` if the function declares none."""
    code = function.__code__ if is_plain(function) else None
    if code and code.co_argcount == 1 and not code.co_kwonlyargcount:
        hint = function.__annotations__.get(code.co_varnames[0], Context)
        if isinstance(hint, str) and hint.isidentifier():
            hint = function.__globals__.get(hint, Context)
        if hint is Context:
            return ()
    import inspect

    from carillon_json import declared_types

    try:
        inspect.signature(function).bind(None)
    except TypeError:
        raise SourceError(f"{subject} must take one argument, the context") from None
    except ValueError:
        pass  # The function has no signature to check.
    return declared_types(function, Context)


def is_awaitable(value: Any) -> bool:
    if not hasattr(type(value), "__await__") and not hasattr(type(value), "gi_code"):
        return False
    import inspect

    return inspect.isawaitable(value)


def pauses_for_work(context: Context, seconds: float) -> Any:
    """Yields how long to sleep for the function's unawaited work. Its wait must not cause a timeout."""
    work = sys.modules.get("carillon_unawaited")
    if not (work and seconds):
        return ()
    if work.has_work() and context.deadline:
        remaining = context.deadline.timestamp() - work.time.time()
        seconds = work.carillon_tasks.wait_seconds(seconds, remaining)
    return work.pauses(seconds, lambda: context._is_stopped or has_signal(context))


def has_signal(context: Context) -> bool:
    return "signal" in vars(context) and context.signal.is_set()


def wait(awaitable: Any, context: Context, seconds: float) -> Any:
    """Runs a coroutine. SIGTERM cancels it, as `asyncio` programs expect."""
    import asyncio

    async def main() -> Any:
        task = asyncio.ensure_future(awaitable)

        def cancel() -> None:
            context.signal.set()
            task.cancel()

        asyncio.get_running_loop().add_signal_handler(_signal.SIGTERM, cancel)
        if seconds:
            __import__("carillon_tasks").watch_loop(asyncio.get_running_loop())
        value = await task
        for pause in pauses_for_work(context, seconds):
            await asyncio.sleep(pause)
        return value

    return asyncio.run(main())


def run(root: str, file: str, name: str) -> None:
    context = Context()

    def stop(*_: object) -> None:
        context._is_stopped = True
        if event := vars(context).get("signal"):
            # The interrupted code may hold the event's lock, so another thread sets it.
            _thread.start_new_thread(event.set, ())

    _signal.signal(_signal.SIGTERM, stop)
    # Child processes get the default SIGTERM handling, and cannot write to the result.
    os.register_at_fork(after_in_child=lambda: _signal.signal(_signal.SIGTERM, _signal.SIG_DFL))
    reused_directories = _loads(os.environ.get("CARILLON_REUSE", "null").encode())
    for descriptor in range(3, 8 if reused_directories else 5):
        os.set_inheritable(descriptor, False)
    # Report this in advance, because no code here runs after `os._exit` or `os.exec`.
    _report({"unfinished": f"{file}:1: importing the file did not finish"})
    module = load(root, file)
    function = find(module, file, name)
    seconds = getattr(module, "MAX_UNAWAITED_SECONDS", 10)
    if os.environ.get("CARILLON_AWAIT_WORK") == "0":
        seconds = 0
    if not (isinstance(seconds, (int, float)) and seconds >= 0):
        raise SourceError(f"{file}:1: MAX_UNAWAITED_SECONDS must be 0 or more, not {seconds!r}")
    location = location_of(function, file)
    types = check_signature(function, f"{location}: '{name}'")
    if reused_directories:
        from carillon_reuse import fork_for_each_attempt

        preload(function)
        SHARED_FILES.extend(map(_weakref.ref, find_files()))
        # Otherwise every fork would write what the import has left in a buffer.
        flush([])
        if not fork_for_each_attempt(reused_directories):
            first, context = context, Context()
            context._is_stopped |= first._is_stopped
    _report({"unfinished": f"{location}: the function did not return"})
    if types:
        context._convert(*types)
    call(function, context, location, seconds)


def preload(function: Any) -> None:
    """Imports once what every fork of a reused process might otherwise import for itself."""
    import inspect

    __import__("carillon_json")
    __import__("carillon_unawaited")
    __import__("carillon_handler")._finish_dataclasses()
    if any(map(inspect.iscoroutinefunction, (function, inspect.unwrap(function)))):
        __import__("asyncio")


def call(function: Any, context: Context, location: str, seconds: float) -> None:
    if seconds:
        WorkModules.watch()
    try:
        value = function(context)
        if is_awaitable(value):
            value = wait(value, context, seconds)
        for pause in pauses_for_work(context, seconds):
            __import__("time").sleep(pause)
    except SystemExit as exit:
        if isinstance(exit.code, str):
            raise
        text = f"the process exited with code {exit.code or 0} before the function returned"
        raise SourceError(f"{location}: {text}") from None
    if context._is_stopped or has_signal(context):
        # An interrupted function has no valid result, whoever sent the signal.
        raise SourceError("the attempt was stopped")
    try:
        result = encode_result(value)
    except Exception as error:
        # The function has done its work, which a retry would repeat.
        _report({"final": True})
        raise SourceError(f"{location}: the result is not JSON serializable: {error}") from None
    _write(3, result)
    _report({"unfinished": False})


def encode_result(value: Any) -> bytes:
    """Leaves only the rare results to the libraries' encoder, whose import is slow."""
    try:
        result = b"" if value is None else _dumps(value)
        if result.count(b"[") + result.count(b"{") <= 64:
            return result
    except ValueError:
        pass
    return __import__("carillon_json").dumps_result(value)  # type: ignore[no-any-return]


def describe(error: BaseException, root: str, file: str) -> str:
    """Returns the exception's message, prefixed with file and line for an error in the source."""
    import traceback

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


def explain(error: BaseException, root: str, file: str) -> tuple[str, str]:
    """Returns the attempt's error, and the text for its log."""
    try:
        import traceback
    except Exception:
        # The function may have used up its file descriptors.
        return str(error) or repr(error), f"{error!r}\n"
    trace = error.__traceback__
    while trace and trace.tb_frame.f_globals.get("__name__") in (
        __name__,
        "carillon_unawaited",
        "carillon_tasks",
    ):
        trace = trace.tb_next
    details = "".join(traceback.format_exception(type(error), error, trace))
    return describe(error, root, file), f"{error}\n" if isinstance(error, SourceError) else details


def find_files() -> list[Any]:
    """Returns the objects that may have unwritten data. A fork finds only its own, due to `gc.freeze`."""
    archives = ("zipfile", "ZipFile"), ("shelve", "Shelf")
    kinds = (
        _io._IOBase,
        *(getattr(sys.modules.get(module), name, None) for module, name in archives),
    )
    # `isinstance` would evaluate lazy proxies.
    checks = [type.__subclasscheck__.__get__(kind) for kind in kinds if isinstance(kind, type)]
    return [one for check in checks for one in gc.get_objects() if check(type(one))]


def flush(own: list[Any]) -> None:
    """Writes all buffers, as the end of a script does. Formats such as gzip must be closed for that."""
    files = [*own, *(file() for file in SHARED_FILES), sys.stdout, sys.stderr, sys.__stdout__]
    wrappers = [file for file in reversed(own) if type(file).__module__ != "_io"]
    failure = None
    for method, group in ("flush", files), ("close", wrappers), ("flush", files):
        for file in group:
            try:
                # A reader may be locked by a thread that waits for input.
                if getattr(file, "writable", lambda: True)():
                    getattr(file, method)()
            except Exception as error:
                # Other errors mean that the file is closed, or that its reader has gone.
                if getattr(error, "errno", 0) in (
                    errno.ENOSPC,
                    errno.EDQUOT,
                    errno.EFBIG,
                    errno.EIO,
                ):
                    failure = f"cannot write to {getattr(file, 'name', 'a file')!r}: {error}"
    if failure:
        raise SourceError(failure)


def end(status: int) -> NoReturn:
    """Runs `atexit` handlers but joins no thread, so an idle pool cannot keep the attempt alive."""
    # Otherwise the handler of `multiprocessing` would wait for the idle processes of an executor.
    getattr(sys.modules.get("concurrent.futures.process"), "_python_exit", lambda: None)()
    atexit._run_exitfuncs()
    try:
        flush(find_files())
    except SourceError as error:
        if not status:
            _report({"error": str(error)})
        status = 1
    os._exit(status)


def main() -> None:
    root, file, name = os.path.realpath(sys.argv[1]), sys.argv[2], sys.argv[3]
    os.environ[COMPILED_VARIABLE] = "".join(sys.argv[4:])
    gc.freeze()  # `find_files` then skips the objects of Python itself.
    sys.argv = [f"{root}/{file}"]
    try:
        run(root, file, name)
    except BaseException as error:
        message, text = explain(error, root, file)
        sys.stderr.write(text.replace(f"{root}/", ""))
        _report({"error": message[:4000].replace("\0", "").encode(errors="replace").decode()})
        end(1)
    end(0)
