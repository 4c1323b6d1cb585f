internal import Units

/// Holds back a header block that comes in several frames until it is complete, so that `LongStrings`
/// can shorten it. `FrameBudget` bounds its size.
struct ContinuedHeaders {
  /// The header of the HEADERS frame. libnghttp2 has already read these nine bytes, so the frame's
  /// length must not change.
  private let first: FrameHeader
  /// All bytes received after those nine.
  private var held: Bytes = []
  /// The complete CONTINUATION frames, and (below) the offset at which the next frame begins.
  private var continuations: [FrameHeader] = []
  private var next: Int

  /// Returns nil unless the frame is a HEADERS frame of a valid size that will be continued.
  init?(_ frame: FrameHeader) {
    guard frame.kind == FrameHeader.Kind.headers, frame.flags & FrameHeader.endHeaders == 0,
      frame.length <= FrameHeader.maxLength
    else { return nil }
    first = frame
    next = frame.length
  }

  /// Adds received bytes. Returns the bytes to pass to libnghttp2 in place of all held ones, or nil
  /// while more are needed. An unexpected frame also ends the wait, and libnghttp2 then reports it.
  mutating func add(_ bytes: some Sequence<UInt8>) -> Bytes? {
    held.append(contentsOf: bytes)
    while held.count >= next + FrameHeader.size {
      let frame = FrameHeader(held[next..<next + FrameHeader.size])
      guard frame.kind == FrameHeader.Kind.continuation, frame.stream == first.stream,
        frame.length <= FrameHeader.maxLength
      else { return held }
      let end = next + FrameHeader.size + frame.length
      guard end <= held.count else { return nil }
      continuations.append(frame)
      next = end
      if frame.flags & FrameHeader.endHeaders != 0 { return shortened() ?? held }
    }
    return nil
  }

  /// Returns the same frames with a shortened block. The last frames may be empty.
  private func shortened() -> Bytes? {
    guard next > LongStrings.maxBytes, let fragment = firstFragment else { return nil }
    var block = Bytes(held[fragment])
    var start = first.length
    for frame in continuations {
      start += FrameHeader.size
      block += held[start..<start + frame.length]
      start += frame.length
    }
    guard var rest = LongStrings.shortened(block)?[...] else { return nil }
    var result = Bytes(held[..<first.length])
    result.replaceSubrange(fragment, with: rest.prefix(fragment.count))
    rest = rest.dropFirst(fragment.count)
    for var frame in continuations {
      frame.length = min(frame.length, rest.count)
      result += frame.bytes + rest.prefix(frame.length)
      rest = rest.dropFirst(frame.length)
    }
    return result + held[next...]
  }

  /// The HEADERS frame's payload without priority and padding (RFC 9113, section 6.2).
  private var firstFragment: Range<Int>? {
    let isPadded = first.flags & FrameHeader.padded != 0
    let start = (isPadded ? 1 : 0) + (first.flags & FrameHeader.prioritized != 0 ? 5 : 0)
    let end = first.length - (isPadded ? Int(held[0]) : 0)
    return start <= end ? start..<end : nil
  }
}
