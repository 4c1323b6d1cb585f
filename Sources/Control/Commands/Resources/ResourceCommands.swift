internal import ArgumentParser
internal import Messages

struct ResourceList<Resource: NamedResource>: ListCommand {
  static var configuration: CommandConfiguration {
    let help = Resource.help
    return CommandConfiguration(
      commandName: "list", abstract: "List \(help.noun)s, with \(help.details).",
      discussion: help.examples(["list", "list --filter '\(help.exampleFilter)' -o json"]),
      aliases: ["ls"])
  }

  @OptionGroup var listing: ListOptions
  @OptionGroup var global: GlobalOptions
  @Option(help: "Only those that match (AIP-160).") var filter = ""

  func run(on cluster: Cluster) async throws {
    let found = try await Listing<Resource>(filter: filter) { size, token in
      try await Resource.page(size, token, filter: filter, on: cluster)
    }
    Printer(format: cluster.output).list(
      listing.limited(found.items.sorted { $0.name < $1.name }), names: \.name,
      table: Resource.table)
    found.reportTruncation()
  }
}

struct ResourceGet<Resource: NamedResource>: ClusterCommand {
  static var configuration: CommandConfiguration {
    let help = Resource.help
    return CommandConfiguration(
      commandName: "get", abstract: "Show one \(help.noun), with its settings, \(help.details).",
      discussion: help.examples(["get \(help.exampleName)", "get \(help.exampleName) -o json"]),
      aliases: ["show"])
  }

  @OptionGroup var global: GlobalOptions
  @Argument(help: "Name or id.", completion: Resource.completion) var name: String

  func run(on cluster: Cluster) async throws {
    let found = try await Resource.get(name, on: cluster)
    Printer(format: cluster.output).object(found, name: found.name) { found.lines }
  }
}

struct ResourceUpdate<Resource: NamedResource>: ClusterCommand {
  static var configuration: CommandConfiguration {
    let help = Resource.help
    return CommandConfiguration(
      commandName: "update", abstract: "Change the settings that are given; the others stay.",
      discussion: """
        An empty value, as in --description '', puts a setting back to its default. A flag that may be
        repeated replaces the whole list.

        \(help.examples(help.exampleUpdates.map { "update \(help.exampleName) \($0)" }))
        """)
  }

  @OptionGroup var global: GlobalOptions
  @Argument(help: "Name or id.", completion: Resource.completion) var name: String
  @OptionGroup var settings: FieldFlags<Updating<Resource.Flags>>
  @Flag(help: "Check the settings, and change nothing.") var dryRun = false

  func run(on cluster: Cluster) async throws {
    // An empty mask would replace all settings.
    guard !mask.isEmpty else {
      throw Problem(
        "no setting is given", hint: "see clusterctl \(Resource.help.noun) update --help",
        status: .usage)
    }
    let stored = try await Resource.get(name, on: cluster)
    let changed = try await edited(stored)
      .update(mask, version: stored.version, isDryRun: dryRun, on: cluster)
    let fields = settings.given.paths.joined(separator: ", ")
    if dryRun { return changed.report("would be updated: \(fields)", on: cluster) }
    changed.report(
      changed.version == stored.version
        ? "unchanged" : "updated to version \(changed.version): \(fields)", on: cluster)
  }

  var mask: [String] { Set(settings.given.paths.map(\.topLevelField)).sorted() }

  /// The mask replaces whole messages, so their other fields are taken from the stored record.
  func edited(_ stored: Resource) async throws -> Resource {
    let touched = mask + ["name"]
    return try await settings.given.message(
      FieldValues(of: stored).filter { touched.contains($0.key.topLevelField) })
  }
}

struct ResourceDelete<Resource: NamedResource>: ClusterCommand {
  static var configuration: CommandConfiguration {
    let help = Resource.help
    return CommandConfiguration(
      commandName: "delete", abstract: "Delete one \(help.noun): \(help.deletion).",
      discussion: help.examples(["--dry-run", "--yes"].map { "delete \(help.exampleName) \($0)" }),
      aliases: ["rm"])
  }

  @OptionGroup var global: GlobalOptions
  @OptionGroup var confirmation: Confirmation
  @Argument(help: "Name or id.", completion: Resource.completion) var name: String
  @Flag(help: "Check that it can be deleted, and change nothing.") var dryRun = false

  func run(on cluster: Cluster) async throws {
    let (stored, help) = (try await Resource.get(name, on: cluster), Resource.help)
    if !dryRun, !confirmation.yes { Terminal.warn(stored.deletionWarnings) }
    if !dryRun { try confirmation.ask("delete \(help.noun) \(stored.name): \(help.deletion)") }
    try await stored.delete(isDryRun: dryRun, on: cluster)
    stored.report(dryRun ? "would be deleted" : "deleted", on: cluster)
  }
}
