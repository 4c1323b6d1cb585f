internal import Checkers
internal import Client
internal import Messages
internal import Units

/// Reads all events from a given offset, including system events, and resumes after each
/// interruption.
actor EventReader {
  private let client: Client
  private let recorder: Recorder
  private let process: UInt32
  private(set) var next: UInt64
  private var stream: MessageStream?

  init(_ client: Client, _ recorder: Recorder, from offset: UInt64) {
    self.client = client
    self.recorder = recorder
    process = recorder.process()
    next = offset
  }

  /// Reads until the task is cancelled.
  func run() async {
    while !Task.isCancelled {
      var options = CallOptions()
      options.isRead = true
      options.timeout = .zero
      let request = SubscribeRequest(
        start: .offset(next), filter: EventFilter(includeSystem: true))
      let stream = client.stream(Methods.EventService.subscribe.path, request.encoded(), options)
      self.stream = stream
      recorder.record(.resumed(offset: next), process: process, at: System.now)
      do {
        for try await bytes in stream { record(try SubscribeResponse(decoding: bytes)) }
      } catch {}
      stream.cancel()
      try? await Task.sleep(for: .milliseconds(10))
    }
  }

  /// Records that everything up to `last` was read, and stops reading.
  func end(at last: UInt64) {
    recorder.record(.end(offset: last), process: process, at: System.now)
    stream?.cancel()
  }

  private func record(_ response: SubscribeResponse) {
    let now = System.now
    switch response.item {
    case .event(let event):
      // FNV-1a over the fields that a second reader must see unchanged.
      var digest: UInt64 = 0xcbf2_9ce4_8422_2325
      for byte in Bytes(event.name.utf8) + event.payload + Bytes(event.id.utf8) {
        digest = (digest ^ UInt64(byte)) &* 0x100_0000_01b3
      }
      // The final sweep does not list the runs of the commands, so the checkers would find them lost.
      let isSchedule = event.name.hasPrefix("schedule.") && !event.key.hasPrefix(CommandLoad.prefix)
      recorder.record(
        .event(
          Observation.Event(
            offset: event.offset, id: RecordID(text: event.id) ?? .none, name: event.name,
            key: event.key, time: event.time ?? .epoch,
            cause: RecordID(text: event.causation) ?? .none,
            marker: event.name == LabNames.event ? Marker.read(event.payload) : nil,
            digest: digest,
            payload: isSchedule ? String(decoding: event.payload, as: UTF8.self) : "")),
        process: process, at: now)
      next = event.offset + 1
    case .gap(let gap):
      recorder.record(
        .skipped(first: gap.firstOffset, last: gap.lastOffset), process: process, at: now)
      next = gap.lastOffset + 1
    case .mark(let mark): if mark.offset >= next { next = mark.offset + 1 }
    case nil: break
    }
  }
}
