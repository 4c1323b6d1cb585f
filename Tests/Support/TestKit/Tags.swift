package import Testing

/// The tags that `tools/test` reads. A suite's tags apply to all of its tests.
extension Tag {
  /// The test has a deadline or blocks its thread, so it does not share a process with the tests
  /// that only compute. Among those, a single `await` can take minutes.
  @Tag package static var waits: Self

  // The remaining tags assign the suites of ProcessTests to steps. The default step is `processes`.

  /// The suite needs a certain rate or latency from its nodes, and runs in the step `load`.
  @Tag package static var underLoad: Self

  /// The suite puts no load on its nodes, and runs in the step `commands`.
  @Tag package static var withoutLoad: Self

  /// The suite runs in the step `failpoints`.
  @Tag package static var failpoints: Self

  /// The suite needs the file systems that `tools/powercut` mounts.
  @Tag package static var powerCuts: Self

  /// The suite is too slow for CI, so its step runs it only with `--full`.
  @Tag package static var fullOnly: Self
}
