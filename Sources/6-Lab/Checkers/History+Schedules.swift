public import Units

extension History {
  /// The expected behaviour of a schedule: its scheduled times according to an independent
  /// implementation. They cover the period from the acknowledgement of its creation to the
  /// acknowledgement of its deletion or pause, or to the end of the run.
  public struct Schedule: Hashable, Sendable {
    public var name: String
    /// The scheduled times, strictly increasing. Times too close to either end to be certain are
    /// omitted.
    public var due: [Instant]
    /// Scheduled times that may or may not have been decided, because of a concurrent edit or
    /// pause.
    public var uncertain: Set<Instant>
    /// The maximum delay from a scheduled time to the creation of its execution. After an outage,
    /// the delay counts from the end of the outage.
    public var lateness: TimeSpan
    /// Outages, in increasing order. Scheduled times during an outage may be decided late, be
    /// skipped, or share one execution.
    public var outages: [ClosedRange<Instant>]

    public init(
      name: String, due: [Instant], uncertain: Set<Instant> = [], lateness: TimeSpan,
      outages: [ClosedRange<Instant>] = []
    ) {
      self.name = name
      self.due = due
      self.uncertain = uncertain
      self.lateness = lateness
      self.outages = outages
    }

    /// Returns the deadline for deciding a scheduled time, and whether an outage postponed it.
    static func latest(
      for due: Instant, lateness: TimeSpan, outages: [ClosedRange<Instant>]
    ) -> (instant: Instant, wasOut: Bool) {
      var latest = due + lateness
      var wasOut = false
      for outage in outages where outage.lowerBound <= latest && due <= outage.upperBound {
        latest = max(latest, outage.upperBound + lateness)
        wasOut = true
      }
      return (latest, wasOut)
    }
  }

  /// A schedule whose scheduled times cannot be derived from the recording.
  public struct UncheckedSchedule: Hashable, Sendable {
    public enum Reason: Hashable, Sendable {
      /// The recording lacks one of the schedule's versions, or its zone or expression cannot be
      /// parsed.
      case uncertain
      /// The schedule was created before the recording began, by a client that is not recorded.
      case older
      /// The schedule was created during the recording, although no recorded client requested it.
      case undefined
      /// The schedule's creation was acknowledged, but no event reports it.
      case withoutEvents
    }
    public var name: String
    public var reason: Reason

    public init(name: String, reason: Reason) {
      self.name = name
      self.reason = reason
    }
  }

  /// The cluster's decision about one scheduled time, or about a range of missed ones.
  public struct Decision: Hashable, Sendable {
    public enum Kind: Hashable, Sendable {
      case execution(RecordID)
      /// One execution that covers every scheduled time in the range.
      case madeUp(RecordID)
      /// Skipped by policy.
      case skipped
    }
    public var schedule: String
    public var first: Instant
    public var last: Instant
    /// The number of scheduled times that the decision covers, according to the cluster.
    public var count: UInt64
    public var kind: Kind
    /// The timestamp of the log entry that made the decision.
    public var decided: Instant

    public init(
      schedule: String, first: Instant, last: Instant, count: UInt64, kind: Kind, decided: Instant
    ) {
      self.schedule = schedule
      self.first = first
      self.last = last
      self.count = count
      self.kind = kind
      self.decided = decided
    }

    /// Creates a decision about a single scheduled time.
    public init(schedule: String, due: Instant, kind: Kind, decided: Instant) {
      self.init(
        schedule: schedule, first: due, last: due, count: 1, kind: kind, decided: decided)
    }
  }
}
