import DequeModule
import StateMachine
import Units

/// The leases that are on their way to their sessions, in the order of their grants. A worker that
/// has received a lease has therefore received all earlier ones, which is what `lastGrant` relies
/// on.
struct PushQueue: Sendable {
  enum State: Sendable {
    /// The lease is being read. The case is indirect because a grant is large and most leases need
    /// no read.
    indirect case reading(Grant)
    /// The encoded lease, or nil if it could not be read. In that case it is skipped, and sent
    /// again when the session attaches.
    case ready(Bytes?)
  }

  struct Push: Sendable {
    let session: RecordID
    let epoch: UInt64
    let grantNumber: UInt64
    var state: State
    /// The number of following pushes that must be ready before this one is sent.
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

  /// Appends a push and returns its number. A poll gets only one response, so all grants of one
  /// turn to polls are sent together.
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

  /// Sets the encoded lease. Nil means that the lease should not be sent after all.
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
