internal import ArgumentParser
internal import Control
internal import Messages

struct SettingsCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "settings",
    abstract: "Show and change cluster settings, such as limits and retention.",
    subcommands: [
      SettingsList.self, SettingsGet.self, SettingsSet.self, SettingsReset.self,
      SettingsHistory.self,
    ],
    defaultSubcommand: SettingsList.self, aliases: ["setting"])

  static var completion: CompletionKind { .list(Setting.all.map(\.name)) }
}

struct SettingsList: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "list", abstract: "List all settings with their values and defaults.",
    discussion: """
      Examples:
        clusterctl settings
        clusterctl settings -o json
      """, aliases: ["ls", "show"])

  @OptionGroup var global: GlobalOptions

  func run(on cluster: Cluster) async throws {
    let stored = try await cluster.settings()
    Printer(format: cluster.output).object(stored, name: SettingsText.names(Setting.all)) {
      SettingsText.table(Setting.all, FieldValues(of: stored))
    }
  }
}

struct SettingsGet: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "get", abstract: "Show a setting or a group of settings.",
    discussion: """
      Examples:
        clusterctl settings get session_ttl
        clusterctl settings get retention
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(
    help: "The name of a setting, or of a group such as retention.",
    completion: SettingsCommand.completion) var name: String

  func run(on cluster: Cluster) async throws {
    let chosen = try Setting.named(name)
    let values = FieldValues(of: try await cluster.settings())
    let part: Settings = try values.filter { chosen.map(\.name).contains($0.key) }.message()
    Printer(format: cluster.output).object(part, name: SettingsText.names(chosen)) {
      chosen.count == 1 && cluster.output == .table
        ? [chosen[0].text(in: values)] : SettingsText.table(chosen, values)
    }
  }
}

struct SettingsSet: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "set", abstract: "Change one or more settings.",
    discussion: """
      All changes are applied atomically, and other settings are unchanged. Write durations as \
      90s or 7d, and sizes as 512KiB or 10GiB.

      Examples:
        clusterctl settings set retention.completed.age 2d
        clusterctl settings set retention.failed.age=7d \\
          retention.failed.bytes=10GiB --dry-run
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(
    help: ArgumentHelp(
      "One or more NAME=VALUE pairs, or a single NAME followed by its VALUE.",
      valueName: "name=value"),
    completion: SettingsCommand.completion)
  var assignments: [String]
  @Flag(help: "Validate the values without changing anything.") var dryRun = false

  func run(on cluster: Cluster) async throws {
    let values = try Setting.assignments(assignments)
    try await cluster.change(Setting.all.filter { values[$0.name] != nil }, to: values, dryRun)
  }
}

struct SettingsReset: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "reset", abstract: "Reset settings to their defaults.",
    discussion: """
      Examples:
        clusterctl settings reset session_ttl kill_grace
        clusterctl settings reset retention --dry-run
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(
    help: "The names of the settings or groups to reset.", completion: SettingsCommand.completion)
  var names: [String]
  @Flag(help: "Show what would change, without changing anything.") var dryRun = false

  func run(on cluster: Cluster) async throws {
    let named = Set(try names.flatMap(Setting.named).map(\.name))
    // Send only settings that have a value, because a cluster that is being upgraded rejects the
    // names of newer settings.
    let stored = FieldValues(of: try await cluster.settings())
    let chosen = Setting.all.filter { named.contains($0.name) }
    try await cluster.change(
      chosen, masking: chosen.filter { stored[$0.name] != nil }, to: [:], dryRun)
  }
}

enum SettingsText {
  static func names(_ settings: [Setting]) -> String {
    settings.map(\.name).joined(separator: "\n")
  }

  static func table(_ settings: [Setting], _ values: FieldValues) -> [String] {
    var table = Table([.init("SETTING"), .init("VALUE"), .init("DEFAULT"), .init("DESCRIPTION")])
    for setting in settings {
      table.add([setting.name, setting.text(in: values), setting.defaultText, setting.meaning])
    }
    return table.lines
  }

  static func change(
    of setting: Setting, from old: FieldValues, to new: FieldValues, isDryRun: Bool
  ) -> String {
    let (before, after) = (setting.text(in: old), setting.text(in: new))
    if before == after { return "\(setting.name) unchanged: \(after)" }
    return "\(setting.name) \(isDryRun ? "would change" : "changed") from \(before) to \(after)"
  }
}

extension Cluster {
  /// Changes settings, and prints their values before and after.
  fileprivate func change(
    _ chosen: [Setting], masking masked: [Setting]? = nil, to values: FieldValues, _ isDryRun: Bool
  ) async throws {
    let before = try await settings()
    let request = UpdateSettingsRequest(
      settings: try values.message(Settings.self), updateMask: (masked ?? chosen).map(\.name),
      validateOnly: isDryRun)
    var after = before
    do {
      // An empty mask would reset every setting.
      if !request.updateMask.isEmpty {
        after = try await write(Methods.SettingsService.updateSettings, request)
      }
    } catch var problem as Problem {
      let refused = chosen.first { "settings.\($0.name)" == problem.field }
      if refused?.field.kind == .duration, problem.status == .data, problem.hint == nil {
        problem.hint = "the numbers in this message are milliseconds"
      }
      throw problem
    }
    let (old, new) = (FieldValues(of: before), FieldValues(of: after))
    Printer(format: output).object(after, name: SettingsText.names(chosen)) {
      chosen.map { SettingsText.change(of: $0, from: old, to: new, isDryRun: isDryRun) }
    }
  }
}
