import Foundation
import TestKit
import Testing

@testable import Definitions
@testable import StateMachine

/// Generates the table of key types, which lets `YAML` read manifests without importing `StateMachine`,
/// and checks that the committed table is current.
@Suite struct ManifestKeyTypesTests {
  private static let command = "CARILLON_WRITE_PAGES=1 tools/test YAMLTests"

  @Test func tableIsCurrent() throws {
    let file = URL(filePath: Repository.path("Sources/3-IO/YAML/ManifestSource+KeyTypes.swift"))
    if ProcessInfo.processInfo.environment["CARILLON_WRITE_PAGES"] != nil {
      try Self.source.write(to: file, atomically: true, encoding: .utf8)
    }
    let isCurrent = try String(contentsOf: file, encoding: .utf8) == Self.source
    #expect(isCurrent, "the table is stale; run: \(Self.command)")
  }

  private static var source: String {
    let rows = ManifestPart.allCases.flatMap { part in
      part.allKeys.map { "    \"\(part).\($0.name)\": \(keyType(of: $0.value))," }
    }
    return """
      // Generated from `ManifestPart`; do not edit. To update this file, run:
      // \(command)

      extension ManifestSource {
        /// The types of a manifest's keys.
        static let keyTypes: [String: KeyType] = [
      \(Set(rows).sorted().joined(separator: "\n"))
        ]
      }

      """
  }

  private static func keyType(of value: ManifestKey.Value) -> String {
    switch value {
    case .text, .texts, .choice, .choices, .time, .interval, .labels, .pointers: ".text"
    case .number, .numberOrPercent, .numbers, .size: ".number"
    case .duration: ".duration"
    case .flag: ".flag"
    case .json: ".json"
    case .object(let inner), .list(let inner): ".object(\"\(inner)\")"
    }
  }
}
