import Definitions
import Messages
import StateMachine
import Units

extension StateMachine {
  private static let maxWords = 32

  func summarizeJobs(_ request: SummarizeJobsRequest, _ visibility: Visibility, now: Instant)
    throws(Failure)
    -> QueryStep
  {
    let page = try Page(request.pageSize, "", request.filter, "", fields: StateMachine.jobFields)
    let only = try choice(request.only, "only", or: JobSummaryKey.Group.jobs)
    let isDescending = request.orderBy.hasSuffix(" desc")
    let field = request.orderBy.dropLast(
      isDescending ? 5 : request.orderBy.hasSuffix(" asc") ? 4 : 0)
    let order = try choice(String(field), "order_by", or: JobSummaryKey.Order.name)

    var reader = HealthReader(at: now)
    let (all, note) = try summaryKeys(request, page.filter, visibility, &reader)
    let keyed = all.filter { $0.isIn(only) }.map {
      (job: $0, key: $0.sortKey(order, in: self), name: jobs[job: $0.slot].name)
    }
    let sorted = keyed.sorted { left, right in
      switch (left.key, right.key) {
      case (let first?, let second?) where first != second: (first < second) != isDescending
      case (_?, nil): true
      case (nil, _?): false
      default: left.name < right.name
      }
    }
    let shown = sorted.dropFirst(Int(request.skip)).prefix(page.size).map(\.job)
    let response = SummarizeJobsResponse(
      jobs: shown.map { summary($0, visibility) }, total: UInt64(sorted.count),
      counts: counts(of: all), note: note)
    let compared = shown.indices.filter {
      request.compareDurations && response.jobs[$0].usualDuration ?? .zero >= Slowdown.minIncrease
    }
    guard !compared.isEmpty else { return .answer(response.encoded()) }
    let statistics = shown.map { jobs[job: $0.slot].counts.statistics }
    return .read(
      compared.map { JobDay.scan(job: jobs[job: shown[$0].slot].id) },
      QueryRun { found in
        var whole = response
        for (row, days) in zip(compared, found) {
          whole.jobs[row].formerDuration = Slowdown.formerDuration(of: statistics[row], days: days)
        }
        return .answer(whole.encoded())
      })
  }

  /// Whether the job appears in lists. An empty `module` matches every module.
  func isListed(_ slot: Int32, in module: String, _ visibility: Visibility) -> Bool {
    !jobs[job: slot].isUnlisted && visibility.shows(job: jobs[job: slot].id)
      && (module.isEmpty || jobs[version: jobs[job: slot].current].definition.module == module)
  }

  private func choice<Choice: RawRepresentable<String> & CaseIterable>(
    _ text: String, _ field: String, or usual: Choice
  ) throws(Failure) -> Choice {
    if let choice = text.isEmpty ? usual : Choice(rawValue: text) { return choice }
    let all = Choice.allCases.map(\.rawValue).joined(separator: ", ")
    throw .field(
      field, .fieldInvalid, "invalid value '\(text.prefix(bytes: 64))': use one of \(all)")
  }

  private func summaryKeys(
    _ request: SummarizeJobsRequest, _ filter: Filter, _ visibility: Visibility,
    _ reader: inout HealthReader
  ) throws(Failure) -> ([JobSummaryKey], ListNote?) {
    let words = request.words.split(whereSeparator: \.isWhitespace).map { TextSearch(String($0)) }
    guard words.count <= StateMachine.maxWords else {
      throw .field(
        "words", .fieldInvalid,
        "too many search words (\(words.count)): the limit is \(StateMachine.maxWords)")
    }
    try HostFilter.check(filter)
    let onHosts = HostFilter(filter, in: self)
    let decodes = filter.terms.count {
      $0.field.hasPrefix("labels.") || ["command", "user"].contains($0.field)
    }
    var (found, examined, work) = ([JobSummaryKey](), UInt64(0), 0)
    for slot in jobs.order where isListed(slot, in: request.module, visibility) {
      // The counts cannot be continued on a later page, so they may take more work than one page of
      // a list.
      guard examined < Page.maxExamined, work + reader.work < 5 * Filter.maxWork else {
        return (found, ListNote(stoppedEarly: true, scanned: examined))
      }
      examined += 1
      let size = jobs[version: jobs[job: slot].current].definition.resource.count
      work += (decodes + min(words.count, 1)) * Filter.work(toDecode: size)
      if filter.matches(work: &work, { value(ofJob: slot, $0, onHosts) }),
        has(slot, words, work: &work)
      {
        var key = JobSummaryKey(slot, reader.problems(of: slot, in: self), in: self)
        key.isReportedByFlow = isReportedByFlow(slot, key.problems) {
          isListed($0, in: request.module, visibility)
        }
        found.append(key)
      }
    }
    return (found, nil)
  }

  private func has(_ slot: Int32, _ words: [TextSearch], work: inout Int) -> Bool {
    guard !words.isEmpty else { return true }
    let job = jobs[version: jobs[job: slot].current].definition.message
    let texts = [jobs[job: slot].name, job.module, job.description, job.handler, job.command]
    return words.allSatisfy { word in
      work += texts.reduce(0) { $0 + $1.utf8.count } / 16
      return texts.contains(where: word.isFound)
    }
  }

  private func waitingCount(_ job: JobState) -> Int {
    job.live - job.running - (flows.inProgress[job.id] ?? 0)
  }

  private func counts(of all: [JobSummaryKey]) -> [Count] {
    let running = all.reduce(0) { $0 + jobs[job: $1.slot].running }
    let waiting = all.reduce(0) { $0 + waitingCount(jobs[job: $1.slot]) }
    let dead = all.reduce(0) { $0 + $1.deadLetters }
    let ofJobs = JobSummaryKey.Group.allCases.map { group in
      (group.rawValue, all.count { $0.isIn(group) })
    }
    let ofExecutions = [("RUNNING", running), ("WAITING", waiting), ("DEAD_LETTERS", dead)]
    // The counts that earlier releases returned keep their positions.
    return (Array(ofJobs[..<5]) + ofExecutions + ofJobs[5...]).map {
      Count(name: $0, count: UInt64(clamping: $1))
    }
  }

  private func summary(_ key: JobSummaryKey, _ visibility: Visibility) -> JobSummary {
    let (state, job) = (jobs[job: key.slot], Rendering.job(self, key.slot))
    let history = state.counts.statistics.history
    var summary = JobSummary(
      name: job.name, module: job.module, queue: job.queue,
      description: job.description.prefix(bytes: 512),
      disabled: key.isDisabled, runs: history.runs.map(\.message),
      failingSince: key.failingSince,
      failuresInARow: max(history.failures, key.failingSince == nil ? 0 : 1),
      lastSuccess: job.lastSuccess, lastFailure: job.lastFailure,
      deadLetters: UInt64(key.deadLetters),
      running: UInt64(clamping: state.running),
      waiting: UInt64(clamping: waitingCount(state)),
      usualDuration: job.usualDuration, lastRunTime: job.lastRunTime, nextRunTime: job.nextRunTime,
      nextRunSkipped: job.nextRunSkipped, scheduleCount: UInt32(clamping: state.schedules.count),
      atBoot: job.atBoot, watched: job.watched)
    summary.health = Rendering.health(self, of: key.slot, key.problems.first, visibility)
    if let stuck = key.problems.first(where: { $0.state == .stuck }),
      let slot = executions.slot(of: stuck.execution),
      visibility.shows(job: jobs[job: executions[slot].job].id)
    {
      summary.stuck = visibility.view(of: Rendering.live(self, stuck.execution))
    }
    summary.schedules = state.schedules.prefix(3).compactMap(schedules.index(of:)).map { index in
      let whole = Rendering.schedule(self, index)
      var brief = Schedule(name: whole.name)
      (brief.timing, brief.zone, brief.enabled, brief.pause) = (
        whole.timing, whole.zone, whole.enabled, whole.pause
      )
      return brief
    }
    if let own = jobs[version: state.current].definition.policy.listener {
      summary.events = [own.value.pattern]
    } else if let module = modules.index(ofName: job.module) {
      summary.events = modules.modules[module].listeners.filter { $0.job == state.id }.map(
        \.pattern)
    }
    return summary
  }
}
