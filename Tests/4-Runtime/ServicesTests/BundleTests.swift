import Foundation
import GRPC
import Messages
import TestKit
import Testing
import Units

@testable import Services

/// Tests bundle uploads. A bundle that workers could not unpack is rejected before it can be used.
@Suite(.serialized, .sharesClusters) struct BundleTests {
  /// Runs a command in an empty directory and returns the file `out` that it creates.
  private static func made(_ command: String) throws -> Bytes {
    let directory = try TemporaryDirectory()
    let process = try Process.run(
      URL(fileURLWithPath: "/bin/sh"), arguments: ["-c", "cd \(directory.path) && " + command])
    process.waitUntilExit()
    try #require(process.terminationStatus == 0)
    return Bytes(try Data(contentsOf: URL(fileURLWithPath: directory.path + "/out")))
  }

  /// - Parameter named: the bundle whose hash the client declares, if that differs from `bytes`.
  private static func upload(
    _ bytes: Bytes, as named: Bytes? = nil, from start: Int = 0, upTo end: Int? = nil,
    to cluster: ServiceCluster
  ) async throws -> Status? {
    let hash = ContentHash(of: named ?? bytes).description
    var requests: [UploadBundleRequest] = []
    for offset in stride(from: start, to: end ?? bytes.count, by: 256 << 10) {
      let data = Bytes(bytes[offset..<min(offset + 256 << 10, bytes.count)])
      requests.append(
        UploadBundleRequest(
          hash: hash, size: UInt64(bytes.count), offset: UInt64(offset), data: data))
    }
    let stream = try await cluster.open(
      0, Methods.ModuleService.uploadBundle, requests[0].encoded(), closes: requests.count == 1)
    for request in requests.dropFirst() { try await stream.send(request) }
    if requests.count > 1 { try await stream.halfClose() }
    return try await stream.waitForEnd()
  }

  private static func received(_ bytes: Bytes, _ cluster: ServiceCluster) async throws -> UInt64? {
    let answer = try await cluster.call(
      0, Methods.ModuleService.getBundle,
      GetBundleRequest(hash: ContentHash(of: bytes).description))
    return answer.code == .ok ? try Messages.Bundle(decoding: answer.body).received : nil
  }

  @Test func narrowedWorkerGetsNoChunkOfAForeignBundle() async throws {
    let cluster = try await ServiceCluster.start(1)
    let bytes = try BundleTests.made("head -c 300000 /dev/urandom > a; tar -cf out a")
    #expect(try await BundleTests.upload(bytes, to: cluster)?.code == .ok)
    try await cluster.enableAccess()
    try await cluster.grant("wide", .worker)
    try await cluster.grant("narrow", .worker, names: ["other"])
    let cases: [(String, UInt64, Int)] = [("wide", 0, 2), ("narrow", 0, 0), ("narrow", 1 << 18, 0)]
    for (worker, offset, chunks) in cases {
      let request = DownloadBundleRequest(hash: ContentHash(of: bytes).description, offset: offset)
      let stream = try await cluster.open(
        0, Methods.ModuleService.downloadBundle, request.encoded(), closes: true, by: worker)
      #expect(try await stream.waitForEnd()?.code == (chunks > 0 ? .ok : .permissionDenied))
      #expect(try await stream.received().messages.count == chunks)
    }
    try await cluster.stop()
  }

  @Test func refusesWhatNoWorkerCouldUnpack() async throws {
    let cluster = try await ServiceCluster.shared(1)
    // A bundle of three chunks whose last entry is invalid, and a bundle of one chunk.
    let noise = "head -c 600000 /dev/urandom > a"
    let link = "ln -s a link; tar -cf out a link"
    let large = try BundleTests.made("\(noise); \(link)")
    for bytes in [large, try BundleTests.made("echo a > a; \(link)")] {
      let status = try await BundleTests.upload(bytes, to: cluster)
      #expect(status?.code == .invalidArgument)
      #expect(status?.message.contains("'link' is a link") ?? false, "\(status?.message ?? "")")
      // No part of the rejected bundle is kept.
      #expect(try await BundleTests.received(bytes, cluster) == nil)
    }
    let whole = try BundleTests.made("\(noise); tar -czf out a")
    // An upload is interrupted after the first chunk and resumed. The check still covers the whole
    // bundle.
    #expect(try await BundleTests.upload(whole, upTo: 256 << 10, to: cluster)?.code != .ok)
    #expect(try await BundleTests.received(whole, cluster) == 256 << 10)
    #expect(try await BundleTests.upload(whole, from: 256 << 10, to: cluster)?.code == .ok)
    #expect(try await BundleTests.received(whole, cluster) == UInt64(whole.count))
    try await cluster.stop()
  }

  /// An upload is interrupted. Before it is resumed, another client sends different bytes under its
  /// hash.
  @Test func wrongDataDeletesNoChunksOfACorrectUpload() async throws {
    let cluster = try await ServiceCluster.shared(1)
    let whole = try BundleTests.made("head -c 600000 /dev/urandom > a; tar -czf out a")
    let first = 256 << 10
    #expect(try await BundleTests.upload(whole, upTo: first, to: cluster)?.code != .ok)
    #expect(try await BundleTests.received(whole, cluster) == UInt64(first))
    let wrong = Bytes(repeating: 7, count: first + 1_000)
    let refused = try await BundleTests.upload(wrong, as: whole, to: cluster)
    #expect(refused?.code == .dataLoss)
    #expect(
      refused?.message.contains("upload it again") ?? false, "\(refused?.message ?? "")")
    #expect(try await BundleTests.received(whole, cluster) == UInt64(first))
    #expect(try await BundleTests.upload(whole, from: first, to: cluster)?.code == .ok)
    #expect(try await BundleTests.received(whole, cluster) == UInt64(whole.count))
    // The chunks that a faulty client stored are deleted, or they would corrupt the next upload.
    let next = try BundleTests.made("head -c 600000 /dev/urandom > a; tar -czf out a")
    #expect(try await BundleTests.upload(wrong, as: next, to: cluster)?.code == .dataLoss)
    #expect(try await BundleTests.received(next, cluster) == nil)
    // Chunks that it appended after those of a correct client must be deleted too.
    let short = try BundleTests.made("head -c 300000 /dev/urandom > a; tar -czf out a")
    #expect(try await BundleTests.upload(short, upTo: first, to: cluster)?.code != .ok)
    let long = Bytes(repeating: 7, count: 3 * first + 1_000)
    #expect(try await BundleTests.upload(long, as: short, to: cluster)?.code == .dataLoss)
    #expect(try await BundleTests.upload(short, to: cluster)?.code == .ok)
    #expect(try await BundleTests.received(short, cluster) == UInt64(short.count))
    try await cluster.stop()
  }
}
