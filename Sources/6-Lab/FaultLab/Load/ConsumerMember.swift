internal import Checkers
internal import Client
internal import GRPC
internal import Messages
internal import Units

/// One client of a durable consumer. It acknowledges most deliveries, rejects some, and ignores a few.
struct ConsumerMember: Sendable {
  private let client: LabClient
  private let recorder: Recorder
  private let consumer: String
  private let process: UInt32
  private var generator: SeededGenerator

  private static let credit: UInt32 = 4

  init(_ client: LabClient, _ recorder: Recorder, consumer: String, seed: UInt64) {
    self.client = client
    self.recorder = recorder
    self.consumer = consumer
    process = recorder.process()
    generator = SeededGenerator(seed: seed)
  }

  /// Consumes until the task is cancelled, and starts over after each error that a fault explains.
  mutating func run(streams: Bool) async throws {
    while !Task.isCancelled {
      record(.fetching)
      do {
        if streams { try await consume() } else { try await fetch() }
      } catch let error as CallError where Caller.outcome(error) == .unknown {
        try await Task.sleep(for: .milliseconds(10))
      }
    }
  }

  private mutating func fetch() async throws {
    typealias Service = Methods.ConsumerService
    let response: FetchResponse = try await client.read(
      Service.fetch,
      FetchRequest(consumer: consumer, count: ConsumerMember.credit, wait: .seconds(1)))
    if let gap = response.gap { record(ConsumerObservation(gap)) }
    for delivery in response.deliveries { record(delivery) }
    for delivery in response.deliveries {
      guard let (reply, mark) = beginReply(to: delivery) else { continue }
      let unknown: [DeliveryMark]
      if reply == .acknowledge {
        let request = AcknowledgeRequest(consumer: consumer, marks: [mark])
        unknown = try await client.write(Service.acknowledge, request, as: AcknowledgeResponse.self)
          .unknown
      } else {
        let request = RejectRequest(consumer: consumer, marks: [mark], final: reply == .final)
        unknown = try await client.write(Service.reject, request, as: RejectResponse.self).unknown
      }
      if unknown.isEmpty { record(.confirmed(reply, offset: mark.offset, token: mark.token)) }
    }
  }

  private mutating func consume() async throws {
    var options = CallOptions()
    options.timeout = .zero
    let open = ConsumeRequest(sequence: 1, message: .open(.init(consumer: consumer)))
    let stream = client.client.stream(
      Methods.ConsumerService.consume.path, open.encoded(), options, keepsOpen: true)
    defer { stream.cancel() }
    // The replies that await confirmation, by sequence number. The token serves as the sequence
    // number.
    var awaited: [UInt64: ConsumerObservation] = [:]
    for try await bytes in stream {
      switch try ConsumeResponse(decoding: bytes).message {
      case .result(let result) where result.sequence == open.sequence:
        stream.send(ConsumeRequest(message: .credit(.init(count: ConsumerMember.credit))).encoded())
      case .result(let result):
        guard let confirmation = awaited.removeValue(forKey: result.sequence) else { continue }
        if result.error == nil, result.unknown.isEmpty { record(confirmation) }
      case .delivery(let delivery):
        record(delivery)
        stream.send(ConsumeRequest(message: .credit(.init(count: 1))).encoded())
        guard let (reply, mark) = beginReply(to: delivery) else { continue }
        awaited[mark.token] = .confirmed(reply, offset: mark.offset, token: mark.token)
        let message: ConsumeRequest.Message =
          reply == .acknowledge
          ? .acknowledge(.init(marks: [mark]))
          : .reject(.init(marks: [mark], final: reply == .final))
        stream.send(ConsumeRequest(sequence: mark.token, message: message).encoded())
      case .gap(let gap): record(ConsumerObservation(gap))
      case .mark, nil: break
      }
    }
  }

  /// Draws and records a reply. Returns nil to let the delivery time out.
  private mutating func beginReply(to delivery: Delivery) -> (
    ConsumerObservation.Reply, DeliveryMark
  )? {
    let reply: ConsumerObservation.Reply
    // An event that has failed once is likely to fail again, so that some events exhaust their
    // deliveries.
    switch generator.below(delivery.count > 1 ? 25 : 100) {
    case 0: return nil
    case 1: reply = .final
    case 2..<10: reply = .reject
    default: reply = .acknowledge
    }
    let mark = DeliveryMark(offset: delivery.event?.offset ?? 0, token: delivery.token)
    record(.replying(reply, offset: mark.offset, token: mark.token))
    return (reply, mark)
  }

  private func record(_ delivery: Delivery) {
    record(ConsumerObservation(delivery, marker: Marker.read(delivery.event?.payload ?? [])))
  }

  private func record(_ observation: ConsumerObservation) {
    recorder.record(.consumer(consumer, observation), process: process, at: System.now)
  }
}
