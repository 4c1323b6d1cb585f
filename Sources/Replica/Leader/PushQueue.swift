import DequeModule
import StateMachine
import Units

/// Leases on their way to their sessions, in the order of their grants. So a worker that has
/// received one has received all before it, which is what `lastGrant` means.
struct PushQueue: Sendable {
  enum State: Sendable {
    /// Indirect, because a grant is large and most leases need no read.
    indirect case reading(Grant)
    /// Nil if the lease could not be read. It is skipped, and sent again when the session attaches.
    case ready(Bytes?)
  }

  struct Push: Sendable {
    let session: RecordID
    let epoch: UInt64
    let grantNumber: UInt64
    var state: State
    /// How many of the following pushes have to be ready before this one leaves.
    fileprivate var followers = 0

    init(session: RecordID, epoch: UInt64, grant: Grant, lease: Bytes? = nil) {
      (self.session, self.epoch, grantNumber) = (session, epoch, grant.number)
      state = if let lease { .ready(lease) } else { .reading(grant) }
    }
  }

  private(set) var pushes: Deque<Push> = []
  private(set) var first: UInt64 = 0
  /// The index of the first push to a poll since `popReady` was last called.
  private var firstToPoll: Int?

  /// Returns its number. A poll is answered once, so what one turn grants to polls leaves together.
  mutating func append(_ push: Push, isToPoll: Bool = false) -> UInt64 {
    if isToPoll, let firstToPoll {
      pushes[firstToPoll].followers = pushes.count - firstToPoll
    } else if isToPoll {
      firstToPoll = pushes.count
    }
    pushes.append(push)
    return first + UInt64(pushes.count) - 1
  }

  func grant(_ number: UInt64) -> Grant? {
    guard number >= first, number - first < UInt64(pushes.count) else { return nil }
    guard case .reading(let grant) = pushes[Int(number - first)].state else { return nil }
    return grant
  }

  /// Sets the encoded lease; nil if it is not to be sent after all.
  mutating func finish(_ number: UInt64, _ lease: Bytes?) {
    guard number >= first, number - first < UInt64(pushes.count) else { return }
    pushes[Int(number - first)].state = .ready(lease)
  }

  /// Removes and returns the oldest push, if its lease was read.
  mutating func popReady() -> Push? {
    firstToPoll = nil
    while let followers = pushes.first?.followers, case .ready = pushes[followers].state {
      if followers == 0 {
        first += 1
        return pushes.removeFirst()
      }
      pushes[0].followers -= 1
    }
    return nil
  }
}
