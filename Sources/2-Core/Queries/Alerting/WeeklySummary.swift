import Definitions
import Messages
public import StateMachine
public import Units

/// The operators' weekly summary. The leader writes it, so its wording can change in any release.
extension StateMachine {
  private static let maxSummaryLines = 20
  private static let maxSummarizedJobs = 5_000

  /// A pager would open an alert for each summary.
  public var summaryRecipients: [String] {
    notificationState.operators.filter { !sendsSeparately(to: $0) }
  }

  /// Returns the scheduled time of the summary that is due, if one is.
  public func dueSummary(at now: Instant) -> Instant? {
    guard noticeSettings.weeklySummary, heldSince == nil, !summaryRecipients.isEmpty else {
      return nil
    }
    // A time far in the future dates from before the cluster's time was set back.
    guard let last = noticeSettings.summaryTime, last < now + AlertTiming.day else { return now }
    let weeks = (now - last).microseconds / AlertTiming.week.microseconds
    return weeks > 0 ? last + .microseconds(weeks * AlertTiming.week.microseconds) : nil
  }

  /// Statistics are stored by day, so the runs are counted for the whole days since the previous summary.
  /// The first summary also counts those of today.
  func weeklySummary(certificates: String, at now: Instant) -> QueryStep {
    let last = noticeSettings.summaryTime.flatMap { $0 < now ? $0 : nil }
    let first = JobDay.number(of: max(last ?? now - AlertTiming.week, now - AlertTiming.week * 8))
    let end =
      last == nil ? JobDay.number(of: now) + 1 : JobDay.number(of: dueSummary(at: now) ?? now)
    let period =
      Instant(seconds: Int64(first) * 86_400)..<Instant(seconds: Int64(max(first, end)) * 86_400)
    let listed = jobs.order.filter { !jobs[job: $0].isUnlisted }
    // If there are too many jobs to count, those with recent failures come first.
    let active = listed.map {
      (jobs[job: $0].name, jobs[job: $0].id, jobs[job: $0].counts.statistics)
    }
    .filter { $0.2.history.lastDay.number >= first }.sorted {
      $0.2.lastFailure.time > $1.2.lastFailure.time
    }
    let counted = Array(active.prefix(Self.maxSummarizedJobs))
    let incidents = summaryOfIncidents(at: now)
    let others =
      summaryOfMisses(listed, since: last ?? period.lowerBound) + incidents.text
      + summaryOfStops(listed, at: now) + summaryOfExpiry(certificates, at: now)
    let times =
      "from \(period.lowerBound.sentenceText) to \(min(period.upperBound, now).sentenceText)"
    let run = QueryRun { found in
      let totals = zip(counted, found).map { job, records in
        let lastDay = job.2.history.lastDay
        var total = lastDay.number < end ? lastDay : JobDay()
        let days = first..<max(first, min(lastDay.number, end))
        for stored in records {
          var record = RecordReader(stored.value)
          let day = JobDay(from: &record)
          if days.contains(day.number) { total.add(day) }
        }
        return (name: job.0, completed: total.completed, failed: total.failed)
      }
      let (completed, failed) = (
        totals.map(\.completed).reduce(0, +), totals.map(\.failed).reduce(0, +)
      )
      let failures = totals.filter { $0.failed > 0 }.sorted {
        ($1.failed, $0.name) < ($0.failed, $1.name)
      }
      let omitted = active.count > counted.count ? " The counts cover \(counted.count) jobs." : ""
      let text =
        """
        Weekly summary: \(completed) completed, \(failed) failed, \(incidents.count) open \
        incident\(incidents.count == 1 ? "" : "s")

        Runs are counted \(times). Jobs that ran: \(active.count) of \(listed.count).\(omitted)
        """
        + Self.section(
          "Failed runs", failures.map { "\($0.name): \($0.failed) of \($0.failed + $0.completed)" })
      return .answer(Bytes((text + others).utf8))
    }
    return .read(counted.map { JobDay.scan(job: $0.1) }, run)
  }

  /// Lists only each schedule's newest range of skipped times, because the others are not in memory.
  private func summaryOfMisses(_ listed: [Int32], since start: Instant) -> String {
    let reasons: [SkipReason: String] = [
      .missed: "the cluster was unavailable", .queueFull: "the queue was full",
      .overlap: "an earlier run was still waiting or running", .frozen: "of a freeze",
      .bufferFull: "an earlier run had not finished",
    ]
    let lines = listed.prefix(Self.maxSummarizedJobs).flatMap(scheduleIndexes(of:)).compactMap {
      index in
      schedules[index].skips.flatMap { skips -> String? in
        guard skips.newest.recorded > start, let why = reasons[skips.newest.reason] else {
          return nil
        }
        let job = jobs.directory.target(of: schedules[index].job).name
        let late =
          skips.newest.madeUpBy == .none ? "" : "; the job has since run late in their place"
        return
          "\(job): \(skips.newest.count) up to \(skips.newest.last.sentenceText), because \(why)\(late)"
      }
    }
    return Self.section("Most recently missed runs", lines)
  }

  private func summaryOfIncidents(at now: Instant) -> (count: Int, text: String) {
    var reader = HealthReader(at: now)
    let (all, everything) = (openIncidents, visibility(for: nil))
    func lines(isAcknowledged: Bool) -> [String] {
      all.filter { ($0.acknowledgement != nil) == isAcknowledged }.map { incident in
        let what = view(of: incident, everything, &reader).summary
        let who = incident.acknowledgement.map { Self.remark($0.author, $0.note) } ?? ""
        return "\(incident.id), since \(incident.start.sentenceText)\(who): \(what)"
      }
    }
    let silences = notificationState.silences.all.map {
      ($0.job == .none ? "host \($0.host)" : jobs.directory.target(of: $0.job).name)
        + ", until \($0.end.sentenceText)\(Self.remark($0.creator, $0.note))"
    }
    let text =
      Self.section("Open incidents", lines(isAcknowledged: false))
      + Self.section("Acknowledged incidents", lines(isAcknowledged: true))
    return (all.count, text + Self.section("Silences", silences))
  }

  private func summaryOfStops(_ listed: [Int32], at now: Instant) -> String {
    var stopped: [JobStop: Set<String>] = [:]
    for job in listed.prefix(Self.maxSummarizedJobs) {
      let (indexes, queue) = (scheduleIndexes(of: job), jobs[version: jobs[job: job].current].queue)
      for index in indexes.isEmpty ? [nil] : indexes as [Int?] {
        let queue = index.flatMap(ownQueue(ofSchedule:)) ?? queue
        for stop in stops(of: job, schedule: index, queue: queue, after: now) {
          stopped[stop, default: []].insert(jobs[job: job].name)
        }
      }
    }
    let lines = stopped.map { stop, names in
      let what =
        switch stop.kind {
        case .schedulePaused: "schedule '\(stop.subject)' paused"
        case .scheduleDisabled: "schedule '\(stop.subject)' disabled"
        case .jobDisabled, .importDisabled: "disabled"
        case .moduleDisabled: "module '\(stop.subject)' disabled"
        case .queuePaused: "queue '\(stop.subject)' paused"
        case .frozen: "frozen by \(stop.subject)"
        case .hostDrained: "host '\(stop.subject)' in maintenance"
        }
      let end =
        stop.isPermanent
        ? "permanently" : stop.isOpenEnded ? "with no end time" : "until \(stop.until.sentenceText)"
      let more = names.count > 3 ? " and \(names.count - 3) more" : ""
      let text = "\(names.sorted().prefix(3).joined(separator: ", "))\(more): \(what)"
      return (stop.isPermanent ? 1 : 0, "\(text) since \(stop.since.sentenceText), \(end)")
    }
    return Self.section("Paused or disabled", lines.sorted(by: <).map(\.1))
  }

  private func summaryOfExpiry(_ certificates: String, at now: Instant) -> String {
    let tokens = access.tokens.filter {
      $0.signIn == nil && $0.lifetime > AlertTiming.day
        && (now...now + AlertTiming.day * 90).contains($0.end)
    }.sorted { $0.end < $1.end }.map { "\($0.id.text) of \($0.principal): \($0.end.sentenceText)" }
    return Self.section("Certificates", certificates.split(separator: "\n").map(String.init))
      + Self.section("Tokens that expire within 90 days", tokens)
  }

  private static func remark(_ author: String, _ note: String) -> String {
    let text = [author, note.prefix(bytes: 120)].filter { !$0.isEmpty }.joined(separator: ": ")
    return text.isEmpty ? "" : " (\(text))"
  }

  /// Each item stays on one line, so that a user's text cannot pose as another item.
  private static func section(_ title: String, _ items: [String]) -> String {
    guard !items.isEmpty else { return "" }
    let lines = items.prefix(maxSummaryLines).map { item in
      "- " + String(item.prefix(bytes: 400).map { $0.isNewline || $0 < " " ? " " : $0 })
    }
    let more = items.count > lines.count ? ["and \(items.count - lines.count) more"] : []
    return "\n\n" + (["\(title):"] + lines + more).joined(separator: "\n")
  }
}

/// When the messages of an incident may be sent.
package enum AlertTiming {
  package static let day = AlertThread.day
  /// An acknowledgement does not silence the watchdog, but slows its reminders to this interval.
  package static let week = day * 7
}
