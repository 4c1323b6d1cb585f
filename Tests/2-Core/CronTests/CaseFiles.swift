import Cron
import Foundation
import TestKit
import Testing
import Units

/// Files beside the tests with one input and its answer in each line.
enum CaseFiles {
  static let directory = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
  /// Whether to rewrite the case files with the actual answers, so that changes can be reviewed as
  /// a diff.
  static let rewrites = ProcessInfo.processInfo.environment["CARILLON_REWRITE"] != nil

  /// Compares each line of a case file with the answer to its input, which is the text before ` >
  /// `, or rewrites the file.
  static func run(_ name: String, _ answer: (String) throws -> String) throws {
    let file = directory.appendingPathComponent("Cases/\(name)")
    let text = try String(contentsOf: file, encoding: .utf8)
    var rewritten = ""
    for line in text.split(separator: "\n", omittingEmptySubsequences: false).dropLast() {
      if line.hasPrefix("#") {
        rewritten += line + "\n"
        continue
      }
      let input = line.components(separatedBy: " > ")[0]
      let actual = input + " > " + (try answer(input))
      if !rewrites { #expect(actual == line) }
      rewritten += actual + "\n"
    }
    if rewrites { try rewritten.write(to: file, atomically: true, encoding: .utf8) }
  }
}

extension TestZones {
  static func zone(_ name: String) throws -> Zone {
    name == "UTC" ? .utc : try Zone(tzif: try tzif(name))
  }
}
