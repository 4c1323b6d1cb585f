import Queries
import StateMachine
import Units

/// A difference between a problem and what its recipients know. Only the leader uses the rules in this
/// file, so they can change in any release (decision 0064).
enum AlertChange: CaseIterable, Sendable {
  /// The recipient has not been sent anything about this job in this incident.
  case firstAlert
  /// A known problem shows in a further way, or has returned before its recovery was announced.
  case repetition
  /// The recipient believes that the problem is over.
  case relapse
  /// The earlier messages about an outage let the recipient expect that the work would only be late.
  case lostRun
  /// A kind of problem that the recipient has not been sent, such as a hang after failures.
  case newCause
  /// An error that keeps changing is probably one cause, so only its first change is urgent.
  case secondError, furtherError
  /// The cause has returned after days, while some job has kept its incident open.
  case recurrence
  /// The watchdog has found missing work of a job whose incident has a known, shared cause.
  case sharedVerdict

  // The following changes make an incident worse than what its readers have seen.
  case unseenCause, newOutput, verdict, longerDelay
  /// A failure has paused a schedule that somebody had resumed.
  case pausedSchedule
  /// A further host, step or recipient is failing.
  case furtherPart
  /// More events, calls or rare runs are lost, runs keep waiting after an outage, or it has returned.
  case furtherHarm

  struct Rule: Sendable {
    var need: AlertDelivery.Need
    /// If this is set, the change ends an acknowledgement, and then has this need instead.
    var endingAcknowledgement: AlertDelivery.Need?
    /// Whether the incident may again send the three messages of its first day.
    var restarts = false
  }

  var rule: Rule {
    switch self {
    case .firstAlert, .furtherError, .sharedVerdict: Rule(need: .news)
    case .repetition: Rule(need: .update)
    case .relapse, .lostRun, .secondError: Rule(need: .urgent)
    case .newCause: Rule(need: .urgent, restarts: true)
    case .recurrence: Rule(need: .news, restarts: true)
    case .unseenCause, .longerDelay, .furtherPart:
      Rule(need: .reminder, endingAcknowledgement: .urgent)
    case .newOutput, .verdict: Rule(need: .news, endingAcknowledgement: .urgent)
    case .pausedSchedule: Rule(need: .urgent, endingAcknowledgement: .urgent)
    case .furtherHarm: Rule(need: .reminder, endingAcknowledgement: .news)
    }
  }
}

extension AlertDelivery.Need {
  /// Keeps the more pressing of two needs.
  mutating func raise(to other: Self) {
    let order: [Self] = [.reminder, .update, .news, .afterSilence, .urgent]
    self = order.last { $0 == self || $0 == other } ?? self
  }
}

extension AlertTiming {
  /// Returns when a thread may send more about a known cause. Of the first day's three messages, the last
  /// is reserved for the recovery. A shared incident collects further jobs for an hour.
  static func nextUpdate(in thread: AlertThread) -> Instant {
    if thread.messages == 0 || thread.isCollecting { return .epoch }
    if thread.messages > 1 { return thread.lastMessage + day }
    return thread.isShared ? thread.lastMessage + .hours(1) : .epoch
  }

  /// Returns whether the message that is being collected must repeat a problem last announced at `sent`.
  /// Every message postpones the reminders by a day, so it has to take their place.
  static func mustRepeat(sent: Instant, in thread: AlertThread, at time: Instant) -> Bool {
    thread.isShared && thread.isCollecting && sent <= thread.lastMessage && sent + .hours(2) <= time
  }

  /// Returns when the recovery from a problem that ended at `end` may be sent.
  ///
  /// - Parameter isLast: whether the thread has no unresolved problem left.
  static func recovery(after end: Instant, in thread: AlertThread, isLast: Bool) -> Instant {
    if thread.messages == 0 { return end }
    // Counting from `resolved` makes the recoveries of all jobs due together.
    if isLast { return thread.isFlapping ? max(end, thread.resolved) + day : end }
    return max(end + (thread.isFlapping ? day : .minutes(15)), nextUpdate(in: thread))
  }

  /// Returns how long new output waits after the last message. The wait grows, because output that keeps
  /// changing is probably no news.
  static func pause(afterNewOutputs count: Int) -> TimeSpan {
    count < 4 ? .minutes(15 << (2 * count)) : day
  }

  /// Returns the delay that an acknowledgement covers, given the longest one that its reader saw.
  static func coveredDelay(after seen: TimeSpan) -> TimeSpan { seen + max(seen, .hours(4)) }
}
