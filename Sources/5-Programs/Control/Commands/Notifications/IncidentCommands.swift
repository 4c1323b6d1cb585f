internal import ArgumentParser
internal import Messages
internal import Units

struct IncidentCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "incident", abstract: "List and acknowledge the problems that cause alerts.",
    subcommands: [IncidentList.self, IncidentAcknowledge.self],
    defaultSubcommand: IncidentList.self, aliases: ["incidents"])
}

struct IncidentList: ListCommand {
  static let configuration = CommandConfiguration(
    commandName: "list", abstract: "List the open incidents, newest first.",
    discussion: """
      With -o wide, the list also shows the notes, the affected jobs and what to do next.

      Examples:
        clusterctl incident list
        clusterctl incident list --job backup -o wide
      """, aliases: ["ls"])

  @OptionGroup var listing: ListOptions
  @OptionGroup var global: GlobalOptions
  @Option(help: "List only the incidents that affect this job.", completion: Completion.jobs)
  var job = ""
  @Option(help: "List only the incidents that name this host.", completion: Completion.hosts)
  var host = ""

  func run(on cluster: Cluster) async throws {
    let incidents = try await IncidentList.read(job: job, host: host, on: cluster)
    Printer(format: cluster.output).list(
      listing.limited(incidents), names: \.id, table: IncidentList.table)
  }

  static func read(job: String = "", host: String = "", on cluster: Cluster) async throws
    -> [Incident]
  {
    try await Listing<Incident> { size, token in
      let page: ListIncidentsResponse = try await cluster.read(
        Methods.NoticeService.listIncidents,
        ListIncidentsRequest(pageSize: size, pageToken: token, job: job, host: host))
      return (page.incidents, page.nextPageToken)
    }.items
  }

  static func table(_ incidents: [Incident], wide: Bool) -> Table {
    let titles =
      ["INCIDENT", "SINCE", "STATE", "PROBLEM"] + (wide ? ["NOTE", "JOBS", "NEXT STEP"] : [])
    var table = Table(titles.map { .init($0) }, width: wide ? nil : Terminal.width)
    let now = TimeText.now()
    for one in incidents {
      var states =
        one.acknowledgeTime == nil ? [] : ["acknowledged by \(People.name(one.acknowledgedBy))"]
      if let end = one.silenceEndTime { states.append("silenced until \(TimeText.minute(end))") }
      let omitted = Int(one.jobCount) - one.jobs.count
      let jobs = one.jobs.joined(separator: ", ") + (omitted > 0 ? " and \(omitted) more" : "")
      let cells: [String] = [
        one.id, one.startTime.map { TimeText.moment($0, now: now) } ?? "",
        states.isEmpty ? "open" : states.joined(separator: ", "), one.summary,
      ]
      table.add(cells + (wide ? [one.note, jobs, one.nextStep] : []))
    }
    return table
  }
}

struct IncidentAcknowledge: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "acknowledge", abstract: "Acknowledge an incident, which stops its reminders.",
    discussion: """
      A new cause and the end of the incident are still announced.

      Examples:
        clusterctl incident acknowledge job/backup --note 'a new disk is ordered'
        clusterctl incident acknowledge hosts/db1 --undo
      """, aliases: ["ack"])

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The ID of the incident.", completion: Completion.incidents) var id: String
  @Option(help: ArgumentHelp("A note for others who see the incident.", valueName: "text"))
  var note = ""
  @Flag(help: "Withdraw the acknowledgement, so that the reminders resume.") var undo = false

  func run(on cluster: Cluster) async throws {
    let incident: Incident = try await cluster.write(
      Methods.NoticeService.acknowledgeIncident,
      AcknowledgeIncidentRequest(incident: id, note: note, undo: undo))
    Printer(format: cluster.output).object(incident, name: incident.id) {
      ["incident \(incident.id) is \(undo ? "no longer " : "")acknowledged"]
    }
  }
}

extension Completion {
  static let incidents = CompletionKind.custom { words, _, prefix in
    await names(words, prefix) { try await IncidentList.read(on: $0).map(\.id) }
  }
}
