import Foundation

/// Shortens long tests. Only their seeds differ between runs, never their cases or their number.
package enum Sample {
  /// The value of `CARILLON_SAMPLE`, which `tools/test` derives from the commit's hash and prints
  /// with each failure. If it is not set, tests run all of their seeds and cases.
  private static let number = ProcessInfo.processInfo.environment["CARILLON_SAMPLE"].map { text in
    guard let number = UInt64(text) else {
      // Falling back to another sample would make a failure look as if it did not repeat.
      fatalError("invalid CARILLON_SAMPLE '\(text)': use a whole number, or unset the variable")
    }
    return number
  }

  /// Returns one seed from each group of `size` consecutive seeds, or all seeds in a full run.
  package static func oneIn<Value: BinaryInteger>(_ size: Int, of seeds: some Sequence<Value>)
    -> [Value]
  {
    oneIn(size, of: Array(seeds), number: number)
  }

  /// Returns the same one in `size` cases in every short run, or all cases in a full run.
  package static func fixed<Case>(oneIn size: Int, of cases: some Sequence<Case>) -> [Case] {
    oneIn(size, of: Array(cases), number: number == nil ? nil : 0)
  }

  /// Any `size` consecutive numbers together select every value. The position moves from group to
  /// group, so a test that derives a mode from `seed % size` still sees several modes.
  package static func oneIn<Value>(_ size: Int, of values: [Value], number: UInt64?) -> [Value] {
    guard let number else { return values }
    return stride(from: 0, to: values.count, by: size).map { start -> Value in
      let length = min(size, values.count - start)
      let shift = (start / size + Int(number % UInt64(length))) % length
      return values[start + (length - shift) % length]
    }
  }
}
