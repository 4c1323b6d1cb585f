internal import GRPC
internal import Messages
internal import NIOCore
internal import NIOPosix
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// Reads the contents of stored bundles off the event loop. It reads one at a time, so that only
/// one bundle is in memory however many deploys are running.
final class BundleInspector {
  /// Receives nil if the bundle does not exist or is unreadable.
  typealias Completion = (Result<BundleContents?, Failure>) -> Void

  private let node: Node
  private var waiting: [(hash: ContentHash, call: NodeCall, completion: Completion)] = []
  private var bytes: Bytes = []
  /// The last bundle inspected, cached because a deploy usually follows its dry run.
  private var last: (hash: ContentHash, contents: BundleContents)?

  init(node: Node) { self.node = node }

  /// Calls `completion` once, on the event loop.
  func inspect(_ hash: ContentHash, for call: NodeCall, completion: @escaping Completion) {
    guard waiting.count < BundleCheck.waitingLimit else {
      return completion(.failure(ServiceContext.busy))
    }
    waiting.append((hash, call, completion))
    if waiting.count == 1 { readChunk() }
  }

  private func readChunk() {
    guard let (hash, call, _) = waiting.first else { return }
    if let last, last.hash == hash { return finish(.success(last.contents)) }
    var body = hash.bytes
    body.append(bigEndian: UInt32(bytes.count / BundleChunkCommand.chunkBytes))
    // A new leader may not have applied the upload yet, so the first read is linearizable.
    let freshness: Freshness = bytes.isEmpty ? .linearizable : .stale
    node.query(Query(.bundleChunk, body), freshness, for: call) { [self] answer in
      do throws(Failure) {
        let part = try DownloadBundleResponse(decoding: answer.result.get())
        bytes += part.data
        if bytes.count < part.size, !part.data.isEmpty { readChunk() } else { unpack(hash) }
      } catch {
        finish(error.reason == .bundleUnknown ? .success(nil) : .failure(error))
      }
    }
  }

  private func unpack(_ hash: ContentHash) {
    let bundle = bytes
    NIOThreadPool.singleton.runIfActive(eventLoop: node.turn.eventLoop) {
      try BundleContents(bundle)
    }.assumeIsolated().whenComplete { [self] result in
      // The first release stored bundles without validating them.
      let contents = try? result.get()
      if let contents { last = (hash, contents) }
      finish(.success(contents))
    }
  }

  private func finish(_ result: Result<BundleContents?, Failure>) {
    bytes = []
    let done = waiting.removeFirst()
    readChunk()
    done.completion(result)
  }
}
