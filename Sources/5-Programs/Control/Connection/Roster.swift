internal import Certificates
internal import Client
internal import GRPC
internal import Messages
internal import NIOCore
internal import NIOPosix
internal import Units

/// The members of a cluster, with the address at which this program reaches each one directly. It
/// serves commands that act on individual nodes, even if there is no leader or some nodes hang.
struct Roster {
  struct Member {
    var name: String
    /// The address at which the member responds, or nil if it is unreachable from here.
    var address: Address?
    /// The reason why the member is unreachable.
    var failure = ""
  }

  private(set) var members: [Member] = []
  /// The most up-to-date status that any node returned.
  let status: ClusterStatus

  private struct Answer: Sendable {
    var address: Address
    var result: Result<ClusterStatus, Problem>
    var status: ClusterStatus? { try? result.get() }
  }

  /// Queries all endpoints concurrently, and then the members that were not among them. Throws if
  /// no node responds.
  init(_ cluster: Cluster) async throws {
    var answers = await Roster.ask(cluster.context.addresses, of: "", cluster)
    // The first endpoint that belongs to a cluster determines which cluster is meant.
    let all = answers.compactMap(\.status)
    let meant = (all.first { !$0.members.isEmpty } ?? all.first)?.cluster
    let newest = all.filter { $0.cluster == meant }.max {
      ($0.term, $0.committed) < ($1.term, $1.committed)
    }
    guard let status = newest else { throw Roster.worst(answers, cluster) }
    self.status = status
    func address(of name: String) -> Address? {
      answers.first { $0.status?.cluster == status.cluster && $0.status?.node == name }?.address
    }
    let listed = status.members.filter { $0.role != .announced }.sorted { $0.name < $1.name }
    let further = listed.filter { address(of: $0.name) == nil }.compactMap { Address($0.address) }
    let learned = further.filter { !cluster.context.addresses.contains($0) }
    answers += await Roster.ask(learned, of: status.cluster, cluster)
    members = listed.map { member in
      var failure = "a different node responds at \(member.address)"
      if case .failure(let problem)? = answers.first(where: {
        $0.address == Address(member.address)
      })?.result {
        failure = problem.message
      }
      return Member(
        name: member.name.isEmpty ? "#\(member.id)" : member.name,
        address: address(of: member.name),
        failure: failure)
    }
    // Include nodes that are still trying to join, which no cluster lists as members.
    for answer in answers {
      guard let other = answer.status, other.members.isEmpty,
        !members.contains(where: { $0.name == other.node })
      else { continue }
      members.append(Member(name: other.node, address: answer.address))
    }
  }

  /// Returns the member with this name, or all members if `name` is nil.
  func chosen(_ name: String?) throws(Problem) -> [Member] {
    guard let name else { return members }
    guard let member = members.first(where: { $0.name == name }) else {
      throw Problem(
        "member '\(name)' not found",
        hint: "the members are \(members.map(\.name).joined(separator: ", "))", status: .missing)
    }
    return [member]
  }

  private static func ask(_ nodes: [Address], of id: String, _ cluster: Cluster) async -> [Answer] {
    await concurrently(nodes) { address in
      let result = await cluster.only(at: address, of: id, within: cluster.limit ?? .seconds(3)) {
        client, options in
        let request = GetStatusRequest(local: true).encoded()
        let answer = try await client.unary(Methods.ClusterService.getStatus.path, request, options)
        return try ClusterStatus(decoding: answer.message)
      }
      return Answer(address: address, result: result)
    }
  }

  /// Returns the most informative error. A rejection says more than an unreachable node.
  private static func worst(_ answers: [Answer], _ cluster: Cluster) -> Problem {
    let problems = answers.compactMap { answer -> Problem? in
      if case .failure(let problem) = answer.result { problem } else { nil }
    }
    return problems.first { !$0.isUnanswered }
      ?? Problem(
        problems.map(\.message).joined(separator: "; "),
        hint:
          """
          the addresses come from \(cluster.context.origin); if a node does not start, run \
          'clusterd check' on its machine
          """, status: .noLeader)
  }
}

/// Runs `body` for all items concurrently, and returns the results in the order of the items.
func concurrently<Item: Sendable, Value: Sendable>(
  _ items: [Item], _ body: @escaping @Sendable (Item) async -> Value
) async -> [Value] {
  var values: [Value] = []
  for task in items.map({ item in Task { await body(item) } }) { values.append(await task.value) }
  return values
}

extension Cluster {
  /// Runs `body` with a client that is pinned to one node, and with call options for idempotent
  /// calls. An address that the user did not specify must first prove the cluster ID `id`.
  func only<Value>(
    at address: Address, of id: String, within timeout: TimeSpan,
    _ body: (Client, CallOptions) async throws -> Value
  ) async -> Result<Value, Problem> {
    var call = CallOptions()
    call.timeout = timeout
    call.isRead = true
    call.followsLeader = false
    call.retry.unprocessedRetryTime = .zero
    call.retry.attempts = 2
    var client: Client?
    let result: Result<Value, Problem>
    do {
      var options = options
      try options.setToken(options.token, for: [address])
      let made = try await Client.connect(
        to: [address], options: options, on: Cluster.eventLoops.any())
      client = made
      if !context.addresses.contains(address), await !made.require(cluster: id, within: timeout) {
        call.timeout = .milliseconds(1)  // The call only reports why, and must not wait again.
      }
      result = .success(try await body(made, call))
    } catch let error as CallError {
      var problem = Problem(error, Context(addresses: [address], origin: context.origin))
      if error.status.code == .deadlineExceeded {
        problem.message = "\(address) did not respond within \(timeout)"
      }
      result = .failure(problem)
    } catch let error as CertificateProblem {
      result = .failure(Problem(error, status: .usage))
    } catch {
      result = .failure(
        Problem("cannot decode the response from \(address): \(error)", status: .software))
    }
    await client?.close()
    return result
  }
}
