import Gateway
import Messages
import Synchronization
import Units

/// Identifies the user, and checks whether this node can still serve current data.
final class VisitorCheck: Sendable {
  struct Admitted {
    var identity: WhoAmIResponse
    var index: String
    var node: NodeCaller
  }

  /// How long to wait for the leader. Elections take less time, and after this long, stale data is
  /// more useful than none.
  private static let patience = TimeSpan.milliseconds(1_500)
  private static let staleTime = TimeSpan.seconds(3)

  private let staleSince = Mutex<Instant?>(nil)

  /// Returns nil if the user must sign in.
  func admit(_ caller: NodeCaller) async throws -> Admitted? {
    do {
      let admitted = try await identify(caller)
      return admitted.identity.accessEnabled && admitted.identity.means.isEmpty ? nil : admitted
    } catch let problem as HTTPProblem where problem.failure.code == .unauthenticated {
      // Access control may have been switched off since the cookie was set.
      return caller.token == nil ? nil : try await admit(NodeCaller(access: caller.access))
    } catch let problem as HTTPProblem where problem.failure.code == .deadlineExceeded {
      // A node rejects an unknown caller only after it has heard from a leader.
      throw SignIn.noMajority
    }
  }

  /// Like `admit`, but uses only this node's local state. It puts no load on the cluster, and is
  /// used for shared content.
  func admitLocally(_ caller: NodeCaller) async throws -> Admitted? {
    var local = caller
    local.isStale = true
    guard var admitted = try await admit(local) else { return try await admit(caller) }
    admitted.node.isStale = false
    return admitted
  }

  private func identify(_ caller: NodeCaller) async throws -> Admitted {
    var caller = caller
    if let since = staleSince.withLock({ $0 }) {
      caller.isStale =
        caller.isStale || (.zero..<VisitorCheck.staleTime).contains(Instant.now - since)
    }
    do {
      let (identity, index) = try await caller.identify(within: VisitorCheck.patience)
      return Admitted(identity: identity, index: index, node: caller)
    } catch let problem as HTTPProblem
      where !caller.isStale && [.unavailable, .deadlineExceeded].contains(problem.failure.code)
    {
      staleSince.withLock { $0 = .now }
      caller.isStale = true
      return try await identify(caller)
    }
  }
}
