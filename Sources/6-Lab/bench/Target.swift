import ArgumentParser
import FaultLab
import GRPC
import Messages
import Units

/// A running cluster to measure.
struct Target: Sendable {
  enum Kind: String, Sendable {
    case carillon
    case etcd
    case jetstream
  }

  let kind: Kind
  let endpoints: [Address]
  /// The process IDs of all nodes.
  let pids: [Int]
  /// The options with which clients connect.
  let client: ClientOptions
  /// The cluster's CPU use when it is idle.
  var rest = RestLevel.quiet

  mutating func measureRest() async throws {
    rest = try await RestLevel(ProcessCPU(pids: pids).coresInNextSecond)
  }

  /// The method that is used to find the leader of a system that speaks gRPC.
  var statusPath: String { kind == .etcd ? Etcd.status : Methods.ClusterService.getStatus.path }
  var statusRequest: Bytes { kind == .etcd ? [] : GetStatusRequest(local: true).encoded() }

  /// Returns the leader's address according to the response of `endpoint`, or nil if it names no
  /// leader.
  func leader(by reply: Reply, from endpoint: Address) -> Address? {
    guard reply.status.isOK else { return nil }
    if kind == .etcd { return Etcd.isLeader(reply.message) == true ? endpoint : nil }
    return reply.trailers["carillon-leader"].flatMap { Address($0) }
  }
}

extension Target {
  init(
    _ kind: Kind, _ endpoints: String, _ pids: String, client: ClientOptions = ClientOptions()
  ) throws {
    self.init(
      kind: kind, endpoints: try Target.list(endpoints, "the list of endpoints") { Address($0) },
      pids: try Target.list(pids, "the list of process IDs") { Int($0) }, client: client)
  }

  /// Parses a comma-separated list. `option` names the list in error messages.
  static func list<Element>(
    _ text: String, _ option: String, _ read: (String) -> Element?
  ) throws -> [Element] {
    let words = text.split(separator: ",").map { String($0) }
    guard !words.isEmpty else { throw ValidationError("\(option) is empty") }
    return try words.map { word in
      guard let element = read(word) else {
        throw ValidationError("invalid value '\(word)' in \(option): see bench --help")
      }
      return element
    }
  }
}
