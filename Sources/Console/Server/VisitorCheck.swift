import Gateway
import Messages
import Synchronization
import Units

/// Finds out who a visitor is, and whether this node can still give current answers.
final class VisitorCheck: Sendable {
  struct Admitted {
    var identity: WhoAmIResponse
    var index: String
    var node: NodeCaller
  }

  /// An election takes less. After this, the page is more use with old data than without any.
  private static let patience = TimeSpan.milliseconds(1_500)
  private static let staleTime = TimeSpan.seconds(3)

  private let staleSince = Mutex<Instant?>(nil)

  /// Nil if the visitor has to sign in.
  func admit(_ caller: NodeCaller) async throws -> Admitted? {
    do {
      let admitted = try await identify(caller)
      return admitted.identity.accessEnabled && admitted.identity.means.isEmpty ? nil : admitted
    } catch let problem as HTTPProblem where problem.failure.code == .unauthenticated {
      // Access control may have been switched off since the cookie was set.
      return caller.token == nil ? nil : try await admit(NodeCaller(access: caller.access))
    } catch let problem as HTTPProblem where problem.failure.code == .deadlineExceeded {
      // A node refuses an unknown caller only after it has heard from a leader.
      throw SignIn.noMajority
    }
  }

  /// As `admit`, by what this node knows. It costs the cluster nothing, and is for what is shared.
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
