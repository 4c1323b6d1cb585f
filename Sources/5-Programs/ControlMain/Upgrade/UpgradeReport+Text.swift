internal import Control
internal import Units

extension UpgradeReport {
  private static let width = 100
  private static let maxSubjects = 10

  /// - Parameter wide: whether to list every subject, and the jobs that need no action.
  func lines(wide: Bool) -> [String] {
    // A name or a condition must not control the terminal, or forge a line of the report.
    (isUpgraded ? upgradedLines : summary + clusterLines(wide) + jobLines(wide) + unseenLines)
      .map(LogText.printable)
  }

  private var upgradedLines: [String] {
    let head = [
      "The upgrade is done: \(origin) has machine version \(machineVersion).",
      "To see what your files and programs need, check a backup from before the upgrade with --backup.",
    ]
    guard !changedJobs.isEmpty else { return head }
    return head + [
      "The upgrade has changed the behaviour of \(Self.jobs(changedJobs.count)). To review them, run:",
      "  clusterctl job list --filter 'changed_by_upgrade = true'",
    ]
  }

  private var summary: [String] {
    let listed = jobs.filter(\.needsAction)
    let rows = [
      ("Jobs that need no action", jobCount - listed.count),
      ("Jobs with lines to add or remove", listed.count { $0.has(.set) || $0.has(.remove) }),
      ("Jobs whose next apply is rejected until then", listed.count { $0.has(.rejected) }),
      ("Jobs that change in ways that no key prevents", listed.count { $0.has(.changes) }),
      ("Other findings that need action", cluster.count(where: \.needsAction)),
    ]
    let verdict =
      needsAction ? "Action is needed before the upgrade" : "Nothing to do for the upgrade"
    return [
      "\(verdict) to \(Release.version).", "Checked \(Self.jobs(jobCount)) in \(origin).", "",
    ]
      + rows.map { title, count in
        let number = NumberText.grouped(UInt64(count))
        return "  " + title + String(repeating: " ", count: max(1, 54 - title.count - number.count))
          + number
      }
  }

  private func clusterLines(_ wide: Bool) -> [String] {
    guard !cluster.isEmpty else { return [] }
    return ["", "== The cluster"]
      + cluster.flatMap { finding -> [String] in
        var shown = finding.subjects
        if !wide, shown.count > Self.maxSubjects {
          let rest = shown.count - Self.maxSubjects
          shown = shown.prefix(Self.maxSubjects) + ["and \(rest) more (use -o wide)"]
        }
        return [""]
          + Self.wrapped(finding.text, after: finding.needsAction ? "Action: " : "Note:   ")
          + Self.wrapped(shown.joined(separator: ", "), after: "        ")
      }
  }

  /// Jobs that have the same source and the same findings are listed together.
  private func jobLines(_ wide: Bool) -> [String] {
    let bySource = Dictionary(grouping: jobs.filter { wide || $0.needsAction }, by: \.source)
    return bySource.sorted { $0.key < $1.key }.flatMap { source, entries -> [String] in
      let groups = Dictionary(grouping: entries, by: \.findings).values.sorted {
        ($0[0].has(.rejected) ? 0 : 1, $0[0].name) < ($1[0].has(.rejected) ? 0 : 1, $1[0].name)
      }
      return ["", "== \(source.heading)"] + groups.flatMap { [""] + Self.lines(of: $0) }
    }
  }

  private static func lines(of group: [Entry]) -> [String] {
    let (source, findings) = (group[0].source, group[0].findings)
    let title = group.count == 1 ? "Job " : "\(jobs(group.count)): "
    var lines = wrapped(group.map(\.name).joined(separator: ", "), after: title)
    func sentences(_ kind: JobFinding.Kind, _ title: String) {
      var seen: Set<String> = []
      let texts = findings.filter { $0.kind == kind && seen.insert($0.text).inserted }.map(\.text)
      if !texts.isEmpty { lines += ["  " + title] + texts.flatMap { wrapped($0, after: "    - ") } }
    }
    func keys(_ kind: JobFinding.Kind, _ verb: String) {
      let chosen = findings.filter { $0.kind == kind }
      let syntaxes: [(DefinitionSyntax, String)] =
        switch source {
        case .program: [(.python, " in Python"), (.node, " in Node.js")]
        case .django: [(.python, "")]
        default: [(.yaml, "")]
        }
      for (syntax, place) in syntaxes where !chosen.isEmpty {
        lines += ["  \(verb)\(place):"] + syntax.lines(chosen).map { "    " + $0 }
      }
    }
    sentences(.rejected, "After the upgrade, the next apply is REJECTED:")
    keys(.set, "Set")
    keys(.remove, "Remove")
    sentences(.changes, "After the upgrade, whatever you set:")
    return lines
  }

  private var unseenLines: [String] {
    guard jobCount > 0 else { return [] }
    return [
      "", "== What only your job files show", "",
      "  - edition: none is rejected. Remove it.",
      "  - undoesAll: true is rejected. Write undoes: all.",
      "  - target: {} is rejected for a job that runs on one host. Remove it.",
      "  - deduplication: {} starts to drop duplicates. Remove it to keep them.",
    ]
  }

  private static func jobs(_ count: Int) -> String { NumberText.count(UInt64(count), "job") }

  /// Breaks a text at spaces, and indents its further lines to the end of `prefix`.
  private static func wrapped(_ text: String, after prefix: String) -> [String] {
    var lines: [String] = []
    for word in text.split(separator: " ") {
      if let last = lines.last, last.count + word.count < width {
        lines[lines.count - 1] += " " + word
      } else {
        lines.append((lines.isEmpty ? prefix : String(repeating: " ", count: prefix.count)) + word)
      }
    }
    return lines
  }
}
