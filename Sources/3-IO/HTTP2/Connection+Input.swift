internal import CNghttp2
internal import NIOCore
internal import Units

/// Reads input: turns bytes into frames, and passes the frames to streams.
extension Connection {
  /// Passes received bytes to the session. While the connection ends, they are read but discarded,
  /// so that the socket is not reset and the GOAWAY is not lost.
  final func received(_ buffer: ByteBuffer) {
    guard phase == .open else { return }
    if !inBurst {
      inBurst = true
      willRead()
      lastRead = now
      if isServer { budget.beginBurst(now: now) }
    }
    unsafe buffer.withUnsafeReadableBytes { bytes in unsafe feed(bytes) }
    didRead()
  }

  final func burstEnded() {
    inBurst = false
  }

  private func feed(_ bytes: UnsafeRawBufferPointer) {
    guard let box else { return }
    var blocks: [(start: Int, headers: ContinuedHeaders)] = []
    if isServer {
      var violation: FrameBudget.Violation?
      unsafe scanner.scan(bytes) { frame, start in
        do throws(FrameBudget.Violation) {
          try budget.count(frame, isOpen: { box.session.isOpen($0) })
          // Shorten strings only if the limit rejects them anyway. With a higher limit, a call
          // would be served with a shortened string.
          if let headers = ContinuedHeaders(frame), headerLimit <= LongStrings.maxBytes {
            blocks.append((start, headers))
          }
          return true
        } catch {
          violation = error
          return false
        }
      }
      if let violation { return end(violation.code, violation.name) }
    }
    var position = 0
    for (start, headers) in blocks {
      // This piece ends with a frame's header, so an earlier held block is not held beyond it.
      unsafe holdOrPass(UnsafeRawBufferPointer(rebasing: bytes[position..<start]))
      (position, continuedHeaders) = (start, headers)
    }
    unsafe holdOrPass(UnsafeRawBufferPointer(rebasing: bytes[position...]))
  }

  private func holdOrPass(_ bytes: UnsafeRawBufferPointer) {
    guard continuedHeaders != nil else { return unsafe pass(bytes) }
    guard let released = unsafe continuedHeaders?.add(bytes) else { return }
    continuedHeaders = nil
    unsafe released.withUnsafeBytes { unsafe pass($0) }
  }

  private func pass(_ bytes: UnsafeRawBufferPointer) {
    guard let box, phase == .open else { return }
    inSession = true
    let error = unsafe box.session.receive(bytes)
    inSession = false
    if let fault { return end(fault.code, fault.name) }
    if let error {
      if error == Int(NGHTTP2_ERR_BAD_CLIENT_MAGIC.rawValue) {
        return unsafe refuseForeignProtocol(bytes)
      }
      return end(.protocolError, Session.text(error))
    }
    if box.session.wantsWrite || !box.session.wantsRead { wantsFlush() }
  }

  /// Rejects a client whose first bytes are not an HTTP/2 preface. An HTTP/1 client gets a response
  /// that it can read.
  private func refuseForeignProtocol(_ bytes: UnsafeRawBufferPointer) {
    let first = unsafe bytes.first ?? 0
    if first >= UInt8(ascii: "A"), first <= UInt8(ascii: "Z") {
      let text = "This port speaks gRPC over HTTP/2 with prior knowledge.\n"
      output.writeString(
        "HTTP/1.1 505 HTTP Version Not Supported\r\ncontent-type: text/plain\r\n"
          + "content-length: \(text.utf8.count)\r\nconnection: close\r\n\r\n\(text)")
    }
    end(.protocolError, "preface", withGoAway: false)
  }

  // MARK: Callbacks of the session

  final func beginHeaders(id: Int32, isRequest: Bool) -> Int32 {
    headerListSize = 0
    receiving = nil
    guard isRequest else {
      receiving = box?.session.stream(id)
      return 0
    }
    guard isServer, phase == .open, let stream = makeStream() else {
      reset(id: id, .refusedStream)
      return 0
    }
    add(stream, id: id)
    unsafe nghttp2_session_set_stream_user_data(
      session, id, Unmanaged.passUnretained(stream).toOpaque())
    receiving = stream
    return 0
  }

  final func header(name: UnsafeBufferPointer<UInt8>, value: UnsafeBufferPointer<UInt8>) -> Int32 {
    headerListSize += name.count + value.count + 32
    if headerListSize > limits.hardHeaderList {
      fault = FrameBudget.Violation(name: "header_list")
      return Int32(NGHTTP2_ERR_CALLBACK_FAILURE.rawValue)
    }
    if headerListSize <= headerLimit {
      unsafe receiving?.received(name: name, value: value)
    }
    return 0
  }

  final func receivedData(id: Int32, _ chunk: UnsafeBufferPointer<UInt8>) -> Int32 {
    // Return the bytes to the connection's window immediately, so that one slow reader does not
    // block the other streams (vmagamedov/grpclib#67).
    unsafe nghttp2_session_consume_connection(session, chunk.count)
    if let stream = box?.session.stream(id) { unsafe stream.receivedData(chunk) }
    return 0
  }

  final func receivedFrame(_ frame: UnsafePointer<nghttp2_frame>) -> Int32 {
    let header = unsafe frame.pointee.hd
    switch header.type {
    case FrameHeader.Kind.headers:
      if let stream = receiving {
        receiving = nil
        let isFirst = stream.awaitsHeaders
        stream.awaitsHeaders = false
        if header.flags & FrameHeader.endStream != 0 { stream.isRemoteClosed = true }
        stream.receivedHeaders(
          isFirst: isFirst, isTooLarge: headerListSize > headerLimit)
        if header.flags & FrameHeader.endStream != 0 { stream.receivedEnd() }
      }
    case FrameHeader.Kind.data:
      if header.flags & FrameHeader.endStream != 0,
        let stream = box?.session.stream(header.stream_id)
      {
        stream.isRemoteClosed = true
        stream.receivedEnd()
      }
    case FrameHeader.Kind.resetStream:
      // No more frames of this stream may follow.
      box?.session.stream(header.stream_id)?.isRemoteClosed = true
    case FrameHeader.Kind.settings: receivedSettings(header.flags)
    case FrameHeader.Kind.ping:
      unsafe receivedPing(header.flags, frame.pointee.ping.opaque_data)
    case FrameHeader.Kind.goAway:
      let goAway = unsafe frame.pointee.goaway
      let debug = unsafe UnsafeBufferPointer(
        start: goAway.opaque_data, count: min(goAway.opaque_data_len, 256))
      receivedGoAway = true
      unsafe self.goAway(
        last: goAway.last_stream_id, code: ErrorCode(rawValue: goAway.error_code),
        debug: String(decoding: debug, as: UTF8.self))
    default: break
    }
    return fault == nil ? 0 : Int32(NGHTTP2_ERR_CALLBACK_FAILURE.rawValue)
  }

  private func receivedSettings(_ flags: UInt8) {
    if flags & FrameHeader.acknowledgement != 0 {
      settingsAcknowledged = true
    } else if !isReady {
      isReady = true
      becameReady()
    }
  }

  private typealias PingBytes = (UInt8, UInt8, UInt8, UInt8, UInt8, UInt8, UInt8, UInt8)

  private func receivedPing(_ flags: UInt8, _ data: PingBytes) {
    if flags & FrameHeader.acknowledgement != 0 {
      keepalive.acknowledged()
      if data.0 == Connection.drainPing, case .noticed = drain { sendFinalGoAway() }
    } else if isServer, strikes.received(now: now, hasOpenStreams: openStreams > 0) {
      fault = FrameBudget.Violation(name: "too_many_pings")
    }
  }

  final func streamClosed(id: Int32, code: ErrorCode) {
    guard let stream = box?.session.stream(id) else { return }
    if receiving === stream { receiving = nil }
    remove(stream)
    budget.ended(
      id, isGood: stream.isLocalClosed && code == .noError, isEarly: !stream.isRemoteClosed)
    stream.connection = nil
    if stream.wasNeverSent {
      stream.closed(.refusedStream, wasSent: false, connectionEnd: nil)
    } else {
      stream.closed(code, wasSent: true, connectionEnd: nil)
    }
  }
}
