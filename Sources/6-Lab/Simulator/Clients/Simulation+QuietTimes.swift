import Messages
import Queries
import Replica
import StateMachine
import Units

/// A job that is scheduled every second, with a calendar, a queue that has an exclusion window, and
/// its own freezes.
enum QuietJob {
  static let name = "quiet"
  static let schedule = "quiet/every"
  /// The periods of the windows, in seconds. Each window lasts one second, so the checks need no
  /// cron evaluation.
  static let calendarPeriod: Int64 = 4
  static let queuePeriod: Int64 = 3

  static func windows(every period: Int64) -> [ExclusionWindow] {
    [ExclusionWindow(cron: "*/\(period) * * * * *", span: .seconds(1))]
  }
}

extension Simulation {
  /// Creates the job, retrying until that succeeds. After that, each call freezes the job and
  /// changes its calendar on a day that never comes, which invalidates the leader's pending
  /// commands.
  func keepQuiet() {
    guard !clients.isClosing else { return }
    func send(_ kind: CommandKind, _ request: some WireMessage) {
      ask(Command(CommandHeader(kind, principal: "test"), body: request.encoded()), .freeze)
    }
    let box = leader.flatMap { nodes[$0].replicaBox }
    let isSetUp = box?.read { $0.machine.schedule(named: QuietJob.schedule) != nil } ?? false
    queue.add(.client(.keepQuiet), at: now + .milliseconds(isSetUp ? 2_300 : 300))
    guard box != nil else { return }
    let name = QuietJob.name
    var calendar = Calendar(name: name, windows: QuietJob.windows(every: QuietJob.calendarPeriod))
    guard isSetUp else {
      let closing = Queue(name: name, windows: QuietJob.windows(every: QuietJob.queuePeriod))
      var job = Job(name: name, handler: "run")
      job.retry = RetryPolicy(retries: 1, backoff: .fixed, delay: .milliseconds(100))
      var schedule = Schedule(
        name: "every", job: name, timing: .cron("* * * * * *"), overlap: .allow)
      (schedule.calendars, schedule.queue, schedule.lateness) = ([name], name, .seconds(1))
      send(.updateQueue, UpdateQueueRequest(queue: closing))
      send(.createCalendar, CreateCalendarRequest(calendar: calendar))
      send(.createJob, CreateJobRequest(job: job))
      return send(.createSchedule, CreateScheduleRequest(schedule: schedule))
    }
    calendar.days = ["\(random.clients.draw(1_000...1_900))-01-01"]
    send(.updateCalendar, UpdateCalendarRequest(calendar: calendar))
    send(
      .freeze,
      FreezeRequest(filter: "name = \(name)", untilTime: latestTimestamp + .milliseconds(700)))
  }

  /// Checks that each scheduled time has one decision, that no excluded or frozen time was run, and
  /// that no attempt started during a window or a freeze.
  func checkQuietTimes(_ index: Int) {
    guard var replica = nodes[index].replicaBox?.read({ $0 }),
      let schedule = replica.machine.schedule(named: QuietJob.schedule)
    else { return }
    let store = nodes[index].disk.store
    func records(_ kind: Keys.Kind) -> [StoreRecord] {
      replica.records(Keys.all(kind)) { store.read($0) }
    }
    let story = QuietStory(records(.event).compactMap { EventRecord(offset: 0, $0.value) })
    var decided = schedule.skipped + schedule.missed
    var own: Set<ArraySlice<UInt8>> = []
    for record in records(.creation) {
      guard let run = NewExecutionRecord(job: .none, id: .none, record.value),
        run.schedule == schedule.id
      else { continue }
      own.insert(record.key[9..<17])
      decided += run.standsFor
      if run.due.seconds % QuietJob.calendarPeriod == 0 || story.isFrozen(at: run.due) {
        fail("the run scheduled for \(run.due) was started, although it was excluded or frozen")
      }
    }
    let (first, last) = (schedule.created.seconds, schedule.decided.seconds)
    let excluded = last / QuietJob.calendarPeriod - first / QuietJob.calendarPeriod
    if decided != last - first || story.excluded != excluded {
      fail(
        """
        \(decided) of \(last - first) scheduled times are decided, and \(story.excluded) of \
        \(excluded) are excluded
        """
      )
    }
    let earlier = records(.attempt).filter { own.contains($0.key[1..<9]) }
    let final = records(.finished).filter { own.contains($0.key[1..<9]) }
    let attempts =
      earlier.compactMap { AttemptRecord($0.value) }
      + final.compactMap { FinishedExecution($0.value)?.last }
    for start in attempts.map(\.started)
    where story.isClosed(at: start) || story.isFrozen(at: start) {
      fail("an attempt started at \(start), during a window or a freeze")
    }
  }
}

/// The history of `QuietJob` according to its events. Anything in the same entry as a change may
/// have happened before that change.
private struct QuietStory {
  private(set) var excluded: Int64 = 0
  private var windowsSince = Instant.distantFuture
  private var freezes: [(start: Instant, end: Instant)] = []

  init(_ events: [EventRecord]) {
    for event in events {
      if event.name == "queue.updated", event.key == QuietJob.name {
        windowsSince = min(windowsSince, event.time)
      }
      guard event.name == "freeze.started" || event.key == QuietJob.schedule,
        let json = try? JSON(parsing: event.payload)
      else { continue }
      if json["filter"] != nil, let end = json["until_time"]?.text.flatMap(Instant.init(rfc3339:)) {
        freezes.append((event.time, end))
      } else if json["reason"]?.text == "EXCLUDED" {
        excluded += json["count"].flatMap { Int64($0.text ?? $0.encoded) } ?? 1
      }
    }
  }

  func isFrozen(at time: Instant) -> Bool { freezes.contains { $0.start < time && time < $0.end } }

  func isClosed(at time: Instant) -> Bool {
    time > windowsSince && time.seconds % QuietJob.queuePeriod == 0
  }
}
