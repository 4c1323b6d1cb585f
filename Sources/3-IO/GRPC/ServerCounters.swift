/// Counters of a server, which never reset. Each kind of abuse is counted under its own name.
public struct ServerCounters: Sendable {
  public var connectionsAccepted: UInt64 = 0
  /// Connections that were closed immediately, either during a drain or because
  /// `ServerOptions.maxConnections` was reached and none was idle.
  public var connectionsRefused: UInt64 = 0
  public var connectionsOpen = 0
  public var callsStarted: UInt64 = 0
  public var callsRunning = 0
  /// Requests that were not gRPC and got a plain HTTP response (405, 415, 431).
  public var plainResponses: UInt64 = 0
  /// Requests without `te: trailers`, which were served nevertheless.
  public var missingTE: UInt64 = 0
  /// The number of connections that were ended for exceeding each budget (`resets`, `pings` and so
  /// on), sorted by name. `tls` counts clients that failed to establish TLS.
  public var ended: [(budget: String, count: UInt64)] = []

  public init() {}
}
