import Client
import Foundation
import GRPC
import Messages
import NIOPosix
import Node
import NodeTestKit
import Recovery
import Replica
import Testing
import Units

/// Nodes that a test backs up, and the files of the backups.
extension NodeHost {
  /// Runs `body` and cleans up in any case.
  static func run(_ body: (NodeHost) async throws -> Void) async throws {
    let host = try NodeHost(adjust: { $0.replica.overlayAge = .milliseconds(20) })
    do {
      try await body(host)
    } catch {
      try? await host.shutDown()
      throw error
    }
    try await host.shutDown()
  }

  /// Starts a node in the directory `data`, by default `name`. Port 0 takes a free one.
  func start(
    _ name: String, in data: String? = nil, port: Int = 0, founds: Bool = false,
    join: [Address] = []
  ) async throws -> RunningNode {
    var options = options(name, founds: founds, join: join)
    options.listen.port = port
    options.dataDirectory = path(data ?? name)
    return try await start(options)
  }

  func client(_ nodes: RunningNode...) async throws -> Client {
    try await Client.connect(to: nodes.map(\.address), on: group.next())
  }

  /// Saves a backup as `clusterctl backup save` does.
  @discardableResult
  func save(
    _ file: String, from client: Client, rate: UInt64 = 0
  ) async throws -> BackupReport {
    let download = try BackupDownload(path: path(file), replaces: true)
    try await fetch(SaveSnapshotRequest(rate: rate), client, into: download)
    return try download.finish { _, _ in }
  }

  /// Appends the stream to `download` until it ends or `shouldContinue` returns false. Returns the
  /// token.
  @discardableResult
  func fetch(
    _ request: SaveSnapshotRequest, _ client: Client, into download: BackupDownload,
    while shouldContinue: (UInt64) -> Bool = { _ in true }
  ) async throws -> String {
    var token = request.token
    var options = CallOptions()
    options.timeout = .seconds(30)
    let stream = client.stream(
      Methods.MaintenanceService.saveSnapshot.path, request.encoded(), options)
    for try await message in stream {
      switch try SaveSnapshotResponse(decoding: message).item {
      case .header(let header)?:
        token = header.token
        if download.count > 0 { try download.restart() }
        try download.append(header.archive)
      case .chunk(let chunk)?:
        #expect(chunk.offset == download.count)
        try download.append(chunk.data)
      case nil: Issue.record("an empty response")
      }
      guard shouldContinue(download.count) else {
        stream.cancel()
        break
      }
    }
    return token
  }

  // MARK: Files

  func bytes(_ name: String) throws -> Bytes {
    Bytes(try Data(contentsOf: URL(filePath: path(name))))
  }

  /// Creates the file's directory if it is missing.
  func write(_ name: String, _ bytes: Bytes) throws {
    let file = URL(filePath: path(name))
    try FileManager.default.createDirectory(
      at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
    try Data(bytes).write(to: file)
  }
}

extension Instant {
  /// The time of the system's clock.
  static var now: Instant {
    Instant(microseconds: Int64(Date().timeIntervalSince1970 * 1_000_000))
  }
}

extension Array where Element == UInt8 {
  func flipped(at index: Int) -> Bytes {
    var copy = self
    copy[index] ^= 1
    return copy
  }
}
