internal import ArgumentParser
internal import Messages

/// A record with a name and a version. Conforming gives it `list`, `get`, `update` and `delete`.
protocol NamedResource: WireMessage {
  associatedtype Flags: FlagTable

  var name: String { get }
  var version: UInt64 { get }
  /// What `get` prints.
  var lines: [String] { get }
  /// What to know before agreeing to a deletion.
  var deletionWarnings: [String] { get }

  static var help: ResourceHelp { get }
  static func table(_ records: [Self], wide: Bool) -> Table

  static func get(_ name: String, on cluster: Cluster) async throws -> Self
  static func page(_ size: UInt32, _ token: String, filter: String, on cluster: Cluster)
    async throws -> (items: [Self], next: String)
  func update(_ mask: [String], version: UInt64, isDryRun: Bool, on cluster: Cluster) async throws
    -> Self
  func delete(isDryRun: Bool, on cluster: Cluster) async throws
}

/// The parts of the shared commands' help that differ between resources.
struct ResourceHelp {
  /// Also the words that select its commands.
  var noun: String
  /// What `list` and `get` show beside names and settings.
  var details: String
  /// What a deletion does.
  var deletion: String
  var exampleName: String
  var exampleFilter: String
  var exampleUpdates: [String]

  func examples(_ lines: [String]) -> String {
    (["Examples:"] + lines.map { "  clusterctl \(noun) \($0)" }).joined(separator: "\n")
  }
}

extension NamedResource {
  var deletionWarnings: [String] { [] }

  static var completion: CompletionKind {
    .custom { words, _, prefix in
      await Completion.names(words, prefix) {
        try await page(1_000, "", filter: "", on: $0).items.map(\.name)
      }
    }
  }

  /// Prints the record, or for people what has happened to it.
  func report(_ change: String, on cluster: Cluster) {
    Printer(format: cluster.output).object(self, name: name) {
      ["\(Self.help.noun) \(name) \(change)"]
    }
  }
}
