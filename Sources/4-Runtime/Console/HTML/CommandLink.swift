import Messages
import Units

/// The page or form that does what a suggested `clusterctl` command does.
struct CommandLink: Equatable {
  let label: String
  let target: Link

  /// The labels of forms end with an ellipsis.
  var isForm: Bool { label.hasSuffix("…") }

  /// Returns nil if the console has no equivalent, or if the command has a placeholder for its record.
  init?(_ command: String) {
    let typed: [Substring] = command.split(separator: " ")
    let words = typed.dropFirst().map(String.init) + [String](repeating: "", count: 5)
    let (name, path) = (words[2], words[2].split(separator: "/").map(String.init))
    let record: Link? =
      switch words[0] {
      case "execution": .execution(name)
      case "job": .job(name)
      case "queue": .queue(name)
      case "module": .module(name)
      case "host": .host(name)
      case "schedule" where path.count == 2: .schedule(path[0], path[1])
      default: nil
      }
    switch (words[0], words[1], record) {
    case ("logs", let id, _) where Self.isName(id): (label, target) = ("View log", .execution(id))
    case ("run", let job, _) where Self.isName(job): (label, target) = ("Run…", .job(job) / "run")
    case ("unfreeze", let id, _) where Self.isName(id):
      (label, target) = ("Unfreeze…", .freezes / id / "unfreeze")
    case ("execution", "list", _) where name == "--job" && words[4] == "--dead-letters":
      let job = FilterText.term("job", words[3])
      (label, target) = ("View failures", .executions(where: job, "dead_letter = true"))
    case ("execution", "list", _) where name == "--job":
      (label, target) = ("View runs", .executions(where: FilterText.term("job", words[3])))
    case ("event", "list", _) where name == "--system" && words[3] == "--name":
      (label, target) = ("View events", Link.events.with("system", "true").with("name", words[4]))
    case ("schedule", "times", let record?): (label, target) = ("View scheduled times", record)
    case ("schedule", "backfill", let record?) where words[3] == "--owed":
      (label, target) = ("Run owed times…", record / "run-days")
    case ("worker", "list", _): (label, target) = ("View workers", .workers)
    case ("queue", "list", _): (label, target) = ("View queues", .queues)
    case (let noun, "get", let record?) where Self.isName(name):
      (label, target) = ("View \(noun)", record)
    case (let noun, let verb, let record?) where Self.isName(name) && !words.contains("STEP"):
      guard let form = Self.forms["\(noun) \(verb)"] else { return nil }
      (label, target) = (form + "…", record / (verb == "update" ? "edit" : verb))
    default: return nil
    }
  }

  private static let forms = [
    "execution requeue": "Run again", "execution cancel": "Cancel", "execution abandon": "Abandon",
    "job enable": "Enable", "job disable": "Disable", "job update": "Edit",
    "schedule dismiss": "Dismiss owed times", "schedule trigger": "Run now",
    "schedule resume": "Resume schedule",
    "schedule pause": "Pause schedule", "schedule update": "Edit schedule",
    "queue resume": "Resume queue", "queue pause": "Pause queue",
    "module enable": "Enable module", "module disable": "Disable module",
    "host resume": "Resume host", "host drain": "Drain host", "host forget": "Remove host",
  ]

  private static func isName(_ word: String) -> Bool {
    !word.isEmpty && !word.hasPrefix("-") && !["ID", "JOB", "NAME", "HOST"].contains(word)
  }
}

extension HTML {
  /// Renders the node's advice, with a link in place of each command that has an equivalent.
  ///
  /// - Parameter label: returns the text of a link, or nil if the user may not follow it.
  static func linkingCommands(in text: String, label: (CommandLink) -> String? = \.label) -> HTML {
    var (html, rest) = (HTML(), text.startIndex)
    for match in text.matches(of: #/'(clusterctl [^']+)'/#) {
      let link = CommandLink(String(match.1)).flatMap { one in
        label(one).map { HTML.link($0.replacing("…", with: ""), one.target) }
      }
      html += withTimes(text[rest..<match.range.lowerBound]) + (link ?? .code(String(match.1)))
      rest = match.range.upperBound
    }
    return html + withTimes(text[rest...])
  }

  /// The node's sentences give times in UTC, which the page shows in its own time zone.
  private static func withTimes(_ text: Substring) -> HTML {
    guard let match = text.firstMatch(of: #/(\d{4}-\d\d-\d\d) (\d\d:\d\d:\d\d) UTC/#),
      let time = Instant(stamp: "\(match.1)T\(match.2)Z")
    else { return .text(String(text)) }
    return .text(String(text[..<match.range.lowerBound])) + exactTime(time)
      + withTimes(text[match.range.upperBound...])
  }
}
