internal import GRPC
internal import Messages
internal import NIOCore
internal import Node
internal import Units

/// Implements `SaveSnapshot`: streams a backup in pieces, no faster than the requested rate or than
/// the client receives them. Pieces are read one at a time, on a thread that may block.
final class BackupStream {
  private let call: NodeCall
  private let node: Node
  private let backup: Backup
  /// The rate limit in bytes per second, or 0 for no limit.
  private let rate: UInt64
  private var offset: UInt64
  /// When the next piece may be sent, if there is a limit.
  private var next: Monotonic
  private var isReading = false
  private var isPaused = false
  private var isOver = false

  /// The size of a piece in bytes.
  static let piece = 256 << 10

  static func start(_ request: SaveSnapshotRequest, _ call: NodeCall, _ context: ServiceContext) {
    let node = context.node
    if !request.token.isEmpty, let backup = node.backup(request.token),
      (UInt64(backup.encodedHeader.count)...backup.trailerOffset).contains(request.offset)
    {
      return BackupStream(backup, call, node, request.rate, request.offset).sendNext()
    }
    node.auditLater(call)
    // If the client disconnects in the meantime, the backup is kept for a while and then deleted.
    node.beginBackup { result in
      switch result {
      case .failure(let failure): call.fail(failure, at: node.appliedPosition)
      case .success(let backup):
        let stream = BackupStream(
          backup, call, node, request.rate, UInt64(backup.encodedHeader.count))
        call.send(SaveSnapshotResponse(item: .header(backup.headerMessage)).encoded())
        stream.sendNext()
      }
    }
  }

  private init(
    _ backup: Backup, _ call: NodeCall, _ node: Node, _ rate: UInt64, _ offset: UInt64
  ) {
    self.backup = backup
    self.call = call
    self.node = node
    self.rate = rate
    self.offset = offset
    next = node.turn.now
    node.beginReading(backup)
    call.onWritable { [self] in sendNext() }
    call.onCancel { [self] _ in
      end(isComplete: false)
      call.release()
    }
    if call.isEnded {
      end(isComplete: false)
      call.release()
    }
  }

  private func sendNext() {
    guard !isOver, !isReading, !isPaused, call.isWritable else { return }
    if let refusal = call.refusal {
      end(isComplete: false)
      return call.fail(refusal, at: node.appliedPosition)
    }
    guard offset < backup.trailerOffset else {
      end(isComplete: true)
      node.recordBackup()
      return call.finish()
    }
    let wait = next - node.turn.now
    guard wait <= .zero else { return pause(for: wait) }
    isReading = true
    node.read(backup, at: offset, count: BackupStream.piece) { [self] result in
      isReading = false
      guard !isOver else { return }
      switch result {
      case .failure(let failure):
        end(isComplete: false)
        call.fail(failure, at: node.appliedPosition)
      case .success(let bytes): send(bytes)
      }
    }
  }

  private func send(_ bytes: Bytes) {
    call.send(
      SaveSnapshotResponse(
        item: .chunk(
          SaveSnapshotResponse.Chunk(
            offset: offset, data: bytes, crc32c: CRC32C(bytes).value))
      ).encoded())
    offset += UInt64(bytes.count)
    if rate > 0 {
      let duration = UInt64(bytes.count).multipliedReportingOverflow(by: 1_000_000)
      next = max(next, node.turn.now) + .microseconds(Int64(clamping: duration.partialValue / rate))
    }
    sendNext()
  }

  private func pause(for duration: TimeSpan) {
    isPaused = true
    node.turn.eventLoop.assumeIsolated().scheduleTask(in: .microseconds(duration.microseconds)) {
      [self] in
      isPaused = false
      sendNext()
    }
  }

  private func end(isComplete: Bool) {
    guard !isOver else { return }
    isOver = true
    node.endReading(backup, isComplete: isComplete)
  }
}
