package import Units

/// The few messages of etcd's public API that the peer's load needs, with the field numbers of
/// etcd's `api/etcdserverpb/rpc.proto`. They serve only comparisons, so they are not in `Messages`.
package enum Etcd {
  package static let put = "/etcdserverpb.KV/Put"
  package static let deleteRange = "/etcdserverpb.KV/DeleteRange"
  package static let status = "/etcdserverpb.Maintenance/Status"

  /// `PutRequest`: key 1, value 2.
  package static func putRequest(key: Bytes, value: Bytes) -> Bytes {
    var bytes = Bytes()
    bytes.reserveCapacity(key.count + value.count + 12)
    bytes.appendField(1, content: key)
    bytes.appendField(2, content: value)
    return bytes
  }

  /// `DeleteRangeRequest` of one key: key 1.
  package static func deleteRequest(key: Bytes) -> Bytes {
    var bytes = Bytes()
    bytes.appendField(1, content: key)
    return bytes
  }

  /// Whether a `StatusResponse` (header 1 with member_id 2, leader 4) comes from the leader itself.
  /// Returns nil if the bytes are not such a message, or if no leader is known.
  package static func isLeader(_ bytes: Bytes) -> Bool? {
    let status = WireView(bytes)
    guard !status.isMalformed, let header = status.messages(1).last, !header.isMalformed,
      let member = header.last(2), status.number(4) != 0
    else { return nil }
    return member.value == status.number(4)
  }
}
