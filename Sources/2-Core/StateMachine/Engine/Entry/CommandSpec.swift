package import Messages

/// The properties of a command kind, apart from its handler (`dispatch`) and the records that it
/// touches (`scope(of:)`). `CommandKind.describe` has a row for each kind.
struct CommandSpec: Sendable {
  /// The API method that produces this command, and the minimum role that it requires. Nil if only
  /// nodes propose the command.
  ///
  /// The roles duplicate those in `proto/`, and a test compares the two. Apply must not read them
  /// from there, because editing a proto file would then change how old logs are applied.
  let method: (name: String, role: Access.Role)?
  /// The fields of the response that each machine version knows. Nil if the response is empty or no
  /// client receives it.
  let answerRules: MessageRules?
  let traits: CommandTraits

  init(_ method: String, _ role: Access.Role, _ answer: MessageRules?, _ traits: CommandTraits) {
    self.method = (method, role)
    self.answerRules = answer
    self.traits = traits
  }

  init(proposedByNodes traits: CommandTraits) {
    self.method = nil
    self.answerRules = nil
    self.traits = traits
  }
}

/// The properties of a kind of command that apply, the leader and the call pipeline act on.
public struct CommandTraits: OptionSet, Sendable {
  public let rawValue: UInt8

  public init(rawValue: UInt8) { self.rawValue = rawValue }

  /// The command makes the state larger, so a leader that is low on disk space refuses it. Commands
  /// that end, delete, pause or repair something do not have this trait, however large their
  /// records are.
  public static var grows: Self { Self(rawValue: 1) }
  /// Programs send the command in high volume, as with work, reports and events. It cannot use the
  /// reserve of idempotency keys.
  public static var floods: Self { Self(rawValue: 2) }
  /// The command affects the cluster itself, which no narrowed binding covers.
  public static var clusterWide: Self { Self(rawValue: 4) }
  /// The command is audited even while access control is off.
  public static var changesAccess: Self { Self(rawValue: 8) }
  /// The leader paces the command. Pausing and disabling do not have this trait, because an
  /// operator may need them to take effect immediately.
  public static var changesDefinitions: Self { Self(rawValue: 16) }
  /// The command changes the cluster's identity or the rules for creating executions, so accepted
  /// batches are finished first. Because that may take a long time, ordinary client commands must
  /// not have this trait.
  public static var needsFinishedBatches: Self { Self(rawValue: 32) }
  /// The command's response may name executions that do not exist yet.
  public static var namesNewExecutions: Self { Self(rawValue: 64) }
}

extension CommandKind {
  /// Indexed by the kind's number, so that a lookup costs one load. Unused numbers have an empty
  /// row.
  private static let specs: [CommandSpec] = (0...(allCases.map(\.rawValue).max() ?? 0)).map {
    CommandKind(rawValue: $0)?.describe() ?? CommandSpec(proposedByNodes: [])
  }

  package var method: (name: String, role: Access.Role)? { CommandKind.specs[Int(rawValue)].method }
  var answerRules: MessageRules? { CommandKind.specs[Int(rawValue)].answerRules }

  public func has(_ trait: CommandTraits) -> Bool {
    CommandKind.specs[Int(rawValue)].traits.contains(trait)
  }

  /// Finds the first kind that the API method with this name produces. Returns nil if the method
  /// produces no command.
  public init?(method name: Substring) {
    guard let kind = CommandKind.allCases.first(where: { $0.method?.name[...] == name }) else {
      return nil
    }
    self = kind
  }
}
