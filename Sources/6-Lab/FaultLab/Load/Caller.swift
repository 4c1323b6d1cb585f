internal import Checkers
internal import Client
internal import GRPC
internal import Messages
internal import NIOCore
internal import Units

/// Calls the cluster through Carillon's client, and records each call and its response. Confined to
/// one event loop.
final class Caller {
  let channel: ClusterChannel
  let recorder: Recorder
  let turn: Turn
  /// The number of calls in flight. A run ends when there are none.
  private(set) var open = 0
  private var generator: SeededGenerator
  private var isClosed = false
  var onIdle: (() -> Void)?

  /// The prefix of each idempotency key. It is needed because the same seed draws the same keys,
  /// and an existing cluster may still remember the keys of an earlier run.
  private let run: String

  /// - Parameter run: a name that is unique to this run.
  init(
    turn: Turn, addresses: [Address], options: ClientOptions, recorder: Recorder, run: String,
    seed: UInt64
  ) {
    self.turn = turn
    self.recorder = recorder
    self.run = run
    generator = SeededGenerator(seed: seed)
    channel = ClusterChannel(
      turn: turn, addresses: addresses, options: options, seed: generator.next())
  }

  func draw(_ bound: UInt64) -> UInt64 { generator.below(bound) }

  /// One call, with the details that the recording and the statistics need.
  struct Request {
    var method: Messages.Method
    var bytes: Bytes
    var operation: ClientOperation
    var process: UInt32
    var due: Monotonic
    /// The idempotency key of a request that is sent more than once, each time as a separate call.
    /// If nil, the call gets a new key.
    var key: String?
    /// Whether the request was answered before. A repeat writes nothing, so it counts neither for
    /// the rate nor for the gaps between writes. If it fails, that is still an error.
    var isRepeat = false
    /// The index of the only node that is contacted. While that node is faulty, its silence does
    /// not count as an error of the cluster.
    var node: Int?
    /// Whether a rejection is a normal response, as for a compare-and-set that comes too late.
    /// Enqueues and reads of existing records must not be rejected.
    var mayBeRefused = false

    /// Returns the error that the statistics count for a failed call, or nil if they count none.
    func complaint(_ outcome: History.Outcome<Answer>, _ error: CallError) -> String? {
      if mayBeRefused, case .acknowledged = outcome { return nil }
      return "\(error)"
    }
  }

  /// Makes a call and records it.
  /// - Parameters:
  ///   - decode: decodes the response, or returns nil if it is invalid.
  ///   - then: called with the outcome after it has been recorded.
  func call(
    _ request: Request, decode: @escaping (Bytes) -> Answer?,
    then: @escaping (History.Outcome<Answer>) -> Void = { _ in }
  ) {
    open += 1
    var options = CallOptions()
    let isRead = request.operation.isRead
    options.followsLeader = request.node == nil
    if isRead {
      options.isRead = true
    } else {
      options.idempotencyKey =
        request.key ?? "\(run)-\(RecordID(generator.next()))\(RecordID(generator.next()))"
    }
    let number = recorder.begin(
      request.operation, key: options.idempotencyKey ?? "", process: request.process, at: turn.now)
    let handle = CallHandle()
    handle.call = channel.unary(request.method.path, request.bytes, options) { [self] result in
      // The turn's time is when the turn began. Using it could record a response before it arrived.
      let now = System.now
      var tries = UInt32(handle.call?.attempts ?? 1)
      handle.call = nil
      var outcome = History.Outcome<Answer>.unknown
      var index = LogIndex.zero
      var complaint: String?
      switch result {
      case .success(let reply):
        index = Caller.index(reply.trailers)
        if let answer = decode(reply.message) {
          outcome = .acknowledged(answer)
        } else {
          complaint = "cannot decode a response"
        }
      case .failure(let error):
        index = Caller.index(error.trailers)
        outcome = Caller.outcome(error)
        complaint = request.complaint(outcome, error)
      }
      // If the request may have been sent more than once, `index` is only an upper bound.
      if !isRead, request.key != nil || !Caller.isOfEntry(index, outcome) { tries = max(tries, 2) }
      recorder.end(number, outcome, index: index, tries: tries, at: now)
      recorder.add(
        Recorder.Sample(
          due: request.due, ended: now, isAcknowledged: complaint == nil,
          isWrite: !isRead && !request.isRepeat, node: request.node, error: complaint))
      open -= 1
      then(outcome)
      if open == 0 { onIdle?() }
    }
  }

  /// Whether the response shows that the entry at `index` created the execution. A node that
  /// forwarded a write may forward it again after a leader change. The repeat is then answered at a
  /// later entry than the one that decided the write, without the caller knowing.
  private static func isOfEntry(_ index: LogIndex, _ outcome: History.Outcome<Answer>) -> Bool {
    guard case .acknowledged(.execution(let id, _)) = outcome else { return false }
    return id.index == index
  }

  static func index(_ trailers: Metadata) -> LogIndex {
    trailers["carillon-index"].flatMap { UInt64($0) }.map { LogIndex($0) } ?? .zero
  }

  /// Maps an error to what is known about the call's effect.
  static func outcome(_ error: CallError) -> History.Outcome<Answer> {
    guard error.isFromServer else { return .unknown }
    let failure = Failure(
      code: StatusCode(rawValue: error.status.code.rawValue) ?? .unknown,
      message: error.status.message,
      details: error.status.details.isEmpty ? nil : error.status.details)
    if let known = Answer.Refusal(rawValue: failure.reason.rawValue) {
      return .acknowledged(.refused(known))
    }
    switch error.status.code {
    case .invalidArgument, .failedPrecondition, .notFound, .alreadyExists, .permissionDenied,
      .unimplemented, .aborted, .outOfRange:
      return .refused
    default: return .unknown
    }
  }

  func close() {
    guard !isClosed else { return }
    isClosed = true
    channel.close()
  }
}

private final class CallHandle {
  var call: UnaryCall?
}

/// A unique number that identifies a payload.
enum Marker {
  static func bytes(_ marker: UInt64, paddedTo size: Int = 0) -> Bytes {
    let text = "{\"m\":\(marker)}"
    guard size > text.utf8.count else { return Bytes(text.utf8) }
    return Bytes(text.utf8) + padding.prefix(size - text.utf8.count)
  }

  private static let padding = Bytes(repeating: UInt8(ascii: " "), count: 1 << 20)

  static func read(_ bytes: Bytes) -> UInt64? {
    let text = String(decoding: bytes.prefix { $0 != UInt8(ascii: " ") }, as: UTF8.self)
    guard text.hasPrefix("{\"m\":"), text.hasSuffix("}") else { return nil }
    return UInt64(text.dropFirst(5).dropLast())
  }
}
