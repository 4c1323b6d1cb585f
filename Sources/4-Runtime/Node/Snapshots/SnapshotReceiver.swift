import DequeModule
import GRPC
import Journal
import NIOCore
import NIOPosix
import Storage
import Synchronization
import Units

/// Receives a snapshot from another node into its own directory, on a thread that may block. The
/// stream is paused while too many chunks wait to be written.
final class SnapshotReceiver {
  private typealias Position = SharedSnapshotWriter.Position

  let from: NodeID
  private(set) var header: SnapshotHeader?
  /// Why this node refused the snapshot.
  private(set) var refusal: String?
  private let call: ServerCall
  private let pool: NIOThreadPool
  private let loop: any EventLoop
  private let directory: (LogPosition) -> String
  private let writer = SharedSnapshotWriter()
  private var waiting: Deque<Bytes> = []
  private var isWriting = false
  /// Each pause copies what the stream has buffered, so pausing for every chunk would be slow.
  private static let maxWaiting = 32
  /// Called with the header when the snapshot is complete, verified and durable; with nil if it
  /// failed.
  private var completion: ((SnapshotReceiver, SnapshotHeader?) -> Void)?
  /// Called when the disk has failed and the process has to exit.
  private let onFailure: (StorageError) -> Void
  /// Returns why an announced snapshot cannot be accepted, or nil.
  private let rejection: (SnapshotHeader) -> String?

  init(
    _ call: ServerCall, from: NodeID, pool: NIOThreadPool, loop: any EventLoop,
    directory: @escaping (LogPosition) -> String,
    rejection: @escaping (SnapshotHeader) -> String?,
    onFailure: @escaping (StorageError) -> Void,
    completion: @escaping (SnapshotReceiver, SnapshotHeader?) -> Void
  ) {
    self.onFailure = onFailure
    self.rejection = rejection
    self.call = call
    self.from = from
    self.pool = pool
    self.loop = loop
    self.directory = directory
    self.completion = completion
    call.onMessage { [self] bytes in
      waiting.append(bytes)
      if waiting.count >= SnapshotReceiver.maxWaiting { call.pause() }
      writeNext()
    }
    call.onHalfClose { [self] in
      end(nil)
      call.finish()
    }
    call.onCancel { [self] _ in
      end(nil)
      call.fail(Status(.cancelled))
    }
  }

  /// Ends this transfer because a newer stream replaces it.
  func cancel() {
    guard completion != nil else { return }
    refuse("a newer snapshot transfer replaced this one")
  }

  private func writeNext() {
    guard !isWriting else { return }
    guard let bytes = waiting.popFirst(), completion != nil else { return call.resume() }
    guard let chunk = SnapshotChunk(bytes) else { return refuse("a chunk is damaged or malformed") }
    switch chunk {
    case .header(let header):
      guard self.header == nil else { return refuse("received a second snapshot header") }
      if let why = rejection(header) { return refuse(why) }
      self.header = header
      let path = directory(header.manifest.position)
      run { writer throws(StorageError) in
        try writer.open(path, header.manifest)
      } then: { [self] in
        let next = $0 ?? (file: header.manifest.files.count, offset: 0)
        call.send(SnapshotProgress(file: next.file, offset: next.offset).encoded())
      }
    case .data(let file, let offset, let bytes):
      run { writer throws(StorageError) in
        try writer.write(file, offset, bytes)
      } then: { _ in
      }
    case .end:
      run { writer throws(StorageError) in
        try writer.finish()
      } then: { [self] _ in
        call.send(SnapshotProgress(isComplete: true).encoded())
        end(header)
      }
    }
  }

  private func run(
    _ work: @escaping @Sendable (SharedSnapshotWriter) throws(StorageError) -> Position?,
    then: @escaping (Position?) -> Void
  ) {
    isWriting = true
    let writer = writer
    pool.runIfActive(eventLoop: loop) {
      Result<Position?, StorageError> { () throws(StorageError) in try work(writer) }
    }.assumeIsolated().whenComplete { [self] result in
      guard completion != nil else { return }
      switch result {
      case .success(.success(let index)):
        then(index)
        isWriting = false
        writeNext()
      case .success(.failure(let error)):
        refuse(error.description)
        if error.code == .io { onFailure(error) }
      case .failure: refuse("the node is shutting down")
      }
    }
  }

  private func refuse(_ why: String) {
    refusal = why
    call.send(SnapshotProgress(error: why).encoded())
    call.finish()
    end(nil)
  }

  private func end(_ header: SnapshotHeader?) {
    let completion = completion
    self.completion = nil
    completion?(self, header)
  }
}

/// Owns the writer of a snapshot; one thread at a time uses it.
final class SharedSnapshotWriter: Sendable {
  typealias Position = (file: Int, offset: UInt64)

  private let writer = Mutex<SnapshotWriter?>(nil)

  func open(_ directory: String, _ manifest: SnapshotManifest) throws(StorageError) -> Position? {
    try writer.withLock { writer throws(StorageError) in
      writer = try SnapshotWriter(directory: directory, manifest: manifest)
      return writer?.next
    }
  }

  func write(_ file: Int, _ offset: UInt64, _ bytes: Bytes) throws(StorageError) -> Position? {
    try writer.withLock { writer throws(StorageError) in
      try writer?.write(file: file, offset: offset, bytes)
      return nil
    }
  }

  func finish() throws(StorageError) -> Position? {
    try writer.withLock { writer throws(StorageError) in
      if let whole = writer.take() { try whole.finish() }
      return nil
    }
  }
}
