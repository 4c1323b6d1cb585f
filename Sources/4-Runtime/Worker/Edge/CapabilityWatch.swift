import Functions
import Logging
import Messages
import NIOCore
import NIOPosix
import Sandbox
import Units

/// Keeps the cluster informed of what this worker can run. Only used on the event loop.
///
/// Each welcome and each heartbeat response contains the capabilities that the cluster has on
/// record. So a newly installed runtime or a lost message is corrected within one heartbeat.
final class CapabilityWatch {
  /// The runtime probe, or nil while it is running on the thread pool.
  private var probe: RuntimeProbe?
  private var own = Capabilities()
  /// The capabilities that the cluster has on record, or that were last sent to it.
  private var latest: Capabilities?
  /// The features other than launchers, which are looked up together with the runtimes.
  private var fixedFeatures: [String] = []
  private let findLaunchers: @Sendable () -> [LauncherHeader]
  private var launchers: [LauncherHeader] = []
  /// The launchers and traits that exceed the limits.
  private var omitted: [String] = []
  private let checks: LauncherChecks
  private let runsCommands: Bool
  private let onlyLauncher: String?
  private let demandsSandbox: Bool
  var isLeaving = false { didSet { offerLaunchers() } }
  private let eventLoop: any EventLoop
  private var onProbed: (() -> Void)?
  /// Called with the host's capabilities if they differ from the cluster's record.
  var onDifference: ((Capabilities) -> Void)?

  /// Blocks while it looks up the host's users.
  init(_ options: WorkerOptions, checks: LauncherChecks, eventLoop: any EventLoop) {
    self.checks = checks
    probe = RuntimeProbe(path: options.path)
    (runsCommands, onlyLauncher) = (options.rules.runsCommands, options.onlyLauncher)
    let isPrivileged = HostFiles.isRoot && options.rules.isolation != .sandbox
    findLaunchers = {
      guard options.rules.runsCommands else { return [] }
      return options.launchers.available(path: options.path, isPrivileged: isPrivileged).filter {
        $0.name == options.onlyLauncher || options.onlyLauncher == nil && !$0.supports("only-via")
      }
    }
    demandsSandbox = options.rules.isolation == .sandbox
    self.eventLoop = eventLoop
    own.users = options.rules.declaredUsers
    (own.bootId, own.bootTime) =
      options.bootID.map { ($0, HostFiles.wallClock()) } ?? CapabilityWatch.boot()
    checks.onChange = { [weak self] in self?.offerLaunchers() }
  }

  private static func boot() -> (String, Instant?) {
    func lines(_ path: String) -> [Substring] {
      String(decoding: HostFiles.contents(path, limit: 1 << 20) ?? [], as: UTF8.self).split(
        separator: "\n")
    }
    let seconds = lines("/proc/stat").first { $0.hasPrefix("btime ") }.flatMap {
      Int64($0.dropFirst(6))
    }
    return (
      String(lines("/proc/sys/kernel/random/boot_id").first ?? ""),
      seconds.map { Instant(seconds: $0) }
    )
  }

  /// Records the features of a new supervisor. Calls `completion` once the runtimes are known too,
  /// or after one second at the latest.
  func prepare(_ ofHost: Set<WorkerFeature>, completion: @escaping () -> Void) {
    var features = ofHost.union([
      .launch, .outputs, .secrets, .masking, .successExitCodes, .parameters, .reuse, .workspace,
      .inheritedValues,
    ])
    if runsCommands, onlyLauncher == nil { features.insert(.commands) }
    if runsCommands, !demandsSandbox { features.insert(.keepBackground) }
    own.features = WorkerFeature.allCases.filter(features.contains).map(\.rawValue)
    if onlyLauncher != nil { own.features.append(WorkerFeature.launchersOnly) }
    fixedFeatures = own.features
    onProbed = completion
    eventLoop.assumeIsolated().scheduleTask(in: .seconds(1)) { [weak self] in
      self?.onProbed.take()?()
    }
    findRuntimes()
  }

  func received(_ response: WorkResponse) {
    switch response.message {
    case .welcome(let welcome): latest = welcome.capabilities
    case .beat(let beat): latest = beat.capabilities
    default: return
    }
    if latest != nil { findRuntimes() }
  }

  /// The launcher to which the worker is limited, while it does not work.
  var missingLauncher: String? {
    onlyLauncher.flatMap { own.features.contains(LauncherName.feature(of: $0)) ? nil : $0 }
  }

  func announceIfDifferent() {
    guard let known = latest, known != own else { return }
    latest = own
    onDifference?(own)
  }

  private func findRuntimes() {
    guard let last = probe.take() else { return }
    // The worker's own thread is not used, because a program that hangs would delay attempts.
    NIOThreadPool.singleton.runIfActive(eventLoop: eventLoop) { [findLaunchers] in
      var probe = last
      let runtimes = probe.runtimes()
      return (probe, runtimes.map(\.rawValue), findLaunchers())
    }.assumeIsolated().whenSuccess { [weak self] (probe, runtimes, launchers) in
      guard let self else { return }
      self.probe = probe
      (own.runtimes, self.launchers) = (runtimes, launchers)
      offerLaunchers()
      onProbed.take()?()
    }
  }

  private func offerLaunchers() {
    let working = launchers.prefix(LauncherCatalog.maxLaunchers).filter(checks.works)
    let names = working.map { LauncherName.feature(of: $0.name) }
    // The cluster accepts 64 features. A launcher is safe to use without its traits, so they come last.
    let all =
      (isLeaving ? [WorkerFeature.leaving] : []) + fixedFeatures + names + working.flatMap(\.traits)
    own.features = Array(all.prefix(64))
    let rest = launchers.dropFirst(LauncherCatalog.maxLaunchers).map(\.name) + all.dropFirst(64)
    if exchange(&omitted, with: rest) != rest, !rest.isEmpty {
      let list = rest.prefix(20).joined(separator: ", ") + (rest.count > 20 ? ", …" : "")
      checks.logger.warning(
        "too many launchers, so this worker does not declare \(list): remove the unused launchers")
    }
    announceIfDifferent()
  }

  /// Suspends announcements, because a new stream accepts none before its welcome.
  func streamChanged() { latest = nil }
}
