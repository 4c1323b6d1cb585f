/// Limits the number of concurrent transfers, in total and for each receiver, so that a hanging
/// receiver cannot take every slot.
struct TransferSlots<Transfer: AnyObject> {
  let maxRunning: Int
  let maxPerReceiver: Int
  let maxWaiting: Int
  private var running: [String: Int] = [:]
  private var waiting: [(receiver: String, transfer: Transfer)] = []

  enum SlotDecision { case runs, waits, refused }

  init(maxRunning: Int, maxPerReceiver: Int, maxWaiting: Int) {
    self.maxRunning = maxRunning
    self.maxPerReceiver = maxPerReceiver
    self.maxWaiting = maxWaiting
  }

  mutating func admit(_ transfer: Transfer, to receiver: String) -> SlotDecision {
    if running.values.reduce(0, +) < maxRunning, running[receiver, default: 0] < maxPerReceiver {
      running[receiver, default: 0] += 1
      return .runs
    }
    guard waiting.count < maxWaiting else { return .refused }
    waiting.append((receiver, transfer))
    return .waits
  }

  /// Removes a transfer from the queue, and returns whether it was still waiting.
  mutating func withdraw(_ transfer: Transfer) -> Bool {
    guard let index = waiting.firstIndex(where: { $0.transfer === transfer }) else { return false }
    waiting.remove(at: index)
    return true
  }

  /// Frees a slot, and passes it to the oldest waiting transfer of the receiver that has the fewest
  /// running.
  mutating func release(_ receiver: String) -> Transfer? {
    running[receiver] = running[receiver].flatMap { $0 > 1 ? $0 - 1 : nil }
    let counts = waiting.map { running[$0.receiver, default: 0] }
    guard let fewest = counts.min(), fewest < maxPerReceiver,
      let index = counts.firstIndex(of: fewest)
    else { return nil }
    let next = waiting.remove(at: index)
    running[next.receiver] = fewest + 1
    return next.transfer
  }
}
