package import Messages

/// Something outside a job that the job uses or affects.
public struct JobEffect: Hashable, Sendable {
  public enum Kind: UInt8, Hashable, Sendable, CaseIterable {
    case host = 1
    case queue = 2
    case pool = 3
    case secret = 4
    /// Starting a job as a step, a child or a follow-up.
    case job = 5
    /// Receiving an event, or the events of a pattern.
    case listening = 6
    case emitting = 7
    /// Belonging to an owner's set of jobs.
    case owner = 8
    /// Sending notifications to a channel.
    case channel = 9
  }

  public let kind: Kind
  public let name: String

  package init(_ kind: Kind, _ name: String) { (self.kind, self.name) = (kind, name) }
}

extension JobEffect.Kind {
  /// The field of a team that lists what it was given, or nil if that is stored elsewhere.
  package var grants: WritableKeyPath<Team, [String]>? {
    switch self {
    case .queue: \.queues
    case .pool: \.pools
    case .secret: \.secrets
    case .job: \.jobs
    case .listening: \.listens
    case .emitting: \.emits
    case .host, .owner, .channel: nil
    }
  }
}

/// Why a team cannot be changed, or why work would cross a team's boundary.
public struct TeamRefusal: Hashable, Sendable {
  public enum Rule: UInt8, Hashable, Sendable, CaseIterable {
    /// A job of the team `subject` would have an effect that the team was not given.
    case notGiven = 1
    /// A job of the module `subject`, which is in no team, would use something that a team owns.
    case ownedByTeam = 2
    /// The change would take the effect away from the job `subject`.
    case inUse = 3
    /// `subject` is not a valid name for a team, or the cluster uses it itself.
    case badName = 4
    case accessOff = 5
    /// Access control cannot be turned off while the team `subject` exists.
    case accessNeeded = 6
    /// The team cannot be deleted while it has the job `subject`.
    case hasJobs = 7
    /// A worker of the team `subject` claims to be on a host that other teams use.
    case foreignHost = 8
    /// The files of the team `subject` are checked, but nobody may sync them.
    case noSyncer = 9
    /// The team cannot be deleted while the secret `subject` is for its modules.
    case hasSecrets = 10
  }

  public let rule: Rule
  public let subject: String
  public let effect: JobEffect

  package init(_ rule: Rule, _ subject: String = "", _ effect: JobEffect = JobEffect(.host, "")) {
    (self.rule, self.subject, self.effect) = (rule, subject, effect)
  }

  init(from record: inout RecordReader) {
    rule = record.value()
    subject = record.text()
    effect = JobEffect(record.value(), record.text())
  }

  func write(to record: inout RecordWriter) {
    record.byte(rule.rawValue)
    record.shortText(subject)
    record.byte(effect.kind.rawValue)
    record.shortText(effect.name)
  }

  var status: (StatusCode, Reason) {
    switch rule {
    case .notGiven, .ownedByTeam, .foreignHost: (.permissionDenied, .permissionDenied)
    case .badName: (.invalidArgument, .nameInvalid)
    case .inUse, .accessOff, .accessNeeded, .hasJobs, .noSyncer, .hasSecrets:
      (.failedPrecondition, .fieldInvalid)
    }
  }
}
