public import Units

extension History {
  /// What a schedule should have done: its due times according to a second implementation, from the
  /// acknowledgement of its creation to that of its deletion or pause, or to the end of the run.
  public struct Schedule: Hashable, Sendable {
    public var name: String
    /// Strictly increasing. Due times too close to either end to be certain are left out.
    public var due: [Instant]
    /// Due times that may have been decided or not, because of a concurrent edit or pause.
    public var uncertain: Set<Instant>
    /// How long after its due time an execution may be created at the latest; during an outage,
    /// this counts from the end of the outage.
    public var lateness: TimeSpan
    /// Outages, in increasing order. Due times in an outage may be decided late, be skipped, or be
    /// covered by one execution for several of them.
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

    /// The latest time at which a due time must be decided, and whether an outage postponed it.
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

  /// A schedule whose due times do not follow from the recording.
  public struct UncheckedSchedule: Hashable, Sendable {
    public enum Reason: Hashable, Sendable {
      /// The recording lacks one of its versions, or its zone or expression cannot be read.
      case uncertain
      /// Created before the recording began, by a client that is not in it.
      case older
      /// Created during the recording, although no client in it asked for it.
      case undefined
      /// Its creation was acknowledged, but no event reports it.
      case withoutEvents
    }
    public var name: String
    public var reason: Reason

    public init(name: String, reason: Reason) {
      self.name = name
      self.reason = reason
    }
  }

  /// What the cluster decided about one due time, or about a range of missed ones.
  public struct Decision: Hashable, Sendable {
    public enum Kind: Hashable, Sendable {
      case execution(RecordID)
      /// One execution that covers every due time in the range.
      case madeUp(RecordID)
      /// Skipped by policy.
      case skipped
    }
    public var schedule: String
    public var first: Instant
    public var last: Instant
    /// How many due times the cluster says it covers.
    public var count: UInt64
    public var kind: Kind
    /// The stamped time of the log entry that decided.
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

    /// A decision about one due time.
    public init(schedule: String, due: Instant, kind: Kind, decided: Instant) {
      self.init(
        schedule: schedule, first: due, last: due, count: 1, kind: kind, decided: decided)
    }
  }
}
