internal import CNghttp2
internal import NIOCore
internal import Units

/// Writes output: turns the data of streams into frames, and all frames into one write.
extension Connection {
  /// The approximate size limit of one write. The rest follows when the socket has accepted it.
  private static let writeSize = 256 << 10
  static let drainPing = UInt8(ascii: "d")
  static let keepalivePing = UInt8(ascii: "k")

  // MARK: Submitting

  /// Sends the response headers of `stream`. With `hasBody` the stream is then asked for data
  /// (`nextData`); otherwise it ends with these headers. Only for servers, once for each stream.
  public final func submitResponse(_ stream: Stream, _ headers: HeaderBlock, hasBody: Bool) {
    guard stream.connection != nil else { return }
    var provider = unsafe dataProvider(stream)
    let result = unsafe withUnsafePointer(to: &provider) { provider in
      unsafe headers.withFields { fields, count in
        unsafe nghttp2_submit_response(
          session, stream.id, fields, count, hasBody ? provider : nil)
      }
    }
    // Apart from NGHTTP2_ERR_NOMEM, all errors are bugs in our code: _INVALID_ARGUMENT (id 0),
    // _DATA_EXIST (called twice) and _PROTO (called on a client).
    precondition(
      result == 0, "cannot submit the response on stream \(stream.id): \(Session.text(Int(result)))"
    )
  }

  /// The largest header list that the peer accepts, according to its SETTINGS so far.
  public final var maxHeaders: Int {
    let id = NGHTTP2_SETTINGS_MAX_HEADER_LIST_SIZE
    return Int(unsafe nghttp2_session_get_remote_settings(session, id))
  }

  /// Opens `stream` with a request. Returns false and sends nothing if the connection accepts no
  /// more requests, because of a GOAWAY or because it has run out of stream ids.
  public final func submitRequest(
    _ stream: Stream, _ headers: HeaderBlock, hasBody: Bool
  ) -> Bool {
    guard phase == .open, !receivedGoAway else { return false }
    var provider = unsafe dataProvider(stream)
    let id = unsafe withUnsafePointer(to: &provider) { provider in
      unsafe headers.withFields { fields, count in
        unsafe nghttp2_submit_request(
          session, nil, fields, count, hasBody ? provider : nil,
          Unmanaged.passUnretained(stream).toOpaque())
      }
    }
    // The error is NGHTTP2_ERR_STREAM_ID_NOT_AVAILABLE after 2^30 requests. NGHTTP2_ERR_NOMEM,
    // _PROTO and _INVALID_ARGUMENT would be bugs in our code and cannot happen here.
    if id <= 0 { return false }
    add(stream, id: id)
    return true
  }

  /// Ends `stream` with trailers. `nextData` must have returned all of its data, or none.
  public final func submitTrailers(_ stream: Stream, _ trailers: HeaderBlock) {
    guard stream.connection != nil else { return }
    let result = unsafe trailers.withFields { fields, count in
      unsafe nghttp2_submit_trailer(session, stream.id, fields, count)
    }
    precondition(
      result == 0, "cannot submit the trailers on stream \(stream.id): \(Session.text(Int(result)))"
    )
  }

  /// Tells the session that the stream's `nextData` has data again.
  public final func resume(_ stream: Stream) {
    guard stream.connection != nil else { return }
    // NGHTTP2_ERR_INVALID_ARGUMENT means that no data was deferred, so there is nothing to resume.
    unsafe nghttp2_session_resume_data(session, stream.id)
  }

  /// Ends `stream` at once with RST_STREAM.
  public final func reset(_ stream: Stream, _ code: ErrorCode) {
    if stream.connection != nil { reset(id: stream.id, code) }
  }

  final func reset(id: Int32, _ code: ErrorCode) {
    // Fails only with NGHTTP2_ERR_NOMEM or _INVALID_ARGUMENT (id 0).
    unsafe nghttp2_submit_rst_stream(session, UInt8(NGHTTP2_FLAG_NONE.rawValue), id, code.rawValue)
  }

  /// Gives `count` bytes of the stream's window back to the peer.
  public final func consumeStream(_ stream: Stream, _ count: Int) {
    guard stream.connection != nil, count > 0 else { return }
    unsafe nghttp2_session_consume_stream(session, stream.id, count)
  }

  /// Makes the stream's window as large as the connection's.
  public final func widenWindow(_ stream: Stream) {
    guard stream.connection != nil else { return }
    unsafe nghttp2_session_set_local_window_size(
      session, UInt8(NGHTTP2_FLAG_NONE.rawValue), stream.id, limits.connectionWindow)
  }

  // MARK: Writing

  /// Writes all pending output, usually in one write. Call it at the end of a turn.
  public final func flush() {
    awaitsFlush = false
    guard phase == .open, let box, let context else { return }
    precondition(!inSession, "flush must not be called inside a libnghttp2 callback")
    var failed = false
    var mayHaveMore = context.channel.isWritable
    while mayHaveMore {
      inSession = true
      drain: while output.readableBytes < Connection.writeSize {
        switch unsafe box.session.nextOutput() {
        case .bytes(let bytes): unsafe output.writeBytes(bytes)
        case .nothing:
          // `sendData` may have paused the session because the buffer is full. Then there is more.
          mayHaveMore = output.readableBytes >= Connection.writeSize
          break drain
        case .failed:
          failed = true
          mayHaveMore = false
          break drain
        }
      }
      inSession = false
      write(context)
      // The write may have found the socket broken, which ends the connection.
      guard phase == .open else { return }
      if mayHaveMore { mayHaveMore = context.channel.isWritable }
    }
    closeUnsentStreams()
    if let fault { return end(fault.code, fault.name) }
    if failed { return end(.internalError, "the session cannot write") }
    didFlush()
    closeIfDone()
  }

  private func write(_ context: ChannelHandlerContext) {
    if output.readableBytes == 0 { return }
    lastProgress = now
    context.writeAndFlush(NIOAny(output), promise: nil)
    // `clear` reuses the memory if the socket has already taken everything.
    if output.capacity > Connection.writeSize { output = ByteBuffer() }
    output.clear(minimumCapacity: 4_096)
  }

  private func closeUnsentStreams() {
    if unsentStreams.isEmpty { return }
    let streams = unsentStreams
    unsentStreams = []
    for stream in streams where stream.connection != nil {
      remove(stream)
      stream.connection = nil
      stream.closed(.refusedStream, wasSent: false, connectionEnd: nil)
    }
  }

  // MARK: Callbacks of the session

  final func sendData(
    _ header: UnsafeRawBufferPointer, padding: Int, count: Int, of stream: Stream
  ) -> Int32 {
    precondition(padding == 0, "padding was never requested")
    unsafe output.writeBytes(header)
    let before = output.writerIndex
    stream.writeData(count, into: &output)
    precondition(
      output.writerIndex - before == count, "a stream wrote more or less than it offered")
    // The write itself happens after the session has returned, since a broken socket would free the
    // session.
    return output.readableBytes >= Connection.writeSize ? Int32(NGHTTP2_ERR_PAUSE.rawValue) : 0
  }

  final func sentFrame(_ frame: UnsafePointer<nghttp2_frame>) {
    let header = unsafe frame.pointee.hd
    switch header.type {
    case FrameHeader.Kind.headers, FrameHeader.Kind.data:
      if isServer {
        strikes.wroteFrame()
        budget.wroteFrame(data: header.type == FrameHeader.Kind.data ? header.length : nil)
      }
      let isEnd = header.flags & FrameHeader.endStream != 0
      guard isEnd || !isServer && header.type == FrameHeader.Kind.headers,
        let stream = box?.session.stream(header.stream_id)
      else { return }
      stream.wasWritten = true
      if !isEnd { return }
      stream.isLocalClosed = true
      // RFC 9113, section 8.1: RST_STREAM(NO_ERROR) follows a response that ends before the
      // request.
      if isServer, !stream.isRemoteClosed { reset(stream, .noError) }
    case FrameHeader.Kind.resetStream:
      guard isServer else { return }
      let code = unsafe ErrorCode(rawValue: frame.pointee.rst_stream.error_code)
      if code == .noError || code == .cancel { return }
      if code == .refusedStream && !settingsAcknowledged { return }
      // MadeYouReset: the peer's error forced us to send this reset, so it counts against the
      // peer's budget.
      do throws(FrameBudget.Violation) { try budget.countReset() } catch { fault = error }
    case FrameHeader.Kind.goAway:
      let code = unsafe ErrorCode(rawValue: frame.pointee.goaway.error_code)
      if code == .noError { return }
      let debug = unsafe UnsafeBufferPointer(
        start: frame.pointee.goaway.opaque_data, count: frame.pointee.goaway.opaque_data_len)
      ending = unsafe .ended(code, String(decoding: debug, as: UTF8.self))
    default: break
    }
  }

  final func notSent(_ frame: UnsafePointer<nghttp2_frame>, error: Int) {
    let header = unsafe frame.pointee.hd
    guard header.type == FrameHeader.Kind.headers else { return }
    guard let stream = streams.first(where: { $0.id == header.stream_id }) else { return }
    if isServer {
      // libnghttp2 refused to send the header block, although ours are far smaller than its limit.
      reset(stream, .internalError)
    } else {
      stream.wasNeverSent = true
      unsentStreams.append(stream)
    }
  }
}
