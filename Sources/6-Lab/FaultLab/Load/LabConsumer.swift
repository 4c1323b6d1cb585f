internal import Checkers
internal import Client
internal import GRPC
internal import Messages
internal import Units

/// A durable consumer with two members, one that fetches and one that streams, and a replay into
/// that consumer.
actor LabConsumer {
  private typealias Service = Methods.ConsumerService

  /// Consumers select the events with at least this marker.
  static let minMarker: UInt64 = 1_000_000_000
  /// The replay begins after this many acknowledgements. It is slow enough for faults to occur
  /// while it runs.
  private static let replayAfter: UInt64 = 20
  private static let replayRate = RateLimit(permits: 5)

  private let client: LabClient
  private let recorder: Recorder
  private let name: String
  private let process: UInt32
  private var tasks: [Task<Void, Never>] = []
  private var hasReplayed = false
  private var isDraining = false
  private var failure: (any Error)?

  init(_ client: LabClient, _ recorder: Recorder, name: String) {
    self.client = client
    self.recorder = recorder
    self.name = name
    process = recorder.process()
  }

  func start(_ mode: ConsumerObservation.Mode, from offset: UInt64, seed: UInt64) async throws {
    let definition = ConsumerObservation.Definition(
      mode: mode, event: LabNames.event, minMarker: LabConsumer.minMarker, firstOffset: offset,
      maxDeliveries: 3, timeout: .milliseconds(500))
    let _: Consumer = try await client.write(
      Service.createConsumer, definition.request(name: name, markerAt: "m"))
    record(.created(definition))
    var seeds = SeededGenerator(seed: seed ^ UInt64(process) << 32)
    for streams in [false, true] {
      let member = ConsumerMember(client, recorder, consumer: name, seed: seeds.next())
      spawn {
        var member = member
        try await member.run(streams: streams)
      }
    }
    spawn { try await self.replay(from: offset) }
  }

  /// Waits until the replay has ended and nothing is pending, and records the consumer's final
  /// state.
  ///
  /// - Returns: a description of the problem, or nil if there was none.
  func drain() async throws -> String? {
    isDraining = true
    let deadline = System.now + .seconds(120)
    let last = try await client.lastOffset()
    while System.now < deadline {
      if let failure { return "a client of consumer \(name) failed: \(failure)" }
      if hasReplayed, case let state = try await state(), state.lag == 0, !state.counting {
        try await readDeadLetters()
        record(.drained(offset: last, acknowledged: state.acknowledged, lost: state.lost))
        return nil
      }
      try await Task.sleep(for: .milliseconds(50))
    }
    return "consumer \(name) was still not drained two minutes after the load ended"
  }

  func stop() { for task in tasks { task.cancel() } }

  private func spawn(_ work: @escaping @Sendable () async throws -> Void) {
    tasks.append(Task { do { try await work() } catch { failure = failure ?? error } })
  }

  private func replay(from first: UInt64) async throws {
    var last = first
    try await poll {
      let state = try await state()
      last = max(first, state.deliveredOffset)
      return state.acknowledged >= LabConsumer.replayAfter || isDraining
    }
    var request = ReplayEventsRequest(firstOffset: first, lastOffset: last)
    (request.into, request.rate) = (.consumer(name), LabConsumer.replayRate)
    var options = CallOptions()
    options.idempotencyKey = "\(name)-replay"
    record(.replaying(first: first, last: last))
    var replay = Operation()
    try await poll {
      let path = Methods.EventService.replayEvents.path
      replay = try Operation(
        decoding: await client.client.unary(path, request.encoded(), options).message)
      return true
    }
    try await poll {
      replay = try await client.read(
        Methods.OperationService.getOperation, GetOperationRequest(operation: replay.id))
      return replay.state != .running
    }
    guard replay.state == .succeeded else {
      throw LabError(.unavailable, "replay \(replay.id) ended in state \(replay.state)")
    }
    record(.replayed(done: replay.done, skipped: replay.skipped))
    hasReplayed = true
  }

  /// Repeats a step until it returns true. Errors that a fault explains are retried too.
  private func poll(_ step: () async throws -> Bool) async throws {
    while true {
      do {
        if try await step() { return }
      } catch let error as CallError where Caller.outcome(error) == .unknown {}
      try await Task.sleep(for: .milliseconds(100))
    }
  }

  private func state() async throws -> Consumer {
    try await client.read(Service.getConsumer, GetConsumerRequest(consumer: name))
  }

  private func readDeadLetters() async throws {
    var request = ListDeadLettersRequest(consumer: name)
    repeat {
      let page: ListDeadLettersResponse = try await client.read(Service.listDeadLetters, request)
      for letter in page.deadLetters { record(ConsumerObservation(letter)) }
      request.pageToken = page.nextPageToken
    } while !request.pageToken.isEmpty
  }

  private func record(_ observation: ConsumerObservation) {
    recorder.record(.consumer(name, observation), process: process, at: System.now)
  }
}
