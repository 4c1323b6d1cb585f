internal import Units

/// The output of the current step so far, before it is put in the order of the effects.
struct Staging: Sendable {
  struct RoleReport: Equatable, Sendable {
    var isLeader: Bool
    var term: Term
    var leader: NodeID?
  }

  var effects = Effects()
  var messages: [Message] = []
  var hardStateChanged = false
  var truncateFrom: LogIndex?
  var entries: [EntryHeader] = []
  var reportedCommit = LogIndex.zero
  var reportedRole = RoleReport(isLeader: false, term: .zero, leader: nil)
  /// The alarm that the caller has set. It may fire early but never late.
  var alarm = Monotonic.distantFuture
}

extension Raft {
  mutating func emit(_ effect: Effect) { staging.effects.append(effect) }

  mutating func send(_ body: Message.Body, to peer: NodeID) {
    staging.messages.append(
      Message(
        group: group, from: id, incarnation: incarnation, to: peer, term: hardState.term,
        body: body))
  }

  mutating func reportRole() {
    let now = Staging.RoleReport(isLeader: role == .leader, term: hardState.term, leader: leader)
    guard now != staging.reportedRole else { return }
    staging.reportedRole = now
    if role == .leader {
      emit(.becameLeader(term: hardState.term, noop: leaderState.noop))
    } else {
      emit(.becameFollower(term: hardState.term, leader: leader))
    }
  }

  /// Requests a new alarm only if the current one would fire too late. An alarm that fires early
  /// just leads to the next one, so a heartbeat that postpones the election does not reset a timer.
  mutating func setAlarm() {
    var deadline = forwarded.deadline
    if role == .leader {
      deadline = min(deadline, leaderState.heartbeatAt, leaderState.periodicWorkAt)
      if let transfer = leaderState.transfer { deadline = min(deadline, transfer.deadline) }
    } else if mayCampaign {
      deadline = min(deadline, election.deadline)
    }
    guard deadline < staging.alarm else { return }
    staging.alarm = deadline
    emit(.alarm(deadline))
  }
}
