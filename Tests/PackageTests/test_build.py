"""tools/build where something was built before: after a git pull, or in a lasting folder."""

import os
import pathlib
import shutil
import subprocess
import tempfile
import unittest

TOOLS = pathlib.Path(__file__).resolve().parents[2] / "tools"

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
    def setUp(self):
        self.base = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.root = self.base / "chain"
        for name, text in FILES.items():
            (self.root / name).parent.mkdir(parents=True, exist_ok=True)
            (self.root / name).write_text(text)
        (self.root / "tools").mkdir()
        for name in "build", "build-folder":
            shutil.copy(TOOLS / name, self.root / "tools")

    def tool(self, name, *arguments, lasting="", status=0):
        done = subprocess.run(
            [self.root / "tools" / name, *arguments],
            env=os.environ | {"CARILLON_BUILD_DIR": str(lasting)},
            capture_output=True,
            text=True,
        )
        self.assertEqual(done.returncode, status, done.stderr)
        return done

    def build_and_run(self, fields, lasting=""):
        (self.root / "Sources/Low/Inner.swift").write_text(
            f"public struct Inner {{ {fields}; public init() {{}} }}\n"
        )
        self.tool("build", "--debug", "top", lasting=lasting)
        self.assertEqual(subprocess.check_output([self.root / ".build/debug/top"]), b"7\n")

    def test_struct_that_grows_two_modules_further_down(self):
        self.build_and_run("var a = 1")
        self.build_and_run("var a = 1; var b = 2")

    def test_a_lasting_folder_outlives_the_link_to_it(self):
        lasting = self.base / "new" / "lasting"
        self.build_and_run("var a = 1", lasting)
        (self.root / ".build").unlink()
        (program,) = lasting.glob("*/debug/top")
        built = program.stat().st_mtime_ns
        self.tool("build", "--debug", "top", lasting=lasting)
        self.assertEqual((self.root / ".build/debug/top").stat().st_mtime_ns, built)

    def test_other_dependencies_get_another_lasting_folder(self):
        lasting = self.base / "lasting"
        first = self.tool("build-folder", lasting=lasting).stdout
        with open(self.root / "Package.swift", "a") as manifest:
            manifest.write('.package(path: "other")\n')
        self.assertNotEqual(self.tool("build-folder", lasting=lasting).stdout, first)

    def test_a_build_in_the_checkout_is_not_replaced(self):
        (self.root / ".build").mkdir()
        (self.root / ".build/kept").touch()
        refusal = self.tool("build-folder", lasting=self.base / "lasting", status=69)
        self.assertIn("remove it", refusal.stderr)
        self.assertTrue((self.root / ".build/kept").exists())
