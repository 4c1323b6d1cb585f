import Functions
import Messages
import NIOCore
import NIOPosix
import Units

/// Keeps the cluster's view of this host's runtimes up to date. Only used on the event loop.
///
/// Each welcome and each answer to a beat has that view, unless the cluster is too old to take one.
/// So a runtime that is installed later, an upgrade of the cluster and a lost message all mend
/// themselves within a beat.
final class CapabilityWatch {
  /// Nil while the pool has it.
  private var probe: RuntimeProbe?
  private var latest: Capabilities?
  private let eventLoop: any EventLoop
  /// Called with the host's capabilities if the cluster knows others.
  var onDifference: ((Capabilities) -> Void)?

  init(path: String, eventLoop: any EventLoop) {
    probe = RuntimeProbe(path: path)
    self.eventLoop = eventLoop
  }

  func received(_ response: WorkResponse) {
    switch response.message {
    case .welcome(let welcome): latest = welcome.capabilities
    case .beat(let beat): latest = beat.capabilities
    default: return
    }
    guard latest != nil, let last = probe else { return }
    probe = nil
    // Not on the worker's own thread, where attempts would wait for a program that hangs.
    NIOThreadPool.singleton.runIfActive(eventLoop: eventLoop) {
      var probe = last
      let runtimes = probe.runtimes()
      return (probe, Capabilities(runtimes: runtimes.map(\.rawValue)))
    }.assumeIsolated().whenSuccess { [weak self] (probe, found) in
      guard let self else { return }
      self.probe = probe
      if let latest, latest != found { onDifference?(found) }
    }
  }

  /// A new stream takes nothing before its welcome.
  func streamChanged() { latest = nil }
}
