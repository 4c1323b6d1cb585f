public import Messages
import Units

/// The settings of an import that the files do not specify.
public struct ImportOptions: Sendable {
  /// The prefix of every job name: the host, or whatever else the placement specifies.
  public var scope = ""
  public var placement: Placement?
  public var zone = "UTC"
  public var queue = ""
  /// The set for all jobs. If nil, each file gets its own set.
  public var set: String?
  /// The notification recipients, which override `MAILTO`.
  public var recipients: [String] = []
  /// Whether recipients also receive the output of crontab jobs. If nil, they do unless they are
  /// channels.
  public var mailsOutput: Bool?
  public var flavor = CronFlavor.debian
  /// The reason why `flavor` is assumed, such as "as on this machine". Nil if the user specified
  /// the flavor.
  public var flavorReason: String? = "assumed by default"
  public var overlap: Schedule.Overlap?
  public var catchUp: Schedule.CatchUp?
  /// Whether the jobs are watched, and so remain in cron.
  public var watches = false
  public var isZone: @Sendable (String) -> Bool = { _ in true }

  public init() {}

  /// The fields that all imported jobs have in common. The defaults for commands apply to the rest.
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
  public var readablePrefix: String {
    let plain = JobName.slug(scope, keeping: "._")
    return plain.isEmpty ? "" : plain + "-"
  }

  func setName(_ kind: String, _ source: String) -> String {
    self.set ?? "\(namePrefix)\(kind)-\(JobName.distinct(source))"
  }
}
