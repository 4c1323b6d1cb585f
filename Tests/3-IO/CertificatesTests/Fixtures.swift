import Foundation
import TestKit
import Units

@testable import Certificates

/// A directory in which `cert init` and `cert renew` work, at a time that does not pass.
struct TestDirectory: Sendable {
  static let now = time("2026-03-01T12:00:00Z")

  let folder: TemporaryDirectory
  var path: String { folder.path + "/pki" }
  var certificates: CertificateDirectory { CertificateDirectory(path: path) }

  /// - Parameter nodes: each with the host 10.0.0.1.
  init(nodes: [String] = [], clients: [String] = []) throws {
    folder = try TemporaryDirectory()
    if !nodes.isEmpty || !clients.isEmpty { try create(nodes: nodes, clients: clients) }
  }

  @discardableResult
  func create(
    _ name: String = "pki", nodes: [String], clients: [String] = [], hosts: [String] = ["10.0.0.1"],
    days: Int? = nil, at now: Instant = TestDirectory.now
  ) throws -> [String] {
    try CertificateDirectory(path: folder.path + "/" + name).create(
      nodes: nodes.map { .init(name: $0, hosts: hosts) }, clients: clients, days: days, at: now
    ).map { shortened($0.path) }
  }

  /// Reads the files of a node.
  func set(_ name: String, at now: Instant = TestDirectory.now) throws -> CertificateSet {
    try CertificateSet(
      reading: CertificateFiles(directory: path + "/" + name), at: now, node: name)
  }

  /// Text without the part of its paths that differs in each run.
  func shortened(_ text: String) -> String { text.replacing(folder.path + "/", with: "") }

  func text(_ file: String) throws -> String {
    try String(contentsOfFile: folder.path + "/" + file, encoding: .utf8)
  }

  func write(_ text: String, to file: String) throws {
    // A new file each time, as its time alone may be too coarse to show a change.
    try Data(text.utf8).write(to: URL(filePath: folder.path + "/" + file), options: .atomic)
  }

  func remove(_ file: String) { Directory.remove(folder.path + "/" + file) }
}

extension Instant {
  static func + (left: Instant, days: Int) -> Instant { left + .hours(24 * Int64(days)) }
}
