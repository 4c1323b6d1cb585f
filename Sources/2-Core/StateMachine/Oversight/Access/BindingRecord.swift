package import Definitions
package import Messages
package import Units

/// The limits on a principal's use of each node. Zero means no limit.
public struct QuotaLimits: Hashable, Sendable {
  public var callsPerSecond: UInt64 = 0
  public var streams: UInt64 = 0
  public var bytesPerSecond: UInt64 = 0

  public init() {}

  mutating func lower(to other: QuotaLimits) {
    func lowest(_ one: UInt64, _ other: UInt64) -> UInt64 {
      one == 0 || other == 0 ? max(one, other) : min(one, other)
    }
    callsPerSecond = lowest(callsPerSecond, other.callsPerSecond)
    streams = lowest(streams, other.streams)
    bytesPerSecond = lowest(bytesPerSecond, other.bytesPerSecond)
  }
}

/// A stored binding, which gives a role to a principal.
package struct BindingRecord: Hashable, Sendable {
  package var id = RecordID.none
  package var principal: String
  package var grant: AccessGrant
  var quota = QuotaLimits()
  var number: UInt64 = 1
  var created = Instant.epoch
  var updated = Instant.epoch
  var creator = ""

  var makesAdmin: Bool { grant.role == .admin && !grant.isNarrowed }

  package var message: Binding {
    var binding = Binding(name: grant.binding, id: id.text, version: number, principal: principal)
    binding.role = grant.role
    binding.modules = grant.modules
    binding.queues = grant.queues
    binding.names = grant.names
    (binding.owner, binding.team) = (grant.owner, grant.team)
    if quota != QuotaLimits() {
      binding.quota = Binding.Quota(
        callsPerSecond: UInt32(clamping: quota.callsPerSecond),
        streams: UInt32(clamping: quota.streams), bytesPerSecond: quota.bytesPerSecond)
    }
    binding.createTime = created
    binding.updateTime = updated
    binding.creator = creator
    return binding
  }
}

extension BindingRecord {
  func encoded() -> Bytes {
    var record = RecordWriter()
    record.byte(1)
    record.text(principal)
    grant.write(to: &record)
    record.number(quota.callsPerSecond)
    record.number(quota.streams)
    record.number(quota.bytesPerSecond)
    record.number(number)
    record.time(created)
    record.time(updated)
    record.text(creator)
    return record.bytes
  }

  init?(_ id: RecordID, _ bytes: Bytes) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    self.id = id
    principal = record.text()
    grant = AccessGrant(from: &record)
    quota.callsPerSecond = record.number()
    quota.streams = record.number()
    quota.bytesPerSecond = record.number()
    number = record.number()
    created = record.time()
    updated = record.time()
    creator = record.text()
    if record.isDamaged { return nil }
  }
}
