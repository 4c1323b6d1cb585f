import Foundation

/// Selects the seeds or cases that a long test runs.
package enum Sample {
  /// The value of `CARILLON_SAMPLE`, which `tools/test` derives from the commit's hash and prints
  /// with each failure. If it is not set, tests run all of their cases.
  private static let number = ProcessInfo.processInfo.environment["CARILLON_SAMPLE"].map { text in
    guard let number = UInt64(text) else {
      // Falling back to another sample would make a failure look as if it did not repeat.
      fatalError("invalid CARILLON_SAMPLE '\(text)': use a whole number, or unset the variable")
    }
    return number
  }

  /// Returns one case from each group of `size` consecutive cases, or all cases in a full run.
  package static func oneIn<Case>(_ size: Int, of cases: some Sequence<Case>) -> [Case] {
    oneIn(size, of: Array(cases), number: number)
  }

  /// Any `size` consecutive numbers together select every case. The position moves from group to
  /// group, so a test that derives a mode from `seed % size` still sees several modes.
  package static func oneIn<Case>(_ size: Int, of cases: [Case], number: UInt64?) -> [Case] {
    guard let number, !cases.isEmpty else { return cases }
    let size = min(size, cases.count)
    let offset = Int(number % UInt64(size))
    return cases.indices.filter { ($0 + $0 / size + offset) % size == 0 }.map { cases[$0] }
  }
}
