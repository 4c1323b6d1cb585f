public import Units

/// Makes a message of a recipient's waiting notices. It brings what apply cannot read, so that every try
/// by every leader sends the same.
public struct SealNoticesCommand: Hashable, Sendable {
  public struct Detail: Hashable, Sendable {
    public var execution: String
    public var attempt: UInt32
    public var waitReason = ""
    public var logEnd: Bytes = []
  }

  public static let maxDetails = 10
  public static let maxLogBytes = 4_096

  public var recipient: String
  public var consoleURL = ""
  public var details: [Detail] = []

  init(recipient: String) { self.recipient = recipient }

  public func encoded() -> Bytes {
    var record = RecordWriter()
    record.byte(1)
    record.text(recipient)
    record.text(consoleURL)
    record.number(details.count)
    for detail in details {
      record.text(detail.execution)
      record.number(UInt64(detail.attempt))
      record.text(detail.waitReason)
      record.blob(detail.logEnd)
    }
    return record.bytes
  }

  init?(_ bytes: ArraySlice<UInt8>) {
    var record = RecordReader(Bytes(bytes))
    guard record.byte() == 1 else { return nil }
    recipient = record.text()
    consoleURL = record.text()
    details = (0..<record.items()).map { _ in
      Detail(
        execution: record.text(), attempt: UInt32(clamping: record.number()),
        waitReason: record.text(), logEnd: record.blob())
    }
    if record.isDamaged { return nil }
  }
}

/// Records how one try to send a message ended.
public struct SettleNoticesCommand: Hashable, Sendable {
  var recipient: String
  var messageID: String
  /// The tries before this one, so that a repeated command counts once.
  var tries: UInt32
  /// Nil if the receiver took the message.
  public var error: String?
  /// What the receiver asked for.
  public var retryAfter = Timeout.zero

  public init(_ message: OutgoingNotices) {
    recipient = message.seal.recipient
    messageID = message.id
    tries = message.tries
  }

  public func encoded() -> Bytes {
    var record = RecordWriter()
    record.byte(1)
    record.text(recipient)
    record.text(messageID)
    record.number(UInt64(tries))
    record.span(retryAfter)
    record.flag(error != nil)
    if let error { record.text(error.prefix(bytes: 512)) }
    return record.bytes
  }

  init?(_ bytes: ArraySlice<UInt8>) {
    var record = RecordReader(Bytes(bytes))
    guard record.byte() == 1 else { return nil }
    recipient = record.text()
    messageID = record.text()
    tries = UInt32(clamping: record.number())
    retryAfter = record.span()
    if record.flag() { error = record.text() }
    if record.isDamaged { return nil }
  }
}
