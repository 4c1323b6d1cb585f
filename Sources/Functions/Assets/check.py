"""Checks a Python handler without running it.

python3 check.py ROOT FILE NAME

A mistake is printed as `file:line: text`, with exit status 65. What a worker may have all the same is
printed alike, with exit status 0.
"""

from __future__ import annotations

import ast
import importlib.machinery
import sys
from pathlib import Path

# With one of these, a file can have names that its text does not show.
DYNAMIC = {"*", "__getattr__", "globals", "locals", "vars", "exec", "setattr"}


class SourceError(Exception):
    pass


def parse(path: Path, root: Path) -> ast.Module:
    try:
        # Unlike `ast.parse`, this also finds a `return` outside of a function and the like.
        compile(path.read_bytes(), str(path), "exec", dont_inherit=True)
        return ast.parse(path.read_bytes())
    except (SyntaxError, ValueError) as error:
        line, text = getattr(error, "lineno", None) or 1, getattr(error, "msg", error)
        raise SourceError(f"{path.relative_to(root)}:{line}: {text}") from None


def may_define(tree: ast.Module, name: str) -> bool:
    """Any binding outside of functions and classes will do: only running the file could tell more."""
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
    hint = f"it has {', '.join(own[:20])}" if own else f"write: def {name}(context):"
    raise SourceError(f"{file}:1: it has no function '{name}'; {hint}")


def find(module: str, folders: list[Path]) -> Path | None:
    """The file of a module, or the folder of a package without one."""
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
    """Follows the imports at the top level: those within `try` or `if` may be optional."""
    if path in seen or path.suffix != ".py":
        return
    seen.add(path)
    for node in parse(path, root).body:
        if not isinstance(node, (ast.Import, ast.ImportFrom)):
            continue
        place, level = f"{path.relative_to(root)}:{node.lineno}", getattr(node, "level", 0)
        if level > len(path.relative_to(root).parts):
            raise SourceError(f"{place}: the import leads out of the module's folder")
        within = [path.parents[level - 1]] if level else folders
        names = [alias.name for alias in node.names]
        for name in names if isinstance(node, ast.Import) else [node.module or ""]:
            found, top = find(name, within), name.split(".")[0]
            if found:
                if (
                    isinstance(node, ast.ImportFrom)
                    and found.suffix == ".py"
                    and found.stem != "__init__"
                ):
                    for one in names:
                        if one != "*" and not may_define(parse(found, root), one):
                            print(f"{place}: {found.relative_to(root)} has no '{one}'")
                for inner in [found, *(find(f"{name}.{one}", within) for one in names)]:
                    if inner:
                        check_imports(inner, root, folders, seen)
            elif level:
                raise SourceError(f"{place}: there is no module '{name}'")
            elif not is_installed(top):
                print(f"{place}: '{name}' is neither in the module nor installed here")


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
