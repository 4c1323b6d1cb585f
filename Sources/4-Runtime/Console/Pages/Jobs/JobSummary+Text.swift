import Messages

extension JobSummary {
  var link: Link { .job(name) }

  /// The events that the job listens for.
  var eventList: HTML { .list(events, maximum: 3, as: HTML.code) }

  /// A description of what starts the job.
  var triggers: HTML {
    var parts = schedules.prefix(2).map { schedule -> HTML in
      let state =
        schedule.pause != nil ? " (paused)" : schedule.enabled == false ? " (disabled)" : ""
      return "\(schedule.when)\(state)"
    }
    if scheduleCount > 2 { parts.append(.link((scheduleCount - 2).of("more schedule"), link)) }
    if !events.isEmpty { parts.append("on \(eventList)") }
    if atBoot { parts.append("at boot") }
    return parts.isEmpty ? .muted("on demand") : HTML(parts, separator: "; ")
  }

  /// The numbers of the job's running and waiting executions, as links.
  var liveCounts: HTML {
    func count(_ count: UInt64, _ word: String, _ state: String) -> HTML? {
      count == 0
        ? nil
        : .link("\(count.grouped) \(word)", .executions(where: FilterText.term("job", name), state))
    }
    return .line(
      count(running, "running", "state = RUNNING"), count(waiting, "waiting", FilterText.waiting))
  }

  /// A sentence about the job's duration, or nil unless the job has become much slower.
  var slowdown: HTML? {
    formerDuration.map { "Runs now take \(HTML.duration(usualDuration)), up from \($0.brief)." }
  }

  var deadLetterFilter: String {
    FilterText.all([FilterText.term("job", name), "dead_letter = true"])
  }

  var deadLetterLink: HTML {
    deadLetters == 0
      ? "" : .link(deadLetters.of("unresolved failure"), .executions(where: deadLetterFilter))
  }

  func rights(_ context: RequestContext) -> RequestContext {
    context.over(module: module, queue: queue, name: name)
  }
}

extension SummarizeJobsResponse {
  func count(_ name: String) -> UInt64 { counts.first { $0.name == name }?.count ?? 0 }

  var cutWarning: HTML {
    guard let note else { return "" }
    return .callout(
      .warning,
      """
      Only \(note.scanned.of("job")) were checked, so this list may be incomplete. Choose a \
      module to see the rest.
      """)
  }
}

/// Pagination for job summaries, whose total is known. The query parameter `page` counts from 1.
struct SummaryPager {
  private let here: Link
  private let number: UInt32

  init(_ context: RequestContext) {
    (here, number) = (context.here, UInt32(max(1, UInt16(context.input["page"]) ?? 1)))
  }

  var skip: UInt32 { (number - 1) * Listing.pageSize }

  func html(shown: Int, of total: UInt64) -> HTML {
    let (end, size) = (UInt64(skip) + UInt64(shown), UInt64(Listing.pageSize))
    func page(_ label: String, _ number: some BinaryInteger) -> HTML {
      .link(label, here.with("page", number == 1 ? "" : String(number)))
    }
    let duration = shown == 0 || shown == total ? "" : "\((skip + 1).grouped) to \(end.grouped) of "
    var parts: [HTML] = total == 0 ? [] : [.muted(.text(duration + total.of("job")))]
    if number > 1 { parts.append(page("First page", 1)) }
    if number > 2, shown > 0 { parts.append(page("Previous page", number - 1)) }
    if end < total { parts.append(page("Next page", number + 1)) }
    if end + size < total { parts.append(page("Last page", (total + size - 1) / size)) }
    return #"<p class="pager" id="pager">\#(HTML(parts, separator: " "))</p>"#
  }
}
