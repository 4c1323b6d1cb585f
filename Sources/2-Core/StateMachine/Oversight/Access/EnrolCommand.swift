public import Messages
public import Units

/// Records a machine's public key. `Services` proposes it for a ticket, and a founder for itself.
public struct EnrolCommand: Hashable, Sendable {
  /// The hash of the ticket, or nil for the founder.
  public var ticket: ContentHash?
  public var key: ContentHash
  /// The name of the founder, or empty.
  public var founder: String

  public init(ticket: ContentHash, key: ContentHash) {
    (self.ticket, self.key, founder) = (ticket, key, "")
  }

  public init(founder: String, key: ContentHash) { (self.founder, self.key) = (founder, key) }

  public func encoded() -> Bytes {
    var record = RecordWriter()
    record.byte(1)
    record.content(key)
    record.text(founder)
    if let ticket { record.content(ticket) }
    return record.bytes
  }

  /// Returns nil if the bytes are not a valid encoding of this command.
  public init?(_ bytes: ArraySlice<UInt8>) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    (key, founder) = (record.content(), record.text())
    ticket = founder.isEmpty ? record.content() : nil
    if record.isDamaged || !record.isAtEnd { return nil }
  }
}

extension AccessTable {
  /// The machine that a principal's workers must be, according to its newest such credential.
  public func machine(of principal: String) -> Machine? {
    machineTokens[principal]?.last.flatMap { token($0)?.machine }
  }

  public func machine(withKey key: ContentHash) -> Machine? { token(.key(key))?.machine }

  /// The hash of each enrolled node's key, by the node's name.
  public var nodeKeys: [String: ContentHash] {
    var keys: [String: ContentHash] = [:]
    for token in tokens where token.machine?.kind == .node {
      guard case .certificate(let subject) = token.credential,
        subject.utf8.starts(with: "key=".utf8),
        let name = token.machine?.name
      else { continue }
      keys[name] = ContentHash(text: String(subject.dropFirst("key=".count)))
    }
    return keys
  }

  /// Returns the machine that the ticket enrols. Its `ticket` is false if this key has redeemed it.
  public func machine(redeeming ticket: ContentHash, for key: ContentHash, at time: Instant)
    throws(Refusal) -> Machine
  {
    if let known = token(.key(key)), let machine = known.machine, known.usedTicket == ticket {
      return machine
    }
    guard let unused = token(.ticket(ticket)), let machine = unused.machine else {
      throw .signIn(
        tokens.contains { $0.usedTicket == ticket } ? .machineTicketUsed : .noMachineTicket)
    }
    guard time < unused.end else { throw .signIn(.machineTicketExpired) }
    if let other = token(.key(key)) { throw .belongsToAnother(.token, principal: other.principal) }
    return machine
  }
}
