internal import Cron
internal import Definitions
internal import Messages
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// Implements `ListScheduledTimes`. The ranges come from memory, but their days need the time zone.
struct ScheduledTimeList: Sendable {
  /// A range, or the part of one, whose times are all owed or not, and all queued or not.
  private struct Part {
    var range: StateRange
    var isOwed = false
    var isQueued = false
  }

  let history: TimeHistory
  let owed: [StateRange]
  /// The times that wait in the schedule's buffer, sorted.
  let queued: [Instant]
  let zone: Zone

  static func start(_ call: NodeCall, _ context: ServiceContext) throws(Failure) {
    let (node, request) = (context.node, try ListScheduledTimesRequest(decoding: call.request))
    let get = GetScheduleRequest(schedule: request.schedule)
    node.query(Query(.getSchedule, get.encoded()), try context.freshness(call), for: call) {
      stored in
      guard let schedule = try? Schedule(decoding: stored.result.get()),
        let id = RecordID(text: schedule.id)
      else { return call.finish(stored) }
      if let version = node.readMachine({ $0.version }), !version.follows(.scheduledTimes) {
        let method = Methods.ScheduleService.listScheduledTimes
        return call.fail(
          VersionCheck.failure(of: method, since: 13, at: version), at: stored.position)
      }
      let zone = (try? Checks(node).zone(schedule.zone, at: "schedule.zone")) ?? .utc
      let list = node.readMachine { machine in
        ScheduledTimeList(
          history: machine.schedules.times[id], owed: machine.owedTimes(of: id),
          queued: machine.schedule(id)?.buffered.filter { $0.standsFor > 0 }.map(\.due).sorted()
            ?? [],
          zone: zone)
      }
      do throws(Failure) {
        guard let list else { throw ServiceContext.busy }
        call.respond(try list.response(to: request).encoded(), at: stored.position)
      } catch {
        call.fail(error, at: stored.position)
      }
    }
  }

  func response(to request: ListScheduledTimesRequest) throws(Failure) -> ListScheduledTimesResponse
  {
    let start = request.range?.startTime ?? .epoch
    var end = request.range?.endTime ?? .distantFuture
    guard start < end else { throw Refusal.endsBeforeStart("range.end_time").clientFailure }
    guard request.pageSize <= 1_000 else {
      throw Refusal.outOfRange(
        "page_size", value: Int64(request.pageSize), minimum: 0, maximum: 1_000
      )
      .clientFailure
    }
    if !request.pageToken.isEmpty {
      guard let bound = Int64(request.pageToken), bound > 0 else {
        throw .field(
          "page_token", .fieldInvalid,
          "invalid page token: use the one of the previous page, or none")
      }
      end = min(end, Instant(microseconds: bound))
    }
    var response = ListScheduledTimesResponse()
    response.unknown = history.unknown.filter { $0.upperBound >= start && $0.lowerBound < end }.map
    {
      TimeRange(startTime: $0.lowerBound, endTime: $0.upperBound.justAfter)
    }
    if !request.month.isEmpty { response.days = try days(of: request.month) }
    let wanted = rows(from: start, before: end).filter {
      (request.states.isEmpty || request.states.contains($0.state))
        && ($0.owed || !request.owedOnly)
    }
    response.times = wanted.suffix(request.pageSize == 0 ? 50 : Int(request.pageSize)).reversed()
      .map {
        var row = $0
        (row.localFirst, row.localLast) = (
          local(row.firstTime ?? .epoch), local(row.lastTime ?? .epoch)
        )
        return row
      }
    if response.times.count < wanted.count, let oldest = response.times.last?.firstTime {
      response.nextPageToken = "\(oldest.microseconds)"
    }
    return response
  }

  private func local(_ time: Instant) -> String {
    time.description(withOffset: .seconds(zone.segment(at: time).offset))
  }

  private func parts(from start: Instant, before end: Instant) -> [Part] {
    let newest = owed.last.flatMap { $0.entry.isLastingDebt ? nil : $0.times.first }
    return history.ranges(from: start, before: end).flatMap { range -> [Part] in
      let times = range.times
      let waiting = Set(
        queued[queued.lowerBound { $0 < times.first }...].prefix { $0 <= times.last })
      // Each of these times gets a part of its own, and `rows` joins the neighbours again.
      let singles = waiting.union([newest].compactMap { $0 }).filter(times.contains).sorted()
      let bounds = [times.first] + singles.flatMap { [$0, $0.justAfter] } + [times.last.justAfter]
      return zip(bounds, bounds.dropFirst()).compactMap { times.part(from: $0, before: $1) }.map {
        Part(
          range: StateRange($0, range.entry),
          isOwed: range.entry.isLastingDebt || $0.first == newest,
          isQueued: waiting.contains($0.first))
      }
    }
  }

  /// Returns the times of a period, oldest first. Neighbours that look the same are one row.
  private func rows(from start: Instant, before end: Instant) -> [ScheduledTimes] {
    var rows: [ScheduledTimes] = []
    for part in parts(from: start, before: end) {
      let (times, entry) = (part.range.times, part.range.entry)
      var row = ScheduledTimes(
        firstTime: times.first, lastTime: times.last, count: UInt64(times.count),
        state: entry.state.message, reason: entry.end?.name ?? entry.reason?.name ?? "",
        execution: entry.run == .none ? "" : entry.run.text, owed: part.isOwed,
        queued: part.isQueued)
      if let last = rows.last,
        (last.state, last.reason, last.execution) == (row.state, row.reason, row.execution),
        (last.owed, last.queued) == (row.owed, row.queued)
      {
        (row.firstTime, row.count) = (last.firstTime, last.count + row.count)
        rows.removeLast()
      }
      rows.append(row)
    }
    return rows
  }

  private func days(of month: String) throws(Failure) -> [ListScheduledTimesResponse.Day] {
    guard let match = month.wholeMatch(of: #/(19[7-9][0-9]|2[0-9]{3})-(0[1-9]|1[0-2])/#),
      let year = Int64(match.1), let number = Int(match.2)
    else {
      throw .field(
        "month", .fieldInvalid,
        "invalid month '\(month.prefix(bytes: 32))': use a year and a month, such as 2027-03")
    }
    let first = CivilDate(year: year, month: number, day: 1).daysSinceEpoch
    return (first..<first + 31).filter { CivilDate(daysSinceEpoch: $0).month == number }.map {
      day in
      let (start, end) = (midnight(of: day), midnight(of: day + 1))
      let all = parts(from: start, before: end)
      func count(_ parts: [Part]) -> UInt64 {
        parts.reduce(0) { $0 + UInt64($1.range.times.count) }
      }
      let worst = all.min {
        ($0.isOwed ? 0 : 1, $0.range.entry.state.rank) < (
          $1.isOwed ? 0 : 1, $1.range.entry.state.rank
        )
      }
      return .init(
        date: String(Instant(seconds: day * 86_400).description.prefix(10)),
        range: TimeRange(startTime: start, endTime: end),
        state: worst?.range.entry.state.message ?? .unspecified, count: count(all),
        owed: count(all.filter(\.isOwed)))
    }
  }

  /// Returns when a day begins in the zone, even if a clock change skips or repeats its midnight.
  private func midnight(of day: Int64) -> Instant {
    let wall = day * 86_400
    var segment = zone.segment(at: wall - 86_400)
    while wall - segment.offset >= segment.end { segment = zone.segment(at: segment.end) }
    return Instant(seconds: max(segment.start, wall - segment.offset))
  }
}

extension TimeEntry.State {
  fileprivate var message: ScheduledTimes.State { ScheduledTimes.State(rawValue: Int32(rawValue)) }

  /// Lower is worse.
  fileprivate var rank: Int {
    [.failed, .missed, .open, .dismissed, .skipped, .done].firstIndex(of: self) ?? 0
  }
}
