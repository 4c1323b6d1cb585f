import Replica
import Storage
import Units

/// Calls that the replica has not answered yet. Slots are reused, so that a call allocates nothing
/// here.
struct CallTable {
  /// Whether the call that a query belongs to may be repeated.
  enum ClientRead { case repeatable, unrepeatable }

  struct Pending {
    /// Nil if the result is sent to `call` unchanged.
    var completion: NodeCompletion?
    /// The call itself, if it may be routed again.
    var call: NodeCall?
    /// For a write: the failpoint to pass before the answer is sent.
    var failpoint: Failpoint?
    /// Set for a query that a client is waiting for.
    var clientRead: ClientRead?
    /// For a join request: called with the new node's ID instead of `completion`.
    var joined: ((NodeID) -> Void)?

    func complete(_ answer: NodeAnswer) {
      if let completion { completion(answer) } else { call?.finish(answer) }
    }
  }

  private struct Slot {
    var generation: UInt32
    var pending: Pending?
  }

  private var slots: [Slot] = []
  private var free: [UInt32] = []
  private let limit: Int

  init(limit: Int) { self.limit = limit }

  var count: Int { slots.count - free.count }

  /// Adds a call. Returns nil if `limit` calls are already open.
  mutating func add(_ pending: consuming Pending) -> CallID? {
    if let index = free.popLast() {
      slots[Int(index)].pending = pending
      return CallID(UInt64(slots[Int(index)].generation) << 32 | UInt64(index))
    }
    guard slots.count < limit else { return nil }
    slots.append(Slot(generation: 1, pending: pending))
    return CallID(1 << 32 | UInt64(slots.count - 1))
  }

  /// Removes and returns the call, or returns nil if no open call has this ID.
  mutating func remove(_ id: CallID) -> Pending? {
    let index = Int(id.rawValue & 0xFFFF_FFFF)
    guard index < slots.count, UInt64(slots[index].generation) == id.rawValue >> 32 else {
      return nil
    }
    guard let pending = slots[index].pending.take() else { return nil }
    slots[index].generation &+= 1
    free.append(UInt32(index))
    return pending
  }

  /// Removes and returns the open calls that match, in no particular order.
  mutating func removeAll(where matches: (Pending) -> Bool = { _ in true }) -> [Pending] {
    var all: [Pending] = []
    for index in slots.indices {
      guard let pending = slots[index].pending, matches(pending) else { continue }
      all.append(pending)
      slots[index].pending = nil
      slots[index].generation &+= 1
      free.append(UInt32(index))
    }
    return all
  }
}
