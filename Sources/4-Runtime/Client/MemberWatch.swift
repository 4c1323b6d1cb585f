internal import GRPC
internal import Messages
internal import Units

/// Keeps a `GetEndpoints` call open on each of a channel's connections, and records the results in the
/// channel's `AddressBook`. So even an idle client knows the members, and which of them are healthy.
final class MemberWatch {
  private struct Check {
    var call: ClientCall?
    /// Identifies `call`, so that the result of an abandoned call is ignored.
    var number = 0
    var tag = ""
    var nextTime = Monotonic.zero
    var isOnUsedConnection = false
    var isProof = false
  }

  /// How long a node may take to respond. It responds from memory, however slow its disk is.
  private static let timeout = TimeSpan.seconds(2)
  /// How long a node waits for a change before it responds.
  private static let wait = TimeSpan.seconds(10)

  private unowned let channel: ClusterChannel
  private let onMembers: ((KnownMembers) -> Void)?
  private var checks: [Int: Check] = [:]
  private var lastNumber = 0
  private var ticker: Turn.Ticker?

  init(_ channel: ClusterChannel, onMembers: ((KnownMembers) -> Void)?) {
    self.channel = channel
    self.onMembers = onMembers
    ticker = channel.turn.tick { [weak self] _ in self?.startDueChecks() }
  }

  func stop() {
    ticker = nil
    for index in Array(checks.keys) { forget(index) }
  }

  func forget(_ index: Int) { checks.removeValue(forKey: index)?.call?.cancel() }

  /// Moves a check to the next connection, because it would time out behind a transfer.
  func awaitNextConnection(_ index: Int) {
    forget(index)
    checks[index] = Check(nextTime: .distantFuture)
  }

  func startDueChecks() {
    guard ticker != nil else { return }
    for index in channel.addresses.indices where channel.book.states[index] != .vacant {
      if channel.turn.now >= checks[index]?.nextTime ?? .zero { start(index) }
    }
  }

  func handle(_ event: ClientConnection.Event, at index: Int) {
    guard ticker != nil else { return }
    if event == .connected {
      if checks[index]?.call == nil { start(index) }
      return
    }
    // The next connection may lead to another process.
    forget(index)
    checks[index] = Check(nextTime: channel.turn.now + ClusterChannel.maxBackoff)
    channel.book.record(.unavailable, from: index)
  }

  /// Checks an address again, on a new connection, which a load balancer may send to another node.
  ///
  /// - Parameter mayKeepConnection: whether to try the current connection first if calls can use another
  ///   node meanwhile. A slow leader makes all workers time out at once, and their TLS handshakes would
  ///   slow it down further.
  func recheck(_ index: Int, mayKeepConnection: Bool = false) {
    guard channel.book.states[index] != .vacant else { return }
    forget(index)
    channel.book.record(.unavailable, from: index)
    channel.updatePreferred()
    let keepsConnection = mayKeepConnection && channel.book.states.contains(.healthy)
    if !keepsConnection { channel.connection(index).renew() }
    start(index)
    checks[index]?.isOnUsedConnection = keepsConnection
  }

  private func start(_ index: Int) {
    lastNumber += 1
    let (number, connection, began) = (lastNumber, channel.connection(index), channel.turn.now)
    let isProof = !connection.isTrusted
    let tag = isProof ? "" : checks[index]?.tag ?? ""
    // The long backoff of learned addresses must not delay a client that has no other node.
    if !channel.book.states.contains(.healthy) { connection.connect() }
    let call = connection.unary(
      Methods.ClusterService.getEndpoints.path, GetEndpointsRequest(knownTag: tag).encoded(),
      metadata: isProof ? connection.onlyID : Metadata(),
      deadline: began + MemberWatch.timeout + (tag.isEmpty ? .zero : MemberWatch.wait),
      isProbe: isProof
    ) { [weak self] reply in
      guard let self, checks[index]?.number == number else { return }
      // Deferred, because the result may close the connection that is delivering it.
      channel.turn.atEnd { [weak self] in
        if self?.checks[index]?.number == number { self?.ended(reply, index, tag, began) }
      }
    }
    checks[index] = Check(
      call: call, number: number, nextTime: .distantFuture, isOnUsedConnection: !tag.isEmpty,
      isProof: isProof)
  }

  private func ended(_ reply: Reply, _ index: Int, _ tag: String, _ began: Monotonic) {
    let (code, isProof) = (reply.status.code, checks[index]?.isProof == true)
    // The connection may be stuck or busy with a download while the node is healthy.
    if code == .deadlineExceeded, checks[index]?.isOnUsedConnection == true {
      return recheck(index)
    }
    let response = code == .ok ? try? Endpoints(decoding: reply.message) : nil
    if isProof, let response {
      let isOwn = channel.book.identify(response.cluster, at: index)
      if isOwn { channel.connection(index).trust() }
      checks[index] = Check(nextTime: isOwn ? .zero : began + .seconds(5))
    } else if let response {
      channel.book.record(response, from: index)
      // A node with too many waiting calls responds at once.
      checks[index] = Check(
        tag: response.tag, nextTime: response.tag == tag ? began + .seconds(5) : .zero)
    } else {
      channel.book.record(code, from: index, isProof: isProof)
      let isLasting = code == .unimplemented || code == .unauthenticated
      let pause = isLasting ? MemberWatch.wait : .milliseconds(250)
      checks[index] = Check(nextTime: channel.turn.now + pause)
      if code == .deadlineExceeded { channel.connection(index).renew() }
    }
    channel.updatePreferred()
    channel.closeConnections { index, connection in
      let book = channel.book
      if book.states[index] == .vacant || book.addresses[index] != connection.address {
        return true
      }
      return book.shouldLeave(index) && connection.openCalls > (checks[index]?.call == nil ? 0 : 1)
    }
    guard code == .ok, ticker != nil else { return }
    onMembers?(KnownMembers(cluster: channel.book.cluster, addresses: channel.book.learned))
    startDueChecks()
  }
}

extension ClientConnection {
  /// Makes `GetEndpoints` return only the cluster's ID, which requires no credentials.
  fileprivate var onlyID: Metadata { ["carillon-identify": "1"] }

  func identify(within wait: TimeSpan, isProbe: Bool = true, then: @escaping (Endpoints?) -> Void) {
    let path = Methods.ClusterService.getEndpoints.path
    unary(path, [], metadata: onlyID, deadline: turn.now + wait, isProbe: isProbe) {
      then($0.status.isOK ? try? Endpoints(decoding: $0.message) : nil)
    }
  }
}
