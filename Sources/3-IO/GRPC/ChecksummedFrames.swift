internal import HTTP2
internal import NIOCore
internal import Units

/// Adds checksums to all plaintext traffic between two nodes, below HTTP/2, so that a flipped bit
/// breaks the connection at once, wherever it is. TCP's own checksum misses one error in 65,536,
/// and HTTP/2 has none: a corrupted length or WINDOW_UPDATE leaves a stream waiting forever on a
/// healthy connection, and a corrupted payload is accepted.
///
/// A client starts with `magic`; then both sides send frames, at least one for each write:
///
///     0  length of the payload                      u32   1 ... 1 MiB
///     4  CRC32C of all payloads, this one included  u32   detects a missing frame too
///     8  CRC32C of these eight bytes                u32   detects a wrong length at once
///    12  payload
///
/// Little-endian. A server detects by the first bytes whether its peer uses checksums. For other
/// peers, such as standard gRPC clients, this handler removes itself and leaves the bytes as they
/// are. TLS authenticates each record and needs no checksums.
final class ChecksummedFrames: ChannelDuplexHandler, RemovableChannelHandler {
  typealias InboundIn = ByteBuffer
  typealias InboundOut = ByteBuffer
  typealias OutboundIn = ByteBuffer
  typealias OutboundOut = ByteBuffer

  /// No HTTP method begins with these bytes.
  static let magic = Array("CARSEAL1".utf8)
  static let headerSize = 12
  static let maxBytes = 1 << 20
  /// The size limit of a written frame. It is small because the receiver only delivers complete
  /// frames.
  static let frameBytes = 32 << 10
  /// The number of bytes by which a header list between nodes may exceed the announced limit,
  /// because a node adds fields to a client's call when it forwards it.
  static let extraHeaders = 2 << 10

  private enum State { case undecided, checksummed, plain, broken }

  private var state: State
  /// Whether a client still has to send `magic` before its first frame.
  private var mustSendMagic: Bool
  private var input = ByteBuffer()
  /// The writes that a server makes before it knows whether its peer uses checksums. Usually empty.
  private var delayedWrites: [(NIOAny, EventLoopPromise<Void>?)] = []
  private var received = CRC32C()
  private var sent = CRC32C()
  /// Called by a server's handler if the peer uses checksums, before anything is delivered.
  var onDetected: (() -> Void)?

  init(isServer: Bool) {
    state = isServer ? .undecided : .checksummed
    mustSendMagic = !isServer
  }

  // MARK: Reading

  func channelRead(context: ChannelHandlerContext, data: NIOAny) {
    switch state {
    case .plain: return context.fireChannelRead(data)
    case .broken: return
    case .undecided, .checksummed: break
    }
    var bytes = unwrapInboundIn(data)
    if input.readableBytes == 0 { input = bytes } else { input.writeBuffer(&bytes) }
    if state == .undecided { detectPeer(context) }
    if state == .checksummed { readFrames(context) }
  }

  private func detectPeer(_ context: ChannelHandlerContext) {
    let first = input.readableBytesView.prefix(ChecksummedFrames.magic.count)
    guard ChecksummedFrames.magic.starts(with: first) else {
      state = .plain
      writeDelayed(context)
      let bytes = input
      input = ByteBuffer()
      context.fireChannelRead(wrapInboundOut(bytes))
      return context.pipeline.syncOperations.removeHandler(context: context, promise: nil)
    }
    guard first.count == ChecksummedFrames.magic.count else { return }
    input.moveReaderIndex(forwardBy: first.count)
    state = .checksummed
    onDetected?()
    writeDelayed(context)
  }

  private func writeDelayed(_ context: ChannelHandlerContext) {
    guard !delayedWrites.isEmpty else { return }
    let writes = delayedWrites
    delayedWrites = []
    for (data, promise) in writes { write(context: context, data: data, promise: promise) }
    context.flush()
  }

  func handlerRemoved(context: ChannelHandlerContext) {
    for (_, promise) in delayedWrites { promise?.fail(ChannelError.alreadyClosed) }
    delayedWrites = []
  }

  private func readFrames(_ context: ChannelHandlerContext) {
    while state == .checksummed, input.readableBytes >= ChecksummedFrames.headerSize {
      let start = input.readerIndex
      guard let count = input.getInteger(at: start, endianness: .little, as: UInt32.self),
        let sum = input.getInteger(at: start + 4, endianness: .little, as: UInt32.self),
        let headerChecksum = input.getInteger(at: start + 8, endianness: .little, as: UInt32.self),
        headerChecksum == ChecksummedFrames.headerChecksum(count, sum),
        (1...ChecksummedFrames.maxBytes).contains(Int(count))
      else { return fail(context) }
      guard input.readableBytes >= ChecksummedFrames.headerSize + Int(count) else { break }
      input.moveReaderIndex(forwardBy: ChecksummedFrames.headerSize)
      guard let bytes = input.readSlice(length: Int(count)) else { return fail(context) }
      // The bytes outlive the call.
      unsafe bytes.withUnsafeReadableBytes { unsafe received.update($0) }
      guard received.value == sum else { return fail(context) }
      context.fireChannelRead(wrapInboundOut(bytes))
    }
    if input.readableBytes == 0 { input = ByteBuffer() } else { input.discardReadBytes() }
  }

  private func fail(_ context: ChannelHandlerContext) {
    state = .broken
    input = ByteBuffer()
    context.fireErrorCaught(AlteredBytes())
  }

  // MARK: Writing

  func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
    switch state {
    case .plain: return context.write(data, promise: promise)
    case .undecided: return delayedWrites.append((data, promise))
    case .checksummed, .broken: break
    }
    var bytes = unwrapOutboundIn(data)
    while bytes.readableBytes > ChecksummedFrames.frameBytes,
      let piece = bytes.readSlice(length: ChecksummedFrames.frameBytes)
    {
      writeFrame(context, piece, nil)
    }
    guard bytes.readableBytes > 0 else {
      promise?.succeed(())
      return
    }
    writeFrame(context, bytes, promise)
  }

  static func headerChecksum(_ count: UInt32, _ sum: UInt32) -> UInt32 {
    var words = (count.littleEndian, sum.littleEndian)
    var checksum = CRC32C()
    // Two integers without padding.
    unsafe withUnsafeBytes(of: &words) { unsafe checksum.update($0) }
    return checksum.value
  }

  private func writeFrame(
    _ context: ChannelHandlerContext, _ bytes: ByteBuffer, _ promise: EventLoopPromise<Void>?
  ) {
    // The bytes outlive the call.
    unsafe bytes.withUnsafeReadableBytes { unsafe sent.update($0) }
    var header = context.channel.allocator.buffer(capacity: 32)
    if mustSendMagic {
      mustSendMagic = false
      header.writeBytes(ChecksummedFrames.magic)
    }
    let count = UInt32(bytes.readableBytes)
    header.writeInteger(count, endianness: .little)
    header.writeInteger(sent.value, endianness: .little)
    header.writeInteger(ChecksummedFrames.headerChecksum(count, sent.value), endianness: .little)
    context.write(wrapOutboundOut(header), promise: nil)
    context.write(wrapOutboundOut(bytes), promise: promise)
  }
}
