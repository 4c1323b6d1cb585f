public import Definitions
public import Messages
public import Units

/// Records the public keys of machines.
public enum EnrolCommand: Hashable, Sendable {
  /// A machine redeems the ticket with this hash.
  case ticket(ContentHash, key: ContentHash)
  /// The cluster has obtained its own CA, and these nodes are already members.
  case members([Member])

  public struct Member: Hashable, Sendable {
    var name: String
    var key: ContentHash

    public init(_ name: String, key: ContentHash) { (self.name, self.key) = (name, key) }
  }

  public func encoded() -> Bytes {
    var record = RecordWriter()
    switch self {
    case .ticket(let ticket, let key):
      record.byte(1)
      record.content(ticket)
      record.content(key)
    case .members(let members):
      record.byte(2)
      record.number(members.count)
      for member in members {
        record.text(member.name)
        record.content(member.key)
      }
    }
    return record.bytes
  }

  /// Returns nil if the bytes are not a valid encoding of this command.
  public init?(_ bytes: ArraySlice<UInt8>) {
    var record = RecordReader(bytes)
    switch record.byte() {
    case 1: self = .ticket(record.content(), key: record.content())
    case 2:
      self = .members(
        (0..<record.items()).map { _ in Member(record.text(), key: record.content()) })
    default: return nil
    }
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
