import Definitions
public import Messages
import StateMachine
import Units

/// Writes imported jobs as the manifests of modules.
public enum ImportManifest {
  /// The maximum size of one manifest's handlers, which leaves space for indentation.
  private static let maxBytes = 96 << 10

  /// Returns as many manifests as the size limits require. Each module takes its name from its
  /// directory.
  public static func manifests(of jobs: [ImportedJob]) -> [JSON] {
    var (groups, bytes) = ([[JSON]](), 0)
    for handler in jobs.sorted(by: { $0.job.name < $1.job.name }).map(handler) {
      let size = handler.encoded.utf8.count
      if groups.last?.count ?? .max >= ManifestCheck.maxItems || bytes + size > maxBytes {
        groups.append([])
        bytes = 0
      }
      groups[groups.count - 1].append(handler)
      bytes += size
    }
    return groups.compactMap {
      object(["capabilities": object(["jobs": object(["handlers": list($0)])])])
    }
  }

  private static func handler(_ one: ImportedJob) -> JSON {
    let (job, limits) = (one.job, one.job.resources ?? ResourceLimits())
    let resources = object([
      "memoryBytes": number(limits.memoryBytes), "cpuMilliseconds": duration(limits.cpuTime),
      "processes": number(limits.processes), "openFiles": number(limits.openFiles),
      "fileBytes": number(limits.fileBytes), "cpuPermille": number(limits.cpuPermille),
    ])
    let placement = object([
      "required": text(job.placement?.required), "preferred": text(job.placement?.preferred),
    ])
    let notify = object([
      "to": list(job.notify?.to.map(JSON.string) ?? []),
      "on": list(job.mailsOutput ? [.string("output")] : []),
    ])
    let retry = object([
      "onLost": text("fail"), "backoff": text(job.retry?.backoff == .fixed ? "fixed" : nil),
      "delay": duration(job.retry?.delay), "maxDelay": duration(job.retry?.maxDelay),
      "finalExitCodes": list(job.retry?.finalExitCodes.compactMap { number($0) } ?? []),
    ])
    return object([
      "name": text(job.name), "description": text(job.description), "enabled": .bool(false),
      "command": text(job.command), "shell": text(job.shell), "input": text(job.input),
      "stopOnError": job.stopOnError.map(JSON.bool),
      "user": text(job.user), "directory": text(job.directory), "environment": map(job.environment),
      "schedule": text(one.schedules.isEmpty ? job.schedule : nil), "timezone": text(job.zone),
      "schedules": list(one.schedules.compactMap(schedule)), "atBoot": flag(job.atBoot),
      "orderGroup": text(job.orderGroup), "placement": placement, "queue": text(job.queue),
      "notify": notify,
      "retries": number(job.retry?.retries ?? 0), "retry": retry,
      "timeout": duration(job.timeouts?.attempt), "killGrace": duration(job.timeouts?.killGrace),
      "startWithin": duration(job.timeouts?.startWithin),
      "withoutContact": duration(job.timeouts?.withoutContact),
      "waitForBackground": flag(job.waitForBackground), "keepBackground": flag(job.keepBackground),
      "successExitCodes": list(job.successExitCodes.compactMap { number($0) }),
      "concurrency": number(job.concurrency?.limit ?? 0), "resources": resources,
      "labels": map(job.labels),
    ]) ?? .null
  }

  private static func schedule(_ schedule: Schedule) -> JSON? {
    object([
      "name": text(schedule.name), "cron": text(schedule.expression),
      "timezone": text(schedule.zone),
      "overlap": text(schedule.overlap == .allow ? "allow" : nil),
      "catchUp": text(schedule.catchUp == .nothing ? "nothing" : nil),
      "catchUpWindow": duration(schedule.catchUpWindow), "jitter": duration(schedule.jitter),
      "spread": duration(schedule.spread),
      "exclusions": list(
        schedule.exclusions.compactMap {
          object(["cron": text($0.cron), "span": duration($0.span), "timezone": text($0.zone)])
        }),
    ])
  }

  // Each of the following helpers returns nil for a default value, which the manifest omits.

  private static func object(_ members: KeyValuePairs<String, JSON?>) -> JSON? {
    let given = members.compactMap { key, value in value.map { JSON.Member(key, $0) } }
    return given.isEmpty ? nil : .object(given)
  }

  private static func map(_ pairs: [Label]) -> JSON? {
    pairs.isEmpty ? nil : .object(pairs.map { JSON.Member($0.key, .string($0.value)) })
  }

  private static func list(_ items: [JSON]) -> JSON? { items.isEmpty ? nil : .array(items) }
  private static func text(_ text: String?) -> JSON? { text == "" ? nil : text.map(JSON.string) }
  private static func duration(_ duration: TimeSpan?) -> JSON? { text(duration?.exactText) }
  private static func flag(_ isSet: Bool) -> JSON? { isSet ? .bool(true) : nil }
  private static func number(_ value: some BinaryInteger) -> JSON? {
    value == 0 ? nil : .number("\(value)")
  }
}
