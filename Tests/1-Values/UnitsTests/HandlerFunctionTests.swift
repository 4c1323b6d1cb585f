import Testing
import Units

@Suite struct HandlerFunctionTests {
  @Test(arguments: [
    ("jobs/a.py#run", "jobs/a.py run python"), ("a#1/b.cjs#$x", "a#1/b.cjs $x javascript"),
    ("a.ts#default", "a.ts default typescript"), ("a.ts", nil), ("a.ts#", nil), ("a.sh#run", nil),
    ("report#1.py", nil), ("a.py#1.sh", nil), ("a.py#b/c", nil), ("Class#method", nil),
  ])
  func named(_ handler: String, _ expected: String?) {
    #expect(
      HandlerFunction(named: handler).map { "\($0.file) \($0.name) \($0.runtime)" } == expected)
  }

  @Test func onlyThreeEndingsHaveADefault() {
    let files = ["a.ts", "a.mts", "a.mjs", "a.js", "a.cjs", "a.cts", "a.py", "ts", "a.ts#run"]
    #expect(files.filter { HandlerFunction(defaultOf: $0) != nil } == ["a.ts", "a.mts", "a.mjs"])
  }
}
