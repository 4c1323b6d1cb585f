public import Messages
public import Units

/// Tracks the position in a stream of responses, and builds the request that resumes it.
public protocol StreamCursor: Sendable {
  var path: String { get }
  /// The request for everything after the responses seen so far, or nil if the stream cannot be
  /// resumed.
  var request: Bytes? { get }
  /// The position after the last response, as text. Nil if the stream has no positions.
  var position: String? { get }

  /// Records a response. Returns false if it only repeats one from an earlier attempt.
  mutating func advance(past response: Bytes) throws(Failure) -> Bool
}

/// The cursor of `Subscribe`. A position is the offset of the last event that the server examined.
public struct EventCursor: StreamCursor {
  private let first: SubscribeRequest
  private var last: UInt64?
  private var isLive = false

  public init(_ request: SubscribeRequest, after offset: UInt64? = nil) {
    first = request
    last = offset
  }

  public var path: String { Methods.EventService.subscribe.path }
  public var position: String? { last.map { String($0) } }

  public var request: Bytes? {
    var request = first
    if let last { request.start = .offset(last == .max ? last : last + 1) }
    return request.encoded()
  }

  public mutating func advance(past response: Bytes) throws(Failure) -> Bool {
    switch try SubscribeResponse(decoding: response).item {
    case .event(let event):
      last = event.offset
      // A request that resumes at an offset no longer carries the start time, so the filter is
      // applied here.
      if case .startTime(let start)? = first.start, let time = event.time { return time >= start }
    case .gap(let gap): last = gap.lastOffset
    case .mark(let mark):
      last = max(last ?? 0, mark.offset)
      if mark.live, isLive { return false }
      isLive = isLive || mark.live
    case nil: break
    }
    return true
  }
}

/// The cursor of `FollowExecution`.
public struct ExecutionCursor: StreamCursor {
  private var next: FollowExecutionRequest
  private var progress: ExecutionProgress?

  public init(_ request: FollowExecutionRequest) { next = request }

  public var path: String { Methods.ExecutionService.followExecution.path }
  public var position: String? { next.position }
  public var request: Bytes? { next.encoded() }

  public mutating func advance(past response: Bytes) throws(Failure) -> Bool {
    let response = try FollowExecutionResponse(decoding: response)
    defer { next.position = response.position }
    // Each attempt receives the current progress and the final state again, regardless of its
    // position.
    switch response.item {
    case .progress(let new):
      defer { progress = new }
      return new != progress
    case .state: return response.position != next.position
    case .line, nil: return true
    }
  }
}

/// The cursor of `DownloadBundle`.
public struct BundleCursor: StreamCursor {
  private var next: DownloadBundleRequest
  private var isComplete = false

  public init(_ request: DownloadBundleRequest) { next = request }

  public var path: String { Methods.ModuleService.downloadBundle.path }
  public var position: String? { nil }
  public var request: Bytes? { isComplete ? nil : next.encoded() }

  public mutating func advance(past response: Bytes) throws(Failure) -> Bool {
    let chunk = try DownloadBundleResponse(decoding: response)
    next.offset = chunk.offset + UInt64(chunk.data.count)
    isComplete = next.offset >= chunk.size
    return true
  }
}

/// The cursor of a stream without positions, which can only be reopened before its first response.
public struct StartCursor: StreamCursor {
  public let path: String
  public private(set) var request: Bytes?

  public init(path: String, request: Bytes) {
    self.path = path
    self.request = request
  }

  public var position: String? { nil }

  public mutating func advance(past response: Bytes) -> Bool {
    request = nil
    return true
  }
}
