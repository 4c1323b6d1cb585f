import Testing
import XCTest

/// The entry point of the test program. Without this file SwiftPM searches the index store for XCTest
/// cases, and `tools/build` writes no index store. All tests use Swift Testing.
@main struct TestProgram {
  static func main() async {
    if CommandLine.arguments.contains("swift-testing") { await __swiftPMEntryPoint() as Never }
    // `swift test` asks XCTest too.
    XCTMain([]) as Never
  }
}
