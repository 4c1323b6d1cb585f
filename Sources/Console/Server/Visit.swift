import Gateway
import Messages
import Units

/// One request of somebody who is let in.
struct Visit: Sendable {
  enum Purpose: Sendable {
    case view
    /// An open page asks for its content again.
    case refresh
    /// A form comes back to be shown with what follows from its input.
    case preview
    case submit
  }

  var here: Link
  /// What stood at the `*` of the route.
  var names: [String] = []
  /// The query, and the fields of a posted form.
  var input: Parameters
  var purpose = Purpose.view
  var identity = WhoAmIResponse()
  var node: NodeCaller
  var now = Instant.now
  /// Asks the members how they are, or shares a recent answer.
  var status: @Sendable () async throws -> ClusterStatus = { ClusterStatus() }

  var name: String { names.first ?? "" }

  /// Whether a button is worth showing. The node decides whether the action is permitted.
  func may(_ role: Access.Role) -> Bool {
    !identity.accessEnabled || identity.role.covers(role)
      || identity.bindings.contains { $0.role.covers(role) }
  }

  /// With only the roles that are not narrowed, which actions on the whole cluster need.
  var overCluster: Visit {
    guard !identity.bindings.isEmpty else { return self }
    var visit = self
    visit.identity.role = .unspecified
    visit.identity.bindings.removeAll(where: \.isNarrowed)
    return visit
  }

  /// Equal for visitors whom the node shows the same.
  var rights: String {
    guard identity.accessEnabled else { return "" }
    let isNarrowed = identity.bindings.contains(where: \.isNarrowed)
    let roles = ([identity.role] + identity.bindings.map(\.role)).map(\.word).sorted()
    guard isNarrowed else { return roles.joined(separator: " ") }
    return identity.principal + " " + identity.bindings.map(\.json).joined()
  }

  @inline(never) @_semantics("optimize.sil.specialize.generic.never")
  func read<Answer: WireMessage>(_ method: Messages.Method, _ request: some WireMessage)
    async throws -> Answer
  {
    try await node.read(method, request)
  }

  /// For the lesser parts of a page: nil if the record is gone, the visitor may not see it, or the
  /// cluster does not serve the method yet.
  @inline(never) @_semantics("optimize.sil.specialize.generic.never")
  func readIfServed<Answer: WireMessage>(_ method: Messages.Method, _ request: some WireMessage)
    async throws -> Answer?
  {
    do {
      return try await node.read(method, request) as Answer
    } catch let problem as HTTPProblem
      where [.notFound, .permissionDenied, .unimplemented].contains(problem.failure.code)
    {
      return nil
    }
  }

  @inline(never) @_semantics("optimize.sil.specialize.generic.never")
  func write<Answer: WireMessage>(_ method: Messages.Method, _ request: some WireMessage)
    async throws -> Answer
  {
    try await node.write(method, request, form: purpose == .submit ? input[Form.keyName] : "")
  }

  /// A write whose answer says nothing new.
  func perform(_ method: Messages.Method, _ request: some WireMessage) async throws {
    let _: Empty = try await write(method, request)
  }
}

extension Binding {
  fileprivate var isNarrowed: Bool { !(modules + names + queues).isEmpty }
}
