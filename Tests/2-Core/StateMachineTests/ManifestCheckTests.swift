import Testing
import Units

@testable import Definitions
@testable import StateMachine

/// The limits on the search for a manifest's errors.
@Suite struct ManifestCheckTests {
  private static let unknownKeys = (0..<100).map { #","key\#($0)":1"# }.joined()

  private func job(_ index: Int, bytes: Int, _ keys: String = "") -> String {
    #"{"name":"j\#(index)","handler":"a","config":"\#(String(repeating: "x", count: bytes))"\#(keys)}"#
  }

  private func manifest(_ jobs: [String], _ keys: String = "") -> Bytes {
    let list = jobs.joined(separator: ",")
    return Bytes(#"{"name":"m","capabilities":{"jobs":{"handlers":[\#(list)]}}\#(keys)}"#.utf8)
  }

  @Test(arguments: [100, 101])
  func anErrorInOneJobDoesNotParseTheOthersAgain(_ errors: Int) {
    let text = manifest(
      (0..<200).map { job($0, bytes: 1_200, $0 < 200 - errors ? "" : #","priority":12"#) })
    let check = ManifestCheck(text)
    #expect(check.refusals.count == 100)
    #expect(check.isComplete == (errors == 100))
    #expect(check.work < 5 * text.count)
  }

  @Test func aJobOfOrdinarySizeGetsAllItsErrors() {
    let check = ManifestCheck(manifest([job(0, bytes: 1_500, Self.unknownKeys)]))
    #expect(check.refusals.count == 100 && check.isComplete)
  }

  @Test func manyShortJobsAreParsedOnlyAFewTimes() {
    // Each duplicate name is found by a parse of the whole manifest.
    let check = ManifestCheck(manifest(Array(repeating: job(0, bytes: 0), count: 200)))
    #expect((2...10).contains(check.refusals.count) && !check.isComplete)
  }

  @Test func errorsThatEachNeedALargeParseEndTheSearchEarly() {
    for text in [
      manifest([job(0, bytes: 250_000)], Self.unknownKeys),
      manifest([job(0, bytes: 250_000, Self.unknownKeys)]),
      manifest(Array(repeating: job(0, bytes: 5_000), count: 50)),
    ] {
      let check = ManifestCheck(text)
      #expect(check.refusals.count > 1 && !check.isComplete)
      #expect(check.work < 9 * text.count)
    }
  }
}
