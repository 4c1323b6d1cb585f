import Foundation
import Testing

/// Every command in a message, a help text, a script or the manual is one that its program accepts.
@Suite struct AdviceTests {
  /// Returns a line for each command that is invalid or cannot be read.
  static func problems(_ all: [Advice]) async -> [String] {
    var (lines, verdicts) = ([String](), [Mention: String]())
    for advice in all {
      var mentions = [advice.mention]
      if let substitution = Substitution.all.first(where: { $0.applies(to: advice) }) {
        mentions = substitution.values.map { value in
          var mention = advice.mention
          mention.arguments = mention.arguments.replacing(substitution.part, with: value)
          return mention
        }
      }
      // The changelog says which names keep working, and which have been removed.
      let allowsAliases = advice.path.hasSuffix("/changelog.md")
      if allowsAliases { mentions.removeAll(where: PreviousManualTests.usesRemovedName) }
      for mention in mentions {
        var verdict = allowsAliases ? nil : verdicts[mention]
        if verdict == nil {
          verdict = await Program.problem(of: mention, allowsAliases: allowsAliases) ?? ""
          if !allowsAliases { verdicts[mention] = verdict }
        }
        guard let verdict, !verdict.isEmpty else { continue }
        let line = "\(advice.path):\(advice.line): \(mention.text): \(verdict)"
        if !lines.contains(line) { lines.append(line) }
      }
    }
    return lines
  }

  @Test func everyAdvisedCommandIsValid() async throws {
    var all: [Advice] = []
    for path in Advice.paths {
      #expect(throws: Never.self, "\(path)") { all += try Advice.all(inFile: path) }
    }
    for problem in await Self.problems(all) { Issue.record("\(problem)") }

    for substitution in Substitution.all where !all.contains(where: substitution.applies) {
      Issue.record("remove the unused substitution '\(substitution.part)' of \(substitution.file)")
    }
    let places = [
      "/Diagnosis/", "/Notifications/", "/Console/Pages/", "/Control/", "/clusterd/",
      "proto/python/",
      "proto/node/", "cluster/package/", "docs/operate/alarms.md", "docs/reference/clusterctl.md",
    ]
    for place in places {
      #expect(all.contains { $0.path.contains(place) }, "no command was found in \(place)")
    }
  }

  @Test func unknownOptionInAFindingIsReportedWithItsPlace() async throws {
    let source = #"""
      return .bad(
        "\(facts.name) gets no response from this node at \(member.address): \(member.failure)",
        """
        start the node, or restart it if it is hung, and check the network; if it is \
        permanently lost, run 'clusterctl member move \(member.name) --with ADDRESS'
        """)
      """#
    let problems = await Self.problems(try Advice.all(in: source, path: "Findings.swift"))
    #expect(problems.count == 1)
    #expect(
      problems.first?.hasPrefix(
        "Findings.swift:3: clusterctl member move ‹member.name› --with ADDRESS: ") == true)
  }

  /// A file, its text, and a part of the complaint.
  static let mistakes: [(String, String, String)] = [
    ("a.swift", #""run 'clusterctl jbo list'""#, "unknown command 'jbo'"),
    ("a.swift", #""run 'clusterctl member move \(old) --timeout \(new)'""#, "Missing"),
    ("a.swift", #""run 'clusterctl job " + "list --bogus'""#, "--bogus"),
    ("a.swift", #""run 'clusterctl job \(isOld ? "list" : "lst")'""#, "'lst'"),
    ("a.swift", #""run: clusterctl job list" + (all ? "" : " --bogus")"#, "--bogus"),
    ("a.swift", #""\(names.map { "run 'clusterctl job get \($0) now'" })""#, "'now'"),
    ("a.swift", ##"#"<p>Run <code>clusterctl release --bogus \#(x)</code>"#"##, "--bogus"),
    ("a.swift", #""see 'clusterctl job create --bogus'""#, "--bogus"),
    ("a.swift", #""see 'clusterctl job crate --help'""#, "'crate'"),
    ("a.swift", #""start it with 'clusterd worker --slots many'""#, "many"),
    ("a.swift", #""run 'clusterctl worker drain \(name) --undo --wait'""#, "cannot be used"),
    ("a.swift", #""use 'member move a b --with c'""#, "--with"),
    ("/Console/a.swift", #"CLICommand("queue pause", name).option("bogus", note)"#, "--bogus"),
    // Commands that cannot be read whole.
    ("a.swift", #""run 'clusterctl \(command)'""#, "unknown command"),
    ("a.swift", #""run 'clusterctl job list --\(flag)'""#, "Unknown option"),
    ("a.swift", #""run 'clusterctl job get \(name)\(flags)'""#, "whole"),
    ("a.swift", #""run 'clusterctl job list " + flags + "'""#, "whole"),
    ("a.swift", #""run: clusterctl job list" + flags"#, "whole"),
    ("a.swift", #"let start = "clusterctl ""#, "whole"),
    ("a.swift", #""run '\(command) --force'""#, "whole"),
    // Names that work, but that the help does not show.
    ("a.md", "Run `clusterctl worker undrain NAME`.", "documented name: worker drain --undo"),
    ("a.md", "Run `worker undrain`.", "documented name"),
    ("a.md", "Run `clusterctl host remove db1`.", "documented name: forget"),
    ("a.md", "Use `job create --timezone`.", "documented name: --zone"),
    // The manual and scripts.
    ("a.md", "Use `job\nlist --bogus`.", "--bogus"),
    ("a.md", "```sh\nclusterctl job get\n```", "Missing"),
    ("a.md", "```sh\nclusterctl job create a --command 'b | c' \\\n  --bogus\n```", "--bogus"),
    ("a.sh", "id=$(sudo /usr/bin/clusterd check --bogus | head)", "--bogus"),
    ("a.sh", "clusterctl logs \"$(clusterctl run a --bogus)\"", "--bogus"),
    ("a.yml", "summary: Run clusterctl doctr", "'doctr'"),
    ("a.8", #"Run \fBclusterctl job list \-\-bogus\fR."#, "--bogus"),
  ]

  @Test(arguments: mistakes)
  func mistakeIsFound(path: String, text: String, complaint: String) async throws {
    let problems = await Self.problems(try Advice.all(in: text, path: path))
    #expect(problems.count == 1 && problems[0].contains(complaint), "\(problems)")
  }

  /// A file, its text, and the number of commands in it.
  static let validTexts: [(String, String, Int)] = [
    ("a.swift", #""run 'clusterctl member move \(old.name) NEW --endpoint \(f("x y"))'""#, 1),
    ("a.swift", #""see 'clusterctl job create' or 'job update --retries'""#, 2),
    ("a.swift", #""clusterctl is logged in, and needs clusterd 0.4.0" // 'clusterctl nope'"#, 0),
    ("a.swift", #"f(/"/, #/'/#, a / b, "run 'clusterctl status'")"#, 1),
    ("a.md", "`clusterctl completion SHELL`, `worker --slots N` and `job = a`", 2),
    ("a.sh", "clusterctl host list -o name | xargs -n1 clusterctl host forget 2>&1 # all", 2),
  ]

  @Test(arguments: validTexts)
  func validTextIsAccepted(path: String, text: String, count: Int) async throws {
    let all = try Advice.all(in: text, path: path)
    let problems = await Self.problems(all)
    #expect(all.count == count && problems == [])
  }
}
