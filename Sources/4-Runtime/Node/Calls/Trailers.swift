import GRPC
import Units

/// The names of Carillon's headers and trailers. The log position in every response lets a client
/// read its own writes on any node.
enum Trailers {
  static let index = "carillon-index"
  static let term = "carillon-term"
  /// The name of the node that received the call.
  static let node = "carillon-node"
  /// The address of the leader, if one is known, so that a client can connect to it.
  static let leader = "carillon-leader"
  /// The request ID, sent while tracing is on or the log level is debug. Forwarded calls carry it
  /// too.
  static let traceID = "carillon-trace-id"
  /// On `GetEndpoints`: asks only for the cluster's ID, which requires no credentials.
  static let identify = "carillon-identify"
  static let traceparent = "traceparent"
  /// On calls between nodes: the ID of the node that forwarded the call.
  static let forwarded = "carillon-forwarded"
  /// On forwarded calls: the client's host and the identity in its certificate.
  static let origin = "carillon-origin"
  static let callerSubject = "carillon-caller-subject-bin"
  static let callerNode = "carillon-caller-node"
  static let authorization = "authorization"
  static let aboutCaller = [authorization, forwarded, origin, callerSubject, callerNode]

  /// On failed calls between nodes: `none` if the call is known to have had no effect, or `unknown`
  /// if it may have taken effect.
  static let outcome = "carillon-outcome"

  /// From gRPC's retry design: a negative value stops a client whose service config retries
  /// UNAVAILABLE from repeating a call that may have taken effect. Other values are the time to wait.
  static let pushback = "grpc-retry-pushback-ms"

  static func of(_ position: LogPosition) -> Metadata {
    var trailers = Metadata()
    guard position.index > .zero else { return trailers }
    // Not marked volatile, because all responses for one entry repeat the value, and header
    // compression reduces each repeat to one byte.
    trailers.add(index, String(position.index.rawValue))
    trailers.add(term, String(position.term.rawValue))
    return trailers
  }

  /// Returns the leader's trailers that a forwarded response keeps. This node adds its own node and
  /// leader fields.
  static func withoutNodeFields(_ trailers: Metadata) -> Metadata {
    trailers.removing([node, leader, outcome])
  }
}

extension CallPipeline {
  /// The trailers that are added to every response. Cached until the leader or an address changes.
  var commonTrailers: Metadata {
    if let cachedTrailers { return cachedTrailers }
    var trailers = Metadata()
    guard node.hasJoined else { return trailers }
    trailers.add(Trailers.node, node.options.name)
    if let leader = node.leaderAddress { trailers.add(Trailers.leader, leader) }
    cachedTrailers = trailers
    return trailers
  }
}
