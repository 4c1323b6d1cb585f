package import Definitions
import Messages
package import Units

/// The requirements that an execution places on a worker, in addition to its queue, its handler and
/// its runtime.
package final class Requirements: Sendable, Hashable {
  /// The first requirement that a worker does not meet.
  package enum Gap: Hashable, Sendable {
    case labels
    case feature(WorkerFeature)
    case user(String)
    case launcher(String)
    /// The worker's launcher would ignore the job's setting for background processes.
    case background(launcher: String)
    /// The worker would ignore the job's resource limits.
    case limits
  }

  private struct Parts: Hashable, Sendable {
    var features: [WorkerFeature] = []
    /// The resource limits that the worker's kernel must enforce, for a job with strict limits.
    var limits: [WorkerFeature] = []
    /// The limits that the job itself sets, which the worker may enforce in any way. The defaults apply
    /// only where they can.
    var ownLimits: [WorkerFeature] = []
    /// The names of users and launchers are ASCII, so they can be compared as strings.
    var users: [String] = []
    var launchers: [String] = []
    var addresses: [SSHAddress] = []
    /// Whether every command uses a launcher.
    var isLaunched = false
    var hasBackground = false
    var reachesSSHHosts = false
    /// The job's placement rule, followed by the execution's.
    var rules: [PlacementRule] = []
  }

  private let parts: Parts
  package let selectors: [LabelSelector]
  package let preferred: LabelSelector?

  private init(_ parts: Parts) {
    self.parts = parts
    selectors = parts.rules.compactMap(\.required)
    preferred = parts.rules.compactMap(\.preferred).last
  }

  /// Returns the job's requirements, or nil if any worker that has the handler can run it.
  ///
  /// Command steps that are placed alike share a host, so each requires what any of them needs.
  /// - Parameter other: a placement that replaces the job's, such as the `on` of a step.
  static func of(_ job: Job, under other: Placement? = nil) -> Requirements? {
    let selector = (other ?? job.placement)?.required ?? ""
    let commands = job.steps.filter { !$0.runsJob }.map {
      $0.undoes.isEmpty ? $0 : job.steps.placed($0.name)
    }
    var steps = commands.filter { $0.on.utf8.elementsEqual(selector.utf8) }
    if other == nil || steps.isEmpty { steps += commands.filter(\.on.isEmpty) }
    func values(_ own: (FlowStep) -> String, or shared: String) -> [String] {
      let all = steps.isEmpty ? [shared] : steps.map(own).map { $0.isEmpty ? shared : $0 }
      return Set(all).filter { !$0.isEmpty }.sorted()
    }
    var parts = Parts(
      users: values(\.user, or: job.user), launchers: values(\.launcher, or: job.launcher))
    parts.isLaunched =
      !job.launcher.isEmpty || !steps.isEmpty && steps.allSatisfy { !$0.launcher.isEmpty }
    if parts.launchers.contains("ssh") {
      let processes = commands.isEmpty ? [job] : steps.map { job.running(step: $0.name) }
      parts.addresses = processes.compactMap {
        SSHAddress(launcher: $0.launcher, $0.launcherOptions)
      }
    }
    if job.runsCommands { parts.features.append(.commands) }
    if !job.environment.isEmpty || !job.directory.isEmpty || !parts.users.isEmpty
      || job.waitForBackground || steps.contains(where: { !$0.environment.isEmpty })
    {
      parts.features.append(.launch)
    }
    let keepsBackground = job.keepBackground || steps.contains(where: \.keepBackground)
    parts.hasBackground = keepsBackground || job.waitForBackground
    parts.reachesSSHHosts = job.runsCommands && job.withEditionDefaults.sshHosts == true
    if keepsBackground { parts.features.append(.keepBackground) }
    if !job.successExitCodes.isEmpty { parts.features.append(.successExitCodes) }
    if job.reuse { parts.features.append(.reuse) }
    if job.workspace { parts.features.append(.workspace) }
    if job.parameters != nil { parts.features.append(.parameters) }
    if job.isolation == .sandbox { parts.features.append(.sandbox) }
    if !(job.secrets + steps.flatMap(\.secrets)).isEmpty { parts.features.append(.secrets) }
    if steps.contains(where: \.mentionsOutputFile) { parts.features.append(.outputs) }
    if job.masking?.rules.isEmpty == false { parts.features.append(.masking) }
    parts.ownLimits = job.resourceLimitFeatures
    if let limits = job.resources, limits.strict {
      if limits.memoryBytes > 0 { parts.limits.append(.memory) }
      if limits.processes > 0 || !job.runsCommands { parts.limits.append(.processes) }
      if limits.cpuPermille > 0 { parts.limits.append(.cpu) }
      if limits.scratchBytes > 0 { parts.limits.append(.scratch) }
    }
    if let rule = try? PlacementRule(other ?? job.placement) { parts.rules = [rule] }
    return parts == Parts() ? nil : Requirements(parts)
  }

  /// Returns a job's requirements combined with the placement of one execution.
  static func of(_ job: Requirements?, _ rule: PlacementRule?) -> Requirements? {
    guard let rule else { return job }
    var parts = job?.parts ?? Parts()
    parts.rules.append(rule)
    return Requirements(parts)
  }

  /// Whether a machine version knows none of these requirements.
  package func isEmpty(at version: UInt32) -> Bool {
    !version.follows(.limitsAreRequired) && parts == Parts(ownLimits: parts.ownLimits)
  }

  /// The launcher that all the commands use, if there is one.
  var onlyLauncher: String? {
    parts.isLaunched && parts.launchers.count == 1 ? parts.launchers[0] : nil
  }
  var addresses: [SSHAddress] { parts.addresses }
  package var isCommand: Bool { parts.features.first == .commands }
  var needsSecrets: Bool { parts.features.contains(.secrets) }
  var needsWorkspace: Bool { parts.features.contains(.workspace) }

  /// Whether a selector asks for particular hosts. One that even a host without a name or labels would
  /// match, such as `role != db`, only excludes.
  var namesHosts: Bool { selectors.contains { !$0.matches(SessionState()) } }

  /// Whether the work may run on the added hosts that match its selectors.
  package var selectsAddedHosts: Bool { parts.reachesSSHHosts && !selectors.isEmpty || namesHosts }

  /// Whether the job's users care which host it runs on.
  var concernsHost: Bool { isCommand || !parts.rules.isEmpty }

  package func gap(of session: borrowing SessionState, at version: UInt32) -> Gap? {
    for selector in selectors where !selector.matches(session) { return .labels }
    if session.isStandIn, !isCommand { return .feature(.commands) }
    let features = session.capabilities.features
    for feature in parts.features where !features.hasBytes(of: feature.rawValue) {
      if feature == .commands, parts.isLaunched, session.runsOnlyLaunchers { continue }
      if feature == .outputs, !version.follows(settled: .wholeRuns) { continue }
      // Under earlier machine versions, the mark of a parameter is only an annotation.
      if feature != .parameters || version.follows(settled: .parameters) {
        return .feature(feature)
      }
    }
    for name in parts.launchers where !features.hasBytes(of: LauncherName.feature(of: name)) {
      return .launcher(name)
    }
    for name in parts.launchers where parts.hasBackground {
      let feature = LauncherName.feature(of: name, .background)
      if !features.hasBytes(of: feature) { return .background(launcher: name) }
    }
    if session.isStandIn, parts.hasBackground,
      !features.hasBytes(of: WorkerFeature.keepBackground.rawValue)
    {
      return .feature(.keepBackground)
    }
    for limit in parts.limits where !features.hasBytes(of: limit.rawValue) {
      // A worker that declares no features decides for itself, as in earlier releases. The
      // `clusterd` of those releases, which lists the handler `*`, is known to reject the two
      // limits that it can never enforce.
      let isRefused = session.handlers.contains("*") ? limit == .cpu || limit == .scratch : false
      if !features.isEmpty || isRefused { return .feature(limit) }
    }
    if version.follows(.limitsAreRequired),
      !parts.ownLimits.allSatisfy({ features.hasBytes(of: $0.rawValue) }),
      !features.hasBytes(of: WorkerFeature.allLimits.rawValue)
    {
      return .limits
    }
    let users = session.capabilities.users
    return parts.users.first { !users.hasBytes(of: $0) && !users.hasBytes(of: "*") }.map(Gap.user)
  }

  package static func == (left: Requirements, right: Requirements) -> Bool {
    left === right || left.parts == right.parts
  }

  package func hash(into hasher: inout Hasher) { hasher.combine(parts) }
}

extension [String] {
  func hasBytes(of text: String) -> Bool {
    contains { $0.utf8.elementsEqual(text.utf8) }
  }
}
