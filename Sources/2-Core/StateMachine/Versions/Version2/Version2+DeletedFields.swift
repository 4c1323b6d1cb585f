import Messages
import Units

extension Version2 {
  /// Reads the fields that release 0.1.0 refuses by name, and that the messages no longer declare.
  struct DeletedFields {
    private let records: [WireRecord]

    /// Reads the fields of the request itself.
    init(of command: Invocation) { records = Array(WireView(Bytes(command.item.body))) }

    /// Reads the fields of the message in a field of the request.
    init(of command: Invocation, in number: Int) {
      records = WireView(Bytes(command.item.body)).messages(number).flatMap { Array($0) }
    }

    /// Whether the field holds a message, or a number other than zero.
    func isSet(_ number: Int) -> Bool {
      guard let record = records.last(where: { $0.number == number }) else { return false }
      return record.content != nil || record.value != 0
    }
  }
}
