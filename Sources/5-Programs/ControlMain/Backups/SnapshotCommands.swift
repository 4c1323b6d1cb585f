internal import ArgumentParser
internal import Control
internal import Messages
internal import Recovery
internal import Sealing
internal import Units

struct SnapshotCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "backup", abstract: "Set up, take, inspect and restore backups.",
    subcommands: [
      BackupSetup.self, BackupCreate.self, SnapshotSave.self, SnapshotInspect.self,
      SnapshotRestore.self,
      BackupNewRecoveryKey.self,
    ], aliases: ["backups", "snapshot", "snapshots"])
}

struct SnapshotSave: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "save", abstract: "Save a backup of the cluster to a file.",
    discussion: """
      The backup contains every write that was acknowledged before it started. Any node can \
      send it, and the cluster keeps accepting writes. Checksums are verified as the data \
      arrives and again on disk, and the file gets its final name only when it is complete.

      If the file is -, the backup is written to standard output, and is complete only if the \
      exit status is 0.

      Examples:
        clusterctl backup save monday.carillon
        clusterctl backup save - | ssh vault 'cat > monday.carillon'
        clusterctl backup save monday.carillon --endpoint 10.0.0.3:7600 \\
          --rate 20MiB
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The file to create, or - for standard output.", completion: .file())
  var file: String
  @Option(
    help: ArgumentHelp(
      "Limit the transfer to this many bytes per second, such as 500KiB or 20MiB.",
      valueName: "size"))
  var rate: String?
  @Flag(help: "Overwrite the file if it exists.") var force = false

  func run(on cluster: Cluster) async throws {
    var request = SaveSnapshotRequest()
    if let rate {
      guard let bytes = SizeText.parse(rate), bytes > 0 else {
        throw Problem(
          "invalid size '\(rate)' for --rate", hint: "use a number and a unit, such as 20MiB",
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
        // A header starts the stream. A second header means that the stream has resumed with a new
        // backup.
        if saving.count > 0 { try saving.restart() }
        try saving.append(header.archive)
        request.token = header.token
        size = header.size
      case .chunk(let chunk)?:
        guard chunk.offset == saving.count, CRC32C(chunk.data).value == chunk.crc32c else {
          throw Problem(
            "the data received at byte \(saving.count) is damaged or out of order",
            hint: "take the backup again", status: .data)
        }
        try saving.append(chunk.data)
        line.show(saving.count, of: size)
      case nil: break
      }
      return true
    }
    var check = ProgressLine("verifying")
    let report = try saving.finish { done, all in check.show(done, of: all) }
    line.clear()
    check.clear()
    let elapsed = TimeText.now() - start
    guard file != "-" else {
      return Terminal.printError(
        """
        wrote \(ByteCount(report.size)) to standard output in \(TimeText.duration(elapsed)), \
        all checksums verified; \(BackupText.position(report)), cluster \(report.cluster)
        """)
    }
    Printer(format: cluster.output).tree(BackupText.json(report), name: file) {
      [
        """
        saved \(file): \(ByteCount(report.size)) in \(TimeText.duration(elapsed)) \
        (\(ProgressLine.rate(report.size, elapsed))), \(report.files.count) files, all \
        checksums verified
        """,
        "\(BackupText.position(report)), taken on \(report.nodeName); cluster \(report.cluster)",
      ] + BackupText.keyLines(report)
    }
  }
}

struct SnapshotInspect: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "inspect", abstract: "Verify a backup and show what it contains.",
    discussion: """
      Reads the whole file and verifies every checksum. If the backup is damaged, the command \
      reports where, and exits with status 65. It does not need a running cluster.

      Examples:
        clusterctl backup inspect monday.carillon
        clusterctl backup inspect monday.carillon -o json
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The backup file, or - for standard input.", completion: .file()) var file: String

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
        hint: "a damaged backup cannot be restored; take a new one", status: .data)
    }
  }
}

struct SnapshotRestore: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "restore", abstract: "Restore a backup as a new cluster.",
    discussion: """
      Creates the data directory for the first node of a new cluster, after verifying every \
      checksum in the backup. The command does not need a running cluster.

      With the recovery key, which a terminal asks for, the cluster keeps its CA and can read its \
      secrets. Afterwards, start that node as usual, and add the others with 'member join-command'. \
      No jobs start until you run 'clusterctl release'.

      Examples:
        clusterctl backup restore monday.carillon --data /var/lib/carillon \\
          --name n1 --address 10.0.0.1:7600
        clusterctl backup restore monday.carillon --data n1 --name n1 \\
          --address 127.0.0.1:7601 --note 'fire in room 4'
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The backup file.", completion: .file()) var file: String
  @Option(
    help: ArgumentHelp(
      "The data directory to create. It must be empty or not exist.", valueName: "directory"),
    completion: .directory)
  var data: String
  @Option(help: "The name of the first node.") var name: String
  @Option(
    help: ArgumentHelp("The address that the node will listen on.", valueName: "host:port"))
  var address: String
  @Flag(
    name: .customLong("run"),
    help: "Let jobs start immediately, without waiting for 'clusterctl release'.")
  var runs = false
  @Option(
    help: ArgumentHelp("A file with the recovery key, or - for standard input.", valueName: "file"),
    completion: .file())
  var recoveryKeyFile: String?
  @OptionGroup var position: LogPositionOptions

  private func readRecoveryKey() throws(Problem) -> RecoveryKey? {
    var text = ""
    if let path = recoveryKeyFile {
      guard !path.hasPrefix("clr_") else {
        throw Problem(
          "--recovery-key-file needs a file", hint: "pipe the key to --recovery-key-file -",
          status: .usage)
      }
      do {
        text = String(
          decoding: try TextFileDecoder.utf8(SmallFile.read(path, limit: 64 << 10)), as: UTF8.self)
      } catch { throw Problem("cannot read \(path): \(error)", status: .usage) }
    } else {
      guard Terminal.isInputTerminal, Backups.hasKeys(file) else { return nil }
      text = Terminal.ask("recovery key (leave it empty if it is lost): ", isSecret: true)
      if text.isEmpty { return nil }
    }
    do { return try RecoveryKey(saved: text) } catch {
      throw Problem(error.description, status: .usage)
    }
  }

  func run() async throws {
    try position.check(address)
    try data.checkNamesDirectory()
    guard file != "-" else {
      throw Problem(
        "cannot restore from standard input, because the backup has to be read twice",
        hint: "save the backup to a file first; for a file named '-', use ./-", status: .usage)
    }
    var line = ProgressLine("restoring")
    var restoration = BackupRestore(
      backup: file, directory: data, name: name, address: address, index: position.logIndex,
      note: position.note ?? "", holds: !runs)
    restoration.recoveryKey = try readRecoveryKey()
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
        "the backup was taken at \(outcome.report.taken), and all later changes are lost",
        ContinuationText.line(continuation, name),
        "start this node: clusterd --name \(name) --listen \(address) --data \(data)",
        "add other nodes: clusterctl member join-command NAME",
      ]
        + (restoration.recoveryKey == nil
          ? BackupText.keyLines(outcome.report, isMissing: true) : [])
        + (runs
          ? []
          : [
            """
            the cluster is on hold: nothing runs until 'clusterctl release', whose --dry-run lists the \
            scheduled runs since the backup
            """
          ])
    }
  }
}

/// The options of `backup restore` and `recover` that determine where the new log starts.
struct LogPositionOptions: ParsableArguments {
  @Option(
    help: ArgumentHelp(
      "The log index at which the new cluster continues (default: derived from the clock).",
      discussion: "It must be higher than every index that the old cluster used.", valueName: "n"))
  var index: UInt64?
  @Option(
    help: ArgumentHelp(
      "A note to record in the cluster's log, such as the reason.", valueName: "text"))
  var note: String?

  var logIndex: LogIndex? { index.map { LogIndex($0) } }

  func check(_ address: String?) throws {
    if let address, ServerAddress.isMalformed(address) {
      throw Problem(
        "invalid address '\(address)'", hint: "use HOST:PORT, such as 10.0.0.1:7600", status: .usage
      )
    }
    if let note, note.utf8.count > 1_024 {
      throw Problem("--note must not be longer than 1,024 bytes", status: .usage)
    }
  }
}

/// Runs an offline step, and converts its error into the command's message and exit status.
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

/// Formats backup reports.
enum BackupText {
  static func position(_ report: BackupReport) -> String {
    "entry \(NumberText.grouped(report.index.rawValue)) of term \(report.term)"
  }

  /// - Parameter isMissing: whether the backup has been restored without its keys.
  static func keyLines(_ report: BackupReport, isMissing: Bool = false) -> [String] {
    guard let key = RecoveryKey.publicKey(of: report.sealedKeys) else {
      return report.secretKeys.map {
        "this backup contains no keys, so its secrets need key \($0) in --key-file"
      }
    }
    return [
      isMissing
        ? "without the recovery key, the secrets cannot be read, and all workers must join again"
        : "the cluster's keys open with the recovery key whose public half is \(key.prefix(16))…"
    ]
  }

  static func lines(_ report: BackupReport, wide: Bool) -> [String] {
    var lines = [
      "BACKUP    \(report.path), \(ByteCount(report.size)), \(report.files.count) files",
      "CLUSTER   \(report.cluster)",
      """
      TAKEN     \(report.taken) on \(report.nodeName), by \(report.software), machine version \
      \(report.machineVersion)
      """,
      "STATE     \(position(report)), as of \(report.stateTime)",
      "DIGEST    \(report.digest)",
      "MEMBERS   "
        + report.members.map { "\($0.node) \($0.address)\($0.isVoter ? "" : " (learner)")" }
        .joined(separator: "  "),
      "CONTENTS  "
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
      lines.append("CHECKSUMS all valid (header, files, trailer and whole backup)")
    }
    return lines
  }

  private static func text(_ condition: BackupReport.File.Condition) -> String {
    switch condition {
    case .intact: "valid"
    case .damaged: "INVALID"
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
      Member("hasKeys", .bool(!report.sealedKeys.isEmpty)),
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

/// Formats the identity and log position of a restored or recovered cluster.
enum ContinuationText {
  static func line(_ continuation: Continuation, _ name: String) -> String {
    """
    the new cluster is \(continuation.cluster), with \(name) (node \(continuation.node)) as its \
    only member; its log continues after entry \
    \(NumberText.grouped(continuation.index.rawValue)) in term \(continuation.term)
    """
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

/// Formats a CRC32C as eight hexadecimal digits, as other programs do.
private func hexadecimal(_ checksum: UInt32) -> String {
  let digits = String(checksum, radix: 16)
  return String(repeating: "0", count: 8 - digits.count) + digits
}
