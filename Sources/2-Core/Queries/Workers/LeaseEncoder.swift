import Definitions
public import StateMachine
public import Units

/// Encodes the leases of first attempts. Executions that were enqueued together and granted together
/// differ only in their ids, tokens and payloads, so their other fields are encoded once.
public struct LeaseEncoder: Sendable {
  private var previous: Grant?
  /// Valid for the grants that equal `previous`.
  private var template: Template?

  public init() {}

  /// Returns the same bytes as `Rendering.lease`, or nil if the lease needs more records than the
  /// execution's `NewExecutionRecord`.
  public mutating func lease(_ grant: Grant, ifComplete creation: Bytes) -> Bytes? {
    guard grant.attempt == 1, grant.results == nil else { return nil }
    previous?.execution = grant.execution
    previous?.token = grant.token
    previous?.session = grant.session
    let isAlike = previous == grant
    if !isAlike { (previous, template) = (grant, nil) }
    if let lease = template?.lease(grant.execution, token: grant.token, creation) { return lease }
    guard let record = NewExecutionRecord(job: grant.job, id: grant.execution, creation),
      record.payload != nil
    else { return nil }
    let lease = Rendering.lease(grant, record, separate: nil, last: nil)
    if isAlike { template = Template(record, lease) }
    return lease
  }

  struct Template: Sendable {
    /// The bytes of the record before its payload.
    private let head: Bytes
    /// The fields of the lease between `grant` (3) and `payload` (6), and those after `payload`.
    private let middle: Bytes
    private let tail: Bytes

    /// Returns nil if the record does not end with its payload, or has values that are seldom shared.
    init?(_ record: NewExecutionRecord, _ lease: Bytes) {
      guard record.origin == .enqueue, record.placement == nil, record.options.isEmpty,
        record.cause == .none, record.trace.isEmpty, record.dedupKey.isEmpty
      else { return nil }
      var record = record
      record.payload = []
      head = record.encoded().dropLast()
      var fields = FieldCursor(0..<lease.count)
      var (middleStart, middleEnd, tailStart) = (0, 0, 0)
      while fields.next(in: lease.span), fields.number <= 6 {
        if fields.number <= 3 { middleStart = fields.position }
        if fields.number <= 5 { middleEnd = fields.position }
        tailStart = fields.position
      }
      middle = Bytes(lease[middleStart..<middleEnd])
      tail = Bytes(lease[tailStart...])
    }

    /// Returns nil if the record differs from the template's in more than its payload.
    func lease(_ execution: RecordID, token: RecordID, _ creation: Bytes) -> Bytes? {
      // Without optimization, `starts(with:)` would allocate for each byte.
      var matched = 0
      while matched < head.count {
        guard matched < creation.count, creation[matched] == head[matched] else { return nil }
        matched += 1
      }
      var record = RecordReader(creation[head.count...])
      let payload = record.slice(record.count())
      guard record.isAtEnd, !record.isDamaged else { return nil }
      var lease = Bytes()
      lease.reserveCapacity(40 + middle.count + payload.count + tail.count)
      lease.appendField(1, content: execution.text.utf8)
      lease.appendField(2, fixed64: token.rawValue)
      lease.appendField(3, varint: token.rawValue)
      lease += middle
      if !payload.isEmpty { lease.appendField(6, content: payload) }
      lease += tail
      return lease
    }
  }
}
