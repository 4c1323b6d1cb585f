import Messages

/// What is known about a kind of command, apart from its handler (`dispatch`) and the records that it
/// touches (`scope(of:)`). `CommandKind.describe` has a row for each kind.
struct CommandSpec: Sendable {
  /// The method that becomes this command, and its least role; nil if only nodes propose it.
  ///
  /// It repeats the roles in `proto/`, which a test compares. Apply must not read them there: an
  /// edit of that file would change how old logs are applied.
  let method: (name: String, role: Access.Role)?
  /// Which fields of the answer each machine version knows; nil if the answer is empty or no client
  /// receives it.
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

  /// It makes the state larger, so a leader with little disk refuses it. Commands that end, delete,
  /// pause or repair something do not count, however many bytes their records have.
  public static var grows: Self { Self(rawValue: 1) }
  /// Programs send it in floods: work, its reports, and events. It cannot use the reserve of
  /// idempotency keys.
  public static var floods: Self { Self(rawValue: 2) }
  /// It is about the cluster itself, which no narrowed binding covers.
  public static var clusterWide: Self { Self(rawValue: 4) }
  /// It is audited even while access control is off.
  public static var changesAccess: Self { Self(rawValue: 8) }
  /// The leader paces it. Pausing and disabling do not count, since an operator may need them at once.
  public static var changesDefinitions: Self { Self(rawValue: 16) }
  /// It changes the cluster's identity or the rules by which executions are created, so accepted
  /// batches are created first. No client's command has this trait, since that may take long.
  public static var needsFinishedBatches: Self { Self(rawValue: 32) }
  /// Its answer may name executions that do not exist yet.
  public static var namesNewExecutions: Self { Self(rawValue: 64) }
}

extension CommandKind {
  /// By the kind's number, so that a command costs one load. Unused numbers hold an empty row.
  private static let specs: [CommandSpec] = (0...(allCases.map(\.rawValue).max() ?? 0)).map {
    CommandKind(rawValue: $0)?.describe() ?? CommandSpec(proposedByNodes: [])
  }

  var method: (name: String, role: Access.Role)? { CommandKind.specs[Int(rawValue)].method }
  var answerRules: MessageRules? { CommandKind.specs[Int(rawValue)].answerRules }

  public func has(_ trait: CommandTraits) -> Bool {
    CommandKind.specs[Int(rawValue)].traits.contains(trait)
  }

  /// The first kind that calls of a method become, by the method's name; nil if they become none.
  public init?(method name: Substring) {
    guard let kind = CommandKind.allCases.first(where: { $0.method?.name[...] == name }) else {
      return nil
    }
    self = kind
  }
}
