internal import ArgumentParser
internal import Messages

/// A record with a name and a version. A conforming type gets the commands `list`, `get`, `update`
/// and `delete`.
protocol NamedResource: WireMessage {
  associatedtype Flags: FlagTable

  var name: String { get }
  var version: UInt64 { get }
  /// The lines that `get` prints.
  var lines: [String] { get }
  /// Warnings to show before asking the user to confirm a deletion.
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
  /// The resource's name in prose, which is also the command path that selects it.
  var noun: String
  /// A noun phrase for the information that `list` and `get` show besides names and settings.
  var details: String
  /// The effect of a deletion, as a clause that starts in lower case.
  var deletion: String
  var exampleName: String
  var exampleFilter: String
  var exampleUpdates: [String]

  /// The noun with its indefinite article, such as "a pool" or "an event type".
  var indefinite: String {
    (noun.prefix(1).contains(where: "aeiou".contains) ? "an " : "a ") + noun
  }

  /// The opening paragraph of the help for `list` and `get`.
  var detailsParagraph: String { "The output includes \(details).\n\n" }

  /// The opening paragraph of the help for `delete`.
  var deletionParagraph: String { "\(deletion.prefix(1).uppercased())\(deletion.dropFirst()).\n\n" }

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

  /// Prints the record in structured formats, or a line that describes the change in table formats.
  func report(_ change: String, on cluster: Cluster) {
    Printer(format: cluster.output).object(self, name: name) {
      ["\(Self.help.noun) \(name) \(change)"]
    }
  }
}
