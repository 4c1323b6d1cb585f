import Testing

@testable import StateMachine

/// The tests of reloading compare `memoryLines`, so they cannot notice state that has no lines.
@Suite struct MemoryLinesTests {
  @Test func exactlyTheLoadedKindsOfRecordHaveLines() {
    let machine = StateMachine()
    let loaded = Keys.Kind.allCases.filter {
      Keys.key($0).lexicographicallyPrecedes(Keys.decisions.upper)
    }
    #expect(Keys.Kind.allCases.filter { machine.memoryLines(of: $0) != nil } == loaded)
  }
}
