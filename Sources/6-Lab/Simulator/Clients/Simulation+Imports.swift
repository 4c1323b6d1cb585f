import Definitions
import Messages
import StateMachine
import Units

/// A client that sends batches that are too large for one entry, so that faults occur between their
/// steps. Its executions are delayed until after the end of the run.
struct Importer {
  static let job = "import"
  static let maxBatches = 3

  /// The size of each batch that was sent.
  var sizes: [Int] = []
  /// The payload of each execution that a response has named.
  var acknowledged: [RecordID: Bytes] = [:]

  static func payload(batch: Int, index: Int) -> Bytes { Bytes("[\(batch),\(index)]".utf8) }

  /// Whether a payload came from the importer. No other client's payload is an array.
  static func isOwn(_ payload: Bytes) -> Bool { payload.first == UInt8(ascii: "[") }
}

extension Simulation {
  func sendBatch() {
    let batch = clients.importer.sizes.count
    guard !clients.isClosing, batch < Importer.maxBatches else { return }
    // Sometimes the next batch is sent before this one is complete.
    let pause = random.clients.happens(300) ? 20 : random.clients.draw(200...1_500)
    queue.add(.client(.batch), at: now + .milliseconds(Int64(pause)))
    let size = Int(random.clients.draw(1_001...1_200))
    var request = EnqueueRequest(job: Importer.job)
    request.delay = .hours(24 * 300)
    // With these labels, a step is limited by size. Without them, it is limited by count.
    if random.clients.happens(500) {
      request.labels = (0..<8).map { Label("l\($0)", String(repeating: "v", count: 50)) }
    }
    let hasKeys = random.clients.happens(500)
    do throws(Refusal) {
      var items = try EnqueueItemsCommand.Writer(requests: size, size: 0)
      for index in 0..<size {
        request.payload = Importer.payload(batch: batch, index: index)
        if hasKeys { request.dedupKey = "\(batch)-\(index)" }
        try items.add(request, repeatsLabels: index > 0)
      }
      clients.importer.sizes.append(size)
      ask(ClientCommands.keyed(.enqueueItems, "batch \(batch)", items.finished()), .batch(batch))
    } catch {
      fail("cannot encode batch \(batch): \(error)")
    }
  }

  func acknowledge(batch: Int, _ bytes: Bytes) {
    let responses = (try? EnqueueBatchResponse(decoding: bytes))?.responses ?? []
    let size = clients.importer.sizes[batch]
    guard responses.count == size else {
      return fail("batch \(batch) has \(size) items, but its response has \(responses.count)")
    }
    for (index, response) in responses.enumerated() {
      guard let id = RecordID(text: response.execution), clients.importer.acknowledged[id] == nil
      else {
        return fail(
          "item \(index) of batch \(batch) got the invalid or duplicate ID '\(response.execution)'")
      }
      clients.importer.acknowledged[id] = Importer.payload(batch: batch, index: index)
    }
  }

  /// Checks that the store has each acknowledged execution of the batches, with its payload, and no
  /// other imported executions.
  func checkImported(_ stored: [(id: RecordID, payload: Bytes)]) {
    let wanted = clients.importer.acknowledged
    if let wrong = stored.first(where: { wanted[$0.id] != $0.payload }) {
      fail("\(wrong.id) was imported with a payload that no response named for it")
    }
    if stored.count != wanted.count {
      fail("\(wanted.count) executions of batches were acknowledged, but \(stored.count) exist")
    }
  }
}
