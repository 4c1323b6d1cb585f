public import Messages
import Units

/// What the files do not say.
public struct ImportOptions: Sendable {
  /// Begins every name: the host, or what else the placement says.
  public var scope = ""
  public var placement: Placement?
  public var zone = "UTC"
  public var queue = ""
  /// Instead of one set for each file.
  public var set: String?
  /// Instead of `MAILTO`.
  public var recipients: [String] = []
  /// Whether recipients also get the output of a crontab. If nil, they do unless they are channels.
  public var mailsOutput: Bool?
  public var flavor = CronFlavor.debian
  /// Why `flavor` is assumed, as in "as on this machine". Nil if the user named it.
  public var flavorReason: String? = "the default"
  public var overlap: Schedule.Overlap?
  public var catchUp: Schedule.CatchUp?
  public var isZone: @Sendable (String) -> Bool = { _ in true }

  public init() {}

  /// What all imported jobs have in common. The defaults of a command do the rest.
  var template: Job {
    var job = Job(enabled: false, queue: queue)
    job.retry = RetryPolicy(retries: 0, onLost: .fail)
    job.timeouts = Timeouts(withoutContact: .hours(1))
    job.placement = placement
    if !recipients.isEmpty { job.notify = NotifyPolicy(to: recipients) }
    return job
  }

  var namePrefix: String { scope.isEmpty ? "" : JobName.distinct(scope) + "-" }

  /// Like `namePrefix`, but never with a hash.
  var readablePrefix: String {
    let plain = JobName.slug(scope, keeping: "._")
    return plain.isEmpty ? "" : plain + "-"
  }

  func setName(_ kind: String, _ source: String) -> String {
    self.set ?? "\(namePrefix)\(kind)-\(JobName.distinct(source))"
  }
}
