import Testing

@testable import YAML

@Suite struct ReadingTests {
  @Test func anErrorNamesItsPosition() {
    #expect("\(YAMLError("x", at: YAMLPosition(line: 2, column: 3)))" == "line 2, column 3: x")
  }
}
