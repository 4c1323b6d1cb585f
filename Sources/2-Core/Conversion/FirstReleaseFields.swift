import Messages
import StateMachine
import Units

/// Release 0.1.0 logged a request as it came, and ignored the fields that it did not know. A later client
/// may have sent such fields, and the replay must not act on them either.
enum FirstReleaseFields {
  /// The numbers of the fields that a message had in that release.
  private struct Shape {
    let numbers: [ClosedRange<Int>]
    let inner: [Int: Shape]

    init(_ numbers: ClosedRange<Int>..., inner: [Int: Shape] = [:]) {
      (self.numbers, self.inner) = (numbers, inner)
    }

    /// A malformed message stays as it is, so that apply rejects it.
    func known(_ bytes: Bytes) -> Bytes {
      var (kept, cursor) = (Bytes(), FieldCursor(bytes.indices))
      while cursor.next(in: bytes.span) {
        let number = Int(cursor.number)
        guard numbers.contains(where: { $0.contains(number) }) else { continue }
        if let shape = inner[number], cursor.wire == .bytes {
          kept.appendField(number, content: shape.known(Bytes(bytes[cursor.contents])))
        } else {
          kept += bytes[cursor.start..<cursor.position]
        }
      }
      return cursor.isMalformed ? bytes : kept
    }
  }

  /// Returns the command as release 0.1.0 read it.
  static func known(_ item: CommandBatchReader.Item, _ kind: CommandKind) -> CommandBatchReader.Item
  {
    requests[kind].map { item.replacing(body: $0.known(Bytes(item.body))) } ?? item
  }

  private static let enqueueRequest = Shape(
    1...10, 16...31, inner: [19: deduplication, 20: retryPolicy, 21: timeouts, 29: target])
  private static let deduplication = Shape(1...3)
  private static let retryPolicy = Shape(1...8)
  private static let timeouts = Shape(1...6)
  private static let target = Shape(1...5)
  private static let complete = Shape(1...7, inner: [5: eventDraft, 6: enqueueRequest])
  private static let eventDraft = Shape(1...9)
  // That release knew `signal`, but did not turn it into an exit code.
  private static let fail = Shape(1...5, 7...15, inner: [13: eventDraft])
  private static let logChunk = Shape(1...9)
  private static let hello = Shape(1...15)
  private static let job = Shape(
    1...33, 40...47,
    inner: [
      11: retryPolicy, 12: timeouts, 13: concurrency, 21: deduplication, 23: target,
      24: resourceLimits, 27: retention,
    ])
  private static let concurrency = Shape(1...3)
  private static let resourceLimits = Shape(1...9)
  private static let retention = Shape(1...3)
  private static let schedule = Shape(1...14, 16...33, 40...55)
  private static let queue = Shape(1...13, 16...19, 30...36)
  private static let settings = Shape(1...41, inner: [27: retention])

  private static let requests: [CommandKind: Shape] = [
    .enqueue: enqueueRequest,
    .enqueueBatch: Shape(1...1, inner: [1: enqueueRequest]),
    .complete: Shape(1...3, inner: [3: complete]),
    .fail: Shape(1...3, inner: [3: fail]),
    .appendLogs: Shape(1...3, inner: [3: logChunk]),
    .reportProgress: Shape(1...3),
    .extendLease: Shape(1...3),
    .publishEvents: Shape(1...2, inner: [1: eventDraft]),
    .openSession: Shape(1...1, inner: [1: hello]),
    .closeSession: Shape(1...4),
    .drainWorker: Shape(1...4),
    .createJob: Shape(1...2, inner: [1: job]),
    .updateJob: Shape(1...4, inner: [1: job]),
    .deleteJob: Shape(1...4),
    .enableJob: Shape(1...2),
    .disableJob: Shape(1...3),
    .executeJob: Shape(1...11, inner: [8: target]),
    .applyJobs: Shape(1...4, inner: [1: job]),
    .createSchedule: Shape(1...2, inner: [1: schedule]),
    .updateSchedule: Shape(1...4, inner: [1: schedule]),
    .deleteSchedule: Shape(1...3),
    .pauseSchedule: Shape(1...3),
    .resumeSchedule: Shape(1...1),
    .triggerSchedule: Shape(1...4),
    .cancelExecution: Shape(1...4),
    .applyModule: Shape(1...5),
    .enableModule: Shape(1...2),
    .disableModule: Shape(1...3),
    .deleteModule: Shape(1...3),
    .updateQueue: Shape(1...4, inner: [1: queue]),
    .pauseQueue: Shape(1...3),
    .resumeQueue: Shape(1...1),
    .updateSettings: Shape(1...4, inner: [1: settings]),
    .release: Shape(1...3),
  ]
}
