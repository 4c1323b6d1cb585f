"""Checks a Python handler without running it.

python3 check.py ROOT FILE NAME

An error is printed as `file:line: text`, with exit status 65. A missing import that a worker may still
have is printed in the same form, with exit status 0.
"""

from __future__ import annotations

import ast
import importlib.machinery
import sys
from pathlib import Path

# A file that uses one of these can define names that do not appear in its source.
DYNAMIC = {"*", "__getattr__", "globals", "locals", "vars", "exec", "setattr"}


class SourceError(Exception):
    pass


def parse(path: Path, root: Path) -> ast.Module:
    try:
        # Unlike `ast.parse`, this also finds errors such as a `return` outside a function.
        compile(path.read_bytes(), str(path), "exec", dont_inherit=True)
        return ast.parse(path.read_bytes())
    except (SyntaxError, ValueError) as error:
        line, text = getattr(error, "lineno", None) or 1, getattr(error, "msg", error)
        raise SourceError(f"{path.relative_to(root)}:{line}: {text}") from None


def may_define(tree: ast.Module, name: str) -> bool:
    """Accepts any top-level binding of `name`, because only running the file could tell more."""
    bound = {name for n in ast.walk(tree) if isinstance(n, ast.Global) for name in n.names}
    nodes: list[ast.AST] = [tree]
    while nodes:
        node = nodes.pop()
        if isinstance(node, (ast.FunctionDef, ast.AsyncFunctionDef, ast.ClassDef)):
            bound.add(node.name)
            continue
        if isinstance(node, ast.Name) and (isinstance(node.ctx, ast.Store) or node.id in DYNAMIC):
            bound.add(node.id)
        elif isinstance(node, ast.alias):
            bound.add(node.asname or node.name.split(".")[0])
        nodes.extend(ast.iter_child_nodes(node))
    return bool(bound & {name, *DYNAMIC})


def check_name(tree: ast.Module, file: str, name: str) -> None:
    if may_define(tree, name):
        return
    own = [n.name for n in tree.body if isinstance(n, (ast.FunctionDef, ast.AsyncFunctionDef))]
    hint = f"the file defines {', '.join(own[:20])}" if own else f"add 'def {name}(context):'"
    raise SourceError(f"{file}:1: function '{name}' not found; {hint}")


def find(module: str, folders: list[Path]) -> Path | None:
    """Returns a module's file, or the directory of a package that has no `__init__.py`."""
    for folder in folders:
        base = folder.joinpath(*module.split("."))
        suffixes = importlib.machinery.all_suffixes()
        for path in (base / "__init__.py", *(Path(f"{base}{end}") for end in suffixes), base):
            if path.exists():
                return path
    return None


def is_installed(name: str) -> bool:
    return name == "carillon_handler" or any(
        finder.find_spec(name, None) for finder in sys.meta_path
    )


def check_imports(path: Path, root: Path, folders: list[Path], seen: set[Path]) -> None:
    """Follows only top-level imports, because those inside `try` or `if` may be optional."""
    if path in seen or path.suffix != ".py":
        return
    seen.add(path)
    for node in parse(path, root).body:
        if not isinstance(node, (ast.Import, ast.ImportFrom)):
            continue
        location, level = f"{path.relative_to(root)}:{node.lineno}", getattr(node, "level", 0)
        if level > len(path.relative_to(root).parts):
            raise SourceError(f"{location}: the import points outside the module's directory")
        within = [path.parents[level - 1]] if level else folders
        names = [alias.name for alias in node.names]
        for name in names if isinstance(node, ast.Import) else [node.module or ""]:
            found, top = find(name, within), name.split(".")[0]
            if found == path and not level and is_installed(top):
                continue  # In `email.py`, the name `email` refers to Python's own module.
            if found:
                if (
                    isinstance(node, ast.ImportFrom)
                    and found.suffix == ".py"
                    and found.stem != "__init__"
                ):
                    for one in names:
                        if one != "*" and not may_define(parse(found, root), one):
                            print(f"{location}: {found.relative_to(root)} does not define '{one}'")
                for inner in [found, *(find(f"{name}.{one}", within) for one in names)]:
                    if inner:
                        check_imports(inner, root, folders, seen)
            elif level:
                raise SourceError(f"{location}: no module named '{name}'")
            elif not is_installed(top):
                print(
                    f"{location}: '{name}' is neither in the module nor installed on this machine"
                )


def main() -> int:
    root, file, name = Path(sys.argv[1]).resolve(), sys.argv[2], sys.argv[3]
    try:
        check_name(parse(root / file, root), file, name)
        check_imports(root / file, root, [(root / file).parent, root], set())
    except SourceError as error:
        print(error)
        return 65
    return 0


if __name__ == "__main__":
    sys.exit(main())
