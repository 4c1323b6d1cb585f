import GRPC
import Journal
import Messages
import NIOCore
import NIOPosix
import Replica
import Storage
import Units

/// Streams a checkpoint to another node, file by file, over the connection that carries no
/// heartbeats. The receiver says where to begin, so that an interrupted transfer resumes. One chunk
/// at a time is read ahead, on a thread that may block.
final class SnapshotSender {
  let peer: NodeID
  private let reader: SnapshotReader
  private let header: SnapshotHeader
  private let pool: NIOThreadPool
  private let loop: any EventLoop
  private var call: ClientCall?
  private var file = 0
  private var offset: UInt64 = 0
  private var sent: UInt64 = 0
  /// The bytes that the receiver still lacks.
  private var left: UInt64
  private(set) var countdown = Countdown()
  private var isReading = false
  private var hasBegun = false
  private var completion: ((String?) -> Void)?
  /// Nil for no limit.
  private var bucket: TokenBucket?
  private var isPaused = false
  /// Checks a failpoint before each chunk; false ends the stream.
  private let passes: () -> Bool

  static let chunk = 256 << 10

  /// - Parameter rate: bytes per second, or zero for no limit.
  /// - Parameter completion: receives the reason why the transfer failed, or nil if it succeeded.
  init(
    _ reader: SnapshotReader, _ header: SnapshotHeader, rate: ByteCount, pool: NIOThreadPool,
    loop: any EventLoop, passes: @escaping () -> Bool,
    completion: @escaping (_ refusal: String?) -> Void
  ) {
    peer = header.to
    left = header.manifest.totalSize
    self.reader = reader
    self.header = header
    self.pool = pool
    self.loop = loop
    self.completion = completion
    self.passes = passes
    bucket = rate > .zero ? TokenBucket(rate: rate, now: Clock.monotonic) : nil
  }

  func start(over connection: ClientConnection, metadata: Metadata) {
    let call = connection.stream(
      Methods.PeerService.sendSnapshot.path, metadata: metadata, waitForReady: true,
      handlers: ClientStreamHandlers(
        onMessage: { [weak self] bytes in self?.receive(bytes) },
        onWritable: { [weak self] in self?.sendNext() },
        onEnd: { [weak self] in self?.end("\($0.status)") }))
    self.call = call
    call.send(SnapshotChunk.header(header).encoded())
  }

  /// The percentage that has been sent. It is at least 1, because 0 means that there is no transfer.
  var percent: Int {
    let all = header.manifest.totalSize
    return max(1, Int((all - left) * 100 / max(1, all)))
  }

  func cancel(_ reason: String = "the transfer was cancelled") {
    end(reason)
    call?.cancel()
  }

  private func receive(_ bytes: Bytes) {
    guard let progress = SnapshotProgress(bytes), progress.error.isEmpty else {
      let reason = SnapshotProgress(bytes)?.error.prefix(500)
      end(reason.map(String.init) ?? "the receiver's response is malformed")
      return cancel()
    }
    if progress.isComplete {
      call?.halfClose()
      return end(nil)
    }
    guard !hasBegun else { return }
    hasBegun = true
    file = progress.file
    offset = progress.offset
    left = header.manifest.files.dropFirst(file).reduce(0) { $0 + $1.size }
    left -= min(left, offset)
    sendNext()
  }

  private func sendNext() {
    guard hasBegun, !isReading, completion != nil, let call, call.isWritable else { return }
    let files = header.manifest.files
    while file < files.count, offset >= files[file].size {
      // An empty file is sent as one empty chunk.
      if files[file].size == 0 {
        call.send(SnapshotChunk.data(file: file, offset: 0, []).encoded())
      }
      file += 1
      offset = 0
    }
    guard file < files.count else {
      hasBegun = false
      call.send(SnapshotChunk.end(bytes: sent).encoded())
      return
    }
    if let wait = bucket?.waitTime(now: Clock.monotonic) { return pause(for: wait) }
    isReading = true
    let (reader, file, offset) = (reader, file, offset)
    pool.runIfActive(eventLoop: loop) {
      Result<Bytes, StorageError> { () throws(StorageError) in
        try reader.chunk(file: file, offset: offset, maxBytes: SnapshotSender.chunk)
      }
    }.assumeIsolated().whenComplete { [weak self] result in
      self?.sendChunk(result)
    }
  }

  /// Continues when the rate allows it.
  private func pause(for wait: TimeSpan) {
    guard !isPaused else { return }
    isPaused = true
    loop.assumeIsolated().scheduleTask(in: .microseconds(wait.microseconds)) { [weak self] in
      self?.isPaused = false
      self?.sendNext()
    }
  }

  private func sendChunk(_ result: Result<Result<Bytes, StorageError>, any Error>) {
    isReading = false
    guard completion != nil, let call, passes() else { return }
    let bytes: Bytes
    switch result {
    case .success(.success(let chunk)) where !chunk.isEmpty: bytes = chunk
    case .success(.failure(let error)):
      end(error.description)
      return cancel()
    case .success, .failure:
      end("the checkpoint ended early, or the node is stopping")
      return cancel()
    }
    call.send(SnapshotChunk.data(file: file, offset: offset, bytes).encoded())
    offset += UInt64(bytes.count)
    sent += UInt64(bytes.count)
    left -= min(left, UInt64(bytes.count))
    countdown.record(left: left, at: Clock.monotonic)
    bucket?.consume(bytes.count, now: Clock.monotonic)
    sendNext()
  }

  private func end(_ refusal: String?) {
    completion?(refusal)
    completion = nil
  }
}
