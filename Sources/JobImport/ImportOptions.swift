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

  func setName(_ kind: String, _ source: String) -> String {
    self.set ?? "\(namePrefix)\(kind)-\(JobName.distinct(source))"
  }
}
