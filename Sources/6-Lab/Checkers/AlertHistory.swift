public import Units

/// What the operators of an unattended cluster can observe, and the rules that must hold for it. The
/// history contains neither the faults nor the cluster's state.
public struct AlertHistory: Sendable {
  /// A job that must succeed on each of its hosts at `first`, and then once in every period.
  public typealias Schedule = (
    job: String, hosts: [String], first: Instant, period: TimeSpan, successWithin: TimeSpan?
  )
  /// One statement of a message. The subject is the name of a job or a host. The incident is its ID,
  /// which a space and a start time may follow.
  public typealias Item = (subject: String, incident: String, isEnd: Bool)
  public typealias Message = (time: Instant, recipient: String, items: [Item])

  public var schedules: [Schedule] = []
  /// Windows, pauses and freezes. A stop is open if it has no end time and is not declared permanent.
  public var stops: [(jobs: [String], times: ClosedRange<Instant>, isOpen: Bool)] = []
  /// The stops that were declared permanent. They also cancel the alerts that were not due yet.
  public var retirements: [(job: String, times: ClosedRange<Instant>)] = []
  public var silences: [(subject: String, times: ClosedRange<Instant>)] = []
  /// When each incident was first acknowledged.
  public var acknowledgements: [String: Instant] = [:]
  /// When operators cancelled runs.
  public var cancellations: [Instant] = []
  public var successes: [(time: Instant, job: String, host: String)] = []
  public var messages: [Message] = []
  public var heartbeats: [Instant] = []
  /// When weekly summaries arrived. They are not among the `messages`.
  public var summaries: [Instant] = []
  /// When operators acknowledged the incident of a job, a host or a consumer.
  public var acknowledgedSubjects: [(time: Instant, subject: String)] = []
  public var failures: [(time: Instant, job: String, output: String)] = []
  /// The runs that lasted for hours.
  public var longRuns: [(job: String, times: ClosedRange<Instant>)] = []
  public var deadLetters: [(time: Instant, consumer: String)] = []

  /// The subject of a statement that messages cannot be delivered.
  public static let brokenChannel = "(channel)"
  /// How long a success may be missing before somebody must know.
  private static let grace = TimeSpan.hours(3)
  /// The monitor of the heartbeat notices a longer gap.
  private static let maxHeartbeatGap = TimeSpan.hours(1)
  private static let day = TimeSpan.hours(24)

  public init() {}

  /// Returns the first missing success of each job and host that was neither excused nor reported,
  /// although the heartbeat continued.
  public func unreportedMisses(until end: Instant) -> [String] {
    let gaps = heartbeatGaps(until: end)
    var found: [String] = []
    for schedule in schedules {
      for host in schedule.hosts {
        let subjects = [schedule.job, host]
        var later = successes.filter { $0.job == schedule.job && $0.host == host }.map(\.time)
          .sorted()[...]
        for due in sequence(first: schedule.first, next: { $0 + schedule.period }) {
          guard due < end else { break }
          later = later.drop { $0 < due }
          guard let time = alertTime(for: due, of: schedule, subjects) else { continue }
          let deadline = time + Self.grace
          guard deadline < later.first ?? end, !isReported(subjects, during: due...deadline),
            !gaps.contains(where: { $0.overlaps(time...deadline) })
          else { continue }
          found.append("unreported: \(schedule.job) on \(host) missed its run of \(due)")
          break
        }
      }
    }
    return found
  }

  private func heartbeatGaps(until end: Instant) -> [ClosedRange<Instant>] {
    zip([.epoch] + heartbeats, heartbeats + [end]).filter { $1 - $0 > Self.maxHeartbeatGap }.map {
      $0...$1
    }
  }

  /// When a failure printed something else than the job's previous run, which had failed too.
  private var changedOutputs: [(time: Instant, subject: String)] {
    Dictionary(grouping: failures, by: \.job).values.flatMap { runs in
      zip(runs, runs.dropFirst()).filter { $0.output != $1.output }.map { ($1.time, $1.job) }
    }
  }

  /// Returns what was worse than its readers knew and was not reported, whatever they had acknowledged.
  public func unreportedWorsening(until end: Instant) -> [String] {
    var owed: [(what: String, subject: String, from: Instant, due: Instant)] = []
    owed += changedOutputs.map { ("new output", $0.subject, $0.time, $0.time + Self.day) }
    owed += deadLetters.map { ("a dead letter", $0.consumer, $0.time, $0.time + Self.day) }
    for (job, times) in longRuns {
      let start = times.lowerBound
      var limits = [(start, start + Self.day)]
      for (time, subject) in acknowledgedSubjects where subject == job && times.contains(time) {
        // The reader may have seen an earlier run of the same incident, which lasted up to a day.
        limits.append((time + .microseconds(1), time + max(time - start, Self.day)))
      }
      owed += limits.filter { $1 + Self.grace < times.upperBound }.map {
        ("a longer delay", job, $0, $1)
      }
    }
    let gaps = heartbeatGaps(until: end)
    return owed.compactMap { what, subject, from, due in
      let silenced = silences.filter { $0.times.overlaps(from...due + Self.grace) }
      let times = from...silenced.map(\.times.upperBound).reduce(due, max) + Self.grace
      let isReported = messages.contains { message in
        times.contains(message.time) && message.items.contains { $0.subject == subject }
      }
      return isReported || times.upperBound >= end || gaps.contains(where: times.overlaps)
        ? nil : "hidden: \(what) of \(subject) at \(from)"
    }
  }

  /// A summary arrives every week, and late only if the heartbeat has stopped or mail was broken.
  public func irregularSummaries(from start: Instant, until end: Instant, mayBeLate: Bool)
    -> [String]
  {
    let weeks = Int((end - start).microseconds / (Self.day * 7).microseconds) + 1
    let times = [start] + summaries + [end]
    let longest = zip(times, times.dropFirst()).map { $1 - $0 }.max() ?? .zero
    if summaries.count > weeks {
      return ["too many: \(summaries.count) summaries in \(weeks) weeks"]
    }
    return longest > Self.day * (mayBeLate ? 21 : 7) + Self.grace
      ? ["no summary for \(longest)"] : []
  }

  /// Returns when an alert about a scheduled run becomes due, or nil if the run is excused.
  private func alertTime(for due: Instant, of schedule: Schedule, _ subjects: [String]) -> Instant?
  {
    var time = due
    for stop in stops where stop.times.contains(due) && stop.jobs.contains(schedule.job) {
      let limit = stop.times.lowerBound + (schedule.successWithin ?? Self.day * 7)
      guard stop.isOpen, limit + Self.grace < stop.times.upperBound else { return nil }
      time = max(time, limit)
    }
    for silence in silences
    where subjects.contains(silence.subject) && silence.times.overlaps(time...time + Self.grace) {
      time = silence.times.upperBound
    }
    return retirements.contains { $0.job == schedule.job && $0.times.contains(time) } ? nil : time
  }

  /// An earlier alert counts until its end is announced, but only for a day unless somebody has
  /// acknowledged it.
  private func isReported(_ subjects: [String], during times: ClosedRange<Instant>) -> Bool {
    var standing: [[String]: Bool] = [:]
    for message in messages where message.time <= times.upperBound {
      for item in message.items where subjects.contains(item.subject) {
        if message.time < times.lowerBound {
          let isKnown = acknowledgements[item.incident] ?? .distantFuture <= times.upperBound
          standing[[message.recipient, item.subject]] =
            !item.isEnd && (isKnown || times.lowerBound - message.time <= Self.day)
        } else if !item.isEnd {
          return true
        }
      }
    }
    return standing.values.contains(true)
  }

  /// The rule for a history without faults.
  public var falseAlarms: [String] {
    messages.prefix(1).map { "false alarm: \($0.recipient) got a message at \($0.time)" }
  }

  /// The rule for a history whose faults are several days apart. All messages then have the same
  /// cause until two days pass without one, however the cluster has grouped them into incidents.
  /// A broken channel is counted separately, because it shows only together with another fault.
  public var excessMessages: [String] {
    excess(recurrences: []) { $0.subject == Self.brokenChannel ? Self.brokenChannel : "the fault" }
  }

  /// The rule for a history whose faults overlap, in which only a message itself can name its cause.
  ///
  /// - Parameter starts: when each fault began, and the ID of the incident that it should open.
  public func excessMessages(ofFaults starts: [(time: Instant, incident: String)]) -> [String] {
    excess(recurrences: starts) { String($0.incident.prefix { $0 != " " }) }
  }

  private func excess(recurrences: [(time: Instant, incident: String)], cause: (Item) -> String)
    -> [String]
  {
    var threads: [[String]: [Message]] = [:]
    for message in messages {
      for (name, items) in Dictionary(grouping: message.items, by: cause) {
        threads[[name, message.recipient], default: []].append(
          (message.time, message.recipient, items))
      }
    }
    return threads.compactMap { key, thread in
      let starts = recurrences.filter { $0.incident == key[0] }.map(\.time)
      return firstExcess(in: thread, recurrences: starts).map {
        "too many: \(key[1]) got another message about \(key[0]) at \($0)"
      }
    }.sorted()
  }

  /// A cancellation, an acknowledgement, new output or the end of a silence allows one more message, and
  /// another fault with the same incident three. An all-clear may use one that the first day left over.
  private func firstExcess(in thread: [Message], recurrences: [Instant]) -> Instant? {
    var (first, previous, spare) = (Instant.epoch, Instant.epoch, 0)
    var counts: [Int64: Int] = [:]
    for message in thread {
      if message.time - previous > Self.day * 2 {
        (first, spare, counts) = (message.time, 0, [:])
      } else {
        let subjects = message.items.map(\.subject)
        let ends = silences.filter { subjects.contains($0.subject) }.map(\.times.upperBound)
        func isRecent(_ time: Instant) -> Bool { previous < time && time <= message.time }
        let changes = changedOutputs.filter { subjects.contains($0.subject) }.map(\.time)
        spare += (cancellations + ends + changes).count(where: isRecent)
        spare += acknowledgedSubjects.count {
          subjects.contains($0.subject) && previous <= $0.time && $0.time < message.time
        }
        spare += 3 * recurrences.count(where: isRecent)
      }
      previous = message.time
      // The first message may have waited longer for its digest than a reminder does.
      let day = (message.time - first + .minutes(5)).microseconds / Self.day.microseconds
      if counts[day, default: 0] < (day == 0 ? 3 : 1) {
        counts[day, default: 0] += 1
      } else if message.items.allSatisfy(\.isEnd), counts[0, default: 0] < 3 {
        counts[0] = 3
      } else if spare > 0 {
        spare -= 1
      } else {
        return message.time
      }
    }
    return nil
  }
}
