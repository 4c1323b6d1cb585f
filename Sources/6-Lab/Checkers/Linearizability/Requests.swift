public import Units

/// A request as the log sees it: the calls under one idempotency key, up to a rejection.
public struct LoggedRequest: Hashable, Sendable {
  public var process: UInt32
  public var operation: ClientOperation
  /// When the first call began.
  public var began: UInt64
  /// When the first response arrived, or `UInt64.max` if none did.
  public var ended: UInt64
  public var answer: Answer?
  /// An index that the log had reached when the request was answered, or zero if no response named
  /// one.
  public var index: LogIndex
  /// Whether the request was sent only once. If so, `index` is exactly where it was decided, and
  /// not just an upper bound.
  public var isExact: Bool

  /// Whether the request has a response that names a log index.
  var hasIndex: Bool { answer != nil && index != .zero }
}

extension Recording {
  /// The requests of all calls, in the order in which they began. Requests that the cluster
  /// certainly did not accept are omitted.
  public var requests: [LoggedRequest] {
    var requests: [LoggedRequest] = []
    var keyed: [Name: Int] = [:]
    var rejections: [Name: Answer] = [:]
    // For each request, whether all its calls so far were rejected.
    var isVoid: [Bool] = []
    for call in calls {
      let answer = call.answer
      let request = LoggedRequest(
        process: call.process, operation: call.operation, began: call.began,
        ended: answer == nil ? .max : call.ended, answer: answer,
        index: answer == nil ? .zero : call.index,
        isExact: call.tries <= 1 && call.index != .zero)
      guard !call.key.isEmpty else {
        if call.outcome != .refused {
          requests.append(request)
          isVoid.append(false)
        }
        continue
      }
      let name = Name(process: call.process, key: call.key)
      if let index = keyed[name], case .refused? = requests[index].answer {
        (rejections[name], keyed[name]) = (requests[index].answer, nil)
      }
      // A repeated rejection counts as one request.
      if answer != nil, answer == rejections[name] { continue }
      guard let index = keyed[name] else {
        keyed[name] = requests.count
        requests.append(request)
        isVoid.append(call.outcome == .refused)
        continue
      }
      if call.outcome == .refused { continue }
      if isVoid[index] {
        // The earlier calls had no effect, so this one counts as the first.
        requests[index].answer = answer
        requests[index].ended = request.ended
        requests[index].index = request.index
        requests[index].isExact = request.isExact
        isVoid[index] = false
        continue
      }
      // The request was repeated before its response arrived, so either call may have decided it.
      if call.began < requests[index].ended { requests[index].isExact = false }
      if answer != nil, request.ended < requests[index].ended {
        // The earliest response counts, even if the request was repeated meanwhile.
        requests[index].answer = answer
        requests[index].ended = request.ended
        requests[index].index = request.index
        requests[index].isExact = false
      }
    }
    return zip(requests, isVoid).filter { !$0.1 }.map(\.0)
  }

  struct Name: Hashable {
    var process: UInt32
    var key: String
  }
}
