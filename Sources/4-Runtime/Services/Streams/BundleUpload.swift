internal import GRPC
internal import Messages
internal import NIOCore
internal import NIOPosix
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// Receives a bundle and splits it into fixed-size chunks, each of which becomes a command. The
/// stored chunks survive an interruption, so the next upload can resume at `Bundle.received`.
final class BundleUpload {
  private let call: NodeCall
  private let context: ServiceContext
  private let checker: BundleCheck
  private var hash: ContentHash?
  private var size: UInt64 = 0
  /// The bytes that have been received but not yet stored as a chunk.
  private var pending: Bytes = []
  /// The offset of the first pending byte.
  private var offset: UInt64 = 0
  /// The hash of the chunks that this client has sent, or nil if it is resuming an upload.
  private var sent: SHA256?
  /// The last chunk that was accepted from this client.
  private var newest: Bytes = []
  private var isSubmitting = false
  private var isChecked = false
  private var isHalfClosed = false
  private var isOver = false

  init(_ call: NodeCall, _ context: ServiceContext, _ checker: BundleCheck) {
    self.call = call
    self.context = context
    self.checker = checker
  }

  func start() {
    call.onMessage { [self] message in
      received(message)
    } refused: { [self] in
      finish($0)
    }
    call.onHalfClose { [self] in
      isHalfClosed = true
      advance()
    }
    call.onCancel { [self] _ in
      isOver = true
      call.release()
    }
  }

  private func received(_ message: Bytes) {
    guard !isOver else { return }
    do throws(Failure) {
      let request = try UploadBundleRequest(decoding: message)
      try context.checkVersion(of: message, Methods.ModuleService.uploadBundle)
      try append(request)
    } catch {
      finish(error)
    }
  }

  private func append(_ request: UploadBundleRequest) throws(Failure) {
    if hash == nil {
      guard let named = ContentHash(text: request.hash) else {
        throw Failure.field(
          "hash", .fieldInvalid,
          "invalid hash '\(request.hash.prefix(80))': must be a SHA-256 hash in hexadecimal")
      }
      guard (1...BundleChunkCommand.bundleSizeLimit).contains(request.size) else {
        throw Failure.field(
          "size", .payloadTooLarge,
          """
          invalid bundle size \(request.size): must be between 1 and \
          \(BundleChunkCommand.bundleSizeLimit) bytes
          """)
      }
      hash = named
      size = request.size
      offset = request.offset
      guard offset % UInt64(BundleChunkCommand.chunkBytes) == 0, offset <= size else {
        throw Failure.field(
          "offset", .fieldInvalid,
          """
          cannot resume the upload at offset \(offset): use the number of bytes that the bundle \
          reports as 'received'
          """)
      }
      if offset == 0 { sent = SHA256() }
    }
    if request.crc32c != 0, request.crc32c != CRC32C(request.data).value {
      throw Failure.field(
        "data", .bundleCorrupt, "the data does not match its CRC32C checksum: send it again")
    }
    guard
      request.offset == 0 && offset == 0 && pending.isEmpty
        || request.offset == offset + UInt64(pending.count)
    else {
      throw Failure.field(
        "offset", .fieldInvalid,
        "expected offset \(offset + UInt64(pending.count)), but got \(request.offset)")
    }
    pending += request.data
    guard offset + UInt64(pending.count) <= size else {
      throw Failure.field(
        "data", .bundleCorrupt, "the upload is larger than its declared size of \(size) bytes")
    }
    if pending.count > 4 * BundleChunkCommand.chunkBytes { call.pause() }
    advance()
  }

  /// Submits the next chunk once the previous one is stored.
  private func advance() {
    guard !isSubmitting, !isOver, let hash else {
      if isHalfClosed && hash == nil && !isOver {
        finish(Failure.field("hash", .fieldInvalid, "the upload ended before any data was sent"))
      }
      return
    }
    let isLast = offset + UInt64(pending.count) == size
    guard pending.count >= BundleChunkCommand.chunkBytes || isLast && !pending.isEmpty else {
      if isHalfClosed {
        finish(
          Failure.field(
            "data", .bundleCorrupt, "the upload ended after \(offset) of \(size) bytes"))
      }
      return
    }
    let chunk = Bytes(pending.prefix(BundleChunkCommand.chunkBytes))
    let command = BundleChunkCommand(
      bundle: hash, chunk: UInt32(offset / UInt64(BundleChunkCommand.chunkBytes)),
      isLast: offset + UInt64(chunk.count) == size, bytes: chunk)
    isSubmitting = true
    if !command.isLast {
      addToHash(command)
    } else if isChecked {
      store(command)
    } else {
      check(command)
    }
  }

  /// Adds a chunk to `sent` before it is stored. Hashing takes milliseconds, so it runs on another
  /// thread.
  private func addToHash(_ command: BundleChunkCommand) {
    guard let sent else { return store(command) }
    let chunk = command.bytes
    NIOThreadPool.singleton.runIfActive(eventLoop: context.node.turn.eventLoop) { () -> SHA256 in
      var sent = sent
      sent.update(chunk[...])
      return sent
    }.assumeIsolated().whenComplete { [self] result in
      self.sent = try? result.get()
      if !isOver { store(command) }
    }
  }

  private func store(_ command: BundleChunkCommand) {
    submit(command) { [self] answer in
      guard !isOver else { return }
      isSubmitting = false
      if case .failure(let failure) = answer.result { return finish(failure) }
      newest = command.bytes
      offset += UInt64(command.bytes.count)
      pending.removeFirst(command.bytes.count)
      if pending.count <= BundleChunkCommand.chunkBytes { call.resume() }
      guard offset < size else {
        if let received = BundleUpload.excess(answer) {
          return discardChunks(command, after: received)
        }
        isOver = true
        let bundle = Bundle(
          hash: command.bundle.description, size: size, received: size, complete: true)
        return call.respond(UploadBundleResponse(bundle: bundle).encoded(), at: .zero)
      }
      advance()
    }
  }

  private func submit(_ command: BundleChunkCommand, completion: @escaping NodeCompletion) {
    let header = context.header(.putBundleChunk, of: call)
    context.node.submit(Command(header, body: command.encoded()), for: nil, completion: completion)
  }

  /// Checks the bundle before its last chunk is submitted, because that chunk makes the bundle
  /// usable.
  private func check(_ last: BundleChunkCommand) {
    checker.check(
      BundleCheck.Upload(
        call: call, hash: last.bundle, chunks: last.chunk, last: last.bytes, newest: newest,
        sent: sent,
        isWanted: { [self] in !isOver },
        completion: { [self] decision in
          guard !isOver else { return }
          switch decision {
          case .usable:
            isChecked = true
            isSubmitting = false
            advance()
          case .refused(let failure): finish(failure)
          case .useless(let failure): discardChunks(last, failure)
          }
        }))
  }

  /// Deletes the stored chunks by submitting an empty last chunk: apply drops a completed bundle
  /// that does not match its hash.
  private func discardChunks(_ last: BundleChunkCommand, _ failure: Failure) {
    guard last.chunk > 0 else { return finish(failure) }
    var command = last
    command.bytes = []
    submit(command) { [self] _ in
      if !isOver { finish(failure) }
    }
  }

  /// Returns the number of bytes stored under the hash if it exceeds this bundle's size. That
  /// happens when another client sent different bytes and then stopped.
  private static func excess(_ answer: NodeAnswer) -> UInt64? {
    guard case .success(let bytes) = answer.result,
      let bundle = (try? UploadBundleResponse(decoding: bytes))?.bundle, !bundle.complete
    else { return nil }
    return bundle.received
  }

  private func discardChunks(_ last: BundleChunkCommand, after received: UInt64) {
    isSubmitting = true
    var end = last
    end.chunk = UInt32(received / UInt64(BundleChunkCommand.chunkBytes))
    discardChunks(
      end,
      Failure(
        .dataLoss, .bundleCorrupt,
        """
        an earlier, unfinished upload stored different data under this hash, and that data has now \
        been discarded: upload the bundle again
        """))
  }

  private func finish(_ failure: Failure) {
    isOver = true
    call.fail(failure)
  }
}

/// Streams a bundle to a client, chunk by chunk, no faster than the client receives them.
final class BundleDownload {
  private let call: NodeCall
  private let node: Node
  private let hash: ContentHash
  private var chunk: UInt32
  private var isPermitted = false
  private var isReading = false
  private var isOver = false

  init(_ request: DownloadBundleRequest, _ call: NodeCall, _ node: Node) throws(Failure) {
    guard let hash = ContentHash(text: request.hash) else {
      throw Failure.field(
        "hash", .fieldInvalid,
        "invalid hash '\(request.hash.prefix(80))': must be a SHA-256 hash in hexadecimal")
    }
    guard request.offset % UInt64(BundleChunkCommand.chunkBytes) == 0,
      request.offset < BundleChunkCommand.bundleSizeLimit
    else {
      throw Failure.field(
        "offset", .fieldInvalid,
        """
        invalid offset \(request.offset): must be a multiple of \
        \(BundleChunkCommand.chunkBytes) bytes within the bundle
        """)
    }
    self.hash = hash
    self.call = call
    self.node = node
    chunk = UInt32(request.offset / UInt64(BundleChunkCommand.chunkBytes))
  }

  func start() {
    call.onWritable { [self] in read() }
    call.onCancel { [self] _ in
      isOver = true
      call.release()
    }
    read()
  }

  private func read() {
    guard !isReading, !isOver, call.isWritable else { return }
    isReading = true
    var body = hash.bytes
    body.append(bigEndian: chunk)
    let query = Query(.bundleChunk, body)
    node.query(query, isPermitted ? .stale : .linearizable, for: call) { [self] answer in
      guard !isOver else { return }
      isReading = false
      switch answer.result {
      case .failure(let failure):
        isOver = true
        call.fail(failure, at: answer.position)
      case .success(let bytes):
        // The check follows the first read, so that this node has applied the caller's lease.
        let principal = call.requester.principal.name
        guard isPermitted || node.readMachine({ $0.mayDownload(hash, as: principal) }) == true
        else {
          isOver = true
          let text = """
            \(principal) may not download bundle \(hash), because it may run no job that uses the \
            bundle: ask an admin for the worker role in the bundle's module
            """
          return call.fail(Failure(.permissionDenied, .permissionDenied, text), at: answer.position)
        }
        isPermitted = true
        guard let response = try? DownloadBundleResponse(decoding: bytes) else {
          isOver = true
          return call.fail(
            Failure(.dataLoss, .bundleCorrupt, "a stored chunk of the bundle is unreadable"),
            at: node.appliedPosition)
        }
        call.send(bytes)
        chunk += 1
        if response.offset + UInt64(response.data.count) >= response.size {
          isOver = true
          return call.finish()
        }
        read()
      }
    }
  }
}
