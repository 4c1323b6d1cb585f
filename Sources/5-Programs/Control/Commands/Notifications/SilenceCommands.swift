internal import ArgumentParser
internal import Messages
internal import Units

struct SilenceCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "silence", abstract: "Suppress the alerts about a job or a host for a while.",
    subcommands: [SilenceList.self, SilenceCreate.self, SilenceEnd.self],
    defaultSubcommand: SilenceList.self, aliases: ["silences"])
}

struct SilenceList: ListCommand {
  static let configuration = CommandConfiguration(
    commandName: "list", abstract: "List the silences that have not ended, newest first.",
    discussion: """
      Examples:
        clusterctl silence list
        clusterctl silence list --host db1 -o json
      """, aliases: ["ls"])

  @OptionGroup var listing: ListOptions
  @OptionGroup var global: GlobalOptions
  @Option(help: "List only the silence of this job.", completion: Completion.jobs) var job = ""
  @Option(help: "List only the silence of this host.", completion: Completion.hosts) var host = ""

  func run(on cluster: Cluster) async throws {
    let silences = try await SilenceList.read(job: job, host: host, on: cluster)
    Printer(format: cluster.output).list(listing.limited(silences), names: \.id) { silences, wide in
      var table = Table(
        [.init("ID"), .init("SILENCED"), .init("UNTIL"), .init("BY"), .init("NOTE")],
        width: wide ? nil : Terminal.width)
      for one in silences {
        table.add([one.id, one.subject, one.endText, People.name(one.creator), one.note])
      }
      return table
    }
  }

  static func read(job: String = "", host: String = "", on cluster: Cluster) async throws
    -> [Silence]
  {
    try await Listing<Silence> { size, token in
      let page: ListSilencesResponse = try await cluster.read(
        Methods.NoticeService.listSilences,
        ListSilencesRequest(pageSize: size, pageToken: token, job: job, host: host))
      return (page.silences, page.nextPageToken)
    }.items
  }
}

struct SilenceCreate: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "create", abstract: "Silence a job or a host until a given time.",
    discussion: """
      Jobs keep running, and problems that remain when the silence ends are reported then. The \
      new silence replaces an earlier one of the same job or host.

      Examples:
        clusterctl silence create --job backup --for 2d --note 'waiting for the new disk'
        clusterctl silence create --host db1 --until 06:00 --note 'moving to another rack'
      """)

  @OptionGroup var global: GlobalOptions
  @Option(help: "The job to silence.", completion: Completion.jobs) var job = ""
  @Option(
    help: "The host to silence, including the problems that jobs have on it.",
    completion: Completion.hosts)
  var host = ""
  @Option(
    help: ArgumentHelp(
      "End the silence at this time, such as 06:00 (local time) or 2027-03-27T06:00:00Z.",
      valueName: "time"))
  var until: String?
  @Option(
    name: .customLong("for"),
    help: ArgumentHelp(
      "End the silence after this duration, such as 90m or 2d.", valueName: "duration"))
  var duration: String?
  @Option(help: ArgumentHelp("The reason for the silence.", valueName: "text")) var note = ""
  @Flag(help: "Check the silence, without creating it.") var dryRun = false

  func request(_ moments: MomentText) throws(Problem) -> CreateSilenceRequest {
    guard job.isEmpty != host.isEmpty else {
      throw Problem("specify exactly one of --job and --host", status: .usage)
    }
    guard let end = try moments.end(until: until, for: duration) else {
      throw Problem(
        "a silence needs an end time", hint: "add --for or --until, such as '--for 2h'",
        status: .usage)
    }
    return CreateSilenceRequest(
      silence: Silence(job: job, host: host, untilTime: end, note: note), validateOnly: dryRun)
  }

  func run(on cluster: Cluster) async throws {
    let silence: Silence = try await cluster.write(
      Methods.NoticeService.createSilence, try request(.local(.future)))
    Printer(format: cluster.output).object(silence, name: silence.id) {
      let what = "\(silence.subject) until \(silence.endText)"
      return dryRun
        ? ["would silence \(what)"]
        : ["silenced \(what)", "to end the silence early: clusterctl silence end \(silence.id)"]
    }
  }
}

struct SilenceEnd: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "end", abstract: "End a silence early.",
    discussion: """
      Problems that the silence was hiding are reported immediately.

      Examples:
        clusterctl silence end 0000000AK0001
        clusterctl silence end --host db1
      """, aliases: ["delete", "rm"])

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The ID of the silence.", completion: Completion.silences) var id: String?
  @Option(help: "End the silence of this job.", completion: Completion.jobs) var job = ""
  @Option(help: "End the silence of this host.", completion: Completion.hosts) var host = ""

  func run(on cluster: Cluster) async throws {
    var id = id ?? ""
    guard [id, job, host].count(where: { !$0.isEmpty }) == 1 else {
      throw Problem("specify exactly one of a silence's ID, --job and --host", status: .usage)
    }
    if id.isEmpty {
      guard let silence = try await SilenceList.read(job: job, host: host, on: cluster).first else {
        throw Problem(
          "\(Silence(job: job, host: host).subject) is not silenced",
          hint: "run 'clusterctl silence list' to see the silences", status: .missing)
      }
      id = silence.id
    }
    let answer: Empty = try await cluster.write(
      Methods.NoticeService.deleteSilence, DeleteSilenceRequest(silence: id))
    Printer(format: cluster.output).object(answer, name: id) { ["silence \(id) has ended"] }
  }
}

extension Silence {
  fileprivate var subject: String { job.isEmpty ? "host \(host)" : "job \(job)" }
  fileprivate var endText: String { untilTime.map { TimeText.minute($0) } ?? "" }
}

extension Completion {
  static let silences = CompletionKind.custom { words, _, prefix in
    await names(words, prefix) { try await SilenceList.read(on: $0).map(\.id) }
  }
}
