internal import ArgumentParser
internal import Messages
internal import Recovery
internal import Units

struct SnapshotCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "snapshot", abstract: "Save, inspect and restore backups.",
    subcommands: [SnapshotSave.self, SnapshotInspect.self, SnapshotRestore.self],
    aliases: ["snapshots", "backup"])
}

struct SnapshotSave: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "save", abstract: "Save a backup of the whole cluster to one file.",
    discussion: """
      The backup has everything that was acknowledged before. Any node can send it, and writes
      continue. Checksums are verified on arrival and again in the file, which gets its name when it
      is complete. With - it goes to standard output, and is whole only if the exit status is 0.

      Examples:
        clusterctl snapshot save monday.carillon
        clusterctl snapshot save - | ssh vault 'cat > monday.carillon'
        clusterctl snapshot save monday.carillon --endpoint 10.0.0.3:7600 --rate 20MiB
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The file to create; - is standard output.", completion: .file()) var file: String
  @Option(help: ArgumentHelp("The most per second, as in 500KiB or 20MiB.", valueName: "size"))
  var rate: String?
  @Flag(help: "Replace an existing file.") var force = false

  func run(on cluster: Cluster) async throws {
    var request = SaveSnapshotRequest()
    if let rate {
      guard let bytes = SizeText.parse(rate), bytes > 0 else {
        throw Problem(
          "'\(rate)' is no size", hint: "write a number and B, KiB, MiB or GiB: 20MiB",
          status: .usage)
      }
      request.rate = bytes
    }
    let start = TimeText.now()
    var saving = try BackupTarget(path: file, replaces: force)
    var size: UInt64 = 0
    var line = ProgressLine("saving")
    try await cluster.follow(
      Methods.MaintenanceService.saveSnapshot,
      start: {
        request.offset = saving.count
        return request
      }, as: SaveSnapshotResponse.self
    ) { response in
      switch response.item {
      case .header(let header)?:
        // A header comes first, and again if the stream resumes with another backup.
        if saving.count > 0 { try saving.restart() }
        try saving.append(header.archive)
        request.token = header.token
        size = header.size
      case .chunk(let chunk)?:
        guard chunk.offset == saving.count, CRC32C(chunk.data).value == chunk.crc32c else {
          throw Problem(
            "the data received for byte \(saving.count) is damaged, or belongs elsewhere",
            hint: "take the backup again", status: .data)
        }
        try saving.append(chunk.data)
        line.show(saving.count, of: size)
      case nil: break
      }
      return true
    }
    var check = ProgressLine("reading back")
    let report = try saving.finish { done, all in check.show(done, of: all) }
    line.clear()
    check.clear()
    let elapsed = TimeText.now() - start
    guard file != "-" else {
      return Terminal.printError(
        "wrote \(ByteCount(report.size)) to standard output in \(TimeText.duration(elapsed)), every "
          + "checksum right; \(BackupText.position(report)), cluster \(report.cluster)")
    }
    Printer(format: cluster.output).tree(BackupText.json(report), name: file) {
      [
        "saved \(file): \(ByteCount(report.size)) in \(TimeText.duration(elapsed)) "
          + "(\(ProgressLine.rate(report.size, elapsed))), \(report.files.count) files, every checksum "
          + "read back and right",
        "\(BackupText.position(report)), taken at \(report.nodeName); cluster \(report.cluster)",
      ] + BackupText.keyLines(report)
    }
  }
}

struct SnapshotInspect: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "inspect", abstract: "Show what a backup contains, and verify all of it.",
    discussion: """
      Reads the whole file, and needs no cluster. If anything is damaged, prints what and where, and
      exits with status 65.

      Examples:
        clusterctl snapshot inspect monday.carillon
        clusterctl snapshot inspect monday.carillon -o json
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The backup; - is standard input.", completion: .file()) var file: String

  func run() async throws {
    var line = ProgressLine("reading")
    let report =
      file == "-"
      ? try Backups.inspectInput()
      : try offline { () throws(RecoveryFailure) in
        try Backups.inspect(file) { done, all in line.show(done, of: all) }
      }
    line.clear()
    Printer(format: global.outputFormat).tree(
      BackupText.json(report), name: report.damages.isEmpty ? "whole" : "damaged"
    ) { BackupText.lines(report, wide: global.outputFormat == .wide) }
    guard report.damages.isEmpty else {
      throw Problem(
        "\(report.path) is damaged", excerpt: report.damages.map(\.text),
        hint: "take another backup; a damaged one is never restored", status: .data)
    }
  }
}

struct SnapshotRestore: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "restore", abstract: "Create the data directory of a new cluster's first node.",
    discussion: """
      Needs no cluster. Every checksum is verified before anything is created. The directory must be
      empty or missing. The contents of the backup continue as a new cluster: start its first node
      like any other node, and let the others join it with empty directories.

      Examples:
        clusterctl snapshot restore monday.carillon --data /var/lib/carillon --name n1 \\
          --address 10.0.0.1:7600
        clusterctl snapshot restore monday.carillon --data n1 --name n1 --address 127.0.0.1:7601 \\
          --note 'fire in room 4'
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The backup.", completion: .file()) var file: String
  @Option(help: "The data directory to create: empty or missing.", completion: .directory)
  var data: String
  @Option(help: "The node's name.") var name: String
  @Option(
    help: ArgumentHelp("The address that the node will listen on.", valueName: "host:port"))
  var address: String
  @Flag(
    name: .customLong("run"),
    help: "Run at once, instead of waiting for 'clusterctl release'.")
  var runs = false
  @OptionGroup var position: LogPositionOptions

  func run() async throws {
    try position.check(address)
    try data.checkNamesDirectory()
    guard file != "-" else {
      throw Problem(
        "a restore reads the backup twice, and cannot take it from standard input",
        hint: "save it to a file first; ./- is a file of that name", status: .usage)
    }
    var line = ProgressLine("restoring")
    let restoration = BackupRestore(
      backup: file, directory: data, name: name, address: address, index: position.logIndex,
      note: position.note ?? "", holds: !runs)
    let outcome = try offline { () throws(RecoveryFailure) in
      try restoration.run(at: TimeText.now()) { done, all in line.show(done, of: all) }
    }
    line.clear()
    let continuation = outcome.continuation
    Printer(format: global.outputFormat).tree(
      ContinuationText.json(continuation, from: outcome.report.cluster, data), name: data
    ) {
      [
        "restored into \(data): \(BackupText.position(outcome.report)), from cluster "
          + "\(outcome.report.cluster)",
        ContinuationText.line(continuation, name),
        "start it:   clusterd --name \(name) --listen \(address) --data \(data)",
        "the others: clusterd --name … --listen … --data EMPTY --join \(address)",
      ]
        + BackupText.keyLines(outcome.report)
        + (runs
          ? [] : ["it is held: nothing fires and nothing is granted until clusterctl release"])
    }
  }
}

struct ReleaseCommand: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "release", abstract: "Let a restored cluster run.",
    discussion: """
      A restored cluster is held: no schedule fires and no execution starts, so that there is time
      to check it. After the release, executions that ran at the time of the backup are retried, as
      after the loss of their worker, and each schedule applies its catch-up policy to the due times
      since then. Pause or delete beforehand what should not run.

      Examples:
        clusterctl release --yes
        clusterctl release --dry-run
        clusterctl release --yes --make-up nothing
      """)

  @OptionGroup var global: GlobalOptions
  @OptionGroup var confirmation: Confirmation
  @Option(
    name: .runMissed,
    help: ArgumentHelp(
      "Instead of each schedule's catch-up policy: nothing, latest or each.", valueName: "policy"))
  var makeUp: String?
  @Flag(help: "Say what ran and what is due, and change nothing.") var dryRun = false

  func run(on cluster: Cluster) async throws {
    var request = ReleaseRequest(validateOnly: dryRun, rerunRunning: true)
    if let makeUp { request.makeUp = try ChoiceText.read(makeUp, "way to make up") }
    if !dryRun { try confirmation.ask("let the cluster fire what is due and run what waits") }
    let answer: ReleaseResponse = try await cluster.write(Methods.ClusterService.release, request)
    let state = answer.held ? "held" : "released"
    Printer(format: cluster.output).object(answer, name: state) {
      guard let time = answer.snapshotTime else { return ["it was not held"] }
      return ["\(state); the backup was of \(time)"]
        + FieldLine.all([
          "since then": answer.range == nil ? "" : NumberText.count(answer.dueTimes, "due time"),
          "ran then": answer.running.joined(separator: " "),
        ])
    }
  }
}

/// Options that say where a log continues.
struct LogPositionOptions: ParsableArguments {
  @Option(
    help: ArgumentHelp(
      "The index at which the log continues (default: derived from the clock).",
      discussion: "It must be above every index that the lost cluster used.", valueName: "n"))
  var index: UInt64?
  @Option(help: "A note that the log keeps about this step.") var note: String?

  var logIndex: LogIndex? { index.map { LogIndex($0) } }

  func check(_ address: String?) throws {
    if let address, ServerAddress.isMalformed(address) {
      throw Problem(
        "'\(address)' is no address", hint: "write host:port, as in 10.0.0.1:7600", status: .usage)
    }
    if let note, note.utf8.count > 1_024 {
      throw Problem("a note has at most 1,024 bytes", status: .usage)
    }
  }
}

/// Turns the error of an offline step into the message and exit status of the command.
func offline<Value>(_ body: () throws(RecoveryFailure) -> Value) throws(Problem) -> Value {
  do throws(RecoveryFailure) {
    return try body()
  } catch {
    let status: ExitStatus =
      switch error.kind {
      case .usage: .usage
      case .data: .data
      case .missing: .missing
      case .inUse: .tryAgain
      case .disk: .disk
      }
    throw Problem(
      error.message, excerpt: error.details, hint: error.advice.isEmpty ? nil : error.advice,
      status: status)
  }
}

/// Describes backups.
enum BackupText {
  static func position(_ report: BackupReport) -> String {
    "entry \(NumberText.grouped(report.index.rawValue)) of term \(report.term)"
  }

  static func keyLines(_ report: BackupReport) -> [String] {
    report.secretKeys.map {
      "its secrets need the key \($0) in each node's --key-file; no backup has it"
    }
  }

  static func lines(_ report: BackupReport, wide: Bool) -> [String] {
    var lines = [
      "BACKUP    \(report.path), \(ByteCount(report.size)), \(report.files.count) files",
      "CLUSTER   \(report.cluster)",
      "TAKEN     \(report.taken) at \(report.nodeName), by \(report.software), machine version "
        + "\(report.machineVersion)",
      "STATE     \(position(report)), stamped \(report.stateTime)",
      "DIGEST    \(report.digest)",
      "MEMBERS   "
        + report.members.map { "\($0.node) \($0.address)\($0.isVoter ? "" : " (learner)")" }
        .joined(separator: "  "),
      "HOLDS     "
        + report.totals.map { "\($0.name) \(NumberText.grouped($0.count))" }.joined(separator: "  "),
    ]
    lines += keyLines(report).map { "KEYS      \($0)" }
    if wide || !report.damages.isEmpty {
      var table = Table([
        .init("FILE"), .init("SIZE", .right), .init("CRC32C"), .init("CHECKSUM"),
      ])
      for file in report.files {
        table.add([
          file.name, NumberText.grouped(file.size), hexadecimal(file.checksum),
          text(file.condition),
        ])
      }
      lines += table.lines
    }
    if report.damages.isEmpty {
      lines.append("CHECKSUMS all right: header, files, trailer, whole")
    }
    return lines
  }

  private static func text(_ condition: BackupReport.File.Condition) -> String {
    switch condition {
    case .intact: "right"
    case .damaged: "WRONG"
    case .truncated: "INCOMPLETE"
    case .missing: "MISSING"
    }
  }

  static func json(_ report: BackupReport) -> JSON {
    typealias Member = JSON.Member
    func number(_ value: some BinaryInteger) -> JSON { .number("\(value)") }
    return .object([
      Member("path", .string(report.path)), Member("size", number(report.size)),
      Member("whole", .bool(report.damages.isEmpty)),
      Member("cluster", .string(report.cluster.description)),
      Member("node", .string(report.nodeName)),
      Member("takenTime", .string("\(report.taken)")),
      Member("stateTime", .string("\(report.stateTime)")),
      Member("version", .string(report.software)),
      Member("machineVersion", number(report.machineVersion)),
      Member("index", .string("\(report.index)")), Member("term", .string("\(report.term)")),
      Member("digest", .string("\(report.digest)")),
      Member(
        "members",
        .array(
          report.members.map {
            .object([
              Member("id", .string("\($0.node.rawValue)")), Member("address", .string($0.address)),
              Member("voter", .bool($0.isVoter)),
            ])
          })),
      Member("secretKeys", .array(report.secretKeys.map { .string($0) })),
      Member("totals", .object(report.totals.map { Member($0.name, number($0.count)) })),
      Member(
        "files",
        .array(
          report.files.map {
            .object([
              Member("name", .string($0.name)), Member("size", number($0.size)),
              Member("crc32c", number($0.checksum)),
            ])
          })),
      Member(
        "damages",
        .array(
          report.damages.map {
            .object([
              Member("part", .string($0.part)), Member("from", number($0.range.lowerBound)),
              Member("to", number($0.range.upperBound)), Member("reason", .string($0.reason)),
            ])
          })),
    ])
  }
}

/// Describes where a log continues.
enum ContinuationText {
  static func line(_ continuation: Continuation, _ name: String) -> String {
    "it goes on as the new cluster \(continuation.cluster), of \(name) alone, as node "
      + "\(continuation.node), after entry \(NumberText.grouped(continuation.index.rawValue)) in "
      + "term \(continuation.term)"
  }

  static func json(_ continuation: Continuation, from cluster: ClusterID, _ data: String) -> JSON {
    .object([
      JSON.Member("data", .string(data)), JSON.Member("fromCluster", .string("\(cluster)")),
      JSON.Member("cluster", .string("\(continuation.cluster)")),
      JSON.Member("node", .string("\(continuation.node.rawValue)")),
      JSON.Member("incarnation", .string("\(continuation.incarnation)")),
      JSON.Member("index", .string("\(continuation.index)")),
      JSON.Member("term", .string("\(continuation.term)")),
    ])
  }
}

/// Eight hexadecimal digits, as other programs print a CRC32C.
private func hexadecimal(_ checksum: UInt32) -> String {
  let digits = String(checksum, radix: 16)
  return String(repeating: "0", count: 8 - digits.count) + digits
}
