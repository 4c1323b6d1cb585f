import MessageSchema
import Messages

/// Converts the names of the API (enum values, field paths and methods) to the words that pages show.
enum DisplayName {
  /// The states and reasons whose own words would be unclear. All others are shown in sentence case.
  private static let labels = [
    // States
    "AWAY": "Offline", "DUE": "Scheduled", "MEMORY": "Out of memory", "REFUSED": "Rejected",
    "TIMEOUT": "Timed out", "FAILED_ALLOWED": "Failed (allowed)",
    // Why an execution or a consumer is waiting
    "APPROVAL": "Approval required", "BEHIND": "Queued", "CHILDREN": "Waiting for children",
    "HELD": "On hold", "JOB_LIMIT": "Job concurrency limit", "KEY_LIMIT": "Key concurrency limit",
    "NOT_BEFORE": "Delayed", "NO_CAPACITY": "Workers busy", "NO_WORKER": "No matching worker",
    "PARENTS": "Waiting for dependencies", "POOL": "Pool exhausted",
    "PREDECESSOR": "Waiting for the previous run", "QUEUE_LIMIT": "Queue concurrency limit",
    "RATE": "Rate limit", "WINDOW": "Blackout window", "DEAD_LETTERS_FULL": "Too many dead letters",
    "IN_FLIGHT_LIMIT": "In-flight limit", "WINDOW_FULL": "Too many unacknowledged events",
    // Why an execution ended
    "MAY_HAVE_RUN": "May have run before the restore",
    "ATTEMPT_LOST": "Attempt lost and not retried", "CHILD_FAILED": "A step, host or child failed",
    "CLEANUP_FAILED": "A cleanup step failed",
    "FINAL_EXIT_CODE": "Non-retryable exit code", "FLOW_ENDED": "Parent ended",
    "HOST_AWAY": "Host offline", "NOT_TO_BE_RETRIED": "Non-retryable error",
    "LIST_TOO_LONG": "List too long", "NOT_A_LIST": "Not a list",
    "OUTPUT_AMBIGUOUS": "Ambiguous output", "HOST_UNSUITABLE": "Host cannot run the job",
    "OUTPUT_MISSING": "Output missing", "OUTPUT_DENIED": "Output of another module",
    "NO_HOSTS": "Not enough matching hosts", "OUTPUT_LIMIT": "Output limit exceeded",
    "NO_REBOOT": "Host did not reboot in time",
    "POISONED": "Too many attempts were lost or ran out of memory",
    "STOPPED": "Stopped after too many failures", "TOTAL_TIMEOUT": "Total timeout exceeded",
    // Why a listener did not start
    "CHAIN_BUDGET": "Too many executions in this chain", "CHAIN_DEPTH": "Chain too long",
    "COALESCING_FULL": "Too many coalesced events", "NOT_FROM_RUNTIME": "Not a system event",
    "REENTRY": "Re-entry limit reached",
    // Notifications and schedules
    "APPROVAL_WANTED": "Approval required", "NO_SUCCESS": "No recent success",
    "OVERLAP": "Previous run still active", "BUFFER_ALL": "Queue every run",
    "BUFFER_ONE": "Queue one run",
  ]

  /// The words in the names of methods for which the console has another term.
  private static let terms = [
    "notice": "notification", "notices": "notifications", "refuse": "reject", "requeue": "rerun",
    "execute": "run",
  ]

  private static let fieldLabels: [String: String] = {
    let others =
      ScheduleFields(base: Schedule()).fields + SettingsPages.rows.map { $0.field(Settings()) }
    // Every list request has a filter too, and it is not a job's event filter.
    let ofJob = FieldInfo.job.filter { $0.path != "filter" }
    let pairs = ofJob.map { ($0.path, $0.label) } + others.map { ($0.name, $0.label) }
    return Dictionary(pairs) { first, _ in first }
  }()

  private static let fieldNames = Set(Schema.api.messages.flatMap { $0.fields.map(\.name) })
  private static let methodNames = Set(Methods.all.map { String($0.name) })

  /// The enum values that are recognized in a sentence. Other words in capitals, such as JSON, stay.
  private static let constants: Set<String> = {
    let values = Schema.api.enums.flatMap { type in
      type.values.map(\.name).filter { $0.contains("_") || type.name.hasSuffix("State") }
    }
    return Set(values + labels.keys.filter { $0.contains("_") })
  }()

  /// Returns the label of a state or a reason, such as "Timed out" for `TIMEOUT`. Text that is not in
  /// upper snake case is returned unchanged.
  static func of(_ name: String) -> String {
    guard name.allSatisfy({ $0.isASCII && $0.isUppercase || $0 == "_" }) else { return name }
    return labels[name] ?? sentenceCase(name)
  }

  /// Like `of`, for a field that may also hold a user's own text, such as "OOM".
  static func reason(_ text: String) -> String {
    text.contains("_") || labels[text] != nil || constants.contains(text) ? of(text) : text
  }

  /// Returns the label of a field, such as "Max retry delay" for `job.retry.max_delay`.
  static func field(_ path: String) -> String {
    knownLabel(path) ?? sentenceCase(String(path.split(separator: ".").last ?? ""))
  }

  /// Returns "Pause queue" for `PauseQueue`.
  static func method(_ name: String) -> String {
    let spaced = name.map { $0.isUppercase ? " " + $0.lowercased() : String($0) }.joined()
    let words = spaced.split(separator: " ").map { terms[String($0)] ?? String($0) }
    return sentenceCase(words.joined(separator: " "))
  }

  /// Returns an execution's error without the API names that the cluster stores in its own errors. The
  /// words stay the same, so that a search for the displayed text finds the execution.
  static func error(_ text: String) -> String {
    guard text.contains("_") else { return text }
    return ["OUTPUT_LIMIT", "RESULT_TOO_LARGE", "flow_width", "flow_depth"].reduce(text) {
      $0.replacing($1, with: $1.lowercased().replacing("_", with: " "))
    }
  }

  /// Returns the message of a failed request with labels in place of API names.
  ///
  /// - Parameter fields: the fields of the form that sent the request, whose labels take precedence.
  static func message(of failure: Failure, fields: [Field] = []) -> String {
    let path = failure.violations.first?.field ?? ""
    guard !path.isEmpty, failure.message.hasPrefix(path + ": ") else {
      return description(failure.message, of: failure, fields: fields)
    }
    let rest = String(failure.message.dropFirst(path.count + 2))
    let field = fields.first { !$0.label.isEmpty && $0.covers(path) }
    // A JSON pointer leads into the user's own document, so it must stay.
    let pointer = field?.name == path ? "" : String(path.drop { $0 != "/" })
    let label = field?.label ?? Self.field(String(path.prefix { $0 != "/" && $0 != "[" }))
    let location = pointer.isEmpty ? "" : " at \(pointer)"
    return "\(label)\(location): \(description(rest, of: failure, fields: fields))"
  }

  /// Returns part of a failure's text with labels in place of API names. An error in a filter is not
  /// changed, because users type API names in filters.
  static func description(_ text: String, of failure: Failure, fields: [Field]) -> String {
    let path = failure.violations.first?.field ?? ""
    let isFilter =
      failure.reason == .filterSyntax || path.hasSuffix("filter") || path.hasSuffix("predicate")
    return isFilter ? text : message(text, fields: fields)
  }

  /// Returns a sentence from the node with labels in place of API names. Quoted values and `clusterctl`
  /// commands are not changed.
  static func message(_ text: String, fields: [Field] = []) -> String {
    var (quote, isCommand) = (Character?.none, false)
    let words = text.split(separator: " ", omittingEmptySubsequences: false).map { word -> String in
      var core = word.drop { $0 == "(" }
      if quote == nil, let first = core.first, "'\"`".contains(first) { quote = core.popFirst() }
      if let closing = quote {
        if core.contains(closing) { quote = nil }
        return String(word)
      }
      while let last = core.last, "),:;.".contains(last) { core.removeLast() }
      if core == "clusterctl" { isCommand = true }
      let suffix = word[core.endIndex...]
      guard !isCommand, let label = label(String(core), isPrefix: suffix == ":", fields) else {
        return String(word)
      }
      return "\(word[..<core.startIndex])\(label)\(suffix)"
    }
    return words.joined(separator: " ")
  }

  /// Returns nil if the word is not an API name.
  private static func label(_ word: String, isPrefix: Bool, _ fields: [Field]) -> String? {
    if constants.contains(word) { return of(word).lowercased() }
    if methodNames.contains(word), word.count(where: \.isUppercase) > 1 {
      return "“\(method(word))”"
    }
    guard word.contains("_") || word.contains(".") else { return nil }
    let names = word.split(separator: ".").map { String($0.prefix { $0 != "[" }) }
    guard names.allSatisfy(fieldNames.contains) else { return nil }
    let path = names.joined(separator: ".")
    let known = fields.first { !$0.label.isEmpty && $0.covers(path) }?.label ?? knownLabel(path)
    // Without a label or an underscore, this may be the name of a file, a host or an event.
    guard known != nil || word.contains("_") else { return nil }
    if isPrefix { return known ?? field(path) }
    return known.map { "“\($0)”" } ?? field(path).lowercased()
  }

  /// A path may begin with the field of the request that holds the resource.
  private static func knownLabel(_ path: String) -> String? {
    fieldLabels[path] ?? fieldLabels[String(path.drop { $0 != "." }.dropFirst())]
  }

  private static func sentenceCase(_ name: String) -> String {
    name.prefix(1).uppercased() + name.dropFirst().lowercased().replacing("_", with: " ")
  }
}
