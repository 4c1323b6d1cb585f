internal import Messages
internal import Synchronization
internal import Units

/// The email addresses that text output shows instead of the principals of an issuer's users.
package enum People {
  private static let names = Mutex<[String: String]>([:])

  package static func name(_ principal: String) -> String {
    names.withLock { $0[principal] } ?? principal
  }

  /// Looks up the users in a response. If the cluster cannot name them, their principals are shown.
  static func learn(from response: Bytes, _ cluster: Cluster) async {
    let unknown = names.withLock { known in
      Array(
        users(in: response).filter { known[$0] == nil }.prefix(known.count < 10_000 ? 1_000 : 0))
    }
    guard !unknown.isEmpty else { return }
    let found: DisplayNames? = try? await cluster.read(
      Methods.AccessService.getDisplayNames, GetDisplayNamesRequest(principals: unknown),
      timeout: min(cluster.timeout, .seconds(5)))
    names.withLock { $0.merge(zip(unknown, found?.names ?? unknown)) { $1 } }
  }

  /// Finds the string fields that contain a user's principal, in a message of any type. Each follows its
  /// length, which takes two bytes from 128 on. A false match only causes a needless look-up.
  static func users(in message: Bytes) -> Set<String> {
    var found: Set<String> = []
    for start in message.indices.dropFirst(2)
    where message[start] == UInt8(ascii: "u") && message[start...].starts(with: "user:".utf8) {
      let length = Int(message[start - (message[start - 1] == 1 ? 2 : 1)])
      let text = String(decoding: message[start...].prefix(length), as: UTF8.self)
      if ExternalPrincipal(text) != nil { found.insert(text) }
    }
    return found
  }
}
