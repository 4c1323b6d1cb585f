import Client
import GRPC
import Messages
import NIOCore
import Telemetry
import Units

/// Manages the worker's single stream to the cluster, and its bundle downloads. Only used on the
/// event loop.
final class ServerLink {
  private static let work = "/carillon.v1.WorkerService/Work"
  private static let download = "/carillon.v1.ModuleService/DownloadBundle"
  private static let getBundle = "/carillon.v1.ModuleService/GetBundle"
  /// The maximum size of a bundle in bytes (see `docs/reference/limits.md`).
  private static let maxBundle = 64 << 20

  private let channel: ClusterChannel
  private let metadata: Metadata
  private var call: ClientCall?
  /// The index of the address of the latest stream.
  private var index = 0
  /// Increases with each stream, so that callbacks from earlier streams are ignored.
  private var generation = 0
  /// The details of the status that ended the last stream.
  private(set) var lastFailure: Failure?
  /// Increases with each part of a bundle, which tells a slow download from a hung one.
  private(set) var downloadedParts = 0
  var onMessage: ((WorkResponse) -> Void)?
  var onEnd: ((_ reason: String, _ isExpired: Bool, _ refusal: WorkerInput.Refusal?) -> Void)?
  var onInput: ((WorkerInput) -> Void)?

  init(_ channel: ClusterChannel, hasSpans: Bool) {
    self.channel = channel
    metadata = hasSpans ? [SpanContext.attemptSpansKey: "1"] : [:]
  }

  // MARK: The stream

  func open() {
    close()
    let number = generation
    index = channel.preferred
    let handlers = ClientStreamHandlers(
      onMessage: { [weak self] bytes in
        guard let self, generation == number else { return }
        do throws(Failure) {
          onMessage?(try WorkResponse(decoding: bytes))
        } catch {
          // Treat a server whose messages cannot be decoded as unreachable.
          abandon()
          onEnd?("cannot decode a message from the server: \(error.message)", false, nil)
        }
      },
      onEnd: { [weak self] reply in
        guard let self, generation == number else { return }
        ended(reply)
      })
    call = channel.connection(index).stream(
      ServerLink.work, metadata: metadata, deadline: .distantFuture, handlers: handlers)
  }

  private func ended(_ reply: Reply) {
    call = nil
    let leader = reply.trailers["carillon-leader"].flatMap { Address($0) }
    if let leader, leader != channel.addresses[index] { channel.prefer(leader) }
    if !reply.status.isOK { channel.avoid(index) }
    let failure = (try? Google.Status(decoding: reply.status.details)).map { Failure($0) }
    lastFailure = failure
    // ABORTED means that a slow node has delivered an abandoned stream late. The session is still valid.
    let isExpired = failure?.reason == .sessionExpired && reply.status.code != .aborted
    onEnd?(
      reply.status.description, isExpired,
      ServerLink.refusal(reply.status, failure))
  }

  /// Returns the rejection if the server ended the stream because of a message from this worker, or
  /// nil if the stream ended for another reason.
  private static func refusal(_ status: Status, _ failure: Failure?) -> WorkerInput.Refusal? {
    // A rate limit does not mean that a report was invalid, so the reports are sent again.
    if failure?.reason == .rateLimited { return nil }
    return switch status.code {
    // RESOURCE_EXHAUSTED means that the message is larger than the server accepts.
    case .invalidArgument, .outOfRange, .unimplemented, .resourceExhausted:
      WorkerInput.Refusal(
        code: UInt32(status.code.rawValue), reason: failure?.reason.rawValue ?? "REFUSED",
        message: status.message, field: failure?.violations.first?.field ?? "")
    default: nil
    }
  }

  func send(_ message: WorkRequest) { call?.send(message.encoded()) }

  func measure() {
    guard let (acknowledged, received, isSending) = call?.measureTraffic() else { return }
    onInput?(.measured(acknowledged: acknowledged, received: received, isSending: isSending))
  }

  /// Ignores a failure, because the next heartbeat is repeated too, and the stream has a deadline.
  func keepAlive(_ request: KeepAliveRequest, beat: UInt64, timeout: TimeSpan) {
    var options = CallOptions()
    (options.timeout, options.isRead) = (timeout, true)
    options.retry.hedge = TimeSpan(microseconds: timeout.microseconds / 6)
    channel.bypassTransfers()
    channel.unary(Methods.WorkerService.keepAlive.path, request.encoded(), options) {
      [weak self, number = generation] result in
      guard let self, generation == number,
        let response = try? KeepAliveResponse(decoding: result.get().message)
      else { return }
      for cancel in response.cancels { onInput?(cancel.input) }
      onInput?(.keptAlive(beat: beat))
    }
  }

  /// Closes the stream after the messages already sent.
  func finish() { call?.halfClose() }

  /// Abandons the stream, and uses another address next time.
  func abandon() {
    close()
    channel.suspect(index)
  }

  func close() {
    generation += 1
    let old = call
    call = nil
    old?.cancel()
  }

  func shutDown() {
    onEnd = nil
    close()
    channel.stopFollowingMembers()
  }

  // MARK: Bundles

  /// Downloads a bundle. Calls `completion` once, on the event loop.
  func download(_ hash: String, completion: @escaping (Result<Bytes, Failure>) -> Void) {
    let download = BundleDownload()
    let handlers = ClientStreamHandlers(
      onMessage: { [weak self] bytes in
        self?.downloadedParts += 1
        download.add(bytes, limit: ServerLink.maxBundle)
      },
      onEnd: { reply in
        download.timer?.cancel()
        if let problem = download.problem { return completion(.failure(problem)) }
        guard reply.status.isOK else {
          return completion(
            .failure(Failure(.unavailable, .bundleUnknown, reply.status.description)))
        }
        completion(.success(download.bytes))
      })
    let call = channel.connection(channel.preferred).stream(
      ServerLink.download, metadata: Metadata(), deadline: .distantFuture, handlers: handlers)
    download.call = call
    download.cancelWhenStalled(on: channel.turn.eventLoop)
    call.send(DownloadBundleRequest(hash: hash).encoded())
    call.halfClose()
  }

  /// Asks whether the cluster still has a bundle. `completion` receives nil if there is no
  /// response.
  func hasBundle(_ hash: String, completion: @escaping (Bool?) -> Void) {
    _ = channel.connection(channel.preferred).unary(
      ServerLink.getBundle, GetBundleRequest(hash: hash).encoded(),
      deadline: channel.turn.now + .seconds(30)
    ) { reply in
      completion(reply.status.isOK ? true : reply.status.code == .notFound ? false : nil)
    }
  }

  private final class BundleDownload {
    var bytes: Bytes = []
    var problem: Failure?
    var call: ClientCall?
    var timer: Scheduled<Void>?

    /// A download has no deadline, because a slow link may need any time for it.
    func cancelWhenStalled(on eventLoop: any EventLoop) {
      timer = eventLoop.assumeIsolated().scheduleTask(in: .minutes(2)) {
        [self, size = bytes.count] in
        guard bytes.count == size else { return cancelWhenStalled(on: eventLoop) }
        problem = Failure(.unavailable, .bundleUnknown, "no data arrived for two minutes")
        call?.cancel()
      }
    }

    func add(_ message: Bytes, limit: Int) {
      guard problem == nil else { return }
      do throws(Failure) {
        let part = try DownloadBundleResponse(decoding: message)
        guard part.offset == UInt64(bytes.count), bytes.count + part.data.count <= limit else {
          throw Failure(
            .dataLoss, .bundleCorrupt,
            """
            received a chunk at offset \(part.offset), but expected offset \(bytes.count) and \
            at most \(limit) bytes in total
            """)
        }
        bytes += part.data
      } catch {
        problem = error
        call?.cancel()
      }
    }
  }
}
