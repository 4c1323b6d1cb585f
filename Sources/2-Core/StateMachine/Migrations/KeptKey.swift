public import Messages
import Units

/// A key with which the migration keeps a job's behaviour, and which the job's next definition must
/// state. That definition was probably written for the earlier defaults, and may be applied unattended.
public struct KeptKey: Hashable, Sendable {
  /// The name of the step that has the key, or empty for a key of the job.
  public let step: String
  public let name: String
  public let value: JSON

  /// The key as an update mask spells it.
  var path: String {
    (step.isEmpty ? "" : "steps.")
      + name.map { $0.isUppercase ? "_" + $0.lowercased() : "\($0)" }.joined()
  }

  typealias Table<Message> = [(name: String, value: @Sendable (Message) -> JSON?)]

  /// `awaitWork` is missing, because a program with its own worker has no reason to state it.
  static let ofJobs: Table<Job> = [
    ("stopOnError", { $0.stopOnError.map(JSON.bool) }), ("mayMove", { $0.mayMove.map(JSON.bool) }),
    ("includeParts", { $0.includeParts.map(JSON.bool) }),
    ("sshHosts", { $0.sshHosts.map(JSON.bool) }),
  ]

  static let ofSteps: Table<FlowStep> = [
    ("needs", { $0.needsNothing ? .array([]) : nil }),
    ("stopOnError", { $0.stopOnError.map(JSON.bool) }),
    ("spread", { $0.spread.map(JSON.bool) }),
    ("shareWorkspace", { $0.shareWorkspace.map(JSON.bool) }),
    ("when", { $0.when == .failure ? .string("failure") : nil }),
    ("condition", { .string($0.condition) }),
    ("inputs", { .object($0.inputs.map { JSON.Member($0.key, .string($0.value)) }) }),
  ]

  /// Returns the keys that `migrated` has in addition to `job`. Steps are matched by name.
  public static func added(to job: Job, in migrated: Job) -> [KeptKey] {
    func added<Message>(_ table: Table<Message>, _ old: Message, _ new: Message, step: String)
      -> [KeptKey]
    {
      table.compactMap { name, value in
        value(new).flatMap { $0 == value(old) ? nil : KeptKey(step: step, name: name, value: $0) }
      }
    }
    return added(ofJobs, job, migrated, step: "")
      + migrated.steps.flatMap { new -> [KeptKey] in
        guard let old = job.steps.first(where: { $0.name == new.name }) else { return [] }
        // A step that states `when: success` has chosen to run after a skipped cleanup step.
        return added(ofSteps, old, new, step: new.name).filter {
          old.when != .success || $0.name != "when" && $0.name != "condition"
        }
      }
  }

  /// The text of a refusal: the job's name, and then one line for each key.
  static func encoded(_ keys: [KeptKey], of job: String) -> String {
    ([job] + keys.map { "\($0.step)\t\($0.name)\t\($0.value.encoded)" }).joined(separator: "\n")
  }
}
