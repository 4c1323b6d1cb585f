import Functions
import Testing
import Units

@Suite struct UncalledFunctionTests {
  @Test(arguments: [
    ("a.js", "module.exports = async (context) => {\n  go();\n};", "default"),
    ("a.js", "const fs = require('fs');\nexports.sync = async () => {};", "sync"),
    ("a.js", "function go() {}\nmodule.exports = { go };", "go"),
    ("a.ts", "#!/usr/bin/env bun\n/*\nmain();\n*/\nexport default function () {}", "default"),
    ("a.mjs", "const text = `\nrun();\n`;\nexport function run() {}\nexport const x = 1;", "run"),
    ("a.py", "\"\"\"Text\nmain()\n\"\"\"\nimport os\nN: int = 1\n@cache\ndef go(c):\n  pass", "go"),
    ("a.py", "def main(c):\r\n  pass\r\ndef other():\r\n  pass\r\n", "main"),
    ("a.py", "def part():\n  pass\ndef run(c):\n  subprocess.run(part())", "run"),
    ("a.py", "\u{FEFF}def go(c):\n  pass", "go"),
    (
      "a.py", "try:\n  import yaml\nexcept ImportError:\n  pass\nlogging.disable()\ndef go(c): 1",
      "go"
    ),
    (
      "a.js", "var e = {};\n__export(e, {\n  default: () => f\n});\nmodule.exports = wrap(e);",
      "default"
    ),
  ])
  func scriptThatOnlyDefinesNamesItsFunction(_ file: String, _ source: String, _ name: String) {
    #expect(UncalledFunction.name(file: file, source: Bytes(source.utf8)) == name)
  }

  @Test(arguments: [
    ("a.js", "exports.run = () => {};\nif (require.main === module) exports.run();"),
    ("a.js", "async function main() {}\nmain();"),
    ("a.mjs", "export function go() {}\nconst done = go();"),
    ("a.mjs", "export function go() {}\nawait go();"),
    ("a.py", "def main():\n  pass\nif __name__ == '__main__':\n  main()"),
    ("a.py", "def main():\n  pass\nstatus = main()"),
    ("a.py", "def main():\n  pass\ntry:\n  main()\nexcept OSError:\n  pass"),
    ("a.py", "def work(x):\n  pass\ndone = pool.map(work, items)"),
    ("a.py", "def work(x):\n  pass\ndone = [\n  work(x) for x in items\n]"),
    ("a.py", "def work():\n  pass\nclass A:\n  def go(self):\n    work()\ndone = A().go()"),
    ("a.py", "import os; os.write(3, b'1')"), ("a.py", ""), ("a.sh", "def main():"),
  ])
  func scriptThatDoesSomethingIsLeftAlone(_ file: String, _ source: String) {
    #expect(UncalledFunction.problem(file: file, source: Bytes(source.utf8)) == nil)
  }
}
