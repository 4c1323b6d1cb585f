import Messages
import Units

/// One kind of work that a stop or a resumption affects. The text says what happens to that work.
enum AffectedWork {
  case running(String = "will continue")
  case waiting(String)
  case scheduled(String)

  static let stop: [Self] = [.running(), .waiting("will not start"), .scheduled("will be skipped")]
  static let hold: [Self] = [.running(), .waiting("will not start"), .scheduled("will wait")]
  static let resume: [Self] = [.waiting(unblocked), .scheduled(unblocked)]
  static let offered = waiting("can start here if the handler and the placement match")
  static let unblocked = "can start, unless there is another obstacle"
}

extension RequestContext {
  /// Returns the node's live executions and forecast for a filter, with the first few of each kind.
  func plan(_ kinds: [AffectedWork], of filter: String, until end: Instant? = nil) async throws
    -> HTML
  {
    var html = HTML()
    func add(_ rows: [HTML], _ next: String, _ noun: String, _ effect: String, when: HTML = "") {
      if rows.isEmpty, next.isEmpty {
        html += "<p>There are no \(noun)s\(when).</p>"
        return
      }
      let items = rows.prefix(5).map { "<li>\($0)</li>" as HTML }
      html += """
        <p><b>\(if: !next.isEmpty, "At least ")\(rows.count.of(noun))</b>\(when) \(effect).</p>\
        <ul class="affected">\(items)\(if: rows.count > 5, "<li>…</li>")</ul>
        """
    }
    func addLive(_ state: String, _ noun: String, _ effect: String) async throws {
      // A waiting execution has no host yet.
      let scope = state == FilterText.waiting && filter.hasPrefix("host =") ? "" : filter
      let list = try await executions(state, scope, maximum: 100, oldestFirst: true)
      let rows = list.executions.map {
        HTML.line(
          .job($0.job), .execution($0.id), $0.isRunningFlow ? "its remaining parts" : $0.badge)
      }
      add(rows, list.nextPageToken, noun, effect)
    }
    for kind in kinds where may(.viewer) {
      switch kind {
      case .running(let effect): try await addLive("state = RUNNING", "running execution", effect)
      case .waiting(let effect): try await addLive(FilterText.waiting, "waiting execution", effect)
      case .scheduled(let effect):
        let forecast: ForecastResponse = try await read(
          Methods.ScheduleService.forecast,
          ForecastRequest(
            range: TimeRange(endTime: end ?? now + .hours(7 * 24)), filter: filter, pageSize: 100))
        let rows = forecast.items.filter { !$0.skipped && $0.outlook != .excluded }.map {
          HTML.line(.time($0.due), $0.link, $0.note.isEmpty ? nil : .muted("currently \($0.note)"))
        }
        let period: HTML = end.map { "before \(HTML.time($0))" } ?? "in the next 7 days"
        add(rows, forecast.nextPageToken, "scheduled run", effect, when: " \(period)")
      }
    }
    return html
  }
}

extension Form {
  /// Previews the work whose `field` is the name in the URL.
  mutating func plan(_ kinds: [AffectedWork], by field: String, _ context: RequestContext)
    async throws
  {
    try await tryOut(context) {
      try await context.plan(kinds, of: FilterText.term(field, context.name), until: $0.stopEnd())
    }
  }
}
