import Definitions
package import Units

/// Encodes the members of a closed flow, including all their descendants.
package enum FlowArchive {
  /// Whether the archive belongs to a whole run that completed without a failed part.
  static func hasSucceeded(_ bytes: Bytes) -> Bool { bytes.first == 2 }

  static func encode(_ members: [FlowMember], hasSucceeded: Bool = false) -> Bytes {
    var record = RecordWriter()
    record.byte(hasSucceeded ? 2 : 1)
    record.members(members)
    return record.bytes
  }

  package static func decode(_ bytes: Bytes) -> [FlowMember]? {
    var record = RecordReader(bytes)
    guard (1...2).contains(record.byte()) else { return nil }
    let members = record.members()
    return record.isDamaged ? nil : members
  }
}
