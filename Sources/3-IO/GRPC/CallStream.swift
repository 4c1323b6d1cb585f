internal import HTTP2
internal import NIOCore
internal import Units

/// The part of a call that client and server share: conversion between messages and DATA frames
/// (gRPC, doc/PROTOCOL-HTTP2.md "Length-Prefixed-Message"), watermarks, pausing and the deadline.
class CallStream: HTTP2.Stream {
  /// An item of queued output: a message or its first part, which is sent with the message's
  /// prefix, a later part of a message, or the body of a plain HTTP response.
  struct Outgoing {
    enum Framing: UInt8 { case plain = 0, compressed = 1, none = 2, continuation = 3 }
    var bytes: Bytes
    var framing: Framing
    /// The size of the whole message, for its prefix.
    var messageSize: Int
    var prefixSize: Int {
      framing == .plain || framing == .compressed ? CallStream.prefixSize : 0
    }
    var size: Int { bytes.count + prefixSize }
  }

  static let prefixSize = 5

  final let turn: Turn
  final var deadline = Monotonic.distantFuture
  /// Owned by `DeadlineWheel`.
  final var wheelSlot = -1
  final var wheelIndex = 0

  /// Whether the call has ended for its owner, which then gets no more callbacks and cannot queue
  /// anything.
  final var isEnded = false

  // Output. `queued` is the number of bytes left in `outgoing` after `position`, and in `queue`
  // from `queueStart` on.
  private final var outgoing = Outgoing(bytes: [], framing: .none, messageSize: 0)
  private final var position = 0
  private final var queue: [Outgoing] = []
  private final var queueStart = 0
  private final var queued = 0
  /// Whether the output ends after the queued bytes.
  final var isFinishing = false
  /// Set when more than `highWatermark` is queued, until the queue has shrunk to a quarter of it.
  private final var isFull = false
  /// Whether a call to `becameWritable` is pending.
  final var awaitsWritable = false

  // Input.
  private final var prefix: UInt64 = 0
  private(set) final var receivedPrefixBytes = 0
  private final var isCompressed = false
  private final var partialMessage: Bytes = []
  private final var messageSize = 0
  /// The bytes received while paused. They fill at most one stream window, because the peer gets no
  /// window update for them.
  private final var heldInput: Bytes = []
  private final var pauses: Pauses = []
  private final var isPaused: Bool { !pauses.isEmpty }
  /// Whether the peer's END_STREAM has arrived before the owner has received everything that
  /// precedes it.
  final var isEndPending: Bool { hasPendingEnd }
  private final var isReading = false
  private final var hasPendingEnd = false

  init(turn: Turn) {
    self.turn = turn
    super.init()
  }

  // MARK: Hooks for subclasses

  /// Called when a complete message has arrived.
  func receivedMessage(_ message: Bytes, isCompressed: Bool) {}
  /// Called when the peer has sent END_STREAM and all messages have been delivered.
  func receivedLast() {}
  /// Called when the peer violates the framing or a limit.
  func refuse(_ status: Status) {}
  func deadlinePassed() {}
  /// Called after a flush when `isWritable` has become true again.
  func becameWritable() {}
  /// Requests a call to `becameWritable` after the flush.
  func noteWritable() {}
  /// Called when the output queue grows by `count` bytes. `count` is negative if bytes were sent or
  /// dropped.
  func accountOutput(_ count: Int) {}
  /// Called when the buffer for an incomplete message grows by `count` bytes. `count` is negative
  /// if it shrank.
  func accountInput(_ count: Int) {}
  var maxMessage: Int { 4 << 20 }
  var highWatermark: Int { 256 << 10 }
  /// Whether trailers follow the last DATA frame.
  var endsWithTrailers: Bool { false }

  // MARK: Output

  final var isWritable: Bool { !isFull && !isEnded && !isFinishing }
  final var bufferedBytes: Int { queued }
  /// Whether part of a message has been sent, so that only the rest of that message may follow.
  final var isInsideMessage: Bool {
    position > 0 || queued > 0 && outgoing.framing == .continuation
  }

  /// Queues `bytes`. The caller then resumes the stream.
  final func enqueue(_ bytes: Bytes, _ framing: Outgoing.Framing) {
    enqueue(Outgoing(bytes: bytes, framing: framing, messageSize: bytes.count))
  }

  /// Queues one message that consists of `parts`. They are not copied before they are sent.
  final func enqueue(parts: [Bytes]) {
    let size = parts.reduce(0) { $0 + $1.count }
    enqueue(Outgoing(bytes: parts.first ?? [], framing: .plain, messageSize: size))
    for part in parts.dropFirst() where !part.isEmpty {
      enqueue(Outgoing(bytes: part, framing: .continuation, messageSize: size))
    }
  }

  private func enqueue(_ item: Outgoing) {
    if queued == 0 {
      outgoing = item
      position = 0
    } else {
      queue.append(item)
    }
    queued += item.size
    accountOutput(item.size)
    if queued > highWatermark { isFull = true }
  }

  /// Drops all queued output.
  final func dropOutput() {
    guard queued > 0 else { return }
    accountOutput(-queued)
    outgoing.bytes = []
    queue = []
    queueStart = 0
    position = 0
    queued = 0
  }

  final override func nextData(limit: Int) -> Portion? {
    if queued == 0 {
      return isFinishing ? Portion(count: 0, isLast: true, hasTrailers: endsWithTrailers) : nil
    }
    let count = min(limit, queued)
    return Portion(
      count: count, isLast: isFinishing && count == queued, hasTrailers: endsWithTrailers)
  }

  final override func writeData(_ count: Int, into buffer: inout ByteBuffer) {
    var rest = count
    while rest > 0 {
      let head = outgoing.prefixSize
      if position < head {
        if position == 0, rest >= head {
          buffer.writeMultipleIntegers(outgoing.framing.rawValue, UInt32(outgoing.messageSize))
          position = head
          rest -= head
        } else {
          // A frame ends inside the prefix.
          let word = UInt64(outgoing.framing.rawValue) << 32 | UInt64(outgoing.messageSize)
          buffer.writeInteger(UInt8(truncatingIfNeeded: word >> UInt64(8 * (4 - position))))
          position += 1
          rest -= 1
          if position < outgoing.size { continue }
        }
      }
      let from = position - head
      let size = min(rest, outgoing.bytes.count - from)
      if size > 0 {
        unsafe outgoing.bytes.withUnsafeBytes { bytes in
          _ = unsafe buffer.writeBytes(UnsafeRawBufferPointer(rebasing: bytes[from..<from + size]))
        }
        position += size
        rest -= size
      }
      if position == outgoing.size { nextOutgoing() }
    }
    queued -= count
    accountOutput(-count)
    if isFull, queued <= highWatermark / 4 {
      isFull = false
      if !isEnded, !awaitsWritable {
        awaitsWritable = true
        noteWritable()
      }
    }
  }

  private func nextOutgoing() {
    position = 0
    if queueStart < queue.count {
      outgoing = queue[queueStart]
      queue[queueStart].bytes = []
      queueStart += 1
      if queueStart == queue.count {
        queue.removeAll(keepingCapacity: true)
        queueStart = 0
      } else if queueStart > 64, queueStart * 2 > queue.count {
        queue.removeFirst(queueStart)
        queueStart = 0
      }
    } else {
      outgoing.bytes = []
    }
  }

  // MARK: Input

  final override func receivedData(_ chunk: UnsafeBufferPointer<UInt8>) {
    if isEnded {
      connection?.consumeStream(self, chunk.count)
    } else if isPaused || isReading || !heldInput.isEmpty {
      unsafe heldInput.append(contentsOf: chunk)
    } else {
      unsafe parse(chunk)
    }
  }

  final override func receivedEnd() {
    if isEnded { return }
    if !heldInput.isEmpty || isReading || isPaused && receivedPrefixBytes > 0 {
      hasPendingEnd = true
    } else {
      ended()
    }
  }

  private func ended() {
    if receivedPrefixBytes > 0 {
      return refuse(Status(.internal, "the stream ended in the middle of a message"))
    }
    receivedLast()
  }

  /// Parses messages from `chunk` until the owner pauses.
  private func parse(_ chunk: UnsafeBufferPointer<UInt8>) {
    isReading = true
    var position = 0
    while position < chunk.count, !isEnded {
      if isPaused {
        unsafe heldInput.insert(
          contentsOf: UnsafeBufferPointer(rebasing: chunk[position...]), at: 0)
        break
      }
      if receivedPrefixBytes == 0, chunk.count - position >= CallStream.prefixSize {
        prefix =
          unsafe UInt64(chunk[position]) << 32 | UInt64(CallStream.length(chunk, position + 1))
        receivedPrefixBytes = CallStream.prefixSize
        position += CallStream.prefixSize
        guard readPrefix() else { break }
        let size = messageSize
        if chunk.count - position >= size {
          // The common case: the whole message in one piece, copied once.
          let message = unsafe Bytes(
            UnsafeBufferPointer(rebasing: chunk[position..<position + size]))
          position += size
          receivedPrefixBytes = 0
          receivedMessage(message, isCompressed: isCompressed)
        }
        continue
      }
      if receivedPrefixBytes < CallStream.prefixSize {
        prefix = unsafe prefix << 8 | UInt64(chunk[position])
        receivedPrefixBytes += 1
        position += 1
        if receivedPrefixBytes < CallStream.prefixSize { continue }
        guard readPrefix() else { break }
        if messageSize == 0 { deliver() }
        continue
      }
      let size = min(messageSize - partialMessage.count, chunk.count - position)
      let received = partialMessage.count + size
      let before = partialMessage.capacity
      if received > partialMessage.capacity {
        partialMessage.reserveCapacity(CallStream.capacity(for: received, of: messageSize))
      }
      unsafe partialMessage.append(
        contentsOf: UnsafeBufferPointer(rebasing: chunk[position..<position + size]))
      position += size
      accountInput(partialMessage.capacity - before)
      if partialMessage.count == messageSize { deliver() }
    }
    isReading = false
    connection?.consumeStream(self, isEnded ? chunk.count : position)
  }

  /// Returns the new buffer capacity for a message of `size` bytes, of which `received` have
  /// arrived. The buffer grows in large steps to avoid copying, but a peer that only announces a
  /// large message gets no memory for it.
  static func capacity(for received: Int, of size: Int) -> Int { min(size, 8 * received) }

  private static func length(_ chunk: UnsafeBufferPointer<UInt8>, _ at: Int) -> UInt32 {
    unsafe UInt32(
      bigEndian: UnsafeRawBufferPointer(chunk).loadUnaligned(fromByteOffset: at, as: UInt32.self))
  }

  /// Checks a complete prefix. Returns false if the call was rejected.
  private func readPrefix() -> Bool {
    let flag = prefix >> 32
    messageSize = Int(prefix & 0xFFFF_FFFF)
    isCompressed = flag == 1
    prefix = 0
    if flag > 1 {
      refuse(Status(.internal, "invalid compression flag \(flag) in a message: expected 0 or 1"))
      return false
    }
    if messageSize > maxMessage {
      refuse(
        Status(
          .resourceExhausted,
          "the message is \(messageSize) bytes long, but the limit is \(maxMessage) bytes")
      )
      return false
    }
    return true
  }

  private func deliver() {
    let message = partialMessage
    accountInput(-message.capacity)
    partialMessage = []
    receivedPrefixBytes = 0
    receivedMessage(message, isCompressed: isCompressed)
  }

  final func dropInput() {
    if partialMessage.isEmpty, heldInput.isEmpty { return }
    accountInput(-partialMessage.capacity)
    partialMessage = []
    receivedPrefixBytes = 0
    let count = heldInput.count
    heldInput = []
    hasPendingEnd = false
    connection?.consumeStream(self, count)
  }

  /// The reasons why message delivery is paused. Delivery resumes when the set is empty.
  struct Pauses: OptionSet {
    let rawValue: UInt8
    static let owner = Pauses(rawValue: 1)
    static let throttle = Pauses(rawValue: 2)
  }

  final func widenWindow() {
    connection?.widenWindow(self)
    wantsFlush()
  }

  final func pause(for cause: Pauses = .owner) { pauses.insert(cause) }

  final func resume(after cause: Pauses = .owner) {
    if pauses.remove(cause) == nil || isPaused || isReading || isEnded { return }
    if !heldInput.isEmpty {
      let bytes = heldInput
      heldInput = []
      unsafe bytes.withUnsafeBufferPointer { unsafe parse($0) }
      wantsFlush()
    }
    if hasPendingEnd, heldInput.isEmpty, !isPaused, !isEnded {
      hasPendingEnd = false
      ended()
    }
  }

  /// Tells the connection that it has something to write, such as data or a window update.
  final func wantsFlush() { connection?.wantsFlush() }
}
