@testable import Control
@testable import ControlMain

/// What a command in one file stands for, where its text alone does not say so.
struct Substitution {
  /// The end of the file's path.
  let file: String
  /// A part of the command.
  let part: String
  /// The command is checked once with each of these in place of `part`.
  let values: [String]

  init(_ file: String, _ part: String, _ values: [String]) {
    (self.file, self.part, self.values) = (file, part, values)
  }

  func applies(to advice: Advice) -> Bool {
    advice.path.hasSuffix(file) && advice.mention.text.contains(part)
  }

  static let all = computed + notCommands.map { Substitution($0.file, $0.part, []) }

  /// Commands that are partly computed. Prefer to write a command out instead of adding it here.
  private static let computed = [
    Substitution("/UsageError.swift", "JOB ‹setter›", jobFlags),
    Substitution("/OneOffOptions.swift", "JOB ‹setter›", jobFlags),
    Substitution("/ImportRun.swift", "‹connection›", ["", " --endpoint ADDRESS"]),
    Substitution("/ResourceCommands.swift", "‹Resource.help.noun›", resourceNouns),
    Substitution(
      "/TeamRefusal+Sentence.swift", "‹option›",
      ["host", "queue", "pool", "secret", "job", "listen", "emit"].map { "--\($0) NAME" }),
    Substitution(
      "/PermanentStop.swift", "‹command›",
      ["queue pause", "schedule pause", "host drain"]),
    Substitution("/ParametersField.swift", "‹command›", ["job update"]),
    Substitution("/FormRow.swift", "‹command›", ["consumer update"]),
    Substitution("/ScheduleFields.swift", "‹command›", ["schedule create", "schedule update"]),
    Substitution("/BulkAction.swift", "‹command›", ["execution requeue", "execution cancel"]),
    Substitution("/carillon.service", "$CARILLON_ONCE", ["", "--found"]),
    Substitution("/carillon-worker.service", "$CARILLON_WORKER_FLAGS", [""]),
  ]

  /// Texts that only look like commands.
  private static let notCommands: [(file: String, part: String)] = [
    // It builds help examples, which are checked in the reference of clusterctl.
    ("/NamedResource.swift", "clusterctl ‹noun›"),
    // The arguments come from the callers of a function, and the tests of the example run it.
    ("/git-sync/sync.sh", "--max-prune"),
    ("/Control.swift", "clusterctl ‹Control.version›"),
    ("/JobStop.swift", "clusterctl import disable"),
    ("/Remedies.swift", "clusterctl "),
    ("/SecretRefusal+Sentence.swift", "worker --module"),
    ("/Reference.swift", "clusterctl COMMAND"), ("/clusterctl.md", "clusterctl COMMAND"),
    ("/carillon_launch.py", "import urllib"), ("/carillon_launch.py", "import email"),
    ("/apparmor-profile", " flags="), ("/postinst", "clusterd /proc/"),
    ("/secrets.proto", "job backup"), ("/quickstart", "clusterd clusterctl"),
    ("/performance.md", "clusterd clusterctl"), ("/0020-founding.md", "cluster init"),
    ("/alarms.md", "event loop blocked"),
    // Those steps run an earlier release, and the others name a container or a process.
    ("/upgrading.md", "clusterctl snapshot save"),
    ("/install.md", "clusterctl snapshot restore"), ("/access", "clusterd -- sh"),
    ("/admin.yaml", "clusterd -- sh"),
    ("/carillon-node-and-worker", "clusterd ]"),
  ]

  private static var jobFlags: [String] {
    JobOptions.rows.map { "--" + $0.flag } + ["--set-env"]
  }

  /// The groups whose `update` is the generic one.
  private static var resourceNouns: [String] {
    func nouns(below path: CommandPath) -> [String] {
      let isResource = path.children.contains { "\($0.command)".hasPrefix("ResourceUpdate<") }
      return (isResource ? [path.words.joined(separator: " ")] : []) + path.children.flatMap(nouns)
    }
    let all = nouns(below: .root)
    return all.isEmpty ? ["‹no resource was found›"] : all
  }
}
