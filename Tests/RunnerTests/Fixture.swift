import Glibc
import Testing

// A small test program for test_swift_tests.py. It is not part of the package.

extension Tag {
  @Tag static var waits: Self
}

/// Returns false on the first call in a working directory, and true afterwards.
func hasRun(_ name: String = #function) -> Bool { mkdir(name, 0o700) != 0 }

@Suite struct Plain {
  @Test func passes() {}
  @Test func passesToo() {}
  @Test(.disabled()) func isDisabled() {}
  @Test func failsOnce() { #expect(hasRun()) }
  @Test("a display name", arguments: [1]) func failsWithAnArgument(_: Int) { Issue.record() }
  @Test func crashes() { _exit(1) }
}

@Suite(.enabled(if: false, "needs root")) struct Privileged {
  @Test func needsRoot() {}
}

@Suite(.serialized, .enabled(if: false, "on request")) struct Benchmark {
  @Test(arguments: [1, 2]) func measures(_: Int) {}
}

@Suite(.tags(.waits)) struct Outer {
  @Suite struct Inner {
    @Test func inheritsTheTag() {}
  }
}

@main struct Main {
  static func main() async { await __swiftPMEntryPoint() as Never }
}
