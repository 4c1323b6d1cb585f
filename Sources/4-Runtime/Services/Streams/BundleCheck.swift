internal import Archives
internal import Definitions
internal import GRPC
internal import Messages
internal import NIOCore
internal import NIOPosix
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// Checks an uploaded bundle before its last chunk completes it. A bundle that workers could not
/// unpack is rejected here with the reason, instead of failing in every attempt.
///
/// Bundles are checked one at a time on another thread, and all chunks except the last are read
/// back from the state. So only one bundle is in memory however many are being uploaded, and the
/// event loop never unpacks one. The result is not replicated, because nodes may have different
/// libraries.
final class BundleCheck {
  /// The maximum number of waiting uploads. Further clients are asked to retry.
  static let waitingLimit = 64

  struct Upload {
    var call: NodeCall
    var hash: ContentHash
    /// The number of chunks in the state, which does not include the last chunk yet.
    var chunks: UInt32
    var last: Bytes
    /// The chunk that this client sent before the last one, or empty if there is none.
    var newest: Bytes
    /// The hash of the chunks that this client has sent, excluding the last one. Nil if the client
    /// is resuming an upload.
    var sent: SHA256?
    /// Whether the result is still needed.
    var isWanted: () -> Bool
    /// Called once, on the event loop.
    var completion: (Decision) -> Void
  }

  enum Decision: Sendable {
    /// The last chunk can be submitted, and apply makes the final decision.
    case usable
    /// The upload fails but the stored chunks are kept, because they may belong to another client's
    /// valid upload.
    case refused(Failure)
    /// The upload fails and the stored chunks should be deleted, because no client can use them.
    case useless(Failure)
  }

  private let node: Node
  private var waiting: [Upload] = []
  private var isBusy = false
  /// The bytes of the upload that is being read back.
  private var bytes: Bytes = []

  init(node: Node) { self.node = node }

  func check(_ upload: Upload) {
    guard waiting.count < BundleCheck.waitingLimit else {
      return upload.completion(
        .refused(
          Failure(
            .resourceExhausted, .notReady,
            "\(waiting.count) other bundles are waiting to be checked: try again later",
            retryAfter: .seconds(1))))
    }
    waiting.append(upload)
    next()
  }

  private func next() {
    guard !isBusy, !waiting.isEmpty else { return }
    let upload = waiting.removeFirst()
    guard upload.isWanted() else { return next() }
    isBusy = true
    bytes.reserveCapacity(Int(upload.chunks) * BundleChunkCommand.chunkBytes + upload.last.count)
    collect(upload)
  }

  private func finish(_ upload: Upload, _ decision: Decision) {
    isBusy = false
    bytes = []
    upload.completion(decision)
    next()
  }

  private func collect(_ upload: Upload) {
    let chunk = UInt32(bytes.count / BundleChunkCommand.chunkBytes)
    guard upload.isWanted() else { return finish(upload, .usable) }
    guard chunk < upload.chunks else { return read(upload) }
    var body = upload.hash.bytes
    body.append(bigEndian: chunk)
    // This flag reads the chunk even though the bundle is incomplete.
    body.append(1)
    node.query(Query(.bundleChunk, body), .stale, for: upload.call) { [self] answer in
      switch answer.result {
      case .failure(let failure):
        finish(upload, failure.reason == .bundleCorrupt ? .useless(failure) : .refused(failure))
      case .success(let found):
        guard let part = try? DownloadBundleResponse(decoding: found),
          part.data.count == BundleChunkCommand.chunkBytes
        else {
          return finish(
            upload,
            .useless(
              Failure(
                .dataLoss, .bundleCorrupt,
                "a stored chunk of the bundle is unreadable: upload the bundle again")))
        }
        bytes += part.data
        collect(upload)
      }
    }
  }

  private func read(_ upload: Upload) {
    self.bytes += upload.last
    let (bytes, hash, sent, last) = (bytes, upload.hash, upload.sent, upload.last)
    let newest = upload.newest
    self.bytes = []
    NIOThreadPool.singleton.runIfActive(eventLoop: node.turn.eventLoop) { () -> Decision in
      var sent = sent
      sent?.update(last[...])
      // Chunks are stored in order, so if the newest one came from another client, this client has
      // stored none.
      let isOwn = bytes.dropLast(last.count).suffix(newest.count) == newest[...]
      return BundleCheck.decide(bytes, named: hash, sent: sent?.finish(), isOwn: isOwn)
    }.assumeIsolated().whenComplete { [self] result in
      finish(upload, (try? result.get()) ?? .usable)
    }
  }

  /// - Parameters:
  ///   - bytes: the chunks in the state, followed by the client's last chunk.
  ///   - sent: the hash of everything that the client has sent, or nil if it is resuming an upload.
  ///   - isOwn: whether the newest chunk in the state came from this client.
  static func decide(
    _ bytes: Bytes, named hash: ContentHash, sent: ContentHash?, isOwn: Bool
  ) -> Decision {
    if let sent, sent != hash {
      let failure = Refusal.bundleCorrupt(found: sent, named: hash).clientFailure
      return isOwn ? .useless(failure) : .refused(failure)
    }
    do throws(BundleReader.Failure) {
      try BundleReader.check(bytes)
      return .usable
    } catch {
      // Apply rejects bytes that do not match the hash, with a message that says so.
      guard ContentHash(of: bytes) == hash else { return .usable }
      return .useless(
        Failure.field(
          "data", .bundleCorrupt, "cannot unpack the bundle: \(error.description)"))
    }
  }
}
