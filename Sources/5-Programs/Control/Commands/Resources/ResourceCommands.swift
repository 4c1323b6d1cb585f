internal import ArgumentParser
internal import Messages

struct ResourceList<Resource: NamedResource>: ListCommand {
  static var configuration: CommandConfiguration {
    let help = Resource.help
    return CommandConfiguration(
      commandName: "list", abstract: "List \(help.noun)s.",
      discussion: help.detailsParagraph
        + help.examples(["list", "list --filter '\(help.exampleFilter)' -o json"]),
      aliases: ["ls"])
  }

  @OptionGroup var listing: ListOptions
  @OptionGroup var global: GlobalOptions
  @Option(
    help: ArgumentHelp(
      "List only entries that match this filter expression.", valueName: "expression"))
  var filter = ""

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
      commandName: "get", abstract: "Show the details of \(help.indefinite).",
      discussion: help.detailsParagraph
        + help.examples(["get \(help.exampleName)", "get \(help.exampleName) -o json"]),
      aliases: ["show"])
  }

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name or ID of the \(Resource.help.noun).", completion: Resource.completion)
  var name: String

  func run(on cluster: Cluster) async throws {
    let found = try await Resource.get(name, on: cluster)
    Printer(format: cluster.output).object(found, name: found.name) { found.lines }
  }
}

struct ResourceUpdate<Resource: NamedResource>: ClusterCommand {
  static var configuration: CommandConfiguration {
    let help = Resource.help
    return CommandConfiguration(
      commandName: "update", abstract: "Change the settings of \(help.indefinite).",
      discussion: """
        Settings that you do not specify are unchanged. An empty value, as in --description '', \
        resets a setting to its default. A repeatable flag replaces the whole list.

        \(help.examples(help.exampleUpdates.map { "update \(help.exampleName) \($0)" }))
        """)
  }

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name or ID of the \(Resource.help.noun).", completion: Resource.completion)
  var name: String
  @OptionGroup var settings: FieldFlags<Updating<Resource.Flags>>
  @Flag(help: "Validate the settings without changing them.") var dryRun = false

  func run(on cluster: Cluster) async throws {
    // An empty mask would replace all settings.
    guard !mask.isEmpty else {
      throw Problem(
        "no settings to update",
        hint: "specify at least one flag; see 'clusterctl \(Resource.help.noun) update --help'",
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

  /// Returns the record to send. The mask replaces nested messages entirely, so their other fields
  /// are copied from the stored record.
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
      commandName: "delete", abstract: "Delete \(help.indefinite).",
      discussion: help.deletionParagraph
        + help.examples(["--dry-run", "--yes"].map { "delete \(help.exampleName) \($0)" }),
      aliases: ["rm", "remove"])
  }

  @OptionGroup var global: GlobalOptions
  @OptionGroup var confirmation: Confirmation
  @Argument(help: "The name or ID of the \(Resource.help.noun).", completion: Resource.completion)
  var name: String
  @Flag(help: "Check whether the deletion would succeed, without deleting anything.")
  var dryRun = false

  func run(on cluster: Cluster) async throws {
    let (stored, help) = (try await Resource.get(name, on: cluster), Resource.help)
    if !dryRun, !confirmation.yes { Terminal.warn(stored.deletionWarnings) }
    if !dryRun { try confirmation.ask("delete \(help.noun) \(stored.name) (\(help.deletion))") }
    try await stored.delete(isDryRun: dryRun, on: cluster)
    stored.report(dryRun ? "would be deleted" : "deleted", on: cluster)
  }
}
