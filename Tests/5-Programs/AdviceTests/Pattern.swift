import Foundation

/// A regular expression. Foundation's are fast enough for the whole repository, and can look behind.
struct Pattern {
  private let expression: NSRegularExpression

  init(_ pattern: String) {
    // The patterns are constants, so an invalid one fails every test.
    // swift-format-ignore: NeverUseForceTry
    expression = try! NSRegularExpression(pattern: pattern)
  }

  /// Returns each match with its groups. A group that took no part is empty.
  func matches(in text: String) -> [(offset: Int, groups: [String])] {
    let units = NSString(string: text)
    return expression.matches(in: text, range: NSRange(0..<units.length)).map { match in
      let ranges = (0..<match.numberOfRanges).map { match.range(at: $0) }
      return (
        match.range.location,
        ranges.map { $0.location == NSNotFound ? "" : units.substring(with: $0) }
      )
    }
  }

  func occurs(in text: String) -> Bool {
    expression.firstMatch(in: text, range: NSRange(0..<text.utf16.count)) != nil
  }

  /// - Parameter template: The replacement, in which `$1` is the first group.
  func replacing(in text: String, with template: String) -> String {
    expression.stringByReplacingMatches(
      in: text, range: NSRange(0..<text.utf16.count), withTemplate: template)
  }
}
