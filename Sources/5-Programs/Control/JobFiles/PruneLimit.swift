internal import ArgumentParser

/// The value of `--max-prune`: how many of an owner's jobs one apply may delete.
struct PruneLimit: ExpressibleByArgument {
  private let number: Int
  private let isPercent: Bool

  init?(argument: String) {
    isPercent = argument.hasSuffix("%")
    guard let number = Int(argument.dropLast(isPercent ? 1 : 0)), number >= 0,
      !isPercent || number <= 100
    else { return nil }
    self.number = number
  }

  /// - Parameter kept: The number of the owner's existing jobs that remain. New jobs do not count,
  ///   or the files of another team could replace all of the owner's jobs.
  func check(deleting names: [String], kept: Int, owner: String) throws(Problem) {
    let total = names.count + kept
    guard names.count > (isPercent ? total * number / 100 : number) else { return }
    throw Problem(
      """
      --prune would delete \(names.count) of \(NumberText.count(UInt64(total), "job")) of owner \
      '\(owner)', which exceeds --max-prune \(number)\(isPercent ? "%" : "")
      """, excerpt: [JobFolder.list(names)],
      hint: "nothing was changed; check that no files are missing, or raise --max-prune",
      status: .data)
  }
}
