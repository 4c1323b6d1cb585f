import Messages
import Units

/// Runs or dismisses the days that are selected in a `TimeCalendar`, or else everything that is owed.
enum TimeForms {
  private struct Choice: Sendable {
    /// One range for each group of consecutive days. A single nil stands for everything that is owed.
    var ranges: [TimeRange?] = [nil]
    var words = "that the schedule owes"

    init(_ context: RequestContext) async throws {
      let dates = Set(context.input.ticked(TimeCalendar.parameter))
      guard !dates.isEmpty else { return }
      let month: ListScheduledTimesResponse = try await context.read(
        Methods.ScheduleService.listScheduledTimes,
        ListScheduledTimesRequest(
          pageSize: 1, schedule: context.schedulePath, month: context.input["month"]))
      let days = month.days.filter { dates.contains($0.date) }
      var joined: [TimeRange] = []
      for range in days.compactMap(\.range) {
        if joined.last?.endTime == range.startTime {
          joined[joined.count - 1].endTime = range.endTime
        } else {
          joined.append(range)
        }
      }
      (ranges, words) = (joined, "of " + days.map(\.date).joined(separator: ", "))
    }

    /// The flags of a command that covers the selection, or nil if there is none.
    var period: (from: String, until: String)? {
      ranges.count == 1 ? (ranges[0]?.startTime?.stamp ?? "", ranges[0]?.endTime?.stamp ?? "") : nil
    }
  }

  static var againField: Field { Field("again", "Also repeat the times that are done", .checkbox) }

  static func run(_ context: RequestContext) async throws -> Form {
    let choice = try await Choice(context)
    let isOwedOnly = choice.ranges == [nil]
    var form = Form(
      "Run \(context.schedulePath)", isOwedOnly ? [] : [againField], context,
      back: context.scheduleLink)
    form.about = """
      Runs the times \(choice.words), one after the other. A failed run is continued, and a time that is \
      done is left out.
      """
    let repeats = !isOwedOnly && form.values.flag(againField.name)
    form.command = choice.period.map {
      CLICommand("schedule backfill", context.schedulePath).option("from", $0.from).option(
        "until", $0.until
      )
      .flag("owed", if: isOwedOnly).flag("again", if: repeats)
    }
    return try await BulkForms.counted(form, "Run", of: "scheduled run", context) {
      values, isDryRun in
      var all = Operation()
      for range in choice.ranges {
        let one: Operation = try await context.write(
          Methods.ScheduleService.backfillSchedule,
          BackfillScheduleRequest(
            schedule: context.schedulePath, range: range, validateOnly: isDryRun,
            again: !isOwedOnly && values.flag(againField.name), owedOnly: isOwedOnly))
        if all.total == 0 { all.id = one.id }
        (all.total, all.warnings) = (all.total + one.total, all.warnings + one.warnings)
      }
      return all
    }
  }

  static func dismiss(_ context: RequestContext) async throws -> Form {
    let choice = try await Choice(context)
    var form = Form(
      "Dismiss times of \(context.schedulePath)", [.opened(context)], context,
      back: context.scheduleLink)
    let all = choice.ranges == [nil] ? "of the schedule" : choice.words
    form.about =
      "Gives up the failed and missed times \(all). They are no longer owed, and do not run."
    form.command = choice.period.map {
      CLICommand("schedule dismiss", context.schedulePath).option("from", $0.from).option(
        "until", $0.until)
    }
    form.destroys = true
    @Sendable func send(_ values: FormValues, isDryRun: Bool) async throws -> UInt64 {
      var count: UInt64 = 0
      for range in choice.ranges {
        let end = min(range?.endTime ?? .distantFuture, values.openedTime ?? context.now)
        let answer: DismissScheduledTimesResponse = try await context.write(
          Methods.ScheduleService.dismissScheduledTimes,
          DismissScheduledTimesRequest(
            schedule: context.schedulePath,
            range: TimeRange(startTime: range?.startTime, endTime: end),
            validateOnly: isDryRun))
        count += answer.count
      }
      return count
    }
    try await form.tryOut(context) { values in
      #"<p class="count">\#(try await send(values, isDryRun: true).of("scheduled time"))</p>"#
    }
    return form.submits("Dismiss") { values in
      let count = try await send(values, isDryRun: false)
      return .done(
        "Dismissed \(count.of("scheduled time")).",
        at: context.scheduleLink.with("month", context.input["month"]))
    }
  }
}

extension Field {
  /// Remembers when a form was opened, so that it does not cover the failures that arrive afterwards.
  static func opened(_ context: RequestContext) -> Field {
    .hidden("_opened", context.now.description)
  }
}

extension FormValues {
  var openedTime: Instant? { Instant(stamp: self["_opened"]) }
}
