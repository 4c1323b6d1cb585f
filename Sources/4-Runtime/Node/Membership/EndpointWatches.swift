public import GRPC
import Messages
import Raft
import Replica
import Units

/// Serves `GetEndpoints`, and holds its calls until the members or this node's health change.
final class EndpointWatches {
  private typealias Watch = (call: NodeCall, request: GetEndpointsRequest)

  /// Together with `interval`, this stays within the 10 seconds that the API promises.
  private static let maxWait = TimeSpan.seconds(9)
  private static let interval = TimeSpan.milliseconds(250)
  /// Further calls get their response at once.
  private static let maxWatches = 20_000
  /// An ordinary election is shorter than this, so it does not make clients leave a node.
  private static let maxLeaderless = TimeSpan.seconds(3)

  private weak var node: Node?
  private var watches: [ServerCall: Watch] = [:]
  private var ticker: Turn.Ticker?
  private var nextUpdate = Monotonic.zero
  /// The console URLs that the other members have reported. They are not replicated.
  private var urls: [NodeID: String] = [:]
  private var nextURLRequest = Monotonic.zero

  init(_ node: Node) {
    self.node = node
    node.onChange { [weak self] in
      self?.nextURLRequest = .zero
      self?.update()
    }
  }

  func receive(_ call: NodeCall) {
    guard let node else { return call.release() }
    let request: GetEndpointsRequest
    do { request = try GetEndpointsRequest(decoding: call.request) } catch {
      return call.fail(error)
    }
    // A waiting call would delay the server's drain.
    guard !node.isStopping else { return call.fail(.shuttingDown) }
    if request.includeUrls { requestURLs(node, for: call) }
    let response = endpoints(of: node, withURLs: request.includeUrls)
    guard response.tag == request.knownTag, watches.count < EndpointWatches.maxWatches else {
      return call.respond(response.encoded(), at: node.appliedPosition)
    }
    watches[call.call] = (call, request)
    call.onCancel { [weak self] _ in
      self?.watches[call.call] = nil
      call.release()
    }
    guard ticker == nil else { return }
    ticker = node.turn.tick { [weak self] now in
      if let self, now >= nextUpdate { update() }
    }
  }

  private func update() {
    guard let node, !watches.isEmpty else { return }
    nextUpdate = node.turn.now + EndpointWatches.interval
    let (plain, full) = (endpoints(of: node, withURLs: false), endpoints(of: node, withURLs: true))
    for (call, request) in watches.values {
      if request.includeUrls { requestURLs(node, for: call) }
      let hasChanged = request.knownTag != (request.includeUrls ? full.tag : plain.tag)
      let isDue = node.turn.now - call.call.start >= EndpointWatches.maxWait
      guard hasChanged || isDue || node.isStopping else { continue }
      watches[call.call] = nil
      if let failure = node.isStopping ? Failure.shuttingDown : call.refusal {
        call.fail(failure)
      } else {
        call.respond((request.includeUrls ? full : plain).encoded(), at: node.appliedPosition)
      }
    }
  }

  private func endpoints(of node: Node, withURLs: Bool) -> Endpoints {
    let members = node.configuration.configuration.members
    let hasLeader =
      node.leaderID != nil || node.turn.now - node.leadership.since < EndpointWatches.maxLeaderless
    var response = Endpoints()
    response.cluster = node.cluster.description
    response.addresses = members.map(\.address)
    response.configurationIndex = node.configurationIndex.rawValue
    // A node that is missing from its own configuration is still catching up, or was removed.
    response.healthy =
      hasLeader && members.contains { $0.id == node.id }
      && node.replicaBox?.read { $0.impairment == nil && !$0.isBehind } == true
    response.url = node.consoleURL
    if withURLs {
      response.urls = members.compactMap { $0.id == node.id ? node.consoleURL : urls[$0.id] }
        .filter { !$0.isEmpty }
    }
    response.tag = Hash128(of: response.encoded()).description
    return response
  }

  /// Asks the other members for their URLs with the credentials of `call`, at most twice a second.
  private func requestURLs(_ node: Node, for call: NodeCall) {
    guard node.turn.now >= nextURLRequest else { return }
    nextURLRequest = node.turn.now + .milliseconds(500)
    let others = node.configuration.configuration.members.map(\.id).filter { $0 != node.id }
    urls = urls.filter { others.contains($0.key) }
    for member in others {
      node.callMember(
        member, Methods.ClusterService.getEndpoints, [], for: call,
        deadline: node.turn.now + .seconds(2)
      ) { [weak self] result in
        guard let self, let theirs = try? Endpoints(decoding: result.get()) else { return }
        if urls.updateValue(theirs.url, forKey: member) != theirs.url { update() }
      }
    }
  }
}

extension Node {
  /// Registers `ClusterService.GetEndpoints`.
  public func serveEndpoints(into router: inout Router) {
    let watches = EndpointWatches(self)
    // A caller without credentials must get nothing but the ID, so it never reaches `receive`.
    let identify = { [unowned self] (call: NodeCall) -> Bool in
      guard call.call.metadata[Trailers.identify] != nil else { return false }
      let response = Endpoints(cluster: cluster.description).encoded()
      hasJoined ? call.respond(response, at: .zero) : call.fail(withoutEffect: .notJoined)
      return true
    }
    let method = Methods.ClusterService.getEndpoints
    pipeline.serve(method, .read, into: &router, answersLocally: identify, watches.receive)
  }
}
