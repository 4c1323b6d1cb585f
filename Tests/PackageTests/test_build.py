"""tools/build on a tree that was built before, as after a git pull."""

import pathlib
import shutil
import subprocess
import tempfile
import unittest

BUILD = pathlib.Path(__file__).resolve().parents[2] / "tools" / "build"

FILES = {
    "Package.swift": """// swift-tools-version:6.0
import PackageDescription
let package = Package(name: "chain", targets: [
  .target(name: "Low"), .target(name: "Middle", dependencies: ["Low"]),
  .executableTarget(name: "top", dependencies: ["Middle"])])
""",
    "Sources/Middle/Outer.swift": """import Low
public struct Outer { public var inner = Inner(); public var last = 7; public init() {} }
""",
    "Sources/top/main.swift": "import Middle\nprint(Outer().last)\n",
    "Sources/Low/Inner.swift": "",
}


class Rebuild(unittest.TestCase):
    def test_struct_that_grows_two_modules_further_down(self):
        root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name, text in FILES.items():
            (root / name).parent.mkdir(parents=True, exist_ok=True)
            (root / name).write_text(text)
        (root / "tools").mkdir()
        shutil.copy(BUILD, root / "tools")
        for fields in ("var a = 1", "var a = 1; var b = 2"):
            (root / "Sources/Low/Inner.swift").write_text(
                f"public struct Inner {{ {fields}; public init() {{}} }}\n"
            )
            build = subprocess.run(
                [root / "tools/build", "--debug", "top"], capture_output=True, text=True
            )
            self.assertEqual(build.returncode, 0, build.stderr)
            self.assertEqual(subprocess.check_output([root / ".build/debug/top"]), b"7\n")
